//! The key space as a ring, with the parts that the latest rebalance moves, and the keys per node.

use super::replicas::{keys_by_running_replicas, replicas_by_arc};
use super::*;
use crate::common::parts::placement::SLOTS;
use crate::common::pictures::text::{counted, thousands};
use crate::common::pictures::violations::violation_of;
use crate::shards::declare::Invariant;
use crate::shards::layout::Shape;

/// Modulo and jump hash scatter neighbouring hashes, so the ring shows only the first few.
const SAMPLED_HASHES: u32 = 40;

pub(super) fn diagram(view: &View, map: &Map) -> Diagram {
    let (first, second): (Part, Part) = match view.config().replicas() {
        1 => (keys_per_node(view, map).into(), share_that_moves(view).into()),
        _ => (replicas_by_arc(view, map).into(), keys_by_running_replicas(view).into()),
    };
    let node = |id: NodeId| {
        let fill = if map.includes(id) { Fill::Held } else { Fill::Pending };
        let keys = server(view, id).map(|it| thousands(it.store.len() as u64));
        Part::node(id, Chip::new(fill, "").colour(colour(id)))
            .small()
            .subtitle(keys.unwrap_or_default())
    };
    let other =
        |id| {
            Part::node(id, Chip::outlined(""))
                .small()
                .subtitle(if view.services().any(|it| it == id) { "manager" } else { "client" })
        };
    let nodes = Part::row()
        .with_all(view.servers().map(node))
        .with_all(view.services().chain(view.clients()).map(other));
    let beside = Part::column().with(first.named("shares")).with(second.optional()).with(nodes);
    let lead = Part::flow().with(Part::from(ring(view, map)).named("ring").grow()).with(beside);
    let twice = violation_of(view, Invariant::ReplicasApart);
    let note = twice.and_then(|it| it.nodes.first()).map(|&id| {
        Note::new(id, format!("Two replicas are on {}", view.name(id)), "").wrong_if(true)
    });
    let figure =
        Figure::new("ring", lead).notes(note).quiet(Kind::ALL.iter().map(|kind| kind.index()));
    Diagram::of(figure).legend([
        Chip::settled("keys that a node owns"),
        Chip::pending("keys that it hands over"),
        Chip::faulty("down"),
    ])
}

fn ring(view: &View, map: &Map) -> KeyRing {
    let (config, from, to) = (view.config(), &map.plan.from, &map.plan.to);
    let (size, title, subtitle) = match config.placement {
        Placement::Ring => (1 << 32, "Hash ring", "a key belongs to the next node clockwise"),
        Placement::Slots => (SLOTS.into(), "Hash slots", "slots 0 to 16,383, clockwise"),
        Placement::Ranges => (config.keys.count, "Key ranges", "the keys in order, clockwise"),
        Placement::Modulo => (SAMPLED_HASHES.into(), "Hash mod N", "hash values 0 to 39"),
        Placement::Jump => (SAMPLED_HASHES.into(), "Jump hash", "hash values 0 to 39"),
    };
    let angle = |point: u64| ((point << 16) / size) as u16;
    let mut ends = [from.boundaries(), to.boundaries()].concat();
    let is_sampled = ends.is_empty();
    ends.extend((0..SAMPLED_HASHES).filter(|_| is_sampled));
    ends.order();
    ends.dedup();

    let mut ring = KeyRing::new(title, subtitle);
    let mut start = ends.last().map_or_default(|&last| angle(u64::from(last) + 1));
    for &end in &ends {
        let (old, new, stop) = (from.owner(end), to.owner(end), angle(u64::from(end) + 1));
        let chip = |fill, owner| Chip::new(fill, "").colour(colour(owner));
        let arrived = if map.owner(end) == new { Fill::Settled } else { Fill::Held };
        // An arc whose ends are equal would be the whole ring.
        if start != stop || ends.len() == 1 {
            ring = match old == new {
                true => ring.arc(start, stop, chip(Fill::Settled, map.owner(end)), None),
                false => ring.arc(start, stop, chip(Fill::Pending, old), Some(chip(arrived, new))),
            };
        }
        start = stop;
    }
    if let Shape::Ring(tokens) = &to.shape {
        for &(position, owner) in tokens.tokens() {
            let chip = Chip::outlined(owner + 1).colour(colour(NodeId(owner)));
            ring = ring.token(angle(u64::from(position) + 1), chip);
        }
    }
    for key in examples(view, map).into_iter().filter(|_| !is_sampled) {
        let [old, new] = [from, to].map(|layout| server_name(layout.owner(key.point)));
        let note = match (old == new, map.plan.steps.is_empty()) {
            _ if map.groups.is_some() => {
                format!("is served by {}", server_name(map.owner(key.point)))
            }
            (_, true) => format!("is on {old}"),
            (true, _) => format!("stays on {old}"),
            (false, _) => format!("moves from {old} to {new}"),
        };
        ring = ring.key(angle(key.point.into()), Chip::plain(&key.name), note);
    }
    let keys = thousands(config.keys.count);
    match map.plan.steps.len() {
        0 => ring.centre(keys, format!("keys on {}", counted(to.members.len(), "node"))),
        _ => ring.centre(thousands(view.checker().census.moved), format!("of {keys} keys move")),
    }
}

