//! Says why a check was violated.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause, rule_only};
use crate::kit::*;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let node = violation.nodes.first().copied();
    let reads =
        |event: &TraceEvent| Event::of(event) == Some(Event::Read) && Some(event.peer) == node;
    let read = |did| prior.last(reads).map(|event| prior.fact(event, did));
    match Invariant::at(violation.check) {
        Some(Invariant::Visibility) => rule_only(
            "A write from another site must stay hidden until this site has all that its client \
             had written or read.",
        ),
        Some(Invariant::Snapshot) => cause(
            read("sent the last value"),
            "The client must fetch any newer version that the other value depends on.",
        ),
        Some(Invariant::Convergence) => rule_only(
            "Concurrent writes reach the sites in different orders, so the winner must not depend \
             on that order.",
        ),
        Some(Invariant::Local) => rule_only(
            "Causal consistency needs no reply from another site. A shard that waits for one is \
             unavailable in a partition.",
        ),
        Some(Invariant::Causal) => cause(
            read("answered the read"),
            "A client must see every write that happens before its read.",
        ),
        Some(Invariant::Sequential) => cause(
            read("answered from its own site's data"),
            "The sites do not agree on one order of all writes.",
        ),
        Some(Invariant::Linearizable) => cause(
            read("answered from its own site's data"),
            "Causal consistency does not promise the latest value.",
        ),
        _ => Cause::default(),
    }
}
