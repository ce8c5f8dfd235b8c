//! The picture: each site with its clients and shards, and what each shard shows and hides; or the
//! clients' history. Colour is the site that a write came from.

use super::client::list;
use super::declare::Invariant;
use super::message::{Dependency, Message, Write};
use super::shard::Shard;
use super::topology::site_name;
use super::{CausalStore, Node};
use crate::common::checks::remains::stored_chip;
use crate::common::pictures::operations;
use crate::common::pictures::violations::violation_of;
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

const FIGURES: [&str; 2] = ["sites", "history"];
/// So many of a shard's hidden writes, and of its keys, get a cell.
const CELLS_MAX: usize = 2;

type View<'a> = WorldView<'a, CausalStore>;

fn shard<'a>(view: &'a View, id: NodeId) -> Option<&'a Shard> {
    match view.process(id)? {
        Node::Shard(shard) => Some(shard),
        Node::Client(_) => None,
    }
}

fn site_of(view: &View, id: NodeId) -> u16 {
    let config = view.config();
    match id.0.checked_sub(view.kernel().servers) {
        Some(place) => config.topology.site_of_client(&config.first_servers, place),
        None => config.topology.site_of(id),
    }
}

fn colour(site: u16) -> u64 {
    u64::from(site) + 1
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    Some(match message {
        Message::Replicate(write) => {
            Chip::outlined(write.name()).colour(colour(write.version.site))
        }
        Message::Put(put) => Chip::outlined(format!("put {}", put.key)),
        Message::DepCheck(dependency) => Chip::outlined(format!("{dependency}?")),
        Message::Get { key, version: None, .. } => Chip::outlined(format!("get {key}")),
        Message::Get { key, version: Some(version), .. } => {
            Chip::outlined(format!("get {key}@{}{}", version.time, site_name(version.site)))
        }
        Message::Value { write: Some(write), .. } => Chip::outlined(&write.put.value),
        Message::Value { write: None, .. } => Chip::outlined("nothing"),
        _ => return None,
    })
}

/// A client with its latest operations, and the nearest dependencies in its context.
fn client(view: &View, id: NodeId) -> Part {
    let nearest = match view.process(id) {
        Some(Node::Client(client)) => client.nearest(),
        _ => Vec::new(),
    };
    let context = match nearest.len() {
        0 => None,
        1 => Some(format!("context: {}", list(&nearest))),
        count => Some(format!("context: {count} writes")),
    };
    let operation = operations::latest(view, id).next().map(|it| match it.returned_us {
        Some(_) if it.answer == "ok" => Part::cell(Chip::outlined(&it.request)),
        Some(_) => Part::cell(Chip::outlined(&it.request)).subtitle(format!("got {}", it.answer)),
        None => Part::cell(Chip::pending(&it.request)),
    });
    let frame = Part::frame("Client").of(id).small().with_all(operation.map(Part::small));
    frame.with_all(context.map(|text| Part::text(text).optional()))
}

/// Solid once every site has it.
fn fill(view: &View, write: &Write) -> Fill {
    let topology = view.config().topology;
    let has_it = |site| view.checker().has(topology.shard_for(site, &write.put.key), write);
    if (0..topology.sites).all(has_it) { Fill::Settled } else { Fill::Held }
}

/// The name of a key's cell in a shard, such as `n4-album`.
fn cell_name(view: &View, id: NodeId, write: &Write) -> String {
    format!("{}-{}", view.name(id), write.put.key)
}

fn is_too_early(view: &View, id: NodeId, write: &Write) -> bool {
    violation_of(view, Invariant::Visibility)
        .is_some_and(|it| it.nodes.contains(&id) && it.index == write.version.time)
}

/// A write that this shard lacks, and that a hidden write in its site is waiting for.
fn awaited_at<'a>(view: &'a View, id: NodeId, own: &Shard) -> Option<&'a Dependency> {
    let (topology, site) = (view.config().topology, site_of(view, id));
    let first = |peer| shard(view, peer)?.hidden.first()?.missing.first();
    topology.shards(site).filter_map(first).find(|it| {
        topology.shard_for(site, &it.key) == id
            && own.latest.get(&it.key).is_none_or(|write| write.version < it.version)
    })
}

