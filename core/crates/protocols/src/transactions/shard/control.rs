//! Concurrency control: when a statement is rejected, whom it waits for, what it reads, and what
//! is validated before a commit.

use super::{Participant, Shard};
use crate::kit::*;
use crate::transactions::data::{
    Access, Cause, Edit, Footprint, Target, Txn, TxnId, UNCOMMITTED, Version, put,
};
use crate::transactions::declare::Control;
use crate::transactions::rules::Rule;

impl Shard {
    /// Why the statement can never be executed, however long it waits.
    pub(super) fn objection(&self, txn: Txn, access: &Access) -> Option<Cause> {
        let (control, rules) = (self.config.control, self.config.rules);
        if control.reads_snapshot() && txn.snapshot < self.store.horizon {
            return Some(Cause::SnapshotTooOld);
        }
        let mut committed = self.store.latest();
        match (control, access) {
            // The first updater wins: no transaction overwrites a version that it cannot see.
            (
                Control::Snapshot | Control::SerializableSnapshot,
                Access::Write { key, .. } | Access::Update { key, .. },
            ) => {
                let is_newer = committed.any(|it| it.key == *key && it.commit > txn.snapshot);
                (is_newer && rules.is_on(Rule::FirstUpdaterWins)).then_some(Cause::WriteConflict)
            }
            // A younger transaction has replaced the value that this one should have read.
            (Control::Timestamps, Access::Read(target)) => {
                let is_late = committed.any(|it| target.covers(&it.key) && it.writer > txn.id);
                is_late.then_some(Cause::TooLate)
            }
            // A younger transaction has written the row, or has read it without seeing this write.
            (Control::Timestamps, Access::Write { key, .. } | Access::Update { key, .. }) => {
                let pending = self.participants.iter().flat_map(|it| &it.footprint.writes);
                let is_written =
                    committed.chain(pending).any(|it| it.key == *key && it.writer > txn.id);
                let is_read = rules.is_on(Rule::ReadTimestamps) && self.last_reader(key) > txn.id;
                (is_written || is_read).then_some(Cause::TooLate)
            }
            _ => None,
        }
    }

    /// Under locking, a read for update takes the exclusive lock at once. Two transactions that
    /// shared the lock first and then both tried to upgrade it would deadlock.
    pub(super) fn lock_for(&self, access: &Access, is_for_update: bool) -> Access {
        match (self.config.control, access) {
            (Control::Locking, Access::Read(Target::Key(key))) if is_for_update => {
                Access::Write { key: key.clone(), value: Text::default() }
            }
            _ => access.clone(),
        }
    }

    /// The places of the transactions that the statement at this place waits for.
    pub(super) fn blockers(&self, place: usize) -> impl Iterator<Item = usize> {
        let own = &self.participants[place];
        let blocks = move |(at, other): &(usize, &Participant)| {
            let Some(wait) = own.wait.as_ref().filter(|_| *at != place) else { return false };
            let theirs = &other.footprint;
            match (self.config.control, &wait.lock) {
                // A lock request also queues behind earlier ones, so that readers cannot starve a
                // writer. It skips those that wait for its own locks, which would be a deadlock.
                (Control::Locking, lock) => {
                    let earlier = other.wait.as_ref().filter(|_| *at < place).map(|it| &it.lock);
                    let is_ahead = earlier.is_some_and(|earlier| {
                        earlier.conflicts_with(lock) && !own.excludes(earlier)
                    });
                    is_ahead || other.excludes(lock)
                }
                (Control::Optimistic, Access::Write { .. } | Access::Update { .. }) => false,
                (Control::ReadUncommitted, Access::Read(_)) => false,
                (Control::Timestamps, Access::Read(target)) => {
                    other.txn.id < own.txn.id && theirs.has_written_in(target)
                }
                // A prepared transaction may have committed already, even before the snapshot.
                (_, Access::Read(target)) => other.is_prepared && theirs.has_written_in(target),
                (_, Access::Write { key, .. } | Access::Update { key, .. }) => {
                    theirs.has_written(key)
                }
            }
        };
        self.participants.iter().enumerate().filter(blocks).map(|(at, _)| at)
    }

    /// Executes a statement that nothing blocks. A write stays private until the commit.
    pub(super) fn execute(&mut self, place: usize) {
        let Some(wait) = self.participants[place].wait.take() else { return };
        self.participants[place].reserved = Some(wait.lock).filter(|lock| *lock != wait.access);
        self.participants[place].rows = match wait.access {
            Access::Read(target) => self.read(place, target),
            Access::Write { key, value } => {
                self.write(place, key, value);
                Vec::new()
            }
            Access::Update { key, edit } => self.update(place, key, &edit),
        };
    }

