//! The root distance check. It traces each host's time back through the strata using the real
//! clocks, so it knows which source the host's clock actually estimates.

use super::declare::Invariant;
use super::message::duration;
use crate::kit::*;
use alloc::format;

/// The source that a node's time derives from, and the drift accumulated since.
#[derive(Clone, Copy, Debug)]
pub(super) struct Lineage {
    source: NodeId,
    /// The error of the source's clock when it replied.
    source_wrong_us: i64,
    /// The total drift of the clocks along the chain, which no node can measure.
    slack_us: i64,
    /// The drift of the node's monotonic clock when `slack_us` was computed.
    drifted_us: i64,
}

impl Lineage {
    pub fn of_source(source: NodeId, source_wrong_us: i64) -> Lineage {
        Lineage { source, source_wrong_us, slack_us: 0, drifted_us: 0 }
    }

    /// Adds the node's own drift since the last update. `drifted_us` is its total drift now.
    pub fn aged(self, drifted_us: i64) -> Lineage {
        self.passed_on((drifted_us - self.drifted_us).abs(), drifted_us)
    }

    /// The lineage at the next node, after an exchange during which the clocks moved by `moved_us`.
    pub fn passed_on(self, moved_us: i64, drifted_us: i64) -> Lineage {
        Lineage { slack_us: self.slack_us + moved_us, drifted_us, ..self }
    }

    /// Compares a host's real error with the root distance that it has computed.
    pub fn judge(self, node: NodeId, wrong_us: i64, distance_us: i64) -> Option<Finding> {
        let apart_us = (wrong_us - self.source_wrong_us).abs();
        (apart_us > distance_us + self.slack_us).then(|| {
            let statement = format!(
                "{}'s clock is {} from {}'s, but its root distance is {}.",
                server_name(node),
                duration(apart_us),
                server_name(self.source),
                duration(distance_us),
            );
            Invariant::RootDistance.finding(node, statement).value(duration(apart_us))
        })
    }
}
