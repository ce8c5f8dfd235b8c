//! Immutable items, stored contiguously in shared segments. Logs, disks and messages refer to a
//! range of a segment instead of copying it, so an item needs no allocation of its own and a range
//! of any length costs one reference count. Equality and hashes depend only on content, so the
//! layout cannot be observed.

use alloc::rc::Rc;
use alloc::vec::Vec;
use core::cell::OnceCell;
use core::fmt::{self, Debug};
use core::hash::{Hash, Hasher};
use core::ops::Deref;

/// A segment is filled from the front, and each slot is written once. Filled slots never change, so
/// a clone of the simulation can safely fill more of them.
type Segment<T> = Rc<Vec<OnceCell<T>>>;

/// Segments start with one slot and double up to this size, which is small enough for a new segment
/// to stay in the L1 cache while it is filled.
const SLOTS_MAX: usize = 512;

/// A non-empty range of consecutive items in one segment.
#[derive(Clone)]
pub struct Stretch<T> {
    segment: Segment<T>,
    start: u32,
    end: u32,
}

impl<T> Stretch<T> {
    /// The number of items.
    pub fn count(&self) -> usize {
        (self.end - self.start) as usize
    }

    /// The item at `index`, or `None` if that is out of bounds.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn get(&self, index: usize) -> Option<&T> {
        if index >= self.count() {
            return None;
        }
        self.segment.get(self.start as usize + index)?.get()
    }

    /// All items in order.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.segment[self.start as usize..self.end as usize].iter().map_while(OnceCell::get)
    }

    /// The range of at most `most` items that starts at `index`, which must be in bounds.
    pub fn part(&self, index: usize, most: usize) -> Stretch<T> {
        let start = self.start + index as u32;
        let end = start + most.min(self.count() - index) as u32;
        Stretch { segment: self.segment.clone(), start, end }
    }

    /// An owned handle to each item.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn shared(&self) -> impl ExactSizeIterator<Item = Shared<T>> {
        (self.start..self.end).map(|index| Shared::at(self.segment.clone(), index))
    }

    /// Extends this range by `next` if that directly follows it in the same segment. Returns
    /// whether it did.
    pub fn join(&mut self, next: &Stretch<T>) -> bool {
        let follows = Rc::ptr_eq(&self.segment, &next.segment) && self.end == next.start;
        if follows {
            self.end = next.end;
        }
        follows
    }
}

/// A handle to one item, which is cheap to clone.
#[derive(Clone)]
pub struct Shared<T> {
    segment: Segment<T>,
    index: u32,
    _spare: Spare,
}

/// Replaces padding with a niche, so that an enum around [`Shared`] can store its tag here and
/// still fit in two words.
#[derive(Clone, Copy)]
#[repr(u32)]
enum Spare {
    Zero,
}

impl<T> Shared<T> {
    fn at(segment: Segment<T>, index: u32) -> Shared<T> {
        Shared { segment, index, _spare: Spare::Zero }
    }

    /// Stores an item in the slot after `last`, or in a new segment if that slot is taken or does
    /// not exist.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn behind(last: Option<&Stretch<T>>, item: T) -> Shared<T> {
        let (segment, start) = match last.map(|last| (last, last.segment.get(last.end as usize))) {
            Some((last, Some(next))) if next.get().is_none() => (last.segment.clone(), last.end),
            Some((full, None)) => (segment(2 * full.segment.len()), 0),
            // Start small: exploration forks at every step, and most branches end soon.
            _ => (segment(1), 0),
        };
        _ = segment[start as usize].set(item);
        Shared::at(segment, start)
    }

    /// A range that contains only this item.
    pub fn stretch(&self) -> Stretch<T> {
        Stretch { segment: self.segment.clone(), start: self.index, end: self.index + 1 }
    }
}

#[cold]
fn segment<T>(slots: usize) -> Segment<T> {
    Rc::new((0..slots.min(SLOTS_MAX)).map(|_| OnceCell::new()).collect())
}

impl<T> From<T> for Shared<T> {
    fn from(item: T) -> Shared<T> {
        Shared::behind(None, item)
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;
    #[inline]
    fn deref(&self) -> &T {
        self.segment[self.index as usize].get().expect("a stretch names filled places")
    }
}

impl<T: PartialEq> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}

impl<T: Eq> Eq for Shared<T> {}

impl<T: Hash> Hash for Shared<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (**self).hash(state);
    }
}

impl<T: Debug> Debug for Shared<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
}

/// A sequence of items. Usually they form a single range, which needs no extra allocation.
#[derive(Clone)]
pub struct Batch<T> {
    first: Option<Stretch<T>>,
    more: Option<Rc<Vec<Stretch<T>>>>,
}

impl<T> Default for Batch<T> {
    fn default() -> Self {
        Batch { first: None, more: None }
    }
}

impl<T> Batch<T> {
    /// A batch of the items in `first`, followed by those in `more`.
    #[inline]
    pub fn new(first: Stretch<T>, more: Vec<Stretch<T>>) -> Batch<T> {
        Batch { first: Some(first), more: (!more.is_empty()).then(|| Rc::new(more)) }
    }

    fn more(&self) -> &[Stretch<T>] {
        self.more.as_ref().map_or(&[], |more| more)
    }

    /// The number of items.
    pub fn len(&self) -> usize {
        let first = self.first.as_ref().map_or_default(Stretch::count);
        self.more().iter().fold(first, |len, stretch| len + stretch.count())
    }

    /// Whether there are no items.
    pub fn is_empty(&self) -> bool {
        self.first.is_none()
    }

    /// All items in order.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        let (mut stretch, mut more) = (self.first.as_ref().map(Stretch::iter), self.more().iter());
        core::iter::from_fn(move || {
            let items = stretch.as_mut()?;
            items.next().or_else(|| {
                *items = more.next()?.iter();
                items.next()
            })
        })
    }

    /// An owned handle to each item, in order.
    pub fn shared(&self) -> impl Iterator<Item = Shared<T>> {
        self.first.iter().chain(self.more()).flat_map(Stretch::shared)
    }

    /// The longest contiguous range that starts at `index`, or `None` if that is out of bounds.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn stretch(&self, mut index: usize) -> Option<Stretch<T>> {
        let (mut stretch, mut more) = (self.first.as_ref()?, self.more().iter());
        while index >= stretch.count() {
            index -= stretch.count();
            stretch = more.next()?;
        }
        Some(stretch.part(index, usize::MAX))
    }
}

impl<T> FromIterator<T> for Batch<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Batch<T> {
        let segment: Segment<T> = Rc::new(items.into_iter().map(OnceCell::from).collect());
        let end = segment.len() as u32;
        Batch { first: (end > 0).then_some(Stretch { segment, start: 0, end }), more: None }
    }
}

impl<T: PartialEq> PartialEq for Batch<T> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<T: Eq> Eq for Batch<T> {}

/// Hashes like a slice of its items.
impl<T: Hash> Hash for Batch<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len());
        for item in self.iter() {
            item.hash(state);
        }
    }
}

impl<T: Debug> Debug for Batch<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}
