//! Compares the elements that were added to a set with a final read.

use super::{Add, Outcome};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// What happened to the elements of a set. Each list is sorted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SetTally {
    /// Elements that are present and that a client tried to add.
    pub ok: Vec<i64>,
    /// Elements that were added successfully but are missing.
    pub lost: Vec<i64>,
    /// Elements that are present although no client tried to add them.
    pub unexpected: Vec<i64>,
    /// Elements that are present although their add was not acknowledged.
    pub recovered: Vec<i64>,
}

impl SetTally {
    /// Whether there are no lost or unexpected elements.
    pub fn holds(&self) -> bool {
        self.lost.is_empty() && self.unexpected.is_empty()
    }
}

/// Compares the adds with a read that was made after all of them had finished. An element whose add
/// failed but which is present anyway counts as recovered, as in Jepsen.
pub fn set(adds: &[Add], last_read: &[i64]) -> SetTally {
    let read: BTreeSet<i64> = last_read.iter().copied().collect();
    let tried: BTreeSet<i64> = adds.iter().map(|add| add.value).collect();
    let added = adds.iter().filter(|add| add.outcome == Outcome::Ok);
    let added: BTreeSet<i64> = added.map(|add| add.value).collect();
    let ok: Vec<i64> = read.intersection(&tried).copied().collect();
    SetTally {
        lost: added.difference(&read).copied().collect(),
        unexpected: read.difference(&tried).copied().collect(),
        recovered: ok.iter().copied().filter(|value| !added.contains(value)).collect(),
        ok,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_classified_by_outcome() {
        let add = |value, outcome| Add { value, called: 0, returned: 0, outcome };
        let adds = [
            add(1, Outcome::Ok),
            add(2, Outcome::Ok),
            add(3, Outcome::Info),
            add(4, Outcome::Info),
        ];
        let tally = set(&adds, &[9, 3, 1]);
        let expected = SetTally {
            ok: [1, 3].to_vec(),
            lost: [2].to_vec(),
            unexpected: [9].to_vec(),
            recovered: [3].to_vec(),
        };
        assert_eq!(tally, expected);
        assert!(!tally.holds() && set(&adds, &[1, 2]).holds());
    }
}
