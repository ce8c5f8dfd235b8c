//! Tests the table of promises: random faults break nothing that is promised, and can break what
//! is not.

use crate::common::testing::promises::{RUNS, Tried, seeds, try_promises};
use crate::test_seeds::random_seeds;
use core::ops::Range;
use happens_before::explore::{System, Trial};

fn trial(lines: &str, system: System, seeds: Range<u64>, nodes: (u64, u64)) -> Tried {
    try_promises(&Trial { protocol: "kafka", lines, bugs: &[], system, nodes }, seeds)
}

#[test]
#[ignore = "long"]
fn acks_all_keeps_every_guarantee_within_the_fault_model() {
    let tried = trial("set acks all", System::Calm, seeds(), (2, 5));
    assert_eq!(tried.names(), [""; 0], "all of it is promised");
    assert!(tried.answered > 20 * RUNS);
}

#[test]
#[ignore = "long"]
fn acks_all_loses_no_acknowledged_record_on_any_network() {
    let tried = trial("set acks all", System::Wild, seeds(), (3, 5));
    assert!(tried.names().iter().all(|name| *name == "Linearizable"), "{:?}", tried.broken);
    assert!(tried.answered > 5 * RUNS);
}

#[test]
#[ignore = "long"]
fn the_guarantees_of_leader_epochs_hold_with_every_setting() {
    for lines in [
        "set acks leader",
        "set acks leader\nset unclean on",
        "set acks all\nset unclean on\nset flush async",
    ] {
        trial(lines, System::Wild, random_seeds(0..80), (3, 5));
    }
}

#[test]
#[ignore = "long"]
fn acks_leader_and_unclean_elections_lose_records() {
    let tried = trial("set acks leader\nset unclean on", System::Calm, seeds(), (3, 4));
    assert!(tried.names().contains(&"Acknowledged survives"), "{:?}", tried.broken);
}
