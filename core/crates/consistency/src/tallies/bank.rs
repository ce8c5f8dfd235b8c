//! The bank test: transfers move money between accounts, so every read must see the same total.

use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// What is wrong with a read of all accounts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Imbalance {
    /// An account that the first read did not have.
    UnexpectedKey(i64),
    /// An account without a balance.
    NilBalance(i64),
    /// The balances add up to this amount instead of the expected total.
    WrongTotal(i64),
    /// An account with a negative balance.
    NegativeValue(i64),
}

/// An account and the balance that was read, or `None` if it had no balance.
pub type Balance = (i64, Option<i64>);

/// Checks reads of all accounts, and returns the index and the problem of each invalid read. The
/// first read defines the set of accounts, and also the total if `total` is `None`.
pub fn bank(reads: &[Vec<Balance>], total: Option<i64>) -> Vec<(usize, Imbalance)> {
    let sum = |read: &[Balance]| {
        let balances = read.iter().filter_map(|(_, balance)| *balance);
        balances.fold(0i64, i64::saturating_add)
    };
    let Some(first) = reads.first() else { return Vec::new() };
    let accounts: BTreeSet<i64> = first.iter().map(|(account, _)| *account).collect();
    let total = total.unwrap_or_else(|| sum(first));
    let wrong = |read: &[Balance]| {
        let find = |is: &dyn Fn(&Balance) -> bool| {
            read.iter().find(|it| is(it)).map(|(account, _)| *account)
        };
        let balance = sum(read);
        find(&|(account, _)| !accounts.contains(account))
            .map(Imbalance::UnexpectedKey)
            .or_else(|| find(&|(_, balance)| balance.is_none()).map(Imbalance::NilBalance))
            .or_else(|| (balance != total).then_some(Imbalance::WrongTotal(balance)))
            .or_else(|| {
                let less = find(&|(_, balance)| balance.is_some_and(|it| it < 0));
                less.map(Imbalance::NegativeValue)
            })
    };
    let indexed = reads.iter().enumerate();
    indexed.filter_map(|(index, read)| Some((index, wrong(read)?))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_of_imbalance_is_found() {
        let read = |balances: &[Option<i64>]| -> Vec<Balance> {
            (0..).zip(balances.iter().copied()).collect()
        };
        let reads = [
            read(&[Some(6), Some(4)]),
            read(&[Some(10), Some(0)]),
            read(&[Some(5), Some(4)]),
            read(&[Some(11), Some(-1)]),
            read(&[Some(10), None]),
            read(&[Some(5), Some(4), Some(1)]),
        ];
        let expected = [
            (2, Imbalance::WrongTotal(9)),
            (3, Imbalance::NegativeValue(1)),
            (4, Imbalance::NilBalance(1)),
            (5, Imbalance::UnexpectedKey(2)),
        ];
        assert_eq!(bank(&reads, None), expected);
        assert_eq!(bank(&reads[..2], Some(10)), []);
        assert_eq!(bank(&reads[..1], Some(9)), [(0, Imbalance::WrongTotal(10))]);
    }
}
