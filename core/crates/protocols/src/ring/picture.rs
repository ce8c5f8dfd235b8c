//! The picture: a directed ring whose links show the latest ID that was sent along them. Colour is
//! the node that an ID belongs to.

use super::declare::{Event, Invariant, Kind, Message, State};
use super::member::Member;
use super::{Node, RingElection};
use crate::common::election::picture::{colour, is_rival, legend, notes, role};
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, RingElection>;

/// The tokens that a node has sent, each labelled with its receiver's name.
const SENT: &str = "sent";
/// The ID that a node has last discarded, until it learns who leads.
const DISCARDED: &str = "discarded";
/// In a larger ring, only the legend explains the nodes' roles.
const LABELLED_MAX: u16 = 6;

fn member<'a>(view: &'a View, node: NodeId) -> Option<&'a Member> {
    view.process(node).map(|Node::Member(member)| member)
}

fn successor(view: &View, node: NodeId) -> NodeId {
    NodeId((node.0 + 1) % view.kernel().servers)
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let (chip, token) = match message {
        Message::Election(token) => (Chip::outlined(format!("ID {}", token.id)), token),
        Message::Elected(token) => (Chip::held(format!("{} won", token.id)), token),
        Message::Ack(_) => return None,
    };
    Some(chip.colour(colour(token.origin)))
}

pub(super) fn observe(view: &View, node: NodeId, events: &[TraceEvent], history: &mut History) {
    if events.iter().any(|event| event.what == TraceEventKind::Send) {
        let own = view.flights().filter(|(it, _)| it.from == node && it.sent_us == view.now_us());
        let tokens = own.filter_map(|(flight, message)| Some((flight, label(message)?)));
        if let Some((flight, chip)) = tokens.max_by_key(|(flight, _)| flight.face.send) {
            history.point(SENT, node, chip, [Chip::plain(server_name(flight.to))]);
        }
    }
    let received = events.iter().find_map(|event| history.received(event)).cloned();
    for event in events {
        match Event::of(event) {
            Some(Event::Discard) => history.state(DISCARDED, node, received.clone()),
            Some(Event::Follow) => history.state(DISCARDED, node, None),
            _ => {}
        }
    }
}

/// A node, and beside it the ID that it has discarded.
fn station(view: &View, past: &Past, node: NodeId, leaders: &[NodeId]) -> Part {
    let id = view.config_of(node).id_of(node, view.kernel().servers);
    let otherwise = match member(view, node).map(|member| member.state) {
        Some(State::Candidate) => Chip::pending("candidate").colour(colour(node)),
        Some(State::Beaten) => Chip::outlined("cannot win"),
        Some(_) => Chip::outlined("idle"),
        None => Chip::outlined(""),
    };
    let role = role(node, member(view, node).and_then(|member| member.leader), otherwise);
    let chip = Chip::new(role.fill, format!("ID {id}")).colour(role.colour);
    let chip = chip.wrong_if(is_rival(view.violations(), leaders, node));
    let circle = match view.kernel().servers {
        ..=LABELLED_MAX => Part::node(node, chip).large().title(role.text).as_wide_as("cannot win"),
        _ => Part::node(node, chip),
    };
    let discarded = past.state(DISCARDED, node).filter(|_| member(view, node).is_some());
    let cell = |chip| Part::cell(chip).named(discard_name(node)).small().struck_if(true);
    Part::column().with(circle).with_all(discarded.map(cell))
}

fn discard_name(node: NodeId) -> String {
    format!("discarded-{}", server_name(node))
}

