//! Sorting with little code, and a binary search for lists that grow at their end.

use alloc::vec::Vec;
use core::cmp::Ordering;

/// A stable sort that adds almost no code to a program.
///
/// The standard sorts are compiled again for every item type and every closure, at 3 to 5 kB of
/// WebAssembly each. These methods give the same results as `sort`, `sort_by` and `sort_by_key`,
/// but all callers share one copy of the algorithm. The price is an allocation for each call and an
/// indirect call for each comparison.
///
/// Use them for pictures, reports and other short or rarely sorted lists. Keep the standard sorts
/// for large inputs and for code that runs at every step of a simulation.
///
/// ```
/// # use happens_before_primitives as happens_before;
/// use happens_before::order::CompactSort;
///
/// let mut votes = [("n3", 2), ("n1", 1), ("n2", 2)];
/// votes.order_by_key(|&(_, term)| term);
/// assert_eq!(votes, [("n1", 1), ("n3", 2), ("n2", 2)]);
/// ```
pub trait CompactSort<T> {
    /// Sorts in ascending order, like [`slice::sort`].
    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }

    /// Sorts with a comparison, like [`slice::sort_by`].
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Sorts by a key, like [`slice::sort_by_key`].
    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }
}

impl<T> CompactSort<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let swaps = sorting_swaps(self.len(), &mut |a, b| compare(&self[a], &self[b]));
        for (index, &other) in swaps.iter().enumerate() {
            self.swap(index, other);
        }
    }
}

/// The swaps that sort a list: for each index in turn, the index to swap it with. `compare` takes
/// the indexes of two items in the unsorted list.
#[inline(never)]
fn sorting_swaps(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    if len < 2 {
        return Vec::new();
    }
    let mut sources: Vec<usize> = (0..len).collect();
    sources.sort_by(|&a, &b| compare(a, b));
    for index in 0..len {
        // Earlier swaps may have moved the item that belongs here, so follow them. Each swap is
        // followed at most once, which keeps the whole loop linear.
        let mut source = sources[index];
        while source < index {
            source = sources[source];
        }
        sources[index] = source;
    }
    sources
}

/// The first index in `0..len` for which `before` is false, or `len` if there is none. All indexes
/// for which it is true must come first. This is a galloping search from the end, because most
/// lookups in a growing list are for recent items.
#[cfg_attr(not(debug_assertions), inline(always))]
pub fn border(len: usize, before: &dyn Fn(usize) -> bool) -> usize {
    let (mut low, mut high) = (0, len);
    let mut step = 1;
    while high > 0 {
        let index = high.saturating_sub(step);
        if before(index) {
            low = index + 1;
            break;
        }
        (high, step) = (index, 2 * step);
    }
    while low < high {
        let middle = usize::midpoint(low, high);
        if before(middle) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::Purpose;
    use crate::rng::Rng;
    use crate::test_seeds::random_seeds;
    use core::cmp::Reverse;

    #[test]
    fn every_form_agrees_with_the_standard_stable_sort() {
        for seed in random_seeds(0..400) {
            let mut rng = Rng::new(seed, Purpose::Generate, 0);
            let len = if seed < 40 { seed } else { rng.small(1_000) };
            // Few distinct keys make many ties, and the second number shows how each was broken.
            let key_max = [0, 1, 7, 1 << 40][seed as usize % 4];
            let items: Vec<(u64, u64)> =
                (0..len).map(|_| (rng.between(0, key_max), rng.between(0, 999))).collect();
            type Sort = fn(&mut [(u64, u64)]);
            let forms: [(Sort, Sort); 3] = [
                (|it| it.order(), |it| it.sort()),
                (|it| it.order_by(|a, b| b.0.cmp(&a.0)), |it| it.sort_by_key(|it| Reverse(it.0))),
                (|it| it.order_by_key(|it| it.0), |it| it.sort_by_key(|it| it.0)),
            ];
            for (form, (compact, standard)) in forms.into_iter().enumerate() {
                let (mut actual, mut expected) = (items.clone(), items.clone());
                compact(&mut actual);
                standard(&mut expected);
                assert_eq!(actual, expected, "seed {seed}, form {form}");
            }
        }
    }

    #[test]
    fn one_long_cycle_is_sorted_in_either_direction() {
        for shift in [1, 99_999] {
            let mut items: Vec<u32> = (0..100_000).collect();
            items.rotate_left(shift);
            items.order();
            assert!(items.into_iter().eq(0..100_000));
        }
    }
}
