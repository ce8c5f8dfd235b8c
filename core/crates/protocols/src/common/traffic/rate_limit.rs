//! Rate limiters. Each holds the state for one client, and starts with its whole burst available.

use crate::kit::*;
use alloc::collections::VecDeque;

/// What one client may send: `quota: Quota = limit(10); burst(10)`. Only a token bucket allows
/// a rate of zero.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quota {
    pub per_second: u64,
    pub burst: u64,
}

pub const fn limit(default: u64) -> Parameter {
    let about = "How many requests per second each client may send in the long run.";
    count("limit", default, 1..=100_000, about).per_second().live()
}

pub const fn burst(default: u64) -> Parameter {
    let about = "How many requests a client may send at once: the size of its token bucket, or \
                 the number allowed in one window.";
    count("burst", default, 1..=10_000, about).live()
}

impl Setting for Quota {
    const PARAMETERS: usize = 2;
    fn read(values: &[(u64, u64)], _: &Setup) -> Self {
        Quota { per_second: values[0].0, burst: values[1].0 }
    }
}

impl Quota {
    /// The length of a window that allows `burst` requests at this rate.
    pub fn window_us(self) -> u64 {
        secs(self.burst).div_ceil(self.per_second)
    }
}

/// A limiter's answer to one request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Decision {
    Allowed { remaining: u64 },
    Refused { retry_after_us: u64 },
}

impl Decision {
    pub fn is_allowed(self) -> bool {
        matches!(self, Decision::Allowed { .. })
    }
}

/// Buckets count millionths of a token, so that a microsecond adds a whole number of them.
const TOKEN: u64 = 1_000_000;

/// A bucket of `burst` tokens that refills at `per_second`. It decides exactly as the generic cell
/// rate algorithm (GCRA) does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct TokenBucket {
    /// How far the bucket was from full at `refilled_us`.
    missing: u64,
    refilled_us: u64,
}

impl TokenBucket {
    /// Takes `cost` tokens if there are that many.
    pub fn take(&mut self, cost: u64, quota: Quota, now_us: u64) -> Decision {
        let needed = self.missing_at(quota, now_us) + cost * TOKEN;
        if needed > quota.burst * TOKEN {
            let retry_after_us = (needed - quota.burst * TOKEN).div_ceil(quota.per_second.max(1));
            return Decision::Refused { retry_after_us };
        }
        self.charge(cost, quota, now_us);
        Decision::Allowed { remaining: self.tokens(quota, now_us) }
    }

    /// Takes `cost` tokens even if that leaves the bucket in debt.
    pub fn charge(&mut self, cost: u64, quota: Quota, now_us: u64) {
        self.missing = self.missing_at(quota, now_us) + cost * TOKEN;
        self.refilled_us = self.refilled_us.max(now_us);
    }

    /// The whole tokens in the bucket.
    pub fn tokens(&self, quota: Quota, now_us: u64) -> u64 {
        quota.burst.saturating_sub(self.missing_at(quota, now_us).div_ceil(TOKEN))
    }

    fn missing_at(&self, quota: Quota, now_us: u64) -> u64 {
        let elapsed_us = now_us.saturating_sub(self.refilled_us);
        self.missing.saturating_sub(elapsed_us.saturating_mul(quota.per_second))
    }
}

/// A counter that starts again at every multiple of the window's length. Twice the burst can pass
/// around that moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct FixedWindow {
    ends_us: u64,
    count: u64,
}

impl FixedWindow {
    pub fn admit(&mut self, quota: Quota, now_us: u64) -> Decision {
        if self.remaining(quota, now_us) == 0 {
            return Decision::Refused { retry_after_us: self.ends_us - now_us };
        }
        if now_us >= self.ends_us {
            let ends_us = (now_us / quota.window_us() + 1) * quota.window_us();
            *self = FixedWindow { ends_us, count: 0 };
        }
        self.count += 1;
        Decision::Allowed { remaining: self.remaining(quota, now_us) }
    }

    pub fn remaining(&self, quota: Quota, now_us: u64) -> u64 {
        quota.burst.saturating_sub(if now_us < self.ends_us { self.count } else { 0 })
    }
}

/// A sliding window log: the times of the requests that passed within the last window.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct SlidingWindow(VecDeque<u64>);

impl SlidingWindow {
    pub fn admit(&mut self, quota: Quota, now_us: u64) -> Decision {
        self.0.drain(..self.expired(quota, now_us));
        if let Some(blocking) = self.0.len().checked_sub(quota.burst as usize) {
            let retry_after_us = self.0[blocking] + quota.window_us() - now_us;
            return Decision::Refused { retry_after_us };
        }
        // The log stays in order even if the clock goes back.
        self.0.push_back(now_us.max(self.0.back().copied().unwrap_or(0)));
        Decision::Allowed { remaining: self.remaining(quota, now_us) }
    }

    pub fn remaining(&self, quota: Quota, now_us: u64) -> u64 {
        quota.burst.saturating_sub((self.0.len() - self.expired(quota, now_us)) as u64)
    }

    fn expired(&self, quota: Quota, now_us: u64) -> usize {
        self.0.partition_point(|&passed_us| passed_us + quota.window_us() <= now_us)
    }
}

#[cfg(test)]
mod tests {
    use super::Decision::{Allowed, Refused};
    use super::*;

    const QUOTA: Quota = Quota { per_second: 1, burst: 5 };

    /// The values are those of redis-cell's test `it_rate_limits`.
    #[test]
    fn the_token_bucket_decides_as_redis_cell_does() {
        let mut bucket = TokenBucket::default();
        let mut take = |at_ms, cost| bucket.take(cost, QUOTA, ms(at_ms));
        assert!(!take(0, 6).is_allowed());
        for remaining in [4, 3, 2, 1, 0] {
            assert_eq!(take(0, 1), Allowed { remaining });
        }
        assert_eq!(take(0, 1), Refused { retry_after_us: secs(1) });
        for (at_ms, remaining) in [(3_000, 2), (3_100, 1), (4_000, 1), (8_000, 4), (9_500, 4)] {
            assert_eq!(take(at_ms, 1), Allowed { remaining }, "at {at_ms} ms");
        }
        assert_eq!(take(9_500, 2), Allowed { remaining: 2 });
        assert_eq!(take(9_500, 5), Refused { retry_after_us: secs(3) });
    }

    #[test]
    fn only_the_fixed_window_passes_two_bursts_around_its_edge() {
        let times_us = [[ms(4_900); 6], [ms(5_100); 6]].concat();
        let passed = |admit: &mut dyn FnMut(u64) -> Decision| {
            times_us.iter().filter(|&&now_us| admit(now_us).is_allowed()).count()
        };
        let (mut fixed, mut sliding) = (FixedWindow::default(), SlidingWindow::default());
        let mut bucket = TokenBucket::default();
        assert_eq!(passed(&mut |now_us| fixed.admit(QUOTA, now_us)), 10);
        assert_eq!(passed(&mut |now_us| sliding.admit(QUOTA, now_us)), 5);
        assert_eq!(passed(&mut |now_us| bucket.take(1, QUOTA, now_us)), 5);

        assert_eq!(fixed.admit(QUOTA, secs(6)), Refused { retry_after_us: secs(4) });
        assert_eq!(sliding.admit(QUOTA, secs(6)), Refused { retry_after_us: ms(3_900) });
        assert_eq!(sliding.admit(QUOTA, ms(9_900)), Allowed { remaining: 4 });
    }
}
