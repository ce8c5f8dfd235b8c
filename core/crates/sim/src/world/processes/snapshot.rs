//! Copies one node out of a run, for the model checker to start from.

use super::Processes;
use crate::chunks::Chunked;
use crate::process::{EffectOf, NodeId, Process};
use crate::world::Protocol;
use alloc::vec::Vec;

/// The part of a node that has the protocol's types.
pub struct NodeSnapshot<P: Process> {
    /// `None` while the node is down.
    pub process: Option<P>,
    /// Every record on its disk.
    pub records: Chunked<P::Record>,
    /// Its timers, by slot.
    pub timers: Vec<P::Timer>,
    /// The last handler's effects, if they have not been released.
    pub fresh: Vec<EffectOf<P>>,
    /// Effects that wait for a sync.
    pub held: Vec<EffectOf<P>>,
}

impl<P: Protocol<Process: Clone>> Processes<P> {
    /// A copy of one node.
    pub fn snapshot(&self, node: NodeId) -> NodeSnapshot<P::Process> {
        let node = self.nodes[node.index()].clone();
        NodeSnapshot {
            process: node.process,
            records: node.records,
            timers: node.timers.0,
            fresh: node.effects,
            held: node.awaiting_sync,
        }
    }
}
