//! The identity of a node.

use crate::renaming::Tag;
use core::hash::{Hash, Hasher};

/// The ID of a node in a run. Servers are numbered first (n1 is 0), then services, then clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NodeId(pub u16);

impl Hash for NodeId {
    fn hash<H: Hasher>(&self, state: &mut H) {
        Tag::Node.mark(u64::from(self.0), state);
    }
}

impl NodeId {
    /// The node's index in the run's list of nodes.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}
