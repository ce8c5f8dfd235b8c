//! Tests of the cases from the debate about Redlock's safety.

mod explanations;

use crate::common::testing::locks::{assert_every_check_fails_in_a_scenario, tries};
use alloc::vec::Vec;
use happens_before::catalogue::CATALOGUE;
use happens_before::explore::System;
use happens_before::run::Run;

fn violated(text: &str) -> Vec<&'static str> {
    let mut run = Run::new(text).unwrap_or_else(|wrong| panic!("{wrong:#?}"));
    run.finish();
    let checks = run.declaration().checks;
    run.violations().iter().map(|v| checks[usize::from(v.check)].formal).collect()
}

fn text(name: &str) -> &'static str {
    CATALOGUE.iter().find(|entry| entry.name == name).expect("in the catalogue").text
}

/// Case F3: the clock of one of five instances jumps, so two clients each get a majority. With a
/// monotonic clock there is only one holder.
#[test]
fn a_clock_jump_makes_two_holders() {
    assert!(violated(text("redlock-clock")).contains(&"One holder"));
    let steady = text("redlock-clock").replace("set ttl 2s", "set ttl 2s\nset clock monotonic");
    assert!(!violated(&steady).contains(&"One holder"));
}

/// c1's write is lost. By the time it could retry, its lock has expired and c2 has written.
#[test]
fn a_client_checks_its_lease_before_it_retries_a_write() {
    let text = "protocol redlock\nnodes 5\nlatency 5ms\nclient c1\nclient c2\n\
                at 100ms c1 edit x a\nat 150ms cut c1->s1\nat 1400ms c2 edit x b\nat 1600ms heal\n\
                end 4s\nexpect answered 2";
    assert_eq!(violated(text), [""; 0]);
    let mut run = Run::new(text).expect("parses");
    run.finish();
    assert!(run.verdicts().iter().all(|verdict| !verdict.fails), "{:?}", run.verdicts());
}

/// A pause corrupts the file even without a second holder. Compare-and-set prevents that.
#[test]
fn a_pause_loses_an_update_unless_the_store_checks_versions() {
    assert_eq!(violated(text("redlock-pause")), ["No lost update", "Linearizable"]);
    assert!(violated(text("redlock-compared")).is_empty());
}

#[test]
#[ignore = "long"]
fn redlock_holds_while_clocks_behave() {
    let answers = tries("redlock", "set clock monotonic", System::Calm, 12);
    assert!(answers > 300, "{answers}");
}

#[test]
fn every_check_can_fail() {
    assert_every_check_fails_in_a_scenario("redlock");
}
