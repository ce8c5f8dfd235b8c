//! Finds where two runs diverge, by comparing the contents of their traces.

use super::{Run, words_of};
use crate::world::{TraceEvent, TraceEventKind};
use alloc::string::String;

/// The point at which two runs diverge.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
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

/// Finds where two runs diverge. Returns `None` if they agree up to the earlier of their heads.
pub fn compare(here: &Run, there: &Run) -> Option<Divergence> {
    let (a, b) = (here.all_events(), there.all_events());
    let same = a.iter().zip(b).take_while(|(a, b)| content(a) == content(b)).count();
    let known_us = here.head_us().min(there.head_us());
    let next = [a.get(same), b.get(same)].into_iter().flatten();
    let time = next.map(|event| event.time_us).min().filter(|&time_us| time_us <= known_us)?;
    let words = |run: &Run| {
        // Describe a scenario line by its effect, which is the next event.
        let events = &run.all_events()[same..];
        let offset = events.iter().position(|event| event.what != TraceEventKind::Line)?;
        Some(words_of(run, (same + offset) as u32))
    };
    let [here, there] = [here, there].map(|run| words(run).unwrap_or_default());
    Some(Divergence { time, here, there, same: same as u32 })
}
