//! The network and the disks of one varied run, which stay as they are until its faults end.

use super::nemesis::Nemesis;
use super::sampler::Sampler;
use crate::language::{Action, DiskFault, LinkSetting, Range, Spread};
use crate::world::World;

/// The latency, the loss, the duplication, the reordering and the disks.
pub const CONDITIONS: u32 = 5;

/// The share of the runs that have each condition.
const LATENCY_PERCENT: u64 = 60;
const LOSS_PERCENT: u64 = 30;
const DUPLICATION_PERCENT: u64 = 30;
const REORDERING_PERCENT: u64 = 30;
const SLOW_DISKS_PERCENT: u64 = 25;

const PPM_PER_PERCENT: u32 = 10_000;

/// With more messages than this on the average link, duplicates have probably begun to multiply.
const STORM_MESSAGES: usize = 12;

impl Nemesis {
    /// Ends the duplication in a protocol that answers each copy with new messages. Its run would never end.
    pub fn prevent_storm(&mut self, world: &mut World) {
        let in_flight = || world.kernel.flights().filter(|it| it.held.is_none()).count();
        if self.is_duplicating && in_flight() > STORM_MESSAGES * self.servers().count().pow(2) {
            self.is_duplicating = false;
            let at_us = self.round(world.kernel.now_us);
            world.add_line(at_us, Action::Network(None, LinkSetting::Duplicate(0)));
        }
    }

    pub fn set_conditions(&mut self, sampler: &mut Sampler, world: &mut World) {
        self.set_network(sampler, world);
        let is_drawn = sampler.percent(SLOW_DISKS_PERCENT);
        if is_drawn && self.scope.allows("disk slow") && self.scope.keeps(CONDITIONS - 1) {
            self.slow_disks(sampler, world);
        }
    }

    fn set_network(&mut self, sampler: &mut Sampler, world: &mut World) {
        let (usual, latency_us) = (world.kernel.links.laws.each(), self.scope.latency_us);
        // The longest latency, as a share of the usual one.
        let (longest_percent, spread) = *sampler.pick(&[
            (100, Spread::Uniform),
            (100, Spread::Heavy),
            (25, Spread::Heavy),
            (250, Spread::Uniform),
        ]);
        let range = Range { low: latency_us / 40, high: latency_us * longest_percent / 100 };
        let mut rate_ppm = |low_percent, high_percent| {
            PPM_PER_PERCENT * sampler.log_uniform(low_percent, high_percent) as u32
        };
        let duplication_percent =
            if self.scope.duplicates_at_random { DUPLICATION_PERCENT } else { 0 };
        let settings = [
            ("latency", LATENCY_PERCENT, LinkSetting::Latency(range, spread)),
            ("loss", LOSS_PERCENT, LinkSetting::Loss(rate_ppm(2, 30))),
            ("duplicate", duplication_percent, LinkSetting::Duplicate(rate_ppm(2, 20))),
            ("reorder", REORDERING_PERCENT, LinkSetting::Reorder(rate_ppm(4, 50))),
        ];
        for (part, (fault, runs_percent, setting)) in settings.into_iter().enumerate() {
            let is_drawn = sampler.percent(runs_percent);
            if is_drawn && self.scope.allows(fault) && self.scope.keeps(part as u32) {
                world.add_line(self.scope.from_us, Action::Network(None, setting));
                world.add_line(self.scope.until_us, Action::Network(None, usual[part]));
                self.is_duplicating |= fault == "duplicate";
            }
        }
    }

    fn slow_disks(&self, sampler: &mut Sampler, world: &mut World) {
        let (from_us, outage_us) = (self.scope.from_us, self.scope.outage_max_us);
        let duration_us = Some(self.scope.until_us - from_us);
        let slowest_us = sampler.log_uniform(outage_us / 100, outage_us / 10);
        for node in self.servers().filter(|node| !self.scope.spared.contains(node)) {
            let slow = DiskFault::Slow(self.round(sampler.between(0, slowest_us)));
            world.add_line(from_us, Action::Disk(self.selector(&[node]), slow, duration_us));
        }
    }
}
