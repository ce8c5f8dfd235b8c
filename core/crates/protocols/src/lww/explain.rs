//! Explains why a write was lost or replicas disagree.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;
use alloc::format;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let Some(&node) = violation.nodes.first() else { return Cause::default() };
    let run = PriorEvents::new(violation, trace, names);
    let earlier_write = || {
        let is_write = |it: &TraceEvent| Event::of(it) == Some(Event::Write);
        let event = run.last(|it| is_write(it) && it.time_us < violation.time_us)?;
        Some(run.fact(event, &format!("accepted a write from {}", run.name(event.peer))))
    };
    match Invariant::at(violation.check) {
        Some(Invariant::Causal | Invariant::RealTime) => cause(
            run.clock_change(|_| true).or_else(earlier_write),
            &format!(
                "The highest timestamp wins, but {} gave the newer write the lower timestamp.",
                run.name(node)
            ),
        ),
        Some(Invariant::NoLostUpdate) => cause(
            earlier_write(),
            "A value that the new write's client has not seen must be kept as a sibling.",
        ),
        Some(Invariant::Convergence) => cause(
            earlier_write(),
            "Replicas converge only if they all break ties between timestamps in the same way.",
        ),
        _ => Cause::default(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn names_the_event_behind_a_violation() {
        let run = crate::testing::play(include_str!("scenarios/clock-ate-my-write.hb"));
        let (_, cause) = run.violation().expect("a violation");
        assert!(
            cause.sentence.starts_with("At 0.0005 s, n1's clock jumped by +3 ms."),
            "{cause:?}"
        );
    }
}
