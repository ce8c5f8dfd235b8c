//! A node's clocks, which stand still while its threads run.

use happens_before_test::{Io, Node};
use std::time::Duration;

/// The monotonic clock begins here, so that code can subtract a timeout from an `Instant`.
const UPTIME: Duration = Duration::from_secs(30 * 24 * 3_600);
/// The wall clock begins on this day, 1 January 2025, in seconds of Unix time.
const FIRST_DAY: Duration = Duration::from_secs(1_735_689_600);

#[derive(Clone, Copy)]
pub struct Clocks {
    /// The harness's monotonic clock, by which all deadlines go.
    pub now: Duration,
    wall: Duration,
}

impl Clocks {
    pub fn of<N: Node>(io: &Io<N>) -> Clocks {
        Clocks { now: io.now(), wall: io.wall_clock() }
    }

    /// What the program reads on the C library's clock with this number.
    pub fn read(self, clock: libc::clockid_t) -> Duration {
        use libc::{CLOCK_REALTIME, CLOCK_REALTIME_ALARM, CLOCK_REALTIME_COARSE, CLOCK_TAI};
        match clock {
            CLOCK_REALTIME | CLOCK_REALTIME_COARSE | CLOCK_REALTIME_ALARM | CLOCK_TAI => {
                FIRST_DAY + self.wall
            }
            libc::CLOCK_PROCESS_CPUTIME_ID | libc::CLOCK_THREAD_CPUTIME_ID => self.now,
            _ => UPTIME + self.now,
        }
    }

    /// How long it is until a clock reads this.
    pub fn until(self, clock: libc::clockid_t, reading: Duration) -> Duration {
        reading.saturating_sub(self.read(clock))
    }

    /// Moves both clocks forward to this time.
    pub fn skip_to(&mut self, time: Duration) {
        self.wall += time.saturating_sub(self.now);
        self.now = self.now.max(time);
    }
}
