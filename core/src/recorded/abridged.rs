//! Chooses the events that the recording of a long run keeps, and numbers them without gaps.

use super::line::{End, EventLine};
use crate::measure::SAMPLE_US;
use crate::run::is_routine;
use crate::world::{EventId, TraceEvent, TraceEventKind};
use alloc::vec::Vec;

/// The picture is written at about this many regular instants at most.
const TICKS_MAX: u64 = 2_400;

pub(super) struct Abridged {
    tick_us: u64,
    next_tick_us: u64,
    /// The run's ID of each event that has been written.
    written: Vec<EventId>,
}

impl Abridged {
    pub fn new(until_us: u64) -> Abridged {
        let tick_us = (until_us / TICKS_MAX).max(1).next_multiple_of(SAMPLE_US);
        Abridged { tick_us, next_tick_us: 0, written: Vec::new() }
    }

    /// Whether the picture is written after a step that made these events. It is after a fault, and
    /// once in each tick.
    pub fn is_due(&mut self, events: &[TraceEvent], is_last: bool) -> bool {
        use TraceEventKind::{Answer, Face, GiveUp, Request};
        let Some(last) = events.last() else { return false };
        let is_fault = |event: &TraceEvent| {
            !is_routine(event.what) && !matches!(event.what, Request | Answer | GiveUp | Face)
        };
        let is_due = is_last || last.time_us >= self.next_tick_us || events.iter().any(is_fault);
        if is_due {
            self.next_tick_us = (last.time_us + 1).next_multiple_of(self.tick_us);
        }
        is_due
    }

    /// Gives a line the next ID. It keeps its cause only if that has been written.
    pub fn renumber(&mut self, line: &mut EventLine) {
        let cause = line.cause.and_then(|cause| self.written.binary_search(&cause).ok());
        line.cause = cause.map(|cause| cause as u32);
        self.written.push(line.id);
        line.id = self.written.len() as u32 - 1;
    }

    /// Makes the last line refer to each event by its new ID, or to the last written one before it.
    pub fn renumber_end(&self, end: &mut End) {
        let violations = end.violations.iter_mut().map(|it| &mut it.event);
        let captions = end.captions.iter_mut().map(|it| &mut it.event);
        let points = end.points.iter_mut().map(|it| &mut it.event);
        for event in violations.chain(captions).chain(points) {
            *event = self.written.partition_point(|id| *id <= *event).saturating_sub(1) as u32;
        }
    }
}
