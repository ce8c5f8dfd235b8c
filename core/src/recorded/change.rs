//! The state of a recording's picture, and the changes that events make to it.

use super::diagram::DiagramEdit;
use super::measured::Totals;
use crate::declare::Family;
use crate::diagram::Diagram;
use crate::view::{
    Cell, Flight, LinkOverride, NodeFault, NodeView, StageView, Status, TimerView, Votes,
};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A copy of a message in flight.
#[derive(Clone, Copy, Debug)]
pub(super) struct InFlight {
    pub until_us: u64,
    pub planned_us: u64,
    pub fate: Flight,
}

impl InFlight {
    /// Whether it is held or waiting, and so stays in the picture after its arrival time.
    pub fn stays(&self) -> bool {
        matches!(self.fate, Flight::Held | Flight::Waits)
    }
}

/// The changes that one event makes to the picture.
#[derive(Default)]
pub(super) struct Changes {
    pub nodes: Vec<NodeChange>,
    pub flights: Vec<(u32, Vec<InFlight>)>,
    pub committed: Option<u64>,
    pub groups: Option<Vec<Vec<u16>>>,
    pub cuts: Option<Vec<(u16, u16)>>,
    pub clogs: Option<Vec<(u16, u16)>>,
    pub link_settings: Option<Vec<LinkOverride>>,
    pub diagram: Option<DiagramEdit>,
    pub totals: Option<Totals>,
}

/// The changes to one node. `None` leaves a value as it is, and `Some(None)` removes it.
#[derive(Debug)]
pub(super) struct NodeChange {
    pub node: u16,
    pub status: Option<Status>,
    pub faults: Option<Vec<NodeFault>>,
    pub family: Option<Family>,
    pub role: Option<String>,
    pub epoch: Option<(u64, String)>,
    pub timer: Option<Option<TimerView>>,
    pub votes: Option<Option<Votes>>,
    /// The log index of the first cell.
    pub first: Option<u64>,
    /// How many of the old cells are kept, and the cells that follow them.
    pub cells: Option<(usize, Vec<Cell>)>,
    pub state: Option<String>,
    pub waiting: Option<Option<u64>>,
    pub answer: Option<String>,
    pub fields: Option<Vec<(String, String)>>,
}

/// The result of all changes up to some event.
pub(super) struct Snapshot {
    /// It has no messages: they are in `flights`.
    pub stage: StageView,
    pub diagram: Option<Diagram>,
    /// For each node, the names and values that the inspector shows.
    pub fields: Vec<Vec<(String, String)>>,
    /// Each copy of a message in flight, with the id of its send event.
    pub flights: Vec<(u32, InFlight)>,
    pub totals: Totals,
}

impl Snapshot {
    /// The state before the first event.
    pub fn new(names: &[String]) -> Snapshot {
        Snapshot {
            stage: initial_stage(names),
            diagram: None,
            fields: alloc::vec![Vec::new(); names.len()],
            flights: Vec::new(),
            totals: Totals::new(),
        }
    }

    /// Applies the changes of an event at `now_us`.
    pub fn apply(&mut self, changes: &Changes, now_us: u64) {
        for change in &changes.nodes {
            let index = usize::from(change.node);
            apply_to_node(change, &mut self.stage.nodes[index], &mut self.fields[index]);
        }
        for (id, copies) in &changes.flights {
            self.flights.retain(|(known, _)| known != id);
            self.flights.extend(copies.iter().map(|&copy| (*id, copy)));
        }
        self.flights.retain(|(_, copy)| copy.until_us >= now_us || copy.stays());
        set(&mut self.stage.committed, changes.committed.as_ref());
        set(&mut self.stage.groups, changes.groups.as_ref());
        set(&mut self.stage.cuts, changes.cuts.as_ref());
        set(&mut self.stage.clogs, changes.clogs.as_ref());
        set(&mut self.stage.laws, changes.link_settings.as_ref());
        self.totals.extend(changes.totals.iter().flatten());
        if let Some(edit) = &changes.diagram {
            edit.apply(self.diagram.get_or_insert_default());
        }
    }
}

fn set<T: Clone>(to: &mut T, from: Option<&T>) {
    if let Some(from) = from {
        to.clone_from(from);
    }
}

fn apply_to_node(change: &NodeChange, node: &mut NodeView, fields: &mut Vec<(String, String)>) {
    set(&mut node.status, change.status.as_ref());
    set(&mut node.ails, change.faults.as_ref());
    set(&mut node.family, change.family.as_ref());
    set(&mut node.role, change.role.as_ref());
    set(&mut node.timer, change.timer.as_ref());
    set(&mut node.votes, change.votes.as_ref());
    set(&mut node.state, change.state.as_ref());
    set(&mut node.waiting_since_us, change.waiting.as_ref());
    set(&mut node.answer, change.answer.as_ref());
    set(fields, change.fields.as_ref());
    if let Some((epoch, label)) = &change.epoch {
        node.epoch = *epoch;
        node.epoch_label.clone_from(label);
    }
    if let Some(first) = change.first {
        let discarded =
            first.checked_sub(node.first).and_then(|discarded| usize::try_from(discarded).ok());
        let discarded = discarded.unwrap_or(usize::MAX).min(node.cells.len());
        node.cells.drain(..discarded);
        node.first = first;
    }
    if let Some((keep, cells)) = &change.cells {
        node.cells.truncate(*keep);
        node.cells.extend(cells.iter().cloned());
    }
}

/// The stage before the first event.
pub(super) fn initial_stage(names: &[String]) -> StageView {
    StageView {
        time_us: 0,
        nodes: names.iter().map(|name| initial_node(name)).collect(),
        rack: String::new(),
        rack_note: String::new(),
        committed: 0,
        groups: Vec::new(),
        cuts: Vec::new(),
        clogs: Vec::new(),
        laws: Vec::new(),
        messages: Vec::new(),
        ghosts: Vec::new(),
        accused: None,
        moved: Vec::new(),
    }
}

fn initial_node(name: &str) -> NodeView {
    NodeView {
        name: name.to_string(),
        status: Status::Down,
        ails: Vec::new(),
        family: Family::Follows,
        role: String::new(),
        epoch: 0,
        epoch_label: String::new(),
        timer: None,
        votes: None,
        cells: Vec::new(),
        first: 1,
        state: String::new(),
        waiting_since_us: None,
        answer: String::new(),
    }
}
