//! Why there is no leader, and why an operation has no answer, read from the state of all servers.

use super::message::{Kind, Message};
use super::server::{Preparing, Proposal, Role};
use super::{MultiPaxos, Node, Server, Timer};
use crate::common::explain::waiting::{self, Asking};
use crate::process::{NodeId, RequestId};
use crate::world::{Question, Reason, WorldView};
use alloc::format;
use alloc::vec::Vec;

type Sight<'a> = WorldView<'a, MultiPaxos>;

pub(super) fn why_not(scene: &Sight, question: Question) -> Vec<Reason> {
    match question {
        Question::Leader => no_leader(scene),
        Question::Answer(id) => no_answer(scene, id),
    }
}

fn server<'a>(scene: &'a Sight, id: NodeId) -> Option<&'a Server> {
    match scene.process(id) {
        Some(Node::Server(server)) => Some(server),
        _ => None,
    }
}

/// Servers that can act, and how many each can speak to, itself among them.
fn running<'a>(scene: &'a Sight) -> impl Iterator<Item = (NodeId, &'a Server, usize)> {
    let reached = |id: NodeId| scene.servers().filter(|&other| scene.reaches(id, other)).count();
    let runs = scene.servers().filter(|&id| scene.runs(id));
    runs.filter_map(move |id| Some((id, server(scene, id)?, reached(id))))
}

/// Sizes of the quorums of both phases.
fn quorums(scene: &Sight, server: &Server) -> (usize, usize) {
    let (phase_1, phase_2) = server.config.quorums(scene.servers().count() as u16);
    (usize::from(phase_1), usize::from(phase_2))
}

/// The leader that can have something chosen, of the highest ballot.
fn leader<'a>(scene: &'a Sight) -> Option<(NodeId, &'a Server)> {
    let leads = running(scene).filter(|(_, server, reached)| {
        matches!(server.role, Role::Leader(_)) && *reached >= quorums(scene, server).1
    });
    leads.max_by_key(|(_, server, _)| server.promised).map(|(id, server, _)| (id, server))
}

fn no_leader(scene: &Sight) -> Vec<Reason> {
    if leader(scene).is_some() {
        return Vec::new();
    }
    let able: Vec<(NodeId, &Server)> = running(scene)
        .filter(|(_, server, reached)| {
            let (phase_1, phase_2) = quorums(scene, server);
            *reached >= phase_1.max(phase_2)
        })
        .map(|(id, server, _)| (id, server))
        .collect();
    if able.is_empty() {
        let need = running(scene).next().map_or(0, |(_, server, _)| quorums(scene, server).0);
        let what = format!("A leader needs promises from {need} servers");
        return waiting::too_few(scene, &what, "Paxos Made Simple §2.2");
    }
    let mut because = Vec::new();
    for &(id, server) in &able {
        if let Role::Preparing(preparing) = &server.role {
            because.extend(prepares(scene, id, server, preparing));
        }
    }
    if because.is_empty() {
        let ids = able.iter().map(|(id, _)| *id);
        because = waiting::timers(
            scene,
            ids,
            Timer::Election,
            "No server has started phase 1",
            "Paxos Made Simple §3",
        );
    }
    because
}

/// How phase 1 of a ballot stands.
fn prepares(scene: &Sight, id: NodeId, of: &Server, preparing: &Preparing) -> Vec<Reason> {
    let (name, ballot) = (scene.name(id), preparing.ballot);
    let (have, need) = (preparing.said.iter().flatten().count(), quorums(scene, of).0);
    let sentence = format!(
        "{name} asks for promises for ballot {}, and has {have} of the {need} that it needs.",
        ballot.0
    );
    let mut because = alloc::vec![Reason::new(sentence, "Paxos Made Simple §2.2")];
    let silent = |other: &NodeId| preparing.said.get(other.index()).is_some_and(Option::is_none);
    for other in scene.servers().filter(silent) {
        let acceptor = scene.name(other);
        let promised = server(scene, other).map(|server| server.promised);
        let (sentence, source) = if other == id {
            (format!("{name}'s own promise is not on its disk yet."), "Paxos Made Simple §2.5")
        } else if let Some(coming) =
            scene.coming(other, id, &[Kind::Promise.index(), Kind::Nack.index()])
        {
            (format!("{acceptor}'s answer is {coming}."), "")
        } else if let Some(hindrance) = scene.hindrance(id, other) {
            because.push(Reason::hindered(&hindrance));
            continue;
        } else if of.promise_write > scene.durable(id) {
            (
                format!("{acceptor} will be asked when {name}'s own promise is on its disk."),
                "Paxos Made Simple §2.5",
            )
        } else if let Some(coming) = scene.coming(id, other, &[Kind::Prepare.index()]) {
            (format!("The request to {acceptor} is {coming}."), "")
        } else if let Some(higher) = promised.filter(|&promised| promised > ballot) {
            (
                format!("{acceptor} has already promised ballot {}, which is higher.", higher.0),
                "Paxos Made Simple §2.2",
            )
        } else if promised == Some(ballot) {
            let waits =
                server(scene, other).is_some_and(|s| s.promise_write > scene.durable(other));
            if waits {
                (
                    format!("{acceptor} will reply once its promise is on disk."),
                    "Paxos Made Simple §2.5",
                )
            } else {
                (format!("{acceptor} has promised, but {name} has not received the reply."), "")
            }
        } else {
            (format!("{acceptor} has not promised, and no Prepare is on its way to it."), "")
        };
        because.push(Reason::new(sentence, source));
    }
    because
}

