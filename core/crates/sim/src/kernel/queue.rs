//! The event queue: a priority queue of arbitrary items, ordered by time and sequence number.
//!
//! Entries that are due soon go into a timing wheel, where an operation takes constant time. An
//! entry that is too far ahead, or whose bucket is crowded, goes into a binary heap, so no
//! operation takes more than logarithmic time. The queue's first entry is the earlier of their
//! first entries.

use alloc::boxed::Box;
use alloc::collections::BinaryHeap;
use alloc::vec::Vec;
use core::cmp::Ordering;

/// An entry's position in the queue: its virtual time in microseconds, and a unique sequence
/// number.
pub type QueueKey = (u64, u64);

const BUCKETS: usize = 64 * 64;
/// An insertion skips at most this many entries of its bucket before it falls back to the heap.
const SKIPPED_MAX: usize = 8;
/// Bounds the wheel, so that a storm of messages does not enlarge every later checkpoint.
const CELLS_MAX: usize = 4_096;
/// Marks the end of a list.
const END: u16 = u16::MAX;

#[derive(Clone, Copy, Debug, Default)]
struct Entry<T> {
    key: QueueKey,
    item: T,
    /// In the wheel, the next cell of the same bucket or of the free list.
    next: u16,
}

/// Packs a key into one number, which takes a single comparison.
fn packed((time_us, sequence): QueueKey) -> u128 {
    u128::from(time_us) << 64 | u128::from(sequence)
}

/// Reversed, because `BinaryHeap` is a max-heap.
impl<T> Ord for Entry<T> {
    fn cmp(&self, other: &Self) -> Ordering {
        packed(other.key).cmp(&packed(self.key))
    }
}

impl<T> PartialOrd for Entry<T> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<T> PartialEq for Entry<T> {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl<T> Eq for Entry<T> {}

#[derive(Clone, Debug)]
struct Buckets {
    /// The first cell of each bucket's sorted list.
    heads: [u16; BUCKETS],
    /// One bit for each non-empty bucket. `used_words` has one bit for each of these words that is
    /// not 0.
    used: [u64; 64],
    used_words: u64,
}

impl Buckets {
    /// The first non-empty bucket at or after `from`, wrapping around. The result is arbitrary if
    /// all are empty.
    #[inline]
    fn next_used(&self, from: usize) -> usize {
        let ahead = self.used[from / 64] >> (from % 64);
        if ahead != 0 {
            return from + ahead.trailing_zeros() as usize;
        }
        let next_word = from / 64 + 1;
        let empty = self.used_words.rotate_right(next_word as u32).trailing_zeros() as usize;
        let word = (next_word + empty) % 64;
        64 * word + self.used[word].trailing_zeros() as usize
    }
}

/// A timing wheel with a heap for overflow.
#[derive(Clone, Debug)]
pub struct Queue<T> {
    buckets: Box<Buckets>,
    cells: Vec<Entry<T>>,
    /// The cell of the wheel's earliest entry.
    first: u16,
    /// The head of the free list.
    free: u16,
    /// Each bucket covers one tick of `2^tick_bits` microseconds.
    tick_bits: u32,
    /// All entries of the wheel are within one revolution after this tick.
    current_tick: u64,
    heap: BinaryHeap<Entry<T>>,
}

impl<T: Copy + Default> Queue<T> {
    /// Creates a queue for entries that are mostly due within `horizon_us`. The horizon affects
    /// only the speed, never the order.
    pub fn new(horizon_us: u64) -> Queue<T> {
        Queue {
            buckets: Box::new(Buckets { heads: [END; BUCKETS], used: [0; 64], used_words: 0 }),
            cells: Vec::new(),
            first: END,
            free: END,
            tick_bits: u64::BITS - (horizon_us / BUCKETS as u64).max(1).leading_zeros(),
            current_tick: 0,
            heap: BinaryHeap::new(),
        }
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn push(&mut self, key: QueueKey, item: T) {
        match self.link(key) {
            Some(cell) => cell.item = item,
            None => self.push_to_heap(Entry { key, item, next: END }),
        }
    }

    #[inline(never)]
    fn push_to_heap(&mut self, entry: Entry<T>) {
        self.heap.push(entry);
    }

    /// Links a free cell into the wheel for this key, or returns `None` if the entry belongs in the
    /// heap.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn link(&mut self, key: QueueKey) -> Option<&mut Entry<T>> {
        let tick = key.0 >> self.tick_bits;
        if tick.wrapping_sub(self.current_tick) >= BUCKETS as u64
            || (self.free == END && !self.grow())
        {
            return None;
        }
        let (bucket, new_cell, cells) = (tick as usize % BUCKETS, self.free, &mut self.cells[..]);
        let earlier =
            |cell: u16| cells.get(usize::from(cell)).filter(|it| packed(it.key) < packed(key));
        let (mut previous, mut next, mut skipped) = (END, self.buckets.heads[bucket], 0);
        while let Some(entry) = earlier(next) {
            (previous, next, skipped) = (next, entry.next, skipped + 1);
            if skipped > SKIPPED_MAX {
                return None;
            }
        }
        if earlier(self.first).is_none() {
            self.first = new_cell;
        }
        if let Some(entry) = cells.get_mut(usize::from(previous)) {
            entry.next = new_cell;
        } else {
            self.buckets.heads[bucket] = new_cell;
            self.buckets.used[bucket / 64] |= 1 << (bucket % 64);
            self.buckets.used_words |= 1 << (bucket / 64);
        }
        let cell = &mut cells[usize::from(new_cell)];
        self.free = cell.next;
        (cell.key, cell.next) = (key, next);
        Some(cell)
    }

