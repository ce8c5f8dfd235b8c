//! A stretch of consecutive events that can be read as a trace of its own.

use crate::world::{EventId, NONE, TraceEvent};
use alloc::vec::Vec;

/// The events from ID `first` on. Each `cause` is stored as a position among them, so code that is
/// written for a whole trace works on a window too. An earlier cause is out of range.
#[derive(Default)]
pub struct Window {
    first: EventId,
    events: Vec<TraceEvent>,
}

impl Window {
    #[inline]
    pub fn first(&self) -> EventId {
        self.first
    }

    /// The ID after its last event.
    #[inline]
    pub fn end(&self) -> EventId {
        self.first + self.events.len() as EventId
    }

    /// Its events before ID `end`, with positions as causes.
    pub fn until(&self, end: EventId) -> &[TraceEvent] {
        &self.events[..self.position(end)]
    }

    /// Its events from ID `from` on, with positions as causes.
    #[inline]
    pub fn since(&self, from: EventId) -> &[TraceEvent] {
        &self.events[self.position(from)..]
    }

    #[inline]
    fn position(&self, id: EventId) -> usize {
        self.events.len().min(id.saturating_sub(self.first) as usize)
    }

    /// An event, with an ID as its cause.
    #[inline]
    pub fn get(&self, id: EventId) -> Option<TraceEvent> {
        let event = self.events.get(id.checked_sub(self.first)? as usize)?;
        Some(TraceEvent { cause: to_id(event.cause, self.first), ..*event })
    }

    /// Its events from ID `from` on, with IDs as causes.
    pub fn numbered(&self, from: EventId) -> impl Iterator<Item = (EventId, TraceEvent)> {
        let with_id =
            |event: &TraceEvent| TraceEvent { cause: to_id(event.cause, self.first), ..*event };
        (from.max(self.first)..self.end()).zip(self.since(from).iter().map(with_id))
    }

    /// Appends an event whose cause is an ID.
    #[inline]
    pub fn push(&mut self, event: TraceEvent) {
        self.events.push(TraceEvent { cause: to_position(event.cause, self.first), ..event });
    }

    /// Drops the events from ID `end` on.
    pub fn truncate(&mut self, end: EventId) {
        self.events.truncate(self.position(end));
    }

    /// Makes it begin at another ID. It keeps the events that it has from there on, if any.
    pub fn move_to(&mut self, first: EventId) {
        if first == self.first {
            return;
        }
        let dropped = if first < self.first { self.events.len() } else { self.position(first) };
        self.events.drain(..dropped);
        for event in &mut self.events {
            event.cause = to_position(to_id(event.cause, self.first), first);
        }
        self.first = first;
    }
}

/// A cause before `first` becomes a negative position. Those skip -1, which is `NONE`.
#[inline]
fn to_position(cause: EventId, first: EventId) -> u32 {
    match cause {
        NONE => NONE,
        _ => cause.wrapping_sub(first).wrapping_sub(u32::from(cause < first)),
    }
}

#[inline]
fn to_id(position: u32, first: EventId) -> EventId {
    match position {
        NONE => NONE,
        _ => position.wrapping_add(first).wrapping_add(u32::from((position as i32) < 0)),
    }
}
