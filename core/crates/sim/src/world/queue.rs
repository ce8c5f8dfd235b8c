//! What is pending, in the order of its turns. Knows nothing of what that is.
//!
//! What is due soon stands in a timing wheel, where it costs the same however much is pending. What
//! the wheel does not take (it is far ahead, or one of a crowd) stands in a heap, so nothing costs
//! more than a logarithm. The first entry is the earlier of their firsts.

use alloc::boxed::Box;
use alloc::collections::BinaryHeap;
use alloc::vec::Vec;
use core::cmp::Ordering;

/// A place in the order of all that happens: virtual time, µs, and the number of its scheduling.
/// No two have the same number.
pub type Turn = (u64, u64);

const BUCKETS: usize = 64 * 64;
/// An entry passes at most so many in its bucket.
const CROWD: usize = 8;
/// So a storm of messages does not stay in every later checkpoint.
const CELLS_MAX: usize = 4_096;
/// No cell.
const END: u16 = u16::MAX;

#[derive(Clone, Copy, Debug, Default)]
struct Entry<T> {
    turn: Turn,
    item: T,
    /// In the wheel: the next cell of its bucket, or the next free one.
    next: u16,
}

/// As one number, which is compared in one step.
fn rank((time_us, number): Turn) -> u128 {
    u128::from(time_us) << 64 | u128::from(number)
}

/// The earliest is the greatest, as a heap wants it.
impl<T> Ord for Entry<T> {
    fn cmp(&self, other: &Self) -> Ordering {
        rank(other.turn).cmp(&rank(self.turn))
    }
}

impl<T> PartialOrd for Entry<T> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<T> PartialEq for Entry<T> {
    fn eq(&self, other: &Self) -> bool {
        self.turn == other.turn
    }
}

impl<T> Eq for Entry<T> {}

#[derive(Clone, Debug)]
struct Buckets {
    /// The first cell of each one's sorted list.
    heads: [u16; BUCKETS],
    /// A bit for each that has an entry, and a bit for each of these words that is not 0.
    used: [u64; 64],
    used_words: u64,
}

impl Buckets {
    /// The next that has an entry, from this one on and round the wheel; any, if none has.
    #[inline]
    fn next_used(&self, from: usize) -> usize {
        let ahead = self.used[from / 64] >> (from % 64);
        if ahead != 0 {
            return from + ahead.trailing_zeros() as usize;
        }
        let behind = from / 64 + 1;
        let empty = self.used_words.rotate_right(behind as u32).trailing_zeros() as usize;
        let word = (behind + empty) % 64;
        64 * word + self.used[word].trailing_zeros() as usize
    }
}

/// See the file's head.
#[derive(Clone, Debug)]
pub struct Queue<T> {
    buckets: Box<Buckets>,
    cells: Vec<Entry<T>>,
    /// The cell of the wheel's first entry, and the first free one.
    first: u16,
    free: u16,
    /// A bucket stands for a tick: 2 to this power, µs.
    tick_bits: u32,
    /// All entries of the wheel are within one round from this tick on.
    hand: u64,
    heap: BinaryHeap<Entry<T>>,
}

impl<T: Copy + Default> Queue<T> {
    /// For entries of which most are at most so far ahead, µs. That decides speed, never order.
    pub fn new(ahead_us: u64) -> Queue<T> {
        Queue {
            buckets: Box::new(Buckets { heads: [END; BUCKETS], used: [0; 64], used_words: 0 }),
            cells: Vec::new(),
            first: END,
            free: END,
            tick_bits: u64::BITS - (ahead_us / BUCKETS as u64).max(1).leading_zeros(),
            hand: 0,
            heap: BinaryHeap::new(),
        }
    }

