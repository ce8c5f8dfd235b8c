//! Whole runs as the page, tools and sweeps play them.

use super::How;
use crate::clients::Random;
use crate::measure::{Contest, Line, Sample, US, cpu_millis, millis, rate};
use crate::memory::megabytes;
use happens_before::catalogue::CATALOGUE;
use happens_before::explore::{CrossChecks, judge_run, random_text};
use happens_before::run::Run;
use happens_before_workloads::first_scenario as play;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

/// Plays the first scenario as the page does, with captions, checks and checkpoints.
pub fn first_scenario(how: &How) -> Vec<Line> {
    let span_us = how.size(2_000_000, 60_000_000);
    let contest = Contest {
        workload: "first-scenario",
        setting: "5 servers, told, judged, with trace and checkpoints",
        unit: "steps/s",
        counts: "steps",
        rounds: how.size(1, 15),
    };
    contest.hold(&[(US, &|| rate(|| play(span_us)))])
}

/// Plays and checks random Raft runs as a sweep does, on one thread and on all cores.
pub fn sweep(how: &How) -> Vec<Line> {
    let seeds = how.size(2, 400);
    let most = std::thread::available_parallelism().map_or(1, usize::from);
    let of = |threads: usize| {
        let contest = Contest {
            workload: "sweep",
            setting: &format!("random runs of Raft, {threads} threads"),
            unit: "runs/s",
            counts: "steps",
            rounds: how.size(1, 3),
        };
        contest.hold(&[(US, &|| judge_all(seeds, threads))])
    };
    let mut counts = vec![1, most];
    counts.dedup();
    counts.into_iter().flat_map(of).collect()
}

/// Uses wall-clock time, so that contention between threads shows.
fn judge_all(seeds: u64, threads: usize) -> Sample {
    let (next, steps, digest) = (AtomicU64::new(0), AtomicU64::new(0), AtomicU64::new(0));
    let work = || {
        loop {
            let seed = next.fetch_add(1, Relaxed);
            if seed >= seeds {
                return;
            }
            let report = judge_run(&random_text(seed, &[]), CrossChecks::default());
            let report = report.unwrap_or_else(|wrong| panic!("seed {seed}: {wrong:?}"));
            assert!(report.holds(), "seed {seed}: {:?}", report.violations);
            steps.fetch_add(report.tally.steps, Relaxed);
            // A sum does not depend on the order in which the runs finish.
            digest.fetch_add(u64::from_str_radix(&report.digest, 16).unwrap_or(0), Relaxed);
        }
    };
    let (millis, ()) = millis(|| {
        std::thread::scope(|scope| {
            (0..threads).for_each(|_| drop(scope.spawn(work)));
        });
    });
    let (count, digest) = (steps.into_inner(), digest.into_inner());
    Sample { value: seeds as f64 / millis * 1e3, count, also: None, digest }
}

fn the_hero() -> Run {
    let entry = CATALOGUE.iter().find(|entry| entry.hero);
    let run = entry.map(|entry| Run::new(entry.text));
    run.and_then(Result::ok).unwrap_or_else(|| panic!("there is no first scenario"))
}

/// The time in ms of each of `times` seeks to a random instant that has already been played.
fn seeks(run: &mut Run, times: u64) -> Vec<f64> {
    let (end_us, mut random) = (run.head_us(), Random(1));
    (0..times).map(|_| cpu_millis(|| run.seek(random.below(end_us))).0).collect()
}

pub fn seek(how: &How) -> Vec<Line> {
    let mut run = the_hero();
    run.advance(60_000_000);
    let times = seeks(&mut run, how.size(10, 400));
    vec![Line::of("seek", "anywhere in 60 s of the first scenario", US, "ms", times)]
}

/// Plays five servers and ten clients for a million events. Measures memory, speed and seek time.
pub fn million_events(how: &How) -> Vec<Line> {
    const WORKLOAD: &str = "million-events";
    const SETTING: &str = "5 servers, 10 clients";
    let events = how.size(10_000, 1_000_000);
    let mut text = "protocol raft\nnodes 5\nseed 1\nlatency 5ms..10ms\n".to_string();
    (1..=10).for_each(|client| text += &format!("client c{client} every 50ms put x or get x\n"));
    let played = || {
        let mut run = Run::new(&text).unwrap_or_else(|wrong| panic!("{wrong:?}"));
        while run.all_events().len() < events {
            run.advance(run.head_us() + 1_000_000);
        }
        run
    };
    let (held, mut run) = megabytes(played);
    let count = run.all_events().len();
    let rates = (0..how.size(1, 5)).map(|_| count as f64 / cpu_millis(played).0 * 1e3).collect();
    let digest = run.digest();
    let did = format!("{count} events, {} checkpoints", run.checkpoints().0);
    let line = |unit, samples| Line {
        did: did.clone(),
        digest: digest.clone(),
        ..Line::of(WORKLOAD, SETTING, US, unit, samples)
    };
    vec![
        line("MB", vec![held]),
        line("bytes/event in all", vec![held * f64::from(1 << 20) / count as f64]),
        line("bytes/event of trace", vec![(size_of_val(run.all_events()) / count) as f64]),
        line("events/s", rates),
        line("ms/seek", seeks(&mut run, how.size(5, 200))),
    ]
}
