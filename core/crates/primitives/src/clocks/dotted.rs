//! Dotted version vectors (Preguiça, Baquero, Almeida, Fonte and Gonçalves, "Dotted Version
//! Vectors: Logical Clocks for Optimistic Replication", 2010; the set of siblings as one clock:
//! Almeida, Baquero, Gonçalves, Preguiça and Fonte, "Scalable and Accurate Causality Tracking
//! for Eventually Consistent Stores", 2014).

use super::vector::VersionVector;
use alloc::vec::Vec;
use core::cmp::Ordering;

/// Identifies one write: the `count`-th that `replica` has coordinated for the object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot<R> {
    /// The replica that coordinated the write.
    pub replica: R,
    /// The write's sequence number at that replica, starting at 1.
    pub count: u64,
}

/// The clock of one version: the write that created it, and the writes that its writer had seen.
/// The dot is kept separate because there may be a gap between it and the vector: a client that has
/// seen only writes 1 and 2 of a replica can be the one that makes write 4.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::clocks::{Dot, DottedVersion, VersionVector};
///
/// // Two clients write through r; neither has seen the other's value.
/// let first = DottedVersion::new(Dot { replica: "r", count: 1 }, VersionVector::new());
/// let second = DottedVersion::new(Dot { replica: "r", count: 2 }, VersionVector::new());
/// assert_eq!(first.partial_cmp(&second), None, "a plain version vector says r:1 < r:2");
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DottedVersion<R> {
    /// The write that created this version.
    pub dot: Dot<R>,
    /// The writes that its writer had seen.
    pub past: VersionVector<R>,
}

impl<R: Ord + Clone> DottedVersion<R> {
    /// The version created by the write `dot`, whose writer had seen `past`.
    pub fn new(dot: Dot<R>, past: VersionVector<R>) -> DottedVersion<R> {
        DottedVersion { dot, past }
    }

    /// Whether this version's writer had seen the write `dot`.
    pub fn knows(&self, dot: &Dot<R>) -> bool {
        dot.count <= self.past.get(&dot.replica)
    }
}

impl<R: Ord + Clone> PartialOrd for DottedVersion<R> {
    /// One version supersedes another if its writer had seen the other's dot, so the comparison
    /// needs only one entry of each vector.
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        if self.dot == other.dot {
            return Some(Ordering::Equal);
        }
        match (other.knows(&self.dot), self.knows(&other.dot)) {
            (true, _) => Some(Ordering::Less),
            (_, true) => Some(Ordering::Greater),
            _ => None,
        }
    }
}

/// A replica's state for one object: the concurrent values (siblings), each with its dot, and a
/// causal context that covers all known writes. A client reads the values together with the
/// context, and passes the context back when it writes, to say which values it replaces.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::clocks::{Siblings, VersionVector};
///
/// let mut cart = Siblings::new();
/// cart.write("n1", &VersionVector::new(), "milk");
/// let seen = cart.context();
/// cart.write("n1", &VersionVector::new(), "eggs"); // a blind write, with an empty context
/// assert!(cart.values().eq([&"milk", &"eggs"]));
/// cart.write("n1", &seen, "milk and flour"); // replaces only what it had seen
/// assert!(cart.values().eq([&"eggs", &"milk and flour"]));
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Siblings<R, V> {
    /// All known writes. For each replica, they form a prefix of that replica's writes.
    context: VersionVector<R>,
    /// The siblings, sorted by dot.
    values: Vec<(Dot<R>, V)>,
}

impl<R, V> Default for Siblings<R, V> {
    fn default() -> Self {
        Siblings { context: VersionVector::default(), values: Vec::new() }
    }
}

impl<R: Ord + Clone, V: Clone> Siblings<R, V> {
    /// An object that has never been written.
    pub const fn new() -> Siblings<R, V> {
        Siblings { context: VersionVector::new(), values: Vec::new() }
    }

    /// The values that no write has replaced, in the order of their dots.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.values.iter().map(|(_, value)| value)
    }

    /// The current values, each with the dot of the write that created it.
    pub fn dots(&self) -> impl Iterator<Item = (&Dot<R>, &V)> {
        self.values.iter().map(|(dot, value)| (dot, value))
    }

    /// The causal context to give to a client that reads now.
    pub fn context(&self) -> VersionVector<R> {
        self.context.clone()
    }

    /// Whether this replica has seen the write `dot`, even if its value has since been replaced.
    pub fn knows(&self, dot: &Dot<R>) -> bool {
        dot.count <= self.context.get(&dot.replica)
    }

    /// Writes a value through `replica` for a client whose context is `seen`, and returns the new
    /// dot. The values that the client had seen are replaced. All others remain as siblings.
    pub fn write(&mut self, replica: R, seen: &VersionVector<R>, value: V) -> Dot<R> {
        // A context may come from another replica and be ahead of this one.
        let count = self.context.get(&replica).max(seen.get(&replica)) + 1;
        let dot = Dot { replica: replica.clone(), count };
        self.values.retain(|(known, _)| known.count > seen.get(&known.replica));
        self.context.merge(seen);
        self.context.set(replica, count);
        self.insert(dot.clone(), value);
        dot
    }

    /// Merges another replica's state into this one. A value is dropped if either replica has seen
    /// its write but no longer holds it.
    pub fn merge(&mut self, other: &Self) {
        let gone = |dot: &Dot<R>, there: &Self| there.knows(dot) && there.value_of(dot).is_none();
        let new: Vec<_> = other
            .values
            .iter()
            .filter(|(dot, _)| self.value_of(dot).is_none() && !gone(dot, self))
            .cloned()
            .collect();
        self.values.retain(|(dot, _)| !gone(dot, other));
        for (dot, value) in new {
            self.insert(dot, value);
        }
        self.context.merge(&other.context);
    }

    /// The value of the write `dot`, unless it has been replaced or is unknown.
    pub fn value_of(&self, dot: &Dot<R>) -> Option<&V> {
        let index = self.values.binary_search_by(|(known, _)| known.cmp(dot));
        index.ok().map(|index| &self.values[index].1)
    }

    fn insert(&mut self, dot: Dot<R>, value: V) {
        let index = self.values.partition_point(|(known, _)| *known < dot);
        self.values.insert(index, (dot, value));
    }
}
