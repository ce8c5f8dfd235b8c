//! Explains a violation by the step of the run that led to it.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause, rule_only};
use crate::common::explain::local_read;
use crate::kit::*;
use alloc::format;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let is_read = |event: &TraceEvent| Event::of(event) == Some(Event::LocalRead);
    let rule = match Invariant::at(violation.check) {
        Some(Invariant::Linearizable) => {
            if let Some(read) = local_read::behind_reply(violation, prior.events, is_read) {
                let fact = prior.fact(read, "answered the read from its own copy");
                return cause(Some(fact), "A local read can miss writes that are committed.");
            }
            "Every server must deliver the same history."
        }
        Some(Invariant::Durability) => {
            return rule_only("A follower may acknowledge only what is on its disk.");
        }
        Some(Invariant::OneLeader) => "A majority must remember each epoch that it accepts.",
        Some(Invariant::Integrity) => {
            "Once an epoch begins, the history before it must not change."
        }
        Some(Invariant::Assertions) | None => return Cause::default(),
        Some(_) => "Recovery must keep all committed transactions and align every log.",
    };
    let began = prior.last(|event| Event::of(event) == Some(Event::NewEpoch));
    cause(began.map(|event| prior.fact(event, &format!("proposed epoch {}", event.a))), rule)
}
