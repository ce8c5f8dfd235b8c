//! Plays many seeds, each on one core and as many at once as there are cores. What it gives does
//! not depend on how many there are: of the seeds that fail the first one counts.

use crate::play::Found;
use crate::shrink::Failing;
use crate::{Harness, SHARE, parallel};
use happens_before::explore::Tally;
use happens_before::scenario::Diagnostic;
use happens_before::world::Protocol;
use std::ops::Range;

/// What was played up to the first seed that ends a sweep.
pub struct Swept {
    /// What the runs exercised.
    pub tally: Tally,
    /// That seed, if there is one.
    pub ended: Option<(u64, End)>,
}

/// Why a seed ends a sweep.
pub enum End {
    /// It fails.
    Fails(Failing),
    /// Its text cannot be read.
    Unreadable(String, Vec<Diagnostic>),
}

impl<P: Protocol> Harness<P> {
    /// Plays these seeds.
    pub(crate) fn play_all(&self, seeds: &Range<u64>) -> Swept {
        let play = |seed, tally: &mut Tally| self.play_seed(seed, seeds, tally);
        let (tallies, ended) = parallel::find_first(seeds.clone(), threads(), play);
        let mut tally = Tally::default();
        tallies.iter().for_each(|part| tally.merge(part));
        Swept { tally, ended }
    }

    /// Plays one of these seeds; why the sweep ends there, if it does.
    fn play_seed(&self, seed: u64, seeds: &Range<u64>, tally: &mut Tally) -> Option<End> {
        let text = self.text(seed);
        match self.judge_seed(&text, seed, seeds, tally) {
            Ok(found) => found.map(|found| End::Fails(Failing { text, found })),
            Err(wrong) => Some(End::Unreadable(text, wrong)),
        }
    }

    fn judge_seed(
        &self,
        text: &str,
        seed: u64,
        seeds: &Range<u64>,
        tally: &mut Tally,
    ) -> Result<Option<Found>, Vec<Diagnostic>> {
        // A seed that is asked for by name is judged by all means.
        let single = seeds.end.saturating_sub(seeds.start) == 1;
        let share = (seed - seeds.start) % SHARE;
        let played = self.play(text, share == 0 || single)?;
        tally.merge(&played.tally);
        if played.found.is_none() && (share == 1 || single) {
            return Self::parts(text);
        }
        Ok(played.found)
    }
}

/// A line for each check that a passing test has not shown to hold.
pub fn open_checks(test: &str, tally: &Tally) -> String {
    let runs = tally.runs;
    let never = tally.never_judged().filter(|(_, it)| it.unknown == 0).map(|(check, it)| {
        format!("note: “{test}”: {check}: not judged in any of {runs} runs: {}.\n", it.reason)
    });
    let unknown = tally.checks().filter(|(_, it)| it.unknown > 0).map(|(check, it)| {
        let count = it.unknown;
        format!("note: “{test}”: {check}: unknown in {count} of {runs} runs: a budget ran out.\n")
    });
    never.chain(unknown).collect()
}

/// As many threads as the tests are told to use, or else one for each core.
fn threads() -> usize {
    let wanted = std::env::var("RUST_TEST_THREADS").ok().and_then(|count| count.parse().ok());
    wanted.unwrap_or_else(parallel::cores)
}
