//! Random runs are long enough, and together they cover everything that can happen.

use crate::test_seeds::random_seeds;
use happens_before::explore::{CrossChecks, Tally, judge_run, random_text_of};

#[test]
#[ignore = "long"]
fn random_runs_keep_the_guarantees_and_cover_everything() {
    let mut all = Tally::default();
    for seed in random_seeds(0..1_000) {
        let text = random_text_of("dynamo", seed, &[]);
        let report = judge_run(&text, CrossChecks::of_seed(seed, true)).expect("parses");
        assert!(report.holds(), "seed {seed}: {report:?}\n{text}");
        all.merge(&report.tally);
    }
    assert!(all.missing().is_empty(), "{:?}", all.missing());
    let (steps, answered) = all.median();
    assert!(steps >= 5_000 && answered >= 100, "{steps} steps, {answered} answers");
}
