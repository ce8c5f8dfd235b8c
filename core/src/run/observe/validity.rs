//! Which captions are still true after an edit. A run is a function of its scenario, so two
//! scenarios with the same settings give the same run until their timed actions differ. A caption's
//! pin is a checksum of the settings and of the actions up to the caption's instant: while it
//! matches, the caption describes what its author saw.

use crate::draw::StableHasher;
use crate::language::{Kind, RunNote, Runs, Scenario, Statement};
use crate::world::Plan;
use alloc::vec::Vec;
use core::hash::Hasher;
use core::ops::Range;

/// A pin has two halves of this size: one for the whole scenario, one for the part so far.
const HALF_BITS: u32 = 20;
const HALF_MASK: u64 = (1 << HALF_BITS) - 1;
const ALWAYS: Range<u64> = 0..u64::MAX;

/// When a caption may be shown in the run of one scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::run) enum Validity {
    /// If it falls due within these times, µs.
    During(Range<u64>),
    /// Until a check is violated or a disk is faulty.
    WhileHealthy,
    /// Never: it is for the run with the bug, and the bug is off.
    OnlyBuggy,
    /// Never: it is for the fixed run, and the bug is on.
    OnlyFixed,
    /// Never: it is pinned to a scenario that differs from this one before the caption's instant.
    OtherRun,
}

/// The checksums of one scenario.
pub(in crate::run) struct Checksums {
    pub has_bug: bool,
    /// The checksum of the settings, without the seed.
    pub similar: u64,
    /// The checksums of the settings plus the first 0, 1, 2... timed actions, as (time of the last
    /// action in µs, checksum).
    prefixes: Vec<(u64, u64)>,
}

impl Checksums {
    pub(in crate::run) fn new(scenario: &Scenario, plan: &Plan) -> Checksums {
        let mut hasher = StableHasher::default();
        for (_, kind) in scenario.lines().filter(|(_, kind)| is_setting(kind)) {
            hasher.write(kind.pinned_text().as_bytes());
        }
        let similar = hasher.finish() >> (u64::BITS - 2 * HALF_BITS);
        hasher.write_u64(scenario.seed());
        let mut prefixes = alloc::vec![(0, hasher.finish() & HALF_MASK)];
        for at in &plan.at {
            hasher.write_u64(at.time_us);
            hasher.write(at.action.pinned_text().as_bytes());
            prefixes.push((at.time_us, hasher.finish() & HALF_MASK));
        }
        Checksums { has_bug: !scenario.bugs().is_empty(), similar, prefixes }
    }

    /// The checksum of the settings and of all actions up to and including this time.
    fn until(&self, time_us: u64) -> u64 {
        self.prefixes[self.prefixes.partition_point(|&(from_us, _)| from_us <= time_us) - 1].1
    }

    /// The pin of a caption that falls due at this time.
    pub fn pin(&self, time_us: u64) -> u64 {
        (self.until(u64::MAX) << HALF_BITS) | self.until(time_us)
    }

    /// The times at which this run is the one that a pin was made for.
    fn matching(&self, pin: u64) -> Option<Range<u64>> {
        if pin >> HALF_BITS == self.until(u64::MAX) {
            return Some(ALWAYS);
        }
        let index = self.prefixes.iter().position(|&(_, sum)| sum == pin & HALF_MASK)?;
        let next_us = self.prefixes.get(index + 1).map_or(u64::MAX, |&(from_us, _)| from_us);
        Some(self.prefixes[index].0..next_us)
    }

    pub(in crate::run) fn validity(&self, caption: &Statement) -> Validity {
        let Some(RunNote { runs, pins, .. }) = caption.run_note() else {
            return Validity::During(ALWAYS);
        };
        match runs {
            Runs::Any => Validity::During(ALWAYS),
            Runs::Buggy if !self.has_bug => Validity::OnlyBuggy,
            Runs::Fixed if self.has_bug => Validity::OnlyFixed,
            Runs::Similar if pins.is_empty() || pins.contains(&self.similar) => {
                Validity::WhileHealthy
            }
            Runs::Similar => Validity::OtherRun,
            _ if pins.is_empty() => Validity::During(ALWAYS),
            _ => {
                let times = pins.iter().find_map(|&pin| self.matching(pin));
                times.map_or(Validity::OtherRun, Validity::During)
            }
        }
    }
}

/// Whether a line can affect the run from its start. The seed is summed separately, and what a
/// `chaos` line draws is among the timed actions.
fn is_setting(kind: &Kind) -> bool {
    let is_other = matches!(
        kind,
        Kind::Blank
            | Kind::Title(_)
            | Kind::Seed(_)
            | Kind::At { .. }
            | Kind::Chaos(_)
            | Kind::Expect(_)
            | Kind::Goal(_)
            | Kind::Always(_)
            | Kind::Never(_)
            | Kind::End(_)
    );
    !is_other && !kind.is_caption()
}
