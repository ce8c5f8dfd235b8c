//! What one fault did, judged against the same run without it.
//!
//! The system is back to normal once no later second has clearly more errors than the worst second
//! without a fault, nor twice its mean latency plus 10 ms, nor twice its queue length plus 20.

use super::faults::{Fault, Kind, SETTLED_INTERVALS, Schedule};
use crate::design::Metric;
use crate::design::answers::RunId;
use crate::design::answers::trial::{Interval, Observation};
use crate::design::answers::verdicts::{self, GoalVerdict, Status};
use crate::run::measure::error_kinds::check_name;
use alloc::string::String;
use alloc::vec::Vec;

/// Differences below these are never counted as harm.
const LATENCY_MARGIN_US: u64 = 10_000;
const QUEUE_MARGIN: u64 = 20;

/// When errors, latency and queues were back to normal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case", tag = "when", content = "us"))]
pub enum Recovery {
    Unaffected,
    DuringTheFault,
    /// Within this many µs of the repair.
    AfterTheRepair(u64),
    NotByTheEnd,
    /// A run did not reach its end, or had no requests.
    Unknown,
}

#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Effect {
    pub run: RunId,
    pub fault: String,
    pub target: String,
    pub goals: Vec<GoalVerdict>,
    /// The violated goals that are not violated without the fault.
    pub breaks: Vec<String>,
    /// During the fault, in parts per million.
    pub availability: Option<u64>,
    pub is_single_point_of_failure: bool,
    /// The types of request that keep failing, if it is one.
    pub failing_requests: Vec<String>,
    /// The data checks that it violates although the design does not promise them.
    pub breaks_unpromised: Vec<&'static str>,
    pub recovery: Recovery,
    pub outlasts_its_cause: bool,
    /// What is still wrong at the end of the run.
    pub lasting_symptom: Option<&'static str>,
}

impl Effect {
    pub fn of(
        run: RunId,
        fault: &Fault,
        seen: &Observation,
        baseline: &Observation,
        schedule: &Schedule,
    ) -> Effect {
        let index = |us: u64| (us / schedule.interval_us) as usize;
        let (from, to) = (index(schedule.from_us), index(schedule.to_us));
        let normal = Normal::of(baseline.intervals.get(from..).unwrap_or_default());
        let normal = normal.filter(|_| baseline.cut_short.is_none());

        let recovery = match &normal {
            Some(normal) if seen.cut_short.is_none() => {
                let last = seen.intervals.iter().rposition(|it| normal.symptom(it).is_some());
                match last.filter(|&last| last >= from).map(|last| last + 1) {
                    None => Recovery::Unaffected,
                    Some(end) if end == seen.intervals.len() => Recovery::NotByTheEnd,
                    Some(end) if end < to => Recovery::DuringTheFault,
                    Some(end) => {
                        Recovery::AfterTheRepair((end - to).max(1) as u64 * schedule.interval_us)
                    }
                }
            }
            _ => Recovery::Unknown,
        };
        let at_end = seen.intervals.last().filter(|_| recovery == Recovery::NotByTheEnd);
        let lasting_symptom = at_end.and_then(|it| normal.as_ref()?.symptom(it));
        let settled = seen.intervals.get(from.max(to - SETTLED_INTERVALS as usize)..to);
        let keeps_failing = normal
            .zip(settled)
            .is_some_and(|(normal, settled)| settled.iter().any(|it| normal.fails_more(it)));
        let already = verdicts::named(&baseline.goals, Status::Violated);
        let violated = verdicts::named(&seen.goals, Status::Violated).into_iter();
        let is_new = |check: &u8| baseline.errors.iter().all(|it| it.check != Some(*check));
        let unpromised = seen.unpromised.iter().copied().filter(is_new).map(check_name);
        Effect {
            run,
            fault: fault.name(),
            target: fault.target.clone(),
            goals: seen.goals.clone(),
            breaks: violated.filter(|goal| !already.contains(goal)).map(String::from).collect(),
            availability: seen.focus.get(Metric::Availability),
            is_single_point_of_failure: fault.is_single
                && fault.kind != Kind::Slow
                && keeps_failing
                && !schedule.is_too_short,
            failing_requests: Vec::new(),
            breaks_unpromised: unpromised.collect(),
            recovery,
            lasting_symptom,
            outlasts_its_cause: match recovery {
                Recovery::AfterTheRepair(us) => us > schedule.grace_us,
                _ => recovery == Recovery::NotByTheEnd,
            },
        }
    }

    pub fn breaks_data(&self) -> bool {
        self.goals.iter().any(|it| it.is_data_check && self.breaks.contains(&it.goal))
    }
}

/// The worst value of each measurement in the run without a fault.
struct Normal(Interval);

impl Normal {
    fn of(intervals: &[Interval]) -> Option<Normal> {
        let worst = intervals.iter().copied().reduce(|a, b| Interval {
            requests: a.requests.max(b.requests),
            errors: a.errors.max(b.errors),
            throughput: a.throughput.min(b.throughput),
            mean_latency_us: a.mean_latency_us.max(b.mean_latency_us),
            waiting: a.waiting.max(b.waiting),
        });
        worst.filter(|it| it.requests > 0).map(Normal)
    }

    /// Whether more requests fail than chance explains, or none succeeds.
    fn fails_more(&self, interval: &Interval) -> bool {
        let Interval { errors, throughput, .. } = self.0;
        interval.errors > errors + 2 * errors.isqrt() + interval.requests / 200
            || interval.throughput == 0 && throughput > 1
    }

    fn symptom(&self, interval: &Interval) -> Option<&'static str> {
        if self.fails_more(interval) {
            Some("failing")
        } else if interval.mean_latency_us > 2 * self.0.mean_latency_us + LATENCY_MARGIN_US {
            Some("slower")
        } else {
            (interval.waiting > 2 * self.0.waiting + QUEUE_MARGIN).then_some("backlogged")
        }
    }
}
