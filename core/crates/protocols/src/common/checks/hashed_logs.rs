//! What the checkers of primary-backup and Kafka know about logs whose entries carry an epoch.
//!
//! A log is represented by chained hashes: the hash at an index covers all entries up to it, so
//! two logs have the same prefix exactly if they have the same hash there. Indexes start at 1.

use crate::common::parts::epoch_log::{Change, Entry, OnDisk, chain};
use crate::kit::*;
use alloc::vec;

/// One server's log, in memory and on disk.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct HashedLog {
    /// The hash at each index. It is empty while the server is down.
    memory: Chunked<u64>,
    disk: OnDisk,
}

impl HashedLog {
    /// The index of the last entry in memory, or 0.
    pub fn last_index(&self) -> u64 {
        self.memory.len() as u64
    }

    /// The hash at this index of the log in memory.
    pub fn hash_at(&self, index: u64) -> Option<u64> {
        self.memory.get((index as usize).checked_sub(1)?).copied()
    }

    /// Appends an entry in memory, and returns its index and the hash there.
    pub fn append(&mut self, entry: &Entry) -> (u64, u64) {
        let hash = chain(self.memory.last(), entry);
        self.memory.push(hash);
        (self.last_index(), hash)
    }

    /// Removes the entries from `index` on from memory.
    pub fn truncate_from(&mut self, index: u64) {
        self.memory.truncate((index as usize).max(1) - 1);
    }

    /// Catches up with the server's disk. `change` says what a record does to this log.
    pub fn follow_disk<R: Clone>(
        &mut self,
        records: &Chunked<R>,
        change: impl Fn(&R) -> Change<'_>,
    ) {
        self.disk.follow(records, change);
    }

    /// Moves out the part that survives a crash: the log on disk.
    pub fn take_disk(&mut self) -> HashedLog {
        HashedLog { disk: core::mem::take(&mut self.disk), ..HashedLog::default() }
    }

    /// Whether the server has this prefix anywhere: in memory, or on disk even if not synced.
    pub fn has_copy(&self, index: u64, hash: u64) -> bool {
        self.hash_at(index) == Some(hash)
            || self.disk.get(index).is_some_and(|(stored, _)| stored == hash)
    }

    /// Whether this prefix would survive a crash of `owner`, the server whose log this is.
    pub fn is_durable(&self, index: u64, hash: u64, owner: NodeId, kernel: &Kernel) -> bool {
        let disk = &kernel.node(owner).disk;
        self.disk.get(index).is_some_and(|(stored, write)| stored == hash && disk.holds(write))
    }

    pub fn share_with(&mut self, earlier: &HashedLog) {
        self.memory.share(&earlier.memory);
        self.disk.share(&earlier.disk);
    }

    pub fn heap_size(&self, later: Option<&HashedLog>) -> usize {
        self.memory.weight(later.map(|later| &later.memory), |_| 0)
            + self.disk.weight(later.map(|later| &later.disk))
    }
}

/// The leader of each epoch and the first holder of each entry, over the whole run.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct EpochHistory {
    /// Each epoch and its leader, in the order in which they took over.
    leaders: Chunked<(u64, NodeId)>,
    /// For each index, the entries that it has had: the epoch, the hash and the first holder.
    entries: Chunked<Vec<(u64, u64, NodeId)>>,
}

impl EpochHistory {
    /// Records that a node leads an epoch. If that epoch has been led before, which must never
    /// happen, returns its latest leader.
    pub fn note_leader(&mut self, epoch: u64, node: NodeId) -> Option<NodeId> {
        let earlier = self.leaders.iter().rev().find(|(led, _)| *led == epoch).map(|it| it.1);
        self.leaders.push((epoch, node));
        earlier
    }

    /// Records that a node has an entry. If a log has had an entry with this index and epoch
    /// before, returns the first such log's hash and holder. Log matching demands the same hash.
    pub fn note_entry(
        &mut self,
        index: u64,
        epoch: u64,
        hash: u64,
        node: NodeId,
    ) -> Option<(u64, NodeId)> {
        while self.entries.len() < index as usize {
            self.entries.push(Vec::new());
        }
        let seen = self.entries.get_mut(index as usize - 1)?;
        let first = seen.iter().find(|it| it.0 == epoch).map(|&(_, hash, holder)| (hash, holder));
        if first.is_none() {
            seen.push((epoch, hash, node));
        }
        first
    }

    pub fn heap_size(&self, later: Option<&EpochHistory>) -> usize {
        self.leaders.weight(later.map(|later| &later.leaders), |_| 0)
            + self.entries.weight(later.map(|later| &later.entries), |seen| {
                size_of_val(&**seen) + 2 * size_of::<usize>()
            })
    }
}

/// Points a violation at an entry in the log of each node that it concerns.
pub(crate) fn at_entry(violation: Finding, index: u64, epoch: u64) -> Finding {
    let cells: Vec<_> = violation.nodes.iter().map(|&node| (node, index)).collect();
    violation.cells(cells).epoch(epoch).index(index)
}

/// The nodes of a violation that two servers share. They can be the same server.
pub(crate) fn both(first: NodeId, second: NodeId) -> Vec<NodeId> {
    if first == second { vec![first] } else { vec![first, second] }
}
