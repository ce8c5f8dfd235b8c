//! Outside values, recovery and the picture.

mod evictions;
mod picture;
mod recovery;
mod rollouts;
mod scheduling;

use super::declare::Invariant;
use super::rules::Rule;
use crate::declare::CheckKind;
use crate::testing;
use crate::testing::{play, random_runs_find};
use alloc::format;
use alloc::vec::Vec;
use happens_before::explore::random_text_of;
use happens_before::run::Run;

/// Timeouts that are short enough for a run of a few seconds.
const FAST: &str = "set heartbeat 200ms\nset monitor-period 100ms\nset grace-period 500ms\n\
                    set eviction-timeout 500ms\nset eviction-interval 100ms\nset resync 200ms\n";

/// Plays these lines with one operator, and asserts that every check and expectation holds.
#[track_caller]
fn passes(lines: &str) -> Run {
    testing::passes(&format!("protocol orchestrator\nlatency 10ms\nclient c1\n{lines}"))
}

#[test]
fn random_runs_find_every_bug() {
    random_runs_find("orchestrator", Rule::TABLE, 0..500);
}

#[test]
fn random_runs_judge_every_check_often() {
    let texts = (0..20).map(|seed| random_text_of("orchestrator", seed, &[]));
    let verdicts: Vec<_> = texts.flat_map(|text| play(&text).verdicts()).collect();
    for check in Invariant::TABLE.iter().filter(|it| it.kind() != CheckKind::Assertions) {
        let held =
            verdicts.iter().filter(|it| it.formal == check.formal && it.status().word() == "holds");
        let held = held.count();
        std::println!("{}: holds in {held} of seeds 0..20", check.plain);
        assert!(held >= 8, "{}", check.plain);
    }
}

#[test]
fn the_examples_in_the_readme_pass() {
    let blocks = include_str!("../README.md").split("```text\n").skip(1);
    let runs = blocks.map(|it| testing::passes(it.split("```").next().unwrap_or_default()));
    assert_eq!(runs.count(), 2);
}

#[test]
fn a_mistaken_operation_is_refused_with_its_reason() {
    for (operation, reason) in [
        ("scale shop 2", "no such workload"),
        ("configure shop", "no such workload"),
        ("delete web-9", "no such pod"),
        ("cordon n9", "no such machine"),
        ("deploy job 1 500 500 n9", "no such machine"),
        ("confirm-down n1", "the machine is still reachable"),
        ("stateful web 1", "another kind of workload has this name"),
    ] {
        passes(&format!(
            "at 0s c1 deploy web 1\nat 1s c1 {operation}\nend 2s\nexpect c1 result \"{reason}\""
        ));
    }
}

#[test]
fn the_largest_and_smallest_values_do_not_overflow() {
    passes(
        "nodes 1\nset cpu 1000000000000\nset memory 0\nset cpu-weight 100\n\
         at 0s c1 deploy big 500 1000000000000 0\nend 1s\nexpect n1 pods 1\nexpect a1 pending 499",
    );
}
