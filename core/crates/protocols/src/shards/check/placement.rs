//! Judges where the manager's plans put keys and replicas, and counts them for the picture.

use super::Invariants;
use crate::common::parts::placement;
use crate::kit::*;
use crate::shards::declare::{Config, Invariant};
use crate::shards::layout::Shape;
use crate::shards::map::Map;
use alloc::{format, vec};

/// What the latest rebalance does to the initial keys.
#[derive(Clone, Default)]
pub struct Census {
    /// How many each server had before.
    pub before: Vec<u64>,
    /// How many each will have afterwards.
    pub after: Vec<u64>,
    pub moved: u64,
    /// How many would move under hash modulo N.
    pub moved_by_modulo: u64,
}

impl Invariants {
    /// Counts the keys that a new plan moves. Only a node that joins or leaves may gain or lose any.
    pub(super) fn judge_plan(&mut self, map: &Map) -> Option<Finding> {
        let (from, to) = (&map.plan.from, &map.plan.to);
        let is_needless =
            |old, new| old != new && to.members.contains(&old) && from.members.contains(&new);
        let mut needless = None;
        self.examined.note(Invariant::Monotone.index());
        let none = vec![0; self.stored.len()];
        self.census = Census { before: none.clone(), after: none, ..Census::default() };
        for key in &self.space.as_ref()?.initial {
            let (old, new) = (from.owner(key.point), to.owner(key.point));
            let hash = placement::hash(&key.name);
            let [a, b] = [from, to].map(|it| it.members[placement::modulo(hash, it.members.len())]);
            self.census.before[old.index()] += 1;
            self.census.after[new.index()] += 1;
            self.census.moved += u64::from(old != new);
            self.census.moved_by_modulo += u64::from(a != b);
            if is_needless(old, new) {
                needless = needless.or(Some((&*key.name, old, new)));
            }
        }
        // A stretch without an initial key counts too, because clients can put any key.
        let stretches = [from.boundaries(), to.boundaries()].concat().into_iter();
        let mut stretches =
            stretches.map(|end| ("Part of the key space", from.owner(end), to.owner(end)));
        let needless = needless.or_else(|| stretches.find(|(_, old, new)| is_needless(*old, *new)));
        let (what, old, new) = needless.filter(|_| !matches!(to.shape, Shape::Modulo))?;
        let (a, b) = (server_name(old), server_name(new));
        let statement = format!("{what} moves from {a} to {b}, although both stay.");
        Some(Invariant::Monotone.finding(old, statement).value(b).expected(a))
    }

    /// No machine has two replicas of one arc.
    pub(super) fn judge_placement(&mut self, config: &Config) -> Option<Finding> {
        let groups = self.planned.as_ref()?.groups.as_ref()?;
        self.examined.add(Invariant::ReplicasApart.index(), groups.arcs.len() as u64);
        let keys = config.space().initial.iter().map(|key| (&*key.name, groups.of(key.point)));
        let arcs = groups.arcs.iter().map(|group| ("an arc", group));
        keys.chain(arcs).find_map(|(what, group)| {
            let (placed, count) = (&group.placed, group.placed.len());
            let node = placed[(0..count).find(|&at| placed[..at].contains(&placed[at]))?];
            let name = server_name(node);
            let statement = format!("{name} has more than one of the {count} replicas of {what}.");
            Some(Invariant::ReplicasApart.finding(node, statement))
        })
    }

    pub(super) fn count_replica_sets(&mut self) {
        let (Some(map), Some(space)) = (&self.planned, &self.space) else { return };
        self.replica_sets.clear();
        for group in space.initial.iter().map_while(|key| map.group(key.point)) {
            *self.replica_sets.entry(group.in_sync).or_default() += 1;
        }
    }
}
