//! Histories designed to be hard for the search: many keys with two blind writes each, whose orders
//! depend on each other.

use super::super::{Anomaly, History, Model, Op, Order, Outcome, Transaction};
use super::check;
use super::random::Draws;
use crate::draw::mix;
use alloc::vec::Vec;

/// Transactions 2k and 2k + 1 write key k, and transaction `writers + i` reads what writer i wrote.
/// A link (a, b) adds a key that writer a writes and b's reader reads.
fn history(writers: usize, links: &[(usize, usize)]) -> History {
    let mut ops = alloc::vec![Vec::new(); 2 * writers];
    let own = (0..writers).map(|writer| (writer / 2, (writer, writer)));
    for (key, (writer, other)) in own.chain((writers..).zip(links.iter().copied())) {
        let (key, value) = (key as u32, writer as i64);
        ops[writer].push(Op::Write { key, value });
        ops[writers + other].push(Op::Read { key, value: Some(value) });
    }
    let at_once =
        |(process, ops)| Transaction { process, called: 0, returned: 1, outcome: Outcome::Ok, ops };
    History { transactions: (0..).zip(ops).map(at_once).collect(), ..History::default() }
}

/// Tries every choice of which writer of each key comes second. That writer must follow the first
/// one's reader, and therefore every writer that this reader has seen.
fn solvable(writers: usize, links: &[(usize, usize)]) -> bool {
    (0..1usize << (writers / 2)).any(|ways| {
        let mut done: Vec<bool> = (0..writers).map(|it| ways >> (it / 2) & 1 == it % 2).collect();
        let may =
            |it: usize, done: &[bool]| links.iter().all(|link| link.1 != it ^ 1 || done[link.0]);
        while let Some(next) = (0..writers).find(|it| !done[*it] && may(*it, &done)) {
            done[next] = true;
        }
        !done.contains(&false)
    })
}

fn links(seed: u64, writers: usize, count: usize) -> Vec<(usize, usize)> {
    let mut draws = Draws(mix(seed));
    let mut any = || draws.below(writers as u64) as usize;
    (0..count).map(|_| (any(), any())).filter(|(one, other)| one / 2 != other / 2).collect()
}

#[test]
fn the_search_agrees_with_brute_force() {
    let (mut all, mut refuted) = (0, 0);
    for seed in crate::test_seeds::test_seeds(4_500) {
        let writers = 6 + 2 * (seed as usize % 7);
        let links = links(seed, writers, writers * 7);
        let history = history(writers, &links);
        let report = check(&history).unwrap_or_else(|broken| panic!("{seed}: {broken:?}"));
        assert_eq!(report.undecided, [], "seed {seed}");
        assert_eq!(report.allows(Model::Serializable), solvable(writers, &links), "seed {seed}");
        report.findings.iter().for_each(|finding| super::cases::prove(&history, finding, seed));
        all += 1;
        refuted += u32::from(!report.allows(Model::Serializable));
    }
    assert!((all / 5..all * 4 / 5).contains(&refuted), "{refuted} of {all}");
}

#[test]
fn a_spent_budget_gives_undecided_instead_of_a_pass() {
    let history = history(400, &links(0, 400, 3_600));
    let report = super::super::check(&history, |_| 0).unwrap_or_else(|broken| panic!("{broken:?}"));
    assert!(report.undecided.contains(&Anomaly::NoSerialOrder(Order::Data)), "{report:?}");
    assert!(report.undecided_about(Model::StrictSerializable));
    assert!(!report.undecided_about(Model::ReadCommitted));
}

#[test]
fn one_very_old_read_costs_no_more_than_the_writes_that_it_missed() {
    let writes = (0..3_000).map(|value| [Op::Write { key: 0, value }].to_vec());
    let late = [Op::Read { key: 0, value: Some(0) }, Op::Write { key: 1, value: 0 }].to_vec();
    let in_turn = |(at, ops)| Transaction {
        process: at,
        called: at,
        returned: at,
        outcome: Outcome::Ok,
        ops,
    };
    let transactions = (0..).zip(writes.chain([late])).map(in_turn).collect();
    let report = check(&History { transactions, ..History::default() });
    let report = report.unwrap_or_else(|broken| panic!("{broken:?}"));
    assert!(report.allows(Model::Serializable) && report.steps < 3_000 * 500, "{report:?}");
}
