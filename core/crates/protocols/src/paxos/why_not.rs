//! Explains why a proposal has no reply: which phase its proposer is in, which acceptors have not
//! responded, and which ballot outbid it.

use super::message::{Ballot, Kind, Message};
use super::server::Attempt;
use super::{Node, Paxos, Server, Timer};
use crate::common::explain::waiting::{self, Asked, Asking};
use crate::process::{NodeId, RequestId};
use crate::world::{Exchange, Question, Reason, WorldView};
use alloc::format;
use alloc::vec::Vec;

type View<'a> = WorldView<'a, Paxos>;

pub(super) fn why_not(view: &View, question: Question) -> Vec<Reason> {
    match question {
        // Any server may propose, so Paxos never waits for a leader.
        Question::Leader => Vec::new(),
        Question::Answer(id) => no_answer(view, id),
    }
}

/// The servers that are neither down nor paused.
fn running<'a>(view: &'a View) -> impl Iterator<Item = (NodeId, &'a Server)> {
    view.servers().filter(|&id| view.is_running(id)).filter_map(|id| match view.process(id) {
        Some(Node::Server(server)) => Some((id, server)),
        _ => None,
    })
}

fn no_answer(view: &View, id: RequestId) -> Vec<Reason> {
    let client = match view.process(id.client) {
        Some(Node::Client(client)) if view.has_started(id) => client,
        _ => return view.unanswered(id),
    };
    let proposers: Vec<(NodeId, &Server)> = running(view)
        .filter(|(_, server)| server.waiting.iter().any(|value| value.request == id))
        .collect();
    // Prefer the server that the client asked last, then any that it asked before.
    let asked = proposers.iter().find(|(server, _)| *server == client.target());
    if let Some(&(proposer, server)) = asked.or(proposers.first()) {
        return describe_attempt(view, proposer, server, id);
    }
    let target = client.target();
    let knows = |server: &NodeId| matches!(view.process(*server), Some(Node::Server(s)) if s.chosen.is_some());
    if knows(&target) && view.locate(id.client, target, &|m| asks(m, id)).is_none() {
        return waiting::answer_is_lost(view, client, id, target, Kind::Reply.index());
    }
    Asking {
        id,
        leads: target,
        ask: Kind::Request.index(),
        reply: Kind::Reply.index(),
        elsewhere: None,
    }
    .why(view, client)
}

fn asks(message: &Message, id: RequestId) -> bool {
    matches!(message, Message::Request(known, _) if *known == id)
}

/// Describes a proposer's progress with a client's value.
fn describe_attempt(view: &View, me: NodeId, of: &Server, id: RequestId) -> Vec<Reason> {
    let name = view.name(me);
    let (ballot, mut because) = match &of.attempt {
        Attempt::None => {
            let (tried, due) = (of.tried, view.due_in(me, Timer::Round));
            let sentence = format!(
                "{name} abandoned ballot {} after hearing of ballot {}, and will try a higher one \
                 {due}.",
                tried.0, of.heard.0
            );
            return alloc::vec![Reason::new(sentence, "Paxos Made Simple §2.5")];
        }
        Attempt::Preparing(ballot, promises, count) => {
            let what = format!("{name} asks for promises for ballot {}", ballot.0);
            let silent: Vec<NodeId> = view
                .servers()
                .filter(|server| promises.get(server.index()).is_some_and(Option::is_none))
                .collect();
            (*ballot, phase(view, (me, of), *ballot, &what, *count, &silent))
        }
        Attempt::Proposing(ballot, value) => {
            let what = format!(
                "{name} asks the acceptors to accept “{}” in ballot {}",
                value.text, ballot.0
            );
            let vote = of.votes.iter().find(|vote| vote.ballot == *ballot && vote.value == *value);
            let accepted = |server: &NodeId| {
                vote.is_some_and(|vote| vote.from.get(server.index()) == Some(&true))
            };
            let silent: Vec<NodeId> = view.servers().filter(|server| !accepted(server)).collect();
            let count = vote.map_or_default(|vote| vote.count);
            let mut because = phase(view, (me, of), *ballot, &what, count, &silent);
            if value.request != id {
                let sentence = format!(
                    "An acceptor had already accepted “{}”, so {name} must propose that value.",
                    value.text
                );
                because.push(Reason::new(sentence, "Paxos Made Simple §2.2"));
            }
            (*ballot, because)
        }
    };
    because.extend(outbid(view, ballot));
    because
}

/// Describes the responses so far in one phase of a ballot.
fn phase(
    view: &View,
    (me, of): (NodeId, &Server),
    ballot: Ballot,
    what: &str,
    have: u16,
    silent: &[NodeId],
) -> Vec<Reason> {
    let others: Vec<NodeId> = silent.iter().copied().filter(|&other| other != me).collect();
    let first = matches!(of.attempt, Attempt::Preparing(..));
    let exchange = Exchange {
        asks: me,
        question: &|message| match message {
            Message::Prepare(known) => first && *known == ballot,
            Message::Accept(known, _) => !first && *known == ballot,
            _ => false,
        },
        answer: &|message| match message {
            Message::Promise(known, _) => first && *known == ballot,
            Message::Accepted(known, _) => !first && *known == ballot,
            Message::Nack(known, _) => *known == ballot,
            _ => false,
        },
        word: "answer",
    };
    let need = usize::from(of.config.quorum(view.servers().count() as u16));
    // The proposer's own response cannot be lost. It is only waiting for the disk.
    let own = usize::from(others.len() < silent.len());
    let asked = Asked {
        what,
        have: usize::from(have),
        need,
        silent: &others,
        source: "Paxos Made Simple §2.2",
    };
    let mut because = asked.why(view, &exchange, own);
    if own > 0 {
        let sentence =
            format!("{}'s own answer will count once its disk has synced.", view.name(me));
        because.push(Reason::new(sentence, "Paxos Made Simple §2.5"));
    }
    because
}

/// Names the acceptors that will refuse this ballot, because they have promised a higher one.
fn outbid(view: &View, ballot: Ballot) -> Option<Reason> {
    let higher = running(view).filter(|(_, server)| server.promised > ballot);
    let (others, promised): (Vec<NodeId>, Vec<Ballot>) =
        higher.map(|(id, server)| (id, server.promised)).unzip();
    let highest = promised.iter().max()?;
    let who = view.list(others);
    let sentence =
        format!("Meanwhile, {who} promised a higher ballot. The highest is {}.", highest.0);
    Some(Reason::new(sentence, "Paxos Made Simple §2.2"))
}
