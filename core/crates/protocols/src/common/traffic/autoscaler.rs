//! How many servers the load calls for, by the algorithm of Kubernetes' Horizontal Pod Autoscaler.

/// Nothing changes while the utilisation is this close to the target, as a percentage of it.
const TOLERANCE_PERCENT: u64 = 10;

/// The number of servers that would bring the `ready` servers' utilisation to the target.
/// `utilisation` and `target` are percentages.
pub fn recommend(replicas: u16, ready: u16, utilisation: u64, target: u64) -> u16 {
    let demand = u64::from(ready) * utilisation;
    // Before scaling out, count the servers that are not ready yet as idle. Otherwise every
    // decision would add servers for the same shortage.
    let is_short = utilisation > target;
    let supply = u64::from(if is_short { replicas.max(ready) } else { ready }) * target;
    if demand.abs_diff(supply) * 100 <= supply * TOLERANCE_PERCENT {
        return replicas;
    }
    let needed = demand.div_ceil(target) as u16;
    if is_short { needed.max(replicas) } else { needed.min(replicas) }
}

/// The recent recommendations.
#[derive(Clone, Debug, Default)]
pub struct Stabiliser {
    /// For each number of servers, when it was last recommended.
    latest_us: alloc::vec::Vec<Option<u64>>,
}

impl Stabiliser {
    pub fn record(&mut self, replicas: u16, now_us: u64) {
        self.latest_us.resize(self.latest_us.len().max(usize::from(replicas) + 1), None);
        self.latest_us[usize::from(replicas)] = Some(now_us);
    }

    /// The highest recommendation within the window.
    pub fn highest(&self, window_us: u64, now_us: u64) -> u16 {
        let is_recent = |time_us: &Option<u64>| time_us.is_some_and(|it| now_us - it <= window_us);
        self.latest_us.iter().rposition(is_recent).unwrap_or(0) as u16
    }
}
