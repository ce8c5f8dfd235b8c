//! The lock service's guarantees under faults.

use super::{catalogue, play};
use crate::common::testing::locks::{assert_every_check_fails_in_a_scenario, tries};
use crate::testing::play_unjudged;
use happens_before::explore::System;

#[test]
#[ignore = "long"]
fn leases_and_tokens_hold_within_the_fault_model() {
    let answers = tries("lock", "set keep-alive on", System::Calm, 12);
    assert!(answers > 300, "{answers}");
}

#[test]
#[ignore = "long"]
fn tokens_protect_files_without_timing_assumptions() {
    let answers = tries("lock", "timing asynchronous", System::Wild, 12);
    assert!(answers > 200, "{answers}");
}

#[test]
#[ignore = "long"]
fn compare_and_set_needs_no_locks() {
    let lines = "timing asynchronous\nset store versions\nset locks off";
    let answers = tries("lock", lines, System::Wild, 12);
    assert!(answers > 200, "{answers}");
}

#[test]
fn every_check_can_fail() {
    assert_every_check_fails_in_a_scenario("lock");
}

#[test]
fn a_dead_clients_lock_is_freed_only_with_leases() {
    let without = catalogue("lock-of-the-dead");
    assert_eq!(play(without).world().members.history_status().answers, 0);
    let with = without.replace("set leases off\n", "").replace("expect answered 0\n", "");
    assert_eq!(play(&with).world().members.history_status().answers, 1);
}

/// Two clients that take locks in opposite orders wait forever if there are no leases and no
/// deadlock detection. If they take them in the same order, they never deadlock.
#[test]
fn a_deadlock_persists_without_detection_or_leases() {
    let text = catalogue("deadlock");
    assert_eq!(play(text).world().members.history_status().answers, 2);
    let ignored = text.replace("set lease 10s", "set leases off\nset deadlocks ignore");
    assert_eq!(play_unjudged(&ignored).world().members.history_status().answers, 0);
    let ordered = ignored.replace("both b a two", "both a b two");
    assert_eq!(play(&ordered).world().members.history_status().answers, 2);
}
