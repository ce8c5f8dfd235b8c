//! Checks that each read of a counter lies between the lowest and highest possible values.

use super::Outcome;
use alloc::vec::Vec;

/// One operation on a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CounterOp {
    /// Adds to the counter.
    Add {
        /// The amount to add, which may be negative.
        amount: i64,
        /// The position of the call in the history.
        called: u64,
        /// The position of the return. It is ignored if the outcome is [`Outcome::Info`].
        returned: u64,
        /// Whether the add took effect.
        outcome: Outcome,
    },
    /// A read that returned a value.
    Read {
        /// The value that it returned.
        value: i64,
        /// The position of the call in the history.
        called: u64,
        /// The position of the return in the history.
        returned: u64,
    },
}

/// A read whose value is outside the possible range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OutOfBounds {
    /// The index of the read in the input.
    pub op: usize,
    /// The value that it returned.
    pub value: i64,
    /// The lowest value that it could have returned.
    pub least: i64,
    /// The highest value that it could have returned.
    pub most: i64,
}

/// Returns the reads that are out of bounds, so an empty result means that the history is valid. A
/// read must include every add that succeeded before it was called. It may include any add that was
/// called before it returned and did not fail. Events at the same position are concurrent.
pub fn counter(ops: &[CounterOp]) -> Vec<OutOfBounds> {
    let (more, less) = (Sums::of(ops, |it| it.max(0)), Sums::of(ops, |it| it.min(0)));
    let mut out = Vec::new();
    for (index, op) in ops.iter().enumerate() {
        let CounterOp::Read { value, called, returned } = *op else { continue };
        let least = more.certain(called).saturating_add(less.possible(returned));
        let most = less.certain(called).saturating_add(more.possible(returned));
        if !(least..=most).contains(&value) {
            out.push(OutOfBounds { op: index, value, least, most });
        }
    }
    out
}

/// Prefix sums by position in the history: `done` for successful adds, `asked` for all that did not
/// fail.
struct Sums {
    done: Vec<(u64, i64)>,
    asked: Vec<(u64, i64)>,
}

impl Sums {
    /// Sums `part(amount)` over the adds, so that increments and decrements can be summed
    /// separately.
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

    /// The sum of the adds that had succeeded before `called`.
    fn certain(&self, called: u64) -> i64 {
        sum(&self.done, |at| at < called)
    }

    /// The sum of the adds that may have taken effect by `returned`.
    fn possible(&self, returned: u64) -> i64 {
        sum(&self.asked, |at| at <= returned)
    }
}

/// Sorts by position and replaces each amount with the running total.
fn sums(mut amounts: Vec<(u64, i64)>) -> Vec<(u64, i64)> {
    amounts.sort_unstable();
    let mut sum = 0i64;
    for (_, amount) in &mut amounts {
        sum = sum.saturating_add(*amount);
        *amount = sum;
    }
    amounts
}

/// The total over the positions for which `counts` is true, which must form a prefix.
fn sum(sums: &[(u64, i64)], counts: impl Fn(u64) -> bool) -> i64 {
    let count = sums.partition_point(|(at, _)| counts(*at));
    count.checked_sub(1).map_or_default(|last| sums[last].1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_lie_between_acknowledged_and_attempted_adds() {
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
        // Events at the same position are concurrent.
        assert_eq!(bounds(0, 1, 1), None);
        assert_eq!(bounds(9, 5, 5), None);
    }

    #[test]
    fn negative_amounts_lower_the_bounds() {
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
