//! What one copy of a shard holds.

use crate::common::parts::paged_map::PagedMap;
use crate::system::message::{Request, Stamp};
use crate::system::rows::{CommitId, Count, Row};

#[derive(Clone, Default)]
pub struct Data {
    /// The write that its user began last wins, so a repeated or delayed write does no harm.
    values: PagedMap<Stamp, 6>,
    /// Each with the request that changed it last.
    counts: PagedMap<(Count, Stamp), 6>,
    /// Whether each commit still stands.
    commits: PagedMap<bool, { Stamp::PAGE_BITS }>,
    /// The messages that no queue has acknowledged yet, each with its link.
    pub outbox: PagedMap<(u16, Request), { Stamp::PAGE_BITS }>,
}

impl Data {
    pub fn get(&self, key: u32) -> Stamp {
        self.values.get((key.into(), 0)).copied().unwrap_or_default()
    }

    pub fn put(&mut self, key: u32, stamp: Stamp) {
        let stored = self.values.or_insert((key.into(), 0), stamp);
        *stored = stamp.max(*stored);
    }

    /// It is `None` until the count is first changed.
    pub fn count(&self, key: u32) -> Option<(Count, Stamp)> {
        self.counts.get((key.into(), 0)).copied()
    }

    /// Whether a commit stands, if it was made or undone here.
    pub fn commit(&self, id: CommitId) -> Option<bool> {
        self.commits.get(id).copied()
    }

    pub fn apply(&mut self, rows: &[Row]) {
        for row in rows {
            match *row {
                Row::Value(key, stamp) => self.put(key, stamp),
                Row::Count(key, count, by) => {
                    *self.counts.or_insert((key.into(), 0), (count, by)) = (count, by)
                }
                Row::Done(id) => *self.commits.or_insert(id, true) = true,
                Row::Undone(id) => *self.commits.or_insert(id, false) = false,
                Row::Outbox(id, link, request) => _ = self.outbox.or_insert(id, (link, request)),
                Row::Relayed(id) => _ = self.outbox.remove(id),
            }
        }
    }

    pub fn values(&self) -> impl Iterator<Item = (u32, Stamp)> {
        self.values.iter().map(|((key, _), stamp)| (key as u32, *stamp))
    }

    /// Everything else, as the rows that would bring it about.
    pub fn rows(&self) -> impl Iterator<Item = Row> {
        let counts =
            self.counts.iter().map(|((key, _), &(count, by))| Row::Count(key as u32, count, by));
        let commits = self
            .commits
            .iter()
            .map(|(id, stands)| if *stands { Row::Done(id) } else { Row::Undone(id) });
        counts
            .chain(commits)
            .chain(self.outbox.iter().map(|(id, &(link, request))| Row::Outbox(id, link, request)))
    }

    /// The sum of the counts that have been changed.
    pub fn total(&self) -> Option<i64> {
        self.counts.iter().map(|(_, (count, _))| i64::from(count.value)).reduce(|sum, it| sum + it)
    }

    pub fn entries(&self) -> usize {
        self.values.len() + self.counts.len() + self.commits.len()
    }

    pub fn heap_size(&self, later: Option<&Data>) -> usize {
        self.values.heap_size(later.map(|it| &it.values))
            + self.counts.heap_size(later.map(|it| &it.counts))
            + self.commits.heap_size(later.map(|it| &it.commits))
            + self.outbox.heap_size(later.map(|it| &it.outbox))
    }
}
