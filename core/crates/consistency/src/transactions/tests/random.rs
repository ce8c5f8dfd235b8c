//! Checks small random histories from stores with various isolation levels against the definitions.

use super::super::{
    Anomaly, Because, Finding, History, Model, Op, Order, Outcome, Shape, Shown, Transaction,
};
use super::brute::{Keep, serializable, snapshot_isolation};
use super::check;
use super::levels::holds;
use crate::draw::mix;
use crate::test_seeds::random_seeds;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// A seeded random number generator.
pub struct Draws(pub u64);

impl Draws {
    pub fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(1);
        (mix(self.0) >> 16) % bound
    }
}

/// A random history from a store that may be serial, use snapshots, have no isolation or return
/// arbitrary old values.
fn history(seed: u64, lists: bool) -> History {
    let mut draws = Draws(mix(seed));
    let transactions = 1 + draws.below(4);
    let keys = 1 + draws.below(3);
    let manner = draws.below(6);
    let mut history = History::default();
    let mut store: BTreeMap<u32, Vec<i64>> = BTreeMap::new();
    let (mut value, mut time) = (0, 0);
    let mut free: BTreeMap<u64, u64> = BTreeMap::new();
    for _ in 0..transactions {
        let process = draws.below(3);
        let outcome = match draws.below(12) {
            0 => Outcome::Fail,
            1 | 2 => Outcome::Info,
            _ => Outcome::Ok,
        };
        time += 1 + draws.below(3);
        let called = time.max(free.get(&process).map_or_default(|free| free + 1));
        let returned = called + draws.below(6);
        // Some clients stop after a transaction with an unknown outcome.
        let process = match outcome {
            Outcome::Info if draws.below(2) == 0 => 100 + history.transactions.len() as u64,
            _ => process,
        };
        free.insert(process, returned);
        let mut transaction = Transaction { process, called, returned, outcome, ops: Vec::new() };
        let old = store.clone();
        let mut own = store.clone();
        for _ in 0..1 + draws.below(4) {
            let key = draws.below(keys) as u32;
            if draws.below(2) == 0 {
                value += 1;
                own.entry(key).or_default().push(value);
                transaction.ops.push(match lists {
                    true => Op::Append { key, value },
                    false => Op::Write { key, value },
                });
                continue;
            }
            let mut seen = own.get(&key).cloned().unwrap_or_default();
            let odd = match manner {
                0 | 1 => false,
                2..=4 => draws.below(5) == 0,
                _ => true,
            };
            if odd {
                seen.truncate(draws.below(seen.len() as u64 + 1) as usize);
            }
            if manner == 4 && draws.below(12) == 0 {
                let length = seen.len() as u64;
                if length > 1 {
                    seen.swap(draws.below(length) as usize, draws.below(length) as usize);
                }
            }
            transaction.ops.push(match lists {
                true => Op::List { key, values: seen },
                false => Op::Read { key, value: seen.last().copied() },
            });
        }
        let happens = match outcome {
            Outcome::Ok => true,
            Outcome::Fail => manner == 3 && draws.below(4) == 0,
            Outcome::Info => draws.below(2) == 0,
        };
        if happens {
            store = own;
        }
        // Start the next transaction from an older state, as if it were concurrent.
        if manner >= 1 && draws.below(3) == 0 {
            let later: Vec<(u32, Vec<i64>)> = store
                .iter()
                .map(|(key, list)| {
                    let fresh = list.len() - old.get(key).map_or_default(|list| list.len());
                    (*key, list[list.len() - fresh..].to_vec())
                })
                .collect();
            let mut stale = old;
            if manner == 2 {
                for (key, fresh) in later {
                    if draws.below(2) == 0 {
                        stale.entry(key).or_default().extend(fresh);
                    }
                }
            }
            store = stale;
        }
        history.transactions.push(transaction);
    }
    // Sometimes make the order of calls differ from the order of execution.
    if draws.below(3) == 0 {
        for (index, transaction) in history.transactions.iter_mut().enumerate() {
            transaction.process = 1000 + index as u64;
            let moved = draws.below(8);
            transaction.called += moved;
            transaction.returned += moved;
        }
    }
    history
}

