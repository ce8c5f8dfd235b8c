//! The checks that blocks get enough replicas, and that a restart does not give them more.

use super::super::declare::Invariant;
use super::super::message::Order;
use super::super::name_node::Health;
use super::super::placement::Topology;
use super::super::replica::BlockId;
use super::super::{Config, FileSystem, Message, Node};
use super::{Invariants, violation};
use crate::common::pictures::text::counted;
use crate::kit::*;
use alloc::collections::BTreeSet;
use alloc::format;

/// The name node's latest start.
#[derive(Clone, Debug, Default)]
pub(super) struct Restart {
    /// The blocks that were complete then, and have not been written since.
    pub blocks: BTreeSet<BlockId>,
    /// The time on its own clock, from its first handler on.
    local_us: Option<u64>,
}

/// What these replicas lack of what the running data nodes could give them.
fn shortfall(holders: &[NodeId], config: &Config, kernel: &Kernel) -> Option<String> {
    let topology = Topology::new(config, kernel.servers);
    let running: Vec<_> =
        (0..kernel.servers).map(NodeId).filter(|it| kernel.node(*it).ready()).collect();
    if holders.len() < config.replication.min(running.len()).max(1) {
        return Some(format!("has {} on running nodes", counted(holders.len(), "good replica")));
    }
    let could_spread = config.replication > 1 && topology.spread(&running) > 1;
    (could_spread && topology.spread(holders) == 1)
        .then(|| format!("has all its replicas in rack {}", topology.rack(holders[0])))
}

impl Invariants {
    pub(super) fn note_restart(&mut self) {
        let blocks: BTreeSet<_> = self.disks.namespace.complete_blocks().map(|it| it.0).collect();
        self.examined.add(Invariant::NoStorm.index(), (!blocks.is_empty()).into());
        self.restart = Restart { blocks, local_us: None };
    }

    /// A name node that has only just started cannot tell a dead data node from one that has not
    /// reported yet, so it must not copy a block that really has its replicas.
    pub(super) fn needless_copy(
        &mut self,
        node: NodeId,
        config: &Config,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
    ) -> Option<Finding> {
        let local_us = kernel.node(node).clock.local_us(kernel.now_us);
        let age_us = local_us - *self.restart.local_us.get_or_insert(local_us);
        if age_us >= config.extension_us.max(config.heartbeat_us) {
            return None;
        }
        let mut orders = effects.iter().flat_map(|effect| match effect {
            Effect::Send { message: Message::Orders(_, orders), .. } => &orders[..],
            _ => &[],
        });
        orders.find_map(|order| {
            let Order::Copy(copy) = order else { return None };
            let (block, holders) = (copy.block, self.disks.serving(copy.block, kernel));
            let is_needless = self.restart.blocks.contains(&block)
                && shortfall(&holders, config, kernel).is_none();
            is_needless.then(|| {
                let replicas = counted(holders.len(), "replica");
                let statement = format!("m1 has block {block} copied, although it has {replicas}.");
                violation(Invariant::NoStorm, node, block, statement)
            })
        })
    }
}

/// The complete blocks that lack something, with their replicas and what they lack.
fn lacking<'a>(
    view: &'a WorldView<FileSystem>,
) -> impl Iterator<Item = (BlockId, Vec<NodeId>, String)> + 'a {
    let (disks, config) = (&view.checker().disks, view.config_of(NodeId(view.kernel().servers)));
    disks.namespace.complete_blocks().filter_map(move |(block, _)| {
        let holders = disks.serving(block, view.kernel());
        let lack = shortfall(&holders, config, view.kernel())?;
        Some((block, holders, lack))
    })
}

pub(super) fn judgement(view: &WorldView<FileSystem>) -> Judgement {
    let complete = view.checker().disks.namespace.complete_blocks().count();
    match (lacking(view).next(), missing_nodes(view)) {
        (Some((block, _, lack)), _) => Judgement::TooEarly(format!("block {block} {lack}")),
        (None, Some(why)) if complete > 0 => Judgement::NotJudged(why),
        _ => Judgement::of(complete as u64, "complete block", "complete blocks"),
    }
}

/// Why the running data nodes cannot give a block its replicas or its racks, if they cannot.
fn missing_nodes(view: &WorldView<FileSystem>) -> Option<String> {
    let config = view.config_of(NodeId(view.kernel().servers));
    let topology = Topology::new(config, view.kernel().servers);
    let all: Vec<_> = view.servers().collect();
    let running: Vec<_> = view.servers().filter(|it| view.is_running(*it)).collect();
    if running.len() < config.replication {
        let nodes = counted(running.len(), "running data node");
        return Some(format!("{nodes} cannot hold {}", counted(config.replication, "replica")));
    }
    let has_lost_racks = topology.spread(&running) == 1 && topology.spread(&all) > 1;
    (config.replication > 1 && has_lost_racks).then(|| "only one rack is running".to_string())
}

/// A block will never get what it lacks if the name node knows the truth about it and about the
/// data nodes, has a replica to copy, and still sees nothing to do.
pub(super) fn at_rest(view: &WorldView<FileSystem>) -> Option<Finding> {
    let id = NodeId(view.kernel().servers);
    let Some(Node::Name(own)) = view.process(id) else { return None };
    if view.servers().any(|it| view.is_running(it) != (own.health(it) == Health::Live)) {
        return None;
    }
    let volumes = &view.checker().disks.volumes;
    lacking(view).find_map(|(block, holders, lack)| {
        let is_complete = own.namespace.blocks.get(&block)?.pipeline.is_none();
        // A bad replica has to be deleted before its node can take a good one.
        let has_bad = |it: NodeId| {
            !holders.contains(&it) && volumes[it.index()].replicas.contains_key(&block)
        };
        let is_settled = is_complete
            && own.is_content_with(block)
            && own.holders(block) == holders
            && !view.servers().any(|it| view.is_running(it) && has_bad(it));
        let at = *holders.first().filter(|_| is_settled)?;
        Some(violation(Invariant::Spread, at, block, format!("At rest, block {block} {lack}.")))
    })
}
