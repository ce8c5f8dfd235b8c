//! Explains why there is no leader, or why an operation has no reply, from the servers' state.

use super::message::{Kind, Message};
use super::server::{Preparing, Proposal, Role};
use super::{MultiPaxos, Node, Server, Timer};
use crate::common::explain::waiting::{self, Asking};
use crate::process::{NodeId, RequestId};
use crate::world::{Question, Reason, WorldView};
use alloc::format;
use alloc::vec::Vec;

type View<'a> = WorldView<'a, MultiPaxos>;

pub(super) fn why_not(view: &View, question: Question) -> Vec<Reason> {
    match question {
        Question::Leader => no_leader(view),
        Question::Answer(id) => no_answer(view, id),
    }
}

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id) {
        Some(Node::Server(server)) => Some(server),
        _ => None,
    }
}

/// The running servers, each with the number of servers that it can reach, including itself.
fn running<'a>(view: &'a View) -> impl Iterator<Item = (NodeId, &'a Server, usize)> {
    let reached = |id: NodeId| view.servers().filter(|&other| view.reaches(id, other)).count();
    let runs = view.servers().filter(|&id| view.is_running(id));
    runs.filter_map(move |id| Some((id, server(view, id)?, reached(id))))
}

/// Sizes of the quorums of both phases.
fn quorums(view: &View, server: &Server) -> (usize, usize) {
    let (phase_1, phase_2) = server.config.quorums(view.servers().count() as u16);
    (usize::from(phase_1), usize::from(phase_2))
}

/// The leader with the highest ballot among those that can reach a phase-2 quorum.
fn leader<'a>(view: &'a View) -> Option<(NodeId, &'a Server)> {
    let leads = running(view).filter(|(_, server, reached)| {
        matches!(server.role, Role::Leader(_)) && *reached >= quorums(view, server).1
    });
    leads.max_by_key(|(_, server, _)| server.promised).map(|(id, server, _)| (id, server))
}

fn no_leader(view: &View) -> Vec<Reason> {
    if leader(view).is_some() {
        return Vec::new();
    }
    let eligible: Vec<(NodeId, &Server)> = running(view)
        .filter(|(_, server, reached)| {
            let (phase_1, phase_2) = quorums(view, server);
            *reached >= phase_1.max(phase_2)
        })
        .map(|(id, server, _)| (id, server))
        .collect();
    if eligible.is_empty() {
        let need = running(view).next().map_or_default(|(_, server, _)| quorums(view, server).0);
        let what = format!("A leader needs promises from {need} servers");
        return waiting::too_few(view, &what, "Paxos Made Simple §2.2");
    }
    let mut because = Vec::new();
    for &(id, server) in &eligible {
        if let Role::Preparing(preparing) = &server.role {
            because.extend(describe_phase_1(view, id, server, preparing));
        }
    }
    if because.is_empty() {
        let ids = eligible.iter().map(|(id, _)| *id);
        because = waiting::timers(
            view,
            ids,
            Timer::Election,
            "No server has started phase 1",
            "Paxos Made Simple §3",
        );
    }
    because
}

