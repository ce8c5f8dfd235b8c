//! A circuit breaker with a sliding window of calls, after resilience4j.

use alloc::collections::VecDeque;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Thresholds {
    /// How many of the latest calls count.
    pub window: usize,
    /// With fewer calls than this in the window, a breaker keeps its phase. A full window is
    /// always enough.
    pub minimum: usize,
    pub failure_percent: usize,
    /// A call that takes longer counts as failed.
    pub slow_us: u64,
    pub open_us: u64,
    /// How many calls a half-open breaker permits, and the size of its window. With 0 it closes
    /// without probing. This must not change while the breaker is half-open.
    pub probes: usize,
    /// Whether a half-open breaker refuses calls beyond those.
    pub limits_probes: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    #[default]
    Closed,
    Open,
    HalfOpen,
}

impl Phase {
    pub const fn word(self) -> &'static str {
        ["closed", "open", "half-open"][self as usize]
    }
}

#[derive(Clone, Debug, Default)]
pub struct Breaker {
    phase: Phase,
    since_us: u64,
    /// The calls permitted in this phase.
    permitted: usize,
    /// Whether each of the latest calls failed. An open breaker keeps those that opened it.
    window: VecDeque<bool>,
}

impl Breaker {
    /// Asks to make a call. An open breaker becomes half-open on the first call after its wait.
    pub fn acquire(&mut self, thresholds: &Thresholds, now_us: u64) -> bool {
        if self.phase == Phase::Open && now_us >= self.since_us + thresholds.open_us {
            self.enter(
                if thresholds.probes == 0 { Phase::Closed } else { Phase::HalfOpen },
                now_us,
            );
        }
        let is_permitted = match self.phase {
            Phase::Closed => true,
            Phase::Open => false,
            Phase::HalfOpen => self.permitted < thresholds.probes || !thresholds.limits_probes,
        };
        self.permitted += usize::from(is_permitted);
        is_permitted
    }

    /// Counts a call's result in the present phase, whichever phase permitted the call.
    pub fn record(&mut self, failed: bool, thresholds: &Thresholds, now_us: u64) {
        let size = match self.phase {
            Phase::Closed => thresholds.window,
            Phase::Open => return,
            Phase::HalfOpen => thresholds.probes,
        };
        let needed = thresholds.minimum.min(size);
        self.window.push_back(failed);
        self.window.drain(..self.window.len().saturating_sub(size));
        let (failures, calls) = self.failures_of_calls();
        if calls >= needed && failures * 100 >= calls * thresholds.failure_percent {
            self.enter(Phase::Open, now_us);
        } else if calls >= needed && self.phase == Phase::HalfOpen {
            self.enter(Phase::Closed, now_us);
        }
    }

    fn enter(&mut self, phase: Phase, now_us: u64) {
        (self.phase, self.since_us, self.permitted) = (phase, now_us, 0);
        if phase != Phase::Open {
            self.window.clear();
        }
    }

    pub fn phase(&self) -> Phase {
        self.phase
    }

    /// When it entered its phase.
    pub fn since_us(&self) -> u64 {
        self.since_us
    }

    /// How many calls it has let through in this phase.
    pub fn permitted(&self) -> usize {
        self.permitted
    }

    /// Whether each call in the window failed, the oldest first.
    pub fn results(&self) -> impl Iterator<Item = bool> {
        self.window.iter().copied()
    }

    /// How many calls in the window failed, and how many there are.
    pub fn failures_of_calls(&self) -> (usize, usize) {
        (self.window.iter().filter(|failed| **failed).count(), self.window.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const THRESHOLDS: Thresholds = Thresholds {
        window: 5,
        minimum: 5,
        failure_percent: 50,
        slow_us: u64::MAX,
        open_us: 60,
        probes: 2,
        limits_probes: true,
    };

    fn call(breaker: &mut Breaker, failed: bool, now_us: u64) -> Phase {
        assert!(breaker.acquire(&THRESHOLDS, now_us));
        breaker.record(failed, &THRESHOLDS, now_us);
        breaker.phase()
    }

    fn opened() -> Breaker {
        let mut breaker = Breaker::default();
        for failed in [true, true, true, false] {
            assert_eq!(call(&mut breaker, failed, 0), Phase::Closed);
        }
        assert_eq!(call(&mut breaker, false, 0), Phase::Open);
        breaker
    }

    #[test]
    fn the_fifth_call_opens_it_at_60_percent_as_in_resilience4j() {
        assert_eq!(opened().failures_of_calls(), (3, 5));
    }

    #[test]
    fn old_failures_slide_out_of_the_window() {
        let mut breaker = Breaker::default();
        for failed in [true, true, false, false, false].repeat(3) {
            assert_eq!(call(&mut breaker, failed, 0), Phase::Closed);
        }
    }

    #[test]
    fn the_probes_decide_after_the_wait() {
        let mut breaker = opened();
        assert!(!breaker.acquire(&THRESHOLDS, 59));
        assert_eq!(call(&mut breaker, true, 60), Phase::HalfOpen);
        assert_eq!(call(&mut breaker, false, 61), Phase::Open);
        assert_eq!([(); 3].map(|()| breaker.acquire(&THRESHOLDS, 121)), [true, true, false]);
        (0..2).for_each(|_| breaker.record(false, &THRESHOLDS, 123));
        assert_eq!(breaker.phase(), Phase::Closed);
    }

    #[test]
    fn a_half_open_breaker_decides_after_the_minimum_of_calls() {
        let thresholds = Thresholds { minimum: 2, probes: 10, ..THRESHOLDS };
        for (failed, phase) in [(false, Phase::Closed), (true, Phase::Open)] {
            let mut breaker = opened();
            assert_eq!([(); 3].map(|()| breaker.acquire(&thresholds, 60)), [true; 3]);
            breaker.record(failed, &thresholds, 61);
            assert_eq!(breaker.phase(), Phase::HalfOpen);
            breaker.record(failed, &thresholds, 62);
            assert_eq!(breaker.phase(), phase);
        }
    }

    #[test]
    fn a_late_result_counts_as_a_probe_and_does_not_prolong_the_wait() {
        let mut breaker = opened();
        breaker.record(true, &THRESHOLDS, 30);
        assert_eq!(call(&mut breaker, false, 60), Phase::HalfOpen);
        breaker.record(true, &THRESHOLDS, 61);
        assert_eq!(breaker.phase(), Phase::Open);
    }
}
