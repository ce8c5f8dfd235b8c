//! Plays one run of an inquiry in slices, and observes what the questions need to know about it.

use super::SECOND_US;
use super::aftermath::{Aftermath, Draining};
use super::gauge::Gauge;
use super::goals::asks_for_better;
use super::measurements::{Measured, measure_all, name_of};
use super::outlast::{Outlast, Outlasting, Reprieve};
use super::report::Cell;
use super::verdicts::{self, GoalVerdict};
use crate::design::{DataError, Diagnosis, Metric, Period, Subject, Threshold};
use crate::diagram::duration_text;
use crate::language::{Action, Expectation, Kind};
use crate::run::{Claim, ClaimKind, ClaimStatus, Claims, Run, Stop};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::task::Poll;

/// How much virtual time is played between two looks at the budget.
const STRIDE_US: u64 = 10_000;

/// A run to play.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Job {
    /// A few words that tell it from the inquiry's other runs, such as `crash cache`.
    pub name: String,
    /// Its scenario.
    pub scenario: String,
    /// From when it is worth watching, in µs.
    pub watch_from_us: u64,
    pub(super) interval_us: u64,
    pub(super) focus: Focus,
    pub(super) gauges: Vec<Gauge>,
    /// Whether the answer reads neither its critical path nor its diagnosis, which can depend on that.
    pub(super) skips_spans: bool,
    /// Whether it is played on until its unfinished work has ended.
    pub(super) has_aftermath: bool,
    /// What it is first played on for under load, if it looks cured.
    pub(super) outlast: Option<Outlast>,
    /// Whether each message queue has the goal that its backlog does not grow.
    pub(super) judges_backlogs: bool,
    /// Why there is no scenario, if the change that it was to have is not possible.
    pub(super) refusal: Option<String>,
}

/// The period that is examined besides the whole run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) enum Focus {
    /// The worst interval from this time on.
    WorstFrom(u64),
    /// The same for the subject and the period of the first goal that is missed.
    MissedFrom(u64),
    Between(u64, u64),
}

impl Job {
    pub(super) fn new(name: &str, scenario: &dyn ToString, focus: Focus) -> Job {
        let (name, scenario) = (name.into(), scenario.to_string());
        Job {
            name,
            scenario,
            watch_from_us: 0,
            interval_us: SECOND_US,
            focus,
            gauges: Vec::new(),
            skips_spans: false,
            has_aftermath: false,
            outlast: None,
            judges_backlogs: false,
            refusal: None,
        }
    }

    /// The job of a scenario that comes from edits, which can be refused.
    pub(super) fn edited(name: &str, scenario: Result<impl ToString, String>, focus: Focus) -> Job {
        match scenario {
            Ok(scenario) => Job::new(name, &scenario, focus),
            Err(why) => Job { refusal: Some(why), ..Job::new(name, &"", focus) },
        }
    }
}

/// How the whole system did in one interval.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Interval {
    pub requests: u64,
    pub errors: u64,
    pub throughput: u64,
    pub mean_latency_us: u64,
    pub waiting: u64,
}

/// The diagnosis and the measurements of one period.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Examined {
    pub sentence: String,
    pub evidence: String,
    pub subject: Option<String>,
    pub is_trouble: bool,
    pub measurements: Vec<Measured>,
    pub critical_path: Vec<Spent>,
}

/// A [share of the time](crate::design::TimeSpent) of slow requests.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Spent {
    pub subject: String,
    pub activity: String,
    pub time_us: u64,
}

impl Examined {
    fn new(run: &Run, period: Period, diagnosis: Diagnosis) -> Examined {
        let subject = diagnosis.subject.filter(|it| *it != Subject::Whole);
        let design = run.design().unwrap_or_default();
        let spent = diagnosis.critical_path.into_iter().map(|it| Spent {
            subject: name_of(&design, it.subject),
            activity: it.activity,
            time_us: it.time_us,
        });
        Examined {
            critical_path: spent.collect(),
            subject: subject.map(|it| name_of(&design, it)),
            sentence: diagnosis.sentence,
            evidence: diagnosis.evidence,
            is_trouble: diagnosis.is_trouble,
            measurements: measure_all(run, period),
        }
    }