/// The number of histories with each verdict.
#[derive(Default, Debug)]
struct Tally {
    serializable: u32,
    snapshot: u32,
    strict: u32,
    /// The number of findings that needed a search for a version order.
    searched: u32,
    skew: u32,
    all: u32,
}

fn agree(seed: u64, history: History, tally: &mut Tally) {
    let report = check(&history).unwrap_or_else(|broken| panic!("{seed}: {broken:?}"));
    assert_eq!(report.undecided, [], "seed {seed}");
    let pairs = [
        (Model::Serializable, Keep::Nothing),
        (Model::StrongSessionSerializable, Keep::Process),
        (Model::StrictSerializable, Keep::RealTime),
    ];
    let holds = pairs.map(|(model, keep)| {
        let holds = serializable(&history, keep);
        let allowed = report.allows(model);
        assert_eq!(holds, allowed, "seed {seed}: {model:?} {holds}: {history:#?} {report:#?}");
        holds
    });
    let pairs = [
        (Model::SnapshotIsolation, Keep::Nothing),
        (Model::StrongSessionSnapshotIsolation, Keep::Process),
        (Model::StrongSnapshotIsolation, Keep::RealTime),
    ];
    let snapshot = pairs.map(|(model, keep)| {
        let holds = holds[keep as usize] || snapshot_isolation(&history, keep);
        let allowed = report.allows(model);
        assert_eq!(holds, allowed, "seed {seed}: {model:?} {holds}: {history:#?} {report:#?}");
        holds
    });
    for finding in &report.findings {
        sound(&history, finding, seed);
        tally.searched += u32::from(is_searched(finding));
    }
    tally.all += 1;
    tally.serializable += u32::from(holds[0]);
    tally.strict += u32::from(holds[2]);
    tally.snapshot += u32::from(snapshot[0]);
    tally.skew += u32::from(snapshot[0] && !holds[0]);
}

fn is_searched(finding: &Finding) -> bool {
    matches!(finding.anomaly, Anomaly::NoSerialOrder(_) | Anomaly::NoSnapshotOrder(_))
}

/// Asserts that a reported cycle is closed, is classified correctly, and has only real
/// dependencies.
fn sound(history: &History, finding: &Finding, seed: u64) {
    if is_searched(finding) {
        return super::cases::prove(history, finding, seed);
    }
    let Anomaly::Cycle(shape, order) = finding.anomaly else {
        assert!(finding.cycle.is_empty() && finding.lines.len() == 1, "seed {seed}");
        return;
    };
    let steps = &finding.cycle;
    let (mut missed, mut observed, mut adjacent, mut outside) = (0, 0, false, Order::Data);
    let mut in_time = false;
    let is_shown = |key, shown: Option<Shown>| {
        shown.is_none_or(|Shown { by, to }| {
            let [by, to] = [by, to].map(|it| &history.transactions[it as usize]);
            let knew = |it: &Transaction| it.ops.iter().any(|op| op.key() == key);
            by.outcome == Outcome::Ok && by.returned < to.called && knew(by) && knew(to)
        })
    };
    for (index, step) in steps.iter().enumerate() {
        let next = &steps[(index + 1) % steps.len()];
        assert_eq!(step.to, next.from, "seed {seed}: {finding:#?}");
        let [from, to] = [step.from, step.to].map(|t| &history.transactions[t as usize]);
        let wrote = |by: &Transaction, key, value| {
            by.ops.contains(&Op::Append { key, value })
                || by.ops.contains(&Op::Write { key, value })
        };
        let read = |by: &Transaction, key: u32, value: Option<i64>| {
            by.ops.iter().any(|op| match op {
                Op::List { key: list, values } => {
                    *list == key
                        && match value {
                            Some(value) => values.contains(&value),
                            None => values.is_empty(),
                        }
                }
                Op::Read { key: register, value: seen } => *register == key && *seen == value,
                _ => false,
            })
        };
        let fine = match step.because {
            Because::Overwrote { key, before, after, shown } => {
                in_time |= shown.is_some();
                wrote(from, key, before) && wrote(to, key, after) && is_shown(key, shown)
            }
            Because::Observed { key, value } => {
                observed += 1;
                wrote(from, key, value) && read(to, key, Some(value))
            }
            Because::Missed { key, before, after, shown } => {
                in_time |= shown.is_some();
                missed += 1;
                adjacent |= matches!(next.because, Because::Missed { .. });
                wrote(to, key, after) && read(from, key, before) && is_shown(key, shown)
            }
            Because::Process => {
                outside = outside.max(Order::Process);
                from.process == to.process && from.returned < to.called
            }
            Because::RealTime => {
                outside = Order::RealTime;
                from.outcome == Outcome::Ok && from.returned < to.called
            }
        };
        assert!(fine, "seed {seed}: {step:?} {history:#?}");
    }
    outside = if in_time { Order::RealTime } else { outside };
    let fits = match shape {
        Shape::G0 => missed == 0 && observed == 0 && !in_time,
        Shape::G1c => missed == 0 && observed > 0 && !in_time,
        Shape::GSingle => missed == 1 || missed == 0 && in_time,
        Shape::GNonadjacent => missed > 1 && !adjacent,
        Shape::G2Item => missed > 1 && adjacent,
    };
    assert!(fits && order == outside, "seed {seed}: {finding:#?}");
    assert_eq!(finding.lines.len(), steps.len() + 1, "seed {seed}");
}

