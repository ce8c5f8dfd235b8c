//! What the text says while it is played: captions tied to events, and what became of each
//! line. Reads the trace once, as it grows; never decides anything.

use super::pins::{Checksums, Validity};
use crate::declare::{Declaration, Field};
use crate::faults;
use crate::process::NodeId;
use crate::scenario::ast::{Action, Caption, Kind, Scenario};
use crate::scenario::{SPOKEN_MAX, shorten};
use crate::world::{
    self, LineClass, NO_NODE, NONE, Raised, Skip, TraceEvent, TraceEventKind, World, find,
    raised_by,
};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A caption that has been spoken.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Beat {
    /// When, virtual µs.
    pub time: u64,
    /// Its line in the text; 0 for the notice that the run has been edited.
    pub line: u32,
    /// The caption.
    pub text: String,
    /// What stands under it.
    pub under: String,
    /// The event that it hangs on, or the number of events at its time.
    pub event: u32,
    /// What is asked before the run goes on; empty for nothing.
    pub question: String,
    /// The answers to choose from.
    pub answers: Vec<String>,
    /// The answer to an earlier question that the run has borne out; empty for none.
    pub bears_out: String,
}

/// What became of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "lowercase"))]
pub enum LineState {
    /// It says what runs, or nothing.
    Header,
    /// It has acted.
    Played,
    /// Its time will come.
    Ahead,
    /// It had no effect.
    Skipped,
    /// It waits for an event, or states what must hold.
    Standing,
}

/// A line of the text as the page shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct LineView {
    /// What became of it.
    pub state: LineState,
    /// Its time, virtual µs.
    pub at: Option<u64>,
    /// Whom its selector meant: "n3".
    pub resolved: String,
    /// Why it had no effect.
    pub reason: String,
    /// The check that it names is violated.
    pub violated: bool,
    /// What the fault that it is models in the real world; empty for no fault.
    pub models: &'static str,
    /// Why the protocol does not tolerate it; empty when it does.
    pub beyond: &'static str,
}

/// A fault on the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct FlagView {
    /// When, virtual µs.
    pub time: u64,
    /// The action.
    pub label: String,
    /// Its line in the text.
    pub line: u32,
    /// Whether it lies behind the cursor.
    pub played: bool,
}

/// A line that has acted; a `when ... again` does so more than once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deed {
    /// When, virtual µs.
    pub time: u64,
    /// What it did.
    pub action: String,
    /// Whom it struck, where the action does not name them, or why it had no effect.
    pub note: String,
}

#[derive(Clone, Debug)]
struct Saying {
    line: u32,
    trigger: Trigger,
    again: bool,
    by_us: u64,
    caption: Caption,
    validity: Validity,
    /// The first event that it fell due on, as (number, µs), whether or not it was shown.
    first: Option<(u32, u64)>,
}

impl Saying {
    /// Whether it is true if it falls due at this time.
    fn holds(&self, time_us: u64, is_healthy: bool) -> bool {
        match &self.validity {
            Validity::During(times) => times.contains(&time_us),
            Validity::WhileHealthy => is_healthy,
            _ => false,
        }
    }

    /// From when on it cannot be shown, µs.
    fn until_us(&self) -> u64 {
        match &self.validity {
            Validity::During(times) => times.end,
            Validity::WhileHealthy => u64::MAX,
            _ => 0,
        }
    }

    /// When it first falls due, µs, as far as that is known.
    fn first_us(&self) -> Option<u64> {
        match self.trigger {
            Trigger::At(time_us) => Some(time_us),
            Trigger::On(..) => self.first.map(|(_, time_us)| time_us),
        }
    }

    /// What it says, its place-holders filled by `fill`.
    fn beat(&self, time: u64, event: u32, fill: impl Fn(&str) -> String) -> Beat {
        let Caption { text, under, question, bears_out } = &self.caption;
        let asked = question.as_ref();
        Beat {
            time,
            line: self.line,
            text: fill(text),
            under: under.as_deref().map_or_else(String::new, &fill),
            event,
            question: asked.map_or_else(String::new, |asked| asked.text.clone()),
            answers: asked.map_or_else(Vec::new, |asked| asked.answers.clone()),
            bears_out: bears_out.clone().unwrap_or_default(),
        }
    }
}

