//! The check of the root distance. It follows each time from a source down the strata, by the real
//! clocks, and so knows which source's clock a host is really an estimate of.

use super::declare::Invariant;
use super::message::duration;
use crate::kit::*;
use alloc::format;

/// Where a node's time has come from.
#[derive(Clone, Copy, Debug)]
pub(super) struct Lineage {
    source: NodeId,
    /// How wrong the source's clock was when it replied.
    source_wrong_us: i64,
    /// What the clocks on the way have really drifted, which no node can know.
    slack_us: i64,
    /// What the node's monotonic clock had gained on true time when `slack_us` was computed.
    drifted_us: i64,
}

impl Lineage {
    pub fn of_source(source: NodeId, source_wrong_us: i64) -> Lineage {
        Lineage { source, source_wrong_us, slack_us: 0, drifted_us: 0 }
    }

    /// The same later, when the node's monotonic clock has gained this much in all.
    pub fn aged(self, drifted_us: i64) -> Lineage {
        self.passed_on((drifted_us - self.drifted_us).abs(), drifted_us)
    }

    /// The same at the next node, after an exchange during which the clocks moved by `moved_us`.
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
