//! A node's disk: which records are written, synced or damaged, and how long a sync takes.

use super::{Input, Kernel, Pending};
use crate::draw::{Purpose, below, between, chance, draw};
use crate::language::DiskFault;
use crate::process::{NodeId, WriteId};
use crate::trace::EventId;
use alloc::vec::Vec;

/// How far a node's disk has got. Records are numbered from 1, and their contents are kept with the
/// processes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DiskState {
    /// How many records have been written.
    pub written: u64,
    /// How many of them the disk has reported as synced.
    pub durable: u64,
    /// How many are really on the medium. This is less than `durable` after a sync that lied.
    pub safe: u64,
    /// Its active faults, each with the [expiry](super::Kernel::schedule_expiry) that ends it.
    pub faults: Vec<(DiskFault, u32)>,
    /// Compaction has removed the records up to this one.
    pub compacted: u64,
    /// Pending compactions: the record that must reach the medium first, and the last one to
    /// remove.
    pub compactions: Vec<(u64, u64)>,
    /// Corrupt records, which no longer match their checksum.
    pub rotten: Vec<u64>,
    /// Records that a failed sync should have stored. They are lost when the process stops.
    pub holes: Vec<u64>,
    /// The last sync failed and the process has not been told yet. No other sync starts until then.
    pub failed: bool,
    /// The last record of the sync in progress.
    pub syncing: Option<u64>,
    /// Rises at each boot, so that a sync from before it is ignored.
    pub session: u32,
    /// The event that wrote the newest record, and the event that wrote the last record of the
    /// current sync. The second is the cause of that sync's completion.
    pub writers: (Option<EventId>, Option<EventId>),
}

impl DiskState {
    /// The first active fault that matches.
    pub fn fault(&self, wanted: impl Fn(&DiskFault) -> bool) -> Option<DiskFault> {
        self.faults.iter().map(|(fault, _)| *fault).find(wanted)
    }

    /// Whether this fault is active.
    pub fn has(&self, fault: DiskFault) -> bool {
        self.fault(|known| *known == fault).is_some()
    }

    /// Carries out the compactions whose records have reached the medium.
    pub fn compact(&mut self) {
        let safe = self.safe;
        for (_, upto) in self.compactions.extract_if(.., |(at, _)| *at <= safe) {
            self.compacted = self.compacted.max(upto);
        }
        let compacted = self.compacted;
        self.rotten.retain(|&record| record > compacted);
        self.holes.retain(|&record| record > compacted);
    }

    /// Whether a record has reached the medium. If it is corrupted later, its checksum keeps a
    /// careful process from starting without it.
    pub fn holds(&self, record: u64) -> bool {
        record <= self.safe && !self.holes.contains(&record)
    }

    /// The disk starts with this many records, all of them synced.
    pub(crate) fn preload(&mut self, records: u64) {
        (self.written, self.durable, self.safe) = (records, records, records);
    }

    #[inline]
    pub(crate) fn append(&mut self, writer: EventId) {
        self.written += 1;
        self.writers.0 = Some(writer);
    }

    /// Removes the records up to `upto` as soon as record `at` is on the medium.
    pub(crate) fn compact_when_safe(&mut self, upto: WriteId, at: WriteId) {
        self.compactions.push((at.0, upto.0));
        self.compact();
    }

    /// Reports the records up to `upto` as synced. They really are, unless the disk lies.
    pub(crate) fn mark_synced(&mut self, upto: u64) {
        self.durable = upto;
        if !self.has(DiskFault::Lies) {
            self.safe = upto;
            self.compact();
        }
    }

    /// Ends the sync in progress, if there is one, and returns what its process is told.
    pub(crate) fn complete_sync(&mut self) -> Option<Input> {
        let upto = self.syncing.take()?;
        if !self.has(DiskFault::Fails) && !self.has(DiskFault::Full) {
            self.mark_synced(upto);
            return Some(Input::Durable(WriteId(upto)));
        }
        // The system treats these records as clean although the medium lacks them, so a later sync
        // skips them.
        for record in self.durable + 1..=upto {
            if !self.holes.contains(&record) {
                self.holes.push(record);
            }
        }
        self.failed = true;
        Some(Input::Failed(WriteId(self.durable + 1)))
    }

    pub(crate) fn cancel_sync(&mut self) {
        self.syncing = None;
        self.session += 1;
        self.failed = false;
    }

    /// How many unsynced records come before the first that a failed sync has lost, if one has.
    pub(crate) fn unsynced_before_failure(&self) -> Option<u64> {
        self.holes.iter().min().map(|first| first.saturating_sub(self.safe + 1))
    }

    /// The process stops, and only the first `kept` of the unsynced records survive.
    pub(crate) fn lose_unsynced(&mut self, kept: u64) {
        self.written = self.safe + kept;
        // Trailing records that a failed sync lost simply vanish. Earlier ones read as corrupt.
        while self.written > self.safe && self.holes.contains(&self.written) {
            self.written -= 1;
        }
        let written = self.written;
        self.compactions.retain(|(at, _)| *at <= written);
        self.durable = self.durable.min(written);
        self.rotten.append(&mut self.holes);
        self.rotten.retain(|&record| record <= written);
    }

    /// Drops the first corrupt record and all after it. Returns how many records are left.
    pub(crate) fn cut_at_corruption(&mut self) -> usize {
        if let Some(first) = self.rotten.drain(..).min() {
            self.written = first - 1;
            self.safe = self.safe.min(self.written);
        }
        self.written as usize
    }
}

impl Kernel {
    /// Starts a sync of everything written, if the disk is idle and has something to sync.
    #[cfg_attr(not(debug_assertions), inline(always))]
    #[doc(hidden)]
    pub fn start_sync(&mut self, id: NodeId) {
        let disk = &self.node(id).disk;
        if disk.written != disk.durable && disk.syncing.is_none() && !disk.failed {
            self.sync(id);
        }
    }

    #[inline(never)]
    fn sync(&mut self, id: NodeId) {
        let range = self.sync_us;
        let node = self.node(id);
        let upto = node.disk.written;
        let key = [node.key(), upto, u64::from(node.disk.session)];
        let span_us = between(draw(self.seed, Purpose::Sync, &key), range.low, range.high);
        let session = node.disk.session;
        let slow = node.disk.fault(|fault| matches!(fault, DiskFault::Slow(_)));
        let slow_us =
            slow.map_or_default(|fault| if let DiskFault::Slow(us) = fault { us } else { 0 });
        let span_us = span_us + slow_us;
        let disk = &mut self.node_mut(id).disk;
        disk.syncing = Some(upto);
        disk.writers.1 = disk.writers.0;
        self.schedule(self.now_us + span_us, Pending::Sync { node: id.0, session });
    }

    /// How many of the unsynced records survive a power cut, and whether the next is torn.
    pub fn draw_survivors(&self, id: NodeId) -> (u64, bool) {
        let node = self.node(id);
        let unsynced = node.disk.written - node.disk.safe;
        if unsynced > 0 && node.disk.has(DiskFault::Tears) {
            return (unsynced - 1, true);
        }
        let key = [node.key(), self.now_us, node.disk.written];
        let first = draw(self.seed, Purpose::Survival, &key);
        let kept = below(first, unsynced + 1);
        let torn = kept < unsynced && chance(crate::draw::mix(first), 500_000);
        (kept, torn)
    }
}
