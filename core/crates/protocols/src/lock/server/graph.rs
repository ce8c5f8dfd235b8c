//! The leader's wait-for graph, with an edge from each waiting client to the lock's holder. A cycle
//! is a deadlock (Coffman et al. 1971). A request that would close a cycle is refused, and its
//! client must release its locks and start over.

use super::{Rule, Server, Text};
use crate::process::NodeId;
use alloc::vec::Vec;

impl Server {
    /// The holders that this client is waiting for.
    fn waits_for(&self, client: NodeId) -> Vec<NodeId> {
        let waits = self
            .locks
            .iter()
            .filter(|(_, lock)| lock.waiting.iter().any(|waiter| waiter.client == client))
            .filter_map(|(name, _)| self.holding(name).owner)
            .map(|(holder, _)| holder);
        let kept = self.edges.iter().filter(|(from, _)| *from == client).map(|(_, to)| *to);
        waits.chain(kept).filter(|holder| *holder != client).collect()
    }

    /// With the `stale-edges` bug, records an edge that is never removed.
    pub(super) fn record_stale_edge(&mut self, client: NodeId, name: &Text) {
        if self.config.rules.is_on(Rule::FreshEdges) {
            return;
        }
        if let Some((holder, _)) = self.holding(name).owner {
            self.edges.push((client, holder));
        }
    }

    /// Whether the lock's holder is waiting for `client`, directly or through other clients.
    pub(super) fn would_deadlock(&self, client: NodeId, name: &Text) -> bool {
        let mut reached: Vec<NodeId> = Vec::new();
        let holder = self.holding(name).owner.map(|(holder, _)| holder);
        let mut next: Vec<NodeId> = holder.into_iter().collect();
        while let Some(node) = next.pop() {
            if node == client {
                return true;
            }
            if !reached.contains(&node) {
                reached.push(node);
                next.extend(self.waits_for(node));
            }
        }
        false
    }

    /// Whether `client` is really deadlocked, for the checker. `waiting` gives the lock that each
    /// client is actually waiting for, and the leader's own graph is not used.
    pub fn is_in_a_cycle(&self, client: NodeId, waiting: impl Fn(NodeId) -> Option<Text>) -> bool {
        let holder = |name: &Text| self.holding(name).owner.map(|(holder, _)| holder);
        let mut node = client;
        for _ in 0..64 {
            let Some(next) = waiting(node).and_then(|name| holder(&name)) else { return false };
            if next == client {
                return true;
            }
            node = next;
        }
        false
    }
}
