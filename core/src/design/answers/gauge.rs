//! One number that a question reads from each of its runs.

use super::SECOND_US;
use super::measurements::{name_of, subject_named};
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
        let counts_harm = matches!(
            self.metric(),
            Errors
                | ErrorRate
                | Availability
                | Refused
                | Timeouts
                | MeanLatency
                | P50
                | P95
                | P99
                | P999
                | StaleReads
                | DeadLetters
                | Oversold
                | LostUpdates
                | Incomplete
        );
        let period = match self.cover {
            _ if !counts_harm => return None,
            Cover::Run | Cover::WorstSince(_) => Period::Run,
            Cover::Between(from_us, to_us) if to_us >= end_us => {
                Period::Between(from_us, now_us + SAMPLE_US)
            }
            _ => return None,
        };
        let subject = self.subject_in(&*world.members.design()?)?;
        world.members.measure_design(world, now_us, (subject, self.metric()), period)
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
