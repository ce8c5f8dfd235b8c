//! Explains a violation from the trace: how a leader came to lack a record, or to answer wrongly.

use super::declare::{Event, Invariant};
use super::message::Kind;
use crate::common::explain::evidence::{PriorEvents, rule_only, since, time};
use crate::kit::*;
use alloc::format;

pub fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let Some(&node) = violation.nodes.first() else { return Cause::default() };
    // Events do not say which log they belong to, so with several logs only the rule is stated.
    let is_partitioned = prior.last(|event| Event::of(event) == Some(Event::Create)).is_some();
    match Invariant::at(violation.check) {
        Some(Invariant::Survives) if is_partitioned => rule_only(
            "A broker was elected without an acknowledged record. Followers copy the leader's log, \
             so the record is lost.",
        ),
        Some(Invariant::Linearizable) if is_partitioned => rule_only(
            "A read can miss a write if its leader has been replaced, has lost records, or leads a \
             partition that the key has only just moved to.",
        ),
        Some(Invariant::Survives) => lost_record(prior, node, violation).unwrap_or_else(|| {
            rule_only("Two leaders acknowledged different records at one offset, so one is lost.")
        }),
        Some(Invariant::Linearizable) => stale_leader(prior, node).unwrap_or_else(|| {
            rule_only(
                "A leader answers reads from its own log, up to its own high-water mark. That is \
                 only correct if this part holds every acknowledged record exactly once.",
            )
        }),
        Some(Invariant::Consistency) => rule_only(
            "A leader was elected without a committed record, and a new record took its offset. \
             Clients can read different records there before and after the failover.",
        ),
        Some(Invariant::LogMatching) => rule_only(
            "A follower kept a record that its leader does not have, and fetched newer records on \
             top of it. It should first have truncated its log to where the two diverge.",
        ),
        Some(Invariant::Monotonic) => rule_only(
            "The broker truncated committed records because its new leader does not have them.",
        ),
        Some(Invariant::Durability) => rule_only(
            "Any in-sync replica may become the leader, so each must have a record on disk before \
             that record is committed.",
        ),
        Some(Invariant::KeyOrder) => rule_only(
            "A key's records keep their order only if they all go to one partition, and its leader \
             appends them by sequence number.",
        ),
        Some(Invariant::NoDuplicates) => rule_only(
            "A producer retries a batch that is not acknowledged. Only its sequence number tells \
             the leader that it is not a new one.",
        ),
        Some(Invariant::OneOwner) => rule_only(
            "The coordinator's log lost an assignment, so the next coordinator used the same \
             generation again.",
        ),
        Some(Invariant::NoSkips) => rule_only(
            "A partition's next owner starts at the committed offset, so an offset may be committed \
             only after the records are processed.",
        ),
        Some(Invariant::OffsetsAdvance) => rule_only(
            "A consumer may not know that it has lost a partition, so the coordinator must reject \
             commits from earlier generations.",
        ),
        Some(Invariant::RebalanceEnds) => rule_only(
            "A rebalance waits for every member, and nobody consumes meanwhile. A member that does \
             not rejoin must be evicted.",
        ),
        _ => Cause::default(),
    }
}

/// Why `leader` lacks a record that was appended in an earlier epoch.
fn lost_record(prior: PriorEvents, leader: NodeId, violation: &Violation) -> Option<Cause> {
    let (index, name) = (violation.index, prior.name(leader));
    let (append, before) = prior.split(|event| {
        Event::of(event) == Some(Event::Append)
            && u64::from(event.b) == index
            && u64::from(event.a) < violation.epoch
    })?;
    let reason = |event: &TraceEvent| match (event.what, Event::of(event)) {
        (_, Some(Event::Unclean)) if event.peer == leader => {
            Some(format!("{name} was not in sync, but won an unclean election"))
        }
        _ if event.node != leader => None,
        (_, Some(Event::Truncate)) if u64::from(event.b) <= index => {
            Some(format!("{name} truncated that part of its log"))
        }
        (TraceEventKind::Crash, _) => {
            Some(format!("It was not on {name}'s disk when {name} crashed"))
        }
        (TraceEventKind::Wipe, _) => Some(format!("{name}'s disk was wiped")),
        _ => None,
    };
    let mut later = prior.events[before.events.len()..].iter().rev();
    let loss = later.find_map(|event| Some(format!("{} at {}", reason(event)?, time(event))));
    let loss = loss.unwrap_or_else(|| format!("{name} was elected without having fetched it"));
    Some(since(
        append,
        format!(
            "{} appended record {index} at {}. {loss}. Followers copy the leader's log, so the \
             record is lost.",
            prior.name(append.node),
            time(append)
        ),
    ))
}

/// Explains a client's latest reply if it came from a leader that had already been replaced.
fn stale_leader(prior: PriorEvents, client: NodeId) -> Option<Cause> {
    let reply = prior.last(|event| {
        (event.what, event.node, event.sub)
            == (TraceEventKind::Receive, client, Kind::Reply.index())
    })?;
    let earlier = prior.events.get(..reply.cause as usize)?;
    let elections = || earlier.iter().filter(|event| Event::of(event) == Some(Event::Leader));
    let old = elections().rfind(|event| event.node == reply.peer)?;
    let new = elections().find(|event| event.a > old.a)?;
    let (old_name, new_name) = (prior.name(old.node), prior.name(new.node));
    Some(since(
        new,
        format!(
            "{new_name} became the leader for epoch {} at {}. {old_name} had not heard of that, \
             and still answered from its own log.",
            new.a,
            time(new)
        ),
    ))
}

#[cfg(test)]
mod tests {
    use crate::testing::explanations;

    #[test]
    fn each_way_of_losing_a_record_is_named() {
        for (scenario, reason) in [
            (
                include_str!("scenarios/kip-101-loss.hb"),
                "n3 truncated that part of its log at 0.787",
            ),
            (include_str!("scenarios/kip-101-divergence.hb"), "when n3 crashed at 1.100 s"),
            (include_str!("tests/bugs/one-epoch-lookup.hb"), "n2 was not in sync"),
            (include_str!("tests/bugs/shrink-unconfirmed.hb"), "n3 was elected without"),
        ] {
            let all = explanations(scenario);
            assert!(all.iter().any(|it| it.contains(reason)), "{all:?}");
        }
    }

    #[test]
    fn a_stale_read_is_traced_to_the_newer_leader() {
        let why = explanations(
            "protocol kafka\nclient c1 at n2\nclient c2 at n3\nat 300ms partition n2 c1 | n1 n3 c2\n\
             at 1s c2 put x 1\nat 1500ms c1 get x\nend 2s",
        );
        assert!(why[0].starts_with("n3 became the leader for epoch 2"), "{why:?}");
    }
}
