//! Explains why a process entered the critical section out of turn.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;
use alloc::format;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let Some(&node) = violation.nodes.first() else { return Cause::default() };
    let run = PriorEvents::new(violation, trace, names);
    // The violation's first node is the process that entered earlier.
    let request = run
        .last(|it| it.node == node && Event::of(it) == Some(Event::Request))
        .map(|it| run.fact(it, &format!("sent a request with timestamp {}", it.b)));
    match Invariant::at(violation.check) {
        Some(Invariant::Exclusion) => cause(
            request,
            "All processes must agree on the order of requests, and wait for every earlier one.",
        ),
        Some(Invariant::Order) => cause(
            request,
            "A process may enter only when no request with a lower timestamp can still appear.",
        ),
        _ => Cause::default(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn names_the_event_behind_a_violation() {
        let run = crate::testing::play(include_str!("scenarios/tie.hb"));
        let (_, cause) = run.violation().expect("a violation");
        assert!(
            cause.sentence.starts_with("At 0.100 s, n1 sent a request with timestamp 1."),
            "{cause:?}"
        );
    }
}