fn many(seeds: core::ops::Range<u64>, lists: bool) -> Tally {
    let mut tally = Tally::default();
    for seed in seeds {
        agree(seed, history(seed, lists), &mut tally);
    }
    // Neither verdict is rare, or the comparison would say little.
    let share = tally.all / 20;
    assert!(tally.serializable > share && tally.all - tally.serializable > share, "{tally:?}");
    assert!(tally.snapshot > tally.serializable && tally.strict < tally.serializable, "{tally:?}");
    tally
}

#[test]
fn lists_agree_with_the_definitions() {
    let tally = many(random_seeds(0..4_000), true);
    // About 20 histories in 4,000 have write skew.
    assert!(tally.skew > 4, "{tally:?}");
}

#[test]
fn registers_agree_with_the_definitions() {
    many(crate::test_seeds::test_seeds(10_000), false);
}

/// A history that reveals little about the version order: blind writes, and reads of arbitrary
/// versions or of empty lists.
fn blind(seed: u64) -> History {
    let mut draws = Draws(mix(seed));
    let (lists, keys) = (seed.is_multiple_of(3), 2 + draws.below(3) as u32);
    let count = 3 + draws.below(4);
    let all = (0..count).flat_map(|by| (0..keys).map(move |key| (by, key)));
    let writes: Vec<(u64, u32)> = all.filter(|_| draws.below(5) < 2).collect();
    let mut history = History::default();
    for by in 0..count {
        let mut ops = Vec::new();
        for key in 0..keys {
            let (is_written, value) = (writes.contains(&(by, key)), by as i64);
            if draws.below(if is_written { 10 } else { 2 }) == 0 {
                let mut older = writes.iter().filter(|it| it.1 == key && it.0 < by);
                let drawn = draws.below(older.clone().count().max(1) as u64) as usize;
                let value = older.nth(drawn).map(|it| it.0 as i64);
                ops.push(if lists {
                    Op::List { key, values: Vec::new() }
                } else {
                    Op::Read { key, value }
                });
            }
            if is_written {
                ops.push(if lists { Op::Append { key, value } } else { Op::Write { key, value } });
            }
        }
        let outcome = if draws.below(12) == 0 { Outcome::Info } else { Outcome::Ok };
        let (process, called) = (by % 4, by * 3);
        let returned = called + draws.below(12);
        history.transactions.push(Transaction { process, called, returned, outcome, ops });
    }
    history
}

