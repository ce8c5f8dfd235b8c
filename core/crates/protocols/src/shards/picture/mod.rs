//! The picture. Colour is the node that owns a key. A run with load shows each shard's traffic, a
//! run with a few keys shows every key, and any other run shows the key space as a ring.

mod keys;
mod load;
mod replicas;
mod ring;

use super::declare::State;
use super::layout::{Key, Placement};
use super::map::{Map, Part as Duty};
use super::message::{Entry, Kind, Message, Phase};
use super::server::Server;
use super::{Node, Shards};
use crate::kit::figure::{Direction, Figure, Note, Part};
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

const FIGURES: [&str; 3] = ["ring", "keys", "load"];
/// Up to this many keys are shown one by one.
const LISTED_KEYS_MAX: usize = 16;

type View<'a> = WorldView<'a, Shards>;

fn colour(node: NodeId) -> u64 {
    u64::from(node.0) + 1
}

/// A number with commas between its thousands.
fn thousands(number: u64) -> String {
    match number / 1_000 {
        0 => number.to_string(),
        high => format!("{},{:03}", thousands(high), number % 1_000),
    }
}

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    if let Node::Server(server) = view.process(id)? { Some(server) } else { None }
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let Some(map) = &view.checker().planned else { return Diagram::new(Arrangement::Tiers) };
    let has_load = view.meter().total(Measure::Load) > 0 || view.config().load.per_second > 0;
    let usual = match view.config().keys.count {
        _ if has_load => "load",
        count if count <= LISTED_KEYS_MAX as u64 => "keys",
        _ => "ring",
    };
    let diagram = match past.chosen_figure(&FIGURES, usual) {
        "load" => load::diagram(view, map),
        "keys" => keys::diagram(view, map),
        _ => ring::diagram(view, map),
    };
    if has_load { diagram.without_messages() } else { diagram }.figures(FIGURES)
}

fn manager_status(view: &View, id: NodeId) -> String {
    let Some(Node::Manager(manager)) = view.process(id) else { return String::new() };
    let failed = manager.map.groups.as_ref().and_then(|it| it.failed.iter().next());
    match (manager.map.step().map(|_| manager.phase), failed) {
        (None, Some(failed)) => format!("{} has failed", view.name(failed)),
        (None, None) => format!("epoch {}", manager.map.epoch),
        (Some(Phase::Import), _) => "preparing".into(),
        (Some(Phase::Migrate), _) => "moving keys".into(),
        (Some(Phase::AssignTargets | Phase::AssignSource), _) => "new map".into(),
    }
}

fn entry_text(key: &Key, entry: &Entry) -> String {
    match &entry.value {
        Some(value) => format!("{} = {value}", key.name),
        None => key.name.to_string(),
    }
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let redirection = |word, to: &NodeId| format!("{word} {}", server_name(*to));
    Some(match message {
        Message::Request(request) => {
            let asking = if request.asking.is_some() { "ASKING " } else { "" };
            let verb = if request.value.is_some() { "put" } else { "get" };
            Chip::outlined(format!("{asking}{verb} {}", request.key.name))
        }
        Message::Reply { key, value, version, .. } => Chip::outlined(match (value, version) {
            (_, None) => format!("no {}", key.name),
            (Some(value), _) => format!("{} = {value}", key.name),
            (None, _) => key.name.to_string(),
        }),
        Message::Refused(_) => Chip::outlined("try again"),
        Message::Change { joins, .. } => Chip::outlined(if *joins { "join" } else { "leave" }),
        Message::Moved { to, .. } => Chip::outlined(redirection("MOVED", to)).colour(colour(*to)),
        Message::Ask { to, .. } => Chip::pending(redirection("ASK", to)).colour(colour(*to)),
        Message::Configure(routing) => Chip::outlined(match routing.part {
            Duty::Importing => "IMPORTING".to_string(),
            Duty::Migrating => "MIGRATING".to_string(),
            Duty::Stable => format!("map {}", routing.map.epoch),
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
