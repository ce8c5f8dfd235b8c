//! The plots of what users see: successful requests, latency and stale reads.

use crate::common::pictures::text::thousands;
use crate::common::traffic::picture::{NEW, rounded, samples};
use crate::kit::{Chip, Measure, Plot, String, Vec, secs};
use crate::system::survey::{Survey, has_fault};
use alloc::format;
use happens_before_sim::design::{Metric, Period, Subject};
use happens_before_sim::diagram::Band;
use happens_before_sim::measure::SAMPLE_US;

/// Only this many of the latest stretches with faults are hatched.
const BANDS_MAX: usize = 60;

pub fn plots(survey: &Survey) -> [Plot; 3] {
    let sampled = |measure| samples(survey.view.meter(), measure, survey.to_us);
    let successes = sampled(Measure::Goodput);
    let step_us = successes.get(1).map_or(0, |second| second.0 - successes[0].0);
    // Each value covers the time since the one before, so that thinning hides no stale read.
    let stale = successes.iter().filter_map(|&(to_us, _)| {
        let from_us = to_us.saturating_sub(step_us.max(secs(1)));
        let count = survey.readings.measure(
            Subject::Whole,
            Metric::StaleReads,
            Period::Between(from_us, to_us),
        )?;
        Some((to_us, secs(count).div_ceil(to_us - from_us) as i64))
    });
    let (stale, bands) = (stale.collect(), bands(survey));
    let plot = |title: &str, samples: Vec<(u64, i64)>, text: fn(u64) -> String| {
        let latest = samples.last().filter(|it| it.0 == survey.to_us);
        let label = Chip::settled(latest.map_or("–".into(), |it| text(it.1 as u64))).colour(NEW);
        let mut plot =
            Plot::new(title, "").series_with_gaps(label, samples, 2 * step_us.max(SAMPLE_US));
        plot.bands.clone_from(&bands);
        plot
    };
    let rate = |count| format!("{}/s", thousands(count));
    [
        plot("Successful requests", successes, rate),
        plot("Latency, p99", sampled(Measure::P99), rounded).of_durations(),
        plot("Stale reads", stale, rate),
    ]
}

/// The stretches of time in which there was any fault.
fn bands(survey: &Survey) -> Vec<Band> {
    let (mut bands, mut to_us) = (Vec::new(), None);
    for states in
        survey.faults.chunk_by(|a, b| has_fault(a) == has_fault(b)).rev().take(2 * BANDS_MAX)
    {
        bands.extend(
            has_fault(&states[0]).then(|| Band::new(states[0].since_us, to_us, Chip::faulty(""))),
        );
        to_us = Some(states[0].since_us);
    }
    bands.reverse();
    bands
}
