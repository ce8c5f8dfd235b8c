//! A sample of random Raft runs: none violates a check, the slow cross-checks agree with the fast
//! checks, and every coverage counter is reached. To run more seeds:
//! `cargo run --release -p happens-before-cli -- sweep --seeds 0..20000`

use happens_before::explore::{CrossChecks, HEADINGS, Report, Tally, judge_run, random_text};
use happens_before_test::parallel;

/// Enough runs to reach every coverage counter.
const RUNS: u64 = 3_000;

/// The coverage counters that only the full number of runs reaches, as `Tally::missing` names them.
/// The short run must reach all others.
const TOO_RARE_FOR_THE_SHORT_RUN: &[&str] = &[];

/// Plays these seeds in parallel, and returns each report with its seed, in order.
pub fn reports(seeds: std::ops::Range<u64>, bugs: &[String]) -> Vec<(u64, Report)> {
    play_all(seeds, |seed| random_text(seed, bugs))
}

/// Plays each seed's scenario in parallel, and returns each report with its seed, in order.
pub fn play_all(
    seeds: std::ops::Range<u64>,
    text: impl Fn(u64) -> String + Sync,
) -> Vec<(u64, Report)> {
    parallel::map(seeds, parallel::cores(), |seed| {
        let report = judge_run(&text(seed), CrossChecks::of_seed(seed, true));
        (seed, report.expect("a random run is a text"))
    })
}

#[test]
#[ignore = "long"]
fn a_sweep_does_not_report_impossible_situations_as_missing() {
    for protocol in ["echo", "two-generals"] {
        let text = |seed| happens_before::explore::random_text_of(protocol, seed, &[]);
        let mut tally = Tally::default();
        play_all(0..100, text).iter().for_each(|(_, report)| tally.merge(&report.tally));
        assert_eq!(tally.missing(), [""; 0], "{protocol}");
    }
}

#[test]
#[ignore = "long"]
fn random_runs_hold_and_reach_everything() {
    let mut tally = Tally::default();
    let seeds = crate::test_seeds::test_seeds(RUNS);
    let excused = if seeds.end - seeds.start < RUNS { TOO_RARE_FOR_THE_SHORT_RUN } else { &[] };
    for (seed, report) in reports(seeds, &[]) {
        let next = seed + 1;
        assert!(
            report.holds(),
            "seed {seed}: {:?} {:?}\n\
             happens-before sweep --seeds {seed}..{next} --print | happens-before run -",
            report.violations,
            report.disagreements
        );
        tally.merge(&report.tally);
    }
    println!("{} runs, {} steps, {} events", tally.runs, tally.steps, tally.events);
    for heading in HEADINGS {
        for (name, count) in tally.rows(heading) {
            println!("{heading:<12}{name:<26}{:>12}", count.times);
        }
    }
    assert!(tally.runs >= 100, "a tally of fewer runs reports nothing as missing");
    let mut missing = tally.missing();
    missing.retain(|name| !excused.contains(&name.as_str()));
    assert_eq!(missing, [""; 0], "these never happened");
    let (steps, answered) = tally.median();
    assert!(steps >= 5_000 && answered >= 100, "the median run: {steps} steps, {answered} answers");
}
