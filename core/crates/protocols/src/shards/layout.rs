//! Which node owns which keys, under each kind of placement, and what a join or a departure changes.

use super::declare::{Config, Rule};
use crate::common::parts::placement::{self, Ranges, Ring, SLOTS};
use crate::kit::*;
use alloc::{format, vec};

choices! {
    /// How keys are assigned to nodes.
    pub enum Placement {
        Ring = "ring",
        Modulo = "modulo",
        Ranges = "ranges",
        Slots = "slots",
        Jump = "jump",
    }
}

/// The keys that exist at the start are called `user0`, `user1` and so on.
const PREFIX: &str = "user";

/// A key, and the number that places it: its hash, its slot or its rank in the sort order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key {
    pub(super) point: u32,
    pub(super) name: Text,
}

/// The placement, and the keys that exist at the start.
#[derive(Debug)]
pub struct KeySpace {
    pub(super) placement: Placement,
    pub(super) initial: Vec<Key>,
}

impl KeySpace {
    pub(super) fn new(placement: Placement, count: u32) -> KeySpace {
        let key = |rank| place(placement, count, format!("{PREFIX}{rank}").into());
        KeySpace { placement, initial: (0..count).map(key).collect() }
    }

    pub(super) fn key(&self, name: &Text) -> Key {
        place(self.placement, self.initial.len() as u32, name.clone())
    }

    pub(super) fn is_initial(&self, key: &Key) -> bool {
        rank(&key.name).and_then(|rank| self.initial.get(rank as usize)) == Some(key)
    }
}

fn rank(name: &str) -> Option<u32> {
    name.strip_prefix(PREFIX)?.parse().ok()
}

fn place(placement: Placement, count: u32, name: Text) -> Key {
    let point = match placement {
        Placement::Slots => placement::slot(&name),
        Placement::Ranges if *name <= *PREFIX => 0,
        Placement::Ranges => rank(&name).unwrap_or(count).min(count - 1),
        _ => placement::hash(&name),
    };
    Key { point, name }
}

#[derive(Clone, Debug)]
pub(super) enum Shape {
    Modulo,
    Jump,
    Ring(Ring),
    /// Of keys or of slots.
    Ranges(Ranges),
}

/// An assignment of all keys to nodes.
#[derive(Clone, Debug)]
pub(super) struct Layout {
    /// In the order in which they joined. There is at least one.
    pub members: Vec<NodeId>,
    pub shape: Shape,
}

impl Layout {
    pub fn initial(config: &Config, servers: u16) -> Layout {
        let owners: Vec<u16> = (0..servers - config.spares(servers)).collect();
        let members: Vec<NodeId> = owners.iter().copied().map(NodeId).collect();
        let shape = match config.placement {
            Placement::Modulo => Shape::Modulo,
            Placement::Jump => Shape::Jump,
            Placement::Ring => ring(config, &members),
            Placement::Slots => Shape::Ranges(Ranges::even(SLOTS, &owners)),
            Placement::Ranges => Shape::Ranges(Ranges::even(config.keys.count as u32, &owners)),
        };
        Layout { members, shape }
    }

    pub fn owner(&self, point: u32) -> NodeId {
        let owner = match &self.shape {
            Shape::Modulo => return self.members[placement::modulo(point, self.members.len())],
            Shape::Jump => return self.members[placement::jump(point.into(), self.members.len())],
            Shape::Ring(ring) => ring.owner(point),
            Shape::Ranges(ranges) => ranges.owner(point),
        };
        owner.map_or(self.members[0], NodeId)
    }

    /// The nodes that are chosen for a point's replicas, beginning with its owner. A machine has at
    /// most one, so a small cluster has fewer replicas than are asked for.
    pub fn replicas(&self, point: u32, config: &Config) -> Vec<NodeId> {
        let Shape::Ring(ring) = &self.shape else { return vec![self.owner(point)] };
        let mut replicas = Vec::new();
        for node in ring.clockwise(point).map(NodeId) {
            if replicas.len() == config.replicas().min(self.members.len()) {
                break;
            }
            if !replicas.contains(&node) || !config.rules.is_on(Rule::SkipSameMachine) {
                replicas.push(node);
            }
        }
        replicas
    }

