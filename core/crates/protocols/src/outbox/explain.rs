//! The answers to "Why?": the event that led to a violation, and the rule behind it.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let latest = |kind: Event, did: &str| {
        let is_it =
            |it: &TraceEvent| Event::of(it) == Some(kind) && u64::from(it.b) == violation.index;
        prior.last(is_it).map(|event| prior.fact(event, did))
    };
    let (fact, rule) = match Invariant::at(violation.check) {
        Some(Invariant::NotLost) => (
            latest(Event::Commit, "committed the change"),
            "No node is going to deliver its event any more.",
        ),
        Some(Invariant::NotInvented) => (
            latest(Event::Enqueue, "stored the event"),
            "It was published before the commit, and cannot be taken back.",
        ),
        Some(Invariant::NotRepeated) => (
            latest(Event::Apply, "applied it again"),
            "A consumer must store a stable event ID in the same write as the effect.",
        ),
        Some(Invariant::Order) => (
            latest(Event::Enqueue, "stored the event"),
            "Events must reach the consumer once each, in the order of their commits.",
        ),
        Some(Invariant::Converges) => (
            None,
            "An event was lost, invented, repeated or reordered, and nothing repairs the copy.",
        ),
        Some(Invariant::Prefix) => (
            latest(Event::Apply, "applied it"),
            "A projection must apply every event once, in commit order.",
        ),
        Some(Invariant::Versions | Invariant::UniqueName) => (
            latest(Event::Insert, "accepted the append"),
            "The stream had changed since the service loaded it.",
        ),
        Some(Invariant::OneEmail) => (
            latest(Event::Email, "sent it again"),
            "A replay must rebuild the view without repeating side effects.",
        ),
        Some(Invariant::OwnWrites) => {
            (None, "The consumer answered the read before it had applied the client's write.")
        }
        Some(Invariant::Assertions) | None => return Cause::default(),
    };
    cause(fact, rule)
}
