//! Contents of messages, each with the number of its copies that travel. The lowest free place
//! is taken first, and empty ones at the end go: after a storm of messages it is small again.

use alloc::vec::Vec;

/// Places that one word of `Slab::taken` speaks of.
const WORD: usize = 64;

/// See the file's head.
#[derive(Clone)]
pub struct Slab<T> {
    items: Vec<Option<(T, u32)>>,
    /// A bit for each place.
    taken: Vec<u64>,
    /// The words before this one are full.
    lowest: usize,
    /// So many places are taken.
    count: usize,
}

impl<T: Clone> Slab<T> {
    pub fn new() -> Slab<T> {
        Slab { items: Vec::new(), taken: Vec::new(), lowest: 0, count: 0 }
    }

    #[inline]
    pub fn get(&self, handle: u32) -> Option<&T> {
        self.items.get(handle as usize)?.as_ref().map(|(item, _)| item)
    }

    /// One copy begins to travel; its handle.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn put(&mut self, item: T) -> u32 {
        while self.taken.get(self.lowest) == Some(&u64::MAX) {
            self.lowest += 1;
        }
        if self.lowest == self.taken.len() {
            self.taken.push(0);
        }
        let word = &mut self.taken[self.lowest];
        let place = self.lowest * WORD + word.trailing_ones() as usize;
        *word |= *word + 1;
        if place == self.items.len() {
            self.items.push(None);
        }
        self.items[place] = Some((item, 1));
        self.count += 1;
        if self.count == self.items.len() {
            self.lowest = self.count / WORD;
        }
        place as u32
    }

    /// One more copy travels.
    pub fn share(&mut self, handle: u32) {
        if let Some(Some((_, copies))) = self.items.get_mut(handle as usize) {
            *copies += 1;
        }
    }

    /// One copy has arrived, or will not.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn free(&mut self, handle: u32) {
        let place = handle as usize;
        let Some(Some((_, copies))) = self.items.get_mut(place) else { return };
        *copies -= 1;
        if *copies > 0 {
            return;
        }
        self.items[place] = None;
        self.count -= 1;
        self.taken[place / WORD] &= !(1 << (place % WORD));
        self.lowest = self.lowest.min(place / WORD);
        while let Some(None) = self.items.last() {
            self.items.pop();
        }
    }

    /// About how many bytes it owns; `heap` gives those of an item beyond its own size.
    pub fn weight(&self, heap: impl Fn(&T) -> usize) -> usize {
        let heap = self.items.iter().flatten().map(|(item, _)| heap(item));
        size_of_val(&*self.items) + size_of_val(&*self.taken) + heap.sum::<usize>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lowest_place_is_taken_and_a_storm_leaves_nothing() {
        let mut slab = Slab::new();
        assert!((0..200).all(|item| slab.put(item) == item));
        slab.share(5);
        [130, 5, 63, 199, 64].into_iter().for_each(|handle| slab.free(handle));
        assert_eq!((slab.get(5), slab.get(63)), (Some(&5), None));
        assert_eq!([0; 5].map(|item| slab.put(item)), [63, 64, 130, 199, 200]);
        (1..=200).for_each(|handle| slab.free(handle));
        assert_eq!((slab.items.len(), slab.put(0)), (1, 1));
    }
}
