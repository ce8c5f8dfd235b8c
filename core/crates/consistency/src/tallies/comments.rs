//! Whether who sees something sees all that was there before it: Jepsen's `comments`. A read may
//! be old, but not so that an answer is there without its question.

use super::{Add, Outcome, SetRead, elements};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// A read that misses something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    /// Which read, by its place.
    pub read: usize,
    /// What it found.
    pub found: i64,
    /// What was there before that and is missing, in order.
    pub missing: Vec<i64>,
}

/// Reads that found something that was added after the addition of something else had returned,
/// and not the latter.
pub fn comments(adds: &[Add], reads: &[SetRead]) -> Vec<Gap> {
    let elements = elements(adds);
    let mut gaps = Vec::new();
    for (place, read) in reads.iter().enumerate() {
        let seen: BTreeSet<i64> = read.values.iter().copied().collect();
        let last =
            seen.iter().filter_map(|value| Some((elements.get(value)?.called, *value))).max();
        let Some((since, found)) = last else { continue };
        let is_before = |add: &&Add| add.outcome == Outcome::Ok && add.returned < since;
        let before = elements.values().filter(is_before);
        let missing: BTreeSet<i64> =
            before.map(|add| add.value).filter(|value| !seen.contains(value)).collect();
        if !missing.is_empty() {
            gaps.push(Gap { read: place, found, missing: missing.into_iter().collect() });
        }
    }
    gaps
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_without_its_question() {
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
    fn what_was_tried_again_may_be_of_the_first_attempt() {
        let add = |value, called, returned, outcome| Add { value, called, returned, outcome };
        let adds =
            [add(1, 0, 0, Outcome::Info), add(2, 1, 2, Outcome::Ok), add(1, 3, 4, Outcome::Ok)];
        let read = SetRead { called: 5, returned: 6, values: [1].to_vec() };
        assert_eq!(comments(&adds, &[read]), []);
    }
}