#[derive(Clone, Copy, Debug)]
enum Trigger {
    At(u64),
    On(Raised, Option<NodeId>),
}

/// A line that acted: which, by which event, on whom, or why not.
#[derive(Clone, Debug)]
struct Done {
    class: u8,
    rank: u32,
    event: u32,
    time_us: u64,
    nodes: Vec<NodeId>,
    skip: Option<(u32, NodeId)>,
}

/// See the file's head.
#[derive(Clone, Debug)]
pub struct Story {
    sayings: Vec<Saying>,
    beats: Vec<Beat>,
    done: Vec<Done>,
    faces: Vec<u32>,
    troubles: Vec<u32>,
    scanned: u32,
    /// The first violation or disk fault, as (event, µs).
    unhealthy: Option<(u32, u64)>,
}

impl Story {
    /// Of a text, nothing seen yet.
    pub fn new(scenario: &Scenario, declaration: &Declaration, world: &World) -> Story {
        let mut sayings = Vec::new();
        let mut checksums = None;
        for (place, statement) in scenario.statements.iter().enumerate() {
            let line = place as u32 + 1;
            let (trigger, again, by_us, action) = match &statement.kind {
                Kind::At { time_us, action } => (Trigger::At(*time_us), false, None, action),
                Kind::When { event, again, by_us, then } => {
                    let Some(raised) = raised_by(&event.name, declaration) else { continue };
                    let of = event.of.and_then(|name| find(world.names(), name));
                    (Trigger::On(raised, of), *again, *by_us, then)
                }
                _ => continue,
            };
            let Action::Say(caption) = action else { continue };
            let checksums =
                checksums.get_or_insert_with(|| Checksums::new(scenario, world.script()));
            sayings.push(Saying {
                line,
                trigger,
                again,
                by_us: by_us.unwrap_or(u64::MAX),
                caption: caption.clone(),
                validity: checksums.validity(statement),
                first: None,
            });
        }
        Story {
            sayings,
            beats: Vec::new(),
            done: Vec::new(),
            faces: Vec::new(),
            troubles: Vec::new(),
            scanned: 0,
            unhealthy: None,
        }
    }

    /// Reads the events up to number `upto` that it has not read.
    pub fn scan(&mut self, upto: u32, trace: &[TraceEvent], names: &[String], world: &World) {
        while self.scanned < upto {
            let id = self.scanned;
            let event = &trace[id as usize];
            self.scanned += 1;
            self.note(id, event);
            let Some(raised) = raised_of(event) else { continue };
            // A caption for this one event replaces the `again` captions just above it.
            let mut kept = self.beats.len();
            for saying in &mut self.sayings {
                let Trigger::On(wanted, of) = saying.trigger else { continue };
                let due = wanted == raised
                    && of.is_none_or(|of| of == event.node)
                    && event.time_us <= saying.by_us
                    && (saying.again || saying.first.is_none())
                    && self.beats.len() < SPOKEN_MAX;
                if !due {
                    continue;
                }
                saying.first.get_or_insert((id, event.time_us));
                if !saying.holds(event.time_us, self.unhealthy.is_none()) {
                    continue;
                }
                if !saying.again {
                    self.beats.truncate(kept);
                    kept += 1;
                }
                let fill = |text: &str| fill(text, event, names, world);
                self.beats.push(saying.beat(event.time_us, id, fill));
            }
        }
    }

    fn note(&mut self, id: u32, event: &TraceEvent) {
        if is_trouble(event.what) {
            self.troubles.push(id);
        }
        if matches!(
            event.what,
            TraceEventKind::Violated | TraceEventKind::Wipe | TraceEventKind::Disk
        ) {
            self.unhealthy.get_or_insert((id, event.time_us));
        }
        match event.what {
            TraceEventKind::Face => self.faces.push(id),
            TraceEventKind::Line => self.done.push(Done {
                class: event.sub,
                rank: event.a,
                event: id,
                time_us: event.time_us,
                nodes: Vec::new(),
                skip: None,
            }),
            _ if event.cause != NONE => {
                let found = self.done.binary_search_by_key(&event.cause, |done| done.event);
                let Ok(place) = found else { return };
                let done = &mut self.done[place];
                if event.what == TraceEventKind::Skipped {
                    done.skip = Some((event.b, event.node));
                } else if is_fault(event.what)
                    && event.node != NO_NODE
                    && !done.nodes.contains(&event.node)
                {
                    done.nodes.push(event.node);
                }
            }
            _ => {}
        }
    }

