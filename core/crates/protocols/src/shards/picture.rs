//! The picture. Colour is the node that owns a key. A run with load shows each shard's traffic, a
//! run with a few keys shows every key, and any other run shows the key space as a ring.

use super::declare::State;
use super::layout::Key;
use super::map::{Map, Part};
use super::message::{Entry, Kind, Message, Phase};
use super::server::Server;
use super::{Node, Shards, replica_picture, ring_picture};
use crate::common::traffic::picture::{latency_plot, load_plot, with_flows};
use crate::kit::*;
use alloc::format;

/// Up to this many keys are shown one by one.
pub(super) const LISTED_KEYS_MAX: usize = 16;

pub(super) type View<'a> = WorldView<'a, Shards>;

pub(super) fn colour(node: NodeId) -> u64 {
    u64::from(node.0) + 1
}

/// A number with commas between its thousands.
pub(super) fn thousands(number: u64) -> String {
    match number / 1_000 {
        0 => number.to_string(),
        high => format!("{},{:03}", thousands(high), number % 1_000),
    }
}

pub(super) fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    if let Node::Server(server) = view.process(id)? { Some(server) } else { None }
}

pub(super) fn diagram(view: &View) -> Diagram {
    let Some(map) = &view.checker().planned else { return Diagram::new(Arrangement::Tiers) };
    let has_load = view.meter().total(Measure::Load) > 0 || view.config().load.per_second > 0;
    let diagram = if has_load {
        under_load(view)
    } else if view.config().keys.count <= LISTED_KEYS_MAX as u64 {
        key_by_key(view, map)
    } else {
        ring_picture::diagram(view, map)
    };
    let nodes = view.servers().chain(view.services()).chain(view.clients());
    let unit = if has_load { " keys" } else { "" };
    diagram.looks(nodes.map(|id| look(view, id, unit)))
}

fn look(view: &View, id: NodeId, unit: &str) -> Look {
    match view.process(id) {
        Some(Node::Server(server)) => {
            let unit = if server.store.len() == 1 { unit.trim_end_matches('s') } else { unit };
            let keys = thousands(server.store.len() as u64) + unit;
            let is_member = server.routing.map.includes(id);
            let chip = if is_member { Chip::held(keys) } else { Chip::pending(keys) };
            let status = match server.state() {
                State::Shard => "",
                state => state.row().name,
            };
            Look::new(id, chip.colour(colour(id))).status(status)
        }
        Some(Node::Manager(manager)) => {
            let failed = manager.map.groups.as_ref().and_then(|it| it.failed.iter().next());
            let status = match manager.map.step().map(|_| manager.phase) {
                None if failed.is_some() => "a server has failed",
                None => "manager",
                Some(Phase::Import) => "preparing",
                Some(Phase::Migrate) => "moving keys",
                Some(Phase::AssignTargets | Phase::AssignSource) => "new map",
            };
            Look::new(id, Chip::outlined(format!("epoch {}", manager.map.epoch)))
                .status(status)
                .store()
        }
        Some(Node::Client(client)) => {
            Look::new(id, Chip::plain("")).note(format!("map of epoch {}", client.map.epoch))
        }
        None if view.services().any(|it| it == id) => Look::new(id, Chip::plain("")).store(),
        None => Look::new(id, Chip::plain("")),
    }
}

fn columns(view: &View) -> Diagram {
    let diagram = Diagram::new(Arrangement::Columns);
    diagram.column(view.clients()).column(view.servers()).column(view.services())
}

