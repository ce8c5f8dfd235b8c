//! A server's in-memory log. Entries are numbered from 1, and each is paired with the write that
//! persists it. Entries that a snapshot covers are discarded (dissertation §5.1).

use super::message::{Entries, Entry};
use crate::machine::{KeyValue, Replicated};
use crate::order::border;
use crate::process::WriteId;
use crate::segments::{Shared, Stretch};
use alloc::vec::Vec;
use core::fmt::{self, Debug};
use core::hash::{Hash, Hasher};

/// A run of entries from one term that are contiguous both in memory and on disk.
#[derive(Clone)]
struct Extent<M: Replicated> {
    /// The first entry's index, and the disk write that stores it.
    index: u64,
    write: WriteId,
    term: u64,
    entries: Stretch<Entry<M>>,
}

/// A log of entries, starting at index 1 or just after a snapshot.
#[derive(Clone)]
pub struct Log<M: Replicated = KeyValue> {
    /// The index, term and write of the last compacted entry, or zeros if there is none.
    base: (u64, u64, WriteId),
    last_index: u64,
    /// Invariant: the extents cover `base() + 1..=last_index` in order, with no gaps.
    extents: Vec<Extent<M>>,
}

impl<M: Replicated> Default for Log<M> {
    fn default() -> Self {
        Log { base: (0, 0, WriteId::NONE), last_index: 0, extents: Vec::new() }
    }
}

impl<M: Replicated> Log<M> {
    /// The index of the last compacted entry, or 0 if there is none.
    pub fn base(&self) -> u64 {
        self.base.0
    }

    /// The extent that holds the entry at `index`, and the entry's offset in it.
    fn find(&self, index: u64) -> Option<(&Extent<M>, usize)> {
        if index > self.last_index {
            return None;
        }
        let last = self.extents.last()?;
        let extent = if last.index <= index { last } else { self.find_earlier(index)? };
        Some((extent, (index - extent.index) as usize))
    }

    fn find_earlier(&self, index: u64) -> Option<&Extent<M>> {
        let end = border(self.extents.len(), &|offset| self.extents[offset].index <= index);
        self.extents.get(end.checked_sub(1)?)
    }

    /// The index of the last entry, or 0 if there has never been one.
    pub fn last_index(&self) -> u64 {
        self.last_index
    }

    /// The term of the last entry, or 0 if there has never been one.
    pub fn last_term(&self) -> u64 {
        self.term_at(self.last_index).unwrap_or(0)
    }

    /// The term of the entry at `index`, if it is known. Index 0 has term 0.
    pub fn term_at(&self, index: u64) -> Option<u64> {
        match self.find(index) {
            Some((extent, _)) => Some(extent.term),
            None if index == 0 => Some(0),
            None => (index == self.base.0).then_some(self.base.1),
        }
    }

    /// The entry at `index`, unless it is compacted or past the end.
    pub fn get(&self, index: u64) -> Option<&Entry<M>> {
        let (extent, offset) = self.find(index)?;
        extent.entries.get(offset)
    }

    /// A shared handle to the entry at `index`, which can outlive the log.
    pub fn shared(&self, index: u64) -> Option<Shared<Entry<M>>> {
        self.stretch(index, 1)?.shared().next()
    }

    /// The write that persists the entry at `index`. All compacted entries share one write, which
    /// covers them all.
    pub fn write_of(&self, index: u64) -> WriteId {
        match self.find(index) {
            Some((extent, offset)) => WriteId(extent.write.0 + offset as u64),
            None if 0 < index && index <= self.base.0 => self.base.2,
            None => WriteId::NONE,
        }
    }

    /// Allocates a new entry next to the last one if possible, so that `push` can extend the last
    /// extent.
    pub fn allot(&self, entry: Entry<M>) -> Shared<Entry<M>> {
        Shared::behind(self.extents.last().map(|last| &last.entries), entry)
    }

    /// Adds an entry at the end.
    pub fn push(&mut self, entry: &Shared<Entry<M>>, write: WriteId) {
        self.extend(&entry.stretch(), entry.term, write);
    }

