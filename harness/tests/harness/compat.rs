//! Programs that were written against the releases (`tests/compat/programs-*/`) still compile and
//! pass.
#![allow(deprecated, clippy::all, reason = "the programs are frozen")]

#[rustfmt::skip]
#[path = "../../../tests/compat/programs-5bf15d32/auction.rs"]
mod auction;
#[rustfmt::skip]
#[path = "../../../tests/compat/programs-5bf15d32/chaos.rs"]
mod chaos;
#[rustfmt::skip]
#[path = "../../../tests/compat/programs-5bf15d32/ids.rs"]
pub mod ids;
#[rustfmt::skip]
#[path = "../../../tests/compat/programs-5bf15d32/store.rs"]
mod store;
#[rustfmt::skip]
#[path = "../../../tests/compat/programs-5bf15d32/tickets.rs"]
mod tickets;
#[rustfmt::skip]
#[path = "../../../tests/compat/programs-23ff923f/outbox.rs"]
mod outbox;

use happens_before::export::{Still, still};
use happens_before::run::Run;
use happens_before::world::Registered;

#[test]
fn the_released_examples_survive_chaos() {
    store::survives_chaos();
    auction::no_bid_is_lost();
}

#[test]
fn the_released_tutorial_finds_its_bug_and_draws_its_diagram() {
    const KNOWN: &[Registered] = &[Registered::of::<ids::Ids>()];
    let scenario = include_str!("../../../tests/compat/programs-5bf15d32/same-id-twice.hb");
    let mut run = Run::among(scenario, KNOWN).expect("a valid scenario");
    assert!(run.finish().iter().all(|verdict| !verdict.fails));
    assert_eq!(run.violations()[0].statement, "ID 1 was handed out twice.");
    assert!(still(&run, &Still::default()).contains(">reserved<"));
}

#[test]
fn a_released_library_passes_and_its_bug_has_the_same_seed_and_scenario() {
    let tally = outbox::test::<false>().run();
    assert_eq!((tally.runs, tally.steps, tally.events), (20, 16_345, 27_324));
    let failure = outbox::failure();
    assert_eq!((failure.seed, failure.time_us / 1_000), (3, 4_395));
    assert_eq!(failure.text, include_str!("../../../tests/compat/programs-23ff923f/seed-3.hb"));
}