    /// Numbers of the events at which what is shown of a node changed.
    pub fn faces(&self) -> &[u32] {
        &self.faces
    }

    /// Numbers of the events at which something began to be wrong, or ended.
    pub fn troubles(&self) -> &[u32] {
        &self.troubles
    }

    /// Captions spoken up to an instant: those of events before number `events`, those of
    /// times up to `now_us`.
    pub fn beats(&self, events: u32, now_us: u64) -> Vec<Beat> {
        let mut beats: Vec<Beat> =
            self.beats.iter().filter(|beat| beat.event < events).cloned().collect();
        for saying in &self.sayings {
            if let Trigger::At(time) = saying.trigger
                && time <= now_us
                && saying.holds(time, self.is_healthy(events, time))
            {
                beats.push(saying.beat(time, 0, str::to_string));
            }
        }
        beats.sort_by_key(|beat| (beat.time, beat.line));
        if let Some((place, notice)) = self.edit_notice(&beats, now_us) {
            beats.insert(place, notice);
        }
        beats
    }

    /// Where an edited run leaves its captions behind, the last of them must not stay up. Gives the
    /// notice that replaces it, and its place among the captions.
    fn edit_notice(&self, beats: &[Beat], now_us: u64) -> Option<(usize, Beat)> {
        let ends = self.sayings.iter().map(Saying::until_us);
        let time = ends.filter(|&until_us| until_us < u64::MAX).max()?;
        let place = beats.partition_point(|beat| beat.time <= time);
        let last = self.saying(beats[..place].last()?.line)?;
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
        (time <= now_us && last.until_us() <= time).then(|| (place, notice()))
    }

    fn saying(&self, line: u32) -> Option<&Saying> {
        let place = self.sayings.binary_search_by_key(&line, |saying| saying.line).ok()?;
        Some(&self.sayings[place])
    }

    fn is_healthy(&self, events: u32, time_us: u64) -> bool {
        self.unhealthy.is_none_or(|(event, from_us)| event >= events || time_us < from_us)
    }

    /// How many captions have been spoken or may still be.
    pub fn total(&self, spoken: &[Beat], now_us: u64) -> usize {
        let counts = |saying: &&Saying| {
            now_us < saying.until_us() || spoken.iter().any(|beat| beat.line == saying.line)
        };
        self.sayings.iter().filter(counts).count()
    }

    /// Lines of captions for this run that have not fallen due.
    pub fn unspoken(&self, now_us: u64) -> impl Iterator<Item = u32> {
        let is_late = move |it: &&Saying| it.first_us().is_none_or(|time_us| time_us > now_us);
        self.sayings.iter().filter(|it| it.until_us() > 0).filter(is_late).map(|it| it.line)
    }

    /// Lines of captions that are hidden because the scenario is not the one they are pinned to.
    pub(super) fn hidden(&self, events: u32, now_us: u64) -> impl Iterator<Item = u32> {
        let is_hidden = move |saying: &&Saying| match &saying.validity {
            Validity::OtherRun => true,
            Validity::During(times) => {
                let is_past = saying.first.is_none_or(|(event, _)| event < events);
                let due_us = saying.first_us().filter(|&time_us| is_past && time_us <= now_us);
                due_us.is_some_and(|time_us| !times.contains(&time_us))
            }
            _ => false,
        };
        self.sayings.iter().filter(is_hidden).map(|saying| saying.line)
    }

    /// Whether the first `events` events have used up the limit on captions.
    pub(super) fn is_full(&self, events: u32) -> bool {
        self.beats.get(SPOKEN_MAX - 1).is_some_and(|beat| beat.event < events)
    }

    /// Whether a caption is still waiting for its event.
    pub(super) fn awaits_an_event(&self) -> bool {
        self.sayings.iter().any(|saying| saying.first_us().is_none())
    }

    /// When each caption first falls due, shown or not, as (line, µs).
    pub(super) fn first_times(&self) -> impl Iterator<Item = (u32, u64)> {
        self.sayings.iter().filter_map(|saying| Some((saying.line, saying.first_us()?)))
    }

