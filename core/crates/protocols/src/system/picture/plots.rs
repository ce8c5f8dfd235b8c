//! The plots of what users see: successful requests, latency, and what becomes of their data.

use crate::common::pictures::text::thousands;
use crate::common::traffic::picture::{NEW, rounded, samples};
use crate::kit::{Chip, Measure, Plot, String, Vec, secs};
use crate::system::business::Damage;
use crate::system::survey::{Survey, has_fault};
use crate::system::watch::Total;
use alloc::format;
use happens_before_sim::design::{Metric, Period, Subject, Verb};
use happens_before_sim::diagram::Band;
use happens_before_sim::measure::SAMPLE_US;

/// Only this many of the latest stretches with faults are hatched.
const BANDS_MAX: usize = 60;

pub fn plots(survey: &Survey) -> [Plot; 3] {
    let sampled = |measure| samples(survey.view.meter(), measure, survey.to_us);
    let successes = sampled(Measure::Goodput);
    let step_us = successes.get(1).map_or_default(|second| second.0 - successes[0].0);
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
    let (stale, bands) = (Vec::from_iter(stale), bands(survey));
    let plot = |title: &str, samples: Vec<(u64, i64)>, text: fn(u64) -> String| {
        let latest = samples.last().filter(|it| it.0 == survey.to_us);
        let label = Chip::settled(latest.map_or("–".into(), |it| text(it.1 as u64))).colour(NEW);
        let mut plot =
            Plot::new(title, "").series_with_gaps(label, samples, 2 * step_us.max(SAMPLE_US));
        plot.bands.clone_from(&bands);
        plot
    };
    let rate = |count| format!("{}/s", thousands(count));
    let damage = survey.damage().map(|it| it.0);
    // While nothing is wrong, a shop shows how near it is to selling too much.
    let stock = (0..survey.design.tables.len()).find(|it| survey.is_used_for(*it, Verb::Take));
    let risk = stock.filter(|_| stale.iter().all(|it| it.1 == 0)).map(Damage::BeyondStock);
    let data = damage.or(risk).map(|shown| {
        let (books, (title, rule)) = (&survey.view.checker().books, heading(survey, shown));
        let times_us = (0..survey.to_us).step_by(step_us.max(SAMPLE_US) as usize);
        let sample = |us| (us, books.before(shown.total(), us) as i64);
        let mut plot =
            plot(&title, times_us.chain([survey.to_us]).map(sample).collect(), thousands);
        plot.series[0].label.is_wrong = damage.is_some();
        plot.rules.extend(rule);
        plot
    });
    [
        plot("Successful requests", successes, rate),
        plot("Latency, p99", sampled(Measure::P99), rounded).of_durations(),
        data.unwrap_or_else(|| plot("Stale reads", stale, rate)),
    ]
}

/// The title of a damage's plot, and the rule that its line should keep to.
fn heading(survey: &Survey, damage: Damage) -> (String, Option<(i64, String)>) {
    let of_table = |id: usize, what: &str| {
        let mut title = format!("{} {what}", survey.design.tables[id].name);
        title.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
        title
    };
    let rule = |count: u64, what| Some((count as i64, format!("{} {what}", thousands(count))));
    match damage {
        Damage::BeyondStock(id) => (of_table(id, "sold"), rule(survey.supply(id), "to sell")),
        Damage::Oversold(id) => (of_table(id, "oversold"), None),
        Damage::Undercounted(id) => {
            (of_table(id, "counted"), rule(survey.total(Total::Added(id)), "added"))
        }
        Damage::LostUpdates(_) => ("Lost updates".into(), None),
        Damage::LostWrites => ("Lost writes".into(), None),
        Damage::LostMessages => ("Dropped messages".into(), None),
        Damage::Repeats => ("Repeated effects".into(), None),
        Damage::HalfDone => ("Half-done requests".into(), None),
    }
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