    /// A measurement of the whole system.
    pub fn get(&self, metric: Metric) -> Option<u64> {
        self.measurements.first()?.get(metric)
    }

    /// A measurement of the subject with this name.
    pub fn of(&self, subject: &str, metric: Metric) -> Option<u64> {
        self.measurements.iter().find(|it| it.subject == subject)?.get(metric)
    }

    pub fn cell(&self, metric: Metric) -> Cell {
        self.measurements.first().map_or("".into(), |whole| whole.cell(metric))
    }
}

/// The result of a [`Trial`], for [`Inquiry::record`](super::Inquiry::record).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default))]
pub struct Observation {
    pub(super) is_stopped: bool,
    /// Why it did not reach its end, worded to follow "the run".
    pub(super) cut_short: Option<String>,
    /// The lines that have had no effect, each in a sentence.
    pub(super) idle_lines: Vec<String>,
    pub(super) goals: Vec<GoalVerdict>,
    pub(super) intervals: Vec<Interval>,
    pub(super) whole: Examined,
    pub(super) focus_us: (u64, u64),
    pub(super) focus: Examined,
    /// The name of each saturated part with the caption's words for it, those of the focus first.
    pub(super) bottlenecks: Vec<(String, String)>,
    /// The caption's clause for the worst damage to the data.
    pub(super) damage: Option<String>,
    /// The check that this damage violates.
    pub(super) damaged_check: Option<u8>,
    /// The measurements before the first fault or change.
    pub(super) opening: Examined,
    /// One for each of the job's gauges.
    values: Vec<Option<u64>>,
    pub(super) errors: Vec<DataError>,
    /// The checks of those errors that the design promises nothing about.
    pub(super) unpromised: Vec<u8>,
    /// Set if the job had something to outlast, and has not done so.
    pub(super) reprieve: Option<Reprieve>,
    /// It is empty unless the job asks for it.
    pub(super) aftermath: Aftermath,
}

impl Observation {
    /// The value of the job's gauge at this position.
    pub(super) fn value(&self, position: usize) -> Option<u64> {
        *self.values.get(position)?
    }

    pub(super) fn only_buys_time(&self) -> bool {
        self.reprieve.as_ref().is_some_and(Reprieve::rules_out_cure)
    }

    /// Whether it is no relief either, because the problem comes back as it was.
    pub(super) fn only_postpones(&self) -> bool {
        matches!(self.reprieve, Some(Reprieve::Ended(_) | Reprieve::Until(_)))
    }

    pub(super) fn claims(&self) -> Claims {
        let mut claims: Claims = self.goals.iter().map(GoalVerdict::claim).collect();
        match &self.cut_short {
            Some(why) => claims.doubt(format!("the run {why}")),
            // A design may have no goal, or only such as hold by being violated as expected.
            None => claims.push(Claim::new(ClaimKind::Check, "The run ends", ClaimStatus::Holds)),
        }
        claims
    }

    /// The focus if something is wrong there, and otherwise the whole run.
    pub(super) fn telling(&self) -> &Examined {
        if self.focus.is_trouble { &self.focus } else { &self.whole }
    }
}

/// A job that is being played.
pub struct Trial {
    job: Job,
    /// A valid design can give a scenario that is not, for example one that is too long.
    run: Result<Run, String>,
    is_over: bool,
    /// The result at the run's end, while its world is played on.
    ended: Option<Observation>,
    outlasting: Option<Outlasting>,
    draining: Option<Draining>,
}

impl Trial {
    /// Starts a job.
    pub fn new(job: Job) -> Trial {
        let mut run = Run::new(&job.scenario)
            .map_err(|errors| errors.into_iter().next().map(|it| it.message).unwrap_or_default());
        if let Some(why) = &job.refusal {
            run = Err(why.clone());
        }
        run.iter_mut().for_each(Run::keep_no_checkpoints);
        if job.skips_spans {
            run.iter_mut().for_each(Run::keep_no_spans);
        }
        Trial { job, is_over: run.is_err(), run, ended: None, outlasting: None, draining: None }
    }