    /// Appends entries from one term. Their writes are numbered consecutively from `write`.
    pub fn extend(&mut self, entries: &Stretch<Entry<M>>, term: u64, write: WriteId) {
        let index = self.last_index + 1;
        self.last_index += entries.count() as u64;
        let joined = self.extents.last_mut().is_some_and(|last| {
            last.write.0 + (index - last.index) == write.0
                && last.term == term
                && last.entries.join(entries)
        });
        if !joined {
            self.extents.push(Extent { index, write, term, entries: entries.clone() });
        }
    }

    /// Removes the entries from `index` on.
    pub fn truncate_from(&mut self, index: u64) {
        self.last_index = self.last_index.min(index.saturating_sub(1)).max(self.base.0);
        while let Some(mut last) = self.extents.pop() {
            if last.index < index {
                last.entries = last.entries.part(0, (index - last.index) as usize);
                self.extents.push(last);
                return;
            }
        }
    }

    /// Discards the entries up to and including `index`, and keeps those after it.
    pub fn compact(&mut self, index: u64, term: u64, write: WriteId) {
        let whole = core::mem::take(self);
        self.reset(index, term, write);
        for entry in whole.slice(index + 1, usize::MAX).shared() {
            self.push(&entry, whole.write_of(self.last_index + 1));
        }
    }

    /// Discards all entries, so that the log continues after a snapshot at `index`.
    pub fn reset(&mut self, index: u64, term: u64, write: WriteId) {
        *self = Log { base: (index, term, write), last_index: index, extents: Vec::new() };
    }

    /// At most `most` entries from `index` on.
    pub fn slice(&self, index: u64, most: usize) -> Entries<M> {
        let most = (self.last_index + 1).saturating_sub(index).min(most as u64) as usize;
        let Some(first) = self.stretch(index, most) else { return Entries::default() };
        if first.count() == most {
            return Entries::new(first, Vec::new());
        }
        self.slice_across_extents(first, index, most)
    }

    fn slice_across_extents(
        &self,
        first: Stretch<Entry<M>>,
        index: u64,
        most: usize,
    ) -> Entries<M> {
        let (mut taken, mut more) = (first.count(), Vec::new());
        while let Some(next) = self.stretch(index + taken as u64, most - taken) {
            taken += next.count();
            more.push(next);
        }
        Entries::new(first, more)
    }

    /// Like `slice`, but stops where the entries are no longer contiguous in memory.
    pub fn stretch(&self, index: u64, most: usize) -> Option<Stretch<Entry<M>>> {
        if most == 0 {
            return None;
        }
        self.find(index).map(|(extent, offset)| extent.entries.part(offset, most))
    }

    /// Finds by binary search the last index that satisfies `holds`, which must be true for a
    /// prefix of the log.
    fn last_where(&self, holds: impl Fn(u64) -> bool) -> u64 {
        let len = (self.last_index - self.base.0) as usize;
        self.base.0 + border(len, &|offset| holds(self.base.0 + 1 + offset as u64)) as u64
    }

    /// The highest index up to which the log is synced.
    pub fn durable_index(&self, durable: WriteId) -> u64 {
        if self.base.2 > durable {
            return 0;
        }
        if self.write_of(self.last_index) <= durable {
            return self.last_index;
        }
        self.last_where(|index| self.write_of(index) <= durable)
    }

    /// The first and last index of the uncompacted entries from `term`.
    pub fn range_of(&self, term: u64) -> Option<(u64, u64)> {
        let last_before = |term| self.last_where(|index| self.term_at(index) < Some(term));
        let (first, last) = (last_before(term) + 1, last_before(term + 1));
        (first <= last).then_some((first, last))
    }

    /// The index at which the last `most` entries begin.
    pub fn first_of_last(&self, most: usize) -> u64 {
        self.last_index.saturating_sub(most as u64).max(self.base.0) + 1
    }

    /// The entries from `index` on.
    pub fn iter_from(&self, index: u64) -> impl Iterator<Item = &Entry<M>> {
        (index.max(self.base.0 + 1)..).map_while(|index| self.get(index))
    }

    /// Approximate heap usage in bytes. Entries are shared with the disk, and are not counted.
    pub fn weight(&self) -> usize {
        size_of_val(&*self.extents)
    }

