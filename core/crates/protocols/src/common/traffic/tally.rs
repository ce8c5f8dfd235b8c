//! Counts of a protocol's own events over time, such as cache hits, for plots and fields.

use crate::kit::*;
use happens_before_sim::measure::SAMPLE_US;

/// A rate covers this many intervals, which is one second.
const INTERVALS: usize = (secs(1) / SAMPLE_US) as usize;
/// A series is downsampled to about this many samples.
const SAMPLES_MAX: usize = 300;

/// How often something has happened. It is sampled at the same times as the run's meter.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    /// The total at the start of each interval, up to that of the latest event.
    totals: Vec<u64>,
    total: u64,
}

impl Tally {
    pub fn add(&mut self, now_us: u64) {
        self.totals.resize(self.totals.len().max(interval(now_us) + 1), self.total);
        self.total += 1;
    }

    pub fn total(&self) -> u64 {
        self.total
    }

    /// The total at the latest sample up to this time.
    pub fn total_at(&self, time_us: u64) -> u64 {
        self.totals.get(interval(time_us)).copied().unwrap_or(self.total)
    }

    /// The count in the second before the latest sample up to this time.
    pub fn per_second(&self, time_us: u64) -> u64 {
        let intervals = interval(time_us).clamp(1, INTERVALS);
        let count = self.total_at(time_us) - self.total_at(time_us.saturating_sub(secs(1)));
        count * INTERVALS as u64 / intervals as u64
    }

    /// The rate in the second before the latest event.
    pub fn latest_per_second(&self) -> u64 {
        self.per_second(self.totals.len().saturating_sub(1) as u64 * SAMPLE_US)
    }

    /// The rate over time, for a line of a plot.
    pub fn rates(&self, now_us: u64) -> Vec<(u64, i64)> {
        series(now_us, |time_us| Some(self.per_second(time_us)))
    }

    pub fn heap_size(&self) -> usize {
        size_of_val(&*self.totals)
    }
}

fn interval(time_us: u64) -> usize {
    (time_us / SAMPLE_US) as usize
}

/// A value at each sample up to now, for a line of a plot.
pub fn series(now_us: u64, value: impl Fn(u64) -> Option<u64>) -> Vec<(u64, i64)> {
    let last = interval(now_us);
    let stride = last.div_ceil(SAMPLES_MAX).next_power_of_two();
    let samples = (1..last).step_by(stride).chain((last > 0).then_some(last));
    let times_us = samples.map(|sample| sample as u64 * SAMPLE_US);
    times_us.filter_map(|time_us| Some((time_us, value(time_us)? as i64))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rate_covers_the_last_second_and_falls_when_events_stop() {
        let mut tally = Tally::default();
        (0..200).for_each(|step| tally.add(ms(10) * step));
        let rates = [500, 2_000, 2_500, 3_000].map(|at_ms| tally.per_second(ms(at_ms)));
        assert_eq!(rates, [100, 100, 50, 0]);
    }
}
