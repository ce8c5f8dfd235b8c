//! Random runs find each bug, through the check that the bug should violate.

use crate::commitwait::Rule;
use alloc::string::ToString;
use happens_before::explore::{CrossChecks, judge_run, random_text_of};

/// Each bug, and the check that catches it.
const CAUGHT_BY: &[(&str, &str)] = &[
    ("no-commit-wait", "External consistency"),
    ("wait-by-midpoint", "External consistency"),
    ("stamp-earliest", "External consistency"),
    ("read-before-safe", "Consistent snapshot"),
    ("read-newest", "Consistent snapshot"),
    ("forget-timestamp", "Monotonic timestamps"),
    ("answer-before-sync", "Durability"),
    ("write-again", "At most once"),
];

/// The seeds to search. Each bug is found within this range.
const SEEDS: core::ops::Range<u64> = 100..500;

#[test]
#[ignore = "long"]
fn random_runs_find_each_bug() {
    let checks =
        happens_before::protocols::find("commit-wait").expect("registered").declaration.checks;
    assert_eq!(CAUGHT_BY.len(), Rule::TABLE.len());
    for (bug, check) in CAUGHT_BY {
        let bugs = [bug.to_string()];
        let caught = SEEDS.into_iter().any(|seed| {
            let text = random_text_of("commit-wait", seed, &bugs);
            let report = judge_run(&text, CrossChecks::default()).expect("parses");
            let formal = |index: u8| checks[usize::from(index)].formal;
            report.violations.iter().any(|violation| formal(violation.check) == *check)
        });
        assert!(caught, "{bug}: {check} holds in all runs of {SEEDS:?}");
    }
}