/// The link to a node's successor and, if it has skipped that one, to the node that it uses now.
fn links(view: &View, past: &Past, node: NodeId) -> Vec<Connector> {
    let next = successor(view, node);
    let link = |to: NodeId, chip: Chip| {
        let name = format!("{}-{}", server_name(node), server_name(to));
        let is_busy = view.flights().any(|(flight, message)| {
            (flight.from, flight.to) == (node, to) && !matches!(message, Message::Ack(_))
        });
        Connector::new(node, to, chip).named(name).carries(node, to).bold_if(is_busy)
    };
    let Some(Point { dot, labels, .. }) = past.points(SENT, node).pop() else {
        return alloc::vec![link(next, Chip::outlined(""))];
    };
    match view.servers().find(|&to| server_name(to) == labels[0].text) {
        Some(to) if to != next => alloc::vec![link(to, dot), link(next, Chip::faulty("skipped"))],
        _ => alloc::vec![link(next, dot)],
    }
}

/// Explains the latest discard, or the win that has ended the election.
fn outcome(view: &View, past: &Past, leaders: &[NodeId]) -> Option<Note> {
    if let &[leader] = leaders {
        let title = format!("ID {} came back", member(view, leader)?.id);
        return Some(Note::new(leader, title, format!("{} wins.", server_name(leader))));
    }
    let discard = |node| {
        let span = past.spans(DISCARDED, node).pop().filter(|span| span.to_us.is_none())?;
        Some((span, node, member(view, node)?.id))
    };
    let discards = view.servers().filter_map(discard).filter(|_| leaders.is_empty());
    let (span, node, own) = discards.max_by_key(|(span, ..)| span.from_us)?;
    let theirs = span.chip.text.trim_start_matches("ID ");
    Some(match theirs == own.to_string() {
        true => Note::new(discard_name(node), "A tie: discarded", "The higher address wins."),
        false => Note::new(discard_name(node), format!("{theirs} < {own}: discarded"), ""),
    })
}

fn violation(view: &View, check: Invariant, title: &str) -> Option<Note> {
    let found = view.violations().iter().find(|it| it.check == check.index())?;
    Some(Note::new(*found.nodes.first()?, title, &found.statement).wrong_if(true))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let leads = |&node: &NodeId| member(view, node).is_some_and(|it| it.leader == Some(node));
    let leaders: Vec<NodeId> = view.servers().filter(leads).collect();
    let count = view.checker().referee.sent[usize::from(Kind::Election.index())];
    let ring = Part::ring()
        .named("ring")
        .title(format!("{count} Election message{}", if count == 1 { "" } else { "s" }))
        .spaced_for("82 won")
        .keep_order()
        .with_all(view.servers().map(|node| station(view, past, node, &leaders)));
    let figure = Figure::new("ring", ring)
        .arrows(view.servers().flat_map(|node| links(view, past, node)))
        .notes(notes(view.violations(), &leaders))
        .notes(violation(view, Invariant::OneLap, "Nobody removes this ID"))
        .notes(violation(view, Invariant::SmallerStops, "A smaller ID got through"))
        .notes(outcome(view, past, &leaders))
        .quiet([Kind::Ack.index()])
        .linger(0);
    let diagram = Diagram::of(figure).legend(legend());
    view.servers().fold(diagram, |diagram, node| diagram.link([node], [successor(view, node)]))
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::diagram_at;

    #[test]
    fn a_smaller_id_is_struck_out_and_the_larger_one_travels_on() {
        let figure = diagram_at(include_str!("scenarios/ring-election.hb"), 170).figure;
        let labels: Vec<_> = figure.arrows.iter().map(|it| &*it.label.text).collect();
        assert_eq!(labels, ["ID 61", "", "", "ID 42", "ID 42"]);
        let discarded = figure.part("discarded-n1").unwrap();
        assert_eq!((&*discarded.chip.text, discarded.is_struck), ("ID 42", true));
        assert_eq!(figure.notes[0].title, "42 < 61: discarded");
    }

    #[test]
    fn a_partition_closes_a_smaller_ring() {
        let figure = diagram_at(include_str!("scenarios/ring-cut.hb"), 1_150).figure;
        assert!(figure.notes[0].is_wrong && figure.notes[0].title == "Split brain");
        let figure = diagram_at(include_str!("scenarios/ring-cut.hb"), 450).figure;
        assert!(figure.arrows.iter().any(|it| it.name == "n2-n1" && it.label.text == "ID 61"));
    }
}
