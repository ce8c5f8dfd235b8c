//! A vector that is cheap to clone. Clones share full chunks and blocks of chunks, and copy only
//! the tail. It holds data that grows during a run (logs, disks, histories), so that a checkpoint
//! of a long run costs about one pointer per thousand items. It grows and shrinks only at its end.
//!
//! The engine has this type for more than a hundred item types, so the code for each is kept small.
//! The functions marked `#[inline(never)]` that only handle pointers compile to the same
//! instructions for every item type, and the compiler merges their copies.

use crate::order::border;
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

type Chunk<T> = Rc<Vec<T>>;

/// A vector that is cheap to clone, for data that grows during a run, such as a log.
///
/// `CHUNK` items make a chunk, and as many chunks make a block. Clones share full chunks and blocks.
/// With a larger `CHUNK` a clone copies more, but recent items are found faster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chunked<T, const CHUNK: usize = 32> {
    blocks: Vec<Rc<Vec<Chunk<T>>>>,
    chunks: Vec<Chunk<T>>,
    /// The number of items in `blocks` and `chunks`, which is also the index where the tail begins.
    full: usize,
    tail: Vec<T>,
}

impl<T, const CHUNK: usize> Default for Chunked<T, CHUNK> {
    fn default() -> Self {
        Chunked { blocks: Vec::new(), chunks: Vec::new(), full: 0, tail: Vec::new() }
    }
}

impl<T: Clone, const CHUNK: usize> Chunked<T, CHUNK> {
    /// The number of items in a block.
    const BLOCK: usize = CHUNK * CHUNK;

    /// The number of items.
    pub fn len(&self) -> usize {
        self.full + self.tail.len()
    }

    /// Whether there are no items.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Appends an item.
    #[inline]
    pub fn push(&mut self, item: T) {
        self.tail.push(item);
        if self.tail.len() == CHUNK {
            self.close_chunk();
        }
    }

    #[cold]
    fn close_chunk(&mut self) {
        // A vector that has filled one chunk is likely to fill the next, so allocate all of it.
        let next = Vec::with_capacity(CHUNK);
        let chunk = core::mem::replace(&mut self.tail, next);
        self.push_chunk(chunk);
    }

    #[inline(never)]
    fn push_chunk(&mut self, chunk: Vec<T>) {
        self.chunks.push(shared(chunk));
        self.full += CHUNK;
        if self.chunks.len() == CHUNK {
            self.blocks.push(shared(core::mem::take(&mut self.chunks)));
        }
    }

    /// Removes and returns the last item.
    pub fn pop(&mut self) -> Option<T> {
        let last = self.last()?.clone();
        self.truncate(self.len() - 1);
        Some(last)
    }

    /// Keeps the first `len` items and removes the rest.
    pub fn truncate(&mut self, len: usize) {
        if len >= self.len() {
            return;
        }
        if len / Self::BLOCK < self.blocks.len() {
            self.chunks = Vec::clone(&self.blocks[len / Self::BLOCK]);
            self.blocks.truncate(len / Self::BLOCK);
        }
        let kept = len % Self::BLOCK / CHUNK;
        if kept < self.chunks.len() {
            self.tail.clear();
            self.tail.extend_from_slice(&self.chunks[kept][..len % CHUNK]);
            self.chunks.truncate(kept);
        } else {
            self.tail.truncate(len % CHUNK);
        }
        self.full = len - len % CHUNK;
    }

    /// The item at `index`, or `None` if that is out of bounds.
    #[inline]
    pub fn get(&self, index: usize) -> Option<&T> {
        // Most lookups are for recent items, so try the tail first.
        let (items, offset) = match index.checked_sub(self.full) {
            Some(offset) => (&self.tail, offset),
            None => (self.chunk_at(index), index % CHUNK),
        };
        items.get(offset)
    }

    /// The full chunk that holds the item at `index`.
    #[inline(never)]
    fn chunk_at(&self, index: usize) -> &Vec<T> {
        match index.checked_sub(self.blocks.len() * Self::BLOCK) {
            Some(offset) => &self.chunks[offset / CHUNK],
            None => &self.blocks[index / Self::BLOCK][index % Self::BLOCK / CHUNK],
        }
    }

