//! What Maelstrom's tests of guest nodes need from the kernel: direct links, exponential latencies,
//! and entries in the queue for turns, injected faults and the recovery.

use super::{Kernel, LinkSettings, Links, Queued};
use crate::language::{Action, Range, Spread};
use crate::process::NodeId;

/// The settings of a link that takes no time and never fails at random.
pub(crate) const DIRECT: LinkSettings = LinkSettings {
    latency: (Range { low: 1, high: 1 }, Spread::Uniform),
    loss_ppm: 0,
    duplicate_ppm: 0,
    reorder_ppm: 0,
    bandwidth: 0,
    fifo: false,
};

impl Links {
    /// Removes latency, loss and duplication from the links of this node and all later ones.
    pub fn make_direct_from(&mut self, first: NodeId) {
        self.direct_from = first.0;
    }

    /// Draws latencies from an exponential distribution whose mean is the middle of their range.
    pub fn make_exponential(&mut self) {
        self.is_exponential = true;
    }

    /// Lets a message that `hold` has stopped outlast cuts and partitions, as if it were already
    /// past them.
    pub fn spare_held_messages(&mut self) {
        self.spares_held = true;
    }
}

impl Kernel {
    /// Schedules the recovery, in which the network heals and servers that are down or paused come
    /// back.
    #[doc(hidden)]
    pub fn schedule_recovery(&mut self, time_us: u64) {
        self.enqueue(time_us, Queued::Recovery);
    }

    /// Schedules a turn, which fires the first timer of a random client that is not waiting for a
    /// reply.
    #[doc(hidden)]
    pub fn schedule_turn(&mut self, time_us: u64) {
        self.enqueue(time_us, Queued::Turn);
    }

    /// Schedules an action for this instant, after the present handler's messages have left. A test
    /// can thus aim a fault at what a program has just done.
    #[doc(hidden)]
    pub fn schedule_action(&mut self, action: Action) {
        self.injected.push(action);
        self.enqueue(self.now_us, Queued::Injection);
    }

    /// The counted work that guest programs have really done. It tells a caller when to take a
    /// break, and is not part of the run: replaying a tape adds nothing to it.
    pub fn guest_work(&self) -> u64 {
        self.guest_work
    }
}

/// An exponentially distributed time with this mean, in integer arithmetic.
pub(crate) fn exponential_us(drawn: u64, mean_us: u64) -> u64 {
    const LN_2: u128 = 45_426; // In units of 2^-16, like the logarithm.
    let uniform = drawn >> 32 | 1;
    let exponent = uniform.ilog2();
    let (mut mantissa, mut log2) = (uniform << (31 - exponent), u64::from(exponent));
    for _ in 0..16 {
        mantissa = (mantissa * mantissa) >> 31;
        let bit = mantissa >> 32;
        log2 = log2 << 1 | bit;
        mantissa >>= bit;
    }
    let scaled = u128::from((32 << 16) - log2) * LN_2 * u128::from(mean_us);
    ((scaled >> 32) as u64).max(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exponential_latencies_have_the_right_mean_and_tail() {
        let times = || (0..20_000).map(|k| exponential_us(crate::draw::mix(k), 10_000));
        assert!((9_800..10_200).contains(&(times().sum::<u64>() / 20_000)));
        // A share of e^-2 is longer than twice the mean.
        assert!((2_550..2_850).contains(&times().filter(|us| *us > 20_000).count()));
    }
}
