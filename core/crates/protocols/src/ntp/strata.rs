//! The hierarchy of strata, and the root delay and root dispersion that each stratum passes to the
//! next (RFC 5905, sections 7.3 and 11.2.3).

use super::Config;
use super::filter::dispersion_us;
use crate::kit::*;
use core::ops::Range;

/// The stratum of a host whose clock is not synchronised.
pub(super) const UNSYNCHRONISED: u16 = 16;

impl Config {
    /// The largest number of strata that leaves at least one node for the last stratum.
    pub(super) fn strata_max(&self, servers: u16) -> u16 {
        2 + servers.saturating_sub(self.sources + 1) / self.secondaries
    }

    /// A node's stratum. The sources are stratum 1.
    pub(super) fn stratum_of(&self, id: NodeId) -> u16 {
        id.0.checked_sub(self.sources).map_or(1, |at| (2 + at / self.secondaries).min(self.strata))
    }

    /// The nodes that a host polls, which are those of the stratum before its own.
    pub(super) fn upstream(&self, id: NodeId) -> Range<u16> {
        match self.stratum_of(id).checked_sub(3) {
            None => 0..self.sources,
            Some(between) => {
                let first = self.sources + between * self.secondaries;
                first..first + self.secondaries
            }
        }
    }
}

/// How far a clock is from the source at the root of its chain.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Root {
    /// The sum of the round-trip delays on the way.
    pub delay_us: i64,
    /// The sum of the other possible errors: drift, and offsets that are not corrected yet.
    pub dispersion_us: i64,
}

impl Root {
    /// The root distance, which bounds the clock's error.
    pub fn distance_us(self) -> i64 {
        (self.delay_us + 1).div_euclid(2) + self.dispersion_us
    }
}

/// The sample that a host's error bound is based on. RFC 5905 calls its sender the system peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Reference {
    pub source: NodeId,
    /// The poll's number.
    pub number: u64,
    /// The sender's root values plus those of the sample, at `updated_us`.
    pub root: Root,
    /// How far the wall clock should be ahead of the monotonic one.
    pub target_us: i64,
    /// When it was chosen, by the monotonic clock.
    pub updated_us: u64,
}

impl Reference {
    /// The host's own root values when its monotonic and wall clocks show these times.
    pub fn root_at(&self, (monotonic_us, wall_us): (u64, u64)) -> Root {
        let uncorrected_us = (self.target_us - (wall_us as i64 - monotonic_us as i64)).abs();
        let aged_us = dispersion_us(monotonic_us.saturating_sub(self.updated_us));
        Root { dispersion_us: self.root.dispersion_us + aged_us + uncorrected_us, ..self.root }
    }
}