fn shard_part(view: &View, id: NodeId) -> Part {
    let frame = Part::frame("Shard").of(id);
    let Some(shard) = shard(view, id) else { return frame.with(stored_chip(view, id)) };
    let cell = |fill, write: &Write| {
        let chip = Chip::new(fill, format!("{} = {}", write.name(), write.put.value));
        let chip = chip.colour(colour(write.version.site));
        Part::cell(chip.wrong_if(is_too_early(view, id, write)))
    };
    let visible = shard.latest.iter().take(CELLS_MAX).map(|(_, write)| {
        let cause = write.put.nearest.first().map(|it| format!("after {it}"));
        let cell = cell(fill(view, write), write).named(cell_name(view, id, write));
        cell.subtitle(cause.unwrap_or_default())
    });
    let hidden = shard.hidden.iter().take(CELLS_MAX).enumerate().map(|(place, it)| {
        let name = format!("{}-hidden-{}", view.name(id), place + 1);
        cell(Fill::Pending, &it.write).named(name).subtitle("hidden")
    });
    let counts = [shard.latest.len(), shard.hidden.len()];
    let more: usize = counts.iter().map(|count| count.saturating_sub(CELLS_MAX)).sum();
    let awaited = awaited_at(view, id, shard).map(|it| Chip::plain(format!("no {it} yet")));
    let placeholder = awaited.or((counts == [0, 0]).then(|| Chip::plain("empty")));
    frame
        .with_all(visible.chain(hidden))
        .with_all((more > 0).then(|| Part::text(format!("+{more}"))))
        .with_all(placeholder)
}

/// The clients are on the outside, so that the shards of two sites face each other.
fn site(view: &View, site: u16) -> Part {
    let own = view.clients().filter(|id| site_of(view, *id) == site);
    let clients = Part::across().with_all(own.map(|id| client(view, id)));
    let shards = view.config().topology.shards(site).map(|id| shard_part(view, id));
    let shards = Part::across().with_all(shards);
    let halves = if site == 0 { [clients, shards] } else { [shards, clients] };
    let area = Part::area(format!("Site {}", site_name(site)));
    area.named(format!("site-{}", site_name(site)))
        .with(Part::flow().spaced_for("get x").with_all(halves))
}

/// From a shard's oldest hidden write to the shard that must have its cause first.
fn dependency_check(view: &View, id: NodeId) -> Option<Connector> {
    let missing = shard(view, id)?.hidden.first()?.missing.first()?;
    let holder = view.config().topology.shard_for(site_of(view, id), &missing.key);
    let label = Chip::pending("needs").colour(colour(missing.version.site));
    let arrow = Connector::new(format!("{}-hidden-1", view.name(id)), holder, label);
    (holder != id).then(|| arrow.carries(id, holder))
}

fn note(view: &View) -> Option<Note> {
    let at = |check| violation_of(view, check)?.nodes.first().copied();
    let note = match (at(Invariant::Visibility), at(Invariant::Convergence)) {
        (Some(id), _) => Note::new(id, "Visible before its cause", ""),
        (_, Some(id)) => Note::new(id, "The sites disagree for good", ""),
        _ => Note::new(at(Invariant::Snapshot)?, "These values never coexisted", ""),
    };
    Some(note.wrong_if(true))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let topology = view.config().topology;
    let figure = if past.chosen_figure(&FIGURES, "sites") == "sites" {
        let sites = (0..topology.sites).map(|it| site(view, it));
        Figure::new("sites", Part::flow().spaced_for("photo@1A").with_all(sites))
            .arrows(view.servers().filter_map(|id| dependency_check(view, id)))
            .notes(note(view))
            .linger(1)
    } else {
        let mut lanes = Lanes::history(view, |it| colour(site_of(view, it.id.client)));
        for (lane, id) in lanes.lanes.iter_mut().zip(view.clients()) {
            lane.label = format!("Site {}", site_name(site_of(view, id)));
        }
        // Solid means "at every site" here, so a finished operation is only outlined.
        let calls = lanes.lanes.iter_mut().flat_map(|lane| &mut lane.spans);
        calls
            .filter(|it| it.chip.fill == Fill::Settled)
            .for_each(|it| it.chip.fill = Fill::Outlined);
        Figure::new("history", lanes).hide(view.servers())
    };
    let mut diagram = Diagram::of(figure).figures(FIGURES).legend([
        Chip::settled("at every site"),
        Chip::held("not yet at every site"),
        Chip::pending("hidden, or in progress"),
    ]);
    for id in view.servers().chain(view.clients()) {
        diagram = diagram.link([id], topology.shards(site_of(view, id)));
    }
    diagram
}
