//! Finds where two runs diverge, by comparing the contents of their traces.

use crate::run::{Run, words_of};
use crate::world::{EventId, TraceEvent, TraceEventKind};
use alloc::string::String;

/// The point at which two runs diverge.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Divergence {
    /// The first time at which they differ, in virtual µs.
    pub time: u64,
    /// The next event of the first run, in words. Empty if it has none up to its head.
    pub here: String,
    /// The next event of the second run, likewise.
    pub there: String,
    /// The number of events that they have in common before that.
    pub same: u32,
}

/// An event without its cause's ID and its line's position, which an unrelated edit can shift.
fn content(event: &TraceEvent) -> TraceEvent {
    let is_line = matches!(event.what, TraceEventKind::Line | TraceEventKind::Skipped);
    TraceEvent { cause: 0, a: if is_line { 0 } else { event.a }, ..*event }
}

/// The first event of the last segment that two long runs reach with the same digest, or else 0.
/// Comparing the events before it would replay both runs.
fn last_common_segment(here: &Run, there: &Run) -> EventId {
    let both = here.trace.segments().iter().zip(there.trace.segments());
    let common = both.take_while(|(a, b)| (a.first, a.digest) == (b.first, b.digest));
    common.last().filter(|(a, _)| a.is_windowed).map_or_default(|(a, _)| a.first)
}

/// Finds where two runs diverge. Returns `None` if they agree up to the earlier of their heads.
pub fn compare(here: &Run, there: &Run) -> Option<Divergence> {
    let mut pairs =
        (last_common_segment(here, there)..).map(|id| (id, here.event(id), there.event(id)));
    let differs = |a: Option<TraceEvent>, b: Option<TraceEvent>| {
        a.zip(b).is_none_or(|(a, b)| content(&a) != content(&b))
    };
    let (same, a, b) = pairs.find(|&(_, a, b)| differs(a, b))?;
    let known_us = here.head_us().min(there.head_us());
    let next = [a, b].into_iter().flatten();
    let time = next.map(|event| event.time_us).min().filter(|&time_us| time_us <= known_us)?;
    let words = |run: &Run| {
        // Describe a scenario line by its effect, which is the next event.
        let mut events = (same..).map_while(|id| Some((id, run.event(id)?)));
        let (id, _) = events.find(|(_, event)| event.what != TraceEventKind::Line)?;
        Some(words_of(run, id))
    };
    let [here, there] = [here, there].map(|run| words(run).unwrap_or_default());
    Some(Divergence { time, here, there, same })
}
