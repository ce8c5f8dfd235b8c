//! Finds the span of time in which one client is furthest above its rate, without keeping every span.

use crate::kit::*;
use core::ops::RangeInclusive;

/// The requests that have arrived at a gateway since some time, and have passed.
#[derive(Clone, Copy, Debug)]
pub struct Passes {
    pub since_us: u64,
    pub count: u64,
}

impl Passes {
    /// How far the count is above what the rate allows, in millionths of a request.
    pub fn excess(self, per_second: u64, now_us: u64) -> u64 {
        secs(self.count).saturating_sub((now_us - self.since_us) * per_second)
    }

    /// Orders spans by their excess. Time alone does not change that order.
    fn rank(self, per_second: u64) -> u128 {
        u128::from(secs(self.count)) + u128::from(self.since_us) * u128::from(per_second)
    }
}

/// Spans that end now, ordered by their start. Each starts at the arrival of a request that passed.
#[derive(Clone, Default)]
pub struct Spans(Vec<Passes>);

impl Spans {
    /// Counts a request that passes now, and returns the span that is furthest above the rate.
    /// A request that waited for the counter counts only in spans that cover its whole wait.
    pub fn pass(&mut self, arrived_us: u64, per_second: u64) -> Passes {
        let place = self.0.partition_point(|span| span.since_us < arrived_us);
        let count = self.0.get(place).map_or_default(|later| later.count);
        if self.0.get(place).is_none_or(|later| later.since_us > arrived_us) {
            self.0.insert(place, Passes { since_us: arrived_us, count });
        }
        self.0[..=place].iter_mut().for_each(|span| span.count += 1);
        let worst = self.0[..=place].iter().max_by_key(|span| span.rank(per_second));
        *worst.unwrap_or(&self.0[place])
    }

    /// Drops the spans that can never be the worst. Two neighbours count the same requests from now
    /// on, unless one that has yet to pass arrived between their starts. `waits_us` covers the
    /// arrivals of all such requests. The first span after such an arrival stays too, because `pass`
    /// needs its count.
    pub fn prune(
        &mut self,
        per_second: u64,
        now_us: u64,
        waits_us: &[Option<RangeInclusive<u64>>],
    ) {
        let (mut kept, mut previous_us, mut can_merge) = (0, 0, false);
        for place in 0..self.0.len() {
            let span = self.0[place];
            let precedes = |wait: &RangeInclusive<u64>| {
                *wait.start() <= span.since_us && *wait.end() >= previous_us
            };
            let is_free = span.since_us < now_us && !waits_us.iter().flatten().any(precedes);
            if !(is_free && can_merge) {
                self.0[kept] = span;
                kept += 1;
            } else if span.rank(per_second) >= self.0[kept - 1].rank(per_second) {
                self.0[kept - 1] = span;
            }
            (previous_us, can_merge) = (span.since_us, is_free);
        }
        self.0.truncate(kept);
    }

    pub fn clear(&mut self) {
        self.0.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::Purpose;
    use crate::test_seeds::random_seeds;

    #[test]
    fn pruning_never_loses_the_worst_span_however_long_requests_wait() {
        const PER_SECOND: u64 = 1_000;
        for seed in random_seeds(0..20) {
            let mut rng = Rng::new(seed, Purpose::Generate, 0);
            let (mut pruned, mut all) = (Spans::default(), Spans::default());
            let (mut waiting, mut now_us) = (Vec::new(), 0);
            for _ in 0..300 {
                now_us += rng.between(0, 2) * 900;
                if rng.percent(3) {
                    waiting.push(now_us);
                }
                let is_late = !waiting.is_empty() && rng.percent(3);
                let arrived_us = if is_late { waiting.remove(0) } else { now_us };
                let [found, worst] = [&mut pruned, &mut all]
                    .map(|spans| spans.pass(arrived_us, PER_SECOND).rank(PER_SECOND));
                assert_eq!(found, worst, "seed {seed}");
                let waits_us: Vec<_> = waiting.iter().map(|&us| Some(us..=us)).collect();
                pruned.prune(PER_SECOND, now_us, &waits_us);
                assert!(pruned.0.len() <= 3 * waiting.len() + 2, "seed {seed}");
            }
        }
    }
}
