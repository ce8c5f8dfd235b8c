//! Turns a fault of a node into lines of the scenario: the fault, and its repair.

use super::nemesis::{Nemesis, Outage};
use super::rules::{NodeFault, Rule};
use crate::language::{Action, CommandCall, CommandValue};
use crate::process::NodeId;
use crate::view::Status;
use crate::world::World;
use alloc::vec;
use alloc::vec::Vec;

/// How often a node that restarts has been killed, and so keeps what it has not synced.
const KILL_PERCENT: u64 = 20;
/// How often a fault of all of a node's links spares one.
const SPARE_LINK_PERCENT: u64 = 30;
/// The rules may be this many operations ahead of their rate, so that they can begin with a burst.
const EARLY_OPERATIONS: u64 = 3;

impl Nemesis {
    /// Injects a rule's fault at `at_us`, unless the run's limits forbid that.
    pub fn inject(
        &mut self,
        fault: NodeFault,
        node: NodeId,
        at_us: u64,
        rule: &Rule,
        world: &mut World,
    ) {
        let is_instant =
            matches!(fault, NodeFault::Operation | NodeFault::Restart | NodeFault::RestartSeveral);
        let at_us = if is_instant { at_us } else { at_us + self.outage_notice_us };
        let may_interrupt = (self.outages_overlap || rule.is_main) && !self.finishes_outages;
        let Outage { from_us, until_us, .. } = self.last_outage;
        let must_wait = at_us < if may_interrupt { from_us } else { until_us };
        let status = world.kernel.node(node).effective_status();
        match fault {
            _ if at_us >= self.scope.until_us => return,
            NodeFault::Operation => {}
            _ if !self.fallible.contains(&node) || status == Status::Down => return,
            NodeFault::Restart => self.restart(&[node], at_us, at_us, world),
            NodeFault::RestartSeveral => {
                let others = self.fallible.len() as u64 - 1;
                let count = self.sampler.between(others / 2, others);
                let nodes = self.with_others(node, count as usize);
                self.restart(&nodes, at_us, at_us, world);
            }
            _ if must_wait => return,
            _ => {
                let until_us = self.end_of(at_us, rule.duration_max_us);
                self.last_outage = Outage { node: Some(node), from_us: at_us, until_us };
                self.begin_outage(fault, node, world);
            }
        }
        let has_operation =
            fault == NodeFault::Operation || rule.adds_operation && fault != NodeFault::Crash;
        let is_due = self.operations.saturating_sub(EARLY_OPERATIONS)
            * self.scope.operation_interval_us
            <= at_us;
        if let Some((name, choice_max)) = self.scope.operation.filter(|_| has_operation && is_due) {
            self.operations += 1;
            let arguments = vec![CommandValue::Number(self.sampler.between(0, choice_max))];
            let call = CommandCall { name: name.into(), arguments };
            let node = match &self.scope.operated[..] {
                [] => node,
                operated => operated[node.index() % operated.len()],
            };
            world.add_line(at_us, Action::Tell(self.selector(&[node]), call));
        }
    }

    /// A node, and up to this many others that may fail.
    fn with_others(&mut self, node: NodeId, count: usize) -> Vec<NodeId> {
        let others = self.sampler.shuffled(self.fallible.iter().copied().filter(|it| *it != node));
        [node].into_iter().chain(others.into_iter().take(count)).collect()
    }

    fn restart(&mut self, nodes: &[NodeId], down_us: u64, up_us: u64, world: &mut World) {
        let kills = self.scope.allows("kill") && self.sampler.percent(KILL_PERCENT)
            || !self.scope.allows("crash");
        let stop = if kills { Action::Kill } else { Action::Crash };
        world.add_line(down_us, stop(self.selector(nodes)));
        world.add_line(up_us, Action::Restart(self.selector(nodes)));
    }

    fn begin_outage(&mut self, fault: NodeFault, node: NodeId, world: &mut World) {
        let Outage { from_us, until_us, .. } = self.last_outage;
        let actions = self.network_faults(fault, node);
        let is_partition = matches!(actions[..], [Action::Partition(_)]);
        let replaces_partition =
            core::mem::replace(&mut self.is_partitioned, is_partition) && is_partition;
        match self.heal_us.take() {
            Some(heal_us) if heal_us > from_us && replaces_partition => {}
            Some(heal_us) if heal_us > from_us && self.outages_overlap => {
                self.heal_us = Some(heal_us.min(until_us));
                self.is_partitioned = false;
            }
            Some(heal_us) => world.add_line(heal_us.min(from_us), Action::Heal(None)),
            None => {}
        }
        self.heal_us = self.heal_us.or((!actions.is_empty()).then_some(until_us));
        actions.into_iter().for_each(|action| world.add_line(from_us, action));
        match fault {
            NodeFault::Crash => self.restart(&[node], from_us, until_us, world),
            NodeFault::Pause => {
                let pause = Action::Pause(self.selector(&[node]), Some(until_us - from_us));
                world.add_line(from_us, pause);
            }
            _ => {}
        }
    }

    /// What a fault does to the network. It lasts until `heal`.
    fn network_faults(&mut self, fault: NodeFault, node: NodeId) -> Vec<Action> {
        use NodeFault::*;
        let mut peers = self.sampler.shuffled(self.servers().filter(|it| *it != node));
        let links: Vec<[NodeId; 2]> = match fault {
            Isolate | Partition if !peers.is_empty() => {
                let others =
                    if fault == Partition { (peers.len() / 2).saturating_sub(1) } else { 0 };
                let minority = self.with_others(node, others);
                peers.retain(|it| !minority.contains(it));
                let sides = vec![self.selector(&minority), self.selector(&peers)];
                return vec![Action::Partition(sides)];
            }
            CutRandomLinks => {
                let cut_percent = self.sampler.between(25, 65);
                let all = [&[node], &peers[..]].concat();
                let links = all.iter().flat_map(|from| all.iter().map(move |to| [*from, *to]));
                links.filter(|[from, to]| from != to && self.sampler.percent(cut_percent)).collect()
            }
            CutOutgoing | CutIncoming | CutBothWays | ClogOutgoing | ClogIncoming => {
                if fault == CutBothWays || self.sampler.percent(SPARE_LINK_PERCENT) {
                    peers.truncate(peers.len().saturating_sub(1).max(1));
                }
                let is_incoming = matches!(fault, CutIncoming | ClogIncoming);
                let link = |&peer: &NodeId| if is_incoming { [peer, node] } else { [node, peer] };
                peers.iter().map(link).collect()
            }
            _ => Vec::new(),
        };
        let action = |link: [NodeId; 2]| match (fault, link.map(|it| self.name(it))) {
            (ClogOutgoing | ClogIncoming, [a, b]) => {
                Action::Clog { a, b, both: false, span_us: None }
            }
            (_, [a, b]) => Action::Cut { a, b, both: fault == CutBothWays },
        };
        links.into_iter().map(action).collect()
    }
}
