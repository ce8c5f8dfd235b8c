//! The outside values that the protocol reproduces, and what its defences achieve.

mod picture;

use super::declare::{Invariant, Rule};
use super::{Node, Retries};
use crate::common::traffic::service::testing::run_until;
use crate::kit::*;
use crate::test_seeds::{fixed_seeds, random_seeds};
use crate::testing::play_unjudged;
use crate::testing::{assert_within_percent, field, play, process, random_runs_find, violated};
use alloc::format;
use core::assert_matches;

/// Brooker's simulator gives these mean writes and milliseconds for 100 writers.
const BROOKER: [(&str, f64, f64); 5] = [
    ("set backoff 0s", 2_427.0, 2_040.0),
    ("set backoff 5ms\nset jitter none", 1_857.0, 63_600.0),
    ("set backoff 5ms\nset jitter equal", 812.0, 6_800.0),
    ("set backoff 5ms\nset jitter full", 796.0, 4_900.0),
    ("set backoff 5ms\nset jitter decorrelated", 1_003.0, 4_600.0),
];

fn assert_brookers_results(runs: u64, writes_percent: f64, time_percent: f64) {
    for (policy, expected_writes, expected_ms) in BROOKER {
        let (mut writes, mut took_us) = (0, 0);
        for seed in fixed_seeds(1..runs + 1) {
            // This latency has a mean of 10 ms and a standard deviation of 2 ms.
            let text = format!(
                "protocol retries\nnodes 1\nseed {seed}\nlatency 3072us..16928us normal\n\
                 set workload contention\nset writers 100\n{policy}\nclient c1"
            );
            let world = run_until::<Retries>(&text, secs(600));
            let Node::Writers(writers) = process::<Retries>(&world, NodeId(1)) else { panic!() };
            writes += writers.writes;
            took_us += writers.took_us.expect("all writers finish");
        }
        let what = format!("{policy:?} with seeds 1 to {runs}");
        assert_within_percent(&what, writes as f64 / runs as f64, expected_writes, writes_percent);
        assert_within_percent(&what, took_us as f64 / 1e3 / runs as f64, expected_ms, time_percent);
    }
}

#[test]
fn contention_is_roughly_as_in_brookers_simulator() {
    assert_brookers_results(2, 8.0, 30.0);
}

#[test]
#[ignore = "long: 100 runs of each policy"]
fn contention_is_as_in_brookers_simulator() {
    assert_brookers_results(100, 3.0, 10.0);
}

/// Bronson's example at a tenth of its size: a capacity of 30/s, and an outage of 10 s.
fn after_outage(lines: &str) -> (u64, Vec<&'static str>) {
    let run = play(&format!(
        "protocol retries\nnodes 1\nlatency 1ms\nset workers 3\nset service-time 100ms\n\
         set service-times constant\nset queue 60\nset attempts 2\nset backoff 0s\n\
         set arrivals even\n{lines}\nclient c1\nat 1s pause n1 for 10s\nend 40s"
    ));
    (field(&run, "c1", "succeeded").parse().expect("a number"), violated(&run))
}

#[test]
fn a_storm_needs_more_than_half_the_capacity_and_no_defence() {
    let neither = "set retry-budget off\nset deadlines off";
    let (succeeded, violations) = after_outage(&format!("set rate 24\n{neither}"));
    assert!(succeeded < 30, "{succeeded}");
    assert_eq!(violations, ["No metastable failure"]);
    let survivors = [
        &*format!("set rate 12\n{neither}"),
        "set rate 24\nset deadlines off",
        "set rate 24\nset retry-budget off",
    ];
    for lines in survivors {
        let (succeeded, violations) = after_outage(lines);
        assert!(succeeded > 200 && violations.is_empty(), "{lines}: {succeeded} {violations:?}");
    }
}

