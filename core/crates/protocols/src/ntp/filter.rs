//! The clock filter (RFC 5905, section 10). It keeps the last eight samples from a source and
//! prefers the one with the lowest delay, since an offset's error is at most half the delay.
//! Because clocks drift apart, a sample's error bound grows with its age.

use super::strata::Root;
use alloc::vec::Vec;

/// How many samples are kept for each source.
pub const STAGES: usize = 8;

/// How fast two clocks are assumed to drift apart, in µs per second. RFC 5905 assumes 15 (PHI)
/// for a clock whose frequency is disciplined. Ours is not, so this is a plain quartz's tolerance.
const TOLERANCE_PPM: u64 = 100;

/// The dispersion of a sample of this age, in µs. As in RFC 5905, it grows once a second.
pub(super) fn dispersion_us(age_us: u64) -> i64 {
    (age_us / 1_000_000 * TOLERANCE_PPM) as i64
}

/// The result of one exchange with a source.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sample {
    /// The poll's number.
    pub number: u64,
    /// How far the source's wall clock is ahead of this node's *monotonic* clock, in µs. Using the
    /// monotonic clock keeps the sample valid when the local wall clock is adjusted.
    pub ahead_us: i64,
    /// The round-trip delay, in µs.
    pub delay_us: i64,
}

impl Sample {
    /// The maximum error of the offset, in µs.
    pub fn error_us(&self) -> i64 {
        (self.delay_us + 1).div_euclid(2)
    }

    /// The interval that contains the true value of `ahead_us`.
    pub fn span(&self) -> (i64, i64) {
        (self.ahead_us - self.error_us(), self.ahead_us + self.error_us())
    }
}

/// The last samples of a source, the oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Filter {
    samples: Vec<Sample>,
    /// When each sample was taken, by the monotonic clock, µs.
    taken_us: Vec<u64>,
    /// What each sample's reply said about its sender's clock.
    roots: Vec<Root>,
    /// The time up to which the samples have aged.
    now_us: u64,
}

impl Filter {
    /// Adds a sample from a server whose own clock has the error bound `root`. Drops the oldest
    /// sample if the filter is full.
    pub fn add(&mut self, sample: Sample, root: Root) {
        if self.samples.len() == STAGES {
            self.remove_oldest();
        }
        self.samples.push(sample);
        self.taken_us.push(self.now_us);
        self.roots.push(root);
    }

    fn remove_oldest(&mut self) {
        self.samples.remove(0);
        self.taken_us.remove(0);
        self.roots.remove(0);
    }

    /// The root delay and dispersion that a clock would have if it were set from this sample now.
    pub(super) fn root_after(&self, sample: &Sample) -> Option<Root> {
        let index = self.samples.iter().rposition(|it| it == sample)?;
        let (root, age_us) = (self.roots[index], self.now_us - self.taken_us[index]);
        Some(Root {
            delay_us: root.delay_us + sample.delay_us,
            dispersion_us: root.dispersion_us + dispersion_us(age_us),
        })
    }

    /// Ages the samples up to this reading of the monotonic clock.
    pub(super) fn age(&mut self, now_us: u64) {
        self.now_us = now_us;
    }

    /// Drops the samples that are more than eight polls older than poll `number`.
    pub(super) fn expire(&mut self, number: u64) {
        while self.samples.first().is_some_and(|oldest| oldest.number + (STAGES as u64) < number) {
            self.remove_oldest();
        }
    }

    /// Each sample with its dispersion plus its sender's root distance in µs, the newest first.
    pub(super) fn aged(&self) -> impl Iterator<Item = (Sample, i64)> {
        let dispersions = (self.taken_us.iter().zip(&self.roots))
            .map(|(taken_us, root)| dispersion_us(self.now_us - taken_us) + root.distance_us());
        self.samples.iter().copied().zip(dispersions).rev()
    }

    /// The same as [`best`](Self::best), with its dispersion in µs.
    pub(super) fn best_aged(&self) -> Option<(Sample, i64)> {
        self.aged().min_by_key(|(sample, dispersion_us)| sample.delay_us + 2 * dispersion_us)
    }

    /// The sample with the smallest error bound: half its delay plus its dispersion. The newest
    /// wins a tie.
    pub fn best(&self) -> Option<Sample> {
        self.best_aged().map(|(sample, _)| sample)
    }

    /// The most recent sample.
    pub fn newest(&self) -> Option<Sample> {
        self.samples.last().copied()
    }

    /// All samples, oldest first.
    pub fn samples(&self) -> &[Sample] {
        &self.samples
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_best_sample_has_the_lowest_delay_of_the_last_eight() {
        let mut filter = Filter::default();
        assert_eq!((filter.best(), filter.newest()), (None, None));
        let delays = [40, 30, 30, 90, 80, 70, 60, 50, 45, 99];
        let best: Vec<u64> = (1..)
            .zip(delays)
            .map(|(number, delay_us)| {
                filter.add(Sample { number, ahead_us: 0, delay_us }, Root::default());
                filter.best().map_or_default(|sample| sample.number)
            })
            .collect();
        assert_eq!(best, [1, 2, 3, 3, 3, 3, 3, 3, 3, 3]);
        assert_eq!((filter.samples().len(), filter.newest().map(|s| s.number)), (8, Some(10)));
        filter.add(Sample { number: 11, ahead_us: 0, delay_us: 46 }, Root::default());
        assert_eq!(filter.best().map(|sample| sample.number), Some(9), "3 is too old");
    }

    #[test]
    fn samples_age_and_expire() {
        let mut filter = Filter::default();
        filter.add(Sample { number: 1, ahead_us: 0, delay_us: 2_000 }, Root::default());
        filter.age(4_000_000);
        filter.add(Sample { number: 2, ahead_us: 0, delay_us: 3_000 }, Root::default());
        assert_eq!(filter.best_aged().map(|(best, us)| (best.number, us)), Some((1, 400)));
        filter.age(64_000_000);
        filter.add(Sample { number: 3, ahead_us: 0, delay_us: 9_000 }, Root::default());
        assert_eq!(filter.best().map(|best| best.number), Some(3));
        filter.expire(10);
        assert_eq!(filter.samples().len(), 2);
        filter.expire(12);
        assert_eq!(filter.best(), None);
    }

    #[test]
    fn an_error_is_half_the_delay_rounded_up() {
        let sample = Sample { number: 1, ahead_us: -100, delay_us: 41 };
        assert_eq!((sample.error_us(), sample.span()), (21, (-121, -79)));
    }
}
