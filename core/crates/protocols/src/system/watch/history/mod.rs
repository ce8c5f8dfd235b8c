//! Tells a data error as the history of its key, in the figure "How it happened".
//!
//! `reads`, `writes` and `counts` choose the journal's entries that matter and put them into words. This file
//! arranges them in lanes. The journal is bounded, so a history may lack its oldest steps.

mod counts;
mod reads;
mod writes;

use super::anomaly::{Anomaly, Kind};
use super::journal::{Deed, Entry, Journal};
use crate::kit::{Chip, NodeId, String, Vec};
use crate::system::message::Stamp;
use crate::system::plan::Plan;
use alloc::format;
use happens_before_sim::design::{DataError, PartKind};
use happens_before_sim::diagram::{CauseArrow, CauseSpan, CauseStep, Causes};

/// A position among a story's entries. The error itself comes after the last.
type Moment = usize;

/// Its lane and moment at each end, and its label. One that has not arrived has no moment there.
type Arrow = ((u16, Moment), (u16, Option<Moment>), String);

struct Story<'a> {
    plan: &'a Plan,
    entries: Vec<Entry>,
    /// Each with its lane and its sentence.
    steps: Vec<(Moment, u16, String)>,
    lanes: Vec<(u16, String)>,
    arrows: Vec<Arrow>,
}

/// The last step: where the error shows, what it is, and how it came about.
struct Ending {
    lane: u16,
    statement: String,
    explanation: String,
    /// The write whose value the holders' lanes follow.
    write: Option<Stamp>,
}

pub fn tell(anomaly: &Anomaly, journal: &Journal, plan: &Plan, now_us: u64) -> DataError {
    let entries = match anomaly.kind {
        Kind::StaleRead { value, .. } => journal.select(|it| it.key == value.key),
        Kind::Race(key) => journal.select(|it| it.key == key),
        _ => journal.select(|it| it.request == anomaly.stamp),
    };
    let (steps, lanes, arrows) = Default::default();
    let mut story = Story { plan, entries, steps, lanes, arrows };
    let ending = match anomaly.kind {
        Kind::StaleRead { value, write, users, is_own } => {
            reads::stale(&mut story, anomaly.stamp, value, write, (users, is_own))
        }
        Kind::RepeatedEffect => writes::repeated(&mut story, anomaly),
        Kind::RepeatedChange(key) => writes::changed_twice(&mut story, anomaly, key),
        Kind::Race(key) => counts::race(&mut story, anomaly, key),
        Kind::Incomplete => writes::incomplete(&mut story, anomaly),
        Kind::Loss => writes::lost(&mut story, anomaly),
    };
    let mut error = DataError::default();
    (error.check, error.time_us) = (anomaly.check.map(|it| it.index()), now_us);
    (error.statement, error.explanation) = (ending.statement.clone(), ending.explanation.clone());
    let nodes = story.lanes.iter().filter_map(|(lane, _)| plan.instances.get(usize::from(*lane)));
    error.parts = nodes.map(|it| it.part).collect();
    error.history = story.into_figure(ending, now_us);
    error
}

