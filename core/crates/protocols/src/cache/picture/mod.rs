//! The picture: the caches, the clients and the database. Colour is the value; where eviction is
//! the subject it is the key, and under load it is where a request goes.

mod eviction;
pub(super) mod load;
mod values;

use super::declare::{Event, Invariant, Writes};
use super::message::{Kind, Message, Value};
use super::{Caching, Node};
use crate::kit::figure::{Direction, Figure, Note, Part};
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// What a cache or the database holds for the key of the latest operation.
const HELD: &str = "held";
/// With more keys than this, the order of eviction matters more than the messages.
const RACED_KEYS_MAX: usize = 2;
/// So many of the latest operations are searched for their keys.
const OPERATIONS_SEARCHED: usize = 40;

type View<'a> = WorldView<'a, Caching>;

/// Equal texts have the same colour.
fn colour(text: &str) -> u64 {
    let number = text.parse::<u32>().map(u64::from);
    number.unwrap_or_else(|_| text.bytes().map(u64::from).sum()) + 1
}

fn with_value(words: &str, text: &str) -> Chip {
    Chip::outlined(format!("{words}{text}")).colour(colour(text))
}

pub(super) fn label(message: &Message) -> Chip {
    match message {
        Message::Get { key, .. } => Chip::outlined(format!("get {key}")),
        Message::Hit { value, .. } => with_value("hit ", &value.text),
        Message::Miss { lease: Some(_), .. } => Chip::outlined("miss, lease"),
        Message::Miss { .. } => Chip::outlined("miss"),
        Message::Wait { .. } => Chip::outlined("wait"),
        Message::CacheDown { .. } | Message::Error { .. } => Chip::outlined("error"),
        Message::Set { key, value, .. } => with_value(&format!("set {key} = "), &value.text),
        Message::Stored { is_stored: false, .. } => Chip::outlined("rejected"),
        Message::Delete { key, .. } => Chip::outlined(format!("delete {key}")),
        Message::Query { key, .. } => Chip::outlined(format!("read {key}")),
        Message::Row { value, .. } => with_value("value ", &value.text),
        Message::Update { text, .. } | Message::Put { text, .. } => with_value("write ", text),
        Message::Flush { value, .. } => with_value("write ", &value.text),
        Message::Stored { .. }
        | Message::Deleted { .. }
        | Message::Written { .. }
        | Message::Flushed { .. } => Chip::outlined("ok"),
    }
}

/// The keys of the latest operations, the latest first.
fn keys<'a>(view: &View<'a>) -> Vec<&'a str> {
    let mut keys = Vec::new();
    for operation in view.operations().iter().rev().take(OPERATIONS_SEARCHED) {
        keys.extend(operation.request.split(' ').nth(1).filter(|key| !keys.contains(key)));
    }
    keys
}

fn held(view: &View, id: NodeId, key: &str) -> Option<Chip> {
    let chip = |fill, value: &Value| {
        Chip::new(fill, format!("{key} = {}", value.text)).colour(colour(&value.text))
    };
    match view.process(id)? {
        Node::Database(database) => Some(chip(Fill::Settled, &database.row(key))),
        Node::Server(server) => {
            let (key, now_us) = (Text::from(key), view.clocks_us(id).0);
            let dirty = server.buffer.dirty.get(&key).map(|it| chip(Fill::Pending, &it.value));
            let entry = server.store.peek(&key).filter(|entry| now_us < entry.expires_us);
            let cached = entry.map(|it| {
                let is_violated = !view.violations().is_empty();
                chip(Fill::Held, &it.value)
                    .wrong_if(is_violated && view.checker().is_outdated(&key, &it.value))
            });
            let lease = server
                .leases
                .get(&key)
                .map(|it| Chip::pending(format!("lease: {}", view.name(it.holder))));
            dirty.or(cached).or(lease)
        }
        Node::Application(_) => None,
    }
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    eviction::observe(view, id, events, history);
    // A step of any node can change what is shown of the others, by its key or by the time.
    let latest = view.operations().iter().next_back().filter(|_| !view.checker().has_load);
    let Some(key) = latest.and_then(|operation| operation.request.split(' ').nth(1)) else {
        return;
    };
    for id in view.servers().chain(view.services()) {
        history.state(HELD, id, held(view, id, key));
    }
}

/// The clients between their caches and the database, or before both if writes go through the cache.
fn stages(
    view: &View,
    caches: impl Iterator<Item = Part>,
    clients: impl Iterator<Item = Part>,
    database: Part,
) -> Part {
    // A stream of requests ends at a whole group, which then needs an edge.
    let group = |name, parts: Vec<Part>| {
        let is_shaded = view.checker().has_load && parts.len() > 1;
        let group = if is_shaded { Part::area("").small() } else { Part::column() };
        group.direction(Direction::Across).named(name).with_all(parts)
    };
    let (caches, clients) =
        (group("caches", caches.collect()), group("clients", clients.collect()));
    match view.config().writes {
        Writes::LookAside => Part::flow().with(caches).with(clients).with(database),
        _ => Part::flow()
            .with(clients)
            .with(Part::across().spaced_for("write 1").with(caches).with(database)),
    }
}

fn with_links(mut diagram: Diagram, view: &View) -> Diagram {
    let config = view.config();
    if config.writes != Writes::LookAside {
        diagram = diagram.link(view.servers(), view.services());
    }
    for (id, client) in view.clients().zip(0..) {
        let caches =
            view.servers().filter(|&it| !config.is_local || it == config.own_cache(client));
        diagram = diagram.link([id], caches.chain(view.services()));
    }
    diagram
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let is_small = view.config().bounds.capacity <= eviction::SMALL;
    let (figures, usual): (&[&str], _) = match (view.checker().has_load, is_small) {
        (true, true) => (&["eviction", "load"], "eviction"),
        (true, false) => (&["load"], "load"),
        (false, true) => (&["eviction", "values", "timeline"], "eviction"),
        (false, false) => (&["values", "timeline"], "values"),
    };
    let legend = [
        Chip::pending("pending"),
        Chip::held("pale: cached"),
        Chip::settled("solid: in the database"),
        Chip::plain("colour: the value"),
    ];
    let diagram = match past.chosen_figure(figures, usual) {
        "eviction" => eviction::diagram(view, past),
        "load" => load::diagram(view),
        "timeline" => {
            let lanes =
                values::timeline(view, past).messages(Kind::ALL.iter().map(|kind| kind.index()));
            Diagram::of(Figure::new("timeline", lanes)).legend(legend).window(30)
        }
        _ => Diagram::of(
            values::figure(view, past).support(
                values::timeline(view, past)
                    .messages([Kind::Set, Kind::Delete, Kind::Flush].map(Kind::index)),
            ),
        )
        .legend(legend)
        .window(30),
    };
    with_links(diagram, view).figures(figures)
}
