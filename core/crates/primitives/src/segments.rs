//! Items that never change, side by side in segments that all their holders share. A log, a disk
//! and a message name a stretch of a segment instead of copying it, so that an item costs no
//! allocation and a stretch of any length one count. Equality and hashes go by content: where an
//! item stands can't be observed.

use alloc::rc::Rc;
use alloc::vec::Vec;
use core::cell::OnceCell;
use core::fmt::{self, Debug};
use core::hash::{Hash, Hasher};
use core::ops::Deref;

/// Filled from the front, each place once: what a holder has seen of it stays as it is, so a copy
/// of a world may fill it further.
type Segment<T> = Rc<Vec<OnceCell<T>>>;

/// Segments double from one place up to so many: a new one is still in the nearest cache when it is
/// filled.
const PLACES_MAX: usize = 512;

/// One or more neighbours in a segment.
#[derive(Clone)]
pub struct Stretch<T> {
    segment: Segment<T>,
    start: u32,
    end: u32,
}

impl<T> Stretch<T> {
    /// So many items.
    pub fn count(&self) -> usize {
        (self.end - self.start) as usize
    }

    /// The item at a place, from 0.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn get(&self, place: usize) -> Option<&T> {
        if place >= self.count() {
            return None;
        }
        self.segment.get(self.start as usize + place)?.get()
    }

    /// All items in order.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.segment[self.start as usize..self.end as usize].iter().map_while(OnceCell::get)
    }

    /// At most `most` items from a place on, which must be one of its own.
    pub fn part(&self, place: usize, most: usize) -> Stretch<T> {
        let start = self.start + place as u32;
        let end = start + most.min(self.count() - place) as u32;
        Stretch { segment: self.segment.clone(), start, end }
    }

    /// Each item, to be kept.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn shared(&self) -> impl ExactSizeIterator<Item = Shared<T>> {
        (self.start..self.end).map(|place| Shared::at(self.segment.clone(), place))
    }

    /// Takes in items that stand right behind its last; false for any others.
    pub fn join(&mut self, next: &Stretch<T>) -> bool {
        let follows = Rc::ptr_eq(&self.segment, &next.segment) && self.end == next.start;
        if follows {
            self.end = next.end;
        }
        follows
    }
}

/// One item, cheap to copy.
#[derive(Clone)]
pub struct Shared<T> {
    segment: Segment<T>,
    place: u32,
    _spare: Spare,
}

/// What would be padding. An enum around it can keep its tag here, and stays at two words.
#[derive(Clone, Copy)]
#[repr(u32)]
enum Spare {
    Zero,
}

impl<T> Shared<T> {
    fn at(segment: Segment<T>, place: u32) -> Shared<T> {
        Shared { segment, place, _spare: Spare::Zero }
    }

    /// Puts an item behind a stretch, or into a new segment where somebody else was there first.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn behind(last: Option<&Stretch<T>>, item: T) -> Shared<T> {
        let (segment, start) = match last.map(|last| (last, last.segment.get(last.end as usize))) {
            Some((last, Some(next))) if next.get().is_none() => (last.segment.clone(), last.end),
            Some((full, None)) => (segment(2 * full.segment.len()), 0),
            // Exploration parts ways at every step, and most of them end soon.
            _ => (segment(1), 0),
        };
        _ = segment[start as usize].set(item);
        Shared::at(segment, start)
    }

    /// The stretch of this item alone.
    pub fn stretch(&self) -> Stretch<T> {
        Stretch { segment: self.segment.clone(), start: self.place, end: self.place + 1 }
    }
}

#[cold]
fn segment<T>(places: usize) -> Segment<T> {
    Rc::new((0..places.min(PLACES_MAX)).map(|_| OnceCell::new()).collect())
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
        self.segment[self.place as usize].get().expect("a stretch names filled places")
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

/// Any number of items in order. Mostly they are one stretch, and then it owns nothing on the heap.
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
    /// One stretch, and those that follow it.
    #[inline]
    pub fn new(first: Stretch<T>, more: Vec<Stretch<T>>) -> Batch<T> {
        Batch { first: Some(first), more: (!more.is_empty()).then(|| Rc::new(more)) }
    }

    fn more(&self) -> &[Stretch<T>] {
        self.more.as_ref().map_or(&[], |more| more)
    }

    /// So many items.
    pub fn len(&self) -> usize {
        let first = self.first.as_ref().map_or(0, Stretch::count);
        self.more().iter().fold(first, |len, stretch| len + stretch.count())
    }

    /// No items.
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

    /// The same, each to be kept.
    pub fn shared(&self) -> impl Iterator<Item = Shared<T>> {
        self.first.iter().chain(self.more()).flat_map(Stretch::shared)
    }

    /// The items from a place on, as far as they are neighbours.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn stretch(&self, mut place: usize) -> Option<Stretch<T>> {
        let (mut stretch, mut more) = (self.first.as_ref()?, self.more().iter());
        while place >= stretch.count() {
            place -= stretch.count();
            stretch = more.next()?;
        }
        Some(stretch.part(place, usize::MAX))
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

/// As a slice of its items.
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
