//! Parses the sentences of a refutation and verifies them as a proof: the cases must be exhaustive,
//! and each must have a cycle of dependencies that is possible for these transactions.

use super::super::{Anomaly, Finding, History, Op, Outcome};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

fn numbers(text: &str) -> Vec<usize> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

/// Verifies a refutation. The history must have no key names, so that keys are printed as numbers.
pub fn prove(history: &History, finding: &Finding, seed: u64) {
    let mut cases = Vec::new();
    for (supposed, cycle) in finding.lines.iter().filter_map(|line| line.split_once(": ")) {
        let words: Vec<&str> = cycle.split(' ').collect();
        for step in words.windows(3).step_by(2) {
            assert!(can_be(history, step), "seed {seed}: {step:?} of {history:?}");
        }
        let missed: Vec<bool> =
            words.iter().skip(1).step_by(2).map(|it| it.contains("rw")).collect();
        let is_skew = missed.iter().zip(missed.iter().cycle().skip(1)).any(|(a, b)| *a && *b);
        assert!(!is_skew || matches!(finding.anomaly, Anomaly::NoSerialOrder(_)), "seed {seed}");
        let turn = |it: &[usize]| ((it[1], it[0].min(it[2]), it[0].max(it[2])), it[0] < it[2]);
        cases.push(numbers(supposed).chunks(3).map(turn).collect::<Vec<_>>());
    }
    if finding.lines.iter().any(|line| line.contains(" more")) {
        return;
    }
    let pairs: BTreeSet<_> = cases.iter().flatten().map(|(pair, _)| *pair).collect();
    for ways in 0..1u32 << pairs.len() {
        let holds = |&(pair, way)| (ways >> pairs.range(..pair).count() & 1 == 1) == way;
        assert!(cases.iter().any(|case| case.iter().all(holds)), "seed {seed}: {finding:#?}");
    }
}

/// Whether a step such as `T1 -wr(0)-> T2`, given as three words, is possible in this history.
fn can_be(history: &History, step: &[&str]) -> bool {
    let [from, to] = [step[0], step[2]].map(|it| &history.transactions[numbers(it)[0] - 1]);
    let on_key = |op: &&Op| numbers(step[1]) == [op.key() as usize];
    let written = |ops: &[Op]| ops.iter().filter(on_key).filter_map(Op::written).next_back();
    let any_read = |ops: &[Op], test: &dyn Fn(&[i64]) -> bool| {
        ops.iter().filter(on_key).any(|op| match op {
            Op::List { values, .. } => test(values),
            Op::Read { value, .. } => test(value.as_slice()),
            _ => false,
        })
    };
    let in_time = from.outcome == Outcome::Ok && from.returned < to.called;
    match (&step[1][1..3], written(&from.ops), written(&to.ops)) {
        ("ww", Some(_), Some(_)) => true,
        ("wr", Some(value), _) => any_read(&to.ops, &|read| read.contains(&value)),
        ("rw", _, Some(value)) => any_read(&from.ops, &|read| !read.contains(&value)),
        ("pr", ..) => in_time && from.process == to.process,
        ("rt", ..) => in_time,
        _ => false,
    }
}
