//! The picture: each server's slots, the quorums of both phases, the clients' history and, with
//! lease reads, the leases over time. Colour is the ballot.

use super::{Message, MultiPaxos, Node, Role, Server};
use crate::common::pictures::log_table::{self, LogRow, LogTable, ShownLog};
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// The lease that a leader counts on, and the one that an acceptor has granted. A note's text is
/// the virtual time at which the lease ends, because no event marks that moment.
const LEASES: [&str; 2] = [HELD, "lease granted"];
const HELD: &str = "lease held";

fn server<'a>(view: &'a WorldView<MultiPaxos>, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

impl ShownLog for Server {
    fn end(&self) -> u64 {
        self.log.last()
    }

    fn commit(&self) -> u64 {
        self.applied
    }

    fn chip(&self, index: u64) -> Option<Chip> {
        let slot = self.log.get(index)?;
        let (fill, (ballot, value)) = match (&slot.chosen, &slot.accepted) {
            (Some(chosen), _) => (Fill::Settled, chosen),
            (None, Some(accepted)) if slot.write <= self.durable => (Fill::Held, accepted),
            (None, Some(accepted)) => (Fill::Pending, accepted),
            (None, None) => return Some(Chip::plain("gap")),
        };
        Some(Chip::new(fill, value.short()).colour(ballot.0))
    }
}

