//! The answers to "Why?": the event that led to a violation, and the rule that applies.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let last = |kind: Event, did: &str| {
        let is_it =
            |it: &TraceEvent| Event::of(it) == Some(kind) && violation.index == u64::from(it.b);
        prior.last(is_it).map(|event| prior.fact(event, did))
    };
    match Invariant::at(violation.check) {
        Some(Invariant::Visibility) => cause(
            last(Event::Announce, "announced the commit"),
            "A read must wait while a prepared transaction holds the lock.",
        ),
        Some(Invariant::NonBlocking) => cause(
            last(Event::Begin, "began the transaction"),
            "After voting yes, a participant needs to reach a node that can decide.",
        ),
        Some(Invariant::Validity) => cause(
            last(Event::VoteNo, "voted no"),
            "Only this transaction's own votes can justify a commit.",
        ),
        Some(Invariant::Assertions) | None => Cause::default(),
        Some(_) => {
            if let Some(fact) = last(Event::TakeOver, "took over") {
                return cause(
                    Some(fact),
                    "That is safe only if every silent node has really crashed.",
                );
            }
            if let Some(fact) = last(Event::PresumeAbort, "presumed abort") {
                return cause(Some(fact), "That is safe only if the transaction can never commit.");
            }
            cause(
                last(Event::Announce, "announced the commit"),
                "A participant that has voted yes must keep its promise to follow the decision.",
            )
        }
    }
}
