//! The steps of the simulator that events belong to.

use crate::run::Run;
use crate::world::{EventId, TraceEvent, TraceEventKind};

/// The effects of a step are looked for among this many events.
const EFFECTS_MAX: u32 = 200;

impl Run {
    /// The event that began the step in which another one happened: the receipt of a message, a
    /// timer, a line and so on.
    pub(in crate::run) fn start_of_step(&self, id: EventId) -> EventId {
        use TraceEventKind::{Answer, Face, GiveUp, Mark, Send, Violated};
        let Some(event) = self.trace.get(id) else { return id };
        let is_effect = matches!(event.what, Send | Mark | Answer | GiveUp | Face | Violated);
        match self.trace.get(event.cause) {
            Some(cause) if is_effect && cause.time_us == event.time_us => {
                self.start_of_step(event.cause)
            }
            _ => id,
        }
    }

    /// The end of an operation in the step that begins with this event. A client that begins its next
    /// operation at once has that request in between.
    pub(in crate::run) fn end_in_step(&self, start: EventId) -> Option<(EventId, TraceEvent)> {
        use TraceEventKind::{Answer, GiveUp, Request};
        let requests = self.effects_of(start).filter(|(_, it)| it.what == Request);
        let mut effects =
            self.effects_of(start).chain(requests.flat_map(|(id, _)| self.effects_of(id)));
        effects.find(|(_, it)| matches!(it.what, Answer | GiveUp))
    }

    /// For a sync in users' own code: the arrival of the message on which its last record was written.
    pub(in crate::run) fn receipt_before_sync(
        &self,
        sync: &TraceEvent,
    ) -> Option<(EventId, TraceEvent)> {
        let id = self.start_of_step(sync.cause);
        let receipt = self.trace.get(id).filter(|it| it.what == TraceEventKind::Receive)?;
        (sync.what == TraceEventKind::Durable && self.text_of(id).is_some())
            .then_some((id, receipt))
    }

    /// What an event caused at once.
    pub(in crate::run) fn effects_of(
        &self,
        id: EventId,
    ) -> impl Iterator<Item = (EventId, TraceEvent)> {
        let time_us = self.trace.get(id).map(|it| it.time_us);
        // An event without a cause has the largest identifier in its place.
        let after = |count| id.saturating_add(count).min(self.event_count());
        let later = self.trace.known(after(1)..after(EFFECTS_MAX));
        let later = later.take_while(move |(_, it)| Some(it.time_us) == time_us);
        later.filter(move |(_, it)| it.cause == id)
    }
}
