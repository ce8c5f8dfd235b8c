//! One number that a question reads from each of its runs.

use super::SECOND_US;
use super::measurements::{measure, name_of, subject_named};
use super::report::value_text;
use crate::design::{Design, Metric, Period, Subject, Unit};
use crate::diagram::duration_text;
use crate::measure::SAMPLE_US;
use crate::run::Run;
use crate::world::World;
use alloc::format;
use alloc::string::String;

/// The time that a gauge covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) enum Cover {
    Run,
    Between(u64, u64),
    WorstSecond,
    /// The worst value that the run so far has had at any time, counting from this time.
    WorstSince(u64),
}

/// It has names instead of IDs, so it also applies to a changed design.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Gauge {
    subject: String,
    metric: String,
    pub cover: Cover,
}

impl Gauge {
    pub fn new(design: &Design, subject: Subject, metric: Metric, cover: Cover) -> Gauge {
        Gauge { subject: name_of(design, subject), metric: metric.word().into(), cover }
    }

    pub fn metric(&self) -> Metric {
        Metric::named(&self.metric).unwrap_or(Metric::Requests)
    }

    pub fn is_of_whole(&self) -> bool {
        self.subject == super::measurements::WHOLE
    }

    pub fn is_higher_better(&self) -> bool {
        matches!(self.metric(), Metric::Availability | Metric::HitRatio | Metric::Throughput)
    }

    pub fn subject_in(&self, design: &Design) -> Option<Subject> {
        subject_named(design, &self.subject)
    }

    /// Its value with what has ended after the run's end, if that can add harm to it.
    pub fn read_after_end(&self, world: &World, (end_us, now_us): (u64, u64)) -> Option<u64> {
        use Metric::*;
        let is_latency = matches!(self.metric(), MeanLatency | P50 | P95 | P99 | P999);
        let is_failure =
            matches!(self.metric(), Errors | ErrorRate | Availability | Refused | Timeouts);
        let is_damage =
            matches!(self.metric(), StaleReads | DeadLetters | Oversold | LostUpdates | Incomplete);
        let period = match self.cover {
            _ if !(is_latency || is_failure || is_damage) => return None,
            Cover::Run | Cover::WorstSince(_) => Period::Run,
            Cover::Between(from_us, to_us) if to_us >= end_us => {
                Period::Between(from_us, now_us + SAMPLE_US)
            }
            _ => return None,
        };
        self.read_in(world, now_us, period)
    }

    pub fn read_in(&self, world: &World, now_us: u64, period: Period) -> Option<u64> {
        measure(world, now_us, self.subject_in(&*world.members.design()?)?, self.metric(), period)
    }

    /// Whether a value is worse than a limit.
    pub fn exceeds(&self, value: Option<u64>, limit: u64) -> bool {
        value.is_some_and(|it| if self.is_higher_better() { it < limit } else { it > limit })
    }

    pub fn read(&self, run: &Run) -> Option<u64> {
        let subject = self.subject_in(&*run.design()?)?;
        let read = |period| run.measure_design(subject, self.metric(), period);
        let ends = (1..=run.time_us() / SAMPLE_US).map(|sample| sample * SAMPLE_US);
        let values = ends.filter_map(|to_us| match self.cover {
            Cover::WorstSince(from_us) => read(Period::Between(from_us, to_us)),
            _ => read(Period::Between(to_us.saturating_sub(SECOND_US), to_us)),
        });
        match self.cover {
            Cover::Run => read(Period::Run),
            Cover::Between(from_us, to_us) => read(Period::Between(from_us, to_us)),
            _ if self.is_higher_better() => values.min(),
            _ => values.max(),
        }
    }

    pub fn text(&self, value: u64) -> String {
        value_text(self.metric(), value)
    }

    /// The subject of a sentence, such as "p99" or "the error rate of app".
    pub fn name(&self) -> String {
        let words = self.metric.replace('-', " ");
        let metric = match self.metric() {
            Metric::P50 | Metric::P95 | Metric::P99 | Metric::P999 | Metric::Availability
                if self.is_of_whole() =>
            {
                words
            }
            Metric::QueueLength | Metric::MaxQueueLength => format!("the {words}"),
            it if it.unit() == Unit::Count => format!("the number of {words}"),
            _ => format!("the {words}"),
        };
        if self.is_of_whole() { metric } else { format!("{metric} of {}", self.subject) }
    }

    /// The words that say when, with a space before them. The whole run needs none.
    pub fn when(&self) -> String {
        match self.cover {
            Cover::Run => String::new(),
            Cover::Between(0, to_us) => format!(" in the first {}", duration_text(to_us)),
            Cover::Between(from_us, to_us) => {
                format!(" from {} to {}", duration_text(from_us), duration_text(to_us))
            }
            _ => " at worst".into(),
        }
    }
}
