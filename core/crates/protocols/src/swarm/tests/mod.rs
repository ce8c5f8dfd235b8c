//! Outside values, recovery and the pictures.

mod bounds;
mod choices;
mod picture;
mod recovery;

use super::declare::Event;
use super::rules::Rule;
use crate::kit::*;
use crate::test_seeds::fixed_seeds;
use crate::testing::passes;
use crate::testing::{field, play, random_runs_find, violated};
use alloc::format;
use happens_before::run::Run;

/// Messages and syncs take almost no time.
const IDEAL: &str = "protocol swarm\nlatency 1us\ndisk 0ms\n";

fn events(run: &Run, kind: Event) -> Vec<TraceEvent> {
    run.events().iter().filter(|it| Event::of(it) == Some(kind)).copied().collect()
}

fn number(run: &Run, node: u64, name: &str) -> u64 {
    field(run, &format!("n{node}"), name).parse().expect("a number")
}

#[test]
fn random_runs_find_every_bug() {
    random_runs_find("swarm", Rule::TABLE, 0..1_000);
}

#[test]
fn extreme_settings_neither_panic_nor_violate_a_check() {
    let settings = [
        "set pieces 128\nset initial-pieces 128",
        "set pieces 1\nset slots 128\nset peer-list 1",
        "set piece-size 1000000\nset seed-rate 1\nbandwidth 1B/s",
        "set piece-size 1\nset seed-rate 10000000\nset peer-rate 0",
        "set rechoke-interval 10ms\nset request-timeout 1ms\nset announce-interval 10ms",
        "set n2 pieces 128\nset n3 pieces 2\nset n4 sharing side-by-side\nset t1 sharing off",
        "at 0s tell n2 give 0\nat 0s tell n2 give 257\nat 0s tell t1 leave",
    ];
    for lines in settings {
        let mut run = play(&format!("protocol swarm\nnodes 4\n{lines}\nend 3s"));
        assert_eq!(violated(&run), [""; 0], "{lines}");
        run.seek(ms(2_500));
        assert!(run.diagram().figure.part_of(NodeId(3)).is_some(), "{lines}");
    }
}

#[test]
fn a_piece_that_does_not_exist_cannot_be_given() {
    let run = play("protocol swarm\nat 0s tell n2 give 9\nat 0s tell n2 give 8\nend 100ms");
    assert_eq!(field(&run, "n2", "have"), "8");
}

#[test]
#[ignore = "500 runs"]
fn every_check_is_judged_in_a_good_share_of_random_runs() {
    let mut holds = [0; 5];
    for seed in fixed_seeds(0..500) {
        let run = play(&happens_before::explore::random_text_of("swarm", seed, &[]));
        for (count, verdict) in holds.iter_mut().zip(run.verdicts()) {
            *count += u32::from(verdict.status().word() == "holds");
        }
    }
    std::println!("{holds:?} of 500");
    assert!(holds.iter().all(|count| *count > 200), "{holds:?}");
}