    /// Why a node cannot join or leave, in words that follow its name.
    pub fn obstacle(&self, node: NodeId, joins: bool) -> Option<&'static str> {
        match (joins, self.members.contains(&node)) {
            (true, true) => Some("is already a member"),
            (true, false) => None,
            (false, false) => Some("is not a member"),
            (false, true) if self.members.len() == 1 => Some("is the only member"),
            (false, true) => (matches!(self.shape, Shape::Jump)
                && self.members.last() != Some(&node))
            .then_some("is not the last bucket, the only one that jump hash can remove"),
        }
    }

    /// The layout after a node has joined or left.
    pub fn changed(&self, node: NodeId, joins: bool, config: &Config) -> Layout {
        let others: Vec<NodeId> = self.members.iter().copied().filter(|&it| it != node).collect();
        let members = if joins { [&others[..], &[node]].concat() } else { others.clone() };
        let mut shape = self.shape.clone();
        match &mut shape {
            Shape::Modulo | Shape::Jump => {}
            Shape::Ring(_) => shape = ring(config, &members),
            // Slots are spread evenly again.
            Shape::Ranges(slots) if config.placement == Placement::Slots => {
                let even = SLOTS.div_ceil(members.len() as u32);
                for other in others {
                    let share = slots.share(other.0);
                    if joins {
                        slots.transfer(other.0, node.0, share.saturating_sub(even));
                    } else {
                        slots.transfer(node.0, other.0, even.saturating_sub(share));
                    }
                }
            }
            // A newcomer gets half of the largest share, and the smallest takes over a leaver's.
            Shape::Ranges(ranges) => {
                let shares = others.iter().map(|other| (ranges.share(other.0), other.0));
                match if joins { shares.max() } else { shares.min() } {
                    Some((share, other)) if joins => ranges.transfer(other, node.0, share / 2),
                    Some((_, other)) => ranges.transfer(node.0, other, u32::MAX),
                    None => {}
                }
            }
        }
        Layout { members, shape }
    }

    /// The last point of each stretch that has one owner. Modulo and jump hash have no stretches.
    pub fn boundaries(&self) -> Vec<u32> {
        match &self.shape {
            Shape::Modulo | Shape::Jump => Vec::new(),
            Shape::Ring(ring) => ring.tokens().iter().map(|token| token.0).collect(),
            Shape::Ranges(ranges) => ranges.iter().map(|(range, _)| range.end - 1).collect(),
        }
    }

    /// The nodes to which `source` hands over any part of the key space on the way to `next`.
    pub fn targets(&self, source: NodeId, next: &Layout) -> Vec<NodeId> {
        let (before, after) = (self.members.len(), next.members.len());
        let points = match self.shape {
            Shape::Jump if after > before => return vec![next.members[before]],
            Shape::Jump if next.members.contains(&source) => return Vec::new(),
            Shape::Jump => return next.members.clone(),
            Shape::Modulo => (0..(before * after) as u32).collect(),
            _ => [self.boundaries(), next.boundaries()].concat(),
        };
        let mut owners = Vec::new();
        for point in points.into_iter().filter(|&point| self.owner(point) == source) {
            let owner = next.owner(point);
            if owner != source && !owners.contains(&owner) {
                owners.push(owner);
            }
        }
        owners
    }
}

pub(super) fn ring(config: &Config, members: &[NodeId]) -> Shape {
    let mut ring = Ring::default();
    for (position, &member) in (0..).zip(members) {
        let named = if config.rules.is_on(Rule::HashNames) { member } else { NodeId(position) };
        // Ketama names a server by its host and port.
        ring.add(member.0, format!("{}:11211", server_name(named)), config.virtual_nodes);
    }
    Shape::Ring(ring)
}
