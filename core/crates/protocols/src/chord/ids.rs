//! The identifier circle: where nodes and keys lie on it, and what lies between what.

use crate::common::parts::placement::hash;
use crate::kit::*;
use happens_before_primitives::order::CompactSort;

/// A position on the circle.
pub type Id = u32;

/// The ten nodes of the Chord paper's figures, the node that joins there, and one more in its gap.
const EXAMPLE: [Id; 12] = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56, 26, 29];
const EXAMPLE_BITS: u32 = 6;

/// Whether `x` lies strictly between `a` and `b`, clockwise. From `a` to `a` is the whole circle.
pub(super) fn between(a: Id, x: Id, b: Id) -> bool {
    if a < b { a < x && x < b } else { a < x || x < b }
}

/// The same, but including `b`.
pub(super) fn within(a: Id, x: Id, b: Id) -> bool {
    x == b || between(a, x, b)
}

/// The servers' identifiers. Anyone who knows a node's address can work out its identifier.
#[derive(Clone, Debug)]
pub struct Circle {
    pub(super) bits: u32,
    ids: Vec<Id>,
}

impl Circle {
    /// A server whose identifier is taken gets the next free one.
    pub(super) fn new(bits: u32, servers: u16, is_hashed: bool) -> Circle {
        let mut circle = Circle { bits, ids: Vec::new() };
        for server in (0..servers).map(NodeId) {
            let mut id = match EXAMPLE.get(server.index()) {
                Some(id) if !is_hashed => id << (bits - EXAMPLE_BITS),
                _ => circle.key(&server_name(server)),
            };
            while circle.ids.contains(&id) {
                id = circle.wrap(id + 1);
            }
            circle.ids.push(id);
        }
        circle
    }

    fn wrap(&self, number: u32) -> Id {
        number % (1 << self.bits)
    }

    pub(super) fn id(&self, server: NodeId) -> Id {
        self.ids[server.index()]
    }

    /// A key that is a number is its own identifier, and any other key is hashed.
    pub(super) fn key(&self, key: &str) -> Id {
        self.wrap(key.parse().unwrap_or_else(|_| hash(key)))
    }

    /// The identifier whose owner a node's finger points to.
    pub(super) fn finger_start(&self, server: NodeId, finger: usize) -> Id {
        self.wrap(self.id(server) + (1 << finger))
    }

    pub(super) fn distance(&self, from: Id, to: Id) -> u32 {
        self.wrap(to.wrapping_sub(from))
    }

    /// These servers in clockwise order, beginning with the owner of `id`.
    pub(super) fn clockwise(&self, id: Id, servers: &[NodeId]) -> Vec<NodeId> {
        let mut keyed: Vec<u32> = servers
            .iter()
            .map(|&it| self.distance(id, self.id(it)) << 8 | u32::from(it.0))
            .collect();
        keyed.order();
        keyed.into_iter().map(|keyed| NodeId((keyed & 0xFF) as u16)).collect()
    }

    /// The first of these servers at or after `id`.
    pub(super) fn owner(&self, id: Id, servers: &[NodeId]) -> Option<NodeId> {
        servers.iter().copied().min_by_key(|&server| self.distance(id, self.id(server)))
    }
}
