//! Jepsen's `set-full` checker, which tracks each element of a set across many reads.

use super::{Add, Outcome, elements, new_gaps};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::cmp::Reverse;
use happens_before_primitives::order::CompactSort;

/// A completed read of a whole set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SetRead {
    /// The position of the call in the history.
    pub called: u64,
    /// The position of the return in the history.
    pub returned: u64,
    /// The elements that it returned. An element that is listed twice counts as duplicated.
    pub values: Vec<i64>,
}

impl SetRead {
    /// The values that it found, sorted and without duplicates.
    pub(super) fn distinct(&self) -> Vec<i64> {
        let mut values = self.values.clone();
        values.sort_unstable();
        values.dedup();
        values
    }
}

/// What happened to the elements of a set. Each list is sorted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sightings {
    /// Elements that are present in the last read that could have seen them.
    pub stable: Vec<i64>,
    /// Stable elements that were missing from a read that began after they were known to be
    /// present.
    pub stale: Vec<i64>,
    /// Elements that were known to be present, but are missing from the last read that should have
    /// seen them.
    pub lost: Vec<i64>,
    /// Elements that the reads show to be neither stable nor lost.
    pub never_read: Vec<i64>,
    /// Elements that one read returned more than once.
    pub duplicated: Vec<i64>,
    /// Elements that were read before any client had tried to add them.
    pub unexpected: Vec<i64>,
}

impl Sightings {
    /// Whether no element was lost, duplicated or unexpected. Stale elements are allowed unless
    /// `linearizable` is set. Returns `None` if nothing is wrong but no element is stable either,
    /// because then nothing was checked.
    pub fn holds(&self, linearizable: bool) -> Option<bool> {
        let bad = !self.lost.is_empty()
            || !self.duplicated.is_empty()
            || !self.unexpected.is_empty()
            || (linearizable && !self.stale.is_empty());
        match (bad, self.stable.is_empty()) {
            (true, _) => Some(false),
            (false, true) => None,
            (false, false) => Some(true),
        }
    }
}

/// Tracks each element through all reads. An element is known to be present once its add has
/// succeeded or a read has returned it. Only reads that return at or after the call of its add can
/// miss it. Elements that are never acknowledged or read are left out. The time is linear in the
/// total size of the adds and reads, apart from sorting.
pub fn set_full(adds: &[Add], reads: &[SetRead]) -> Sightings {
    let elements: Vec<Add> = elements(adds).into_values().collect();
    let mut seen: Vec<Seen> = elements.iter().map(Seen::of).collect();
    let (mut duplicated, mut unexpected) = (BTreeSet::new(), BTreeSet::new());
    // The reads are visited from the latest call to the earliest, so an element leaves this set at
    // the latest read that misses it. An element that is visited and stays is in that read, which
    // keeps the total work linear.
    let mut not_missed: BTreeSet<(u64, usize)> =
        elements.iter().enumerate().map(|(index, add)| (add.called, index)).collect();
    let mut latest_first: Vec<&SetRead> = reads.iter().collect();
    latest_first.order_by_key(|read| Reverse(read.called));
    for (number, read) in latest_first.into_iter().enumerate() {
        let mut sorted = read.values.clone();
        sorted.sort_unstable();
        for same in sorted.chunk_by(|one, other| one == other) {
            let value = same[0];
            duplicated.extend((same.len() > 1).then_some(value));
            let Ok(index) = elements.binary_search_by_key(&value, |add| add.value) else {
                unexpected.insert(value);
                continue;
            };
            unexpected.extend((read.returned < elements[index].called).then_some(value));
            let it = &mut seen[index];
            it.known = Some(it.known.map_or(read.returned, |known| known.min(read.returned)));
            it.present = it.present.max(Some(read.called));
            it.found_by = Some(number);
        }
        let in_time = ..=(read.returned, usize::MAX);
        let is_missed = |(_, index): &(u64, usize)| seen[*index].found_by != Some(number);
        for (_, index) in not_missed.extract_if(in_time, is_missed).collect::<Vec<_>>() {
            seen[index].absent = Some(read.called);
        }
    }
    let mut sightings = Sightings {
        duplicated: duplicated.into_iter().collect(),
        unexpected: unexpected.into_iter().collect(),
        ..Sightings::default()
    };
    for (add, Seen { known, present, absent, .. }) in elements.iter().zip(seen) {
        let Some(known) = known else { continue };
        let kind = if present > absent {
            if absent > Some(known) {
                sightings.stale.push(add.value);
            }
            &mut sightings.stable
        } else if absent > present && absent > Some(known) {
            &mut sightings.lost
        } else {
            &mut sightings.never_read
        };
        kind.push(add.value);
    }
    sightings
}

