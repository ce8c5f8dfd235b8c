//! A run's happens-before relation, which `crate::stamps` computes from the trace.

use crate::run::Run;
use crate::stamps::{Relation, Stamps};
use crate::world::{EventId, NONE};
use alloc::vec::Vec;
use core::cell::Ref;

#[doc(hidden)]
impl Run {
    /// The logical timestamps of [`all_events`](Run::all_events), by position and computed on
    /// demand. An event's timestamp never changes while the event is in the trace, except in a
    /// [long run](crate::run#long-runs), where the clocks start with the window.
    pub fn stamps(&self) -> Ref<'_, Stamps> {
        if self.stamps.borrow().known() != self.all_events().len() {
            let mut stamps = self.stamps.borrow_mut();
            if stamps.known() == 0 {
                *stamps = Stamps::new(self.names.len());
            }
            stamps.extend(self.all_events());
        }
        self.stamps.borrow()
    }

    /// An event's position in [`all_events`](Run::all_events), or one that is out of range.
    pub(in crate::run) fn position_of(&self, event: EventId) -> u32 {
        event.checked_sub(self.first_event()).unwrap_or(NONE)
    }

    /// The ID of the event at a position of [`all_events`](Run::all_events). It keeps `NONE`.
    pub(in crate::run) fn id_at(&self, position: u32) -> EventId {
        position.saturating_add(self.first_event())
    }

    fn ids_at(&self, positions: Vec<Option<u32>>) -> Vec<Option<EventId>> {
        positions.into_iter().map(|position| Some(self.id_at(position?))).collect()
    }

    /// Whether `a` happened before `b`, after it or concurrently, and through which messages.
    /// Returns `None` unless both are events of a process; [`anchor`](Run::anchor) finds such an
    /// event for any other.
    pub fn relation(&self, a: EventId, b: EventId) -> Option<Relation> {
        let mut relation = self.stamps().relation(self.position_of(a), self.position_of(b))?;
        if let Relation::Before(hops) | Relation::After(hops) = &mut relation {
            for hop in hops {
                (hop.send, hop.receive) = (self.id_at(hop.send), self.id_at(hop.receive));
            }
        }
        Some(relation)
    }

    /// An event's causal past: for each node, in the order of [`names`](Run::names), the last event
    /// that can have influenced it. For its own node, that is the last event of the same step.
    pub fn past(&self, event: EventId) -> Option<Vec<Option<EventId>>> {
        Some(self.ids_at(self.stamps().past(self.position_of(event))?))
    }

    /// An event's causal future up to the head: for each node, the first event that it can have
    /// influenced. For its own node, that is the first event of the same step.
    pub fn future(&self, event: EventId) -> Option<Vec<Option<EventId>>> {
        Some(self.ids_at(self.stamps().future(self.position_of(event))?))
    }

    /// The process event that represents any event in questions of causality: the send for a lost
    /// message, and the node's last step for a crash.
    pub fn anchor(&self, event: EventId) -> Option<EventId> {
        Some(self.id_at(self.stamps().anchor(self.all_events(), self.position_of(event))?))
    }
}
