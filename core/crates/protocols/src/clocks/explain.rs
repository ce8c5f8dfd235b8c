//! Explains why a timestamp contradicts happens-before.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let Some(&node) = violation.nodes.first() else { return Cause::default() };
    let run = PriorEvents::new(violation, trace, names);
    let send = || {
        let receipt = run.last(|it| it.node == node && Event::of(it) == Some(Event::Receive))?;
        Some(run.fact(run.cause_of(run.cause_of(receipt)?)?, "sent the message"))
    };
    let is_local = violation.nodes.len() == 1;
    match Invariant::at(violation.check) {
        Some(Invariant::Condition) if is_local => cause(
            run.restart(node).or_else(|| run.clock_change(|it| it.node == node)),
            "Each event of a process must get a larger timestamp than the one before it.",
        ),
        Some(Invariant::Condition) => cause(
            send(),
            "A send happens before its receipt, so the receiver's clock must advance past the \
             message's timestamp.",
        ),
        Some(Invariant::Strong) => cause(
            send(),
            "One event happened before another only if its vector is smaller or equal in every \
             entry.",
        ),
        Some(Invariant::Bound) => cause(
            run.clock_change(|_| true),
            "A hybrid clock adopts the highest time that it sees, and never goes back.",
        ),
        _ => Cause::default(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn names_the_event_behind_a_violation() {
        let run = crate::testing::play(include_str!("scenarios/no-max.hb"));
        let (_, cause) = run.violation().expect("a violation");
        assert!(cause.sentence.starts_with("At 0.080 s, n1 sent the message."), "{cause:?}");
    }
}
