//! The picture: the nodes with the challenges and answers between them, or who has led over time.
//! Colour is the node that leads or wants to.

use super::declare::{Invariant, Kind, Message, State};
use super::member::Member;
use super::{Bully, Node};
use crate::common::election::picture::{colour, is_rival, legend, notes, role};
use crate::common::pictures::violations::violation_of;
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, Bully>;

/// The track that holds each node's role.
const ROLE: &str = "role";
/// The nodes that have answered a node's present election.
const ANSWERS: &str = "answers";
const ANSWERS_MAX: usize = 4;
const FIGURES: [&str; 2] = ["ranks", "timeline"];

fn member<'a>(view: &'a View, node: NodeId) -> Option<&'a Member> {
    view.process(node).map(|Node::Member(member)| member)
}

fn role_of(view: &View, node: NodeId) -> Option<Chip> {
    let member = member(view, node)?;
    let otherwise = match member.state {
        State::Candidate => Chip::pending("candidate").colour(colour(node)),
        State::Waiting => Chip::outlined("gave way"),
        _ => Chip::outlined("no leader"),
    };
    Some(role(node, member.leader, otherwise))
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    match message {
        Message::Election => Some(Chip::pending("Election")),
        Message::Answer => Some(Chip::outlined("Answer")),
        Message::Coordinator => Some(Chip::settled("Coordinator")),
        Message::Heartbeat => None,
    }
}

pub(super) fn observe(view: &View, node: NodeId, events: &[TraceEvent], history: &mut History) {
    // An election is too brief for labels, and a follower only needs its leader's name.
    let shortened = |chip: Chip| match chip.fill {
        Fill::Settled => chip,
        Fill::Held => Chip::held(chip.text.trim_start_matches("follows ")).colour(chip.colour),
        fill => Chip::new(fill, "").colour(chip.colour),
    };
    history.state(ROLE, node, role_of(view, node).map(shortened));
    let has_given_way = member(view, node).is_some_and(|it| it.state == State::Waiting);
    let is_answer =
        |it: &&TraceEvent| (it.what, it.sub) == (TraceEventKind::Receive, Kind::Answer.index());
    let known = history.last_state(ANSWERS, node).into_iter().flat_map(|it| it.text.split(", "));
    let mut names: Vec<String> = known.map(String::from).collect();
    for name in events.iter().filter(is_answer).map(|it| server_name(it.peer)) {
        if !names.contains(&name) && names.len() < ANSWERS_MAX {
            names.push(name);
        }
    }
    history.state(
        ANSWERS,
        node,
        (has_given_way && !names.is_empty()).then(|| Chip::plain(names.join(", "))),
    );
}

fn rank(view: &View, past: &Past, node: NodeId, leaders: &[NodeId]) -> Part {
    let role = role_of(view, node).unwrap_or(Chip::outlined(""));
    let role = role.wrong_if(is_rival(view.violations(), leaders, node));
    let chip = Chip::new(role.fill, format!("ID {}", node.0 + 1)).colour(role.colour);
    let answers = past.state(ANSWERS, node).map_or_default(|it| format!("to {}", it.text));
    let circle = Part::node(node, chip.wrong_if(role.is_wrong));
    circle.title(role.text).subtitle(answers).as_wide_as("follows n5")
}

/// The nodes in a circle, or in one for each side of a partition.
fn ranks(view: &View, past: &Past, leaders: &[NodeId]) -> Part {
    let side_of = |node: NodeId| view.kernel().links.groups.get(node.index());
    let side = |first| view.servers().filter(move |&node| side_of(node) == side_of(first));
    let circle = |first| {
        let nodes = side(first).map(|node| rank(view, past, node, leaders));
        Part::ring().spaced_for("Election").with_all(nodes)
    };
    let firsts = view.servers().filter(|&node| side(node).next() == Some(node));
    Part::flow().with_all(firsts.map(circle))
}

/// The highest node is at the top.
fn lanes(view: &View, past: &Past) -> Lanes {
    let lane = |place| Lane::of(view, NodeId(place)).spans(past.spans(ROLE, NodeId(place)));
    Lanes::new("Who leads", "").lanes((0..view.kernel().servers).rev().map(lane))
}

fn cost(view: &View) -> String {
    let [elections, answers, announcements, _] = view.checker().referee.sent;
    let count = elections + answers + announcements;
    format!("Messages: {count}, plus heartbeats")
}

/// Says what the election is waiting for, or why its winner has won.
fn progress(view: &View, leaders: &[NodeId]) -> Option<Note> {
    let servers = view.kernel().servers;
    let above = |node: NodeId| view.list((node.0 + 1..servers).map(NodeId));
    let highest_in = |state| {
        view.servers().filter(|&node| member(view, node).is_some_and(|it| it.state == state)).last()
    };
    match (leaders, highest_in(State::Candidate), highest_in(State::Waiting)) {
        (&[leader], ..) if leader.0 + 1 < servers => {
            Some(Note::new(leader, "Highest to answer", format!("Silent: {}.", above(leader))))
        }
        ([], Some(node), _) => Some(Note::new(node, "Anyone higher?", "Silence means it wins.")),
        ([], None, Some(node)) => {
            Some(Note::new(node, "Waits for a winner", "No candidate is left."))
        }
        _ => None,
    }
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let leads = |&node: &NodeId| member(view, node).is_some_and(|it| it.leader == Some(node));
    let leaders: Vec<NodeId> = view.servers().filter(leads).collect();
    let figure = match past.chosen_figure(&FIGURES, "ranks") {
        "timeline" => {
            Figure::new("timeline", lanes(view, past).messages([Kind::Coordinator.index()]))
        }
        _ => {
            let cost = Part::text(cost(view)).named("cost");
            Figure::new("ranks", Part::column().with(ranks(view, past, &leaders)).with(cost))
        }
    };
    let storm = violation_of(view, Invariant::OneElection);
    let storm =
        storm.and_then(|it| Some(Note::new(*it.nodes.first()?, "Election storm", &it.statement)));
    let figure = figure
        .notes(notes(view.violations(), &leaders))
        .notes(storm.map(|note| note.wrong_if(true)))
        .notes(progress(view, &leaders).filter(|_| view.violations().is_empty()))
        .quiet([Kind::Heartbeat.index()])
        .linger(0);
    Diagram::of(figure).figures(FIGURES).link(view.servers(), view.servers()).legend(legend())
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::diagram_at;
    use crate::kit::*;

    #[test]
    fn a_node_gives_way_to_the_higher_nodes_that_answer() {
        let figure = diagram_at(include_str!("scenarios/bully-election.hb"), 260).figure;
        let lowest = figure.part_of(NodeId(0)).unwrap();
        assert_eq!((&*lowest.title, &*lowest.subtitle), ("gave way", "to n2, n3, n4"));
    }

    #[test]
    fn each_side_of_a_partition_has_a_leader_in_its_own_colour() {
        let figure = diagram_at(include_str!("scenarios/bully-split-brain.hb"), 1_000).figure;
        let nodes = [0, 1, 2, 3, 4].map(|place| figure.part_of(NodeId(place)).unwrap());
        let roles = nodes.map(|it| &*it.title);
        assert_eq!(roles, ["follows n3", "follows n3", "leader", "follows n5", "leader"]);
        assert_eq!(nodes.map(|it| it.chip.colour), [3, 3, 3, 5, 5]);
        assert_eq!((&*figure.notes[0].title, figure.notes[0].is_wrong), ("Split brain", true));
    }
}
