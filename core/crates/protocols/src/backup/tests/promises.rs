//! Tests the table of promises: random faults break nothing that is promised, and can break what
//! is not.

use crate::common::testing::promises::{RUNS, Tried, seeds, try_promises};
use crate::test_seeds::random_seeds;
use core::ops::Range;
use happens_before::explore::{System, Trial};

fn trial(lines: &str, system: System, seeds: Range<u64>, nodes: (u64, u64)) -> Tried {
    try_promises(&Trial { protocol: "primary-backup", lines, bugs: &[], system, nodes }, seeds)
}

#[test]
#[ignore = "long"]
fn sync_keeps_every_guarantee_with_a_perfect_failure_detector() {
    let tried = trial("set mode sync", System::Calm, seeds(), (1, 5));
    assert_eq!(tried.names(), [""; 0], "all of it is promised");
    assert!(tried.answered > 20 * RUNS);
}

#[test]
#[ignore = "long"]
fn waiting_for_all_backups_loses_nothing_whatever_the_network_does() {
    let lines = "set mode sync\nset exclude off";
    let tried = trial(lines, System::Wild, seeds(), (2, 3));
    assert_eq!(tried.names(), ["Pb1"], "two may believe, and only one can acknowledge");
    assert!(tried.answered > 5 * RUNS);
}

#[test]
#[ignore = "long"]
fn sync_loses_writes_when_slow_servers_are_declared_dead() {
    let tried = trial("set mode sync", System::Wild, seeds(), (2, 3));
    for check in ["Pb1", "Acknowledged survives", "Linearizable"] {
        assert!(tried.names().contains(&check), "{check}: {:?}", tried.broken);
    }
}

#[test]
#[ignore = "long"]
fn async_loses_writes_even_in_a_synchronous_system() {
    let tried = trial("set mode async", System::Calm, seeds(), (2, 5));
    assert!(tried.names().contains(&"Acknowledged survives"), "{:?}", tried.broken);
    assert!(!tried.names().contains(&"Pb1"), "{:?}", tried.broken);
}

#[test]
#[ignore = "long"]
fn the_guarantees_of_epochs_hold_in_every_mode() {
    for lines in ["set mode async", "set mode semi-sync", "set mode semi-sync\nset acks 2"] {
        trial(lines, System::Wild, random_seeds(0..60), (2, 5));
    }
}
