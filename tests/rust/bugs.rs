//! Random search finds Raft's bugs: with one rule switched off, some seed violates a named check.
//! Bugs that are too rare to find in a minute have scripted scenarios in the catalogue instead. To
//! search more seeds:
//! `cargo run --release -p happens-before-cli -- sweep --seeds 0..20000 --bug NAME --first`
//!
//! The rare bugs are Raft's `count-old-acks` and some of its read and lease bugs, and Multi-Paxos's
//! `count-old-accepts` and its lease bugs. `promises.rs` lists those of primary-backup.
//!
//! Our Raft cannot have bugs that need a membership change to be appended but not yet applied,
//! because a configuration takes effect as soon as it is in the log. Nor can it have those of an
//! incrementally updated quorum index, because it computes the commit index from all match indexes.

use crate::sweep::reports;
use happens_before::explore::Report;
use happens_before::protocols::find;

/// The maximum number of runs in a search, and how many are played in parallel.
const RUNS: u64 = 1_024;
const BATCH: u64 = 16;

/// The formal names of the violated checks in a report.
fn violated(report: &Report) -> Vec<&'static str> {
    let checks = find("raft").expect("registered").declaration.checks;
    report.violations.iter().map(|v| checks[usize::from(v.check)].formal).collect()
}

/// Finds the first seed that violates a check with this bug, as (seed, events, checks).
fn hunt(bug: &str) -> Option<(u64, u64, Vec<&'static str>)> {
    let bugs = [bug.to_string()];
    let mut events = 0;
    for from in (0..RUNS).step_by(BATCH as usize) {
        for (seed, report) in reports(from..from + BATCH, &bugs) {
            events += report.tally.events;
            assert!(report.disagreements.is_empty(), "seed {seed}: {:?}", report.disagreements);
            if !report.violations.is_empty() {
                return Some((seed, events, violated(&report)));
            }
        }
    }
    None
}

/// Asserts that the search finds a violation of one of the expected checks.
fn found(bug: &str, expected: &[&str]) {
    let Some((seed, events, checks)) = hunt(bug) else {
        panic!("{bug}: no check is violated in {RUNS} runs");
    };
    println!("{bug}: seed {seed}, {events} events, {checks:?}");
    assert!(checks.iter().any(|check| expected.contains(check)), "{bug}, seed {seed}: {checks:?}");
}

const ELECTION: &str = "Election safety";
const APPEND_ONLY: &str = "Leader append-only";
const MATCHING: &str = "Log matching";
const COMPLETENESS: &str = "Leader completeness";
const MACHINE: &str = "State machine safety";
const DURABILITY: &str = "Durability";
const MONOTONIC: &str = "Monotonic state";
const LINEARIZABLE: &str = "Linearizable";

#[test]
fn forgotten_votes_make_two_leaders() {
    found("forget-vote", &[ELECTION]);
}

#[test]
#[ignore = "long"]
fn forgotten_terms_make_two_leaders_or_two_logs() {
    found("forget-term", &[ELECTION, MATCHING]);
}

#[test]
fn votes_for_anyone_lose_committed_entries() {
    found("vote-for-anyone", &[COMPLETENESS]);
}

#[test]
#[ignore = "long"]
fn committing_entries_of_earlier_terms_loses_them() {
    found("commit-earlier-term", &[COMPLETENESS, MACHINE]);
}

#[test]
fn truncating_without_a_conflict_loses_acknowledged_entries() {
    found("truncate-always", &[DURABILITY, COMPLETENESS]);
}

#[test]
fn acknowledging_before_the_sync_violates_durability() {
    found("ack-before-sync", &[DURABILITY]);
}

#[test]
fn ignoring_the_previous_term_violates_log_matching() {
    found("ignore-prev-term", &[MATCHING]);
}

#[test]
fn applying_a_command_twice_is_detected() {
    // The checker's reference state machine applies it once, so either check may notice first.
    found("apply-twice", &[LINEARIZABLE, MACHINE]);
}

#[test]
#[ignore = "long"]
fn counting_a_vote_twice_elects_a_leader_without_a_majority() {
    found("count-votes-twice", &[COMPLETENESS, ELECTION]);
}

#[test]
fn half_a_cluster_elects_a_second_leader() {
    found("half-is-enough", &[ELECTION, DURABILITY]);
}

#[test]
fn committing_beyond_the_matched_entries_applies_stale_ones() {
    found("commit-beyond-match", &[MACHINE]);
}

#[test]
fn a_leader_that_rewrites_its_log_violates_append_only() {
    found("leader-rewrites", &[APPEND_ONLY]);
}

#[test]
#[ignore = "long"]
fn preferring_the_longest_log_loses_committed_entries() {
    found("longest-log-wins", &[COMPLETENESS, MACHINE]);
}

#[test]
fn dropping_a_vote_violates_monotonicity() {
    found("drop-vote", &[MONOTONIC]);
}

#[test]
fn retrying_a_failed_sync_violates_durability() {
    found("sync-again", &[DURABILITY]);
}
