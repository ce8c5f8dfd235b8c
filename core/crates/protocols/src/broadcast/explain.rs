//! Explains why a message was delivered out of order, twice or never.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;
use alloc::format;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let Some(&node) = violation.nodes.first() else { return Cause::default() };
    let run = PriorEvents::new(violation, trace, names);
    let broadcast = || {
        let delivery = run.last(|it| it.node == node && Event::of(it) == Some(Event::Deliver))?;
        let message = (delivery.peer, delivery.b);
        let post =
            run.last(|it| Event::of(it) == Some(Event::Post) && (it.node, it.b) == message)?;
        Some(run.fact(post, &format!("broadcast message #{}", post.b)))
    };
    let restart = || violation.nodes.iter().find_map(|&node| run.restart(node));
    match Invariant::at(violation.check) {
        Some(Invariant::Fifo) => cause(
            broadcast(),
            "It overtook an earlier one, and must be held back until the gap is filled.",
        ),
        Some(Invariant::Causal) => cause(
            broadcast(),
            "It must be held back until everything that its sender had delivered has arrived.",
        ),
        Some(Invariant::Total) => cause(
            broadcast(),
            "A message must wait until none with a lower timestamp and sender ID can arrive.",
        ),
        Some(Invariant::Integrity) => cause(
            restart().or_else(broadcast),
            "Each sequence number must be used once, and delivered once.",
        ),
        Some(Invariant::Agreement) => cause(
            restart(),
            "A sender stops resending once a sequence number is acknowledged, so both sides must \
             keep it on disk.",
        ),
        _ => Cause::default(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn names_the_event_behind_a_violation() {
        let run = crate::testing::play(include_str!("scenarios/answer-first.hb"));
        let (_, cause) = run.violation().expect("a violation");
        assert!(cause.sentence.starts_with("At 0.197 s, n2 broadcast message #1."), "{cause:?}");
    }
}
