//! Stores a run's events within a memory limit.
//!
//! The trace is cut into segments at the ends of steps. The first segments, the *opening*, are
//! always kept, and most runs have no others. While the cursor is in a later one, a *window* holds
//! that segment and the one before it, and only [landmarks](landmarks) remain of the rest. So the
//! events that are at hand depend on where the cursor is, and not on how it got there.

mod landmarks;
mod window;

use crate::run::EVENTS_MAX;
use crate::world::{EventId, Limit, TraceEvent, World};
use alloc::vec::Vec;
use core::ops::Range;
use landmarks::Landmarks;
pub(crate) use landmarks::is_routine;
pub(in crate::run) use window::Window;

/// The opening has this many segments.
const OPENING_SEGMENTS: u32 = 8;

/// The number of events at which even a run under load stops.
pub const LONG_RUN_EVENTS_MAX: usize = 500_000_000;

/// A run under load stops if it makes [`EVENTS_MAX`] events in less virtual time than this.
const STORM_US: u64 = 1_000_000;

#[derive(Clone, Copy, Default)]
pub(in crate::run) struct Segment {
    /// The ID of its first event.
    pub first: EventId,
    /// The time of the step that ended the segment before.
    pub time_us: u64,
    /// The run's digest after that step.
    pub digest: u64,
    /// Whether it comes after the opening.
    pub is_windowed: bool,
    /// The limit that stops the run where it begins.
    limit: Option<Limit>,
}

pub(in crate::run) struct Trace {
    opening: Window,
    window: Window,
    /// They cover all complete segments of a long run, and the last one too while the cursor is in
    /// another.
    pub landmarks: Landmarks,
    /// Never empty.
    segments: Vec<Segment>,
    /// The index of the cursor's segment. Within the opening it may be a later one.
    current: usize,
    is_windowed: bool,
    /// The number of events up to the head.
    len: EventId,
    /// A segment ends with the step that reaches a multiple of this many events.
    segment_events: u32,
    /// The next such multiple.
    segment_end: EventId,
    /// The number of events at which the run stops.
    full_at: EventId,
}

impl Trace {
    /// An empty trace whose opening will have about this many events.
    pub fn new(opening_events: usize) -> Trace {
        let segment_events = (opening_events.min(EVENTS_MAX) as u32 / OPENING_SEGMENTS).max(1);
        Trace {
            opening: Window::default(),
            window: Window::default(),
            landmarks: Landmarks::default(),
            segments: alloc::vec![Segment::default()],
            current: 0,
            is_windowed: false,
            len: 0,
            segment_events,
            segment_end: segment_events,
            full_at: EVENTS_MAX as EventId,
        }
    }

    pub fn opening_events(&self) -> usize {
        (self.segment_events * OPENING_SEGMENTS) as usize
    }

    /// The number of events up to the head.
    #[inline]
    pub fn len(&self) -> EventId {
        self.len
    }

    /// Whether the head is past the opening.
    pub fn is_long(&self) -> bool {
        self.last_segment().is_windowed
    }

    pub fn opening(&self) -> &Window {
        &self.opening
    }

    /// The events around the cursor.
    #[inline]
    pub fn kept(&self) -> &Window {
        if self.is_windowed { &self.window } else { &self.opening }
    }

    /// An event, unless it takes a replay to find it.
    pub fn get(&self, id: EventId) -> Option<TraceEvent> {
        self.kept().get(id).or_else(|| self.opening.get(id)).or_else(|| self.landmarks.get(id))
    }

    /// The events around the cursor and the landmarks elsewhere, as far as they have these IDs.
    pub fn known(&self, ids: Range<EventId>) -> impl Iterator<Item = (EventId, TraceEvent)> {
        let kept = self.kept();
        let before = self.landmarks.among(ids.start..kept.first().min(ids.end));
        let after = self.landmarks.among(kept.end().max(ids.start)..ids.end);
        let around = kept.numbered(ids.start).take_while(move |(id, _)| *id < ids.end);
        before.iter().copied().chain(around).chain(after.iter().copied())
    }

    /// Takes an event that the cursor's world has made, for the first time or again. Returns false
    /// if it differs from the event that had this ID, in which case all later ones are dropped.
    #[inline]
    pub fn put(&mut self, id: EventId, event: TraceEvent) -> bool {
        let mut is_same = true;
        if id < self.kept().end() {
            // The landmarks of a long run rely on its replays being faithful.
            if self.is_long() || self.opening.get(id) == Some(event) {
                return true;
            }
            is_same = false;
            self.truncate(id);
        }
        if self.is_windowed { &mut self.window } else { &mut self.opening }.push(event);
        self.len = self.len.max(id + 1);
        is_same
    }

