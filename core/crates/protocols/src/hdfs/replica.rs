//! Replicas, and the bytes in them.

use crate::kit::*;

/// Blocks are numbered from 1 in the order of their creation. No number is used twice, unless the
/// edit log is lost.
pub type BlockId = u64;

/// A lease is named after the operation that opened the file.
pub type LeaseId = RequestId;

/// The bytes that one writer has put into a block. They start where the previous extent ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Extent {
    pub writer: LeaseId,
    pub end: u64,
}

/// Symbolic data: who wrote which bytes. Only the checks compare it. The ends are ascending.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Content(Rc<[Extent]>);

impl Content {
    pub fn length(&self) -> u64 {
        self.0.last().map_or_default(|it| it.end)
    }

    /// Whether it has all of these bytes.
    pub fn holds(&self, extent: &Extent) -> bool {
        self.0.iter().any(|it| it.writer == extent.writer && it.end >= extent.end)
    }

    pub fn extend(&mut self, extent: Extent) {
        let is_continued = self.0.last().is_some_and(|it| it.writer == extent.writer);
        let kept = &self.0[..self.0.len() - usize::from(is_continued)];
        self.0 = kept.iter().copied().chain([extent]).collect();
    }

    pub fn truncate(&mut self, length: u64) {
        let mut start = 0;
        let kept = self.0.iter().take_while(|it| core::mem::replace(&mut start, it.end) < length);
        self.0 = kept.map(|it| Extent { end: it.end.min(length), ..*it }).collect();
    }
}

/// A replica's state. Recovery prefers the earlier ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    Finalized,
    /// Hadoop's "replica being written".
    #[default]
    Writing,
    /// Its data node restarted while it was being written: "replica waiting to be recovered".
    Waiting,
}

/// One data node's copy of a block.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Replica {
    /// Rises whenever a replica on this node is created, restamped or finalized. An order to delete
    /// names it, so that a late order cannot hit a newer replica.
    pub version: u64,
    /// The generation stamp. It never falls.
    pub stamp: u64,
    /// The stamp of the latest recovery. Anything with a lower stamp is refused.
    pub fence: u64,
    pub phase: Phase,
    pub content: Content,
    /// The bytes do not match their checksum.
    pub is_corrupt: bool,
}

/// What a data node reports about a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Summary {
    pub version: u64,
    pub stamp: u64,
    pub length: u64,
    pub phase: Phase,
}

impl Replica {
    pub fn summary(&self) -> Summary {
        let Replica { version, stamp, phase, .. } = *self;
        Summary { version, stamp, length: self.content.length(), phase }
    }

    /// Whether a message with this stamp is out of date.
    pub fn outranks(&self, stamp: u64) -> bool {
        self.stamp.max(self.fence) > stamp
    }
}
