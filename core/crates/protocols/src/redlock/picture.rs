//! The picture: whose key each instance has, the replies that each client counts, and who believes
//! that it holds the lock. Colour is the client.

use super::declare::{Event, Invariant, Kind};
use super::{Client, Instance, Message, Node, Phase, Redlock};
use crate::common::files::picture::{self as files, BELIEF, Checks, Decision, Store, Subjects};
use crate::fencing::Token;
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// The client whose key a majority of the instances has. Keys expire without an event, so in place
/// of a colour each note has the time at which the majority will end.
const MAJORITY: &str = "majority";

type View<'a> = WorldView<'a, Redlock>;

fn instance<'a>(view: &'a View, id: NodeId) -> Option<&'a Instance> {
    match view.process(id)? {
        Node::Instance(instance) => Some(instance),
        _ => None,
    }
}

fn client<'a>(view: &'a View, id: NodeId) -> Option<&'a Client> {
    match view.process(id)? {
        Node::Client(client) => Some(client),
        _ => None,
    }
}

fn store<'a>(view: &'a View) -> Store<'a> {
    let id = NodeId(view.kernel().servers);
    let storage = match view.process(id) {
        Some(Node::Store(storage)) => Some(storage),
        _ => None,
    };
    let checks = if view.config().versions { Checks::Versions } else { Checks::Nothing };
    Store { id, storage, checks }
}

/// The clients follow the instances and the storage, so c1 gets the first colour.
fn colour(view: &View, client: NodeId) -> u64 {
    client.0.saturating_sub(view.kernel().servers).into()
}

/// Whose key an instance has, and what is left of its time to live.
fn key(view: &View, id: NodeId, lock: &str) -> Option<(NodeId, u64)> {
    let (holder, until_us, is_monotonic) = instance(view, id)?.held(&lock.into())?;
    Some((holder, files::left_us(view, id, until_us, is_monotonic)))
}

/// The client whose key is valid on a majority of the instances, and until when.
fn majority_holder(view: &View, lock: &str) -> Option<(NodeId, u64)> {
    let valid = |id| {
        let (holder, left_us) = key(view, id, lock).filter(|(_, left_us)| *left_us > 0)?;
        let local_us = view.clocks_us(id).0.saturating_add(left_us);
        Some((holder, view.kernel().node(id).clock.due_us(local_us)))
    };
    let mut keys: Vec<(NodeId, u64)> = view.servers().filter_map(valid).collect();
    keys.order();
    let needed = usize::from(majority(view.kernel().servers));
    keys.windows(needed).rfind(|keys| keys[0].0 == keys[needed - 1].0).map(|keys| keys[0])
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    match message {
        Message::ToStore(ask) => files::request_label(ask),
        Message::Stored(told) => files::reply_label(told),
        // These come in bunches, and their signs say enough.
        Message::Set(..) | Message::Yes(_) | Message::No(_) | Message::Delete(..) => None,
    }
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let store = store(view);
    if id < store.id {
        for lock in Subjects::of(view).files {
            let note = majority_holder(view, lock)
                .map(|(holder, until_us)| Chip::settled(view.name(holder)).colour(until_us));
            history.state(MAJORITY, files::track_of(lock), note);
        }
    } else if id == store.id {
        let decision = |event: &TraceEvent| match Event::of(event)? {
            Event::Write => Some((view.name(event.peer), Decision::Accepted(Token::NONE))),
            Event::Conflict => Some((view.name(event.peer), Decision::Conflict)),
            _ => None,
        };
        store.observe(events.iter().rev().find_map(decision), history);
    } else {
        let belief = client(view, id).and_then(|client| match client.relies_on() {
            Some(_) => Some(Chip::held("holds the lock")),
            None => client.asks_for().map(|_| Chip::pending("asking")),
        });
        history.state(BELIEF, id, belief.map(|chip| chip.colour(colour(view, id))));
        let locks = view.clients().filter_map(|id| Some(client(view, id)?.relies_on()?.0));
        files::observe_overlap(history, locks.collect());
    }
}

fn instance_look(view: &View, id: NodeId, locks: &[&str]) -> Look {
    let look = Look::new(id, Chip::outlined(""));
    let keys: Vec<_> = locks.iter().filter_map(|lock| Some((lock, key(view, id, lock)?))).collect();
    match keys[..] {
        [] if locks.len() <= 1 => look.status("free"),
        [(_, (holder, left_us))] if locks.len() == 1 => {
            let fill = if left_us > 0 { Fill::Settled } else { Fill::Outlined };
            Look::new(id, Chip::new(fill, "").colour(colour(view, holder))).status(format!(
                "{}, {}",
                view.name(holder),
                files::countdown(left_us)
            ))
        }
        _ => {
            let valid = keys.iter().filter(|(_, (_, left_us))| *left_us > 0);
            let owners = valid.map(|(lock, (holder, _))| format!("{lock}: {}", view.name(*holder)));
            look.status(owners.collect::<Vec<_>>().join(", "))
        }
    }
}