impl Story<'_> {
    fn end(&self) -> Moment {
        self.entries.len()
    }

    fn first(&self, is_it: impl Fn(&Entry) -> bool) -> Option<(Moment, Entry)> {
        self.entries.iter().copied().enumerate().find(|(_, it)| is_it(it))
    }

    fn last_before(&self, end: Moment, is_it: impl Fn(&Entry) -> bool) -> Option<(Moment, Entry)> {
        self.entries[..end].iter().copied().enumerate().rfind(|(_, it)| is_it(it))
    }

    fn name(&self, node: NodeId) -> String {
        self.plan.node_name(node).into()
    }

    fn kind(&self, node: NodeId) -> PartKind {
        self.plan.part_of(node).kind
    }

    /// Gives a node a lane, unless it has one.
    fn lane(&mut self, node: NodeId) -> u16 {
        self.named_lane(node.0, &self.name(node))
    }

    fn named_lane(&mut self, lane: u16, name: &str) -> u16 {
        if self.lanes.iter().all(|(known, _)| *known != lane) {
            self.lanes.push((lane, name.into()));
        }
        lane
    }

    /// The lane of a request that is not the first user's. `number` tells such lanes apart.
    fn request_lane(&mut self, number: u16, name: &str) -> u16 {
        self.named_lane(self.plan.instances.len() as u16 + number, name)
    }

    fn step(&mut self, moment: Moment, lane: u16, text: String) {
        if self.steps.iter().all(|it| it.0 != moment) {
            self.steps.push((moment, lane, text));
        }
    }

    /// A step at a node, with the call that brought it about.
    fn step_from(
        &mut self,
        from: u16,
        (moment, entry): (Moment, Entry),
        label: &str,
        text: String,
    ) {
        let lane = self.lane(entry.node);
        self.arrows.push(((from, moment), (lane, Some(moment)), label.into()));
        self.step(moment, lane, text);
    }

    /// Adds the latest change of primary at a node after a moment, and says whether there was one.
    fn add_promotion(&mut self, node: NodeId, stored: (Moment, Entry)) -> bool {
        let leads = self.last_before(self.end(), |it| it.deed == Deed::Leads && it.node == node);
        let Some((moment, _)) = leads.filter(|(_, it)| it.time_us > 0) else { return false };
        let what = if node == stored.1.node { "restarts" } else { "becomes the primary" };
        let lane = self.lane(node);
        self.step(moment, lane, format!("{} {what}.", self.name(node)));
        moment > stored.0
    }

    /// The place of the step at a moment, or else the place between two steps.
    fn place(&self, moment: Moment) -> u8 {
        let before = self.steps.partition_point(|it| it.0 < moment);
        let is_step =
            moment == self.end() || self.steps.get(before).is_some_and(|it| it.0 == moment);
        (2 * before + usize::from(is_step)) as u8
    }

    /// What a holder has of the key from one step to the next.
    fn holdings(&self, lane: u16, write: Stamp) -> Vec<CauseSpan> {
        let Some(node) = Some(NodeId(lane)).filter(|it| it.index() < self.plan.instances.len())
        else {
            return Vec::new();
        };
        let value = |stamp: Stamp| match stamp >= write {
            true => Chip::held("new value").colour(2),
            false => Chip::held("old value").colour(1),
        };
        let is_database = self.kind(node) == PartKind::Database;
        let mut changes: Vec<(u8, Chip)> = Vec::new();
        changes.extend(is_database.then(|| (0, value(Stamp::default()))));
        for (moment, entry) in self.entries.iter().enumerate().filter(|(_, it)| it.node == node) {
            let chip = match entry.deed {
                // A database keeps the later of two values.
                Deed::Stored | Deed::Copied if entry.value < write => continue,
                Deed::Committed(_) => value(entry.value),
                Deed::Stored | Deed::Copied | Deed::Cached | Deed::Filled | Deed::Read => {
                    value(entry.value)
                }
                Deed::Invalidated | Deed::Missed => Chip::pending("empty"),
                Deed::Published if entry.request == write => Chip::held("message").colour(2),
                _ => continue,
            };
            let place = self.place(moment);
            changes.pop_if(|(earlier, _)| *earlier == place);
            changes.extend(changes.last().is_none_or(|it| it.1 != chip).then_some((place, chip)));
        }
        let ends = changes.iter().skip(1).map(|it| it.0).chain([self.place(self.end()) + 1]);
        let span = |((from, chip), to): (&(u8, Chip), u8)| {
            let mut span = CauseSpan::default();
            (span.node, span.places, span.chip) = (Some(lane), (*from, to), chip.clone());
            span
        };
        changes.iter().zip(ends).map(span).collect()
    }

    fn into_figure(mut self, ending: Ending, now_us: u64) -> Causes {
        self.steps.sort_unstable();
        let mut figure = Causes::default();
        let step = |time_us, lane, text: &str, under: &str| {
            let mut step = CauseStep::default();
            (step.time_us, step.node) = (time_us, Some(lane));
            (step.text, step.under) = (text.into(), under.into());
            step
        };
        for (moment, lane, text) in &self.steps {
            figure.steps.push(step(self.entries[*moment].time_us, *lane, text, ""));
        }
        figure.steps.push(step(now_us, ending.lane, &ending.statement, &ending.explanation));
        for ((from, sent), (to, arrived), label) in &self.arrows {
            let (start, mut arrow) = (self.place(*sent), CauseArrow::default());
            let end = arrived.map_or(start + 1, |it| self.place(it));
            // A call that is one step leans towards that step.
            let is_answer = self.steps.iter().any(|it| (it.0, it.1) == (*sent, *from));
            let (start, end) = match start == end {
                true if is_answer => (start, end + 1),
                true => (start.saturating_sub(1), end),
                false => (start, end),
            };
            (arrow.from, arrow.to) = ((*from, start), (*to, end));
            (arrow.label, arrow.is_lost) = (label.clone(), arrived.is_none());
            figure.arrows.extend((from != to).then_some(arrow));
        }
        if let Some(write) = ending.write {
            figure.spans = self.lanes.iter().flat_map(|it| self.holdings(it.0, write)).collect();
        }
        figure.lanes = self.lanes;
        figure
    }
}
