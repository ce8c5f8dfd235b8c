//! The answers to "Why?": the event that led to a violation, and the rule behind it.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause, rule_only, time};
use crate::kit::*;
use alloc::format;

/// The later of the two deliveries that were processed. Others may still be under way.
fn repeated_delivery<'a>(prior: PriorEvents<'a>, violation: &Violation) -> Option<&'a TraceEvent> {
    let is = |it: &TraceEvent, kinds: &[Event]| {
        Event::of(it).is_some_and(|kind| kinds.contains(&kind))
            && u64::from(it.b) == violation.index
    };
    let (second, earlier) = prior.split(|it| is(it, &[Event::Done]))?;
    let first = earlier.split(|it| is(it, &[Event::Done]) && it.a == second.a);
    let deliveries = first.into_iter().chain([(second, earlier)]).filter_map(|(done, before)| {
        let (_, before) = before.split(|it| is(it, &[Event::Work]) && it.node == done.node)?;
        before.last(|it| is(it, &[Event::Redeliver]) && it.peer == done.node)
    });
    deliveries.max_by_key(|it| it.time_us)
}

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
        Some(Invariant::NotRepeated) => {
            let rule = "Without an acknowledgement, the broker cannot know that the work was done.";
            let Some(delivery) = repeated_delivery(prior, violation) else {
                return rule_only(rule);
            };
            let is_expiry = |it: &TraceEvent| {
                Event::of(it) == Some(Event::Expire)
                    && it.b == delivery.b
                    && it.time_us <= delivery.time_us
            };
            let expiry = prior.last(is_expiry).map_or_default(|it| {
                format!(
                    "The visibility timeout of {} had expired at {}. ",
                    prior.name(it.peer),
                    time(it)
                )
            });
            let fact =
                prior.fact(delivery, &format!("redelivered it to {}", prior.name(delivery.peer)));
            cause(Some(fact), &(expiry + rule))
        }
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
