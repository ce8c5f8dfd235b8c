//! Why the partition has no leader, and why a record or a read has no answer: whom the controller
//! takes for alive, and which in-sync replicas have not fetched the record.

use super::message::{Kind, Message};
use super::{Broker, CONTROLLER, Controller, Kafka, Node};
use crate::common::waiting::{self, Asking};
use crate::process::{NodeId, RequestId};
use crate::world::{Because, Exchange, Question, Scene};
use alloc::format;
use alloc::vec::Vec;

type Sight<'a> = Scene<'a, Kafka>;

/// Where the rules of the in-sync replicas stand.
const REPLICATION: &str = "Kafka documentation, Replication";

pub(super) fn why_not(scene: &Sight, question: Question) -> Vec<Because> {
    match question {
        Question::Leader => no_leader(scene),
        Question::Answer(id) => no_answer(scene, id),
    }
}

/// The leader of the latest epoch that can act.
fn leader<'a>(scene: &'a Sight) -> Option<(NodeId, &'a Broker)> {
    let leads =
        scene.servers().filter(|&id| scene.runs(id)).filter_map(|id| match scene.process(id) {
            Some(Node::Broker(broker)) if broker.leads() => Some((id, broker)),
            _ => None,
        });
    leads.max_by_key(|(_, broker)| broker.partition.epoch)
}

fn controller<'a>(scene: &'a Sight) -> Option<&'a Controller> {
    match scene.process(CONTROLLER) {
        Some(Node::Controller(controller)) if scene.runs(CONTROLLER) => Some(controller),
        _ => None,
    }
}

fn no_leader(scene: &Sight) -> Vec<Because> {
    let name = scene.name(CONTROLLER);
    if leader(scene).is_some() {
        return Vec::new();
    }
    let Some(controller) = controller(scene) else {
        let hindrance = scene.hindrance(CONTROLLER, CONTROLLER).unwrap_or_default();
        let mut because = alloc::vec![Because::hindered(&hindrance)];
        because.push(Because::new(format!("{name} is the controller: nobody else elects."), ""));
        return because;
    };
    let partition = controller.partition;
    let Some(chosen) = partition.leader else {
        let isr = scene.list(partition.isr.iter());
        let sentence = format!("A leader must be in sync, and {name} hears nothing of {isr}.");
        return alloc::vec![Because::new(sentence, REPLICATION)];
    };
    let chosen_name = scene.name(chosen);
    match scene.hindrance(CONTROLLER, chosen) {
        Some(hindrance) => {
            let sentence = format!(
                "{name}, the controller, has not given {chosen_name} up yet: it waits for the end \
                 of its session."
            );
            alloc::vec![Because::hindered(&hindrance), Because::new(sentence, REPLICATION)]
        }
        None => {
            let sentence =
                format!("{name} has chosen {chosen_name}, which has not heard of that yet.");
            alloc::vec![Because::new(sentence, REPLICATION)]
        }
    }
}

fn no_answer(scene: &Sight, id: RequestId) -> Vec<Because> {
    let client = match scene.process(id.client) {
        Some(Node::Client(client)) if scene.attends(id) => client,
        _ => return scene.unanswered(id),
    };
    let Some((leads, of)) = leader(scene) else {
        let mut because = alloc::vec![Because::new("The partition has no leader.".into(), "")];
        because.extend(no_leader(scene));
        return because;
    };
    let name = scene.name(leads);
    if of.replica.answered(id).is_some() && !of.lacks_replicas() {
        return waiting::answer_is_lost(scene, client, id, leads, Kind::Reply.index());
    }
    let has = |index: &u64| {
        let command = of.log.get(*index).and_then(|entry| entry.command.as_ref());
        command.is_some_and(|(known, _)| *known == id)
    };
    if let Some(index) = (of.mark + 1..=of.log.last_index()).find(has) {
        return uncommitted(scene, leads, of, index);
    }
    if of.reads_for(id) {
        let sentence = format!(
            "{name} has the read, and waits until its high-water mark has passed what it had when \
             it became the leader."
        );
        return alloc::vec![Because::new(sentence, "KIP-207")];
    }
    let (isr, least) = (of.partition.isr.count(), of.config.min_insync);
    let mut because = Vec::new();
    if of.lacks_replicas() {
        let what = if of.replica.answered(id).is_some() {
            "has the record, and does not confirm it"
        } else {
            "takes no records"
        };
        let sentence =
            format!("{name} {what}: {isr} of the {least} replicas that it needs are in sync.");
        because.push(Because::new(sentence, "min.insync.replicas"));
    }
    let asking = Asking {
        id,
        leads,
        ask: Kind::Request.index(),
        reply: Kind::Reply.index(),
        elsewhere: Some(Kind::Redirect.index()),
    };
    because.extend(asking.why(scene, client));
    because
}

/// A record above the high-water mark.
fn uncommitted(scene: &Sight, leads: NodeId, of: &Broker, index: u64) -> Vec<Because> {
    let name = scene.name(leads);
    let demanded: Vec<NodeId> = of.demanded().iter().collect();
    let lacks = |node: &NodeId| of.end_of(*node, leads) < index;
    let missing: Vec<NodeId> = demanded.iter().copied().filter(lacks).collect();
    let (have, need) = (demanded.len() - missing.len(), demanded.len());
    let sentence = format!(
        "Record {index} is in {name}'s log. Known to have it: {have} of the {need} replicas in sync."
    );
    let mut because = alloc::vec![Because::new(sentence, REPLICATION)];
    if missing.contains(&leads) {
        because.push(Because::new(format!("{name} has it not yet on its own disk."), ""));
    }
    let others: Vec<NodeId> = missing.into_iter().filter(|&node| node != leads).collect();
    let exchange = Exchange {
        asks: leads,
        question: &|message| matches!(message, Message::Fetched(_)),
        answer: &|message| matches!(message, Message::Fetch(fetch) if fetch.end >= index),
        word: "word",
    };
    because.extend(scene.silences(&others, &exchange));
    because
}