/// A key that moves, if any does, and one that stays on the other side of the ring.
fn examples<'a>(view: &View<'a>, map: &Map) -> Vec<&'a Key> {
    let config = view.config();
    let keys = &config.space().initial;
    let moves = |key: &&Key| map.plan.from.owner(key.point) != map.plan.to.owner(key.point);
    let size = match config.placement {
        Placement::Slots => SLOTS,
        Placement::Ranges => keys.len() as u32,
        _ => u32::MAX,
    };
    // Labels have the most room near the top and the bottom of the ring.
    let sample = || keys.iter().step_by(keys.len().div_ceil(100));
    let first = sample().filter(moves).min_by_key(|key| key.point.min(size - key.point));
    let first = first.or_else(|| sample().min_by_key(|key| key.point)).unwrap_or(&keys[0]);
    let opposite = ((u64::from(first.point) + u64::from(size / 2)) % u64::from(size)) as u32;
    let second = sample().filter(|key| !moves(key)).min_by_key(|key| key.point.abs_diff(opposite));
    [first].into_iter().chain(second).collect()
}

fn keys_per_node(view: &View, map: &Map) -> Bars {
    let audit = view.checker();
    let bar = |id: NodeId| {
        // A rebalance shows its result from its start. The nodes show how far it has come.
        let now = *audit.census.after.get(id.index()).unwrap_or(&audit.stored[id.index()]);
        let before = audit.census.before.get(id.index());
        let text = match before {
            Some(&before) => format!("{} → {}", thousands(before), thousands(now)),
            None => thousands(now),
        };
        Bar::new(view.name(id), now, Chip::settled(text).colour(colour(id)))
            .outline(before.copied().unwrap_or(0))
    };
    let even = view.config().keys.count / map.plan.to.members.len() as u64;
    Bars::new("Keys per node", if audit.census.before.is_empty() { "" } else { "before → after" })
        .bars(view.servers().map(bar))
        .rule(even, format!("even share: {}", thousands(even)))
}

fn share_that_moves(view: &View) -> Bars {
    let (census, keys) = (&view.checker().census, view.config().keys.count);
    let bar = |label, moved: u64| {
        let text = format!("{}%", (moved * 100 + keys / 2) / keys);
        Bar::new(label, moved, Chip::settled(text)).outline(keys)
    };
    let own = match view.config().placement {
        Placement::Ring => Some("This ring"),
        Placement::Ranges => Some("Ranges"),
        Placement::Slots => Some("Slots"),
        Placement::Jump => Some("Jump hash"),
        Placement::Modulo => None,
    };
    Bars::new("Share of keys that move", "in the latest rebalance")
        .bars(own.map(|label| bar(label, census.moved)))
        .bars([bar("Hash mod N", census.moved_by_modulo)])
}