    fn write(&mut self, place: usize, key: Text, value: Text) {
        let own = &mut self.participants[place];
        let version = Version { key, value, writer: own.txn.id, commit: UNCOMMITTED };
        put(&mut own.footprint.writes, version);
    }

    /// The row may have changed since the search. As in PostgreSQL's read committed, the predicate
    /// is then tested on the new version. Under snapshot isolation, `objection` rules that case out.
    fn update(&mut self, place: usize, key: Text, edit: &Edit) -> Vec<Version> {
        let Participant { txn, footprint, .. } = &self.participants[place];
        let row = match footprint.writes.iter().find(|write| write.key == key) {
            Some(own) => Some(own.clone()),
            None if self.config.control == Control::Optimistic => {
                self.store.read(&Target::Key(key.clone()), txn.snapshot).pop()
            }
            None => self.store.latest_of(&key).cloned(),
        };
        if let Some(value) = row.as_ref().and_then(|row| edit.apply(row)) {
            self.write(place, key, value);
        }
        row.into_iter().collect()
    }

    fn read(&mut self, place: usize, target: Target) -> Vec<Version> {
        let (control, rules) = (self.config.control, self.config.rules);
        let txn = self.participants[place].txn;
        let snapshot = if control.reads_snapshot() { txn.snapshot } else { u64::MAX };
        let mut rows = self.store.read(&target, snapshot);
        let pending = self.participants.iter().flat_map(|it| &it.footprint.writes);
        for write in pending.filter(|write| target.covers(&write.key)) {
            if write.writer == txn.id || control == Control::ReadUncommitted {
                put(&mut rows, write.clone());
            }
        }

        self.stamp_read(&target, txn.id);
        let protected = match (control, &target) {
            (Control::ReadUncommitted | Control::ReadCommitted | Control::Snapshot, _) => {
                Vec::new()
            }
            (Control::Locking, _) if !rules.is_on(Rule::HoldReadLocks) => Vec::new(),
            (Control::Locking, Target::Range(_)) if !rules.is_on(Rule::RangeLocks) => rows
                .iter()
                .filter(|row| row.exists())
                .map(|row| Target::Key(row.key.clone()))
                .collect(),
            _ => alloc::vec![target],
        };
        let reads = &mut self.participants[place].footprint.reads;
        for target in protected {
            if !reads.contains(&target) {
                reads.push(target);
            }
        }
        rows
    }

    pub(super) fn stamp_read(&mut self, target: &Target, reader: TxnId) {
        if self.config.control == Control::Timestamps {
            match self.read_timestamps.iter_mut().find(|(known, _)| known == target) {
                Some((_, youngest)) => *youngest = reader.max(*youngest),
                None => self.read_timestamps.push((target.clone(), reader)),
            }
        }
    }

    /// A row's read timestamp, or 0.
    pub fn last_reader(&self, key: &str) -> TxnId {
        let stamps = self.read_timestamps.iter().filter(|(target, _)| target.covers(key));
        stamps.map(|(_, reader)| *reader).max().unwrap_or(0)
    }

    /// Optimistic validation: nothing that the transaction has read may have changed since its
    /// snapshot. It must not conflict with a prepared transaction either, because their commit
    /// order is still open. A read-only transaction is serialized at its snapshot and always
    /// passes.
    pub(super) fn validate(&self, place: usize, is_read_only: bool) -> bool {
        if self.config.control != Control::Optimistic || is_read_only {
            return true;
        }
        let Participant { txn, footprint: own, .. } = &self.participants[place];
        let checks_reads = self.config.rules.is_on(Rule::ValidateReads);
        let is_stale = |newer: &Version| {
            if checks_reads { own.has_read(&newer.key) } else { own.has_written(&newer.key) }
        };
        let conflicts = |theirs: &Footprint| {
            theirs.writes.iter().any(|write| is_stale(write) || own.has_written(&write.key))
                || checks_reads && theirs.reads_overlap_writes_of(own)
        };
        !self.store.latest().any(|it| it.commit > txn.snapshot && is_stale(it))
            && !self.participants.iter().any(|it| it.is_prepared && conflicts(&it.footprint))
    }

    /// What a yes vote tells the coordinator's certifier.
    pub(super) fn conflict_sets(&self, place: usize) -> Footprint {
        if self.config.control != Control::SerializableSnapshot {
            return Footprint::default();
        }
        let mut footprint = self.participants[place].footprint.clone();
        if !self.config.rules.is_on(Rule::InsertsConflict) {
            footprint
                .writes
                .retain(|write| self.store.latest_of(&write.key).is_some_and(Version::exists));
        }
        footprint
    }
}
