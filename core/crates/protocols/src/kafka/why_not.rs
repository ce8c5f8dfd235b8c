//! Explains why the partition has no leader, or why a request has no answer: which brokers the
//! controller believes are alive, and which in-sync replicas have not fetched the record.

use super::cluster::{self, LogId};
use super::message::{Kind, Message};
use super::{Broker, CONTROLLER, Controller, Kafka, Node};
use crate::common::explain::waiting::{self, Asking};
use crate::kit::Client;
use crate::process::{NodeId, RequestId};
use crate::world::{Exchange, Reason, WorldView};
use alloc::format;
use alloc::vec::Vec;

type View<'a> = WorldView<'a, Kafka>;

/// The source to cite for the rules about in-sync replicas.
const REPLICATION: &str = "Kafka documentation, Replication";

/// The running leader of a log that has the highest epoch.
pub(super) fn leader<'a>(view: &'a View, log: LogId) -> Option<(NodeId, &'a Broker)> {
    let running = view.servers().filter(|&id| view.is_running(id));
    let brokers = running.filter_map(|id| Some((id, view.process(id)?.broker(log)?)));
    brokers.filter(|(_, broker)| broker.leads()).max_by_key(|(_, broker)| broker.partition.epoch)
}

fn controller<'a>(view: &'a View, log: LogId) -> Option<&'a Controller> {
    match view.process(CONTROLLER)?.replica_of(log) {
        Some(Node::Controller(controller)) if view.is_running(CONTROLLER) => Some(controller),
        _ => None,
    }
}

pub(super) fn no_leader(view: &View, log: LogId) -> Vec<Reason> {
    let name = view.name(CONTROLLER);
    if leader(view, log).is_some() {
        return Vec::new();
    }
    let Some(controller) = controller(view, log) else {
        let hindrance = view.why_unreachable(CONTROLLER, CONTROLLER).unwrap_or_default();
        let mut because = alloc::vec![Reason::unreachable(&hindrance)];
        because.push(Reason::new(format!("Only the controller, {name}, can elect a leader."), ""));
        return because;
    };
    let partition = controller.partition;
    let Some(chosen) = partition.leader else {
        let isr = view.list(partition.isr.iter());
        let sentence = format!(
            "The leader must be an in-sync replica, but {name} gets no heartbeats from {isr}."
        );
        return alloc::vec![Reason::new(sentence, REPLICATION)];
    };
    let chosen_name = view.name(chosen);
    match view.why_unreachable(CONTROLLER, chosen) {
        Some(hindrance) => {
            let sentence = format!(
                "The controller, {name}, will not replace {chosen_name} until its session has \
                 timed out."
            );
            alloc::vec![Reason::unreachable(&hindrance), Reason::new(sentence, REPLICATION)]
        }
        None => {
            let sentence =
                format!("{name} has elected {chosen_name}, but {chosen_name} does not know yet.");
            alloc::vec![Reason::new(sentence, REPLICATION)]
        }
    }
}

/// Why a key-value operation on this log has no answer.
pub(super) fn no_answer(
    view: &View,
    log: LogId,
    client: &Client<cluster::Node>,
    id: RequestId,
) -> Vec<Reason> {
    let Some((leads, of)) = leader(view, log) else {
        let mut because = alloc::vec![Reason::new("The partition has no leader.".into(), "")];
        because.extend(no_leader(view, log));
        return because;
    };
    let name = view.name(leads);
    if of.replica.answered(id).is_some() && !of.lacks_replicas() {
        return waiting::answer_is_lost(view, client, id, leads, Kind::Reply.index());
    }
    let has = |index: &u64| {
        let command = of.log.get(*index).and_then(|entry| entry.command.as_ref());
        command.is_some_and(|(known, _)| *known == id)
    };
    if let Some(index) = (of.mark + 1..=of.log.last_index()).find(has) {
        return uncommitted(view, log, leads, of, index);
    }
    if of.has_waiting_read(id) {
        let sentence = format!(
            "{name} is a new leader, and delays the read until its high-water mark covers all the \
             records that it had when it was elected."
        );
        return alloc::vec![Reason::new(sentence, "KIP-207")];
    }
    let (isr, least) = (of.partition.isr.count(), of.config.min_insync);
    let mut because = Vec::new();
    if of.lacks_replicas() {
        let what = if of.replica.answered(id).is_some() {
            "has the record, but cannot acknowledge it"
        } else {
            "rejects new records"
        };
        let sentence = format!("{name} {what}: it needs {least} in-sync replicas and has {isr}.");
        because.push(Reason::new(sentence, "min.insync.replicas"));
    }
    let asking = Asking {
        id,
        leads,
        ask: Kind::Request.index(),
        reply: Kind::Reply.index(),
        elsewhere: Some(Kind::Redirect.index()),
    };
    because.extend(asking.why(view, client));
    because
}

/// Explains why a record is still above the high-water mark.
pub(super) fn uncommitted(
    view: &View,
    log: LogId,
    leads: NodeId,
    of: &Broker,
    index: u64,
) -> Vec<Reason> {
    let name = view.name(leads);
    let required_replicas: Vec<NodeId> = of.required_replicas().iter().collect();
    let lacks = |node: &NodeId| of.end_of(*node, leads) < index;
    let missing: Vec<NodeId> = required_replicas.iter().copied().filter(lacks).collect();
    let (have, need) = (required_replicas.len() - missing.len(), required_replicas.len());
    let sentence = format!(
        "{name} has appended record {index}, but only {have} of the {need} in-sync replicas have \
         confirmed it."
    );
    let mut because = alloc::vec![Reason::new(sentence, REPLICATION)];
    if missing.contains(&leads) {
        because.push(Reason::new(format!("{name} has not yet synced it to its own disk."), ""));
    }
    let others: Vec<NodeId> = missing.into_iter().filter(|&node| node != leads).collect();
    let exchange = Exchange {
        asks: leads,
        question: &|message: &cluster::Message| {
            matches!(message.about(log), Some(Message::Fetched(_)))
        },
        answer: &|message: &cluster::Message| matches!(message.about(log), Some(Message::Fetch(fetch)) if fetch.end >= index),
        word: "fetch request",
    };
    because.extend(view.why_no_replies(&others, &exchange));
    because
}
