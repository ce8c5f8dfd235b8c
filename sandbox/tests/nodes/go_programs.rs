//! Go programs. These tests need Go, so only `npm run test:all -- go` runs them.

use crate::support::{Node, assert_stopped, load, probe, start, violation};
use happens_before_maelstrom::lab::{self, STAGES, Stage, Verdict};
use happens_before_maelstrom::{Nemesis, Options, Workload};
use happens_before_sandbox::wasi::Module;
use std::assert_matches;
use std::sync::LazyLock;

static GO: LazyLock<Module> = LazyLock::new(|| load(crate::programs::go()));

#[test]
#[ignore = "needs Go"]
fn files_and_waits_work() {
    probe(&GO, "files");
    probe(&GO, "waits");
}

#[test]
#[ignore = "needs Go"]
fn the_seed_decides_select_map_order_and_random_numbers() {
    let (first, other) = (probe(&GO, "order"), Node::run(&GO, "probe order", 2));
    assert_eq!(first.outputs, probe(&GO, "order").outputs);
    for line in 0..4 {
        assert_ne!(first.all("logs")[line], other.all("logs")[line]);
    }
}

#[test]
#[ignore = "needs Go"]
fn a_bad_program_is_told_why_it_was_stopped() {
    let cases = [
        ("loop", "no preemption"),
        ("signal", "signal.Notify"),
        ("memory", "more than 256 MiB of memory"),
        ("stack", "recursion"),
        ("panic", "panicked at bad.go:"),
        ("panic", ": assignment to entry in nil map"),
        ("deadlock", "all goroutines are asleep"),
        ("exit", "exited with status 1"),
    ];
    assert_stopped(&GO, &cases);
}

const PARTITIONED: Options = Options {
    time_limit_us: 30_000_000,
    rate: 10,
    nemeses: &[Nemesis::Partition],
    ..Options::DEFAULT
};

#[test]
#[ignore = "needs Go"]
fn many_goroutines_with_timers_give_the_same_run_twice() {
    let scenario = Options { workload: Workload::Broadcast, ..PARTITIONED }.scenario();
    let digest = || {
        let mut run = start(&GO, "broadcast", &scenario);
        assert_eq!(violation(&mut run), None);
        run.digest()
    };
    assert_eq!(digest(), digest());
}

#[test]
#[ignore = "needs Go"]
fn raft_may_rewrite_its_whole_state_for_every_change() {
    let scenario = Options { nodes: 3, clients: 6, rate: 30, ..PARTITIONED }.scenario();
    let scenario = scenario + "at 20s crash n0 n1 n2\nat 21s restart n0 n1 n2";
    assert_eq!(violation(&mut start(&GO, "raft rewrite", &scenario)), None);
}

/// The first seed that a program does not pass, with its verdict.
fn first_failure(arguments: &str, stage: &Stage) -> Option<(u64, Verdict)> {
    let judge = |seed| (seed, lab::judge(&mut start(&GO, arguments, &stage.scenario(seed))));
    (1..=stage.seeds).map(judge).find(|(_, verdict)| !matches!(verdict, Verdict::Passed))
}

#[test]
#[ignore = "needs Go"]
fn raft_passes_every_stage_of_the_lab() {
    for stage in STAGES {
        let failure = first_failure("", stage);
        assert!(failure.is_none(), "{}: {failure:?}", stage.name);
    }
}

#[test]
#[ignore = "needs Go"]
fn raft_without_fsync_fails_the_last_stage() {
    let failure = first_failure("raft no-fsync", Stage::named("raft-5").unwrap());
    assert_matches!(failure, Some((_, Verdict::Failed(_))), "{failure:?}");
}

#[test]
#[ignore = "needs Go"]
fn only_a_careful_raft_survives_torn_writes_and_disk_errors() {
    let violations = |arguments: &'static str| {
        (1..=4).filter_map(move |seed| {
            let options = Options {
                nodes: 3,
                nemeses: &[],
                nemesis_interval_us: 3_000_000,
                seed,
                ..PARTITIONED
            };
            violation(&mut start(&GO, arguments, &(options.scenario() + &options.disk_faults())))
        })
    };
    assert_eq!(violations("raft rewrite").next(), None);
    // This one cannot decode a record that is cut short.
    let failure = violations("").next().unwrap_or_default();
    assert!(failure.contains("panicked at"), "{failure}");
}
