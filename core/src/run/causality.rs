//! A run's happens-before relation, which `crate::stamps` computes from the trace.

use super::Run;
use crate::stamps::{Relation, Stamps};
use crate::world::EventId;
use alloc::vec::Vec;
use core::cell::Ref;

impl Run {
    /// The logical timestamps of all events up to the head, computed on demand. An event's
    /// timestamp never changes while the event is in the trace.
    pub fn stamps(&self) -> Ref<'_, Stamps> {
        if self.stamps.borrow().known() != self.trace.len() {
            let mut stamps = self.stamps.borrow_mut();
            if stamps.known() == 0 {
                *stamps = Stamps::new(self.names.len());
            }
            stamps.extend(&self.trace);
        }
        self.stamps.borrow()
    }

    /// Whether `a` happened before `b`, after it or concurrently, and through which messages.
    /// Returns `None` unless both are events of a process; [`anchor`](Run::anchor) finds such an
    /// event for any other.
    pub fn relation(&self, a: EventId, b: EventId) -> Option<Relation> {
        self.stamps().relation(a, b)
    }

    /// An event's causal past: for each node, in the order of [`names`](Run::names), the last event
    /// that can have influenced it. For its own node, that is the last event of the same step.
    pub fn past(&self, event: EventId) -> Option<Vec<Option<EventId>>> {
        self.stamps().past(event)
    }

    /// An event's causal future up to the head: for each node, the first event that it can have
    /// influenced. For its own node, that is the first event of the same step.
    pub fn future(&self, event: EventId) -> Option<Vec<Option<EventId>>> {
        self.stamps().future(event)
    }

    /// The process event that represents any event in questions of causality: the send for a lost
    /// message, and the node's last step for a crash.
    pub fn anchor(&self, event: EventId) -> Option<EventId> {
        self.stamps().anchor(&self.trace, event)
    }
}
