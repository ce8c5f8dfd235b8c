//! Which servers hold each arc of the ring, if keys have several replicas.
//!
//! One rule keeps acknowledged writes safe: a server becomes primary only if it is in sync, and it
//! becomes in sync only after the primary has copied the arc to it.

use super::declare::{Config, Rule};
use super::layout::{Layout, ring};
use crate::kit::*;

/// A set of servers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Servers(u16);

impl Servers {
    pub fn of(nodes: impl IntoIterator<Item = NodeId>) -> Servers {
        Servers(nodes.into_iter().fold(0, |set, node| set | 1 << node.0))
    }

    pub fn contains(self, node: NodeId) -> bool {
        self.0.checked_shr(node.0.into()).is_some_and(|it| it & 1 == 1)
    }

    pub fn union(self, other: Servers) -> Servers {
        Servers(self.0 | other.0)
    }

    pub fn minus(self, other: Servers) -> Servers {
        Servers(self.0 & !other.0)
    }

    pub fn with(self, node: NodeId) -> Servers {
        self.union(Servers::of([node]))
    }

    pub fn without(self, node: NodeId) -> Servers {
        self.minus(Servers::of([node]))
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        let end = (u16::BITS - self.0.leading_zeros()) as u16;
        (0..end).map(NodeId).filter(move |node| self.contains(*node))
    }
}

/// The replicas of one arc.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Group {
    /// The servers that the ring chooses, in the order in which they are preferred as primary.
    pub placed: Rc<[NodeId]>,
    /// It serves the arc, and is always in sync.
    pub primary: NodeId,
    /// They have every acknowledged write.
    pub in_sync: Servers,
    /// They get every new write, but are still being sent the older ones.
    pub catching_up: Servers,
    /// The latest epoch in which the primary changed or a server began to catch up. A copy that
    /// began earlier may have missed a write.
    pub since: u64,
}

impl Group {
    /// The servers that must store a write before it is acknowledged.
    pub fn members(&self) -> Servers {
        self.in_sync.union(self.catching_up)
    }

    /// A failed server keeps the data that it is meant to have, so that it can build on it later.
    pub fn is_kept_by(&self, node: NodeId) -> bool {
        self.placed.contains(&node) || self.members().contains(node)
    }

    pub fn is_copied(&self, from: NodeId, to: NodeId) -> bool {
        self.primary == from && self.catching_up.contains(to)
    }

    /// Moves towards the placed servers as far as is safe. `old` is the group in the last epoch.
    fn settle(&mut self, old: &Group, failed: Servers, epoch: u64, config: &Config) {
        let placed = Servers::of(self.placed.iter().copied());
        // The last servers that are in sync stay so even if they fail, as no other has the data.
        if !self.in_sync.minus(failed).is_empty() {
            self.in_sync = self.in_sync.minus(failed);
        }
        if !config.rules.is_on(Rule::CatchUpFirst) {
            self.in_sync = self.in_sync.union(placed.minus(failed));
        }
        // A server that is no longer placed here leaves once all that are have caught up.
        if placed.minus(self.in_sync).is_empty() {
            self.in_sync = placed;
        }
        self.catching_up = placed.minus(self.in_sync).minus(failed);
        let mut candidates =
            self.placed.iter().copied().chain([old.primary]).chain(self.in_sync.iter());
        self.primary = candidates.find(|it| self.in_sync.contains(*it)).unwrap_or(old.primary);
        if self.primary != old.primary || !self.catching_up.minus(old.catching_up).is_empty() {
            self.since = epoch;
        }
    }
}

/// The replicas of all arcs in one epoch.
#[derive(Clone, Debug)]
pub(super) struct Groups {
    /// The last point of each arc, in ascending order. Every server's virtual nodes cut the ring,
    /// whether or not it is a member, so the arcs never change.
    ends: Rc<[u32]>,
    pub arcs: Vec<Group>,
    /// The servers that have not answered the manager.
    pub failed: Servers,
    /// The servers that are catching up on any arc.
    pub catching_up: Servers,
}

impl Groups {
    pub fn initial(layout: &Layout, config: &Config, servers: u16) -> Groups {
        let everyone: Vec<NodeId> = (0..servers).map(NodeId).collect();
        let ends: Rc<[u32]> =
            Layout { shape: ring(config, &everyone), members: everyone }.boundaries().into();
        let group = |end: &u32| {
            let placed: Rc<[NodeId]> = layout.replicas(*end, config).into();
            let (primary, in_sync) = (placed[0], Servers::of(placed.iter().copied()));
            Group { placed, primary, in_sync, catching_up: Servers::default(), since: 1 }
        };
        let none = Servers::default();
        Groups { arcs: ends.iter().map(group).collect(), ends, failed: none, catching_up: none }
    }

    pub fn of(&self, point: u32) -> &Group {
        &self.arcs[self.ends.partition_point(|end| *end < point) % self.arcs.len()]
    }

    /// Places the replicas by a new layout. No data has moved yet.
    pub fn place(&mut self, layout: &Layout, config: &Config) {
        for (group, end) in self.arcs.iter_mut().zip(&*self.ends) {
            group.placed = layout.replicas(*end, config).into();
        }
    }

    /// Notes a finished copy that began in this epoch, and returns whether it counts for any arc.
    pub fn finish_copy(&mut self, from: NodeId, to: NodeId, epoch: u64) -> bool {
        let mut has_counted = false;
        for group in self.arcs.iter_mut().filter(|it| it.is_copied(from, to) && it.since <= epoch) {
            (group.in_sync, has_counted) = (group.in_sync.with(to), true);
        }
        has_counted
    }

    /// Draws the consequences of the changes since `old`, for the map of this epoch.
    pub fn settle(&mut self, old: &Groups, epoch: u64, config: &Config) {
        for (group, old) in self.arcs.iter_mut().zip(&old.arcs) {
            group.settle(old, self.failed, epoch, config);
        }
        self.catching_up = Servers::of(self.arcs.iter().flat_map(|it| it.catching_up.iter()));
    }

    /// Whether every arc is on exactly the servers that the ring chooses.
    pub fn is_balanced(&self) -> bool {
        self.arcs.iter().all(|it| it.in_sync == Servers::of(it.placed.iter().copied()))
    }

    pub fn includes(&self, node: NodeId) -> bool {
        self.arcs.iter().any(|group| group.is_kept_by(node))
    }
}
