//! The picture: what each acceptor has promised and accepted, the replies that bind a proposer, and
//! the ballots over time. Colour is the ballot.

use super::declare::Event;
use super::message::{Ballot, Kind, Message, Proposal};
use super::{Attempt, Node, Paxos, Server};
use crate::kit::*;
use alloc::format;

/// What a proposer is doing.
const PHASE: &str = "phase";
/// An acceptor's reply to the latest Prepare.
const REPLY: &str = "reply";
/// The latest Prepare of any proposer, noted under the first server.
const LATEST: (&str, NodeId) = ("latest", NodeId(0));

fn server<'a>(view: &'a WorldView<Paxos>, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn pair((ballot, value): &Proposal) -> String {
    format!("({}, {})", ballot.0, value.text)
}

fn promise(accepted: Option<&Proposal>) -> Chip {
    match accepted {
        Some(proposal) => Chip::held(format!("Promise{}", pair(proposal))).colour(proposal.0.0),
        None => Chip::outlined("Promise"),
    }
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let (text, ballot) = match message {
        Message::Prepare(ballot) => (format!("Prepare({})", ballot.0), ballot),
        Message::Promise(_, accepted) => return Some(promise(accepted.as_ref())),
        Message::Accept(ballot, value) => (format!("Accept({}, {})", ballot.0, value.text), ballot),
        Message::Accepted(ballot, _) => (format!("Accepted({})", ballot.0), ballot),
        Message::Nack(_, promised) => (format!("Nack({})", promised.0), promised),
        Message::Chosen(ballot, value) => (format!("Chosen({})", value.text), ballot),
        Message::Request(..) | Message::Reply(..) => return None,
    };
    Some(Chip::outlined(text).colour(ballot.0))
}

pub(super) fn observe(
    view: &WorldView<Paxos>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let Some(server) = server(view, id) else { return history.state(PHASE, id, None) };
    let was_preparing = history.last_state(PHASE, id).is_some_and(|it| it.fill == Fill::Outlined);
    for event in events {
        let latest = history.last_state(LATEST.0, LATEST.1).map(|prepare| prepare.colour);
        if Event::of(event) == Some(Event::Prepare) {
            history.state(LATEST.0, LATEST.1, label(&Message::Prepare(Ballot(event.a.into()))));
            view.servers().for_each(|acceptor| history.state(REPLY, acceptor, None));
            history.state(REPLY, id, Some(promise(server.accepted.as_ref())));
        } else if was_preparing
            && event.sub == Kind::Promise.index()
            && latest == Some(event.a.into())
            && let Some(reply) = history.received(event).cloned()
        {
            history.state(REPLY, event.peer, Some(reply));
        }
    }
    let phase = match (&server.attempt, &server.chosen) {
        (Attempt::Preparing(ballot, ..), _) => label(&Message::Prepare(*ballot)),
        (Attempt::Proposing(ballot, value), _) => {
            Some(Chip::held(format!("Accept({}, {})", ballot.0, value.text)).colour(ballot.0))
        }
        (Attempt::None, Some((ballot, value))) => {
            Some(Chip::settled(format!("knows that {} is chosen", value.text)).colour(ballot.0))
        }
        (Attempt::None, None) => None,
    };
    history.state(PHASE, id, phase);
}

fn look(view: &WorldView<Paxos>, id: NodeId) -> Option<Look> {
    let server = server(view, id)?;
    let value = server.accepted.as_ref().map_or(String::new(), |(_, value)| value.text.to_string());
    let look = Look::new(id, Chip::held(value).colour(server.promised.0));
    Some(match &server.attempt {
        Attempt::Preparing(ballot, ..) | Attempt::Proposing(ballot, _) => {
            look.status("proposer").note(format!("ballot {}", ballot.0))
        }
        Attempt::None => look,
    })
}

fn acceptors(view: &WorldView<Paxos>) -> Table {
    let chosen = view.checker().chosen();
    let mut is_first = true;
    let row = |id| {
        let row = Row::new(view.name(id));
        let Some(server) = server(view, id) else { return row.note("down") };
        let row = row.cell(match server.promised {
            Ballot::NONE => Chip::plain("none"),
            Ballot(ballot) => Chip::held(ballot).colour(ballot),
        });
        let Some(accepted) = &server.accepted else { return row.cell(Chip::plain("nothing")) };
        let is_chosen =
            chosen.is_some_and(|(first, value)| *value == accepted.1 && *first <= accepted.0);
        let contradicts = !is_chosen && chosen.is_some_and(|(first, _)| *first <= accepted.0);
        let chip = Chip::new(if is_chosen { Fill::Settled } else { Fill::Held }, pair(accepted));
        let is_wrong = contradicts && !view.violations().is_empty();
        let row = row.cell(chip.colour(accepted.0.0).wrong_if(is_wrong)).bracket_if(is_chosen);
        if is_chosen && core::mem::take(&mut is_first) {
            return row.note(format!("{} is chosen", accepted.1.text));
        }
        row
    };
    Table::new("Acceptors", "")
        .columns(["promised", "accepted (ballot, value)"])
        .rows(view.servers().map(row))
}

fn replies(view: &WorldView<Paxos>, past: &Past) -> Table {
    let Some(prepare) = past.state(LATEST.0, LATEST.1) else {
        return Table::new("Replies to Prepare", "").placeholder("No ballot has begun yet.");
    };
    let replies: Vec<_> =
        view.servers().filter_map(|id| Some((id, past.state(REPLY, id)?))).collect();
    let highest = replies.iter().map(|(_, reply)| reply.colour).max().filter(|&ballot| ballot > 0);
    let needed = view.config().quorum(view.kernel().servers);
    let row = |(id, reply): &(NodeId, Chip)| {
        let is_highest = highest == Some(reply.colour);
        let note = match reply.colour {
            0 => "has accepted nothing",
            _ if is_highest => "← the highest ballot wins",
            _ => "",
        };
        Row::new(view.name(*id)).cell(reply.clone()).note(note).highlight_if(is_highest)
    };
    let count = format!("{} of the {needed} needed", replies.len());
    Table::new(format!("Replies to {}", prepare.text), count).rows(replies.iter().map(row))
}

pub(super) fn diagram(view: &WorldView<Paxos>, past: &Past) -> Diagram {
    let lane = |id| Lane::of(view, id).spans(past.spans(PHASE, id));
    Diagram::new(Arrangement::Ring)
        .link(view.servers(), view.servers())
        .looks(view.servers().filter_map(|id| look(view, id)))
        .panel(acceptors(view))
        .panel(replies(view, past))
        .panel(
            Lanes::new("Ballots", "phase 1, then phase 2; colour is the ballot")
                .lanes(view.servers().map(lane)),
        )
        .legend([
            Chip::held("accepted, or proposed"),
            Chip::settled("chosen: accepted by a majority"),
        ])
        .window(40)
}
