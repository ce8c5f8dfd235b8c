//! Why an operation has no answer: which replicas its coordinator still waits for, and who stands in.

use super::message::{Kind, Message};
use super::server::{Kind as PendingKind, Pending, Server};
use super::{Dynamo, Node, Quorum};
use crate::common::explain::waiting::Asked;
use crate::kit::*;
use crate::world::Exchange;
use alloc::format;

pub(super) fn why_not(view: &WorldView<Dynamo>, question: Question) -> Vec<Reason> {
    let Question::Answer(id) = question else { return Vec::new() };
    if !view.has_started(id) || view.servers().any(|server| answers(view, server, id)) {
        return view.unanswered(id);
    }
    // If several servers coordinate the request, prefer the one that the client contacted last.
    let target = match view.process(id.client) {
        Some(Node::Client(client)) => client.target,
        _ => return view.unanswered(id),
    };
    let coordinates = |node: NodeId| match view.process(node) {
        Some(Node::Server(server)) if view.is_running(node) => {
            Some((node, server, server.coordinates(id)?))
        }
        _ => None,
    };
    let found = coordinates(target).or_else(|| view.servers().find_map(coordinates));
    match found {
        Some((me, server, pending)) => coordinated(view, me, server, pending),
        None => view.unanswered(id),
    }
}

/// Whether a reply is on its way from this server to the client.
fn answers(view: &WorldView<Dynamo>, server: NodeId, id: RequestId) -> bool {
    view.in_transit(server, id.client, &[Kind::Written.index(), Kind::Found.index()]).is_some()
}

fn coordinated(
    view: &WorldView<Dynamo>,
    me: NodeId,
    of: &Server,
    pending: &Pending,
) -> Vec<Reason> {
    let (name, servers) = (view.name(me), view.servers().count() as u16);
    let writes = matches!(pending.kind, PendingKind::Put(..));
    let need = if writes { of.config.w(servers) } else { of.config.r(servers) };
    let n = usize::from(of.config.n(servers));
    let homes = of.config.ring(&pending.key, servers).take(n);
    let asked: Vec<NodeId> = homes.chain(pending.asked.iter().map(|(_, other)| *other)).collect();
    let is_silent = |node: &NodeId| *node != me && !pending.from.contains(node);
    let silent: Vec<NodeId> = asked.iter().copied().filter(is_silent).collect();
    let is_sloppy = of.config.quorum == Quorum::Sloppy;
    // The servers that could still stand in for silent replicas, including the coordinator.
    let spare = view.servers().filter(|other| {
        is_sloppy && !asked.contains(other) && view.why_unreachable(me, *other).is_none()
    });
    let op = pending.op;
    let exchange = Exchange {
        asks: me,
        question: &|message: &Message| match message {
            Message::Store(known, ..) | Message::Fetch(known, _) => *known == op,
            _ => false,
        },
        answer: &|message: &Message| match message {
            Message::Taken(known) | Message::Have(known, _) => *known == op,
            _ => false,
        },
        word: "answer",
    };
    let what = if writes {
        format!("{name} is sending the write to the replicas of “{}”", pending.key)
    } else {
        format!("{name} is reading from the replicas of “{}”", pending.key)
    };
    let own = usize::from(pending.own.is_some());
    let (have, need) = (usize::from(pending.count), usize::from(need));
    let question =
        Asked { what: &what, have, need, silent: &silent, source: "Dynamo paper, §4.5" };
    let mut because = question.why(view, &exchange, own + spare.count());
    if own > 0 {
        because.push(Reason::new(
            format!("{name} cannot count itself until its disk has synced."),
            "Dynamo paper, §4.5",
        ));
    }
    if is_sloppy && !pending.asked.is_empty() {
        let (homes, others): (Vec<NodeId>, Vec<NodeId>) = pending.asked.iter().copied().unzip();
        let verb = if others.len() == 1 { "stands" } else { "stand" };
        let sentence = format!("{} {verb} in for {}.", view.list(others), view.list(homes));
        because.push(Reason::new(sentence, "Dynamo paper, §4.6"));
    }
    because
}
