//! The values that a process exchanges with the network, its disk and the workload.

use super::NodeId;
use crate::renaming::Tag;
use core::fmt::Debug;
use core::hash::{Hash, Hasher};

/// A node's part in a run. Node IDs count the servers first, then the services, then the clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// One of the nodes that a scenario's `nodes` line counts.
    Server,
    /// A supporting node, such as a storage or a time server. See
    /// [`Declaration::services`](crate::declare::Declaration#structfield.services).
    Service,
    /// Takes operations from the workload, and sends requests to the servers.
    Client,
}

/// The position of a record in a node's log, counted from 1. The count continues across restarts
/// and compactions, but the positions of records that a crash has lost are used again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct WriteId(pub u64);

impl Hash for WriteId {
    fn hash<H: Hasher>(&self, state: &mut H) {
        Tag::Write.mark(self.0, state);
    }
}

impl WriteId {
    /// The position before the first record. As an `after` argument, it waits for nothing.
    pub const NONE: WriteId = WriteId(0);
}

/// Identifies a client operation. It is unique in a run, even if the client restarts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId {
    /// The client that was given the operation.
    pub client: NodeId,
    /// Counts that client's operations, from 1.
    pub number: u64,
}

/// A message type. Messages are passed as values and never serialized, so this trait only tells the
/// simulator what one is called, how to draw it and how large it is.
pub trait Wire: Clone + Debug + Hash {
    /// The index of the message's kind in
    /// [`Declaration::messages`](crate::declare::Declaration::messages).
    fn kind(&self) -> u8;
    /// The term, ballot or other epoch that the message carries, or 0 if it has none.
    fn epoch(&self) -> u64 {
        0
    }
    /// The number to print on the message, such as a log index or a request number, or 0 for none.
    fn number(&self) -> u64 {
        0
    }
    /// Its approximate size, headers included, which counts against a link's `bandwidth`.
    fn bytes(&self) -> u32 {
        64
    }
    /// The stream that it is part of, if any. It does not overtake an earlier message of that stream
    /// on its link, unless that one is lost or held.
    #[doc(hidden)]
    fn stream(&self) -> Option<u64> {
        None
    }
}

/// One item that a process reads from its disk at boot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stored<'a, R> {
    /// An intact record.
    Record(&'a R),
    /// A record that a power cut left half written. It is always the last item.
    Torn,
    /// A record that does not match its checksum. If the process starts anyway, the simulator cuts
    /// the log off before this record and boots the process from what is left.
    Corrupt,
}

/// The result of a sync.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DiskEvent {
    /// All records up to and including this one are synced.
    Durable(WriteId),
    /// The sync has failed. This record and those after it may be lost, even if a later sync
    /// succeeds (Rebello et al., "Can Applications Recover from fsync Failures?", 2020).
    Failed(WriteId),
}

/// The reason why a process refuses to start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BootError(pub &'static str);
