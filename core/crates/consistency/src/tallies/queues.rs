//! Compares what was enqueued with what was dequeued, after the queue has been drained.

use super::{Add, Outcome};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// What happened to the values in a queue. Each list is sorted, and has one entry per occurrence.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QueueTally {
    /// Values that were dequeued and match an attempt to enqueue them.
    pub ok: Vec<i64>,
    /// Values that were enqueued successfully but never dequeued.
    pub lost: Vec<i64>,
    /// Values that were dequeued although no client tried to enqueue them.
    pub unexpected: Vec<i64>,
    /// Values that were dequeued more often than they were enqueued, as at-least-once delivery
    /// allows.
    pub duplicated: Vec<i64>,
    /// Values that were dequeued although their enqueue was not acknowledged.
    pub recovered: Vec<i64>,
}

impl QueueTally {
    /// Whether there are no lost or unexpected values.
    pub fn holds(&self) -> bool {
        self.lost.is_empty() && self.unexpected.is_empty()
    }
}

/// Compares the enqueued and dequeued values, ignoring order. The queue must have been drained,
/// because any value left in it counts as lost. A value whose enqueue failed but which was dequeued
/// anyway counts as recovered, as in Jepsen.
pub fn total_queue(puts: &[Add], taken: &[i64]) -> QueueTally {
    /// The numbers of attempted enqueues, successful enqueues and dequeues of one value.
    #[derive(Default)]
    struct Counts {
        tried: usize,
        put: usize,
        taken: usize,
    }
    let mut counts: BTreeMap<i64, Counts> = BTreeMap::new();
    for put in puts {
        let counts = counts.entry(put.value).or_default();
        counts.tried += 1;
        counts.put += usize::from(put.outcome == Outcome::Ok);
    }
    for value in taken {
        counts.entry(*value).or_default().taken += 1;
    }
    let mut tally = QueueTally::default();
    for (value, Counts { tried, put, taken }) in counts {
        let ok = taken.min(tried);
        let over = if tried == 0 { &mut tally.unexpected } else { &mut tally.duplicated };
        over.extend(core::iter::repeat_n(value, taken - ok));
        tally.ok.extend(core::iter::repeat_n(value, ok));
        tally.lost.extend(core::iter::repeat_n(value, put.saturating_sub(taken)));
        tally.recovered.extend(core::iter::repeat_n(value, ok.saturating_sub(put)));
    }
    tally
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_classified_by_outcome() {
        let put = |value, outcome| Add { value, called: 0, returned: 0, outcome };
        let puts = [
            put(1, Outcome::Ok),
            put(2, Outcome::Ok),
            put(3, Outcome::Info),
            put(4, Outcome::Info),
            put(5, Outcome::Ok),
            put(5, Outcome::Ok),
        ];
        let tally = total_queue(&puts, &[1, 1, 3, 5, 9]);
        let expected = QueueTally {
            ok: [1, 3, 5].to_vec(),
            lost: [2, 5].to_vec(),
            unexpected: [9].to_vec(),
            duplicated: [1].to_vec(),
            recovered: [3].to_vec(),
        };
        assert_eq!(tally, expected);
        assert!(!tally.holds());
        assert!(total_queue(&puts, &[5, 1, 2, 5, 1]).holds());
    }
}
