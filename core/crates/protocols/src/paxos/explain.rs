//! Why a violation of Paxos came about, in one sentence with times, read off the trace.

use super::declare::Event;
use crate::common::explain::evidence::{events_before, time};
use crate::kit::*;
use alloc::format;

/// The cause of a violation.
pub fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let before = events_before(violation, trace);
    let proposed =
        |event: &&TraceEvent| matches!(Event::of(event), Some(Event::Propose | Event::TakeOver));
    let proposals: Vec<&TraceEvent> = before.iter().filter(proposed).collect();
    let [.., first, last] = proposals.as_slice() else { return Cause::default() };
    let says = |proposal: &TraceEvent| {
        let free = if Event::of(proposal) == Some(Event::Propose) {
            "its own value"
        } else {
            "a reported value"
        };
        format!(
            "{} proposed {free} in ballot {} at {}",
            names[proposal.node.index()],
            proposal.a,
            time(proposal)
        )
    };
    Cause {
        sentence: format!("{}, and {}.", says(first), says(last)),
        time_us: Some(first.time_us),
        arrows: Vec::new(),
    }
}
