//! Hints for random scenarios.

use crate::common::random::*;

pub(super) const RANDOM_RUNS: RandomRuns = RandomRuns {
    heartbeats: true,
    parameters,
    messages: &["prepare", "promise", "accept", "accept", "accepted", "accepted", "heartbeat"],
    replies: &["reply", "redirect"],
    events: &["prepare", "promise", "promise", "leader", "leader", "propose", "chosen"],
    rare: &["take-over", "no-op", "step-down", "gap"],
    frequent: &["propose", "chosen", "gap"],
    ..RandomRuns::DEFAULT
};

/// Picks quorums of any size. About a third of the runs use leases, with a safe drift bound.
fn parameters(pace: &Pace, seed: u64, kinds: &mut Vec<Kind>) {
    kinds.push(set("heartbeat", exactly(pace.heartbeat_us)));
    kinds.push(set("election-timeout", pace.election));
    let mut rng = Rng::new(seed, Purpose::Generate, 23);
    if rng.percent(50) {
        kinds.push(count("phase-1-quorum", rng.between(0, pace.nodes)));
        kinds.push(count("phase-2-quorum", rng.between(0, pace.nodes)));
    }
    let lease_us = (pace.election.low * rng.between(50, 400) / 100).max(1_000);
    if rng.percent(35) {
        kinds.push(word("reads", "lease"));
        kinds.push(set("lease", exactly(lease_us)));
        // Clocks in a random run tick at 70% to 130% of the true rate.
        kinds.push(count("clock-drift-bound", 900_000));
    }
}