fn client_look(view: &View, id: NodeId) -> Look {
    let Some((client, phase)) = client(view, id).and_then(|it| Some((it, it.phase()?))) else {
        return files::idle(view, id);
    };
    let look = |fill| Look::new(id, Chip::new(fill, "").colour(colour(view, id)));
    match (client.relies_on(), phase) {
        (Some((_, lease)), _) => look(Fill::Held)
            .status("thinks it holds the lock")
            .note(files::countdown(files::left_us(view, id, lease.end_us(), true))),
        (None, Phase::Locking) => look(Fill::Pending).status("asks for the lock"),
        (None, Phase::Reading) => look(Fill::Outlined).status("reads"),
        (None, _) => look(Fill::Outlined).status("starts over"),
    }
}

fn replies(view: &View) -> Table {
    let row = |id| {
        let row = Row::new(view.name(id));
        let Some((replies, needed)) = client(view, id).and_then(Client::replies) else {
            return row;
        };
        let chip = |reply: &Option<bool>| match reply {
            Some(true) => Chip::held("OK").colour(colour(view, id)),
            Some(false) => Chip::outlined("no"),
            None => Chip::pending(""),
        };
        let granted = (0..).zip(replies).filter(|(_, reply)| **reply == Some(true));
        let granted: Vec<u16> = granted.map(|(column, _)| column).collect();
        let count = granted.len();
        row.cells(replies.iter().map(chip))
            .quorum(granted, count >= needed)
            .note(format!("{count} of the {needed} needed"))
    };
    Table::new("Replies to SET", "as each client counts them")
        .columns(view.servers().map(|id| view.name(id)))
        .rows(view.clients().map(row))
}

/// The times at which a client really had a majority.
fn majorities(view: &View, past: &Past, lock: &str) -> Vec<Span> {
    let mut spans: Vec<Span> = Vec::new();
    for Span { from_us, to_us, chip, .. } in past.spans(MAJORITY, files::track_of(lock)) {
        let to_us = Some(to_us.unwrap_or(view.now_us()).min(chip.colour));
        let holder = view.clients().find(|&id| view.name(id) == chip.text);
        let chip = Chip::settled(format!("{}'s key", chip.text))
            .colour(holder.map_or(0, |holder| colour(view, holder)));
        match spans.last_mut() {
            Some(last) if last.to_us == Some(from_us) && last.chip == chip => last.to_us = to_us,
            _ => spans.push(Span::new(from_us, to_us, chip)),
        }
    }
    spans
}

fn timeline(view: &View, past: &Past, locks: &[&str]) -> Lanes {
    let lane = |label: String, lock: &str| {
        Lane::new(label).note("on a majority").spans(majorities(view, past, lock))
    };
    let lanes = match locks {
        [] | [_] => alloc::vec![lane("Instances".to_string(), locks.first().unwrap_or(&""))],
        _ => {
            let shown = locks.iter().take(files::LOCK_LANES_MAX);
            shown.map(|lock| lane(format!("Lock {lock}"), lock)).collect()
        }
    };
    let ttl = duration_text(view.config().ttl_us);
    let lanes = Lanes::new("Over time", format!("keys live for {ttl}; colour is the client"))
        .lanes(lanes)
        .messages([Kind::Fetch, Kind::Write].map(Kind::index));
    files::with_clients(lanes, view, past, Invariant::OneHolder.index())
        .lanes(store(view).lane(view, past, locks))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (locks, store) = (Subjects::of(view).files, store(view));
    let has_lost_update =
        view.violations().iter().any(|it| it.check == Invariant::NoLostUpdate.index());
    Diagram::new(Arrangement::Tiers)
        .link(view.clients(), view.servers().chain([store.id]))
        .looks(view.servers().map(|id| instance_look(view, id, &locks)))
        .looks(view.clients().map(|id| client_look(view, id)))
        .looks([store.look()])
        .panel(replies(view))
        .panel(store.table(past, &locks, has_lost_update))
        .panel(timeline(view, past, &locks))
        .legend([
            Chip::settled("stored"),
            Chip::held("what a client believes"),
            Chip::pending("no reply yet"),
        ])
        .window(64)
}

#[cfg(test)]
mod tests {
    use crate::testing::{diagram_after, table_text};
    use happens_before_sim::diagram::Panel;

    #[test]
    fn after_a_clock_jump_two_clients_count_the_same_instance() {
        let diagram = diagram_after("redlock-clock", "write");
        assert_eq!(
            table_text(&diagram.panels[0]),
            ["c1 OK OK OK 3 of the 3 needed", "c2 OK OK OK 3 of the 3 needed"]
        );
        let owners = diagram.looks[..5].iter().map(|look| look.value.colour);
        assert!(owners.eq([1, 1, 2, 2, 2]));
    }

    #[test]
    fn a_majority_ends_with_its_keys_while_the_paused_client_still_believes() {
        let diagram = diagram_after("redlock-pause", "write");
        let Panel::Lanes(lanes) = &diagram.panels[2] else { panic!("no lanes") };
        let majority = &lanes.lanes[0].spans[0];
        assert!(majority.to_us.is_some_and(|to_us| to_us < 600_000), "{majority:?}");
        assert_eq!(lanes.lanes[1].spans.last().map(|belief| belief.to_us), Some(None));
    }
}