    /// Adds a free cell, unless the limit is reached. Returns whether there is a free cell.
    #[cold]
    fn grow(&mut self) -> bool {
        if self.cells.len() < CELLS_MAX {
            self.free = self.cells.len() as u16;
            self.cells.push(Entry { next: END, ..Entry::default() });
        }
        self.free != END
    }

    /// The wheel's first entry, unless the heap has an earlier one.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn first_in_wheel(&self) -> Option<&Entry<T>> {
        let in_wheel = self.cells.get(usize::from(self.first))?;
        self.heap
            .peek()
            .is_none_or(|in_heap| packed(in_wheel.key) < packed(in_heap.key))
            .then_some(in_wheel)
    }

    /// The first entry.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn peek(&self) -> Option<(QueueKey, T)> {
        self.first_in_wheel().or_else(|| self.heap.peek()).map(|first| (first.key, first.item))
    }

    /// Removes the first entry.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn take_first(&mut self) {
        let Some(&Entry { key, next, .. }) = self.first_in_wheel() else { return self.pop_heap() };
        self.cells[usize::from(self.first)].next = self.free;
        (self.free, self.current_tick) = (self.first, key.0 >> self.tick_bits);
        let (buckets, bucket) = (&mut *self.buckets, self.current_tick as usize % BUCKETS);
        buckets.heads[bucket] = next;
        buckets.used[bucket / 64] ^= u64::from(next == END) << (bucket % 64);
        buckets.used_words ^= u64::from(buckets.used[bucket / 64] == 0) << (bucket / 64);
        self.first = buckets.heads[buckets.next_used(bucket) % BUCKETS];
    }

    #[inline(never)]
    fn pop_heap(&mut self) {
        let Some(in_heap) = self.heap.pop() else { return };
        // The wheel turns back only when it is empty. Otherwise an entry could end up more than one
        // revolution ahead.
        let tick = in_heap.key.0 >> self.tick_bits;
        if tick > self.current_tick || self.first == END {
            self.current_tick = tick;
        }
    }

    /// Estimates the bytes that it owns on the heap.
    pub fn heap_size(&self) -> usize {
        size_of::<Buckets>() + size_of_val(&*self.cells) + size_of_val(self.heap.as_slice())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{Purpose, below, draw};
    use alloc::collections::BTreeMap;

    /// Covers crowded buckets, a full wheel, times beyond one revolution, `u64::MAX`, and times
    /// before the last entry that was removed.
    #[test]
    fn entries_come_out_in_the_order_of_a_sorted_map() {
        for span_us in [1, 300, 20_000, 66_000, 1_000_000] {
            let (mut queue, mut reference, mut now_us) =
                (Queue::new(40_000), BTreeMap::new(), 0_u64);
            for step in 0..40_000 {
                let pick = |k, bound| below(draw(span_us, Purpose::Generate, &[step, k]), bound);
                if pick(0, 10) < [5, 8, 1, 4][step as usize / 10_000] {
                    let time_us = match pick(1, 500) {
                        0 => u64::MAX,
                        1..9 => now_us.saturating_sub(pick(2, span_us)),
                        _ => now_us + pick(2, span_us),
                    };
                    let key = (time_us, pick(3, 100) << 20 | step);
                    queue.push(key, step);
                    reference.insert(key, step);
                } else {
                    let first = reference.pop_first();
                    assert_eq!(queue.peek(), first, "span {span_us}, step {step}");
                    queue.take_first();
                    if let Some(((time_us, _), _)) = first
                        && time_us < u64::MAX
                    {
                        now_us = time_us;
                    }
                }
            }
        }
    }
}