    /// Adds an entry.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn push(&mut self, turn: Turn, item: T) {
        match self.link(turn) {
            Some(cell) => cell.item = item,
            None => self.push_far(Entry { turn, item, next: END }),
        }
    }

    #[inline(never)]
    fn push_far(&mut self, entry: Entry<T>) {
        self.heap.push(entry);
    }

    /// A cell of the wheel for this turn, if it takes it.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn link(&mut self, turn: Turn) -> Option<&mut Entry<T>> {
        let tick = turn.0 >> self.tick_bits;
        if tick.wrapping_sub(self.hand) >= BUCKETS as u64 || (self.free == END && !self.grow()) {
            return None;
        }
        let (bucket, own, cells) = (tick as usize % BUCKETS, self.free, &mut self.cells[..]);
        let earlier =
            |cell: u16| cells.get(usize::from(cell)).filter(|it| rank(it.turn) < rank(turn));
        let (mut before, mut next, mut passed) = (END, self.buckets.heads[bucket], 0);
        while let Some(entry) = earlier(next) {
            (before, next, passed) = (next, entry.next, passed + 1);
            if passed > CROWD {
                return None;
            }
        }
        if earlier(self.first).is_none() {
            self.first = own;
        }
        if let Some(entry) = cells.get_mut(usize::from(before)) {
            entry.next = own;
        } else {
            self.buckets.heads[bucket] = own;
            self.buckets.used[bucket / 64] |= 1 << (bucket % 64);
            self.buckets.used_words |= 1 << (bucket / 64);
        }
        let cell = &mut cells[usize::from(own)];
        self.free = cell.next;
        (cell.turn, cell.next) = (turn, next);
        Some(cell)
    }

    /// One more cell is free, unless there are enough.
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
    fn near(&self) -> Option<&Entry<T>> {
        let near = self.cells.get(usize::from(self.first))?;
        self.heap.peek().is_none_or(|far| rank(near.turn) < rank(far.turn)).then_some(near)
    }

    /// The first entry.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn peek(&self) -> Option<(Turn, T)> {
        self.near().or_else(|| self.heap.peek()).map(|first| (first.turn, first.item))
    }

    /// Removes the first entry.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn take_first(&mut self) {
        let Some(&Entry { turn, next, .. }) = self.near() else { return self.take_far() };
        self.cells[usize::from(self.first)].next = self.free;
        (self.free, self.hand) = (self.first, turn.0 >> self.tick_bits);
        let (buckets, bucket) = (&mut *self.buckets, self.hand as usize % BUCKETS);
        buckets.heads[bucket] = next;
        buckets.used[bucket / 64] ^= u64::from(next == END) << (bucket % 64);
        buckets.used_words ^= u64::from(buckets.used[bucket / 64] == 0) << (bucket / 64);
        self.first = buckets.heads[buckets.next_used(bucket) % BUCKETS];
    }

    #[inline(never)]
    fn take_far(&mut self) {
        let Some(far) = self.heap.pop() else { return };
        // The hand goes back only where that puts no entry more than a round ahead.
        let tick = far.turn.0 >> self.tick_bits;
        if tick > self.hand || self.first == END {
            self.hand = tick;
        }
    }

    /// About how many bytes it owns on the heap.
    pub fn weight(&self) -> usize {
        size_of::<Buckets>() + size_of_val(&*self.cells) + size_of_val(self.heap.as_slice())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{Purpose, below, draw};
    use alloc::collections::BTreeMap;

    /// In crowds and storms, beyond a round, at the end of time, and before what was taken.
    #[test]
    fn it_keeps_the_order_of_a_sorted_map() {
        for span_us in [1, 300, 20_000, 66_000, 1_000_000] {
            let (mut queue, mut plain, mut now_us) = (Queue::new(40_000), BTreeMap::new(), 0_u64);
            for step in 0..40_000 {
                let pick = |k, bound| below(draw(span_us, Purpose::Generate, &[step, k]), bound);
                if pick(0, 10) < [5, 8, 1, 4][step as usize / 10_000] {
                    let time_us = match pick(1, 500) {
                        0 => u64::MAX,
                        1..9 => now_us.saturating_sub(pick(2, span_us)),
                        _ => now_us + pick(2, span_us),
                    };
                    let turn = (time_us, pick(3, 100) << 20 | step);
                    queue.push(turn, step);
                    plain.insert(turn, step);
                } else {
                    let first = plain.pop_first();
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
