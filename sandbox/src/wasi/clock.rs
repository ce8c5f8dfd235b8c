//! The node's clocks as a program sees them, and the naps that let time pass while it spins.

use super::abi::{Failure, Outcome, errno};
use super::limits::SPIN_NS;

/// The simulator's wall clock starts on 1 January 1970, which generators of IDs with a later epoch
/// reject. This moves it to 1 January 2030.
const WALL_DATE_NS: u64 = 1_893_456_000_000_000_000;
/// A program naps once the weights of its idle calls add up to this.
const IDLE_WEIGHT_MAX: u32 = 500;
const FIRST_NAP_NS: u64 = 1_000;
const LONGEST_NAP_NS: u64 = 1_000_000;

#[derive(Default)]
pub struct Clock {
    /// The monotonic clock. Each reading adds 1 ns, so no two are equal and none is 0.
    pub now_ns: u64,
    /// Under 1 µs, added to the wall clock. Without it, nodes that boot together and seed a
    /// generator with the time would all draw the same election timeouts.
    pub jitter_ns: u64,
    /// The wall clock minus the monotonic clock.
    wall_offset_ns: u64,
}

impl Clock {
    pub fn set(&mut self, monotonic_us: u64, wall_us: u64) {
        let monotonic_ns = monotonic_us.saturating_mul(1_000);
        let wall_ns = wall_us.saturating_mul(1_000).saturating_add(WALL_DATE_NS + self.jitter_ns);
        self.now_ns = self.now_ns.max(monotonic_ns);
        self.wall_offset_ns = wall_ns.saturating_sub(monotonic_ns);
    }

    /// How far the clock with this ID is ahead of the monotonic clock, which also stands in for the
    /// two clocks of CPU time.
    pub fn offset_ns(&self, id: u64) -> Outcome<u64> {
        match id {
            0 => Ok(self.wall_offset_ns),
            1..=3 => Ok(0),
            _ => Err(errno::INVAL),
        }
    }

    pub fn read_ns(&mut self, id: u64) -> Outcome<u64> {
        self.now_ns = self.now_ns.saturating_add(1);
        Ok(self.now_ns.saturating_add(self.offset_ns(id)?))
    }
}

/// A call that a busy wait repeats. Its value is its weight.
#[derive(Clone, Copy)]
pub enum IdleCall {
    ClockRead = 1,
    /// A yield, a poll that returns at once, or a read that finds nothing.
    Poll = 25,
}

/// What a program has done since it last really waited. Computing takes no simulated time, so a
/// busy wait would never end unless the host made the program nap.
#[derive(Default)]
pub struct Spin {
    /// Whether it has looked at its input since its last nap.
    pub has_listened: bool,
    idle_weight: u32,
    nap_ns: u64,
    /// How long it has napped without looking at its input.
    deaf_ns: u64,
}

impl Spin {
    /// Counts a call, and returns whether a nap is due.
    pub fn count(&mut self, call: IdleCall) -> bool {
        self.idle_weight += call as u32;
        self.idle_weight >= IDLE_WEIGHT_MAX
    }

    /// The length of the next nap, which is twice that of the last.
    pub fn nap_ns(&mut self) -> Outcome<u64> {
        self.idle_weight = 0;
        self.nap_ns = (2 * self.nap_ns).clamp(FIRST_NAP_NS, LONGEST_NAP_NS);
        let has_listened = std::mem::take(&mut self.has_listened);
        self.deaf_ns = if has_listened { 0 } else { self.deaf_ns + self.nap_ns };
        if self.deaf_ns > SPIN_NS {
            return Err(Failure::Stop(format!(
                "The program spun for {} ms without reading its input, so it seems to be in an \
                 endless loop. Sleep for at least 1 ms, or wait for input. In Go, signal.Notify \
                 spins like this under WASI, so remove it.",
                SPIN_NS / 1_000_000
            )));
        }
        Ok(self.nap_ns)
    }

    /// Whether the present wait is a nap of a program that ignores its input.
    pub fn is_deaf(&self) -> bool {
        self.deaf_ns > 0
    }
}
