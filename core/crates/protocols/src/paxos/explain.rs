//! Explains the cause of a Paxos violation in one sentence, from the trace.

use super::declare::Event;
use crate::common::explain::evidence::{events_before, time};
use crate::kit::*;
use alloc::format;

/// Describes the last two proposals before the violation.
pub fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let before = events_before(violation, trace);
    let proposed =
        |event: &&TraceEvent| matches!(Event::of(event), Some(Event::Propose | Event::TakeOver));
    let proposals: Vec<&TraceEvent> = before.iter().filter(proposed).collect();
    let [.., first, last] = proposals.as_slice() else { return Cause::default() };
    let describe = |proposal: &TraceEvent| {
        let origin = if Event::of(proposal) == Some(Event::Propose) {
            "its own value"
        } else {
            "a reported value"
        };
        format!(
            "{} proposed {origin} in ballot {} at {}",
            names[proposal.node.index()],
            proposal.a,
            time(proposal)
        )
    };
    Cause {
        sentence: format!("{}, and {}.", describe(first), describe(last)),
        time_us: Some(first.time_us),
        arrows: Vec::new(),
    }
}
