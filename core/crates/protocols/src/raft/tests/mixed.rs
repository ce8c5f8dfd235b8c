//! Random runs that mix every feature: read modes, pre-vote, check-quorum, in-flight limits,
//! leadership transfers, clock drift within the declared bound, and chaos. No check may fail, and
//! the order of the log must explain what the clients saw.

use crate::draw::Purpose;
use crate::rng::Rng;
use crate::test_seeds::random_seeds;
use alloc::format;
use alloc::string::String;
use happens_before::explore::{CrossChecks, judge_run};

/// The random scenario for this seed. `bug` optionally names a bug and the read mode to use with
/// it.
fn mixed_text(seed: u64, bug: Option<(&str, &str)>) -> String {
    let mut rng = Rng::new(seed, Purpose::Generate, 91);
    let nodes = *rng.pick(&[1, 2, 3, 3, 3, 3, 4, 5, 5, 5]);
    let low_ms = *rng.pick(&[2, 5, 10]);
    let wide = *rng.pick(&[1, 2, 4, 10]);
    let heartbeat_ms = low_ms * rng.between(3, 10);
    let election_ms = heartbeat_ms * rng.between(2, 5);
    let wrong = bug.map_or_default(|(bug, _)| format!(" with bug {bug}"));
    let mut text = format!(
        "protocol raft{wrong}\nnodes {nodes}\nseed {seed}\nlatency {low_ms}ms..{}ms\n\
         set heartbeat {heartbeat_ms}ms\nset election-timeout {election_ms}ms..{}ms\n\
         set client-timeout {}ms\nset client-tries {}\n",
        low_ms * wide,
        election_ms * rng.between(11, 25) / 10,
        low_ms * wide * rng.between(4, 30),
        rng.between(2, 12),
    );
    text += &format!("loss {}%\nduplicate {}%\n", rng.between(0, 6), rng.between(0, 6));
    let reads = *rng.pick(&["log", "index", "index", "lease", "lease", "lease"]);
    let reads = bug.map_or(reads, |(_, reads)| reads);
    let switch = |on: bool| if on { "on" } else { "off" };
    text += &format!("set reads {reads}\nset pre-vote {}\n", switch(rng.percent(50)));
    text += &format!("set check-quorum {}\n", switch(rng.percent(50)));
    text += &format!("set batch {}\nset in-flight {}\n", rng.between(1, 5), rng.between(1, 8));
    if rng.percent(40) {
        text += &format!("set snapshot-every {}\n", rng.between(2, 30));
    }
    // Set the drift bound to cover the fastest and the slowest of these clocks.
    let (slow_ppm, fast_ppm): (u64, u64) =
        *rng.pick(&[(0, 1_000), (100_000, 100_000), (300_000, 300_000), (490_000, 10_000)]);
    let bound_ppm = (1_000_000 + fast_ppm) * 1_000_000 / (1_000_000 - slow_ppm) - 1_000_000 + 1;
    for node in 1..=nodes {
        text += &match rng.between(0, 2) {
            0 => format!("at 1ms drift n{node} -{slow_ppm}ppm\n"),
            1 => format!("at 1ms drift n{node} {fast_ppm}ppm\n"),
            _ => String::new(),
        };
    }
    text += &format!("set clock-drift-bound {bound_ppm}\n");
    for client in 1..=rng.between(2, 4) {
        let every_ms = low_ms * rng.between(2, 12);
        // A read-only client stays with its leader for as long as that leader responds.
        let does = match client {
            1 => "get x",
            2 => *rng.pick(&["put x", "append x 1", "put x or cas x 1 2"]),
            _ => *rng.pick(&["get x", "put x or get x", "append x 1 or get x or get x"]),
        };
        text += &format!("client c{client} every {every_ms}ms {does}\n");
    }
    let kinds = *rng.pick(&["crash", "crash partition", "partition link", "crash partition link"]);
    let more = *rng.pick(&["", " disk"]);
    text += &format!("chaos intensity={} {kinds}{more}\n", rng.between(1, 9));
    let end_ms = election_ms * rng.between(20, 60);
    let mut at_ms = 2 * election_ms;
    while rng.percent(90) && at_ms < end_ms {
        add_read_hazard(&mut rng, nodes, at_ms, (low_ms, election_ms), &mut text);
        at_ms += election_ms * rng.between(2, 8);
    }
    text + &format!("end {end_ms}ms\n")
}

