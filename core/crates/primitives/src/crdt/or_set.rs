//! The observed-remove set without tombstones, as in Riak's `riak_dt_orswot`.

use crate::clocks::{Dot, VersionVector};
use alloc::vec::Vec;

/// An observed-remove set (OR-set), also called an add-wins set.
///
/// Each add tags its element with a new [`Dot`], and a remove deletes only the dots that its replica
/// has seen. A version vector records all dots that have been seen. A dot that the vector covers but
/// the set lacks must have been removed, so the set needs no tombstones.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::crdt::OrSet;
///
/// let mut a = OrSet::new();
/// a.add("a", "milk");
/// a.add("a", "eggs");
/// let mut b = a.clone();
/// a.remove(&"milk");
/// a.remove(&"eggs");
/// b.add("b", "milk"); // This add is concurrent with the remove, so it wins.
/// a.merge(&b);
/// assert!(a.iter().eq([&"milk"]));
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OrSet<R, T> {
    /// Covers every dot in `entries`.
    context: VersionVector<R>,
    /// The elements in order. Each has at least one dot, and its dots are in order too.
    entries: Vec<(T, Vec<Dot<R>>)>,
}

/// The operation of an [`OrSet`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OrSetOp<R, T> {
    /// The element that is added or removed.
    pub element: T,
    /// The element's dots at the replica that accepted the update. They are deleted.
    pub observed: Vec<Dot<R>>,
    /// The new dot of an add. A remove has none.
    pub added: Option<Dot<R>>,
}

impl<R, T> Default for OrSet<R, T> {
    fn default() -> Self {
        OrSet { context: VersionVector::default(), entries: Vec::new() }
    }
}

impl<R: Ord + Clone, T: Ord + Clone> OrSet<R, T> {
    /// An empty set.
    pub const fn new() -> Self {
        OrSet { context: VersionVector::new(), entries: Vec::new() }
    }

    /// Rebuilds a set from its [`context`](Self::context) and its [`entries`](Self::entries), for
    /// example after they were sent over a network. It does not check that they belong together.
    pub fn from_parts(
        context: VersionVector<R>,
        entries: impl IntoIterator<Item = (T, Vec<Dot<R>>)>,
    ) -> Self {
        let mut set = OrSet { context, entries: Vec::new() };
        for (element, dots) in entries {
            let own = set.entry(&element);
            dots.into_iter().for_each(|dot| insert(own, dot));
        }
        set
    }

    /// Whether the element is in the set.
    pub fn contains(&self, element: &T) -> bool {
        self.find(element).is_ok()
    }

    /// The elements, in order.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.entries.iter().map(|(element, _)| element)
    }

    /// The elements in order, each with its dots.
    pub fn entries(&self) -> impl Iterator<Item = (&T, &[Dot<R>])> {
        self.entries.iter().map(|(element, dots)| (element, &dots[..]))
    }

    /// The dots of the adds that keep an element in the set.
    pub fn dots(&self, element: &T) -> &[Dot<R>] {
        self.find(element).map_or(&[], |index| &self.entries[index].1)
    }

    /// How many adds of each replica this set has seen.
    pub fn context(&self) -> &VersionVector<R> {
        &self.context
    }

    /// Adds an element at this replica. The new dot replaces the element's earlier ones.
    pub fn add(&mut self, replica: R, element: T) -> OrSetOp<R, T> {
        let added = Some(Dot { count: self.context.get(&replica) + 1, replica });
        let operation = OrSetOp { observed: self.dots(&element).to_vec(), element, added };
        self.apply(&operation);
        operation
    }

    /// Removes an element. If it is not in the set, nothing changes and there is no operation.
    pub fn remove(&mut self, element: &T) -> Option<OrSetOp<R, T>> {
        let (element, observed) = self.entries.remove(self.find(element).ok()?);
        Some(OrSetOp { element, observed, added: None })
    }

    /// Applies another replica's operation. This needs causal order: a remove that arrives before
    /// its add has no effect, so the element would stay.
    pub fn apply(&mut self, operation: &OrSetOp<R, T>) {
        let added = operation.added.clone().filter(|dot| !self.has_seen(dot));
        if let Some(dot) = added {
            self.context.set(dot.replica.clone(), dot.count);
            insert(self.entry(&operation.element), dot);
        }
        if let Ok(index) = self.find(&operation.element) {
            self.entries[index].1.retain(|dot| !operation.observed.contains(dot));
            if self.entries[index].1.is_empty() {
                self.entries.remove(index);
            }
        }
    }

    /// Merges another replica's state into this one. A dot survives if both sets have it, or if one
    /// has it and the other has never seen it.
    pub fn merge(&mut self, other: &Self) {
        self.entries.retain_mut(|(element, dots)| {
            dots.retain(|dot| !other.has_seen(dot) || other.dots(element).contains(dot));
            !dots.is_empty()
        });
        for (element, dots) in &other.entries {
            for dot in dots {
                if !self.has_seen(dot) {
                    insert(self.entry(element), dot.clone());
                }
            }
        }
        self.context.merge(&other.context);
    }

    fn has_seen(&self, dot: &Dot<R>) -> bool {
        dot.count <= self.context.get(&dot.replica)
    }

    fn find(&self, element: &T) -> Result<usize, usize> {
        self.entries.binary_search_by(|(known, _)| known.cmp(element))
    }

    fn entry(&mut self, element: &T) -> &mut Vec<Dot<R>> {
        let index = self.find(element).unwrap_or_else(|index| {
            self.entries.insert(index, (element.clone(), Vec::new()));
            index
        });
        &mut self.entries[index].1
    }
}

fn insert<R: Ord>(dots: &mut Vec<Dot<R>>, dot: Dot<R>) {
    if let Err(index) = dots.binary_search(&dot) {
        dots.insert(index, dot);
    }
}