    /// Plays about this many steps, and returns whether the run is over.
    pub fn play(&mut self, steps: u64) -> bool {
        let was_over = self.is_over;
        if !self.play_to_end(steps) {
            return false;
        }
        if !was_over && self.job.has_aftermath {
            self.ended = Some(self.observe());
        }
        let (Ok(run), Some(seen)) = (&mut self.run, &mut self.ended) else { return true };
        if !was_over && seen.cut_short.is_none() {
            self.outlasting = self.job.outlast.as_ref().and_then(|it| Outlasting::begin(it, run));
            seen.is_stopped = true;
        }
        let steps_max = run.steps().saturating_add(steps);
        if let Some(outlasting) = &mut self.outlasting {
            let Poll::Ready(reprieve) = outlasting.play(run.world_mut(), steps_max) else {
                return false;
            };
            (seen.reprieve, self.outlasting) = (reprieve, None);
        }
        if seen.is_stopped && self.draining.is_none() && !seen.only_postpones() {
            self.draining = Draining::begin(run);
        }
        if let Some(draining) = &mut self.draining {
            let played = draining.play(run.world_mut(), steps_max, &self.job.gauges);
            let Poll::Ready(aftermath) = played else { return false };
            (seen.aftermath, self.draining) = (aftermath, None);
        }
        seen.is_stopped = false;
        true
    }

    fn play_to_end(&mut self, steps: u64) -> bool {
        let Ok(run) = &mut self.run else { return true };
        let (end_us, steps_max) = (run.length_us(), run.steps().saturating_add(steps));
        while !self.is_over && run.steps() <= steps_max {
            match run.advance((run.time_us() + STRIDE_US).min(end_us)) {
                Stop::Budget => self.is_over = true,
                Stop::Reached | Stop::Ended if run.time_us() >= end_us => {
                    run.finish();
                    self.is_over = true;
                }
                _ => {}
            }
        }
        self.is_over
    }

    /// The share of the run that has been played, from 0 to 1.
    pub fn share_played(&self) -> f64 {
        self.run.as_ref().map_or(1.0, |run| run.time_us() as f64 / run.length_us().max(1) as f64)
    }

    /// Plays the rest, and returns the result.
    pub fn finish(mut self) -> Observation {
        self.play(u64::MAX);
        self.observe()
    }

