//! The state of one varied run's faults. As in Jepsen, the nemesis is what injects them: here, by
//! adding lines to the scenario. `node_faults`, `message_faults` and `conditions` have its actions.

use super::Scope;
use super::message_faults::{HeldMessage, Rival};
use super::sampler::Sampler;
use crate::language::{Action, NodeName, Selector};
use crate::process::NodeId;
use crate::world::World;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// A period in which some node is down, paused or hard to reach.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Outage {
    /// The node that it is aimed at. None before the first outage.
    pub node: Option<NodeId>,
    pub from_us: u64,
    pub until_us: u64,
}

/// The faults of one run so far.
pub struct Nemesis {
    pub scope: Scope,
    pub sampler: Sampler,
    /// The servers' names.
    names: Vec<NodeName>,
    /// The servers that may fail. They are a minority if the scope keeps a majority.
    pub fallible: Vec<NodeId>,
    /// Whether outages overlap. Otherwise the main rule's replaces the one before, and those of other
    /// rules wait, so that a majority is usually left to make progress.
    pub outages_overlap: bool,
    /// Whether each outage runs its course before the next begins, so that the other nodes get work done.
    pub finishes_outages: bool,
    pub last_outage: Outage,
    /// How much later an outage begins than its rule asks, which leaves time to take copies.
    pub outage_notice_us: u64,
    /// When the network heals. That line is added late, because another fault may come first.
    pub heal_us: Option<u64>,
    /// Whether a partition is the network's only fault.
    pub is_partitioned: bool,
    pub held: Vec<HeldMessage>,
    /// The sender that has last joined a race.
    pub rival: Option<Rival>,
    /// Whether the network duplicates messages at random.
    pub is_duplicating: bool,
    /// How many operations the rules have added.
    pub operations: u64,
}

impl Nemesis {
    pub fn new(scope: Scope, outages_overlap: bool, mut sampler: Sampler, world: &World) -> Self {
        let servers = (0..world.kernel.servers).map(NodeId);
        let mut fallible = sampler.shuffled(servers.clone());
        fallible.retain(|node| !scope.spared.contains(node));
        if scope.keeps_majority {
            fallible.truncate((servers.len() - 1) / 2);
        }
        Nemesis {
            scope,
            sampler,
            names: servers.map(|node| world.kernel.node_name(node)).collect(),
            fallible,
            outages_overlap,
            finishes_outages: false,
            last_outage: Outage::default(),
            outage_notice_us: 0,
            heal_us: None,
            is_partitioned: false,
            held: Vec::new(),
            rival: None,
            is_duplicating: false,
            operations: 0,
        }
    }

    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.names.len() as u16).map(NodeId)
    }

    pub fn any_server(&mut self) -> NodeId {
        NodeId(self.sampler.between(0, self.names.len() as u64 - 1) as u16)
    }

    pub fn selector(&self, nodes: &[NodeId]) -> Selector {
        let mut nodes = nodes.to_vec();
        nodes.order();
        Selector::Names(nodes.into_iter().map(|node| self.name(node)).collect())
    }

    pub fn name(&self, node: NodeId) -> NodeName {
        self.names[node.index()].clone()
    }

    /// The next time after this one that is easy to read, and still precise beside a latency.
    pub fn round(&self, us: u64) -> u64 {
        (us + 1).next_multiple_of(10_u64.pow((self.scope.latency_us / 8).ilog10().min(3)))
    }

    /// Draws the end of a fault that begins at `at_us`.
    pub fn end_of(&mut self, at_us: u64, duration_max_us: u64) -> u64 {
        let duration_us = self.sampler.between(duration_max_us / 3, duration_max_us);
        let latest_us = self.scope.until_us.min(at_us + self.scope.outage_max_us);
        self.round(at_us + duration_us).min(latest_us)
    }

    /// Adds the repairs that have no line yet.
    pub fn repair(&mut self, world: &mut World) {
        if let Some(heal_us) = self.heal_us.take() {
            world.add_line(heal_us, Action::Heal(None));
        }
        self.release_until(u64::MAX, world);
    }
}