fn under_load(view: &View) -> Diagram {
    let (rates, capacity) = (view.message_rates(), view.config().work.capacity());
    let is_request = |kind| [Kind::Request.index(), Kind::Query.index()].contains(&kind);
    let bar = |id| {
        let incoming = rates.iter().filter(|((_, to, kind), _)| *to == id && is_request(*kind));
        let rate: u64 = incoming.map(|(_, rate)| rate).sum();
        let text = match server(view, id).map(|server| server.pool.waiting().len()) {
            None => format!("{rate}/s, down"),
            Some(waiting) => format!("{rate}/s, {waiting} queued"),
        };
        Bar::new(view.name(id), rate, Chip::settled(text).colour(colour(id)))
    };
    let bars = Bars::new("Requests per shard", "in the last second")
        .bars(view.servers().map(bar))
        .rule(capacity, format!("capacity: {capacity}/s"));
    let diagram = columns(view)
        .whole_run()
        .panel(bars)
        .panel(load_plot(view.meter(), view.now_us()))
        .panel(latency_plot(view.meter(), view.now_us()));
    with_flows(diagram, view, |kind| match Kind::at(kind)? {
        Kind::Request => Some(Chip::outlined("reads")),
        Kind::Query => Some(Chip::outlined("queries")),
        _ => None,
    })
}

fn key_by_key(view: &View, map: &Map) -> Diagram {
    let (keys, legend) = match map.groups {
        Some(_) => (replica_picture::keys_on_replicas(view, map), replica_picture::legend()),
        None => (
            keys_on_shards(view, map),
            alloc::vec![Chip::held("a stored key"), Chip::pending("being copied")],
        ),
    };
    columns(view)
        .link(view.servers(), view.clients().chain(view.services()))
        .panel(keys)
        .panel(Lanes::history(view, |_| 0))
        .legend(legend)
}

pub(super) fn entry_text(key: &Key, entry: &Entry) -> String {
    match &entry.value {
        Some(value) => format!("{} = {value}", key.name),
        None => key.name.to_string(),
    }
}

fn keys_on_shards(view: &View, map: &Map) -> Table {
    let row = |id| {
        let row = Row::new(view.name(id));
        let Some(server) = server(view, id) else { return row.note("down") };
        let epoch = server.routing.map.epoch;
        let chip = |(key, entry): (&Key, &Entry)| {
            let text = entry_text(key, entry);
            let fill = if server.batch.contains(key) { Fill::Pending } else { Fill::Held };
            let is_stranded = server.routing.part == Part::Stable
                && server.routing.map.owner(key.point) != id
                && !view.violations().is_empty();
            Chip::new(fill, text).colour(colour(map.plan.to.owner(key.point))).wrong_if(is_stranded)
        };
        row.cell(Chip::plain(epoch)).list(server.store.iter().take(4 * LISTED_KEYS_MAX).map(chip))
    };
    Table::new("Keys on each shard", "the colour is the node where a key belongs")
        .columns(["epoch", "keys"])
        .rows(view.servers().map(row))
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let redirection = |word, to: &NodeId| format!("{word} {}", server_name(*to));
    Some(match message {
        Message::Request(request) => {
            let asking = if request.asking.is_some() { "ASKING " } else { "" };
            let verb = if request.value.is_some() { "put" } else { "get" };
            Chip::outlined(format!("{asking}{verb} {}", request.key.name))
        }
        Message::Moved { to, .. } => Chip::outlined(redirection("MOVED", to)).colour(colour(*to)),
        Message::Ask { to, .. } => Chip::pending(redirection("ASK", to)).colour(colour(*to)),
        Message::Configure(routing) => Chip::outlined(match routing.part {
            Part::Importing => "IMPORTING".to_string(),
            Part::Migrating => "MIGRATING".to_string(),
            Part::Stable => format!("map {}", routing.map.epoch),
        }),
        Message::Replicate { key, entry: Some(entry), .. } => Chip::pending(entry_text(key, entry)),
        Message::Suspect { server, .. } => {
            Chip::outlined(format!("{} is silent", server_name(*server)))
        }
        Message::Copied { replica, .. } => {
            Chip::outlined(format!("{} caught up", server_name(*replica)))
        }
        Message::Copy { entries, .. } | Message::CatchUp { entries, .. } => {
            Chip::pending(match &entries[..] {
                [(key, _)] => key.name.to_string(),
                _ => format!("{} keys", entries.len()),
            })
        }
        _ => return None,
    })
}
