//! Decides which of a scenario's captions are shown, and when.

use super::validity::{Checksums, Validity};
use crate::declare::Declaration;
use crate::language::{Action, CAPTIONS_MAX, Caption, Kind, PictureNote, Runs, Scenario};
use crate::process::NodeId;
use crate::run::Run;
use crate::run::observe::event_fields::{fill_placeholders, raised_of};
use crate::world::{Raised, TraceEvent, TraceEventKind, World, raised_by};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// A caption that has been shown.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Beat {
    /// When it appeared, in virtual µs.
    pub time: u64,
    /// Its line in the scenario. It is 0 for the [narration](Run::story), and for the notice that
    /// the run has been edited.
    pub line: u32,
    /// The caption's main line.
    pub text: String,
    /// Its second line. May be empty.
    pub under: String,
    /// The event that triggered it, or 0 if it has a fixed time.
    pub event: u32,
    /// A question to ask the reader before the run continues. May be empty.
    pub question: String,
    /// The answers to choose from.
    pub answers: Vec<String>,
    /// The answer to an earlier question that the run has now confirmed. May be empty.
    pub bears_out: String,
}

#[doc(hidden)]
impl Run {
    /// The captions that have been shown up to the cursor, and how many the scenario has for this
    /// run.
    pub fn beats(&self) -> (Vec<crate::run::Beat>, usize) {
        let shown = self.index.captions.shown(self.world.kernel.events, self.now_us);
        let total = self.index.captions.total(&shown, self.now_us);
        (shown, total)
    }

    /// The line numbers of this run's captions that have not fallen due by the head.
    pub fn pending_captions(&self) -> Vec<u32> {
        self.index.captions.pending(self.head_us).collect()
    }
}

/// A `say` line of the scenario.
#[derive(Clone, Debug)]
struct ScriptedCaption {
    line: u32,
    trigger: Trigger,
    again: bool,
    by_us: u64,
    caption: Caption,
    validity: Validity,
    /// The runs that it is pinned to, if it is.
    pinned: Option<Runs>,
    /// The first event that it fell due on, as (ID, µs), whether or not it was shown.
    first: Option<(u32, u64)>,
    /// How often it has fallen due.
    times_due: usize,
}

impl ScriptedCaption {
    /// Whether it may be shown if it falls due at this time.
    fn holds(&self, time_us: u64, is_healthy: bool) -> bool {
        match &self.validity {
            Validity::During(times) => times.contains(&time_us),
            Validity::WhileHealthy => is_healthy,
            _ => false,
        }
    }

    /// The time from which it can no longer be shown.
    fn until_us(&self) -> u64 {
        match &self.validity {
            Validity::During(times) => times.end,
            Validity::WhileHealthy => u64::MAX,
            _ => 0,
        }
    }

    /// When it first falls due, if that is known.
    fn first_us(&self) -> Option<u64> {
        match self.trigger {
            Trigger::At(time_us) => Some(time_us),
            Trigger::On(..) => self.first.map(|(_, time_us)| time_us),
        }
    }

