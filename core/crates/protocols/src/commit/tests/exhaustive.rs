//! Every order of messages, timeouts, syncs and crashes, for one transaction.

use super::specification::{IMAGES, Mapping, TwoPhase};
use crate::commit::AtomicCommit;
use crate::commit::check::Invariants;
use crate::common::testing::explore::{bounds, explore, with_split_syncs};
use alloc::format;
use alloc::string::String;
use happens_before::explore::exhaust::Bounds;

/// How many of the specification's states the explored states map to, and how many other states.
fn images(bug: &str, participants: usize, bounds: Bounds) -> (usize, usize) {
    IMAGES.take();
    // With a balance of 0, alice votes no.
    for balance in [0, 10] {
        let scenario =
            format!("protocol commit {bug}\nnodes {}\nset balance {balance}", participants + 1);
        assert_eq!(explore::<AtomicCommit, Mapping>(&scenario, bounds), None);
    }
    let (images, allowed) = (IMAGES.take(), TwoPhase::reachable(participants));
    let inside = images.intersection(&allowed).count();
    std::println!("{inside} of {} states of the specification", allowed.len());
    (inside, images.len() - inside)
}

/// Every image is a state of the specification, and there are enough of them to mean something.
fn assert_refines(participants: usize, bounds: Bounds, least_images: usize) {
    let (inside, outside) = images("", participants, bounds);
    assert!(outside == 0 && inside >= least_images, "{inside} inside, {outside} outside");
}

#[test]
fn every_state_with_three_participants_and_a_crash_is_in_the_specification() {
    assert_refines(3, bounds(0, 1), 100);
}

#[test]
#[ignore = "long"]
fn so_is_every_state_with_a_timeout_and_a_crash_before_a_sync() {
    assert_refines(3, with_split_syncs(1, 1), 200);
}

#[test]
#[ignore = "long"]
fn so_is_every_state_with_five_participants() {
    assert_refines(5, bounds(0, 1), 1_000);
}

#[test]
fn bugs_lead_out_of_the_specification() {
    assert_ne!(images("with bug abort-on-timeout", 2, bounds(1, 0)).1, 0);
    assert_ne!(images("with bug vote-before-sync", 2, with_split_syncs(0, 0)).1, 0);
}

fn violation(lines: &str, bounds: Bounds) -> Option<String> {
    explore::<AtomicCommit, Invariants>(&format!("protocol commit {lines}"), bounds)
}

#[test]
fn the_checks_hold_in_every_state_with_a_timeout_and_a_crash() {
    assert_eq!(violation("", bounds(1, 1)), None);
}

#[test]
#[ignore = "long"]
fn they_also_hold_with_a_crash_before_a_sync_and_with_a_retry() {
    assert_eq!(violation("", with_split_syncs(1, 1)), None);
    assert_eq!(violation("", Bounds { retries: 1, ..bounds(1, 1) }), None);
}

#[test]
fn the_model_checker_finds_the_bugs_of_recovery() {
    for (bug, bounds) in [
        ("vote-before-sync", with_split_syncs(0, 1)),
        ("decide-before-sync", with_split_syncs(1, 1)),
        ("abort-on-timeout", bounds(1, 0)),
        ("recovery-aborts-the-running", bounds(0, 1)),
    ] {
        assert!(violation(&format!("with bug {bug}"), bounds).is_some(), "{bug}");
    }
}

#[test]
fn three_phase_commit_survives_any_crash_but_not_early_timeouts() {
    let check = |bounds| violation("\nset variant three-phase", bounds);
    assert_eq!(check(bounds(0, 1)), None);
    assert!(check(bounds(3, 0)).is_some_and(|statement| statement.contains("T1, but")));
}
