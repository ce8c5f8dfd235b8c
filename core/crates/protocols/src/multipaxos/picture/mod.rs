//! The diagrams of Multi-Paxos: each server's slots, the quorum sizes, and the leases over time.
//! Each ballot has its own colour.

mod leases;
mod quorums;
mod slots;

use super::{Message, MultiPaxos, Node, Server};
use crate::common::pictures::log_strips::{self, Tail};
use crate::kit::*;
use alloc::format;

/// The label of an empty slot that has later slots after it.
const GAP: &str = "gap";

type View<'a> = WorldView<'a, MultiPaxos>;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn tail(view: &View, id: NodeId) -> Option<Tail> {
    let server = server(view, id)?;
    Some(Tail::new(server.log.last(), |index| {
        let slot = server.log.get(index)?;
        let (fill, (ballot, value)) = match (&slot.chosen, &slot.accepted) {
            (Some(chosen), _) => (Fill::Settled, chosen),
            (None, Some(accepted)) if slot.write <= server.durable => (Fill::Held, accepted),
            (None, Some(accepted)) => (Fill::Pending, accepted),
            (None, None) => return Some(Chip::pending(GAP)),
        };
        Some(Chip::new(fill, value.short()).colour(ballot.0))
    }))
}

fn slots_text(first: u64, count: usize) -> String {
    match count as u64 {
        ..=1 => format!("slot {first}"),
        count => format!("slots {first}–{}", first + count - 1),
    }
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::Prepare(ballot, _) => format!("Prepare({})", ballot.0),
        Message::Promise(_, votes) => match &**votes {
            [] => "Promise".to_string(),
            [vote] => format!("Promise(slot {})", vote.slot),
            votes => format!("Promise({} slots)", votes.len()),
        },
        Message::Accept(it) => format!("Accept({})", slots_text(it.first, it.values.len())),
        Message::Accepted(..) => "Accepted".to_string(),
        Message::Nack(_, promised) => format!("Nack({})", promised.0),
        Message::Chosen(first, values) => format!("Chosen({})", slots_text(*first, values.len())),
        _ => return None,
    };
    Some(Chip::outlined(text).colour(message.epoch()))
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    log_strips::observe(history, id, events, tail(view, id));
    if view.config().by_lease {
        leases::observe(view, id, history);
    }
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let names: &[&str] = if view.config().by_lease {
        &["leases", "slots", "quorums"]
    } else {
        &["slots", "quorums"]
    };
    let diagram = match past.chosen_figure(names, names[0]) {
        "leases" => Diagram::of(leases::figure(view, past)).legend([
            Chip::held("a leader counts on it"),
            Chip::outlined("an acceptor has granted it"),
        ]),
        "quorums" => Diagram::of(quorums::figure(view)),
        _ => Diagram::of(slots::figure(view, past)).legend([
            Chip::settled("chosen"),
            Chip::held("accepted"),
            Chip::pending("empty, or not on disk"),
        ]),
    };
    diagram.figures(names).link(view.servers(), view.servers()).window(70)
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::diagram_at;
    use happens_before_sim::diagram::Panel;

    #[test]
    fn a_slot_whose_accept_was_lost_is_a_gap() {
        let figure = diagram_at(include_str!("../scenarios/gap.hb"), 439).figure;
        let text = |name| &*figure.part(name).unwrap().chip.text;
        assert_eq!(["n1-1", "n1-2", "n1-3"].map(text), ["x = 1", "y = 2", "z = 3"]);
        assert_eq!(["n2-1", "n2-2", "n2-3"].map(text), ["x = 1", "gap", "z = 3"]);
        assert!(figure.parts.iter().any(|it| it.node == Some(0) && it.subtitle.ends_with("to 1")));
        assert_eq!(figure.part("quorum").unwrap().title, "Phase 2, slot 2");
        assert_eq!(figure.inside("quorum").iter().filter(|it| it.chip.colour > 0).count(), 1);
        assert_eq!(figure.notes[0].at, "n2-2");
    }

    #[test]
    fn a_slow_leader_counts_on_its_lease_after_the_grants_have_ended() {
        let diagram = diagram_at(include_str!("../scenarios/slow-lease.hb"), 1_130);
        let Some(Panel::Lanes(history)) = diagram.panels.last() else { panic!("no lanes") };
        let end_us = |lane: usize| history.lanes[lane].spans.last().and_then(|bar| bar.to_us);
        assert!(end_us(0) > Some(1_130_000));
        assert!(history.lanes[2].spans[0].to_us.is_some_and(|to_us| to_us < 1_045_000));
        assert_eq!(diagram.figure.notes[0].title, "n1 still counts on its lease");
    }
}