    /// The caption as shown, with its placeholders replaced by `fill`.
    fn beat(&self, time: u64, event: u32, fill: impl Fn(&str) -> String) -> Beat {
        let Caption { text, under, question, bears_out } = &self.caption;
        let question = question.as_ref();
        Beat {
            time,
            line: self.line,
            text: fill(text),
            under: under.as_deref().map_or_default(&fill),
            event,
            question: question.map_or_default(|question| question.text.clone()),
            answers: question.map_or_default(|question| question.answers.clone()),
            bears_out: bears_out.clone().unwrap_or_default(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Trigger {
    At(u64),
    On(Raised, Option<NodeId>),
}

/// A scenario's captions, and which of them the trace has triggered.
#[derive(Clone, Debug)]
pub(in crate::run) struct Captions {
    /// The nodes that have a display name.
    names: Vec<(usize, String)>,
    /// In order of line.
    scripted: Vec<ScriptedCaption>,
    /// The captions that events have triggered up to the head.
    triggered: Vec<Beat>,
    /// The events on which captions fell due, shown or not. A long run keeps them, because an edit
    /// can change which captions are shown.
    due_events: Vec<u32>,
    /// The first violation or disk fault, as (event, µs).
    unhealthy: Option<(u32, u64)>,
}

impl Captions {
    pub fn new(scenario: &Scenario, declaration: &Declaration, world: &World) -> Captions {
        let mut scripted = Vec::new();
        let mut checksums = None;
        for (index, statement) in scenario.statements.iter().enumerate() {
            let line = index as u32 + 1;
            let (trigger, again, by_us, action) = match &statement.kind {
                Kind::At { time_us, action } => (Trigger::At(*time_us), false, None, action),
                Kind::When { event, again, by_us, then } => {
                    let Some(raised) = raised_by(&event.name, declaration) else { continue };
                    let of = event.of.as_ref().and_then(|name| world.kernel.source_of(name));
                    (Trigger::On(raised, of), *again, *by_us, then)
                }
                _ => continue,
            };
            let Action::Say(caption) = action else { continue };
            let checksums = checksums.get_or_insert_with(|| Checksums::new(scenario, world.plan()));
            scripted.push(ScriptedCaption {
                line,
                trigger,
                again,
                by_us: by_us.unwrap_or(u64::MAX),
                caption: caption.clone(),
                validity: checksums.validity(statement),
                pinned: statement.run_note().filter(|it| !it.pins.is_empty()).map(|it| it.runs),
                first: None,
                times_due: 0,
            });
        }
        let notes = scenario.statements.iter().filter(|_| !scripted.is_empty());
        let names = notes.filter_map(|statement| match statement.picture_note()?.ok()? {
            PictureNote::Name(node, name) => Some((world.kernel.find(&node.into())?.index(), name)),
            _ => None,
        });
        let names = names.collect();
        Captions { scripted, names, triggered: Vec::new(), due_events: Vec::new(), unhealthy: None }
    }

    /// Reads the next event of the trace.
    pub fn observe(&mut self, id: u32, event: &TraceEvent, names: &[String], world: &World) {
        if matches!(
            event.what,
            TraceEventKind::Violated | TraceEventKind::Wipe | TraceEventKind::Disk
        ) {
            self.unhealthy.get_or_insert((id, event.time_us));
        }
        let Some(raised) = raised_of(event) else { return };
        // A caption for this one event replaces the `again` captions just above it.
        let mut kept = self.triggered.len();
        for caption in &mut self.scripted {
            let Trigger::On(wanted, of) = caption.trigger else { continue };
            let due = wanted == raised
                && world.kernel.is_from(of, event.node)
                && event.time_us <= caption.by_us
                && (caption.again || caption.first.is_none())
                && self.triggered.len() < CAPTIONS_MAX;
            if !due {
                continue;
            }
            caption.first.get_or_insert((id, event.time_us));
            caption.times_due += 1;
            let is_shown = caption.holds(event.time_us, self.unhealthy.is_none());
            if (is_shown || caption.times_due <= CAPTIONS_MAX)
                && self.due_events.last() != Some(&id)
            {
                self.due_events.push(id);
            }
            if !is_shown {
                continue;
            }
            if !caption.again {
                self.triggered.truncate(kept);
                kept += 1;
            }
            let mut names = names.to_vec();
            self.names.iter().rev().for_each(|(node, name)| names[*node].clone_from(name));
            let fill = |text: &str| fill_placeholders(text, event, &names, world);
            self.triggered.push(caption.beat(event.time_us, id, fill));
        }
    }

    pub fn due_events(&self) -> &[u32] {
        &self.due_events
    }

    /// Whether each event that one of these captions waits for is also awaited by one of `others`.
    pub fn awaits_no_more_than(&self, others: &Captions) -> bool {
        let mut triggered = self.scripted.iter().filter(|it| matches!(it.trigger, Trigger::On(..)));
        let key = |it: &ScriptedCaption| (it.trigger, it.again, it.by_us);
        triggered.all(|caption| others.scripted.iter().any(|other| key(other) == key(caption)))
    }

    /// The captions shown by an instant: those triggered by the first `events` events, and those
    /// with a fixed time up to `now_us`.
    pub fn shown(&self, events: u32, now_us: u64) -> Vec<Beat> {
        let mut beats: Vec<Beat> =
            self.triggered.iter().filter(|beat| beat.event < events).cloned().collect();
        for caption in &self.scripted {
            if let Trigger::At(time) = caption.trigger
                && time <= now_us
                && caption.holds(time, self.is_healthy(events, time))
            {
                beats.push(caption.beat(time, 0, str::to_string));
            }
        }
        beats.order_by_key(|beat| (beat.time, beat.line));
        if let Some((index, notice)) = self.edit_notice(&beats, now_us) {
            beats.insert(index, notice);
        }
        beats
    }

    /// When an edit invalidates all further captions, the last one must not stay on screen. Returns
    /// the notice that replaces it, and the notice's index among the captions.
    fn edit_notice(&self, beats: &[Beat], now_us: u64) -> Option<(usize, Beat)> {
        let ends = self.scripted.iter().map(ScriptedCaption::until_us);
        let time = ends.filter(|&until_us| until_us < u64::MAX).max()?;
        let index = beats.partition_point(|beat| beat.time <= time);
        let last = self.at_line(beats[..index].last()?.line)?;
        let notice = || Beat {
            time,
            line: 0,
            text: "This run has been edited.".into(),
            under: "Captions that may no longer be true are hidden.".into(),
            event: 0,
            question: String::new(),
            answers: Vec::new(),
            bears_out: String::new(),
        };
        (time <= now_us && last.until_us() <= time).then(|| (index, notice()))
    }

    /// The time from which these captions no longer tell the story of the run, if there is one.
    /// `first_silent_fault` finds the first fault that has no caption.
    pub fn covered_until(&self, first_silent_fault: impl FnOnce() -> Option<u64>) -> Option<u64> {
        let is_exact = |it: &&ScriptedCaption| it.pinned.is_some_and(|runs| runs != Runs::Similar);
        let exact = self.scripted.iter().filter(is_exact);
        if exact.clone().next().is_none() {
            let Some(similar) = self.scripted.iter().find(|it| it.pinned.is_some()) else {
                // Captions without pins are the author's own story, and are always shown.
                return self.scripted.is_empty().then_some(0);
            };
            let unhealthy_us = self.unhealthy.map(|(_, time_us)| time_us);
            return match similar.validity {
                Validity::OtherRun => Some(0),
                _ => unhealthy_us.into_iter().chain(first_silent_fault()).min(),
            };
        }
        let until_us = exact.clone().map(ScriptedCaption::until_us).max()?;
        if until_us < u64::MAX {
            return Some(until_us);
        }
        // The last actions may have been removed. The story then ends with its last true caption.
        exact.clone().find(|it| it.validity == Validity::OtherRun)?;
        let mut lasting = exact.filter(|it| it.until_us() == u64::MAX);
        lasting.try_fold(0, |from_us, caption| Some(from_us.max(caption.first_us()? + 1)))
    }

    fn at_line(&self, line: u32) -> Option<&ScriptedCaption> {
        let index = self.scripted.binary_search_by_key(&line, |caption| caption.line).ok()?;
        Some(&self.scripted[index])
    }

    /// When the caption on this line may be shown, if the line has one.
    pub fn validity(&self, line: u32) -> Option<&Validity> {
        self.at_line(line).map(|caption| &caption.validity)
    }

    fn is_healthy(&self, events: u32, time_us: u64) -> bool {
        self.unhealthy.is_none_or(|(event, from_us)| event >= events || time_us < from_us)
    }

    /// How many captions have been shown or may still be.
    pub fn total(&self, shown: &[Beat], now_us: u64) -> usize {
        let counts = |caption: &&ScriptedCaption| {
            now_us < caption.until_us() || shown.iter().any(|beat| beat.line == caption.line)
        };
        self.scripted.iter().filter(counts).count()
    }

    /// The lines of this run's captions that have not fallen due.
    pub fn pending(&self, now_us: u64) -> impl Iterator<Item = u32> {
        let is_late =
            move |it: &&ScriptedCaption| it.first_us().is_none_or(|time_us| time_us > now_us);
        self.scripted.iter().filter(|it| it.until_us() > 0).filter(is_late).map(|it| it.line)
    }

    /// Lines of captions that are hidden because the scenario is not the one they are pinned to.
    pub(in crate::run) fn hidden(&self, events: u32, now_us: u64) -> impl Iterator<Item = u32> {
        let is_hidden = move |caption: &&ScriptedCaption| match &caption.validity {
            Validity::OtherRun => true,
            Validity::During(times) => {
                let is_past = caption.first.is_none_or(|(event, _)| event < events);
                let due_us = caption.first_us().filter(|&time_us| is_past && time_us <= now_us);
                due_us.is_some_and(|time_us| !times.contains(&time_us))
            }
            _ => false,
        };
        self.scripted.iter().filter(is_hidden).map(|caption| caption.line)
    }

    /// Whether the first `events` events have used up the limit on captions.
    pub(in crate::run) fn is_full(&self, events: u32) -> bool {
        self.triggered.get(CAPTIONS_MAX - 1).is_some_and(|beat| beat.event < events)
    }

    /// Whether a caption is still waiting for its event.
    pub(in crate::run) fn awaits_an_event(&self) -> bool {
        self.scripted.iter().any(|caption| caption.first_us().is_none())
    }

    /// When each caption first falls due, shown or not, as (line, µs).
    pub(in crate::run) fn first_times(&self) -> impl Iterator<Item = (u32, u64)> {
        self.scripted.iter().filter_map(|caption| Some((caption.line, caption.first_us()?)))
    }
}