    /// A mutable reference to the item at `index`. If its chunk is shared, it is copied first.
    #[inline]
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        if let Some(index) = index.checked_sub(self.full) {
            return self.tail.get_mut(index);
        }
        self.get_full_mut(index)
    }

    #[inline(never)]
    fn get_full_mut(&mut self, index: usize) -> Option<&mut T> {
        let chunk = match index.checked_sub(self.blocks.len() * Self::BLOCK) {
            Some(offset) => &mut self.chunks[offset / CHUNK],
            None => {
                &mut unshared(&mut self.blocks[index / Self::BLOCK])[index % Self::BLOCK / CHUNK]
            }
        };
        unshared(chunk).get_mut(index % CHUNK)
    }

    /// The last item.
    pub fn last(&self) -> Option<&T> {
        self.get(self.len().checked_sub(1)?)
    }

    fn chunks(&self) -> impl DoubleEndedIterator<Item = &Chunk<T>> {
        self.blocks.iter().flat_map(|block| block.iter()).chain(&self.chunks)
    }

    /// Iterates over all items in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.chunks().flat_map(|chunk| chunk.iter()).chain(&self.tail)
    }

    /// Iterates over the items from `index` to the end.
    pub fn iter_from(&self, index: usize) -> impl Iterator<Item = &T> {
        (index..self.len()).filter_map(|index| self.get(index))
    }

    /// The index of the first item for which `before` is false. All items for which it is true must
    /// come first, as for [`slice::partition_point`].
    pub fn partition_point(&self, before: impl Fn(&T) -> bool) -> usize {
        border(self.len(), &|index| self.get(index).is_some_and(&before))
    }
}

#[inline(never)]
fn shared<T>(items: Vec<T>) -> Rc<Vec<T>> {
    Rc::new(items)
}

/// Like [`Rc::make_mut`], without its code for weak pointers, which chunks never have.
fn unshared<T: Clone>(items: &mut Rc<Vec<T>>) -> &mut Vec<T> {
    if Rc::strong_count(items) > 1 {
        *items = shared(Vec::clone(items));
    }
    Rc::get_mut(items).expect("it has one owner")
}

impl<T: Clone + PartialEq, const CHUNK: usize> Chunked<T, CHUNK> {
    /// Saves memory by sharing every chunk that equals the corresponding chunk of `earlier`. This
    /// is useful after a restart, when a log is read back from disk and is mostly unchanged.
    pub fn share(&mut self, earlier: &Self) {
        for (index, block) in self.blocks.iter_mut().enumerate() {
            match earlier.blocks.get(index) {
                Some(known) if Rc::ptr_eq(block, known) => {}
                Some(known) if block == known => *block = known.clone(),
                _ => {
                    let chunks = unshared(block).iter_mut();
                    (index * CHUNK..)
                        .zip(chunks)
                        .for_each(|(k, chunk)| earlier.share_chunk(k, chunk));
                }
            }
        }
        let first = self.blocks.len() * CHUNK;
        (first..).zip(&mut self.chunks).for_each(|(k, chunk)| earlier.share_chunk(k, chunk));
    }

    fn share_chunk(&self, k: usize, to: &mut Chunk<T>) {
        if let Some(known) = self.chunk(k)
            && !Rc::ptr_eq(to, known)
            && to == known
        {
            *to = known.clone();
        }
    }
}

/// The overhead of an `Rc<Vec>` in bytes: two reference counts, the vector and allocator padding.
const RC_VEC: usize = 9 * size_of::<usize>();

impl<T: Clone, const CHUNK: usize> Chunked<T, CHUNK> {
    /// The `k`-th full chunk.
    #[inline(never)]
    fn chunk(&self, k: usize) -> Option<&Chunk<T>> {
        match self.blocks.get(k / CHUNK) {
            Some(block) => block.get(k % CHUNK),
            None => self.chunks.get(k - self.blocks.len() * CHUNK),
        }
    }

