//! The answers to "Why?": the event that led to a violation, and the rule behind it.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause, rule_only};
use crate::kit::*;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let latest = |kinds: &[Event]| {
        let is_kind = |it: &TraceEvent| Event::of(it).is_some_and(|kind| kinds.contains(&kind));
        prior.last(|it| is_kind(it) && u64::from(it.b) == violation.index)
    };
    let because = |kind: Event, did: &str, rule: &str| {
        cause(latest(&[kind]).map(|event| prior.fact(event, did)), rule)
    };
    match Invariant::at(violation.check) {
        Some(Invariant::NotLost) => {
            let last_seen = latest(&[Event::Overflow, Event::Ack, Event::Deliver, Event::Enqueue]);
            let (did, rule) = match last_seen.and_then(Event::of) {
                Some(Event::Overflow) => ("dropped it", "A full queue made room for a newer one."),
                Some(Event::Ack) => {
                    ("got its acknowledgement", "The broker deleted it before the work was done.")
                }
                Some(Event::Deliver) => {
                    ("delivered it", "The broker kept no copy that it could deliver again.")
                }
                _ => ("accepted it", "The message did not survive on the broker's disk."),
            };
            cause(last_seen.map(|event| prior.fact(event, did)), rule)
        }
        Some(Invariant::NotRepeated) => because(
            Event::Redeliver,
            "redelivered it",
            "Without an acknowledgement, the broker cannot know that the work was done.",
        ),
        Some(Invariant::DeliveryLimit) => because(
            Event::Redeliver,
            "redelivered it",
            "A message that keeps failing belongs in the dead-letter queue.",
        ),
        Some(Invariant::Length) => {
            because(Event::Enqueue, "accepted it", "A full queue must reject or drop a message.")
        }
        Some(Invariant::Routing) => because(
            Event::Enqueue,
            "routed it",
            "Every queue with a matching binding must get exactly one copy.",
        ),
        Some(Invariant::Prefetch) => {
            rule_only("The broker must wait for an acknowledgement before it delivers more.")
        }
        Some(Invariant::NotInvented | Invariant::Assertions) | None => Cause::default(),
    }
}