    fn find_done(&self, class: LineClass, rank: u32, events: u32) -> Option<&Done> {
        let is_it =
            |done: &&Done| done.class == class as u8 && done.rank == rank && done.event < events;
        self.done.iter().find(is_it)
    }

    /// What became of every line, up to an instant.
    pub fn lines(
        &self,
        scenario: &Scenario,
        events: u32,
        now_us: u64,
        world: &World,
        names: &[String],
    ) -> Vec<LineView> {
        let spoken: Vec<u32> = self.beats(events, now_us).iter().map(|beat| beat.line).collect();
        let view = |(place, statement): (usize, &crate::scenario::ast::Statement)| {
            let line = place as u32 + 1;
            let mut view = LineView {
                state: LineState::Header,
                at: None,
                resolved: String::new(),
                reason: String::new(),
                violated: false,
                models: "",
                beyond: "",
            };
            if let Some(fault) = faults::of_line(&statement.kind) {
                view.models = fault.models;
                view.beyond = faults::beyond(fault, world.members.declaration(), scenario);
            }
            let done = match rank_of(world, line) {
                Some((class, rank)) => self.find_done(class, rank, events),
                None => None,
            };
            match &statement.kind {
                Kind::At { time_us, .. } => {
                    view.at = Some(*time_us);
                    view.state =
                        if *time_us <= now_us { LineState::Played } else { LineState::Ahead };
                }
                Kind::When { .. } | Kind::Fate { .. } => {
                    let played = done.is_some() || spoken.contains(&line);
                    view.state = if played { LineState::Played } else { LineState::Standing };
                    view.at = done.map(|done| done.time_us);
                }
                Kind::Chaos(_) => {
                    view.state = LineState::Standing;
                    return view;
                }
                Kind::Expect(_)
                | Kind::Goal(_)
                | Kind::Always(_)
                | Kind::Never(_)
                | Kind::End(_) => {
                    view.state = LineState::Standing;
                }
                _ => {}
            }
            let other_run = match self.saying(line).map(|saying| &saying.validity) {
                Some(Validity::OnlyBuggy) => Some("only with the bug"),
                Some(Validity::OnlyFixed) => Some("after the fix"),
                _ => None,
            };
            if let Some(reason) = other_run {
                (view.state, view.at, view.reason) = (LineState::Skipped, None, reason.into());
            }
            if let Some(done) = done {
                let resolved: Vec<&str> =
                    done.nodes.iter().map(|node| names[node.index()].as_str()).collect();
                view.resolved = resolved.join(" ");
                if let Some((why, node)) = done.skip {
                    view.state = LineState::Skipped;
                    view.reason = reason(why, node, names);
                }
            }
            view
        };
        scenario.statements.iter().enumerate().map(view).collect()
    }

    /// Lines whose time never came, by `end_us`, or that waited for what never happened.
    pub fn idle(&self, end_us: u64, world: &World) -> Vec<(u32, &'static str)> {
        let script = world.script();
        let late = script.at.iter().filter(|at| at.time_us > end_us);
        let late = late.map(|at| (at.line, "the run ends before its time comes"));
        let waits = (0..).zip(&script.when);
        let waits =
            waits.filter(|(rank, _)| self.find_done(LineClass::When, *rank, NONE).is_none());
        late.chain(waits.map(|(_, when)| (when.line, "its event never happens"))).collect()
    }

    /// Lines that did nothing at all: for `test`.
    pub fn skipped(&self) -> impl Iterator<Item = (u8, u32, u32, NodeId)> {
        let skip = |done: &Done| done.skip.map(|(why, node)| (done.class, done.rank, why, node));
        self.done.iter().filter_map(skip)
    }

    /// Lines that have acted in events before number `events`, in their order.
    pub fn deeds(&self, events: u32, world: &World, names: &[String]) -> Vec<Deed> {
        let script = world.script();
        let deed = |done: &Done| {
            let rank = done.rank as usize;
            let action = match done.class {
                class if class == LineClass::At as u8 => &script.at.get(rank)?.action,
                class if class == LineClass::When as u8 => &script.when.get(rank)?.action,
                _ => return None,
            };
            let action = action.to_string();
            let note = match done.skip {
                Some((why, node)) => alloc::format!("no effect: {}", reason(why, node, names)),
                None => {
                    let named =
                        |name: &str| action.split([' ', '-', '>', ',']).any(|it| it == name);
                    let struck = done.nodes.iter().map(|node| names[node.index()].as_str());
                    struck.filter(|name| !named(name)).collect::<Vec<&str>>().join(" ")
                }
            };
            Some(Deed { time: done.time_us, action, note })
        };
        self.done.iter().filter(|done| done.event < events).filter_map(deed).collect()
    }

