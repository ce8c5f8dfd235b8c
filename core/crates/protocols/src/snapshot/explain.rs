//! Explains why a snapshot shows a state that the bank could not have had.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause, rule_only};
use crate::kit::*;
use alloc::format;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let Some(&node) = violation.nodes.first() else { return Cause::default() };
    let run = PriorEvents::new(violation, trace, names);
    // The violation's first node is the sender on the channel that was recorded wrongly.
    let is_record = |it: &TraceEvent| {
        Event::of(it) == Some(Event::Record) && (it.node, it.b.into()) == (node, violation.index)
    };
    let record = run.last(is_record).map(|it| run.fact(it, &format!("recorded ${}", it.a)));
    match Invariant::at(violation.check) {
        Some(Invariant::Consistent) => cause(
            record,
            "Money that it sent later arrived before the receiver recorded, so both balances \
             include it.",
        ),
        Some(Invariant::State) => cause(
            record,
            "A channel's state is what was sent before the sender recorded and arrived after the \
             receiver did.",
        ),
        Some(Invariant::Conserved) => rule_only(
            "Each transfer must be counted exactly once: at its sender, in its channel or at its \
             receiver.",
        ),
        Some(Invariant::NoDomino) => rule_only(
            "Each newer checkpoint includes a transfer whose send is undone, so one rollback \
             forces the next: the domino effect.",
        ),
        _ => Cause::default(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn names_the_event_behind_a_violation() {
        let run = crate::testing::play(include_str!("scenarios/late-marker.hb"));
        let (_, cause) = run.violation().expect("a violation");
        assert!(cause.sentence.starts_with("At 0.100 s, n1 recorded $100."), "{cause:?}");
    }
}