#[test]
fn recovery_holds_only_after_an_overload_has_ended() {
    let recovery = |lines: &str| {
        let run = play(&format!(
            "protocol retries\nnodes 2\nlatency 1ms\nset workers 1\nset service-times constant\n\
             set retry-budget off\nset deadlines off\nset backoff 0s\nset queue 40\nclient c1\n\
             {lines}\nend 14s"
        ));
        assert_eq!(violated(&run), [""; 0], "{lines}");
        run.world().judgement(Invariant::Recovery.index(), run.time_us())
    };
    assert_matches!(recovery("set rate 10"), Judgement::NotJudged(_));
    let recovered = recovery("set rate 10\nat 1s pause all for 5s");
    assert_eq!(recovered, Judgement::Holds("1 recovery".into()));
    // Each server can do 25 requests a second, so these overloads would go on without retries.
    assert_matches!(recovery("set rate 80"), Judgement::TooEarly(_));
    assert_matches!(recovery("set rate 40\nset fan-out on"), Judgement::TooEarly(_));
}

#[test]
fn runs_that_demand_progress_end_their_own_faults_first() {
    use happens_before::explore::{CrossChecks, judge_run, liveness_test, random_run};
    // Seed 22 sets an error rate of 100%.
    for seed in random_seeds(22..28) {
        let text = liveness_test(random_run("retries", seed, &[])).to_string();
        let report = judge_run(&text, CrossChecks::default()).expect("it parses");
        assert!(report.holds(), "seed {seed}: {:?}", report.broken);
    }
}

#[test]
fn the_writes_of_the_contention_workload_are_progress() {
    let run = play(
        "protocol retries\nnodes 1\nset workload contention\nset writers 3\nclient c1\nend 3s",
    );
    assert!(run.world().progressed(0) && !run.world().progressed(1));
}

#[test]
fn only_the_client_retries_unless_the_bug_is_on() {
    let text = happens_before::catalogue::find("retry-amplification").expect("it exists").text;
    assert_eq!(field(&play(text), "n1", "requests"), "64");
    let fixed = play_unjudged(&text.replace(" with bug retry-at-every-layer", ""));
    assert_eq!(field(&fixed, "n1", "requests"), "4");
}

/// The share of requests that time out because one of their 100 servers is slow.
fn slow_share(seconds: u64, lines: &str) -> f64 {
    let text = format!(
        "protocol retries\nnodes 100\nlatency 1ms\nset rate 100\nset fan-out on\nset workers 100\n\
         set service-time 1ms\nset service-times constant\nset straggler-percent 1\n\
         set timeout 100ms\nset retry-budget off\n{lines}\nclient c1\nat {seconds}s set rate 0"
    );
    let world = run_until::<Retries>(&text, secs(seconds + 1));
    let Node::Member(client) = process::<Retries>(&world, NodeId(100)) else { panic!() };
    let counts = client.service.counts;
    counts.failures_by_route[0] as f64 / counts.requests as f64
}

#[test]
fn a_fan_out_is_usually_slow_unless_it_hedges() {
    assert_within_percent("slow requests", slow_share(1, "set attempts 1"), 0.634, 23.0);
    assert!(slow_share(1, "set attempts 2\nset hedge-after 5ms") < 0.06);
}

#[test]
#[ignore = "long: a million calls"]
fn a_fan_out_to_100_servers_is_slow_63_percent_of_the_time() {
    assert_within_percent("slow requests", slow_share(100, "set attempts 1"), 0.634, 2.3);
}

#[test]
fn a_middle_layer_passes_on_only_the_time_that_is_left() {
    let run = play(
        "protocol retries\nnodes 1\nlatency 1ms\nset middle-layers 1\nset m1 timeout 60s\n\
         set timeout 200ms\nset attempts 1\nset workers 1\nclient c1\nend 2s",
    );
    assert_ne!(field(&run, "n1", "expired"), "0");
}

#[test]
#[ignore = "long: many random runs for each bug"]
fn random_runs_find_every_bug() {
    random_runs_find("retries", Rule::TABLE, 0..400);
}
