//! The figure `round`: what each acceptor has promised and accepted, and how the replies to the
//! latest Prepare decide what its proposer may propose.

use super::super::Rule;
use super::super::declare::Invariant;
use super::super::message::{Ballot, Kind};
use super::{LATEST, PROPOSAL, REPLY, View, ballots, pair, server};
use crate::common::pictures::operations;
use crate::common::pictures::violations::is_violated;
use crate::kit::figure::{Connector, Direction, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// The name of the cell with what a server has accepted, such as `n2-accepted`.
fn accepted_name(view: &View, id: NodeId) -> String {
    format!("{}-accepted", view.name(id))
}

/// What a server has accepted: solid if it is the chosen value, and red if it contradicts that.
fn accepted(view: &View, id: NodeId) -> Option<Chip> {
    let accepted = server(view, id)?.accepted.as_ref()?;
    let since = view.checker().chosen().filter(|(first, _)| *first <= accepted.0);
    let is_chosen = since.is_some_and(|(_, value)| *value == accepted.1);
    let is_wrong = since.is_some() && !is_chosen && !view.violations().is_empty();
    let chip = Chip::new(if is_chosen { Fill::Settled } else { Fill::Held }, pair(accepted));
    Some(chip.colour(accepted.0.0).wrong_if(is_wrong))
}

fn acceptor(view: &View, id: NodeId) -> Part {
    let frame = Part::frame("Acceptor").of(id).direction(Direction::Row);
    let Some(server) = server(view, id) else { return frame };
    let promised = match server.promised {
        Ballot::NONE => Chip::outlined("none"),
        Ballot(ballot) => Chip::outlined(ballot).colour(ballot),
    };
    let accepted = accepted(view, id).unwrap_or_else(|| Chip::outlined("none"));
    frame
        .with(
            Part::cell(promised).subtitle("promised").named(format!("{}-promised", view.name(id))),
        )
        .with(Part::cell(accepted).subtitle("accepted").named(accepted_name(view, id)))
}

/// Puts the first server above the others, so that most messages travel in a straight line.
fn servers(view: &View) -> Part {
    let others = view.servers().skip(1).map(|id| acceptor(view, id));
    Part::column()
        .spaced_for("Accept(1, X)")
        .with_all(view.servers().take(1).map(|id| acceptor(view, id)))
        .with(Part::row().spaced_for("Accept").with_all(others))
}

/// The value in a label such as `(2, Y)` or `Accept(2, Y)`.
fn value_of(label: &Chip) -> Option<&str> {
    label.text.split_once(", ")?.1.strip_suffix(')')
}

/// The proposer's view of the latest ballot, with an arrow from the reply that sets its value.
fn proposer(view: &View, past: &Past) -> (Part, Option<Connector>) {
    let frame = Part::area("Proposer").named("proposer");
    let Some(latest) = past.state(LATEST.0, LATEST.1) else {
        return (frame.subtitle("No ballot has begun yet."), None);
    };
    let name = |id| format!("{}-reply", view.name(id));
    let replies = || view.servers().filter_map(|id| Some((id, past.state(REPLY, id)?)));
    let proposal = past.state(PROPOSAL.0, PROPOSAL.1);
    let highest = replies().filter(|(_, it)| it.colour > 0).max_by_key(|(_, it)| it.colour);
    let reported = highest.as_ref().and_then(|(_, it)| value_of(it));
    let rules = view.config().rules;
    let is_ignored = !(rules.is_on(Rule::TakeOver) && rules.is_on(Rule::HighestBallot))
        && reported.zip(proposal.as_ref().and_then(value_of)).is_some_and(|(a, b)| a != b);
    let duty = match reported {
        _ if proposal.is_none() => "waits for promises".to_string(),
        Some(value) if is_ignored => format!("fails to adopt {value}"),
        Some(value) => format!("must adopt {value}"),
        None => "its own value".to_string(),
    };
    let highest = highest.map(|(id, _)| id).filter(|_| proposal.is_some());
    let reply = |id| {
        let chip = past.state(REPLY, id).unwrap_or_else(|| Chip::pending("?"));
        Part::cell(chip).title(view.name(id)).named(name(id)).marked_if(highest == Some(id))
    };
    let needed = view.config().quorum(view.kernel().servers);
    let promises = Part::row().with_all(view.servers().map(reply));
    let label = match highest {
        Some(_) if is_ignored => "ignored",
        Some(_) => "highest ballot wins",
        None => "free to choose",
    };
    let arrow = proposal.as_ref().map(|_| {
        Connector::new(highest.map_or("promises".into(), name), "proposal", Chip::plain(label))
    });
    let proposal = proposal.unwrap_or_else(|| Chip::pending("Accept(?)"));
    let proposal = Part::cell(proposal.wrong_if(is_ignored));
    let frame = frame
        .title(format!("Proposer of ballot {}", latest.colour))
        .subtitle(latest.text)
        .with(
            Part::text(format!("Promises: {} of the {needed} needed", replies().count()))
                .optional(),
        )
        .with(promises.named("promises"))
        .with(proposal.subtitle(duty).named("proposal").large());
    (frame, arrow)
}

/// Says which value is chosen, or what has gone wrong.
fn note(view: &View) -> Option<Note> {
    let broken = view.violations().last().filter(|it| it.check == Invariant::Promises.index());
    if let Some(&id) = broken.and_then(|it| it.nodes.first()) {
        return Some(Note::new(id, "A promise is broken", "").wrong_if(true));
    }
    let (_, value) = view.checker().chosen()?;
    let find = |is_it: fn(&Chip) -> bool| {
        let id =
            view.servers().filter(|&id| accepted(view, id).is_some_and(|it| is_it(&it))).last();
        id.map(|id| accepted_name(view, id))
    };
    if let Some(cell) = find(|chip| chip.is_wrong) {
        let is_second = is_violated(view, Invariant::Agreement);
        let title = if is_second { "Two values are chosen" } else { "A conflicting value" };
        let text = format!("{} was already chosen.", value.text);
        return Some(Note::new(cell, title, text).wrong_if(true));
    }
    let cell = find(|chip| chip.fill == Fill::Settled)?;
    Some(Note::new(cell, format!("{} is chosen", value.text), ""))
}

/// The clients and the acceptors, beside a part that explains their state.
pub(super) fn acceptors_beside(view: &View, name: &str, explanation: Part) -> Figure {
    let clients = view.clients().map(|id| operations::client(view, id).small());
    let lead =
        Part::flow().with(Part::across().with_all(clients)).with(servers(view)).with(explanation);
    Figure::new(name, lead).notes(note(view)).quiet([Kind::Chosen.index()]).linger(0)
}

pub(super) fn figure(view: &View, past: &Past) -> Figure {
    let (proposer, arrow) = proposer(view, past);
    acceptors_beside(view, "round", proposer).arrows(arrow).support(ballots::lanes(view, past))
}
