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
#[rustfmt::skip]
#[path = "../../../tests/compat/programs-605aec2d/primary.rs"]
mod primary;

use happens_before::export::{Still, still};
use happens_before::run::Run;
use happens_before::world::Registered;
use std::process::Command;
use std::time::Duration;
use std::{env, fs};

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

#[test]
fn a_released_store_passes_and_its_bug_is_found() {
    let tally = primary::with_backups().run();
    assert_eq!(tally.runs, 8);
    let hasty = primary::with_clients::<true>().shrinking(Duration::ZERO);
    let failure = hasty.try_run().expect_err("a power cut loses an acknowledged write");
    assert_eq!(failure.check, "Clients see one copy");
}

/// Only the environment can name a varied run, so this test starts itself again for each of them.
#[test]
fn a_released_varied_run_keeps_its_scenario() {
    let Ok(run) = env::var("HAPPENS_BEFORE_SEED") else {
        for run in ["0.1", "7.9", "18.3", "0.w1", "17.w7", "18.w9"] {
            let mut again = Command::new(env::current_exe().expect("this program"));
            again.args(["compat::a_released_varied_run_keeps_its_scenario", "--exact"]);
            let output = again.env("HAPPENS_BEFORE_SEED", run).output().expect("it starts");
            let printed = String::from_utf8_lossy(&output.stdout);
            assert!(printed.contains("test result: ok. 1 passed"), "{run}: {printed}");
        }
        return;
    };
    // A run reports its scenario only if it fails, so these panic once their faults are over.
    let library = outbox::test::<false>()
        .eventually("late", Duration::from_secs(4), |_| panic!("on purpose"))
        .shrinking(Duration::ZERO);
    let store = primary::with_clients::<false>().shrinking(Duration::ZERO).always("late", |it| {
        assert!(it.world().kernel.now_us <= 3_000_000, "on purpose");
        Ok(())
    });
    for (program, result) in [("outbox", library.try_run()), ("primary", store.try_run())] {
        let failure = result.expect_err("it panics");
        assert!(failure.statement.contains("on purpose"), "{failure}");
        let compat = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/compat");
        let release = if run.contains('w') { "0538a162" } else { "605aec2d" };
        let path = format!("{compat}/varied-{release}/{program}-{run}.hb");
        assert_eq!(failure.text, fs::read_to_string(&path).expect(&path), "{path}");
    }
}
