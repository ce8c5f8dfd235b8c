//! The picture: whose key each instance has, the replies that each client counts, and who believes
//! that it holds the lock. Colour is the client.

use super::declare::{Event, Invariant, Kind};
use super::{Client, Instance, Message, Node, Phase, Redlock};
use crate::common::files::picture::{self as files, BELIEF, Subjects};
use crate::common::files::store_picture::{Checks, Decision, Store};
use crate::common::pictures::operations::latest_key;
use crate::kit::figure::{Connector, Direction, Figure, Note, Part, Side};
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// The client whose key is on a majority of the instances. Keys expire without an event, so each
/// note's colour field holds the time at which that majority will end.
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
        Message::Set(..) => Some(Chip::outlined("SET")),
        Message::Yes(_) => Some(Chip::outlined("OK")),
        Message::No(_) => Some(Chip::outlined("no")),
        Message::Delete(..) => None,
    }
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let store = store(view);
    if id < store.id {
        for lock in &Subjects::of(view).files {
            let note = majority_holder(view, lock)
                .map(|(holder, until_us)| Chip::settled(view.name(holder)).colour(until_us));
            history.state(MAJORITY, files::track_of(lock), note);
        }
    } else if id == store.id {
        let decision = |event: &TraceEvent| match Event::of(event)? {
            Event::Write => Some(Decision::Accepted),
            Event::Conflict => Some(Decision::Conflict),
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

/// An instance, with its key for the lock that is shown.
fn instance_part(view: &View, id: NodeId, lock: &str) -> Part {
    let (chip, title) = match key(view, id, lock) {
        _ if view.process(id).is_none() => (Chip::outlined(""), String::new()),
        None => (Chip::outlined("free"), "no key".to_string()),
        Some((holder, left_us)) => {
            let fill = if left_us > 0 { Fill::Settled } else { Fill::Outlined };
            let chip = Chip::new(fill, view.name(holder)).colour(colour(view, holder));
            (chip, files::countdown(left_us))
        }
    };
    // The subtitle is left free for faults, such as a clock that has jumped.
    Part::node(id, chip).title(title).words(Side::Above)
}

fn holds(view: &View, id: NodeId) -> bool {
    client(view, id).is_some_and(|client| client.relies_on().is_some())
}

/// The instances whose OK a client counts, while it asks for the lock or relies on it.
fn granted(view: &View, id: NodeId) -> Option<(Vec<NodeId>, usize)> {
    let client =
        client(view, id).filter(|it| it.relies_on().is_some() || it.asks_for().is_some())?;
    let (replies, needed) = client.replies()?;
    let granted = view.servers().zip(replies).filter(|(_, reply)| **reply == Some(true));
    Some((granted.map(|(instance, _)| instance).collect(), needed))
}

fn client_part(view: &View, id: NodeId, is_rival: bool) -> Part {
    let frame = Part::frame("Client").of(id).as_wide_as("holds the lock");
    let Some((client, phase)) = client(view, id).and_then(|it| Some((it, it.phase()?))) else {
        return frame.subtitle(files::outcome(view, id));
    };
    let (status, lease) = match (client.relies_on(), phase) {
        (Some((_, lease)), _) => ("thinks it holds the lock", Some(lease)),
        (None, Phase::Locking) => ("asks for the lock", None),
        (None, Phase::Writing) => ("sends its write", None),
        (None, Phase::Reading) => ("reads", None),
        (None, _) => ("starts over", None),
    };
    let count = granted(view, id).map(|(granted, needed)| {
        let (fill, words) = match lease {
            Some(it) => (Fill::Held, files::countdown(files::left_us(view, id, it.end_us(), true))),
            None => (Fill::Pending, format!("needs {needed}")),
        };
        let chip = Chip::new(fill, format!("{} of {} OK", granted.len(), view.kernel().servers));
        Part::cell(chip.colour(colour(view, id)).wrong_if(is_rival)).subtitle(words)
    });
    frame.subtitle(status).with_all(count)
}

/// A line from each client to the instances that it counts or waits for, dashed where it has no
/// valid key.
fn counted(view: &View, lock: &str) -> Vec<Connector> {
    let mut lines = Vec::new();
    for id in view.clients().take(files::CLIENT_LANES_MAX) {
        let granted = granted(view, id).map(|(granted, _)| granted).unwrap_or_default();
        let replies = client(view, id).and_then(Client::asks_for).map_or(&[][..], |asked| asked.2);
        let awaited = view.servers().zip(replies).filter(|(_, reply)| reply.is_none());
        for instance in granted.iter().copied().chain(awaited.map(|(instance, _)| instance)) {
            let is_valid = granted.contains(&instance) && has_key(view, instance, id, lock);
            let chip = if is_valid { Chip::outlined("") } else { Chip::pending("") };
            let line = Connector::new(id, instance, chip.colour(colour(view, id))).line();
            lines.push(line.straight().bold_if(is_valid).carries(id, instance));
        }
    }
    lines
}

fn has_key(view: &View, instance: NodeId, client: NodeId, lock: &str) -> bool {
    key(view, instance, lock).is_some_and(|(holder, left_us)| holder == client && left_us > 0)
}

/// A note on two clients that both hold the lock, naming an instance that both count, if any.
fn rivals_note(view: &View, rivals: &[NodeId]) -> Option<Note> {
    let counts = |instance: &NodeId| {
        rivals.iter().all(|&id| granted(view, id).is_some_and(|(it, _)| it.contains(instance)))
    };
    let note = files::rivals_note(rivals)?;
    let Some(shared) = view.servers().find(counts) else { return Some(note) };
    let text = format!("Both majorities count {}.", view.name(shared));
    Some(Note::new(*rivals.last()?, note.title, text).wrong_if(true))
}

/// Points at a client that relies on more keys than it still has.
fn stale_note(view: &View, lock: &str) -> Option<Note> {
    view.clients().find_map(|id| {
        client(view, id)?.relies_on().filter(|(own, _)| **own == *lock)?;
        let left = view.servers().filter(|&instance| has_key(view, instance, id, lock)).count();
        let text = format!("Its key is on {left} of {} instances.", view.kernel().servers);
        let note = Note::new(id, format!("{} has lost its majority", view.name(id)), text);
        (left < granted(view, id)?.1).then_some(note)
    })
}

/// The times at which a client really had a majority.
fn majorities(view: &View, past: &Past, lock: &str) -> Vec<Span> {
    let mut spans: Vec<Span> = Vec::new();
    for Span { from_us, to_us, chip, .. } in past.spans(MAJORITY, files::track_of(lock)) {
        let to_us = Some(to_us.unwrap_or(view.now_us()).min(chip.colour));
        let holder = view.clients().find(|&id| view.name(id) == chip.text);
        let chip = Chip::settled(format!("{}'s key", chip.text))
            .colour(holder.map_or_default(|holder| colour(view, holder)));
        match spans.last_mut() {
            Some(last) if last.to_us == Some(from_us) && last.chip == chip => last.to_us = to_us,
            _ => spans.push(Span::new(from_us, to_us, chip)),
        }
    }
    spans
}

fn timeline(view: &View, past: &Past, locks: &[Text]) -> Lanes {
    let lane = |label: String, lock: &str| {
        Lane::new(label).note("on a majority").spans(majorities(view, past, lock))
    };
    let lanes = match locks {
        [] | [_] => alloc::vec![lane("Instances".to_string(), locks.first().map_or("", |it| it))],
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
    let latest = latest_key(view);
    let lock = latest.as_deref().unwrap_or_default();
    let lost_us = files::violated_us(view, Invariant::NoLostUpdate.index());
    let rivals = files::rivals(view, Invariant::OneHolder.index(), |id| holds(view, id));
    let instances = Part::area("Redis instances").named("instances").direction(Direction::Row);
    let instances = match locks.len() {
        0 | 1 => instances,
        _ => instances.subtitle(format!("the lock on {lock}")),
    };
    let clients = view.clients().map(|id| client_part(view, id, rivals.contains(&id)));
    let locking = Part::column()
        .spaced_for("SET")
        .with(instances.with_all(view.servers().map(|id| instance_part(view, id, lock))))
        .with(Part::row().with_all(clients));
    let lead =
        Part::flow().spaced_for("write").with(locking).with(store.part(past, &locks, lost_us));
    let note = lost_us.map(|_| store.lost_update()).or_else(|| rivals_note(view, rivals));
    let figure = Figure::new("majorities", lead)
        .arrows(counted(view, lock))
        .notes(note.or_else(|| store.rejection(view, past)).or_else(|| stale_note(view, lock)))
        .support(timeline(view, past, &locks))
        .quiet([Kind::Fetch.index()])
        .linger(0);
    Diagram::of(figure)
        .link(view.clients(), view.servers().chain([store.id]))
        .legend([
            Chip::settled("stored"),
            Chip::held("what a client believes"),
            Chip::pending("no majority yet"),
        ])
        .window(64)
}

#[cfg(test)]
mod tests {
    use crate::testing::diagram_after;
    use alloc::vec::Vec;
    use happens_before_sim::diagram::Panel;

    #[test]
    fn after_a_clock_jump_two_clients_count_the_same_instance() {
        let diagram = diagram_after("redlock-clock", "write");
        let figure = &diagram.figure;
        let counted = |client: &str| -> Vec<&str> {
            figure.arrows.iter().filter(|it| it.from == client).map(|it| &*it.to).collect()
        };
        assert_eq!([counted("@6"), counted("@7")], [["@0", "@1", "@2"], ["@2", "@3", "@4"]]);
        let owners = figure.inside("instances").iter().map(|instance| &*instance.chip.text);
        assert!(owners.eq(["c1", "c1", "c2", "c2", "c2"]));
        assert_eq!(figure.notes[0].text, "Both majorities count n3.");
    }

    #[test]
    fn a_majority_ends_with_its_keys_while_the_paused_client_still_believes() {
        let diagram = diagram_after("redlock-pause", "write");
        let Panel::Lanes(lanes) = &diagram.panels[0] else { panic!("no lanes") };
        let majority = &lanes.lanes[0].spans[0];
        assert!(majority.to_us.is_some_and(|to_us| to_us < 600_000), "{majority:?}");
        assert_eq!(lanes.lanes[1].spans.last().map(|belief| belief.to_us), Some(None));
    }
}
