//! Chooses when a design's diagnosis becomes a caption, so that captions neither flicker nor go stale.

use super::sentences::Sentences;
use crate::design::{Diagnosis, Period};
use crate::measure::{INTERVALS, SAMPLE_US};
use crate::run::Run;

/// A diagnosis covers this much time. It waits as long after any other caption.
const WINDOW_US: u64 = INTERVALS * SAMPLE_US;
/// A diagnosis is shown for at least this long before the next.
const GAP_US: u64 = 3_000_000;
/// A new cause must be found in this many samples in a row.
const SAMPLES_MIN: u32 = 3;

#[derive(Clone, Debug, Default)]
pub(super) struct Commentary {
    /// The latest diagnosis that became a caption, and when.
    shown: Option<(Diagnosis, u64)>,
    /// In how many samples in a row it has been outdated.
    outdated: u32,
}

impl Commentary {
    /// The caption that is due at a sample, given the time of the latest caption of any kind.
    pub fn at(&mut self, run: &Run, sample_us: u64, latest_us: u64) -> Option<Sentences> {
        let from_us = sample_us.checked_sub(WINDOW_US).filter(|&it| it > latest_us)?;
        let found = run.diagnose_design(Period::Between(from_us, sample_us))?;
        if let Some((shown, shown_us)) = self.shown.as_ref().filter(|it| it.1 == latest_us) {
            // Two parts may take turns at being the busiest, which is no news.
            let is_calm = !shown.is_trouble && !found.is_trouble;
            let samples_min = if is_calm { 4 * SAMPLES_MIN } else { SAMPLES_MIN };
            self.outdated = if shown.sentence == found.sentence { 0 } else { self.outdated + 1 };
            if self.outdated < samples_min || sample_us < shown_us + GAP_US {
                return None;
            }
        }
        *self = Commentary { shown: Some((found.clone(), sample_us)), outdated: 0 };
        Some((found.sentence, found.evidence))
    }
}
