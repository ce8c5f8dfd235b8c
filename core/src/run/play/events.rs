//! Reads a run's events. Those that a long run no longer holds are made again by replay.

use super::trace::{Trace, Window, is_routine};
use crate::check::Violation;
use crate::run::{Run, with_text};
use crate::world::{Cause, EventId, NONE, Operation, TraceEvent, TraceEventKind};
use alloc::string::String;
use alloc::vec::Vec;

/// What has been computed by replay. It is dropped when the scenario changes.
#[derive(Default)]
pub(in crate::run) struct ReplayCache {
    /// The segment that was replayed last.
    segment: Window,
    /// The cause of each violation after the opening, by the violation's event.
    causes: Vec<(EventId, Cause)>,
}

impl Run {
    /// The events up to the cursor. In a [long run](crate::run#long-runs) they begin at
    /// [`first_event`](Run::first_event), and each `cause` is a position in this slice, or out of
    /// its range.
    pub fn events(&self) -> &[TraceEvent] {
        self.trace.kept().until(self.event_count())
    }

    /// Like [`events`](Run::events), but up to the head. In a long run they end within one segment
    /// of the cursor.
    #[doc(hidden)]
    pub fn all_events(&self) -> &[TraceEvent] {
        self.trace.kept().since(0)
    }

    /// The ID of the first of [`events`](Run::events). It is 0 unless the cursor has passed
    /// [`EVENTS_MAX`](crate::run::EVENTS_MAX) events.
    #[inline]
    #[doc(hidden)]
    pub fn first_event(&self) -> EventId {
        self.trace.kept().first()
    }

    /// The number of events from the start of the run to the cursor.
    #[inline]
    #[doc(hidden)]
    pub fn event_count(&self) -> u32 {
        self.world.kernel.events
    }

    /// Any event up to the head, with an ID as its cause. A long run may replay a segment to find
    /// it, so read its events in order.
    pub fn event(&self, id: EventId) -> Option<TraceEvent> {
        self.trace.get(id).or_else(|| self.replayed_event(id))
    }

    /// All events up to the cursor except messages, timers, disk syncs and the protocol's own
    /// events, with their IDs. This takes no replay.
    #[doc(hidden)]
    pub fn notable_events(&self) -> impl Iterator<Item = (EventId, TraceEvent)> {
        self.trace.known(0..self.event_count()).filter(|(_, event)| !is_routine(event.what))
    }

    /// The events from the start of the run, up to the cursor or to the end of a long run's
    /// opening. If that leaves events out, the second value is the time at which they begin, in µs.
    #[doc(hidden)]
    pub fn opening_events(&self) -> (&[TraceEvent], Option<u64>) {
        let events = self.trace.opening().until(self.event_count());
        (events, events.last().filter(|_| self.first_event() > 0).map(|last| last.time_us))
    }

    /// Makes a run under load become a [long run](crate::run#long-runs) after this many events instead
    /// of [`EVENTS_MAX`](crate::run::EVENTS_MAX), which saves memory. The run starts again at time 0.
    #[doc(hidden)]
    pub fn set_long_run_events(&mut self, events: usize) {
        let (scenario, text) = (self.scenario.clone(), core::mem::take(&mut self.text));
        let run = Run::start(text, scenario, self.known.clone(), self.protocol, Trace::new(events));
        *self = Run { yielding: self.yielding, presentation: self.presentation, ..run };
    }

    /// The protocol's explanation of one of the run's [violations](Run::violations).
    #[doc(hidden)]
    pub fn explain(&self, violation: &Violation) -> Cause {
        let (members, opening) = (&self.world.members, self.trace.opening());
        if violation.event < opening.end() || !self.trace.is_long() {
            return members.explain(violation, opening.since(0), &self.names);
        }
        let is_it = |(event, _): &&(EventId, Cause)| *event == violation.event;
        if let Some((_, cause)) = self.replayed.borrow().causes.iter().find(is_it) {
            return cause.clone();
        }
        let trace = self.abridged_trace(violation.event);
        let event = trace.len().saturating_sub(1) as EventId;
        let cause = members.explain(&Violation { event, ..violation.clone() }, &trace, &self.names);
        self.replayed.borrow_mut().causes.push((violation.event, cause.clone()));
        cause
    }

    /// A trace that ends with this event. It has only the landmarks of earlier segments, and
    /// positions as causes.
    fn abridged_trace(&self, last: EventId) -> Vec<TraceEvent> {
        let first = self.trace.ids(self.trace.segment_of(last)).start;
        let mut events = self.trace.landmarks.among(0..first).to_vec();
        events.extend((first..=last).filter_map(|id| Some((id, self.event(id)?))));
        let position =
            |id| events.binary_search_by_key(&id, |(id, _)| *id).map_or(NONE, |it| it as u32);
        events
            .iter()
            .map(|(_, event)| TraceEvent { cause: position(event.cause), ..*event })
            .collect()
    }

    fn replayed_event(&self, id: EventId) -> Option<TraceEvent> {
        let window = &mut self.replayed.borrow_mut().segment;
        if id < self.trace.len() && window.get(id).is_none() {
            let ids = self.trace.ids(self.trace.segment_of(id));
            let checkpoint = self.checkpoints.last_with(|it| it.world.kernel.events <= ids.start);
            let mut world = self.world_from(checkpoint);
            window.truncate(0);
            window.move_to(ids.start);
            world.play_until(u64::MAX, |world| {
                if world.kernel.events > ids.start {
                    world.kernel.out.iter().for_each(|it| window.push(*it));
                }
                world.kernel.events >= ids.end
            });
        }
        window.get(id)
    }
}

/// Describes the event with this ID in one line, such as "n1 sends append #4 to n2 (term 1)".
///
/// # Panics
/// If the run has no such event.
pub fn words_of(run: &Run, event: u32) -> String {
    let it = &run.event(event).expect("the run has this event");
    with_text(it, run.names(), run.declaration(), run.text_of(event).unwrap_or(""))
}

#[doc(hidden)]
impl Run {
    /// The body of the message that an event sends, receives or loses, or the lines that it logs.
    /// Only guest nodes and the harness's recordings have these, and only up to the cursor. Long texts are cut short.
    pub fn text_of(&self, event: u32) -> Option<&str> {
        let it = self.event(event)?;
        let is_arrival = matches!(it.what, TraceEventKind::Receive | TraceEventKind::Lost);
        self.world.members.text_of(if is_arrival { it.cause } else { event })
    }
}

impl Run {
    /// Whether an operation's client is still waiting for it. A client that has restarted has
    /// forgotten its earlier operations.
    pub(in crate::run) fn is_awaited(&self, operation: &Operation) -> bool {
        let earlier = self.trace.landmarks.among(0..self.first_event()).iter().map(|(_, it)| it);
        let later = earlier.chain(self.events()).rev();
        let mut later = later.take_while(|event| event.time_us > operation.invoked_us);
        let boots = |event: &TraceEvent| {
            (event.what, event.node) == (TraceEventKind::Boot, operation.id.client)
        };
        operation.returned_us.is_none() && !operation.given_up && !later.any(boots)
    }
}
