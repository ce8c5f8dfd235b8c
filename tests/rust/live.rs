//! Liveness tests in the style of TigerBeetle's VOPR. After the faults, a random quorum (the core)
//! is healed while the other nodes stay broken. An operation that starts after that must complete
//! within the scenario's bound. To run more seeds:
//! `cargo run --release -p happens-before-cli -- sweep --live --seeds 0..20000`

use crate::sweep::play_all;
use happens_before::explore::{liveness_test, random_run};
use happens_before::protocols::DECLARATIONS;

const RUNS: u64 = 180;

#[test]
#[ignore = "long"]
fn a_core_makes_progress_whatever_is_left_broken() {
    let runs = crate::test_seeds::test_runs(RUNS);
    let cores = progress_of("raft", runs);
    // A corrupt disk can keep a server down permanently, leaving too few for a core. Up to a
    // quarter of the runs test a hanging disk instead of a core.
    assert!(cores >= runs * 3 / 4 * 9 / 10, "{cores} cores in {runs} runs");
}

/// A client that asks the core for a lock gets either the lock with its fencing token or a reply
/// that it must wait, and its writes are answered.
#[test]
fn locks_registers_and_calls_are_served_by_a_core() {
    for protocol in ["lock", "abd", "rpc"] {
        let runs = crate::test_seeds::test_runs(RUNS / 5);
        let cores = progress_of(protocol, runs);
        assert!(cores >= runs / 2, "{protocol}: {cores} cores in {runs} runs");
    }
}

#[test]
fn a_kafka_core_has_the_controller_and_the_in_sync_replicas() {
    let runs = crate::test_seeds::test_runs(RUNS / 10);
    assert!(progress_of("kafka", runs) >= runs / 2);
}

#[test]
#[ignore = "long"]
fn every_protocol_makes_the_progress_that_it_promises() {
    for declaration in DECLARATIONS {
        progress_of(declaration.name, crate::test_seeds::test_runs(RUNS / 10));
    }
}

/// Requires progress in `runs` random runs of a protocol. Returns how many had a core healed.
fn progress_of(protocol: &str, runs: u64) -> u64 {
    let text = |seed| liveness_test(random_run(protocol, seed, &[])).to_string();
    let mut cores = 0;
    for (seed, report) in play_all(crate::test_seeds::random_seeds(0..runs), text) {
        let next = seed + 1;
        assert!(
            report.holds(),
            "seed {seed}: {:?} {:?} {:?}\n\
             happens-before sweep --protocol {protocol} --live --seeds {seed}..{next} --print | happens-before run -",
            report.broken,
            report.violations,
            report.disagreements
        );
        cores += report.tally.times("faults", "heal core");
    }
    cores
}
