//! The measurements in a recording. Its last line has the samples, and its events have the values
//! that change between samples.

use super::recording::Recorded;
use crate::measure::{Measure, SAMPLE_US};
use crate::run::Measurements;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// The name of the number of requests among the totals.
pub(super) const REQUESTS: &str = "requests";

/// The values that change between samples, by name. A measure that has no value is left out.
pub(super) type Totals = BTreeMap<&'static str, u64>;

/// The times and values of each measure's samples, by name.
pub(super) type Series = BTreeMap<&'static str, Vec<(u64, u64)>>;

/// Whether a measure is among the totals.
pub(super) fn is_total(measure: Measure) -> bool {
    !measure.is_sampled() || measure == Measure::QueueDepth
}

impl Recorded {
    /// The measurements at the cursor, if the recording has any.
    pub fn measurements(&self) -> Option<Measurements> {
        let mut measurements = self.latest_measurements()?;
        for (name, samples) in &self.series {
            let due = samples.iter().take_while(|(time_us, _)| *time_us <= self.now_us);
            measurements.series.insert(name, due.copied().collect());
        }
        Some(measurements)
    }

    /// Like [`measurements`](Recorded::measurements), but without the series.
    pub fn latest_measurements(&self) -> Option<Measurements> {
        let totals = &self.snapshot.totals;
        let sample_us = self.now_us - self.now_us % SAMPLE_US;
        let value = |measure: Measure| {
            if is_total(measure) {
                return totals.get(measure.word()).copied();
            }
            let samples = self.series.get(measure.word())?;
            Some(samples[samples.binary_search_by_key(&sample_us, |(at_us, _)| *at_us).ok()?].1)
        };
        Some(Measurements {
            requests: *totals.get(REQUESTS)?,
            last: Measure::ALL.iter().map(|it| (it.word(), value(*it))).collect(),
            series: BTreeMap::new(),
        })
    }
}
