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
fn acks_all_keeps_everything_in_the_declared_system() {
    let tried = trial("set acks all", System::Calm, seeds(), (2, 5));
    assert_eq!(tried.names(), [""; 0], "all of it is promised");
    assert!(tried.answered > 20 * RUNS);
}

#[test]
#[ignore = "long"]
fn acks_all_keeps_what_is_acknowledged_whatever_the_network_does() {
    let tried = trial("set acks all", System::Wild, seeds(), (3, 5));
    assert!(tried.names().iter().all(|name| *name == "Linearizable"), "{:?}", tried.broken);
    assert!(tried.answered > 5 * RUNS);
}

#[test]
#[ignore = "long"]
fn every_setting_keeps_what_leader_epochs_give() {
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
