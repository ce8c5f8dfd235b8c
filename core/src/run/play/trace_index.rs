//! Reads the trace once, as it grows, and keeps what a player asks for often. It never affects the
//! run.

use crate::declare::Declaration;
use crate::language::Scenario;
use crate::run::observe::captions::Captions;
use crate::run::observe::line_effects::LineEffects;
use crate::world::{EventId, TraceEvent, TraceEventKind, World};
use alloc::string::String;
use alloc::vec::Vec;

#[derive(Clone, Debug)]
pub(in crate::run) struct TraceIndex {
    pub captions: Captions,
    pub lines: LineEffects,
    /// The events at which a node's displayed status changed.
    pub status_changes: Vec<TraceEvent>,
    /// The events at which a fault that the timeline's lanes show began or ended.
    pub fault_changes: Vec<TraceEvent>,
    /// The ID after that of the last event that has been read.
    scanned: u32,
}

impl TraceIndex {
    /// An index that has read no event yet.
    pub fn new(scenario: &Scenario, declaration: &Declaration, world: &World) -> TraceIndex {
        TraceIndex {
            captions: Captions::new(scenario, declaration, world),
            lines: LineEffects::default(),
            status_changes: Vec::new(),
            fault_changes: Vec::new(),
            scanned: 0,
        }
    }

    /// Reads an event, unless it has read this one or a later one.
    #[inline]
    pub fn observe(&mut self, id: EventId, event: &TraceEvent, names: &[String], world: &World) {
        if id < self.scanned {
            return;
        }
        self.scanned = id + 1;
        // Most events are of these kinds, which neither affect a node nor trigger a caption.
        if matches!(event.what, TraceEventKind::Send | TraceEventKind::Receive) {
            return;
        }
        if event.what == TraceEventKind::Face {
            self.status_changes.push(*event);
        }
        if changes_lane_fault(event.what) {
            self.fault_changes.push(*event);
        }
        self.lines.observe(id, event);
        self.captions.observe(id, event, names, world);
    }
}

/// Whether an event begins or ends a fault that the lanes show in addition to "paused" and "down".
fn changes_lane_fault(what: TraceEventKind) -> bool {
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
