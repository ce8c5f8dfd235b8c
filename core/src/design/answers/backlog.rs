//! Tells a backlog that grows from one that only fluctuates.
//!
//! While a part is busy, its backlog is a random walk. After n requests, chance has moved it by about √n,
//! and an overload of 5% by n / 20.

use super::measurements::{measure, subjects};
use crate::design::{Metric, PartKind, Period, Subject};
use crate::measure::SAMPLE_US;
use crate::world::World;
use alloc::vec::Vec;

/// So few waiting requests are no backlog.
const WAITING_MIN: u64 = 5;
/// With this many requests, an overload of 5% stands out from chance.
const REQUESTS_ENOUGH: u64 = 8_000;

/// What a part, or its replicas, did in one period.
pub(super) struct Backlog {
    pub subject: Subject,
    /// Whether it is a message queue, for which no user waits.
    pub is_of_messages: bool,
    pub utilisation_ppm: u64,
    /// How many were waiting at the start of the period, and at its end.
    pub waiting: [u64; 2],
    requests: u64,
}

impl Backlog {
    pub fn of_all(world: &World, from_us: u64, to_us: u64) -> Vec<Backlog> {
        let design = world.members.design().unwrap_or_default();
        let servers =
            subjects(&design).into_iter().filter(|it| design.measures(*it, Metric::Utilisation));
        let backlog = |subject| {
            let read = |metric, from_us, until_us| {
                measure(world, to_us, subject, metric, Period::Between(from_us, until_us))
                    .unwrap_or(0)
            };
            Backlog {
                subject,
                is_of_messages: matches!(subject, Subject::Part(id) if design.parts[id].kind == PartKind::Queue),
                utilisation_ppm: read(Metric::Utilisation, from_us, to_us),
                waiting: [from_us, to_us]
                    .map(|us| read(Metric::QueueLength, us.saturating_sub(SAMPLE_US), us)),
                requests: read(Metric::Requests, from_us, to_us),
            }
        };
        servers.map(backlog).collect()
    }

    pub fn is_growing(&self) -> bool {
        self.waiting[1] > self.waiting[0] + self.requests.isqrt() + WAITING_MIN
    }

    /// Whether requests wait, or the utilisation is within three standard errors of 100%.
    pub fn may_grow(&self) -> bool {
        let Some(error_ppm) = (4 * self.utilisation_ppm).checked_div(self.requests.isqrt()) else {
            return false;
        };
        self.waiting[1] >= WAITING_MIN || self.utilisation_ppm + error_ppm >= 1_000_000
    }

    pub fn is_known(&self) -> bool {
        !self.may_grow() || self.requests >= REQUESTS_ENOUGH
    }
}
