//! Hints for random scenarios.

use crate::common::random::*;

pub(super) const RANDOM_RUNS: RandomRuns = RandomRuns {
    operation_steps: |nodes| 6 * nodes + 2,
    replies: &["value", "ack"],
    events: &["store", "store", "choose", "write-back", "complete"],
    rare: &["keep", "ask-again"],
    frequent: &["keep", "complete", "ask-again"],
    ..RandomRuns::DEFAULT
};
