//! Explains a violation by the step of the run that led to it.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let last = |kind: Event, did: &str, is_own: bool| {
        let is_subject = |it: &TraceEvent| !is_own || violation.nodes.contains(&it.node);
        let event = prior.last(|it| Event::of(it) == Some(kind) && is_subject(it));
        event.map(|event| prior.fact(event, did))
    };
    match Invariant::at(violation.check) {
        Some(Invariant::Ephemeral) => cause(
            last(Event::Expire, "expired a session", false),
            "The same transaction must delete the session's znodes.",
        ),
        Some(Invariant::WatchOrder) => cause(
            last(Event::Discover, "cached the list", true),
            "A watch that is set after the read misses any change between the two.",
        ),
        Some(Invariant::Holders) => cause(
            last(Event::Acquire, "became a holder", true),
            "All clients must see the same queue and agree on the number of permits.",
        ),
        Some(Invariant::OneZnode) => cause(
            last(Event::Reconnect, "moved to another server", true),
            "A create whose reply was lost may have succeeded.",
        ),
        Some(Invariant::NoHerd) => cause(
            last(Event::Release, "released its znode", false),
            "Each waiter should watch its predecessor, not the holder.",
        ),
        Some(Invariant::Fencing) => cause(
            last(Event::Expire, "expired a session", false),
            "Its owner may not know, so the store must reject lower tokens.",
        ),
        Some(Invariant::Assertions) | None => Cause::default(),
    }
}
