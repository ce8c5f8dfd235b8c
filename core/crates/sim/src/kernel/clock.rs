//! A node's clocks, as functions of virtual time. The monotonic clock is piecewise linear and never
//! goes back. The wall clock is the monotonic clock plus a correction. All arithmetic uses
//! integers.

/// A node's monotonic clock, which can drift and be suspended.
///
/// Since its last change it reads
/// `base_local_us + floor((t - base_global_us) * (10^6 + ppm) / 10^6)` at virtual time `t`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Clock {
    base_global_us: u64,
    base_local_us: u64,
    ppm: i32,
    stopped: bool,
}

const MILLION: u64 = 1_000_000;

impl Clock {
    /// A clock that starts at zero and does not drift.
    pub const fn new() -> Clock {
        Clock { base_global_us: 0, base_local_us: 0, ppm: 0, stopped: false }
    }

    fn rate(&self) -> u64 {
        (1_000_000 + i64::from(self.ppm)) as u64
    }

    /// The clock's reading at virtual time `global_us`.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn local_us(&self, global_us: u64) -> u64 {
        if self.stopped {
            return self.base_local_us;
        }
        let elapsed_us = global_us - self.base_global_us;
        if self.ppm == 0 {
            return self.base_local_us + elapsed_us;
        }
        // Whole seconds are scaled separately, so that no product overflows 64 bits.
        let (seconds, rest) = (elapsed_us / MILLION, elapsed_us % MILLION);
        self.base_local_us + seconds * self.rate() + rest * self.rate() / MILLION
    }

    /// The first virtual time at which the clock reads at least `deadline_us`, or `u64::MAX` while
    /// it is stopped.
    pub fn due_us(&self, deadline_us: u64) -> u64 {
        if self.stopped {
            return u64::MAX;
        }
        let ahead_us = deadline_us.saturating_sub(self.base_local_us);
        if self.ppm == 0 {
            return self.base_global_us.saturating_add(ahead_us);
        }
        let (seconds, rest) = (ahead_us / self.rate(), ahead_us % self.rate());
        let seconds_us = seconds.saturating_mul(MILLION);
        let rest_us = (rest * MILLION).div_ceil(self.rate());
        self.base_global_us.saturating_add(seconds_us).saturating_add(rest_us)
    }

    /// Makes the clock run `ppm` parts per million fast from `global_us` on, or slow if `ppm` is
    /// negative.
    pub fn drift(&mut self, global_us: u64, ppm: i32) {
        self.base_local_us = self.local_us(global_us);
        self.base_global_us = global_us;
        self.ppm = ppm.clamp(-900_000, 9_000_000);
    }

    /// Stops the clock, as when the machine is suspended.
    pub fn stop(&mut self, global_us: u64) {
        self.base_local_us = self.local_us(global_us);
        self.stopped = true;
    }

    /// Restarts the clock from the reading at which it stopped.
    pub fn resume(&mut self, global_us: u64) {
        self.base_global_us = global_us;
        self.stopped = false;
    }

    /// The drift in parts per million. It is negative if the clock is slow.
    pub fn ppm(&self) -> i32 {
        self.ppm
    }

    /// Whether the clock is stopped.
    pub fn is_stopped(&self) -> bool {
        self.stopped
    }
}

impl Default for Clock {
    fn default() -> Clock {
        Clock::new()
    }
}

/// A wall clock's reading when virtual time begins. It is ten o'clock, so that the clock can be set
/// back.
pub const WALL_START_US: u64 = 36_000_000_000;

/// A node's wall clock: its monotonic clock plus a correction. A step changes the correction at
/// once. A slew changes it gradually, at a small extra rate, as `adjtime` does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct WallClock {
    /// The sum of all steps and earlier slews.
    offset_us: i64,
    /// The size of the current slew, which began when the monotonic clock read `since_us`.
    slew_us: i64,
    since_us: u64,
    ppm: u32,
}

impl WallClock {
    /// How much of the current slew is done when the monotonic clock reads `local_us`.
    fn slewed_us(&self, local_us: u64) -> i64 {
        if self.slew_us == 0 {
            return 0;
        }
        let elapsed_us = local_us.saturating_sub(self.since_us);
        let (seconds, rest) = (elapsed_us / MILLION, elapsed_us % MILLION);
        let ppm = u64::from(self.ppm);
        let done_us = seconds.saturating_mul(ppm).saturating_add(rest * ppm / MILLION);
        let done_us = done_us.min(self.slew_us.unsigned_abs()) as i64;
        if self.slew_us < 0 { -done_us } else { done_us }
    }

