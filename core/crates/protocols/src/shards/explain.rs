//! The answers to "Why?": the event that led to a violation, and the rule that applies.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause, rule_only};
use crate::kit::*;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let last = |kind| prior.last(|it| Event::of(it) == Some(kind));
    let fact = |kind, did| last(kind).map(|event| prior.fact(event, did));
    let since = |event: &TraceEvent, kind| last(kind).is_some_and(|it| it.time_us <= event.time_us);
    let restart = prior
        .last(|it| it.what == TraceEventKind::Restart && violation.nodes.contains(&it.node))
        .filter(|it| since(it, Event::Importing));
    let gave_up = last(Event::CopyTimeout)
        .filter(|it| last(Event::Drained).is_some_and(|drained| drained.time_us == it.time_us));
    match Invariant::at(violation.check) {
        Some(Invariant::Assertions) | None => Cause::default(),
        Some(Invariant::Monotone) => cause(
            fact(Event::Rebalance, "planned the rebalance"),
            "A node's place on the ring must not depend on the other nodes.",
        ),
        Some(Invariant::ReplicasApart) => cause(
            fact(Event::Rebalance, "planned the rebalance"),
            "The walk round the ring must skip the virtual nodes of machines that it has chosen.",
        ),
        Some(Invariant::InSync | Invariant::NotLost | Invariant::OneCopy)
            if violation.check == Invariant::InSync.index() || last(Event::Failover).is_some() =>
        {
            cause(
                fact(Event::Rejoin, "took a server back")
                    .or_else(|| fact(Event::Failover, "declared a server failed")),
                "Any in-sync replica can become primary, so it must have every acknowledged write.",
            )
        }
        Some(Invariant::OneOwner) if gave_up.is_none() => cause(
            fact(Event::NewMap, "got a new map"),
            "Clients can have old maps, so a server must check that it owns the key.",
        ),
        _ if gave_up.is_some() => cause(
            gave_up.map(|event| prior.fact(event, "gave up on a copy")),
            "Ownership may change only when every key has arrived.",
        ),
        _ if restart.is_some() => cause(
            restart.map(|event| prior.fact(event, "restarted")),
            "A server must remember its keys, and that some of them are moving.",
        ),
        Some(Invariant::RedirectionsEnd) => cause(
            fact(Event::NewMap, "got the new map"),
            "The target must know that it is the owner before the source says so.",
        ),
        Some(Invariant::NotLost) => cause(
            fact(Event::Delete, "deleted a batch"),
            "A source may delete keys only once the target has stored them.",
        ),
        _ => rule_only("Every operation on a key must reach the one node that has it."),
    }
}
