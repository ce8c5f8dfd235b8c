//! Why a `send` has no answer, and why the consumer group is rebalancing.

use super::coordinator::Phase;
use super::producer::Producer;
use super::{LogId, Node, Stamp, leader_of};
use crate::kafka::{Kafka, why_not};
use crate::kit::*;
use alloc::format;

/// Why a client has no answer to an operation.
pub fn no_answer(view: &WorldView<Kafka>, id: RequestId) -> Vec<Reason> {
    let Some(Node::Producer(producer)) = view.process(id.client).filter(|_| view.has_started(id))
    else {
        return view.unanswered(id);
    };
    for queue in &producer.queues {
        if let Some(batch) = queue.batches.iter().find(|batch| batch.id == id) {
            return unacknowledged(view, id.client, producer, queue.log, batch.stamp);
        }
    }
    let operation = view.operations().iter().rfind(|operation| operation.id == id);
    let key = operation.and_then(|operation| operation.request.split(' ').nth(1));
    let partitions = view.checker().ledgers.iter().filter(|ledger| ledger.log.topic == 0).count();
    let log = LogId::for_key(0, key.unwrap_or_default(), partitions.max(1) as u8);
    why_not::no_answer(view, log, &producer.client, id)
}

fn unacknowledged(
    view: &WorldView<Kafka>,
    client: NodeId,
    producer: &Producer,
    log: LogId,
    stamp: Option<Stamp>,
) -> Vec<Reason> {
    let name = view.name(client);
    let Some(stamp) = stamp else {
        let sentence = format!("{name} has as many batches in flight to {log} as it may have.");
        return alloc::vec![Reason::new(sentence, "max.in.flight.requests.per.connection")];
    };
    let Some((leader, broker)) = why_not::leader(view, log) else {
        let first = Reason::new(format!("The record belongs in {log}, which has no leader."), "");
        return [first].into_iter().chain(why_not::no_leader(view, log)).collect();
    };
    let leader_name = view.name(leader);
    let has_it = |index: &u64| broker.log.get(*index).and_then(Stamp::of) == Some(stamp);
    let state = match (1..=broker.log.last_index()).rfind(has_it) {
        Some(index) if index > broker.acknowledged() => {
            return why_not::uncommitted(view, log, leader, broker, index);
        }
        _ if broker.lacks_replicas() => "has too few in-sync replicas to acknowledge it",
        Some(_) => "has it, but the acknowledgement has not arrived",
        None => "has not appended it yet",
    };
    let mut sentences =
        alloc::vec![format!("The record belongs in {log}, whose leader {leader_name} {state}.")];
    if producer.routes.leader(log) != Some(leader) {
        sentences.push(format!("{name} has not yet learned that {leader_name} leads {log}."));
    }
    let hindrance = view.why_unreachable(client, leader).map(|it| Reason::unreachable(&it));
    sentences.into_iter().map(|sentence| Reason::new(sentence, "")).chain(hindrance).collect()
}

/// Explains which consumers a rebalance is waiting for.
pub fn rebalance(view: &WorldView<Kafka>) -> Option<WhyNot> {
    let (id, _) = leader_of(view, LogId::OFFSETS)?;
    let Node::Server(server) = view.process(id)? else { return None };
    let group = server.coordinator()?;
    let (awaited, deed) = match group.phase {
        Phase::Stable => return None,
        Phase::Joining { .. } => (&group.members[..], "to join again"),
        Phase::Syncing => (group.members.get(..1)?, "to send the assignment"),
    };
    let awaited = awaited.iter().filter(|member| !member.is_waiting);
    let awaited: Vec<NodeId> = awaited.map(|member| member.subscription.consumer).collect();
    let whom = if awaited.is_empty() {
        "a moment for more consumers to join".to_string()
    } else {
        format!("for {} {deed}", view.list(awaited.iter().copied()))
    };
    let first = Reason::new(format!("The coordinator, {}, is waiting {whom}.", view.name(id)), "");
    let hindrances = awaited.iter().filter_map(|member| view.why_unreachable(id, *member));
    let because =
        [first].into_iter().chain(hindrances.map(|it| Reason::unreachable(&it))).collect();
    Some(WhyNot { question: "Why is the consumer group still rebalancing?".to_string(), because })
}
