//! Runs a range of seeds in parallel. The result does not depend on the number of threads, because
//! the lowest failing seed is the one that is reported.

use crate::shrink::Failing;
use crate::{EXPENSIVE_CHECK_INTERVAL, Harness, parallel};
use happens_before::explore::Tally;
use happens_before::language::Diagnostic;
use happens_before::world::Protocol;
use std::ops::Range;

/// The result of a sweep, which stops at the first seed that fails.
pub struct Swept {
    /// What the runs exercised.
    pub tally: Tally,
    /// The seed that stopped the sweep, and why.
    pub ended: Option<(u64, End)>,
}

/// Why a seed stops a sweep.
pub enum End {
    /// Its run fails.
    Fails(Failing),
    /// Its scenario cannot be parsed.
    Unreadable(String, Vec<Diagnostic>),
}

impl<P: Protocol> Harness<P> {
    pub(crate) fn play_all(&self, seeds: &Range<u64>) -> Swept {
        let play = |seed, tally: &mut Tally| self.play_seed(seed, seeds, tally);
        let (tallies, ended) = parallel::find_first(seeds.clone(), threads(), play);
        let mut tally = Tally::default();
        tallies.iter().for_each(|part| tally.merge(part));
        Swept { tally, ended }
    }

    /// Runs one of the `seeds`, and returns why the sweep must stop there, if it must.
    fn play_seed(&self, seed: u64, seeds: &Range<u64>, tally: &mut Tally) -> Option<End> {
        // A single seed is usually a replay, so it gets both of the expensive checks.
        let is_single = seeds.end.saturating_sub(seeds.start) == 1;
        let phase = (seed - seeds.start) % EXPENSIVE_CHECK_INTERVAL;
        let mut text = self.scenario_for(seed);
        let mut judge = |text: &mut String| {
            let mut played = self.play(text, phase == 0 || is_single)?;
            if let Some(unsettled) = played.unsettled {
                *text = self.extended(text, unsettled)?;
                played = self.play(text, false)?;
            }
            tally.merge(&played.tally);
            match played.found.take() {
                Some(found) => Ok(Some(self.confirm(text, &played, found))),
                None if phase == 1 || is_single => Self::check_determinism(text),
                None => Ok(None),
            }
        };
        match judge(&mut text) {
            Ok(found) => found.map(|found| End::Fails(Failing { text, found })),
            Err(diagnostics) => Some(End::Unreadable(text, diagnostics)),
        }
    }
}

/// The number of threads in `RUST_TEST_THREADS`, or else one for each core.
pub fn threads() -> usize {
    let wanted = std::env::var("RUST_TEST_THREADS").ok().and_then(|count| count.parse().ok());
    wanted.unwrap_or_else(parallel::cores)
}