/// Adds faults that could make a leader serve a stale read. For example, it is cut off during a
/// transfer, while a voter restarts, or while responses to it are in flight.
fn add_read_hazard(
    rng: &mut Rng,
    nodes: u64,
    at_ms: u64,
    (flight_ms, election_ms): (u64, u64),
    text: &mut String,
) {
    let node = rng.between(1, nodes);
    let other = node % nodes + 1;
    let third = other % nodes + 1;
    let soon_ms = at_ms + rng.between(1, 4 * flight_ms);
    let healed_ms = soon_ms + election_ms * rng.between(1, 4);
    let alone = format!("at {soon_ms}ms partition leader | all\nat {healed_ms}ms heal\n");
    *text += &match rng.between(0, 7) {
        0 => format!("at {at_ms}ms tell leader transfer n{node}\n"),
        1 => format!("at {at_ms}ms timeout n{node}\n"),
        2 => format!("at {at_ms}ms pause leader for {}ms\n", rng.between(1, 2 * election_ms)),
        3 => alone,
        4 => format!("at {at_ms}ms tell leader transfer n{node}\n{alone}"),
        5 if nodes > 2 => format!(
            "at {at_ms}ms cut n{node}--n{other}\nat {}ms kill n{third}\n\
             at {}ms partition n{node} | all\nat {}ms restart n{third}\nat {}ms heal\n",
            at_ms + election_ms,
            at_ms + election_ms,
            at_ms + election_ms + flight_ms,
            at_ms + 4 * election_ms,
        ),
        6 if nodes > 2 => format!(
            "at {at_ms}ms latency n{other}->n{node} {}ms\nat {at_ms}ms cut n{third}->n{node}\n\
             at {}ms cut n{node}->n{other}\nat {}ms cut n{node}->n{third}\nat {}ms heal\n\
             at {}ms latency n{other}->n{node} {flight_ms}ms\n",
            election_ms * rng.between(1, 9) / 10 + 1,
            at_ms + election_ms,
            at_ms + election_ms,
            at_ms + 4 * election_ms,
            at_ms + 4 * election_ms,
        ),
        _ => format!("at {at_ms}ms tell leader transfer n{node}\nat {at_ms}ms timeout n{other}\n"),
    };
}

fn judge(seeds: core::ops::Range<u64>) {
    let mut steps = 0;
    let mut reads = 0;
    for seed in seeds {
        let text = mixed_text(seed, None);
        let extent = CrossChecks { search: seed.is_multiple_of(8), ..CrossChecks::default() };
        let report = judge_run(&text, extent)
            .unwrap_or_else(|wrong| panic!("seed {seed}: {wrong:#?} in\n{text}"));
        assert!(report.holds(), "seed {seed}: {report:#?} in\n{text}");
        steps += report.tally.steps;
        reads += report.tally.times("events", "read");
    }
    assert!(steps > 0 && reads > 0, "{steps} steps, {reads} reads");
}

#[test]
fn every_feature_at_once_breaks_nothing() {
    judge(crate::test_seeds::test_seeds(300));
}

/// Run by hand: `cargo test -p happens-before-protocols mixed -- --ignored`.
#[test]
#[ignore = "takes minutes"]
fn every_feature_at_once_breaks_nothing_over_many_seeds() {
    judge(random_seeds(1_000..21_000));
}

/// The read bugs that random runs find quickly, each with its read mode. The others are too rare
/// for that, and have scenarios in the catalogue instead.
const READ_BUGS: &[(&str, &str)] = &[("read-locally", "index"), ("read-before-commit", "index")];

#[test]
fn random_runs_find_the_common_read_bugs() {
    for &bug in READ_BUGS {
        let caught = |seed: u64| {
            let text = mixed_text(seed, Some(bug));
            judge_run(&text, CrossChecks::default())
                .is_ok_and(|report| !report.violations.is_empty())
        };
        assert!((0..60).any(caught), "{bug:?}");
    }
}