fn slots_text(first: u64, count: usize) -> String {
    match count as u64 {
        ..=1 => format!("slot {first}"),
        count => format!("slots {first} to {}", first + count - 1),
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

/// The ballot of a leader's lease, and when it ends by the leader's own clock.
fn held_lease(view: &WorldView<MultiPaxos>, server: &Server) -> Option<(u64, u64)> {
    let Role::Leader(leading) = &server.role else { return None };
    // It lasts while every phase-1 quorum has a member whose grant has not run out.
    let promises = view.config().quorums(view.kernel().servers).0;
    let mut ends_us = leading.leases_us.clone();
    ends_us.order();
    Some((leading.ballot.0, *ends_us.get(usize::from(promises).checked_sub(1)?)?))
}

pub(super) fn observe(
    view: &WorldView<MultiPaxos>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let server = server(view, id);
    log_table::observe(history, id, events, server);
    if !view.config().by_lease {
        return;
    }
    let held = server.and_then(|server| held_lease(view, server));
    let granted = server.filter(|_| held.is_none()).map(|it| (it.lease.1.0, it.lease.0));
    let clock = &view.kernel().node(id).clock;
    for (track, lease) in LEASES.into_iter().zip([held, granted]) {
        let lasting = lease.filter(|(_, until_us)| *until_us > view.clocks_us(id).0);
        let note = lasting.map(|(ballot, until_us)| {
            let end_us = if clock.is_stopped() { u64::MAX } else { clock.due_us(until_us) };
            Chip::plain(end_us).colour(ballot)
        });
        history.state(track, id, note);
    }
}

/// A server's leases in true time, with renewals joined into one bar.
fn lease_lane(view: &WorldView<MultiPaxos>, past: &Past, id: NodeId) -> Lane {
    let mut bars: Vec<Span> = Vec::new();
    for track in LEASES {
        for note in past.spans(track, id) {
            let end_us = note.chip.text.parse::<u64>().ok().filter(|end_us| *end_us != u64::MAX);
            let to_us = end_us.into_iter().chain(note.to_us).min();
            let text = match super::Ballot(note.chip.colour).owner(view.kernel().servers) {
                _ if track == HELD => "counts on its lease".to_string(),
                Some(leader) => format!("granted to {}", view.name(leader)),
                None => "waits out a lease".to_string(),
            };
            let chip = Chip::outlined(text).colour(note.chip.colour);
            match bars.last_mut() {
                Some(bar) if bar.chip == chip && bar.to_us == Some(note.from_us) => {
                    bar.to_us = to_us;
                }
                _ => bars.push(Span::new(note.from_us, to_us, chip)),
            }
        }
    }
    bars.order_by_key(|bar| bar.from_us);
    Lane::of(view, id).spans(bars)
}

fn look(view: &WorldView<MultiPaxos>, id: NodeId) -> Option<Look> {
    let server = server(view, id)?;
    let (fill, ballot, status) = match &server.role {
        Role::Follower(_) => (Fill::Held, server.promised.0, ""),
        Role::Preparing(preparing) => (Fill::Pending, preparing.ballot.0, "in phase 1"),
        Role::Leader(leading) => (Fill::Settled, leading.ballot.0, "leader"),
    };
    let text = if ballot == 0 { String::new() } else { ballot.to_string() };
    let look = Look::new(id, Chip::new(fill, text).colour(ballot)).status(status);
    let lease = held_lease(view, server).filter(|_| view.config().by_lease);
    Some(match lease.map(|(_, until_us)| until_us.saturating_sub(view.clocks_us(id).0) / 1_000) {
        Some(left_ms @ 1..) => look.note(format!("lease: {left_ms} ms left")),
        _ => look,
    })
}

fn slots(view: &WorldView<MultiPaxos>, past: &Past) -> Table {
    let logs: Vec<LogRow> =
        view.servers().map(|id| LogRow::new(past, id, server(view, id))).collect();
    let table = Table::new("Slots", "executed up to the bar");
    LogTable { table, characters: 40, has_rule: true }.of(view, &logs, |_, row| row)
}

/// How far the server with the highest ballot is in each phase.
fn quorums(view: &WorldView<MultiPaxos>) -> Table {
    let of = view.kernel().servers;
    let (promises, acceptances) = view.config().quorums(of);
    let ballot = |role: &Role| match role {
        Role::Follower(_) => None,
        Role::Preparing(preparing) => Some(preparing.ballot),
        Role::Leader(leading) => Some(leading.ballot),
    };
    let roles = view.servers().filter_map(|id| Some((id, &server(view, id)?.role)));
    let highest = roles.max_by_key(|(_, role)| ballot(role));
    let mut first = (0, format!("a leader needs {promises} of {of} promises"));
    let mut second = (0, format!("a slot needs {acceptances} of {of} acceptances"));
    match highest {
        Some((id, Role::Preparing(preparing))) => {
            let have = preparing.said.iter().flatten().count() as u16;
            first = (have, format!("{} has {have} of {promises} promises", view.name(id)));
        }
        Some((id, Role::Leader(leading))) => {
            first = (promises, format!("{} leads ballot {}", view.name(id), leading.ballot.0));
            if let Some((slot, proposal)) = leading.open.iter().next() {
                let have = proposal.accepted.iter().filter(|accepted| **accepted).count() as u16;
                second = (have, format!("slot {slot} has {have} of {acceptances} acceptances"));
            }
        }
        _ => {}
    }
    Table::new("Quorums", "a node's number and colour are its ballot").rows([
        Row::new("Phase 1").votes(first.0, promises, of).note(first.1),
        Row::new("Phase 2").votes(second.0, acceptances, of).note(second.1),
    ])
}

pub(super) fn diagram(view: &WorldView<MultiPaxos>, past: &Past) -> Diagram {
    let mut history = Lanes::history(view, |_| 0);
    if view.config().by_lease {
        history.lanes.splice(0..0, view.servers().map(|id| lease_lane(view, past, id)));
        history.subtitle = "leases in true time, and the clients' operations".to_string();
    }
    Diagram::new(Arrangement::Ring)
        .link(view.servers(), view.servers())
        .looks(view.servers().filter_map(|id| look(view, id)))
        .panel(slots(view, past))
        .panel(quorums(view))
        .panel(history)
        .legend([Chip::settled("chosen"), Chip::held("accepted"), Chip::pending("not yet safe")])
        .window(70)
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::{diagram_at, rows, table};
    use happens_before_sim::diagram::Panel;

    #[test]
    fn a_slot_whose_accept_was_lost_is_a_gap() {
        let diagram = diagram_at(include_str!("scenarios/gap.hb"), 439);
        let expected = ["n1 | x = 1 | y = 2 | z = 3", "n2 | x = 1 | gap | z = 3"];
        assert_eq!(rows(&diagram, "Slots")[..2], expected);
        assert_eq!(table(&diagram, "Slots").rows[0].rule_after, Some(1));
        assert_eq!(rows(&diagram, "Quorums")[1], "Phase 2 | slot 2 has 1 of 2 acceptances");
    }

    #[test]
    fn a_slow_leader_counts_on_its_lease_after_the_grants_have_ended() {
        let diagram = diagram_at(include_str!("scenarios/slow-lease.hb"), 1_130);
        let Some(Panel::Lanes(history)) = diagram.panels.last() else { panic!("no lanes") };
        let end_us = |lane: usize| history.lanes[lane].spans.last().and_then(|bar| bar.to_us);
        assert!(end_us(0) > Some(1_130_000));
        assert!(history.lanes[2].spans[0].to_us.is_some_and(|to_us| to_us < 1_045_000));
    }
}
