//! Finds out when successful requests began, so that a late reply to an old request does not count
//! as progress.

use super::Observation;
use happens_before_primitives::node::NodeId;

#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    pub(super) newest_success_began_us: Option<u64>,
    last_arrival_us: u64,
    /// The previous observation, unless it completed a pair of a success and its latency.
    previous: Option<(NodeId, u64, Observation)>,
}

impl Progress {
    pub(super) fn observe(&mut self, node: NodeId, now_us: u64, observation: Observation) {
        use Observation::{Arrival, Latency, Success};
        let previous = self.previous.replace((node, now_us, observation));
        let previous = previous.filter(|&(by, at_us, _)| (by, at_us) == (node, now_us));
        match (previous, observation) {
            (_, Arrival) => self.last_arrival_us = now_us,
            (Some((.., Success)), Latency(us)) | (Some((.., Latency(us))), Success) => {
                // A slow clock understates the latency, but no request began after the last
                // arrival.
                let began_us = now_us.saturating_sub(us).min(self.last_arrival_us);
                self.newest_success_began_us = self.newest_success_began_us.max(Some(began_us));
                self.previous = None;
            }
            _ => {}
        }
    }
}
