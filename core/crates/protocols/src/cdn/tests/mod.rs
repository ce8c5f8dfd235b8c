//! Outside values, recovery and the pictures.

mod directives;
mod freshness;
mod load;
mod names;
mod picture;
mod purge;

use super::declare::Rule;
use crate::kit::*;
use crate::test_seeds::fixed_seeds;
use crate::testing::{field, play, random_runs_find, violated};
use alloc::format;
use happens_before::explore::random_text_of;
use happens_before::run::Run;

/// Plays a scenario in which a message takes 1 µs, and requires that no check is violated.
fn instant(lines: &str) -> Run {
    let run = play(&format!("protocol cdn\nlatency 1us\ndisk 0ms\nclient c1\nclient c2\n{lines}"));
    assert_eq!(violated(&run), [""; 0], "in\n{lines}");
    run
}

fn answers(run: &Run) -> Vec<String> {
    run.operations().into_iter().map(|it| it.answer).collect()
}

fn count(run: &Run, node: &str, name: &str) -> u64 {
    field(run, node, name).parse().expect("the field is a number")
}

#[test]
fn random_runs_find_every_bug() {
    random_runs_find("cdn", Rule::TABLE, 0..500);
}

#[test]
fn most_random_runs_judge_every_check() {
    let mut judged = [0; 5];
    for seed in fixed_seeds(0..50) {
        let run = play(&random_text_of("cdn", seed, &[]));
        for (check, count) in (0..).zip(&mut judged) {
            let judgement = run.world().judgement(check, run.time_us());
            *count += u32::from(matches!(judgement, Judgement::Holds(_)));
        }
    }
    std::println!("of the seeds 0..50: {judged:?}");
    assert!(judged.iter().all(|it| *it >= 35), "of the seeds 0..50: {judged:?}");
}

#[test]
fn extreme_settings_and_arguments_are_harmless() {
    let run = instant(
        "nodes 20\nset shields 1\nset resolvers 3\nset origin-age 1000000\nset max-age 3600s\n\
         set stale-if-error 3600s\nset stale-while-revalidate 3600s\nset dns-ttl 0s\n\
         set referral-ttl 0s\nset negative-ttl 0s\nat 1s tell o1 purge-key 18446744073709551615\n\
         at 2s c1 resolve \".\"\nat 3599s c1 get page\nend 3600s",
    );
    assert_eq!(answers(&run), ["no such name", "v1"]);
}
