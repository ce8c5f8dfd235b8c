//! The picture: what each acceptor has promised and accepted, the replies that bind a proposer, and
//! the ballots over time. Colour is the ballot.

use super::declare::Event;
use super::message::{Ballot, Kind, Message, Proposal};
use super::{Attempt, Node, Paxos, Server};
use crate::kit::*;
use crate::scenario::ast::Adversary;
use crate::world::Flight;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// What a proposer is doing.
const PHASE: &str = "phase";
/// An acceptor's reply to the latest Prepare.
const REPLY: &str = "reply";
/// The latest Prepare of any proposer, noted under the first server.
const LATEST: (&str, NodeId) = ("latest", NodeId(0));
/// The oldest message that the scheduler holds back, noted under the first server.
const HELD: (&str, NodeId) = ("held", NodeId(0));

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
    let held = if has_adversary(view) { held_messages(view) } else { Vec::new() };
    history.state(HELD.0, HELD.1, held.into_iter().next().map(|(_, chip)| chip));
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

/// The messages that are due but that the adversarial scheduler does not deliver, oldest first.
fn held_messages<'a>(view: &WorldView<'a, Paxos>) -> Vec<(&'a Flight, Chip)> {
    let is_late = |flight: &Flight| flight.lost.is_none() && flight.until_us > flight.planned_us;
    let late = view.flights().filter(|(flight, _)| is_late(flight));
    let labelled = late.filter_map(|(flight, message)| {
        let label = label(message)?;
        Some((flight, Chip::pending(label.text).colour(label.colour)))
    });
    let mut held: Vec<_> = labelled.collect();
    held.order_by_key(|(flight, _)| flight.face.send);
    held
}

fn has_adversary(view: &WorldView<Paxos>) -> bool {
    view.kernel().adversary != Adversary::Off
}

/// What the scheduler holds back now, or else what it held back last.
fn held_back(view: &WorldView<Paxos>, holds: &[Span]) -> Table {
    let since =
        |from_us: u64, to_us: u64| duration_text(to_us.saturating_sub(from_us) / 1_000 * 1_000);
    let row = |(flight, chip): (&Flight, Chip)| {
        Row::new(format!("{} → {}", view.name(flight.from), view.name(flight.to)))
            .cell(chip)
            .note(format!("held for {}", since(flight.planned_us, view.now_us())))
            .highlight_if(true)
    };
    let mut rows: Vec<Row> = held_messages(view).into_iter().map(row).collect();
    if rows.is_empty()
        && let Some(Span { from_us, to_us: Some(to_us), chip, .. }) = holds.last()
    {
        let note = format!("released after {}", since(*from_us, *to_us));
        rows.push(Row::new("Last held").cell(chip.clone()).note(note));
    }
    Table::new("Scheduler", "holds back messages that would choose a value")
        .rows(rows)
        .placeholder("It has not held back a message yet.")
}

pub(super) fn diagram(view: &WorldView<Paxos>, past: &Past) -> Diagram {
    let lane = |id| Lane::of(view, id).spans(past.spans(PHASE, id));
    let holds = has_adversary(view).then(|| past.spans(HELD.0, HELD.1));
    Diagram::new(Arrangement::Ring)
        .link(view.servers(), view.servers())
        .looks(view.servers().filter_map(|id| look(view, id)))
        .panel(acceptors(view))
        .panel(holds.as_ref().map_or_else(|| replies(view, past), |holds| held_back(view, holds)))
        .panel(
            Lanes::new("Ballots", "phase 1, then phase 2; colour is the ballot")
                .lanes(view.servers().map(lane))
                .lanes(holds.map(|holds| Lane::new("held").spans(holds))),
        )
        .legend([
            Chip::held("accepted, or proposed"),
            Chip::settled("chosen: accepted by a majority"),
            Chip::pending("held back"),
        ])
        .window(40)
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::{diagram_at, rows};

    #[test]
    fn a_proposer_hears_of_two_values_and_the_highest_ballot_wins() {
        let diagram = diagram_at(include_str!("scenarios/chosen-again.hb"), 361);
        let replies = rows(&diagram, "Replies");
        assert!(replies.iter().any(|row| row.ends_with("Promise(1, X)")), "{replies:?}");
        let winner = "Promise(2, Y) | ← the highest ballot wins";
        assert!(replies.iter().any(|row| row.ends_with(winner)), "{replies:?}");
    }

    #[test]
    fn the_scheduler_holds_back_the_accept_that_would_choose_a_value() {
        let diagram = diagram_at(include_str!("scenarios/nobody-can-decide.hb"), 1_200);
        let held = rows(&diagram, "Scheduler");
        assert!(!held.is_empty() && held.iter().all(|row| row.contains("Accept(")), "{held:?}");
    }
}
