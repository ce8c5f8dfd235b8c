//! Times several implementations in alternation, for any workload.

#![expect(clippy::disallowed_types, reason = "a benchmark is about wall time")]

use cpu_time::ThreadTime;
use happens_before_workloads::Done;
use serde::Serialize;
use std::collections::BTreeMap;
use std::time::Instant;

/// The subject name of our own implementation.
pub const US: &str = "happens-before";

/// One result.
#[derive(Debug, Serialize)]
pub struct Line {
    pub workload: &'static str,
    /// The workload's variant, such as its size.
    pub setting: String,
    /// The implementation that was measured.
    pub subject: &'static str,
    pub unit: &'static str,
    pub median: f64,
    pub min: f64,
    pub max: f64,
    /// This median divided by each peer's.
    pub ratio: BTreeMap<&'static str, f64>,
    /// The work done, such as "800010 messages", which exposes a fast but wrong run.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub did: String,
    /// The result's digest, as 16 hex digits. Ours must be the same in every round.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub digest: String,
}

impl Line {
    /// Summarises several measurements.
    pub fn of(
        workload: &'static str,
        setting: &str,
        subject: &'static str,
        unit: &'static str,
        mut samples: Vec<f64>,
    ) -> Line {
        samples.sort_by(f64::total_cmp);
        let at = |place: usize| samples.get(place).copied().unwrap_or(0.0);
        Line {
            workload,
            setting: setting.to_string(),
            subject,
            unit,
            median: at(samples.len() / 2),
            min: at(0),
            max: at(samples.len().saturating_sub(1)),
            ratio: BTreeMap::new(),
            did: String::new(),
            digest: String::new(),
        }
    }
}

/// One measurement.
#[derive(Clone, Copy, Debug)]
pub struct Sample {
    /// In the workload's unit.
    pub value: f64,
    /// The amount of work done: messages, states, ...
    pub count: u64,
    /// A second count that differs between subjects, with its unit, such as "messages".
    pub also: Option<(u64, &'static str)>,
    /// The result's digest, or 0 if there is none.
    pub digest: u64,
}

impl Sample {
    /// A measurement of this work.
    pub fn of(value: f64, done: Done) -> Sample {
        Sample { value, count: done.count, also: None, digest: done.digest }
    }
}

/// Measures a workload's count per second of CPU time.
pub fn rate(what: impl FnOnce() -> Done) -> Sample {
    let (millis, done) = cpu_millis(what);
    Sample::of(done.count as f64 / millis * 1e3, done)
}

/// An implementation's name, and the function that measures it.
pub type Subject<'a> = (&'static str, &'a dyn Fn() -> Sample);

/// One variant of a workload, its units, and how often each subject is measured.
pub struct Contest<'a> {
    pub workload: &'static str,
    pub setting: &'a str,
    pub unit: &'static str,
    /// What `Sample::count` counts.
    pub counts: &'static str,
    pub rounds: usize,
}

impl Contest<'_> {
    /// Measures the subjects alternately, round by round, so that noise on the machine affects them
    /// all alike. The first gets a ratio to each of the others.
    pub fn hold(&self, subjects: &[Subject]) -> Vec<Line> {
        let mut samples: Vec<Vec<Sample>> = vec![Vec::new(); subjects.len()];
        for _ in 0..self.rounds {
            for ((_, measure), samples) in subjects.iter().zip(&mut samples) {
                samples.push(measure());
            }
        }
        let line = |((name, _), samples): (&Subject, &Vec<Sample>)| {
            let (last, values) = (samples[samples.len() - 1], samples.iter().map(|s| s.value));
            if *name == US {
                let same =
                    |other: &Sample| (other.count, other.digest) == (last.count, last.digest);
                assert!(samples.iter().all(same), "{}: two runs differ", self.workload);
            }
            let also = last.also.map(|(count, what)| format!(", {count} {what}"));
            let did = format!("{} {}{}", last.count, self.counts, also.unwrap_or_default());
            let digest =
                if last.digest == 0 { String::new() } else { format!("{:016x}", last.digest) };
            let line = Line::of(self.workload, self.setting, name, self.unit, values.collect());
            Line { did, digest, ..line }
        };
        let mut lines: Vec<Line> = subjects.iter().zip(&samples).map(line).collect();
        let peers: Vec<_> = lines[1..].iter().map(|peer| (peer.subject, peer.median)).collect();
        let first = &mut lines[0];
        first.ratio = peers.iter().map(|(peer, median)| (*peer, first.median / median)).collect();
        lines
    }
}

/// Returns a function's wall-clock time in ms, and its result.
pub fn millis<T>(what: impl FnOnce() -> T) -> (f64, T) {
    let begin = Instant::now();
    let result = what();
    (begin.elapsed().as_secs_f64() * 1e3, result)
}

/// Returns a function's CPU time on this thread in ms, and its result.
pub fn cpu_millis<T>(what: impl FnOnce() -> T) -> (f64, T) {
    let begin = ThreadTime::now();
    let result = what();
    (begin.elapsed().as_secs_f64() * 1e3, result)
}
