//! The faults that have begun and not ended. Progress can be demanded only once they have.

use super::Kernel;
use crate::process::NodeId;
use crate::view::Status;

/// A fault that is in effect.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpenFault {
    /// The node has crashed, been killed or exited.
    Down(NodeId),
    /// The node is paused or suspended.
    Paused(NodeId),
    /// The node is slow.
    Slow(NodeId),
    /// The node's disk is faulty.
    Disk(NodeId),
    /// A link is cut or clogged, or the network is partitioned.
    Network,
}

impl OpenFault {
    /// The node that has it, unless it is the network's.
    pub fn node(self) -> Option<NodeId> {
        match self {
            Self::Down(id) | Self::Paused(id) | Self::Slow(id) | Self::Disk(id) => Some(id),
            Self::Network => None,
        }
    }
}

impl Kernel {
    /// The worst fault of each node that has one, and then the network's. Random loss and delay are
    /// no such faults, because they let messages through.
    #[doc(hidden)]
    pub fn open_faults(&self) -> impl Iterator<Item = OpenFault> {
        let of_nodes = self.ids().filter_map(|id| {
            let node = self.node(id);
            match node.effective_status() {
                Status::Down => Some(OpenFault::Down(id)),
                Status::Paused => Some(OpenFault::Paused(id)),
                Status::Up if node.slow.0 > 0 => Some(OpenFault::Slow(id)),
                Status::Up => (!node.disk.faults.is_empty()).then_some(OpenFault::Disk(id)),
            }
        });
        of_nodes.chain(self.links.is_broken().then_some(OpenFault::Network))
    }
}