/// What the reads show of one element.
struct Seen {
    /// The position from which it is known to be in the set.
    known: Option<u64>,
    /// The latest call of a read that found it.
    present: Option<u64>,
    /// The latest call of a read that could have found it and did not.
    absent: Option<u64>,
    /// The number of the last visited read that found it.
    found_by: Option<usize>,
}

impl Seen {
    fn of(add: &Add) -> Seen {
        let known = (add.outcome == Outcome::Ok).then_some(add.returned);
        Seen { known, present: None, absent: None, found_by: None }
    }
}

/// Finds the elements that are missing from a read that contains a later element. "Later" is shown
/// by another read or by the times of the adds. Together with [`set_full`], this finds every way in
/// which a grow-only set can fail to be linearizable.
pub fn unordered(adds: &[Add], reads: &[SetRead]) -> Vec<i64> {
    let gaps = new_gaps(adds, reads);
    let mut missing: BTreeSet<i64> = gaps.into_iter().flat_map(|gap| gap.missing).collect();
    let mut found: Vec<Vec<i64>> = reads.iter().map(SetRead::distinct).collect();
    found.order_by_key(Vec::len);
    for [one, next] in found.array_windows() {
        missing.extend(one.iter().filter(|value| next.binary_search(value).is_err()));
    }
    missing.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::mix;
    use crate::linear::{self, SetInput, SetOutput};
    use crate::test_seeds::random_seeds;

    fn add(value: i64, called: u64, returned: u64, outcome: Outcome) -> Add {
        Add { value, called, returned, outcome }
    }

    fn read(called: u64, returned: u64, values: &[i64]) -> SetRead {
        SetRead { called, returned, values: values.to_vec() }
    }

    #[test]
    fn values_are_classified_by_outcome() {
        let adds = [
            add(1, 0, 1, Outcome::Ok),
            add(2, 2, 3, Outcome::Ok),
            add(3, 4, 0, Outcome::Info),
            add(4, 20, 21, Outcome::Ok),
            add(5, 6, 7, Outcome::Ok),
            add(6, 8, 0, Outcome::Info),
        ];
        let reads = [read(5, 9, &[1, 2, 5]), read(10, 11, &[1, 3]), read(12, 13, &[1, 3, 5])];
        let sightings = set_full(&adds, &reads);
        let expected = Sightings {
            stable: [1, 3, 5].to_vec(),
            stale: [5].to_vec(),
            lost: [2].to_vec(),
            never_read: [4].to_vec(),
            ..Sightings::default()
        };
        assert_eq!(sightings, expected);
        assert_eq!(sightings.holds(false), Some(false));
    }

    #[test]
    fn stale_is_fine_unless_linearizable() {
        let adds = [add(1, 0, 1, Outcome::Ok)];
        let stale = set_full(&adds, &[read(2, 3, &[]), read(4, 5, &[1])]);
        assert_eq!((stale.holds(false), stale.holds(true)), (Some(true), Some(false)));
        let concurrent = set_full(&adds, &[read(0, 1, &[]), read(4, 5, &[1])]);
        assert_eq!(concurrent.holds(true), Some(true));
        assert_eq!(set_full(&adds, &[]).holds(true), None);
        let odd = set_full(&adds, &[read(2, 3, &[1, 1, 7])]);
        assert_eq!((odd.duplicated, odd.unexpected), ([1].to_vec(), [7].to_vec()));
    }

    #[test]
    fn a_retried_add_must_be_present_after_it_succeeds() {
        let again = [add(1, 0, 0, Outcome::Info), add(1, 2, 3, Outcome::Ok)];
        assert_eq!(set_full(&again, &[read(1, 2, &[1]), read(4, 5, &[])]).lost, [1]);
        let failed = [add(1, 0, 1, Outcome::Fail), add(1, 2, 3, Outcome::Ok)];
        assert_eq!(set_full(&failed, &[read(4, 5, &[])]).lost, [1]);
    }

    /// A few random adds and reads. A read usually returns the set's contents at some instant
    /// between its call and its return, but is sometimes wrong.
    fn history(seed: u64) -> (Vec<Add>, Vec<SetRead>) {
        let mut count = mix(seed);
        let mut below = |bound: u64| {
            count = count.wrapping_add(1);
            (mix(count) >> 16) % bound
        };
        let (mut adds, mut moments) = (Vec::new(), Vec::new());
        for value in 0..1 + below(4) as i64 {
            let called = below(16);
            let (moment, outcome) =
                (called + below(4), [Outcome::Ok, Outcome::Info][below(4) as usize / 3]);
            moments.push((value, moment));
            adds.push(add(value, called, moment + below(3), outcome));
        }
        let reads = (0..1 + below(4)).map(|index| {
            // No two reads are called at the same time.
            let called = 4 * below(5) + index;
            let moment = called + below(4);
            let there = moments.iter().filter(|(_, added)| (*added < moment) != (below(9) == 0));
            let values: Vec<i64> = there.map(|(value, _)| *value).collect();
            read(called, moment + below(3), &values)
        });
        let reads = reads.collect();
        (adds, reads)
    }

    #[test]
    fn lost_and_stale_elements_agree_with_a_comparison_of_all_pairs() {
        let mut kinds = BTreeSet::new();
        for seed in random_seeds(0..2_000) {
            let (adds, reads) = history(seed);
            let sightings = set_full(&adds, &reads);
            for add in &adds {
                let (found, missed): (Vec<_>, Vec<_>) =
                    reads.iter().partition(|read| read.values.contains(&add.value));
                let added = (add.outcome == Outcome::Ok).then_some(add.returned);
                let known = found.iter().map(|read| read.returned).chain(added).min();
                let present = found.iter().map(|read| read.called).max();
                let missed = missed.iter().filter(|read| read.returned >= add.called);
                let absent = missed.map(|read| read.called).max();
                let is_late = known.is_some() && absent > known;
                let expected = (is_late && absent > present, is_late && absent < present);
                let has = |values: &[i64]| values.contains(&add.value);
                assert_eq!((has(&sightings.lost), has(&sightings.stale)), expected, "seed {seed}");
                kinds.insert(expected);
            }
        }
        assert_eq!(kinds.len(), 3);
    }

    #[test]
    fn verdicts_agree_with_the_linearizability_search() {
        let mut bad = 0;
        for seed in crate::test_seeds::test_seeds(18_000) {
            let (adds, reads) = history(seed);
            let mut searched = linear::History::new();
            for add in &adds {
                let input = SetInput::Add(add.value);
                let operation = searched.call(0, add.called, 0, input);
                if add.outcome == Outcome::Ok {
                    searched.returns(operation, add.returned, 0, SetOutput::Done).unwrap();
                }
            }
            for read in &reads {
                let operation = searched.call(0, read.called, 0, SetInput::Read);
                let found = SetOutput::Elements(read.values.iter().copied().collect());
                searched.returns(operation, read.returned, 0, found).unwrap();
            }
            let verdict =
                linear::check(linear::Set::default(), searched, linear::Budget::default());
            let expected = verdict == linear::Verdict::Linearizable;
            let counted = set_full(&adds, &reads);
            let holds = counted.holds(true) != Some(false) && unordered(&adds, &reads).is_empty();
            assert_eq!(holds, expected, "seed {seed}: {adds:?} {reads:?} {counted:?}");
            bad += u32::from(!holds);
        }
        assert!(bad > 100, "{bad}");
    }
}
