//! The two-phase set.

use alloc::vec::Vec;

/// A two-phase set (2P-set). A removed element leaves a tombstone behind, so it can never be added
/// again, and the set's state never shrinks.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::crdt::TwoPhaseSet;
///
/// let mut a = TwoPhaseSet::new();
/// a.add("milk");
/// let mut b = a.clone();
/// a.remove(&"milk");
/// b.merge(&a);
/// b.add("milk");
/// assert!(!b.contains(&"milk"));
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TwoPhaseSet<T> {
    /// Every element that was ever added, in order, and whether it has been removed.
    entries: Vec<(T, bool)>,
}

/// The operation of a [`TwoPhaseSet`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum TwoPhaseOp<T> {
    /// Adds an element.
    Add(T),
    /// Removes an element for good.
    Remove(T),
}

impl<T> Default for TwoPhaseSet<T> {
    fn default() -> Self {
        TwoPhaseSet { entries: Vec::new() }
    }
}

impl<T: Ord + Clone> TwoPhaseSet<T> {
    /// An empty set.
    pub const fn new() -> Self {
        TwoPhaseSet { entries: Vec::new() }
    }

    /// Whether the element has been added and not removed.
    pub fn contains(&self, element: &T) -> bool {
        self.find(element).is_ok_and(|index| !self.entries[index].1)
    }

    /// The elements, in order.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.entries.iter().filter(|(_, is_removed)| !is_removed).map(|(element, _)| element)
    }

    /// The elements that have been removed, in order.
    pub fn tombstones(&self) -> impl Iterator<Item = &T> {
        self.entries.iter().filter(|(_, is_removed)| *is_removed).map(|(element, _)| element)
    }

    /// Adds an element. This has no effect if it has ever been removed.
    pub fn add(&mut self, element: T) -> TwoPhaseOp<T> {
        self.note(&element, false);
        TwoPhaseOp::Add(element)
    }

    /// Removes an element. If it is not in the set, nothing changes and there is no operation.
    pub fn remove(&mut self, element: &T) -> Option<TwoPhaseOp<T>> {
        self.contains(element).then(|| {
            self.note(element, true);
            TwoPhaseOp::Remove(element.clone())
        })
    }

    /// Applies another replica's operation. Neither order nor duplicates matter.
    pub fn apply(&mut self, operation: &TwoPhaseOp<T>) {
        match operation {
            TwoPhaseOp::Add(element) => self.note(element, false),
            TwoPhaseOp::Remove(element) => self.note(element, true),
        }
    }

    /// Merges another replica's state into this one.
    pub fn merge(&mut self, other: &Self) {
        for (element, is_removed) in &other.entries {
            self.note(element, *is_removed);
        }
    }

    fn find(&self, element: &T) -> Result<usize, usize> {
        self.entries.binary_search_by(|(known, _)| known.cmp(element))
    }

    fn note(&mut self, element: &T, is_removed: bool) {
        match self.find(element) {
            Ok(index) => self.entries[index].1 |= is_removed,
            Err(index) => self.entries.insert(index, (element.clone(), is_removed)),
        }
    }
}