    /// Faults for the timeline: lines with a time, and triggers that have fired.
    pub fn flags(&self, scenario: &Scenario, now_us: u64, world: &World) -> Vec<FlagView> {
        let mut flags = Vec::new();
        for (place, statement) in scenario.statements.iter().enumerate() {
            let line = place as u32 + 1;
            match &statement.kind {
                Kind::At { action: Action::Say(..), .. } => {}
                Kind::At { time_us, action } => flags.push(FlagView {
                    time: *time_us,
                    label: action.to_string(),
                    line,
                    played: *time_us <= now_us,
                }),
                Kind::When { then, .. } if !matches!(then, Action::Say(..)) => {
                    let Some((class, rank)) = rank_of(world, line) else { continue };
                    for done in &self.done {
                        if done.class == class as u8 && done.rank == rank {
                            flags.push(FlagView {
                                time: done.time_us,
                                label: then.to_string(),
                                line,
                                played: done.time_us <= now_us,
                            });
                        }
                    }
                }
                Kind::Chaos(_) => {
                    let drawn = world.script().at.iter().filter(|at| at.line == line);
                    flags.extend(drawn.map(|at| FlagView {
                        time: at.time_us,
                        label: at.action.to_string(),
                        line,
                        played: at.time_us <= now_us,
                    }));
                }
                _ => {}
            }
        }
        flags.sort_by_key(|flag| (flag.time, flag.line));
        flags
    }
}

/// Class and rank of a line that decides something.
fn rank_of(world: &World, line: u32) -> Option<(LineClass, u32)> {
    let script = world.script();
    let at = script.at.iter().position(|at| at.line == line);
    let when = script.when.iter().position(|when| when.line == line);
    let fate = script.fates.iter().position(|fate| fate.line == line);
    at.map(|rank| (LineClass::At, rank as u32))
        .or(when.map(|rank| (LineClass::When, rank as u32)))
        .or(fate.map(|rank| (LineClass::Fate, rank as u32)))
}

/// What the lanes of the timeline show besides that a node is paused or down.
fn is_trouble(what: TraceEventKind) -> bool {
    matches!(
        what,
        TraceEventKind::Suspend
            | TraceEventKind::Resume
            | TraceEventKind::Crash
            | TraceEventKind::Kill
            | TraceEventKind::Slow
            | TraceEventKind::Drift
            | TraceEventKind::Step
            | TraceEventKind::Slew
            | TraceEventKind::Disk
            | TraceEventKind::Clog
    )
}

fn is_fault(what: TraceEventKind) -> bool {
    matches!(
        what,
        TraceEventKind::Crash
            | TraceEventKind::Kill
            | TraceEventKind::Restart
            | TraceEventKind::Pause
            | TraceEventKind::Resume
            | TraceEventKind::Drift
            | TraceEventKind::Wipe
            | TraceEventKind::Suspend
            | TraceEventKind::Slow
            | TraceEventKind::Step
            | TraceEventKind::Slew
            | TraceEventKind::Disk
            | TraceEventKind::Timer
    )
}

