//! A shard's committed versions.

use crate::kit::*;
use crate::transactions::data::{Target, Version};
use crate::transactions::message::Commit;
use crate::transactions::queue::Queue;
use alloc::collections::BTreeMap;

/// A multiversion store. A row's newest version is never collected, even if it is a tombstone,
/// because conflict checks need to know when the row was deleted.
#[derive(Clone, Debug, Default, Hash)]
pub struct Store {
    /// Each row's versions in commit order.
    rows: BTreeMap<Text, Queue<Version>>,
    /// Snapshots from this commit number on are complete.
    pub horizon: u64,
}

impl Store {
    pub fn new(initial: impl Iterator<Item = Version>) -> Store {
        let mut store = Store::default();
        initial.for_each(|version| store.add(version));
        store
    }

    fn add(&mut self, version: Version) {
        self.rows.entry(version.key.clone()).or_default().push(version);
    }

    pub fn version_count(&self) -> usize {
        self.rows.values().map(Queue::len).sum()
    }

    /// A row's versions, oldest first.
    pub fn versions(&self, key: &str) -> Option<&Queue<Version>> {
        self.rows.get(key)
    }

    /// The newest version of each row.
    pub fn latest(&self) -> impl Iterator<Item = &Version> {
        self.rows.values().filter_map(Queue::last)
    }

    /// The newest version of one row.
    pub fn latest_of(&self, key: &str) -> Option<&Version> {
        self.rows.get(key)?.last()
    }

    /// The rows as they were after this commit number, with their tombstones.
    pub fn read(&self, target: &Target, snapshot: u64) -> Vec<Version> {
        let rows = self.rows.iter().filter(|(key, _)| target.covers(key));
        let visible = rows.filter_map(|(_, versions)| {
            versions.get(versions.partition_point(|it| it.commit <= snapshot).checked_sub(1)?)
        });
        visible.cloned().collect()
    }

    /// Adds a transaction's versions, and collects those that no snapshot can see any more.
    /// Returns whether there were any.
    pub fn install(&mut self, writes: Vec<Version>, commit: Commit) -> bool {
        writes.into_iter().for_each(|write| self.add(Version { commit: commit.number, ..write }));
        self.horizon = self.horizon.max(commit.horizon);
        let mut has_collected = false;
        for versions in self.rows.values_mut() {
            let hidden = versions.partition_point(|it| it.commit <= self.horizon).saturating_sub(1);
            versions.drop_front(hidden);
            has_collected |= hidden > 0;
        }
        has_collected
    }

    /// Roughly how many heap bytes a `later` copy does not share.
    pub fn heap_size(&self, later: Option<&Store>) -> usize {
        let row = |(key, versions): (&Text, &Queue<Version>)| {
            size_of_val(versions) + versions.heap_size(later.and_then(|it| it.versions(key)))
        };
        self.rows.iter().map(row).sum()
    }
}
