//! Whether reads of a counter lie within what can have been added.

use super::Outcome;
use alloc::vec::Vec;

/// One operation on a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CounterOp {
    /// Adds so much; less than nothing takes away.
    Add {
        /// How much.
        amount: i64,
        /// Place of the call in the history.
        called: u64,
        /// Place of the return; without meaning if the outcome is [`Outcome::Info`].
        returned: u64,
        /// How it ended.
        outcome: Outcome,
    },
    /// Reads, with an answer.
    Read {
        /// What it returned.
        value: i64,
        /// Place of the call in the history.
        called: u64,
        /// Place of the return.
        returned: u64,
    },
}

/// A read that no additions explain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OutOfBounds {
    /// Which operation, by place in what was given.
    pub op: usize,
    /// What it returned.
    pub value: i64,
    /// The least that it can have found.
    pub least: i64,
    /// The most.
    pub most: i64,
}

/// Reads that lie out of bounds; none is as it should be. What was added with success before the
/// read was called is there; what was asked for, and did not fail, before it returned may be. At
/// the same place of the history things are concurrent.
pub fn counter(ops: &[CounterOp]) -> Vec<OutOfBounds> {
    let (more, less) = (Sums::of(ops, |it| it.max(0)), Sums::of(ops, |it| it.min(0)));
    let mut out = Vec::new();
    for (place, op) in ops.iter().enumerate() {
        let CounterOp::Read { value, called, returned } = *op else { continue };
        let least = more.certain(called).saturating_add(less.possible(returned));
        let most = less.certain(called).saturating_add(more.possible(returned));
        if !(least..=most).contains(&value) {
            out.push(OutOfBounds { op: place, value, least, most });
        }
    }
    out
}

/// What was added up to each place, with success and in all.
struct Sums {
    done: Vec<(u64, i64)>,
    asked: Vec<(u64, i64)>,
}

impl Sums {
    /// Of one part of each amount.
    fn of(ops: &[CounterOp], part: impl Fn(i64) -> i64) -> Sums {
        let (mut done, mut asked) = (Vec::new(), Vec::new());
        for op in ops {
            let CounterOp::Add { amount, called, returned, outcome } = *op else { continue };
            if outcome == Outcome::Ok {
                done.push((returned, part(amount)));
            }
            if outcome != Outcome::Fail {
                asked.push((called, part(amount)));
            }
        }
        Sums { done: sums(done), asked: sums(asked) }
    }

    /// What had been added when a read was called.
    fn certain(&self, called: u64) -> i64 {
        sum(&self.done, |at| at < called)
    }

    /// What may have been added when it returned.
    fn possible(&self, returned: u64) -> i64 {
        sum(&self.asked, |at| at <= returned)
    }
}

/// Sums up to and with each place.
fn sums(mut amounts: Vec<(u64, i64)>) -> Vec<(u64, i64)> {
    amounts.sort_unstable();
    let mut sum = 0i64;
    for (_, amount) in &mut amounts {
        sum = sum.saturating_add(*amount);
        *amount = sum;
    }
    amounts
}

/// The sum over the places that count, which are the first ones.
fn sum(sums: &[(u64, i64)], counts: impl Fn(u64) -> bool) -> i64 {
    let count = sums.partition_point(|(at, _)| counts(*at));
    count.checked_sub(1).map_or(0, |last| sums[last].1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn between_what_is_certain_and_what_is_possible() {
        let add = |amount, called, returned, outcome| CounterOp::Add {
            amount,
            called,
            returned,
            outcome,
        };
        let adds = [
            add(1, 0, 1, Outcome::Ok),
            add(2, 2, 9, Outcome::Ok),
            add(4, 3, 4, Outcome::Fail),
            add(8, 5, 0, Outcome::Info),
        ];
        let bounds = |value, called, returned| {
            let mut ops = adds.to_vec();
            ops.push(CounterOp::Read { value, called, returned });
            counter(&ops).first().map(|out| (out.op, out.least, out.most))
        };
        for fine in [1, 3, 9, 11] {
            assert_eq!(bounds(fine, 2, 6), None);
        }
        assert_eq!(bounds(0, 2, 6), Some((4, 1, 11)));
        assert_eq!(bounds(12, 2, 6), Some((4, 1, 11)));
        assert_eq!(bounds(4, 2, 4), Some((4, 1, 3)));
        assert_eq!(bounds(2, 10, 11), Some((4, 3, 11)));
        assert_eq!(bounds(-1, 0, 0), Some((4, 0, 1)));
        // At the same place: concurrent.
        assert_eq!(bounds(0, 1, 1), None);
        assert_eq!(bounds(9, 5, 5), None);
    }

    #[test]
    fn what_is_taken_away() {
        let add = |amount, called, returned, outcome| CounterOp::Add {
            amount,
            called,
            returned,
            outcome,
        };
        let mut ops = [
            add(5, 0, 1, Outcome::Ok),
            add(-2, 2, 3, Outcome::Ok),
            add(-4, 4, 9, Outcome::Ok),
            add(1, 5, 0, Outcome::Info),
            CounterOp::Read { value: 0, called: 6, returned: 7 },
        ];
        for value in -3..7 {
            ops[4] = CounterOp::Read { value, called: 6, returned: 7 };
            let fine = (-1..=4).contains(&value);
            let bad = OutOfBounds { op: 4, value, least: -1, most: 4 };
            assert_eq!(counter(&ops).first(), (!fine).then_some(&bad));
        }
    }
}
