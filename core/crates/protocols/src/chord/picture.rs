//! The identifier circle. Arrows show the latest lookup while the ring is ideal, and each member's
//! best successor while it is not. Colour is the ring that a node is on.

use super::ids::Id;
use super::message::{Kind, Message, Purpose};
use super::peer::Peer;
use super::topology::Topology;
use super::{Chord, Node};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, Chord>;

/// With more bits an identifier does not fit into a token, which then shows the node's name.
const LABELLED_BITS_MAX: u32 = 9;
/// The most stored keys that are drawn.
const KEYS_MAX: usize = 2;

fn peer<'a>(view: &'a View, node: NodeId) -> Option<&'a Peer> {
    if let Node::Peer(peer) = view.process(node)? { Some(peer) } else { None }
}

/// A node's identifier. It is solid on a ring, dashed on an appendage, and hatched if it has failed.
fn chip(view: &View, node: NodeId) -> Chip {
    let (topology, id) = (&view.checker().topology, view.config().circle.id(node));
    match topology.rings.iter().position(|ring| ring.contains(&node)) {
        Some(ring) => Chip::held(id).colour(ring as u64 + 1),
        None if topology.members.contains(&node) => Chip::pending(id).colour(1),
        None if peer(view, node).is_some() => Chip::outlined(id),
        None => Chip::faulty(id),
    }
}

pub(super) fn diagram(view: &View) -> Diagram {
    let is_about_lookups =
        view.clients().next().is_some() && view.config().spares(view.kernel().servers) == 0;
    let table = if is_about_lookups { fingers(view) } else { pointers(view) };
    let servers: Vec<NodeId> = view.servers().collect();
    let servers = view.config().circle.clockwise(0, &servers).into_iter();
    let nodes = servers.map(|node| Part::node(node, chip(view, node)).small());
    let nodes =
        Part::grid(usize::from(view.kernel().servers).div_ceil(2).clamp(4, 8)).with_all(nodes);
    let clients = view.clients().map(|client| Part::node(client, Chip::outlined("")).small());
    let side = Part::column()
        .with(Part::from(table).optional())
        .with(nodes)
        .with(Part::row().with_all(clients));
    let lead = Part::flow().with(Part::from(circle(view)).grow()).with(side);
    // The circle shows a lookup's hops, and the table shows what the nodes have told each other.
    let figure = Figure::new("circle", lead).quiet(
        Kind::ALL
            .iter()
            .filter(|kind| !matches!(kind, Kind::Request | Kind::Reply))
            .map(|kind| kind.index()),
    );
    Diagram::of(figure).legend([
        Chip::held("on the ring").colour(1),
        Chip::held("on a second ring").colour(2),
        Chip::pending("a member that is on no ring").colour(1),
        Chip::faulty("down"),
    ])
}

fn circle(view: &View) -> KeyRing {
    let (circle, topology) = (&view.config().circle, &view.checker().topology);
    let angle = |id: Id| (id << (16 - circle.bits)) as u16;
    let at = |node| angle(circle.id(node));
    let subtitle = format!("identifiers 0 to {}, clockwise", (1 << circle.bits) - 1);
    let mut ring = KeyRing::new("Identifier circle", subtitle).arc(0, 0, Chip::held(""), None);
    for node in view.servers() {
        let mut chip = chip(view, node);
        if circle.bits > LABELLED_BITS_MAX {
            chip.text = view.name(node);
        }
        ring = ring.token(at(node), chip);
    }
    if let Some((lookup, to)) =
        view.checker().latest.as_ref().filter(|_| topology.imperfect.is_none())
    {
        let next = lookup.path.iter().skip(1).chain([to]);
        for (&from, &to) in lookup.path.iter().zip(next) {
            ring = ring.hop(at(from), at(to), Chip::settled("").colour(1));
        }
        let hops = lookup.path.len();
        let words = if hops == 1 { "hop" } else { "hops" };
        return ring
            .key(angle(lookup.id), Chip::plain(format!("key {}", lookup.id)), "")
            .centre(hops, words);
    }
    for &member in &topology.members {
        if let Some(successor) = topology.best_successors[member.index()].filter(|&it| it != member)
        {
            let mut arrow = chip(view, member);
            arrow.text.clear();
            ring = ring.hop(at(member), at(successor), arrow);
        }
    }
    let peers = view.servers().filter_map(|node| peer(view, node));
    let stored = peers.flat_map(|peer| peer.store.keys().map(|key| (key, circle.id(peer.me))));
    let mut stored: Vec<_> = stored.take(KEYS_MAX).collect();
    // A key that is being handed over is on two nodes.
    stored.dedup_by_key(|(key, _)| *key);
    for (key, holder) in stored {
        ring = ring.key(
            angle(circle.key(key)),
            Chip::plain(format!("key {key}")),
            format!("on {holder}"),
        );
    }
    ring.centre(topology.rings.len(), summary(topology))
}

fn summary(topology: &Topology) -> String {
    match &topology.rings[..] {
        [ring] => format!("ring of {}", ring.len()),
        _ => "rings".to_string(),
    }
}

fn pointers(view: &View) -> Table {
    let (circle, topology) = (&view.config().circle, &view.checker().topology);
    let row = |node: NodeId| {
        let row = Row::new(format!("{}: {}", view.name(node), circle.id(node)));
        let Some(peer) = peer(view, node) else { return row.note("down") };
        let Some(pointers) = &peer.pointers else { return row.note(peer.state().row().name) };
        let is_cut_off = topology.best_successors[node.index()].is_none();
        let successors = pointers.successors.iter().map(|&it| chip(view, it).wrong_if(is_cut_off));
        row.cell(chip(view, pointers.predecessor)).list(successors)
    };
    let servers: Vec<NodeId> = view.servers().collect();
    Table::new("Pointers", "as each node has them")
        .columns(["predecessor", "successors"])
        .rows(circle.clockwise(0, &servers).into_iter().map(row))
}

/// The fingers of the node that has forwarded the latest lookup, or else of the first to be asked.
fn fingers(view: &View) -> Table {
    let (config, latest) = (view.config(), view.checker().latest.as_ref());
    let first = config.first_servers.first().copied().flatten().unwrap_or(NodeId(0));
    let node = latest.and_then(|(lookup, _)| lookup.path.last().copied()).unwrap_or(first);
    let (id, known) = (config.circle.id(node), peer(view, node).map_or(&[][..], |it| &it.fingers));
    let used = known.iter().rposition(|finger| {
        latest.is_some_and(|(lookup, to)| !lookup.is_last_hop && *finger == Some(*to))
    });
    let row = |(place, finger): (usize, &Option<NodeId>)| {
        Row::new(format!("{id} + {}", 1 << place))
            .cell(Chip::plain(config.circle.finger_start(node, place)))
            .cell(finger.map_or(Chip::plain("?"), |finger| chip(view, finger)))
            .highlight_if(used == Some(place))
    };
    Table::new(format!("Finger table of node {id}"), view.name(node))
        .columns(["identifier", "owner"])
        .rows(known.iter().enumerate().map(row))
        .placeholder("The node is down.")
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    match message {
        Message::Find { lookup, .. } if matches!(lookup.purpose, Purpose::Call(..)) => {
            Some(Chip::outlined(format!("find {}", lookup.id)))
        }
        _ => None,
    }
}
