//! The figure `timeouts`: each server's first election timeout as a bar, beside what has become of its
//! vote. Bars of about the same length give several candidates.

use super::{Node, Raft, Timer};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::format;

pub(super) const NAME: &str = "timeouts";
/// How long the first timeout after each start is.
const TIMEOUT: &str = "timeout";
/// A full bar is at least this many times the shortest possible timeout.
const SCALE: u64 = 4;
const VOTE_WIDTH: &str = "candidate: 2 votes";

type View<'a> = WorldView<'a, Raft>;

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    if events.iter().any(|it| it.what == TraceEventKind::Boot)
        && let Some(due_us) = view.due_us(id, Timer::Election)
    {
        history.sample(TIMEOUT, id, due_us.saturating_sub(view.now_us()) as i64);
    }
}

/// A candidate and its voters have the same colour.
fn vote(view: &View, id: NodeId) -> Chip {
    let Some(Node::Server(server)) = view.process(id) else { return Chip::plain("") };
    let Some(candidate) = server.voted_for else { return Chip::outlined("no vote yet") };
    let chip = match server.votes().map(|it| it.have) {
        _ if server.leads() => Chip::settled(format!("leader of term {}", server.current_term)),
        Some(1) => Chip::pending("candidate: 1 vote"),
        Some(votes) => Chip::pending(format!("candidate: {votes} votes")),
        None if candidate == id => Chip::held("voted for itself"),
        None => Chip::held(format!("voted for {}", view.name(candidate))),
    };
    chip.colour(u64::from(candidate.0) + 1)
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let timeout_us = |id| past.samples(TIMEOUT, id).first().map_or(0, |it| it.1 as u64);
    let (shortest_us, longest_us) = view.config().election_us;
    // A wider range then makes bars longer, and none shorter.
    let whole_us = longest_us.max(SCALE * shortest_us);
    let headings = ["First timeout", "Vote"].map(Part::heading);
    let row = |grid: Part, id| {
        let length = Chip::settled(format!("{} ms", timeout_us(id) / 1_000));
        let bar = Part::meter(length, timeout_us(id), whole_us).small();
        let vote = Part::cell(vote(view, id)).small().as_wide_as(VOTE_WIDTH);
        grid.lane(Part::cell(Chip::outlined("")).of(id).small(), [bar, vote])
    };
    let lead = view.servers().fold(Part::grid(3).lane(Part::column(), headings), row);
    Diagram::of(Figure::new(NAME, lead)).without_messages()
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::diagram_at;
    use alloc::format;

    #[test]
    fn the_shortest_timeouts_make_the_candidates() {
        let text = format!("# figure: timeouts\n{}", include_str!("scenarios/split-vote.hb"));
        let parts = diagram_at(&text, 215).figure.parts;
        let texts = parts.iter().map(|it| &*it.chip.text).filter(|it| !it.is_empty());
        assert_eq!(
            texts.collect::<alloc::vec::Vec<_>>(),
            [
                "165 ms",
                "candidate: 1 vote",
                "176 ms",
                "voted for n3",
                "150 ms",
                "candidate: 2 votes",
                "152 ms",
                "candidate: 2 votes",
                "194 ms",
                "voted for n4"
            ]
        );
    }
}
