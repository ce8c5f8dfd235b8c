//! When each element of a set was seen and when not, in many reads: Jepsen's `set-full`.

use super::{Add, Outcome, elements, new_gaps};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::cmp::Reverse;
use happens_before_primitives::order::CompactSort;

/// One read of a whole set, with an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SetRead {
    /// Place of the call in the history.
    pub called: u64,
    /// Place of the return.
    pub returned: u64,
    /// What it found; more than once is a duplicate.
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

/// What became of the elements of a set, each kind in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sightings {
    /// Seen by the last read that can tell.
    pub stable: Vec<i64>,
    /// Stable, but missing from a read called after it was known to be there.
    pub stale: Vec<i64>,
    /// Known to be there, and missing from the last read that can tell.
    pub lost: Vec<i64>,
    /// Neither: no read says anything about it.
    pub never_read: Vec<i64>,
    /// Found more than once by one read.
    pub duplicated: Vec<i64>,
    /// Found before anybody had tried to add it.
    pub unexpected: Vec<i64>,
}

impl Sightings {
    /// Whether nothing was lost, doubled or from nowhere; `stale` elements are allowed unless
    /// the set is to be linearizable. `None`: no element is stable, so nothing was checked.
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

/// Follows each element through all reads. It is known to be there from the return of its
/// addition, or of the first read that found it; a read can tell of it from the call of its
/// addition on. What is never added with success nor found is left out. The time is linear in the
/// total size of the additions and reads, apart from sorting.
pub fn set_full(adds: &[Add], reads: &[SetRead]) -> Sightings {
    let elements: Vec<Add> = elements(adds).into_values().collect();
    let mut seen: Vec<Seen> = elements.iter().map(Seen::of).collect();
    let (mut duplicated, mut unexpected) = (BTreeSet::new(), BTreeSet::new());
    // The reads are visited from the latest call to the earliest, so an element leaves this set at
    // the latest read that misses it. Each visit to an element that stays is paid for by the read.
    let mut not_missed: BTreeSet<(u64, usize)> =
        elements.iter().enumerate().map(|(place, add)| (add.called, place)).collect();
    let mut latest_first: Vec<&SetRead> = reads.iter().collect();
    latest_first.order_by_key(|read| Reverse(read.called));
    for (number, read) in latest_first.into_iter().enumerate() {
        let mut sorted = read.values.clone();
        sorted.sort_unstable();
        for same in sorted.chunk_by(|one, other| one == other) {
            let value = same[0];
            duplicated.extend((same.len() > 1).then_some(value));
            let Ok(place) = elements.binary_search_by_key(&value, |add| add.value) else {
                unexpected.insert(value);
                continue;
            };
            unexpected.extend((read.returned < elements[place].called).then_some(value));
            let it = &mut seen[place];
            it.known = Some(it.known.map_or(read.returned, |known| known.min(read.returned)));
            it.present = it.present.max(Some(read.called));
            it.found_by = Some(number);
        }
        let in_time = ..=(read.returned, usize::MAX);
        let is_missed = |(_, place): &(u64, usize)| seen[*place].found_by != Some(number);
        for (_, place) in not_missed.extract_if(in_time, is_missed).collect::<Vec<_>>() {
            seen[place].absent = Some(read.called);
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
    /// From when on it is known to be in the set.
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

/// Elements that are missing from a read which found what came later, as another read tells or
/// the times of the additions. With what [`set_full`] finds this is all that can keep a set to
/// which is only added from being linearizable.
pub fn unordered(adds: &[Add], reads: &[SetRead]) -> Vec<i64> {
    let gaps = new_gaps(adds, reads);
    let mut missing: BTreeSet<i64> = gaps.into_iter().flat_map(|gap| gap.missing).collect();
    let mut found: Vec<Vec<i64>> = reads.iter().map(SetRead::distinct).collect();
    found.order_by_key(Vec::len);
    for pair in found.windows(2) {
        missing.extend(pair[0].iter().filter(|value| pair[1].binary_search(value).is_err()));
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
    fn each_way_to_go() {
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
    fn what_was_tried_again_is_there_once_it_was_added() {
        let again = [add(1, 0, 0, Outcome::Info), add(1, 2, 3, Outcome::Ok)];
        assert_eq!(set_full(&again, &[read(1, 2, &[1]), read(4, 5, &[])]).lost, [1]);
        let failed = [add(1, 0, 1, Outcome::Fail), add(1, 2, 3, Outcome::Ok)];
        assert_eq!(set_full(&failed, &[read(4, 5, &[])]).lost, [1]);
    }

    /// A few additions and reads. Reads find what a set would hold at some moment between their
    /// call and their return, or something else.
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
        let reads = (0..1 + below(4)).map(|place| {
            // No two are called at once.
            let called = 4 * below(5) + place;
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
    fn linearizable_as_the_search_says() {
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