    /// Drops the events from this ID on. In a long run the cursor must be in its segment.
    pub fn truncate(&mut self, id: EventId) {
        self.opening.truncate(id);
        self.window.truncate(id);
        self.len = self.len.min(id);
        self.segments.truncate(self.segment_of(id) + 1);
        self.current = self.current.min(self.segments.len() - 1);
        self.landmarks.forget_from(if self.is_long() { self.last_segment().first } else { 0 });
        self.update_bounds();
    }

    pub fn segments(&self) -> &[Segment] {
        &self.segments
    }

    fn last_segment(&self) -> &Segment {
        &self.segments[self.segments.len() - 1]
    }

    /// The index of the segment of an event, or of a cursor that has passed so many events.
    pub fn segment_of(&self, id: EventId) -> usize {
        self.segments.partition_point(|segment| segment.first <= id) - 1
    }

    /// The index of the cursor's segment after all steps up to this time.
    pub fn segment_at(&self, time_us: u64) -> usize {
        self.segments.partition_point(|segment| segment.time_us <= time_us) - 1
    }

    /// The IDs of a segment's events up to the head.
    pub fn ids(&self, segment: usize) -> Range<EventId> {
        let end = self.segments.get(segment + 1).map_or(self.len, |next| next.first);
        self.segments[segment].first..end
    }

    /// Whether a cursor that has passed so many events has reached a later segment.
    #[inline]
    pub fn is_past_segment(&self, events: EventId) -> bool {
        self.segments.get(self.current + 1).is_some_and(|next| next.first <= events)
    }

    /// Prepares for a cursor in this segment. The caller must then [`put`](Trace::put) the events
    /// from the end of [`kept`](Trace::kept) up to the cursor.
    pub fn open(&mut self, segment: usize, captioned: &[EventId]) {
        if segment == self.current {
            return;
        }
        if self.is_windowed && self.current + 1 == self.segments.len() {
            self.landmarks.read(&self.window, self.ids(self.current), captioned);
        }
        (self.current, self.is_windowed) = (segment, self.segments[segment].is_windowed);
        if self.is_windowed {
            self.window.move_to(self.segments[segment - 1].first);
            self.opening.numbered(self.window.end()).for_each(|(_, it)| self.window.push(it));
        }
    }

    /// Whether the last step at the head has completed a segment.
    #[inline]
    pub fn is_segment_complete(&self) -> bool {
        self.len >= self.segment_end
    }

    /// Begins a segment after the last step of this world, which is at the head.
    pub fn begin_segment(&mut self, world: &World, captioned: &[EventId]) {
        let (time_us, was_long) = (world.kernel.now_us, self.is_long());
        let is_long = is_under_load(world) && self.len as usize >= self.opening_events();
        let limit = if is_long { self.limit_reached(time_us) } else { None };
        let is_windowed = is_long && (was_long || limit.is_none());
        if is_windowed {
            let unread = if was_long { self.segments.len() - 1 } else { 0 };
            for segment in unread..self.segments.len() {
                let events = if was_long { &self.window } else { &self.opening };
                self.landmarks.read(events, self.ids(segment), captioned);
            }
        }
        let digest = world.kernel.digest_value();
        self.segments.push(Segment { first: self.len, time_us, digest, is_windowed, limit });
        self.update_bounds();
    }

    /// The limit that a run under load has reached at its head, if any.
    fn limit_reached(&self, now_us: u64) -> Option<Limit> {
        let earlier = self.len.checked_sub(EVENTS_MAX as EventId).map(|id| self.segment_of(id));
        if earlier.is_some_and(|segment| now_us < self.segments[segment].time_us + STORM_US) {
            Some(Limit::EventsPerSecond(EVENTS_MAX as u64))
        } else if self.len as usize >= LONG_RUN_EVENTS_MAX {
            Some(Limit::Events(LONG_RUN_EVENTS_MAX as u64))
        } else {
            (self.landmarks.len() >= EVENTS_MAX).then_some(Limit::KeptEvents(EVENTS_MAX as u64))
        }
    }

    fn update_bounds(&mut self) {
        let last = *self.last_segment();
        self.segment_end = (last.first + 1).next_multiple_of(self.segment_events);
        self.full_at = match last.limit {
            Some(_) => last.first,
            None if last.is_windowed => EventId::MAX,
            None => EVENTS_MAX as EventId,
        };
    }

    /// The limit that stops a cursor that has passed so many events.
    #[inline]
    pub fn limit_at(&self, events: EventId) -> Option<Limit> {
        let limit = || self.last_segment().limit.unwrap_or(Limit::Events(EVENTS_MAX as u64));
        (events >= self.full_at).then(limit)
    }
}

/// Whether a run has measurements, or clients that send at a `rate`.
fn is_under_load(world: &World) -> bool {
    let members = &world.members;
    let mut parameters = members.declaration().parameters.iter().zip(members.parameters(None));
    members.meter().is_some() || parameters.any(|(it, (value, _))| it.name == "rate" && *value > 0)
}