    /// The result so far.
    pub fn observe(&self) -> Observation {
        if let Some(seen) = &self.ended {
            return seen.clone();
        }
        let run = match &self.run {
            Ok(run) => run,
            Err(why) => {
                let cut_short = Some(format!("could not start: {}", why.trim_end_matches('.')));
                return Observation { cut_short, ..Observation::default() };
            }
        };
        let (now_us, interval_us) = (run.time_us(), self.job.interval_us);
        let now = duration_text(now_us);
        let cut_short = if self.is_over {
            run.limit_before(run.length_us()).map(|limit| format!("reached {limit} at {now}"))
        } else {
            Some(format!("was stopped at {now}"))
        };
        let bounds = |index: u64| (index * interval_us, (index + 1) * interval_us);
        let indexes = |from_us: u64, to_us: u64| {
            from_us.div_ceil(interval_us)..to_us.min(now_us) / interval_us
        };
        let intervals = indexes(0, now_us).map(|it| interval(run, Subject::Whole, bounds(it)));
        let worst_of = |subject, from_us, to_us| {
            let all = indexes(from_us, to_us).map(|it| (it, interval(run, subject, bounds(it))));
            worst(&Vec::from_iter(all)).map_or((0, now_us), bounds)
        };
        let focus_us = match self.job.focus {
            Focus::Between(from_us, to_us) => (from_us.min(now_us), to_us.min(now_us)),
            Focus::MissedFrom(from_us) if let Some(goal) = missed(run) => match goal.period {
                Period::Between(from_us, to_us) => worst_of(goal.subject, from_us, to_us),
                _ => worst_of(goal.subject, from_us, now_us),
            },
            Focus::WorstFrom(from_us) | Focus::MissedFrom(from_us) => {
                worst_of(Subject::Whole, from_us, now_us)
            }
        };
        let (design, mut bottlenecks) = (run.design().unwrap_or_default(), Vec::new());
        let (mut damage, mut damaged_check) = (None, None);
        let [focus, whole] = [Period::Between(focus_us.0, focus_us.1), Period::Run].map(|period| {
            let diagnosis = run.diagnose_design(period).unwrap_or_default();
            damage = diagnosis.damage.clone().map(|it| it.0);
            damaged_check = diagnosis.damaged_check;
            let saturated = diagnosis.bottlenecks.iter();
            bottlenecks.extend(saturated.map(|it| (name_of(&design, it.0), it.1.clone())));
            Examined::new(run, period, diagnosis)
        });
        let idle = cut_short.is_none().then(|| run.without_effect()).into_iter().flatten();
        let idle = idle.map(|(line, why)| {
            format!("“{}” has no effect: {why}.", run.parsed().statements[line as usize - 1].kind)
        });
        let mut goals = verdicts::of(run, cut_short.is_none());
        if self.job.judges_backlogs && cut_short.is_none() {
            goals.extend(verdicts::on_backlogs(run, focus_us));
        }
        Observation {
            is_stopped: !self.is_over,
            idle_lines: idle.collect(),
            goals,
            cut_short,
            intervals: intervals.collect(),
            whole,
            focus_us,
            focus,
            bottlenecks,
            damage,
            damaged_check,
            opening: Examined {
                measurements: measure_all(run, opening(run)),
                ..Examined::default()
            },
            values: self.job.gauges.iter().map(|gauge| gauge.read(run)).collect(),
            errors: run.data_errors().iter().map(|it| DataError::clone(it)).collect(),
            unpromised: run.unpromised_data_errors().iter().filter_map(|it| it.check).collect(),
            ..Observation::default()
        }
    }
}

fn opening(run: &Run) -> Period {
    let times = run.parsed().lines().filter_map(|(_, kind)| match kind {
        Kind::At { action: Action::Say(_), .. } => None,
        Kind::At { time_us, .. } => Some(*time_us),
        _ => None,
    });
    Period::Between(0, times.min().unwrap_or(u64::MAX).clamp(SECOND_US, 10 * SECOND_US))
}

/// The first `expect` line whose measurement is too bad.
fn missed(run: &Run) -> Option<Threshold> {
    let design = run.design()?;
    run.parsed().lines().find_map(|(_, kind)| {
        let Kind::Expect(Expectation::Finally(property)) = kind else { return None };
        let goal = property.threshold(&design).filter(asks_for_better)?;
        let value = run.measure_design(goal.subject, goal.metric, goal.period)?;
        (!goal.is_met_by(value)).then_some(goal)
    })
}

fn interval(run: &Run, subject: Subject, (from_us, to_us): (u64, u64)) -> Interval {
    let period = Period::Between(from_us, to_us);
    let read = |metric| run.measure_design(subject, metric, period).unwrap_or(0);
    Interval {
        requests: read(Metric::Requests),
        errors: read(Metric::Errors),
        throughput: read(Metric::Throughput),
        mean_latency_us: read(Metric::MeanLatency),
        waiting: read(Metric::QueueLength),
    }
}

/// The interval with the most errors, or else the longest queues, or else the highest latency. Of
/// those with nearly the most errors it is the first, which is the closest to their cause.
fn worst(intervals: &[(u64, Interval)]) -> Option<u64> {
    let (index, worst) =
        intervals.iter().max_by_key(|(_, it)| (it.errors, it.waiting, it.mean_latency_us))?;
    let first = intervals.iter().find(|(_, it)| it.errors * 4 > worst.errors * 3);
    Some(first.map_or(*index, |(index, _)| *index))
}
