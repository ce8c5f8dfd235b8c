//! Reads the trace once, as it grows, and keeps what a player asks for often. It never affects the
//! run.

use super::captions::Captions;
use super::line_effects::LineEffects;
use crate::declare::Declaration;
use crate::scenario::ast::Scenario;
use crate::world::{EventId, TraceEvent, TraceEventKind, World};
use alloc::string::String;
use alloc::vec::Vec;

#[derive(Clone, Debug)]
pub(super) struct TraceIndex {
    pub captions: Captions,
    pub lines: LineEffects,
    /// The events at which a node's displayed status changed.
    pub status_changes: Vec<EventId>,
    /// The events at which a fault that the timeline's lanes show began or ended.
    pub fault_changes: Vec<EventId>,
    /// The number of events that have been read.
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

    /// Reads those of the first `events` events that it has not read yet.
    pub fn scan(&mut self, events: u32, trace: &[TraceEvent], names: &[String], world: &World) {
        while self.scanned < events {
            let id = self.scanned;
            let event = &trace[id as usize];
            self.scanned += 1;
            if event.what == TraceEventKind::Face {
                self.status_changes.push(id);
            }
            if changes_lane_fault(event.what) {
                self.fault_changes.push(id);
            }
            self.lines.observe(id, event);
            self.captions.observe(id, event, names, world);
        }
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