/// The name under which captions and triggers know an event.
pub fn raised_of(event: &TraceEvent) -> Option<Raised> {
    Some(Raised::World(match event.what {
        TraceEventKind::Mark => return Some(Raised::Mark(event.sub)),
        TraceEventKind::Crash => world::CRASH,
        TraceEventKind::Kill => world::KILL,
        TraceEventKind::Restart => world::RESTART,
        TraceEventKind::Pause => world::PAUSE,
        TraceEventKind::Resume => world::RESUME,
        TraceEventKind::Partition => world::PARTITION,
        TraceEventKind::Cut => world::CUT,
        TraceEventKind::Heal => world::HEAL,
        TraceEventKind::Wipe => world::WIPE,
        TraceEventKind::Suspend => world::SUSPEND,
        TraceEventKind::Slow => world::SLOW,
        TraceEventKind::Disk => world::DISK,
        TraceEventKind::Clog => world::CLOG,
        TraceEventKind::Step => world::STEP,
        TraceEventKind::Slew => world::SLEW,
        TraceEventKind::Drift => world::DRIFT,
        TraceEventKind::Exit => world::EXIT,
        TraceEventKind::Request => world::REQUEST,
        TraceEventKind::Answer => world::ANSWER,
        TraceEventKind::GiveUp => world::GIVE_UP,
        TraceEventKind::Lost => world::LOST,
        TraceEventKind::Stable if event.sub == 1 => world::CORE,
        TraceEventKind::Stable => world::GST,
        _ => return None,
    }))
}

/// A caption with its place-holders filled from the event.
fn fill(text: &str, event: &TraceEvent, names: &[String], world: &World) -> String {
    let mut out = String::new();
    let mut rest = text;
    while let Some((before, behind)) = rest.split_once('{') {
        out.push_str(before);
        let hole = behind.split_once('}');
        let field = hole.and_then(|(word, _)| FIELDS.iter().find(|field| field.name() == word));
        if let (Some(&field), Some((_, after))) = (field, hole) {
            out.push_str(&value_of(field, event, names, world));
            rest = after;
        } else {
            out.push('{');
            rest = behind;
        }
    }
    out.push_str(rest);
    out
}

/// The most characters of a request or an answer that a caption quotes.
const VALUE_MAX: usize = 200;

const FIELDS: [Field; 6] =
    [Field::Node, Field::Term, Field::Index, Field::From, Field::To, Field::Value];

/// What stands for a field of an event in words.
pub(super) fn value_of(
    field: Field,
    event: &TraceEvent,
    names: &[String],
    world: &World,
) -> String {
    let name = |node: NodeId| names.get(node.index()).cloned().unwrap_or_default();
    let lost = event.what == TraceEventKind::Lost;
    match field {
        Field::Node => name(event.node),
        Field::Term => event.a.to_string(),
        Field::Index => event.b.to_string(),
        Field::From if lost => name(event.node),
        Field::From | Field::To => name(event.peer),
        Field::Value if event.what == TraceEventKind::Mark => event.a.to_string(),
        Field::Value => {
            let operation = world.members.history().get(event.a as usize);
            operation.map_or(String::new(), |operation| match event.what {
                TraceEventKind::Answer => shorten(&operation.answer, VALUE_MAX),
                _ => shorten(&operation.request, VALUE_MAX),
            })
        }
    }
}

/// Why a line had no effect, in words.
pub fn reason(why: u32, node: NodeId, names: &[String]) -> String {
    let name = names.get(node.index()).map_or("it", String::as_str);
    let is = |skip: Skip| skip as u32 == why;
    if is(Skip::Nobody) {
        "no node has that role at that time".to_string()
    } else if is(Skip::IsDown) {
        alloc::format!("{name} is already down")
    } else if is(Skip::IsUp) {
        alloc::format!("{name} is already up")
    } else if is(Skip::IsPaused) {
        alloc::format!("{name} is already paused")
    } else if is(Skip::NotPaused) {
        alloc::format!("{name} is not paused")
    } else if is(Skip::NoTimer) {
        alloc::format!("{name} has no such timer running")
    } else if is(Skip::IsCut) {
        "that link is already cut".to_string()
    } else if is(Skip::Whole) {
        "no link is cut or clogged".to_string()
    } else if is(Skip::NoMessage) {
        "no such message is in flight".to_string()
    } else if is(Skip::NoRecord) {
        alloc::format!("{name} has no such record on its disk")
    } else if is(Skip::IsSound) {
        alloc::format!("{name}'s disk has no fault")
    } else if is(Skip::IsSynchronous) {
        "a synchronous system allows no losses, delays or slowdowns".to_string()
    } else if is(Skip::IsStopped) {
        "under crash-stop failures, a crashed node stays down".to_string()
    } else if is(Skip::NoCore) {
        "too few servers can be healed to form a quorum".to_string()
    } else if is(Skip::IsSo) {
        "that is already the case".to_string()
    } else {
        "the network is already in that state".to_string()
    }
}