    /// Estimates how many bytes this vector owns and does not share with `later`, a later version
    /// of it. `heap` returns the heap memory that an item owns.
    pub fn weight(&self, later: Option<&Self>, heap: impl Fn(&T) -> usize) -> usize {
        let mut unshared = Unshared::new(self, later.map(|later| later as &dyn Addresses), CHUNK);
        let mut bytes = 0;
        while let Some(number) = unshared.next_chunk() {
            let items = self.chunk(number).map_or(&self.tail, |chunk| chunk);
            bytes += size_of_val(items.as_slice());
            for item in items {
                bytes += heap(item);
            }
        }
        bytes + unshared.overhead_bytes
    }
}

/// Where a [`Chunked`] keeps its items, whatever their type. Equal addresses mean shared memory.
trait Addresses {
    /// The addresses of the full chunk with this number, and of its block if it is in one.
    fn of_chunk(&self, number: usize) -> Option<(*const (), Option<*const ()>)>;
}

impl<T: Clone, const CHUNK: usize> Addresses for Chunked<T, CHUNK> {
    fn of_chunk(&self, number: usize) -> Option<(*const (), Option<*const ()>)> {
        let block = self.blocks.get(number / CHUNK).map(|block| Rc::as_ptr(block).cast());
        Some((Rc::as_ptr(self.chunk(number)?).cast(), block))
    }
}

/// Walks the chunks of a [`Chunked`] that a later state does not share.
struct Unshared<'a> {
    own: &'a dyn Addresses,
    later: Option<&'a dyn Addresses>,
    chunks_per_block: usize,
    /// The next chunk to look at, or none after the tail.
    next: Option<usize>,
    /// The bytes of the pointers and headers seen so far, without any items.
    overhead_bytes: usize,
}

impl<'a> Unshared<'a> {
    fn new(
        own: &'a dyn Addresses,
        later: Option<&'a dyn Addresses>,
        chunks_per_block: usize,
    ) -> Unshared<'a> {
        Unshared { own, later, chunks_per_block, next: Some(0), overhead_bytes: 0 }
    }

    /// The number of the next unshared chunk. The last is the tail, which is never shared.
    #[inline(never)]
    fn next_chunk(&mut self) -> Option<usize> {
        const POINTER: usize = size_of::<Chunk<()>>();
        let mut number = self.next.take()?;
        while let Some((chunk, block)) = self.own.of_chunk(number) {
            let (later_chunk, later_block) =
                self.later.and_then(|later| later.of_chunk(number)).unzip();
            if block.is_some() && number.is_multiple_of(self.chunks_per_block) {
                self.overhead_bytes += POINTER;
                if block == later_block.flatten() {
                    number += self.chunks_per_block;
                    continue;
                }
                self.overhead_bytes += RC_VEC;
            }
            self.overhead_bytes += POINTER;
            if later_chunk != Some(chunk) {
                self.overhead_bytes += RC_VEC;
                self.next = Some(number + 1);
                break;
            }
            number += 1;
        }
        Some(number)
    }
}

/// Estimates the heap memory of a string in bytes, including its header and allocator overhead.
pub fn text_weight(text: &str) -> usize {
    text.len() + 4 * size_of::<usize>()
}

impl<T: Clone, const CHUNK: usize> FromIterator<T> for Chunked<T, CHUNK> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut chunked = Chunked::default();
        for item in items {
            chunked.push(item);
        }
        chunked
    }
}