    /// All uncompacted entries.
    pub fn iter(&self) -> impl Iterator<Item = &Entry<M>> {
        self.iter_from(0)
    }
}

/// Hashes the contents only, because the division into extents depends on what other copies of the
/// world have appended to shared memory.
impl<M: Replicated> Hash for Log<M> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.base, self.last_index - self.base.0).hash(state);
        for (index, entry) in (self.base.0 + 1..).zip(self.iter()) {
            (entry, self.write_of(index)).hash(state);
        }
    }
}

impl<M: Replicated> Debug for Log<M> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entry(&self.base).entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{HashedOnce, Purpose, below, draw};
    use crate::machine::Command;
    use crate::process::NodeId;
    use crate::raft::Content;
    use crate::test_seeds::random_seeds;

    fn entry(number: u64) -> Entry {
        let command = HashedOnce::from(Command::Get("x".into()));
        Entry { term: number / 50, content: Content::Command(NodeId(9), number, command) }
    }

    /// A log, paired with a plain vector of its entries and writes as a reference model.
    #[derive(Clone, Default)]
    struct LogWithModel(Log, Vec<(Entry, WriteId)>);

    impl LogWithModel {
        fn push(&mut self, entry: &Shared<Entry>, gap: u64) {
            let write = WriteId(self.1.last().map_or_default(|(_, write)| write.0) + gap);
            self.0.push(entry, write);
            self.1.push(((**entry).clone(), write));
        }

        fn agrees(&self) -> bool {
            let LogWithModel(log, plain) = self;
            let retained = (log.base() + 1..).zip(log.iter());
            let retained = retained.map(|(index, entry)| (entry.clone(), log.write_of(index)));
            log.last_index() == plain.len() as u64
                && retained.eq(plain[log.base() as usize..].iter().cloned())
                && (log.base() + 1..)
                    .zip(log.iter())
                    .all(|(index, it)| log.term_at(index) == Some(it.term))
        }
    }

    #[test]
    fn logs_that_share_segments_stay_independent() {
        for seed in random_seeds(0..100) {
            let mut logs = alloc::vec![LogWithModel::default(); 3];
            for step in 0..300 {
                let pick = |k, bound| below(draw(seed, Purpose::Generate, &[step, k]), bound);
                let within = |log: &Log| log.base() + pick(3, log.last_index() - log.base() + 1);
                let other = logs[pick(0, 3) as usize].clone();
                let pair = &mut logs[pick(1, 3) as usize];
                let index = within(&pair.0);
                match pick(2, 20) {
                    0 | 1 => *pair = other,
                    2 => {
                        pair.0.truncate_from(index + 1);
                        pair.1.truncate(index as usize);
                    }
                    3 => pair.0.compact(index, 0, pair.0.write_of(index)),
                    4..8 => {
                        let (before, most) = (within(&other.0), pick(4, 12) as usize);
                        let batch = other.0.slice(before + 1, most);
                        let plain = other.1[before as usize..].iter().take(most);
                        assert_eq!(batch.len(), plain.len(), "seed {seed}, step {step}");
                        let plain: Entries = plain.map(|(entry, _)| entry.clone()).collect();
                        assert_eq!(batch, plain, "seed {seed}, step {step}");
                        batch.shared().for_each(|entry| pair.push(&entry, 1));
                    }
                    8 => pair.push(&pair.0.allot(entry(step)), pick(4, 3)),
                    _ => pair.push(&pair.0.allot(entry(step)), 1),
                }
                assert!(logs.iter().all(LogWithModel::agrees), "seed {seed}, step {step}");
            }
        }
    }

    #[test]
    fn a_long_log_needs_few_extents_on_leader_and_follower() {
        let (mut leader, mut follower) = (LogWithModel::default(), LogWithModel::default());
        for index in 1..=10_000 {
            leader.push(&leader.0.allot(Entry::empty(1)), 1);
            leader.0.slice(index, 1).shared().for_each(|entry| follower.push(&entry, 1));
        }
        assert!(leader.agrees() && follower.agrees());
        assert_eq!((leader.0.extents.len(), follower.0.extents.len()), (28, 28));
    }
}
