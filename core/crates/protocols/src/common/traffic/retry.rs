//! When to try again: exponential backoff with jitter, and a retry budget.

use crate::kit::*;

choices! {
    /// The variants that Brooker compares in "Exponential Backoff and Jitter".
    pub enum Jitter {
        Full = "full",
        Equal = "equal",
        Decorrelated = "decorrelated",
        None = "none",
    }
}

/// The pauses between attempts: `backoff: Backoff = backoff(ms(50)); backoff_cap(); jitter()`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Backoff {
    pub base_us: u64,
    pub cap_us: u64,
    pub jitter: Jitter,
}

pub const fn backoff(default_us: u64) -> Parameter {
    let about = "The base of the pause before a retry. Each failure doubles it, including the \
                 first. With 0s, retries follow at once.";
    duration("backoff", default_us, 0..=secs(60), Scale::MaxLatencies(1), about).live()
}

pub const fn backoff_cap() -> Parameter {
    let about = "The longest pause before a retry.";
    duration("backoff-cap", secs(2), 0..=secs(600), Scale::Fixed, about).live()
}

pub const fn jitter() -> Parameter {
    let about = "Which part of a pause is random: all of it, half of it, anything from the base to \
                 three times the previous pause, or nothing.";
    choice("jitter", Jitter::TABLE, about).live()
}

impl Setting for Backoff {
    const PARAMETERS: usize = 3;
    fn read(values: &[(u64, u64)], setup: &Setup) -> Self {
        let jitter = Jitter::read(&values[2..], setup);
        Backoff { base_us: values[0].0, cap_us: values[1].0, jitter }
    }
}

impl Backoff {
    pub const NONE: Backoff = Backoff { base_us: 0, cap_us: 0, jitter: Jitter::None };

    /// The backoff after `failures` consecutive failures. `previous_us` is the last backoff, or 0.
    pub fn pause_us<P: Process>(self, failures: u32, previous_us: u64, cx: &mut Context<P>) -> u64 {
        let ceiling_us = (self.base_us << failures.min(32)).min(self.cap_us);
        match self.jitter {
            Jitter::None => ceiling_us,
            Jitter::Full => cx.random(0, ceiling_us),
            Jitter::Equal => cx.random(ceiling_us / 2, ceiling_us),
            Jitter::Decorrelated => {
                cx.random(self.base_us, 3 * previous_us.max(self.base_us)).min(self.cap_us)
            }
        }
    }
}

/// gRPC's retry throttling with the values of its example: there are 10 tokens, a failure takes
/// one, a success returns a tenth of one, and retries need more than half of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Budget {
    missing_tenths: u8,
}

impl Budget {
    pub fn record(&mut self, is_success: bool) {
        let missing = self.missing_tenths;
        self.missing_tenths =
            if is_success { missing.saturating_sub(1) } else { (missing + 10).min(100) };
    }

    pub fn allows_retry(self) -> bool {
        self.missing_tenths < 50
    }

    /// The whole tokens that are left.
    pub fn tokens(self) -> u8 {
        (100 - self.missing_tenths) / 10
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_budget_throttles_at_five_tokens_as_in_grpc() {
        let mut budget = Budget::default();
        (0..4).for_each(|_| budget.record(false));
        assert!(budget.allows_retry());
        budget.record(false);
        assert_eq!((budget.tokens(), budget.allows_retry()), (5, false));
        (0..100).for_each(|_| budget.record(false));
        (0..50).for_each(|_| budget.record(true));
        assert_eq!((budget.tokens(), budget.allows_retry()), (5, false));
        budget.record(true);
        assert!(budget.allows_retry());
        (0..100).for_each(|_| budget.record(true));
        assert_eq!(budget.tokens(), 10);
    }
}