impl<T: Clone + Hash, const CHUNK: usize> Hash for Chunked<T, CHUNK> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.len() as u64);
        for item in self.iter() {
            item.hash(state);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{Purpose, below, draw};
    use crate::test_seeds::random_seeds;

    const CHUNK: usize = 32;
    const BLOCK: usize = CHUNK * CHUNK;

    #[test]
    fn behaves_like_a_vec_and_clones_are_independent() {
        for seed in random_seeds(0..60) {
            let mut plain: Vec<u64> = Vec::new();
            let mut chunked: Chunked<u64> = Chunked::default();
            let mut kept = (plain.clone(), chunked.clone());
            for k in 0..3_000 {
                let drawn = draw(seed, Purpose::Generate, &[k]);
                match below(drawn, 200) {
                    0 => {
                        let len = below(drawn << 8, plain.len() as u64 + 5) as usize;
                        plain.truncate(len);
                        chunked.truncate(len);
                    }
                    1 => kept = (plain.clone(), chunked.clone()),
                    2 if !plain.is_empty() => {
                        let index = below(drawn << 8, plain.len() as u64) as usize;
                        plain[index] = k;
                        *chunked.get_mut(index).expect("in range") = k;
                    }
                    _ => {
                        plain.push(drawn);
                        chunked.push(drawn);
                    }
                }
                assert_eq!(chunked.len(), plain.len(), "seed {seed}, step {k}");
                assert_eq!(chunked.last(), plain.last(), "seed {seed}, step {k}");
            }
            assert!(chunked.iter().eq(&plain) && chunked.iter().rev().eq(plain.iter().rev()));
            assert!(kept.1.iter().eq(&kept.0), "seed {seed}: a clone has changed");
            assert!(chunked.iter_from(70).eq(plain.iter().skip(70)), "seed {seed}");
            assert_eq!(chunked.get(plain.len()), None);
        }
    }

    #[test]
    fn a_reloaded_log_shares_its_unchanged_chunks() {
        for len in [0, 5, CHUNK, 700, BLOCK, 5_000] {
            let before: Chunked<u64> = (0..len as u64).collect();
            let own = before.weight(Some(&before.clone()), |_| 0);
            assert!(own <= 8 * (len / BLOCK + 2 * CHUNK + CHUNK), "{own} bytes for {len}");
            let mut again: Chunked<u64> = (0..len as u64 + 40).collect();
            let alone = before.weight(Some(&again), |_| 0);
            assert!(alone >= 8 * len, "{alone} bytes for {len}");
            again.share(&before);
            assert!(again.iter().copied().eq(0..len as u64 + 40), "{len}");
            let shared = before.weight(Some(&again), |_| 0);
            assert!(shared <= own + BLOCK, "{shared} of {alone} bytes for {len}");
        }
    }

    #[test]
    fn changed_chunks_are_not_shared() {
        let before: Chunked<u64> = (0..5_000).collect();
        let mut other = before.clone();
        for index in [3, 2_000, 4_999] {
            *other.get_mut(index).expect("in range") = 7;
        }
        let kept = other.clone();
        other.share(&before);
        assert!(other == kept, "sharing changes nothing");
        let weight = before.weight(Some(&other), |_| 0);
        assert!((2 * 8 * CHUNK..16 * BLOCK).contains(&weight), "{weight} bytes");
    }

    #[test]
    fn weight_counts_each_unshared_chunk_and_block_once() {
        let pointer = size_of::<usize>();
        let (chunk, block) = (RC_VEC + 4 * (8 + 3), RC_VEC + 4 * pointer);
        // Two blocks of four chunks, two more chunks, and a tail of three items.
        let before: Chunked<u64, 4> = (0..43).collect();
        let weight = |later: Option<&Chunked<u64, 4>>| before.weight(later, |_| 3);
        let own = 4 * pointer + 3 * (8 + 3);
        assert_eq!(weight(None), own + 2 * block + 10 * chunk);

        let mut later = before.clone();
        assert_eq!(weight(Some(&later)), own);
        (43..100).for_each(|item| later.push(item));
        assert_eq!(weight(Some(&later)), own, "chunks stay shared when they become a block");
        *later.get_mut(21).expect("in range") = 0;
        assert_eq!(weight(Some(&later)), own + block + chunk);
        later.truncate(9);
        assert_eq!(weight(Some(&later)), own + 2 * block + 8 * chunk);
    }

    #[test]
    fn partition_point_works_across_chunk_boundaries() {
        let chunked: Chunked<u64> = (0..1_000).collect();
        for border in [0, 1, 31, 32, 33, 640, 999, 1_000] {
            assert_eq!(chunked.partition_point(|&item| item < border), border as usize);
        }
    }
}
