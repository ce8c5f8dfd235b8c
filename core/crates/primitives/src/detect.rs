//! Failure detectors as plain data types. They decide when a process has been silent for too long.
//! The caller reports each heartbeat, with the time in microseconds from one monotonic clock.
//!
//! No detector can distinguish a crashed process from a slow one or from lost messages, so each
//! trades false suspicions against detection time (Chandra and Toueg 1996). [`Timeout`] suspects a
//! process after a fixed time. [`PhiAccrual`] adapts to the intervals between earlier heartbeats
//! (Hayashibara, Défago, Yared and Katayama, "The φ Accrual Failure Detector", 2004).
//!
//! ```
//! # use happens_before_primitives as happens_before;
//! use happens_before::detect::{PhiAccrual, Timeout};
//!
//! let mut fixed = Timeout::new(300_000);
//! fixed.heard(1_000_000);
//! assert!(!fixed.suspects(1_300_000) && fixed.suspects(1_300_001));
//!
//! let mut phi = PhiAccrual::new(10, 5_000);
//! for beat in 0..20 {
//!     phi.heard(beat * 100_000);
//! }
//! // 10 ms late is two standard deviations, which happens once in 44 heartbeats.
//! assert_eq!(phi.milli_phi(1_900_000 + 110_000), 1_643);
//! // A silence of twice the usual interval is extremely unlikely.
//! assert!(phi.milli_phi(1_900_000 + 200_000) > 8_000);
//! ```
//!
//! All arithmetic uses integers, so native code and WebAssembly give identical results. φ is
//! computed in thousandths, by interpolating in a table of the normal distribution's tail, and is
//! within 0.015 of the exact value.
//!
//! Use [`PhiAccrual`] where latency changes over time, or where several users of one detector need
//! different thresholds. φ is 0 until it has seen two intervals, so use a [`Timeout`] at first.

use alloc::collections::VecDeque;

/// A failure detector with a fixed timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Timeout {
    timeout_us: u64,
    last_us: Option<u64>,
}

impl Timeout {
    /// A detector that suspects the process after more than `timeout_us` without a heartbeat.
    pub const fn new(timeout_us: u64) -> Timeout {
        Timeout { timeout_us, last_us: None }
    }

    /// Records a heartbeat.
    pub fn heard(&mut self, now_us: u64) {
        self.last_us = Some(now_us);
    }

    /// The microseconds since the last heartbeat, or `None` if there has not been one.
    pub fn silence_us(&self, now_us: u64) -> Option<u64> {
        Some(now_us.saturating_sub(self.last_us?))
    }

    /// Whether the timeout has expired. Always false before the first heartbeat.
    pub fn suspects(&self, now_us: u64) -> bool {
        self.silence_us(now_us).is_some_and(|silence_us| silence_us > self.timeout_us)
    }
}

/// The φ accrual failure detector. φ is −log₁₀ of the probability that a heartbeat arrives later
/// than now, estimated from earlier intervals. If the intervals are normally distributed, a
/// threshold of 1 is wrong once in 10 times, and a threshold of 8 once in 10^8 (§4.2 of the paper).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PhiAccrual {
    window: VecDeque<u64>,
    most: u32,
    floor_us: u64,
    last_us: Option<u64>,
}

/// -1000 log10 of the probability that a normal value lies more than z deviations above the
/// mean, for z from -3 to 12 in steps of 1/4.
const TAIL: [u32; 61] = [
    1, 1, 3, 5, 10, 18, 30, 48, 75, 112, 160, 223, 301, 397, 511, 645, 800, 976, 1175, 1397, 1643,
    1913, 2207, 2526, 2870, 3239, 3633, 4053, 4499, 4971, 5469, 5993, 6543, 7119, 7721, 8350, 9006,
    9688, 10396, 11131, 11893, 12681, 13496, 14338, 15206, 16101, 17023, 17972, 18947, 19950,
    20979, 22035, 23118, 24228, 25365, 26528, 27719, 28936, 30181, 31452, 32750,
];

/// Intervals are capped at this value, which is about twelve days.
const INTERVAL_MAX_US: u64 = 1 << 40;

/// The table has `STEPS` entries per standard deviation, and each step is interpolated in `PARTS`
/// parts.
const STEPS: i64 = 4;
const PARTS: i64 = 256;

impl PhiAccrual {
    /// A detector that remembers the last `window` intervals. `floor_us` is the minimum standard
    /// deviation. Without it, a process with perfectly regular heartbeats would be suspected as
    /// soon as one was slightly late.
    pub fn new(window: u32, floor_us: u64) -> PhiAccrual {
        let (most, floor_us) = (window.max(1), floor_us.max(1));
        PhiAccrual { window: VecDeque::new(), most, floor_us, last_us: None }
    }

    /// Records a heartbeat.
    pub fn heard(&mut self, now_us: u64) {
        if let Some(last_us) = self.last_us {
            if self.window.len() as u64 >= u64::from(self.most) {
                self.window.pop_front();
            }
            self.window.push_back(now_us.saturating_sub(last_us).min(INTERVAL_MAX_US));
        }
        self.last_us = Some(now_us);
    }

    /// Records the first heartbeat after the process has restarted. The downtime is not recorded as
    /// an interval, because it does not predict when the next heartbeat will arrive.
    pub fn heard_anew(&mut self, now_us: u64) {
        self.last_us = Some(now_us);
    }

    /// The number of intervals in the window.
    pub fn samples(&self) -> u32 {
        self.window.len() as u32
    }

