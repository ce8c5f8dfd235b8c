//! The diagrams of Paxos: what each acceptor has promised and accepted, the replies that determine
//! a proposer's value, and the ballots over time. Each ballot has its own colour.
//!
//! This file labels the messages, records the history and chooses the figure. Each submodule draws
//! one figure.

mod adversary;
mod ballots;
mod round;

use super::declare::Event;
use super::message::{Ballot, Kind, Message, Proposal};
use super::{Attempt, Node, Paxos, Server};
use crate::kit::*;
use alloc::format;

const FIGURES: [&str; 3] = ["round", "ballots", "adversary"];

/// What a proposer is doing.
const PHASE: &str = "phase";
/// An acceptor's reply to the latest Prepare.
const REPLY: &str = "reply";
/// The ballot that an acceptor has promised.
const PROMISED: &str = "promised";
/// The latest ballot's Accept, once it has been sent. Recorded under the first server.
const PROPOSAL: (&str, NodeId) = ("proposal", NodeId(0));
/// The latest ballot of any proposer, and the value it wants. Recorded under the first server.
const LATEST: (&str, NodeId) = ("latest", NodeId(0));

type View<'a> = WorldView<'a, Paxos>;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn pair((ballot, value): &Proposal) -> String {
    format!("({}, {})", ballot.0, value.text)
}

/// A promise for a ballot, followed by what the acceptor has accepted.
fn promise(ballot: Ballot, accepted: Option<&Proposal>) -> Chip {
    match accepted {
        Some(proposal) => {
            Chip::held(format!("Promise({}): {}", ballot.0, pair(proposal))).colour(proposal.0.0)
        }
        None => Chip::outlined(format!("Promise({})", ballot.0)),
    }
}

/// Extracts the reported proposal from a promise's label.
fn reported(promise: &Chip) -> Chip {
    match promise.text.split_once(": ") {
        None => Chip::outlined("none"),
        Some((_, pair)) => Chip::held(pair).colour(promise.colour),
    }
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let (text, ballot) = match message {
        Message::Prepare(ballot) => (format!("Prepare({})", ballot.0), ballot),
        Message::Promise(ballot, accepted) => return Some(promise(*ballot, accepted.as_ref())),
        Message::Accept(ballot, value) => (format!("Accept({}, {})", ballot.0, value.text), ballot),
        Message::Accepted(ballot, _) => (format!("Accepted({})", ballot.0), ballot),
        Message::Nack(_, promised) => (format!("Nack({})", promised.0), promised),
        Message::Chosen(ballot, value) => (format!("Chosen({})", value.text), ballot),
        Message::Request(..) | Message::Reply(..) => return None,
    };
    Some(Chip::outlined(text).colour(ballot.0))
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    adversary::observe(view, history);
    let Some(server) = server(view, id) else { return history.state(PHASE, id, None) };
    let was_preparing = history.last_state(PHASE, id).is_some_and(|it| it.fill == Fill::Outlined);
    for event in events {
        let latest = history.last_state(LATEST.0, LATEST.1).map(|prepare| prepare.colour);
        if Event::of(event) == Some(Event::Prepare) {
            let wanted = server.waiting.first().map_or("nothing", |value| &value.text);
            let words = Chip::plain(format!("{} wants {wanted}", view.name(id)));
            history.state(LATEST.0, LATEST.1, Some(words.colour(event.a.into())));
            history.state(PROPOSAL.0, PROPOSAL.1, None);
            view.servers().for_each(|acceptor| history.state(REPLY, acceptor, None));
            history.state(
                REPLY,
                id,
                Some(reported(&promise(server.promised, server.accepted.as_ref()))),
            );
        } else if was_preparing
            && event.sub == Kind::Promise.index()
            && latest == Some(event.a.into())
            && let Some(reply) = history.received(event).map(reported)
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
    let latest = history.last_state(LATEST.0, LATEST.1).map(|prepare| prepare.colour);
    if matches!(&server.attempt, Attempt::Proposing(ballot, _) if Some(ballot.0) == latest) {
        history.state(PROPOSAL.0, PROPOSAL.1, phase.clone());
    }
    history.state(PHASE, id, phase);
    let ballot = server.promised.0;
    let promised = Chip::outlined(format!("promised {ballot}")).colour(ballot);
    history.state(PROMISED, id, (ballot > 0).then_some(promised));
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let usual = if adversary::is_on(view) { "adversary" } else { "round" };
    let figure = match past.chosen_figure(&FIGURES, usual) {
        "adversary" => adversary::figure(view, past),
        "ballots" => ballots::figure(view, past),
        _ => round::figure(view, past),
    };
    Diagram::of(figure)
        .figures(FIGURES)
        .link(view.servers(), view.servers())
        .legend([
            Chip::held("(ballot, value)"),
            Chip::settled("chosen"),
            Chip::pending("not arrived"),
        ])
        .window(30)
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::{diagram_at, texts};

    #[test]
    fn a_proposer_adopts_the_higher_of_two_reported_ballots() {
        let figure = diagram_at(include_str!("scenarios/chosen-again.hb"), 361).figure;
        let text = |name| &*figure.part(name).unwrap().chip.text;
        assert_eq!(
            ["n1-reply", "n2-reply", "proposal"].map(text),
            ["(1, X)", "(2, Y)", "Accept(4, Y)"]
        );
        assert_eq!(figure.part("proposal").unwrap().subtitle, "must adopt Y");
        assert_eq!(figure.part("proposer").unwrap().subtitle, "n1 wants X");
        assert_eq!((&*figure.arrows[0].from, &*figure.arrows[0].to), ("n2-reply", "proposal"));
        assert_eq!(figure.notes[0].title, "Y is chosen");
    }

    #[test]
    fn a_proposer_that_insists_on_its_own_value_ignores_the_highest_ballot() {
        let source = include_str!("scenarios/chosen-again.hb")
            .replace("protocol paxos", "protocol paxos with bug own-value");
        let figure = diagram_at(&source, 361).figure;
        let proposal = figure.part("proposal").unwrap();
        assert_eq!(&*proposal.chip.text, "Accept(4, X)");
        assert_eq!(proposal.subtitle, "fails to adopt Y");
        assert!(proposal.chip.is_wrong);
    }

    #[test]
    fn the_scheduler_holds_back_the_accept_that_would_choose_a_value() {
        let at =
            |time_ms| diagram_at(include_str!("scenarios/nobody-can-decide.hb"), time_ms).figure;
        let figure = at(1_150);
        let ballots = ["Accept(10, X)", "Accept(11, X)", "Accept(13, X)"];
        assert_eq!(texts(&figure, "ballots"), ballots);
        let words = |name| &*figure.part(name).unwrap().subtitle;
        assert_eq!(["accept-10", "outcome-10"].map(words), ["was held back", "outbid by 11"]);
        assert_eq!(["accept-13", "outcome-13"].map(words), ["held back", "undecided"]);
        assert!(at(4_000).inside("ballots").iter().any(|it| it.subtitle == "chosen"));
    }
}