fn no_answer(scene: &Sight, id: RequestId) -> Vec<Reason> {
    let client = match scene.process(id.client) {
        Some(Node::Client(client)) if scene.attends(id) => client,
        _ => return scene.unanswered(id),
    };
    let Some((leads, of)) = leader(scene) else {
        let sentence = "There is no leader that can get it chosen.".into();
        let mut because = alloc::vec![Reason::new(sentence, "Paxos Made Simple §3")];
        because.extend(no_leader(scene).into_iter().take(1));
        return because;
    };
    if of.has_executed(id) {
        return waiting::answer_is_lost(scene, client, id, leads, Kind::Reply.index());
    }
    if let Role::Leader(leading) = &of.role
        && let Some((slot, proposal)) =
            leading.open.iter().find(|(_, proposal)| proposal.value.request() == Some(id))
    {
        return proposed(scene, leads, of, *slot, proposal);
    }
    let prefix = of.log.prefix();
    let chosen =
        |slot: &u64| of.log.chosen(*slot).is_some_and(|(_, value)| value.request() == Some(id));
    if let Some(slot) = (of.applied + 1..=of.log.last()).find(chosen) {
        let sentence = format!(
            "It is chosen in slot {slot}, but commands are executed in order and {}'s log has a \
             gap after slot {prefix}.",
            scene.name(leads)
        );
        return alloc::vec![Reason::new(sentence, "Paxos Made Simple §3")];
    }
    let asking = Asking {
        id,
        leads,
        ask: Kind::Request.index(),
        reply: Kind::Reply.index(),
        elsewhere: Some(Kind::Redirect.index()),
    };
    asking.why(scene, client)
}

/// How phase 2 of a proposal stands.
fn proposed(
    scene: &Sight,
    leads: NodeId,
    of: &Server,
    slot: u64,
    proposal: &Proposal,
) -> Vec<Reason> {
    let (name, need) = (scene.name(leads), quorums(scene, of).1);
    let have = proposal.accepted.iter().filter(|accepted| **accepted).count();
    let sentence = format!(
        "{name} has proposed it for slot {slot}, and has {have} of the {need} acceptances that it \
         needs."
    );
    let mut because = alloc::vec![Reason::new(sentence, "Paxos Made Simple §2.2")];
    let lacks = |other: &NodeId| proposal.accepted.get(other.index()) == Some(&false);
    let carries = |message: &Message| match message {
        Message::Accept(it) => (it.first..it.first + it.values.len() as u64).contains(&slot),
        _ => false,
    };
    let answers = |message: &Message| match *message {
        Message::Accepted(_, first, count) => (first..first + count).contains(&slot),
        Message::Nack(..) => true,
        _ => false,
    };
    for other in scene.servers().filter(lacks) {
        let acceptor = scene.name(other);
        let has = server(scene, other).and_then(|server| {
            let kept = server.log.get(slot)?;
            let (_, value) = kept.accepted.as_ref()?;
            (*value == proposal.value).then_some(kept.write)
        });
        let (sentence, source) = if let Some(coming) = scene.coming_if(other, leads, &answers) {
            (format!("{acceptor}'s answer is {coming}."), "")
        } else if let Some(hindrance) = scene.hindrance(leads, other) {
            because.push(Reason::hindered(&hindrance));
            continue;
        } else if has.is_some_and(|write| write > scene.durable(other)) {
            (
                format!("{acceptor} has accepted it, but has not synced it to disk yet."),
                "Paxos Made Simple §2.5",
            )
        } else if has.is_some() {
            (format!("{acceptor} has accepted it, but {name} has not received the reply."), "")
        } else if let Some(coming) = scene.coming_if(leads, other, &carries) {
            (format!("It is {coming} to {acceptor}."), "")
        } else {
            (format!("{acceptor} has not accepted it, and it is not on its way."), "")
        };
        because.push(Reason::new(sentence, source));
    }
    because
}