/// Describes the promises that a proposer has, and why each of the others is missing.
fn describe_phase_1(view: &View, id: NodeId, of: &Server, preparing: &Preparing) -> Vec<Reason> {
    let (name, ballot) = (view.name(id), preparing.ballot);
    let (have, need) = (preparing.said.iter().flatten().count(), quorums(view, of).0);
    let sentence = format!(
        "{name} asks for promises for ballot {}, and has {have} of the {need} that it needs.",
        ballot.0
    );
    let mut because = alloc::vec![Reason::new(sentence, "Paxos Made Simple §2.2")];
    let silent = |other: &NodeId| preparing.said.get(other.index()).is_some_and(Option::is_none);
    for other in view.servers().filter(silent) {
        let acceptor = view.name(other);
        let promised = server(view, other).map(|server| server.promised);
        let (sentence, source) = if other == id {
            (format!("{name}'s own promise is not on its disk yet."), "Paxos Made Simple §2.5")
        } else if let Some(coming) =
            view.in_transit(other, id, &[Kind::Promise.index(), Kind::Nack.index()])
        {
            (format!("{acceptor}'s answer is {coming}."), "")
        } else if let Some(cause) = view.why_unreachable(id, other) {
            because.push(Reason::unreachable(&cause));
            continue;
        } else if of.promise_write > view.durable(id) {
            (
                format!("{acceptor} will be asked when {name}'s own promise is on its disk."),
                "Paxos Made Simple §2.5",
            )
        } else if let Some(coming) = view.in_transit(id, other, &[Kind::Prepare.index()]) {
            (format!("The request to {acceptor} is {coming}."), "")
        } else if let Some(higher) = promised.filter(|&promised| promised > ballot) {
            (
                format!("{acceptor} has already promised ballot {}, which is higher.", higher.0),
                "Paxos Made Simple §2.2",
            )
        } else if promised == Some(ballot) {
            let waits = server(view, other).is_some_and(|s| s.promise_write > view.durable(other));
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

fn no_answer(view: &View, id: RequestId) -> Vec<Reason> {
    let client = match view.process(id.client) {
        Some(Node::Client(client)) if view.has_started(id) => client,
        _ => return view.unanswered(id),
    };
    let Some((leads, of)) = leader(view) else {
        let sentence = "There is no leader that can get it chosen.".into();
        let mut because = alloc::vec![Reason::new(sentence, "Paxos Made Simple §3")];
        because.extend(no_leader(view).into_iter().take(1));
        return because;
    };
    if of.has_executed(id) {
        return waiting::answer_is_lost(view, client, id, leads, Kind::Reply.index());
    }
    if let Role::Leader(leading) = &of.role
        && let Some((slot, proposal)) =
            leading.open.iter().find(|(_, proposal)| proposal.value.request() == Some(id))
    {
        return describe_phase_2(view, leads, of, *slot, proposal);
    }
    let prefix = of.log.prefix();
    let chosen =
        |slot: &u64| of.log.chosen(*slot).is_some_and(|(_, value)| value.request() == Some(id));
    if let Some(slot) = (of.applied + 1..=of.log.last()).find(chosen) {
        let sentence = format!(
            "It is chosen in slot {slot}, but commands are executed in order and {}'s log has a \
             gap after slot {prefix}.",
            view.name(leads)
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
    asking.why(view, client)
}

/// Describes the acceptances that a proposal has, and why each of the others is missing.
fn describe_phase_2(
    view: &View,
    leads: NodeId,
    of: &Server,
    slot: u64,
    proposal: &Proposal,
) -> Vec<Reason> {
    let (name, need) = (view.name(leads), quorums(view, of).1);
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
    for other in view.servers().filter(lacks) {
        let acceptor = view.name(other);
        let has = server(view, other).and_then(|server| {
            let kept = server.log.get(slot)?;
            let (_, value) = kept.accepted.as_ref()?;
            (*value == proposal.value).then_some(kept.write)
        });
        let (sentence, source) = if let Some(coming) = view.in_transit_if(other, leads, &answers) {
            (format!("{acceptor}'s answer is {coming}."), "")
        } else if let Some(cause) = view.why_unreachable(leads, other) {
            because.push(Reason::unreachable(&cause));
            continue;
        } else if has.is_some_and(|write| write > view.durable(other)) {
            (
                format!("{acceptor} has accepted it, but has not synced it to disk yet."),
                "Paxos Made Simple §2.5",
            )
        } else if has.is_some() {
            (format!("{acceptor} has accepted it, but {name} has not received the reply."), "")
        } else if let Some(coming) = view.in_transit_if(leads, other, &carries) {
            (format!("It is {coming} to {acceptor}."), "")
        } else {
            (format!("{acceptor} has not accepted it, and it is not on its way."), "")
        };
        because.push(Reason::new(sentence, source));
    }
    because
}
