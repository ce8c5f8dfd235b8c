//! Explains a violation from the trace: a skipped write-back, a reused tag, or the rule at stake.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, rule_only, since, time};
use crate::kit::*;
use alloc::format;

pub fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    match Invariant::at(violation.check) {
        Some(Invariant::Durability) => skipped_write_back(prior).unwrap_or_else(|| {
            rule_only(
                "An operation may only finish once more than half of the replicas have its value \
                 on disk. Otherwise a later read can ask a majority that lacks the value.",
            )
        }),
        Some(Invariant::Linearizable) => skipped_write_back(prior).unwrap_or_else(|| {
            rule_only(
                "The register is linearizable only if every operation learns the highest tag that \
                 a majority has stored, and every write gets a new, higher tag.",
            )
        }),
        Some(Invariant::OneValue) => reused_tag(prior, violation.epoch).unwrap_or_default(),
        Some(Invariant::Monotonic) => rule_only(
            "Clients count on a replica to keep the value that it has acknowledged until one with \
             a higher tag arrives. Otherwise a completed write may no longer be on a majority.",
        ),
        _ => Cause::default(),
    }
}

/// The first read that returned a value without a second phase.
fn skipped_write_back(prior: PriorEvents) -> Option<Cause> {
    let mut updating: Vec<NodeId> = Vec::new();
    let read = prior.events.iter().find(|event| match Event::of(event) {
        Some(Event::Choose | Event::WriteBack) => {
            updating.push(event.node);
            false
        }
        Some(Event::Complete) => {
            let has_updated = updating.contains(&event.node);
            updating.retain(|client| *client != event.node);
            // Tag 0 means that there is no value to write back.
            !has_updated && event.a > 0
        }
        _ => false,
    })?;
    Some(since(
        read,
        format!(
            "{} returned a value at {} without writing it back to a majority. When reads skip \
             that step, a later read can ask a majority that lacks the value.",
            prior.name(read.node),
            time(read)
        ),
    ))
}

fn reused_tag(prior: PriorEvents, number: u64) -> Option<Cause> {
    let chooses = |event: &TraceEvent| {
        Event::of(event) == Some(Event::Choose) && u64::from(event.a) == number
    };
    let (second, before) = prior.split(chooses)?;
    let first = before.last(|event| chooses(event) && event.b == second.b)?;
    Some(since(
        first,
        format!(
            "{} chose tag {number} at {}, and {} chose it again at {}. Only tags order the \
             writes, so readers cannot agree on which value is newer.",
            prior.name(first.node),
            time(first),
            prior.name(second.node),
            time(second)
        ),
    ))
}

#[cfg(test)]
mod tests {
    use crate::testing::explanations;

    #[test]
    fn a_stale_read_is_traced_to_the_read_that_did_not_write_back() {
        let why = &explanations(include_str!("scenarios/no-write-back.hb"))[1];
        assert!(why.starts_with("c2 returned a value at 0.367 s without writing"), "{why}");
    }

    #[test]
    fn reads_that_wrote_back_are_not_blamed() {
        let why = &explanations(include_str!("tests/bugs/write-without-query.hb"))[0];
        assert!(why.starts_with("The register is linearizable only if"), "{why}");
    }

    #[test]
    fn both_uses_of_a_tag_are_named() {
        let why = &explanations(include_str!("scenarios/reused-tag.hb"))[0];
        assert!(why.starts_with("c1 chose tag 1 at 0.077 s, and c1 chose it again"), "{why}");
    }
}
