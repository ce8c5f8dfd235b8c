//! Why a violation of Multi-Paxos came about, in one sentence with times, read off the trace.

use super::declare::Event;
use crate::kit::*;
use alloc::format;

/// The cause of a violation: when the slot was chosen first, and who led since.
pub fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let before = &trace[..(violation.event as usize).min(trace.len())];
    let chosen = before.iter().find(|event| {
        Event::of(event) == Some(Event::Chosen)
            && violation.index > 0
            && u64::from(event.b) == violation.index
    });
    let leader = before.iter().rev().find(|event| Event::of(event) == Some(Event::Leader));
    let who = |event: &TraceEvent| &names[event.node.index()];
    let mut sentence = chosen.map_or(String::new(), |chosen| {
        format!(
            "{} found slot {} chosen in ballot {} at {}. ",
            who(chosen),
            violation.index,
            chosen.a,
            at(chosen.time_us)
        )
    });
    if let Some(leader) = leader {
        sentence +=
            &format!("{} led ballot {} from {} on.", who(leader), leader.a, at(leader.time_us));
    }
    let time_us = chosen.or(leader).map(|event| event.time_us);
    Cause { sentence, time_us, arrows: Vec::new() }
}

/// Virtual time as captions say it.
fn at(time_us: u64) -> String {
    format!("{}.{:03} s", time_us / 1_000_000, time_us / 1_000 % 1_000)
}
