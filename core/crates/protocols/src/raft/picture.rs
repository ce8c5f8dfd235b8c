//! The votes in Raft's simple figures. The renderer draws the servers and their logs by itself, and
//! takes the votes from the table that it finds in the diagram.

use super::{Event, Kind, Node, Raft, timeouts};
use crate::kit::*;
use alloc::format;

/// The figures that show votes.
const FIGURES: [&str; 3] = ["without-logs", "values-only", timeouts::NAME];
const SERVERS_MAX: usize = 9;
const ELECTIONS_MAX: usize = 2;

/// The node under which the tracks of the whole cluster are kept.
const CLUSTER: NodeId = NodeId(0);
/// The elections after term 1, in which the logs can differ. A dot's colour is the candidate.
const ELECTIONS: &str = "elections";
/// The terms that have had a leader. A dot's colour is the term.
const TERMS_WON: &str = "terms won";
/// A server's answers to candidates, itself included. A dot's colour is the candidate.
const ANSWERS: &str = "answers";

type View<'a> = WorldView<'a, Raft>;

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let Some(Node::Server(server)) = view.process(id) else { return };
    timeouts::observe(view, id, events, history);
    let term = server.current_term;
    let dot = |candidate: NodeId| Chip::default().colour(candidate.0.into());
    for event in events {
        let is_refusal =
            event.what == TraceEventKind::Send && event.sub == Kind::VoteRefused.index();
        let yes = || Chip::held("yes").colour(term);
        let (candidate, answer) = match Event::of(event) {
            Some(Event::Leader) => {
                history.point(TERMS_WON, CLUSTER, Chip::default().colour(term), []);
                continue;
            }
            Some(Event::Election) if term > 1 => {
                history.point(ELECTIONS, CLUSTER, dot(id), []);
                (id, yes())
            }
            Some(Event::Vote) => (event.peer, yes()),
            _ if is_refusal => (event.peer, Chip::outlined("no")),
            _ => continue,
        };
        history.point(ANSWERS, id, dot(candidate), [answer]);
    }
}

/// Whom a follower has voted for in its term, or how many terms it took to elect a leader.
fn note(view: &View, past: &Past, id: NodeId) -> Option<String> {
    let Node::Server(server) = view.process(id)? else { return None };
    if !server.leads() {
        let candidate = server.voted_for?;
        let name = if candidate == id { "itself".into() } else { view.name(candidate) };
        return Some(format!("voted for {name}"));
    }
    let won = past.points(TERMS_WON, CLUSTER).into_iter().map(|it| it.dot.colour);
    let previous = won.filter(|term| *term < server.current_term).max().unwrap_or(0);
    Some(format!("won on try {}", server.current_term - previous))
}

/// A row for each server, and a column for the last election of each of the latest candidates.
fn votes(view: &View, past: &Past) -> Table {
    let mut elections: Vec<Point> = Vec::new();
    for election in past.points(ELECTIONS, CLUSTER).into_iter().rev() {
        if elections.len() < ELECTIONS_MAX && elections.iter().all(|it| it.dot != election.dot) {
            elections.insert(0, election);
        }
    }
    let row = |id| {
        let answers = past.points(ANSWERS, id);
        let answer = |election: &Point| {
            let is_answer = |it: &&Point| it.dot == election.dot && it.time_us >= election.time_us;
            answers.iter().rfind(is_answer).map_or_default(|it| it.labels[0].clone())
        };
        Row::new(view.name(id))
            .cells(elections.iter().map(answer))
            .note(note(view, past, id).unwrap_or_default())
    };
    Table::new("Votes", "")
        .columns(elections.iter().map(|it| view.name(NodeId(it.dot.colour as u16))))
        .rows(view.servers().map(row))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    match past.chosen_figure(&FIGURES, "") {
        _ if view.servers().count() > SERVERS_MAX => Diagram::default(),
        "" => Diagram::default(),
        timeouts::NAME => timeouts::diagram(view, past),
        _ => Diagram::default().panel(votes(view, past)),
    }
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::{diagram_at, texts};
    use crate::kit::*;
    use alloc::format;

    #[test]
    fn a_split_vote_shows_who_voted_for_whom_and_how_many_tries_it_took() {
        let text = format!("# figure: without-logs\n{}", include_str!("scenarios/split-vote.hb"));
        let words = |time_ms, node| {
            diagram_at(&text, time_ms).figure.part_of(NodeId(node)).unwrap().subtitle.clone()
        };
        assert_eq!([words(215, 4), words(215, 3)], ["voted for n4", "2 of 3 votes"]);
        assert_eq!(words(1_200, 1), "won on try 4");
    }

    #[test]
    fn the_logs_show_an_entry_on_its_way() {
        let text = "# figure: values-only\nprotocol raft\nnodes 3\nlatency 20ms\nclient c1 at n1\n\
            drop n1->n3 append #1\nat 10ms timeout n1\nat 80ms c1 put x 1\n";
        let fates = |time_ms| {
            let parts = diagram_at(text, time_ms).figure.parts.into_iter().map(|it| it.subtitle);
            parts.filter(|it| it == "sent" || it == "lost").collect::<Vec<_>>()
        };
        assert_eq!(fates(105), ["sent", "sent"]);
        assert_eq!(fates(125), ["lost"]);
    }

    #[test]
    fn the_logs_show_the_votes_for_a_candidate_that_lacks_a_committed_entry() {
        let figure = |bug: &str| {
            let text = format!(
                "# figure: values-only\nprotocol raft{bug}\nnodes 3\nlatency 20ms\nclient c1 at n1\n\
                at 10ms timeout n1\nat 150ms partition n1 n2 c1 | n3\nat 160ms c1 put x 1\n\
                at 240ms crash n1\nat 242ms heal\nat 245ms timeout n3\n"
            );
            diagram_at(&text, 300).figure
        };
        let (buggy, fixed) = (figure(" with bug vote-for-anyone"), figure(""));
        assert!(texts(&buggy, "logs").ends_with(&["x = 1", "yes", "missing", "yes"]));
        assert!(texts(&fixed, "logs").ends_with(&["x = 1", "no", "yes"]));
        let copy = fixed.parts.iter().rfind(|it| it.chip.text == "x = 1").unwrap();
        assert_eq!(copy.chip.fill, Fill::Settled);
    }
}