#[test]
#[ignore = "long"]
fn unknown_version_orders_are_searched() {
    let mut tally = Tally::default();
    for seed in crate::test_seeds::test_seeds(6_000) {
        agree(seed, blind(seed), &mut tally);
    }
    assert!(tally.searched * 30 > tally.all && tally.strict * 10 > tally.all, "{tally:?}");
}

#[test]
#[ignore = "a million histories, minutes"]
fn a_million_histories_agree_with_the_definitions() {
    many(random_seeds(1_000_000..1_500_000), true);
    many(random_seeds(1_000_000..1_500_000), false);
}

#[test]
fn weaker_levels_are_ruled_out_only_if_violated() {
    let levels = [
        Model::ReadUncommitted,
        Model::ReadCommitted,
        Model::MonotonicAtomicView,
        Model::ReadAtomic,
        Model::ConsistentView,
        Model::RepeatableRead,
        Model::SnapshotIsolation,
    ];
    let mut found = 0;
    for seed in crate::test_seeds::test_seeds(18_000) {
        let history = history(seed, false);
        let report = check(&history).unwrap_or_else(|broken| panic!("{seed}: {broken:?}"));
        for model in levels.into_iter().filter(|model| !report.allows(*model)) {
            assert!(!holds(&history, model), "{seed}: {model:?}: {history:#?} {report:#?}");
            found += 1;
        }
    }
    assert!(found > 100, "{found}");
}

/// Concurrent reads and blind writes of several registers. The store is strictly serializable,
/// except that `stale` percent of the reads may return an older version.
fn stale_reads(seed: u64, stale: u64) -> History {
    let mut draws = Draws(mix(seed));
    let count = 4 + draws.below(4);
    let keys = 2 + draws.below(2);
    let mut times: Vec<(u64, u64, u64)> = (0..count)
        .map(|_| {
            let called = draws.below(12);
            let returned = called + draws.below(6);
            (called + draws.below(returned - called + 1), called, returned)
        })
        .collect();
    times.sort_unstable();
    let mut past: BTreeMap<u32, Vec<Option<i64>>> = BTreeMap::new();
    let mut history = History::default();
    for (index, (_, called, returned)) in (0..).zip(times) {
        let outcome = if draws.below(8) == 0 { Outcome::Info } else { Outcome::Ok };
        let mut ops = Vec::new();
        for op in 0..1 + draws.below(2) {
            let key = draws.below(keys) as u32;
            let versions = past.entry(key).or_insert_with(|| [None].to_vec());
            let newest = versions.len() as u64 - 1;
            if draws.below(5) < 2 {
                let value = 10 * index as i64 + op as i64;
                versions.push(Some(value));
                ops.push(Op::Write { key, value });
            } else {
                let back = if draws.below(100) < stale { draws.below(newest + 1) } else { 0 };
                ops.push(Op::Read { key, value: versions[(newest - back) as usize] });
            }
        }
        history.transactions.push(Transaction { process: index, called, returned, outcome, ops });
    }
    history
}

#[test]
fn stale_reads_across_registers_are_found() {
    let mut tally = Tally::default();
    for seed in crate::test_seeds::test_seeds(18_000) {
        let history = stale_reads(seed, 10 * (seed % 3));
        let report = check(&history).unwrap_or_else(|broken| panic!("{seed}: {broken:?}"));
        let allowed = report.allows(Model::StrictSerializable);
        // A correct store must never be reported as faulty.
        let holds = seed % 3 == 0 || serializable(&history, Keep::RealTime);
        assert_eq!(allowed, holds, "seed {seed}: {history:#?} {report:#?}");
        for finding in &report.findings {
            sound(&history, finding, seed);
        }
        tally.all += 1;
        tally.strict += u32::from(holds);
    }
    let wrong = tally.all - tally.strict;
    assert!(wrong > tally.all / 20, "{tally:?}");
}
