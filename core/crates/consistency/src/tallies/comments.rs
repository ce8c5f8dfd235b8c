//! Jepsen's `comments` test: a read that sees an element must also see every element that was added
//! before it. A read may be stale, but it must not show a reply without the original comment.

use super::{Add, Outcome, SetRead, elements};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// A read that sees an element but misses earlier ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    /// The index of the read.
    pub read: usize,
    /// The most recently added element that the read saw.
    pub found: i64,
    /// The elements that were added before `found` and are missing from the read, sorted.
    pub missing: Vec<i64>,
}

/// Finds the reads that see an element but miss another whose add had completed before the first
/// one's began.
pub fn comments(adds: &[Add], reads: &[SetRead]) -> Vec<Gap> {
    gaps(adds, reads, true)
}

/// The same reads as [`comments`], but each missing element is listed only for the first read that
/// misses it. That keeps the time and the size of the result linear in the history.
pub fn new_gaps(adds: &[Add], reads: &[SetRead]) -> Vec<Gap> {
    gaps(adds, reads, false)
}

fn gaps(adds: &[Add], reads: &[SetRead], list_again: bool) -> Vec<Gap> {
    let elements = elements(adds);
    let acknowledged = elements.values().filter(|add| add.outcome == Outcome::Ok);
    let acknowledged: BTreeSet<(u64, i64)> =
        acknowledged.map(|add| (add.returned, add.value)).collect();
    let mut unlisted = acknowledged.clone();
    let mut gaps = Vec::new();
    for (index, read) in reads.iter().enumerate() {
        let seen = read.distinct();
        let last =
            seen.iter().filter_map(|value| Some((elements.get(value)?.called, *value))).max();
        let Some((since, found)) = last else { continue };
        let before = ..(since, i64::MIN);
        let is_missing = |(_, value): &(u64, i64)| seen.binary_search(value).is_err();
        if !acknowledged.range(before).any(is_missing) {
            continue;
        }
        let mut missing: Vec<i64> = match list_again {
            true => acknowledged.range(before).filter(|it| is_missing(it)).map(|it| it.1).collect(),
            false => unlisted.extract_if(before, is_missing).map(|it| it.1).collect(),
        };
        missing.sort_unstable();
        gaps.push(Gap { read: index, found, missing });
    }
    gaps
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_read_that_misses_an_earlier_add_is_a_gap() {
        let add = |value, called, returned| Add { value, called, returned, outcome: Outcome::Ok };
        let adds = [add(1, 0, 2), add(2, 1, 4), add(3, 3, 6)];
        let gaps = |values: &[i64]| {
            let values = values.to_vec();
            comments(&adds, &[SetRead { called: 0, returned: 9, values }])
        };
        for fine in [[].as_slice(), &[1], &[2], &[1, 2], &[1, 3]] {
            assert_eq!(gaps(fine), []);
        }
        assert_eq!(gaps(&[2, 3]), [Gap { read: 0, found: 3, missing: [1].to_vec() }]);
    }

    #[test]
    fn new_gaps_list_each_missing_element_once() {
        let add = |value, called| Add { value, called, returned: called + 1, outcome: Outcome::Ok };
        let adds = [add(1, 0), add(2, 2), add(3, 4)];
        let reads = [2, 3, 3].map(|it| SetRead { called: 6, returned: 7, values: [it].to_vec() });
        let missing = |gaps: Vec<Gap>| gaps.into_iter().map(|it| it.missing).collect::<Vec<_>>();
        assert_eq!(missing(comments(&adds, &reads)), [&[1][..], &[1, 2], &[1, 2]]);
        assert_eq!(missing(new_gaps(&adds, &reads)), [&[1][..], &[2], &[]]);
    }

    #[test]
    fn a_retried_add_may_date_from_its_first_attempt() {
        let add = |value, called, returned, outcome| Add { value, called, returned, outcome };
        let adds =
            [add(1, 0, 0, Outcome::Info), add(2, 1, 2, Outcome::Ok), add(1, 3, 4, Outcome::Ok)];
        let read = SetRead { called: 5, returned: 6, values: [1].to_vec() };
        assert_eq!(comments(&adds, &[read]), []);
    }
}
