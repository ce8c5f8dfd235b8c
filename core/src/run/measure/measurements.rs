//! A run's measurements of load, as the command and the page report them.

use crate::diagram::duration_text;
use crate::measure::Measure;
use crate::run::Run;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The measurements at the cursor. Times and latencies are in microseconds.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[non_exhaustive]
pub struct Measurements {
    /// The number of new requests.
    pub requests: u64,
    /// Each measure's latest value.
    pub last: BTreeMap<&'static str, Option<u64>>,
    /// The times and values of each measure's samples.
    pub series: BTreeMap<&'static str, Vec<(u64, u64)>>,
}

impl Measurements {
    /// The measurements at the cursor. Returns `None` if the protocol measures nothing.
    pub fn of(run: &Run) -> Option<Measurements> {
        let (meter, now_us) = (run.world().members.meter()?, run.time_us());
        let sampled = Measure::ALL.iter().filter(|measure| measure.is_sampled());
        let series = sampled.map(|it| (it.word(), meter.series(*it, now_us))).collect();
        Some(Measurements { series, ..Measurements::latest(run)? })
    }

    /// Like [`of`](Measurements::of), but without the series.
    pub fn latest(run: &Run) -> Option<Measurements> {
        let (meter, now_us) = (run.world().members.meter()?, run.time_us());
        Some(Measurements {
            requests: meter.total(Measure::Load),
            last: Measure::ALL.iter().map(|it| (it.word(), meter.read(*it, now_us))).collect(),
            series: BTreeMap::new(),
        })
    }

    /// One line about the whole run.
    pub fn summary(&self) -> String {
        let last = |measure: Measure| self.last[measure.word()];
        let failed = last(Measure::OverallErrors).unwrap_or(0);
        let mut line = format!("requests: {} sent, {failed} failed", self.requests);
        let latencies = [
            ("mean", Measure::OverallMeanLatency),
            ("p50", Measure::OverallP50),
            ("p99", Measure::OverallP99),
        ];
        let known =
            latencies.map(|(name, it)| Some(format!("{name} {}", duration_text(last(it)?))));
        let known: Vec<String> = known.into_iter().flatten().collect();
        if !known.is_empty() {
            line += &format!("; latency: {}", known.join(", "));
        }
        line
    }
}
