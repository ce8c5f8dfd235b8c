//! Random runs keep every guarantee. Asynchronous runs keep those that do not depend on clocks.

use crate::test_seeds::random_seeds;
use happens_before::explore::{CrossChecks, Tally, judge_run, random_text_of, survey};

fn sweep(seeds: core::ops::Range<u64>) -> (Tally, usize) {
    let mut all = Tally::default();
    let mut beyond = 0;
    for seed in seeds {
        let text = random_text_of("commit-wait", seed, &[]);
        let report = judge_run(&text, CrossChecks::of_seed(seed, true)).expect("parses");
        assert!(report.holds(), "seed {seed}: {report:?}\n{text}");
        let promised = !text.contains("timing asynchronous");
        assert!(!promised || report.beyond.is_empty(), "seed {seed}: {report:?}\n{text}");
        beyond += usize::from(!report.beyond.is_empty());
        all.merge(&report.tally);
    }
    (all, beyond)
}

#[test]
#[ignore = "long"]
fn each_guarantee_holds_in_the_systems_that_promise_it() {
    for row in survey("commit-wait", "", 0..3).expect("no settings") {
        for kept in &row.kept {
            assert!(!kept.promised || kept.broken == 0, "{}: {kept:?}", row.promise);
        }
        // The guarantees that depend on clocks are promised only in synchronous systems.
        let promised = row.kept.iter().filter(|kept| kept.promised).count();
        let by_clocks = ["Timestamps follow real time", "A snapshot is exact"];
        if by_clocks.contains(&row.promise.as_str()) {
            assert_eq!(promised, 2, "{}", row.promise);
        }
    }
}

#[test]
#[ignore = "long"]
fn random_runs_keep_the_guarantees_and_cover_everything() {
    let (all, beyond) = sweep(random_seeds(0..1_000));
    assert!(beyond > 50, "clocks beyond their bound break something in {beyond} runs");
    assert!(all.missing().is_empty(), "{:?}", all.missing());
    let (steps, answered) = all.median();
    assert!(steps >= 5_000 && answered >= 100, "{steps} steps, {answered} answers");
}
