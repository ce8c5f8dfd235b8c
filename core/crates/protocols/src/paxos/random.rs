//! Hints for random scenarios.

use crate::common::random::*;

pub(super) const RANDOM_RUNS: RandomRuns = RandomRuns {
    // Nearly every request arrives after a value is chosen, and takes a single round trip.
    operation_steps: |_| 3,
    parameters,
    operation: "propose",
    messages: &["prepare", "promise", "promise", "accept", "accept", "accepted", "nack"],
    replies: &["reply"],
    events: &["prepare", "promise", "promise", "accept", "accept", "propose", "chosen"],
    rare: &["take-over", "refuse", "abandon", "learn"],
    frequent: &["refuse"],
    ..RandomRuns::DEFAULT
};

/// Picks a back-off between zero and a few rounds, and a timeout that usually fits one round.
fn parameters(pace: &Pace, seed: u64, kinds: &mut Vec<Kind>) {
    let mut rng = Rng::new(seed, Purpose::Generate, 20);
    let round_us = 4 * pace.latency.high + 4 * pace.disk.high;
    let (low, high) = *rng.pick(&[(0, 0), (0, 50), (0, 100), (0, 300), (50, 150), (100, 600)]);
    kinds.push(set("back-off", Range { low: round_us * low / 100, high: round_us * high / 100 }));
    let timeout_us = (round_us * rng.between(60, 300) / 100).max(1_000);
    kinds.push(set("round-timeout", exactly(timeout_us)));
}