    /// The wall clock's reading when the monotonic clock reads `local_us`. It is never below zero.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn read_us(&self, local_us: u64) -> u64 {
        if self.offset_us | self.slew_us == 0 {
            return local_us + WALL_START_US;
        }
        (local_us + WALL_START_US).saturating_add_signed(self.moved_us(local_us))
    }

    /// The total correction by steps and slews when the monotonic clock reads `local_us`.
    pub fn moved_us(&self, local_us: u64) -> i64 {
        self.offset_us.saturating_add(self.slewed_us(local_us))
    }

    /// How much of the current slew remains when the monotonic clock reads `local_us`.
    pub fn left_us(&self, local_us: u64) -> i64 {
        self.slew_us - self.slewed_us(local_us)
    }

    /// Makes the clock jump.
    pub fn step(&mut self, by_us: i64) {
        self.offset_us = self.offset_us.saturating_add(by_us);
    }

    /// Starts to slew the clock by `by_us` at a rate of `ppm`, when the monotonic clock reads
    /// `local_us`. The rest of an earlier slew is abandoned.
    pub fn slew(&mut self, local_us: u64, by_us: i64, ppm: u32) {
        self.offset_us = self.moved_us(local_us);
        (self.slew_us, self.since_us, self.ppm) = (by_us, local_us, ppm);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{Purpose, between, draw};
    use crate::test_seeds::random_seeds;

    #[test]
    fn a_timer_is_never_early_and_never_a_tick_late_by_its_own_clock() {
        for case in random_seeds(0..50_000) {
            let pick = |k, low, high| between(draw(11, Purpose::Generate, &[case, k]), low, high);
            let mut clock = Clock::new();
            let mut now = 0;
            for change in 0..pick(0, 0, 4) {
                now += pick(10 + change, 0, 3_000_000);
                clock.drift(now, pick(20 + change, 0, 400_000) as i32 - 200_000);
            }
            let deadline = clock.local_us(now) + pick(1, 0, 2_000_000);
            let due = clock.due_us(deadline);
            assert!(due >= now && clock.local_us(due) >= deadline, "early in case {case}");
            assert!(due == now || clock.local_us(due - 1) < deadline, "late in case {case}");
        }
    }

    #[test]
    fn a_suspended_clock_stops_and_its_timers_are_never_due() {
        let mut clock = Clock::new();
        clock.drift(1_000, 100_000);
        clock.stop(11_000);
        assert_eq!((clock.local_us(11_000), clock.local_us(99_000)), (12_000, 12_000));
        assert_eq!(clock.due_us(12_500), u64::MAX);
        clock.resume(50_000);
        assert_eq!(clock.local_us(60_000), 23_000);
        assert_eq!(clock.due_us(23_000), 60_000);
    }

    #[test]
    fn a_slewed_wall_clock_reaches_its_target_without_jumping() {
        let mut wall = WallClock::default();
        assert_eq!(wall.read_us(5), WALL_START_US + 5);
        wall.step(-5_000_000);
        assert_eq!(wall.read_us(0), WALL_START_US - 5_000_000);
        wall.slew(0, 20_000, 500);
        let mut before = wall.read_us(0);
        for second in 1..=60 {
            let reading = wall.read_us(second * 1_000_000);
            let gained = reading - before - 1_000_000;
            assert_eq!(gained, if second <= 40 { 500 } else { 0 }, "second {second}");
            before = reading;
        }
        wall.slew(60_000_000, -7, 500_000);
        assert_eq!(wall.read_us(60_000_010), before + 10 - 5);
        assert_eq!(wall.read_us(60_001_000), before + 1_000 - 7);
    }

    #[test]
    fn a_change_of_rate_does_not_change_the_reading() {
        let mut clock = Clock::new();
        clock.drift(1_000, 500_000);
        assert_eq!(clock.local_us(1_000), 1_000);
        assert_eq!(clock.local_us(3_000), 4_000);
        clock.drift(3_000, 0);
        assert_eq!(clock.local_us(3_000), 4_000);
    }
}
