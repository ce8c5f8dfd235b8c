//! Vector clocks (Fidge, "Timestamps in Message-Passing Systems That Preserve the Partial
//! Ordering", 1988; Mattern, "Virtual Time and Global States of Distributed Systems", 1989) and
//! version vectors (Parker et al., "Detection of Mutual Inconsistency in Distributed Systems",
//! 1983), which have the same structure but count only updates.

use alloc::vec::Vec;
use core::cmp::Ordering;

/// A vector clock: the number of known events of each process. A missing entry counts as 0.
///
/// Event a happened before event b if and only if a's vector is smaller than b's. If the vectors
/// are incomparable (`partial_cmp` returns `None`), the events are concurrent.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::clocks::VectorClock;
///
/// let (mut a, mut b) = (VectorClock::new(), VectorClock::new());
/// a.tick("a");
/// let sent = a.clone(); // a's message carries this
/// b.tick("b");
/// assert_eq!(sent.partial_cmp(&b), None, "concurrent");
/// b.receive(&sent, "b");
/// assert!(sent < b);
/// assert_eq!((b.get(&"a"), b.get(&"b")), (1, 2));
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VectorClock<P> {
    /// Sorted by process. Entries with a count of 0 are not stored.
    counts: Vec<(P, u64)>,
}

/// A version vector: how many updates from each replica an object has seen. A version supersedes
/// another if its vector is greater, and concurrent versions are both kept. This is exact when each
/// writer has its own entry. When many clients write through one replica, it cannot tell that their
/// writes are concurrent: use [`Siblings`](super::Siblings) for that.
pub type VersionVector<R> = VectorClock<R>;

impl<P> Default for VectorClock<P> {
    fn default() -> Self {
        VectorClock { counts: Vec::new() }
    }
}

impl<P: Ord + Clone> VectorClock<P> {
    /// A clock with every count at 0.
    pub const fn new() -> VectorClock<P> {
        VectorClock { counts: Vec::new() }
    }

    /// How many events of this process are known.
    pub fn get(&self, process: &P) -> u64 {
        self.index(process).map_or_default(|index| self.counts[index].1)
    }

    /// Sets the count of a process.
    pub fn set(&mut self, process: P, count: u64) {
        match (self.index(&process), count) {
            (Ok(index), 0) => drop(self.counts.remove(index)),
            (Ok(index), _) => self.counts[index].1 = count,
            (Err(_), 0) => {}
            (Err(index), _) => self.counts.insert(index, (process, count)),
        }
    }

    fn index(&self, process: &P) -> Result<usize, usize> {
        self.counts.binary_search_by(|(known, _)| known.cmp(process))
    }

    /// Records a local or send event at the process `own`. A message should carry the whole vector.
    pub fn tick(&mut self, own: P) {
        let count = self.get(&own) + 1;
        self.set(own, count);
    }

    /// Takes the maximum of each entry, which gives the least upper bound of the two vectors.
    pub fn merge(&mut self, other: &Self) {
        for (process, count) in &other.counts {
            if *count > self.get(process) {
                self.set(process.clone(), *count);
            }
        }
    }

    /// Records that the process `own` received a message with the vector `carried`: merges, then
    /// ticks.
    pub fn receive(&mut self, carried: &Self, own: P) {
        self.merge(carried);
        self.tick(own);
    }

    /// Whether this vector is greater than or equal to the other in every entry.
    pub fn descends(&self, other: &Self) -> bool {
        other.counts.iter().all(|(process, count)| *count <= self.get(process))
    }

    /// Whether neither vector descends from the other.
    pub fn is_concurrent(&self, other: &Self) -> bool {
        self.partial_cmp(other).is_none()
    }

    /// The non-zero entries, sorted by process.
    pub fn iter(&self) -> impl Iterator<Item = (&P, u64)> {
        self.counts.iter().map(|(process, count)| (process, *count))
    }

    /// The sum of all counts. Like a Lamport timestamp, it is consistent with happened-before but
    /// cannot detect concurrency.
    pub fn sum(&self) -> u64 {
        self.counts.iter().map(|(_, count)| count).sum()
    }
}

impl<P: Ord + Clone> PartialOrd for VectorClock<P> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        match (other.descends(self), self.descends(other)) {
            (true, true) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Less),
            (false, true) => Some(Ordering::Greater),
            (false, false) => None,
        }
    }
}

impl<P: Ord + Clone> FromIterator<(P, u64)> for VectorClock<P> {
    fn from_iter<I: IntoIterator<Item = (P, u64)>>(counts: I) -> Self {
        let mut vector = VectorClock::new();
        for (process, count) in counts {
            vector.set(process, count);
        }
        vector
    }
}
