//! Tests the declared promises of the protocols without consensus on many random runs: under their
//! declared system model, under a harsher one, and with each bug switched on. For more runs:
//! `HAPPENS_BEFORE_TRIALS=5000 cargo test --release -p happens-before-tests promises -- --nocapture`

use crate::test_seeds::fixed_seeds;
use happens_before::declare::CheckInfo;
use happens_before::explore::{System, Trial, promises_under};
use happens_before::language::parse;
use happens_before::protocols::{DECLARATIONS, find};
use happens_before::run::Run;
use happens_before_test::parallel;
use std::collections::BTreeMap;

/// The maximum number of runs for each row.
const RUNS: u64 = 100;

/// The result of one run.
struct Given {
    seed: u64,
    events: u64,
    answers: u64,
    violated: Vec<(usize, bool)>,
}

fn play(trial: &Trial, seed: u64) -> Given {
    let text = trial.text(seed);
    let mut run = Run::new(&text).unwrap_or_else(|wrong| panic!("{wrong:?} in\n{text}"));
    run.finish();
    let scenario = parse(&text, DECLARATIONS).expect("a text");
    let timing = if trial.system == System::Wild { "asynchronous" } else { "synchronous" };
    let promised = |check: usize| {
        promises_under(&scenario, run.declaration(), check, timing, "crash-recovery")
    };
    let violated = run.violations().iter().map(|violation| usize::from(violation.check));
    let violated = violated.map(|check| (check, promised(check))).collect();
    let answers = run.operations().iter().filter(|operation| !operation.answer.is_empty()).count();
    Given { seed, events: run.all_events().len() as u64, answers: answers as u64, violated }
}

fn all(trial: &Trial, seeds: u64) -> Vec<Given> {
    parallel::map(crate::test_seeds::random_seeds(0..seeds), parallel::cores(), |seed| {
        play(trial, seed)
    })
}

fn runs() -> u64 {
    let wanted = std::env::var("HAPPENS_BEFORE_TRIALS").ok().and_then(|n| n.parse().ok());
    wanted.unwrap_or(crate::test_seeds::test_runs(RUNS))
}

fn checks(protocol: &str) -> &'static [CheckInfo] {
    find(protocol).expect("registered").declaration.checks
}

/// Asserts that no promise is broken, and prints how often each other check is violated.
fn row(protocol: &str, lines: &str, system: System, nodes: (u64, u64)) {
    let given = all(&Trial { protocol, lines, bugs: &[], system, nodes }, runs());
    let mut broken: BTreeMap<&str, u64> = BTreeMap::new();
    for run in &given {
        for &(check, promised) in &run.violated {
            let name = checks(protocol)[check].formal;
            assert!(!promised, "{protocol} {lines:?} {system:?}, seed {}: {name}", run.seed);
            *broken.entry(name).or_default() += 1;
        }
    }
    let events: u64 = given.iter().map(|run| run.events).sum();
    let answers: u64 = given.iter().map(|run| run.answers).sum();
    let lines = lines.replace('\n', ", ");
    // Require replies too, because a cluster that never answers would trivially keep its promises.
    let answered = given.iter().filter(|run| run.answers > 0).count();
    assert!(
        answered * 4 >= given.len() * 3 && answers >= 20 * given.len() as u64,
        "{protocol} {lines:?} {system:?}: {answers} answers, in {answered} of {} runs",
        given.len()
    );
    println!(
        "{protocol} | {lines} | {system:?} | {} runs, {events} events, {answers} answers | {broken:?}",
        given.len()
    );
}

#[test]
fn promises_of_primary_backup() {
    for system in [System::Calm, System::Wild] {
        for lines in [
            "set mode sync",
            "set mode sync\nset exclude off",
            "set mode semi-sync",
            "set mode async",
            "set mode async\nset epochs off",
        ] {
            row("primary-backup", lines, system, (2, 5));
        }
    }
}

#[test]
#[ignore = "long"]
fn promises_of_kafka() {
    for system in [System::Calm, System::Wild] {
        for lines in [
            "set acks all",
            "set acks all\nset min-insync 2",
            "set acks all\nset flush async",
            "set acks leader",
            "set acks leader\nset unclean on",
        ] {
            row("kafka", lines, system, (3, 5));
        }
    }
}

/// For each bug, settings under which the property that it breaks is promised.
const HUNTS: &[(&str, &str, &str, System)] = &[
    ("primary-backup", "ack-before-sync", "set mode sync", System::Calm),
    ("primary-backup", "apply-twice", "set mode sync", System::Wild),
    ("primary-backup", "forget-epoch", "set mode sync\nset exclude off", System::Wild),
    ("primary-backup", "keep-divergent", "set mode sync", System::Calm),
    ("primary-backup", "lead-after-restart", "set mode sync", System::Calm),
    ("primary-backup", "never-step-down", "set mode sync\nset exclude off", System::Wild),
    ("primary-backup", "no-fencing", "set mode sync\nset exclude off", System::Wild),
    ("primary-backup", "promote-anyone", "set mode sync", System::Calm),
    ("primary-backup", "read-locally", "set mode sync", System::Calm),
    ("primary-backup", "same-epoch", "set mode sync\nset exclude off", System::Wild),
    ("primary-backup", "show-before-ack", "set mode sync", System::Calm),
    ("kafka", "append-twice", "set acks all", System::Calm),
    ("kafka", "one-epoch-lookup", "set acks leader\nset unclean on", System::Wild),
    ("kafka", "read-before-mark", "set acks all", System::Calm),
    ("kafka", "shrink-unconfirmed", "set acks all", System::Wild),
    ("kafka", "truncate-to-high-water-mark", "set acks all", System::Calm),
];

/// Bugs whose schedules are too rare for a random search. Their scenarios demonstrate them.
const MAY_BE_MISSED: [&str; 4] =
    ["apply-twice", "lead-after-restart", "never-step-down", "show-before-ack"];

#[test]
#[ignore = "long"]
fn every_bug_breaks_a_promise() {
    let budget = runs().max(300);
    let mut missed = Vec::new();
    for &(protocol, bug, lines, system) in HUNTS {
        let bugs = [bug];
        let trial = Trial { protocol, lines, bugs: &bugs, system, nodes: (2, 4) };
        let mut events = 0;
        let mut found = None;
        for seed in fixed_seeds(0..budget) {
            let run = play(&trial, seed);
            events += run.events;
            if let Some((check, _)) = run.violated.iter().find(|(_, promised)| *promised) {
                found = Some((seed, checks(protocol)[*check].formal));
                break;
            }
        }
        match found {
            Some((seed, check)) => println!("| {bug} | {seed} | {events} | {check} |"),
            None => missed.push((bug, events)),
        }
    }
    println!("not in {budget} runs: {missed:?}");
    missed.retain(|(bug, _)| !MAY_BE_MISSED.contains(bug));
    assert_eq!(missed, [], "random runs did not find these bugs");
}
