//! A queue that checkpoints can share, for what piles up behind a long transaction.

use crate::kit::*;

/// Items are added at the back and dropped at the front, at a constant amortised cost.
#[derive(Clone, Debug, Hash)]
pub struct Queue<T: Clone> {
    items: Chunked<T>,
    /// How many of the first items have been dropped. It is at most half of them.
    dropped: usize,
}

impl<T: Clone> Default for Queue<T> {
    fn default() -> Self {
        Queue { items: Chunked::default(), dropped: 0 }
    }
}

impl<T: Clone> Queue<T> {
    pub fn len(&self) -> usize {
        self.items.len() - self.dropped
    }

    pub fn get(&self, place: usize) -> Option<&T> {
        self.items.get(self.dropped + place)
    }

    pub fn last(&self) -> Option<&T> {
        self.items.last()
    }

    pub fn iter_from(&self, place: usize) -> impl Iterator<Item = &T> + Clone {
        (place..self.len()).filter_map(|place| self.get(place))
    }

    /// How many items at the front satisfy a condition that no later one satisfies.
    pub fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        self.items.partition_point(is_before).saturating_sub(self.dropped)
    }

    pub fn push(&mut self, item: T) {
        self.items.push(item);
    }

    pub fn drop_front(&mut self, count: usize) {
        self.dropped += count;
        if 2 * self.dropped > self.items.len() {
            *self =
                Queue { items: self.items.iter_from(self.dropped).cloned().collect(), dropped: 0 };
        }
    }

    /// Roughly how many heap bytes a `later` copy does not share.
    pub fn heap_size(&self, later: Option<&Self>) -> usize {
        self.items.weight(later.map(|later| &later.items), |_| 0)
    }
}
