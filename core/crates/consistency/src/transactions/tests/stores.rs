//! Long histories from stores that implement their isolation level correctly. The search must never
//! refute them, and should nearly always find a version order within its budget.

use super::super::{History, Model, Op, Outcome, Transaction};
use super::check;
use super::random::Draws;
use crate::draw::mix;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use core::assert_matches;

/// A history from a multi-version store of registers in which the first committer wins. Under the
/// weaker models, a snapshot can be a few hundred transactions old.
fn history(seed: u64, promise: Model, count: u64, clients: u64, keys: u64) -> History {
    let mut draws = Draws(mix(seed));
    let mut free = alloc::vec![0; clients as usize];
    let mut turns = Vec::new();
    for process in (0..clients).cycle().take(count as usize) {
        let called = free[process as usize] + 1;
        let commit = called + 1 + draws.below(1_000);
        free[process as usize] = commit + 1 + draws.below(1_000);
        turns.push((commit, process, called, free[process as usize]));
    }
    turns.sort_unstable();
    let mut store: BTreeMap<u32, Vec<(u64, i64)>> = BTreeMap::new();
    let (mut history, mut value) = (History::default(), 0);
    for (commit, process, called, returned) in turns {
        let writes: Vec<bool> = (0..1 + draws.below(4)).map(|_| draws.below(2) == 0).collect();
        let old = called.saturating_sub(draws.below(100_000 / clients));
        let snapshot = match promise {
            Model::StrongSnapshotIsolation => called,
            Model::SnapshotIsolation => old,
            Model::Serializable if !writes.contains(&true) => old,
            _ => commit,
        };
        let (mut ops, mut own, mut outcome) = (Vec::new(), BTreeMap::new(), Outcome::Ok);
        for is_write in writes {
            let key = draws.below(keys) as u32;
            let versions = store.entry(key).or_default();
            if is_write {
                value += 1;
                own.insert(key, value);
                ops.push(Op::Write { key, value });
                if versions.last().is_some_and(|(at, _)| *at > snapshot) {
                    outcome = Outcome::Fail;
                }
            } else {
                let found = versions.iter().rfind(|(at, _)| *at <= snapshot).map(|it| it.1);
                ops.push(Op::Read { key, value: own.get(&key).copied().or(found) });
            }
        }
        for (key, value) in own.into_iter().filter(|_| outcome == Outcome::Ok) {
            store.entry(key).or_default().push((commit, value));
        }
        let outcome = if draws.below(50) == 0 { Outcome::Info } else { outcome };
        history.transactions.push(Transaction { process, called, returned, outcome, ops });
    }
    history
}

const PROMISES: [Model; 4] = [
    Model::StrictSerializable,
    Model::StrongSnapshotIsolation,
    Model::Serializable,
    Model::SnapshotIsolation,
];

#[test]
fn a_correct_store_is_never_refuted() {
    let mut undecided = Vec::new();
    for seed in crate::test_seeds::test_seeds(108) {
        let promise = PROMISES[seed as usize % 4];
        let (clients, keys) = [(10, 5), (20, 50), (50, 1_000)][seed as usize % 3];
        let report = check(&history(seed, promise, 2_000, clients, keys));
        let report = report.unwrap_or_else(|broken| panic!("seed {seed}: {broken:?}"));
        assert!(report.allows(promise), "seed {seed}");
        undecided.extend(report.undecided_about(promise).then_some((seed, promise)));
        let is_strict = promise == Model::StrictSerializable;
        assert!(keys > 50 || report.allows(Model::StrictSerializable) == is_strict, "seed {seed}");
    }
    // Without real-time constraints, the search occasionally runs out of budget.
    assert_matches!(undecided[..], [] | [(_, Model::Serializable)], "{undecided:?}");
}
