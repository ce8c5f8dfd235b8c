//! The name of a numbered node.

/// A numbered name, such as `n3` or `c1`.
///
/// Every node of a run also has one as its key, even if scenarios call it something else. Convert
/// such a key to a [`NodeName`](crate::language::NodeName) to find out what it stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Name {
    /// The letter for the kind of node, such as `n` for servers and `c` for clients.
    pub prefix: char,
    /// The node's number, from 1. Nodes that run a user's program start at `n0`.
    pub number: u16,
}