    /// The mean and standard deviation of the intervals in microseconds, or `None` if there are
    /// fewer than two.
    pub fn intervals_us(&self) -> Option<(u64, u64)> {
        let count = self.window.len() as u128;
        if count < 2 {
            return None;
        }
        let sum: u128 = self.window.iter().map(|&us| u128::from(us)).sum();
        let squares: u128 = self.window.iter().map(|&us| u128::from(us) * u128::from(us)).sum();
        // Var = E[x²] - E[x]², over the common denominator count².
        let variance = (squares * count - sum * sum) / (count * count);
        Some(((sum / count) as u64, (variance.isqrt() as u64).max(self.floor_us)))
    }

    /// φ in thousandths, up to 32,750. It is 0 until two intervals have been recorded.
    pub fn milli_phi(&self, now_us: u64) -> u32 {
        let (Some(last_us), Some((mean_us, deviation_us))) = (self.last_us, self.intervals_us())
        else {
            return 0;
        };
        let late_us = i128::from(now_us.saturating_sub(last_us)) - i128::from(mean_us);
        let scaled = late_us * i128::from(STEPS * PARTS) / i128::from(deviation_us);
        // Shift the position so that 0 is the table's first entry, z = -3.
        let position = scaled + i128::from(3 * STEPS * PARTS);
        let last = TAIL.len() as i128 - 1;
        let step = position.div_euclid(i128::from(PARTS));
        if step < 0 {
            return 0;
        }
        if step >= last {
            return TAIL[TAIL.len() - 1];
        }
        let (low, high) = (TAIL[step as usize], TAIL[step as usize + 1]);
        let part = position.rem_euclid(i128::from(PARTS)) as u32;
        low + (high - low) * part / PARTS as u32
    }

    /// Whether φ exceeds a threshold, in thousandths.
    pub fn suspects(&self, now_us: u64, threshold: u32) -> bool {
        self.milli_phi(now_us) > threshold
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{Purpose, between, draw};
    use crate::test_seeds::random_seeds;
    use alloc::vec::Vec;

    fn random(seed: u64, k: u64, low: u64, high: u64) -> u64 {
        between(draw(seed, Purpose::Generate, &[400, k]), low, high)
    }

    fn after(intervals: &[u64], window: u32) -> (PhiAccrual, u64) {
        let mut phi = PhiAccrual::new(window, 1);
        let mut now_us = 0;
        phi.heard(now_us);
        for us in intervals {
            now_us += us;
            phi.heard(now_us);
        }
        (phi, now_us)
    }

    #[test]
    fn mean_and_deviation_cover_only_the_window() {
        for seed in random_seeds(0..200) {
            let count = random(seed, 0, 2, 40) as usize;
            let intervals: Vec<u64> =
                (0..count as u64).map(|k| random(seed, k + 1, 1_000, 2_000_000)).collect();
            let window = random(seed, 99, 2, 20) as usize;
            let (phi, _) = after(&intervals, window as u32);
            let last = &intervals[count.saturating_sub(window)..];
            let mean = last.iter().sum::<u64>() as f64 / last.len() as f64;
            let squares: f64 = last.iter().map(|&us| (us as f64 - mean) * (us as f64 - mean)).sum();
            let deviation = libm::sqrt(squares / last.len() as f64);
            let (own_mean, own_deviation) = phi.intervals_us().expect("two or more");
            assert!((own_mean as f64 - mean).abs() <= 1.0, "seed {seed}");
            assert!((own_deviation as f64 - deviation).abs() <= 2.0, "seed {seed}");
        }
    }

    #[test]
    fn phi_grows_with_silence_and_matches_the_normal_tail() {
        for seed in random_seeds(0..100) {
            let intervals: Vec<u64> = (0..30).map(|k| random(seed, k, 80_000, 120_000)).collect();
            let (phi, last_us) = after(&intervals, 30);
            let (mean, deviation) = phi.intervals_us().expect("thirty");
            let mut before = 0;
            for k in 0..200u64 {
                let silence_us = k * 1_500;
                let now = phi.milli_phi(last_us + silence_us);
                assert!(now >= before, "seed {seed}: it never shrinks");
                before = now;
                let z = (silence_us as f64 - mean as f64) / deviation as f64;
                if (-2.5..8.0).contains(&z) {
                    let tail = 0.5 * libm::erfc(z / libm::sqrt(2.0));
                    let exact = -1_000.0 * libm::log10(tail);
                    assert!((f64::from(now) - exact).abs() < 15.0, "z = {z}: {now}, {exact}");
                }
            }
        }
    }

    #[test]
    fn a_fixed_timeout_suspects_only_after_it_expires() {
        for seed in random_seeds(0..100) {
            let (timeout, last) = (random(seed, 0, 1, 1_000_000), random(seed, 1, 0, 1_000_000));
            let mut detector = Timeout::new(timeout);
            assert!(!detector.suspects(u64::MAX), "nobody is suspected who was never heard");
            detector.heard(last);
            let silence = random(seed, 2, 0, 2_000_000);
            assert_eq!(detector.suspects(last + silence), silence > timeout);
        }
    }

    #[test]
    fn extreme_times_do_not_overflow() {
        let mut phi = PhiAccrual::new(3, 1);
        for at in [0, u64::MAX, 0, u64::MAX, u64::MAX] {
            phi.heard(at);
            phi.milli_phi(u64::MAX);
            phi.milli_phi(0);
        }
    }
}
