//! Plays a test's runs in parallel. The result does not depend on the number of threads, because the
//! runs have an order, and the first that fails is the one that is reported.

use crate::doubts::Doubts;
use crate::progress::Progress;
use crate::run_name::RunName;
use crate::seeds::Runs;
use crate::shrink::Failing;
use crate::{EXPENSIVE_CHECK_INTERVAL, Harness, Notify, effects, parallel};
use happens_before::explore::Tally;
use happens_before::explore::vary::RunNumber;
use happens_before::language::Diagnostic;
use happens_before::world::Protocol;
use std::ops::Range;

/// The plain runs of this many seeds come before their varied runs. So a test keeps the failure that
/// its plain runs have, and an endless sweep still gets to the others.
const BLOCK_SEEDS: u64 = 10_000;

/// The result of a sweep, which stops at the first run that fails.
#[derive(Default)]
pub struct Swept {
    /// What the plain runs exercised, and what the varied ones did.
    pub plain: Tally,
    pub varied: Tally,
    pub doubts: Doubts,
    /// The run that stopped the sweep, and why.
    pub ended: Option<(RunName, End)>,
    /// How many runs there were, up to and including that one.
    pub runs: u64,
}

/// Why a run stops a sweep.
pub enum End {
    /// It fails.
    Fails(Failing),
    /// Its scenario cannot be parsed.
    Unreadable(String, Vec<Diagnostic>),
}

impl Swept {
    /// What all runs exercised.
    pub fn total(&self) -> Tally {
        let mut total = self.plain.clone();
        total.merge(&self.varied);
        total
    }

    /// What a test gets back. Tests compare its counts with their number of seeds, so only the faults of
    /// the varied runs are added.
    pub fn returned(self) -> Tally {
        let mut tally = self.plain;
        for (name, count) in self.varied.rows(effects::HEADING) {
            tally.add_times(effects::HEADING, name, count.times);
        }
        tally.add_times("varied", "runs", self.varied.runs);
        tally
    }
}

impl<P: Protocol> Harness<P> {
    pub(crate) fn play_all(&self, runs: &Runs, notify: Notify<'_>) -> Swept {
        let mut swept = Swept::default();
        let (first, last) = (*runs.variations.start(), *runs.variations.end());
        let count = (runs.seeds.end - runs.seeds.start).saturating_mul(u64::from(last - first) + 1);
        let progress = Progress::new(&self.name, count, notify);
        for start in runs.seeds.clone().step_by(BLOCK_SEEDS as usize) {
            let seeds = start..start.saturating_add(BLOCK_SEEDS).min(runs.seeds.end);
            for variations in [first..1, first.max(1)..last.saturating_add(1)] {
                self.play_block(runs, &seeds, variations, &progress, &mut swept);
                if swept.ended.is_some() {
                    return swept;
                }
            }
        }
        swept
    }

    fn play_block(
        &self,
        runs: &Runs,
        seeds: &Range<u64>,
        variations: Range<u32>,
        progress: &Progress,
        swept: &mut Swept,
    ) {
        let length = seeds.end - seeds.start;
        let count = length * variations.len() as u64;
        let name = |index: u64| {
            runs.name(RunNumber {
                seed: seeds.start + index % length,
                variation: variations.start + (index / length) as u32,
            })
        };
        // A single run is usually a replay, so it gets both of the expensive checks.
        let phase = |index| (count > 1).then_some(index % EXPENSIVE_CHECK_INTERVAL);
        let play = |index, seen: &mut (Tally, Doubts)| {
            let end = self.play_run(name(index), phase(index), seen);
            progress.count_run();
            end
        };
        let (parts, ended) = parallel::find_first(0..count, threads(), play);
        let tally = if variations.start == 0 { &mut swept.plain } else { &mut swept.varied };
        for (part, doubts) in parts {
            tally.merge(&part);
            swept.doubts.merge(doubts);
        }
        swept.runs += ended.as_ref().map_or(count, |(index, _)| index + 1);
        swept.ended = ended.map(|(index, end)| (name(index), end));
    }

    /// Plays one run, and returns why the sweep must stop there, if it must.
    fn play_run(
        &self,
        name: RunName,
        phase: Option<u64>,
        (tally, doubts): &mut (Tally, Doubts),
    ) -> Option<End> {
        let (mut text, scope) = self.scenario_for(name);
        let mut judge = |text: &mut String| {
            let mut played =
                self.play_varied(text, scope.clone(), phase.is_none_or(|it| it == 0))?;
            played.own_claims.drain(..).for_each(|claim| tally.add_line(claim));
            let mut played = self.play_other_endings(text, played)?;
            played.tally.merge(&played.verdicts);
            played.judged.count(&mut played.tally);
            tally.merge(&played.tally);
            doubts.note(name, &played.tally);
            match played.found.take() {
                Some(found) => Ok(Some(self.confirm(text, &played, found))),
                None if phase.is_none_or(|it| it == 1) => Self::check_determinism(text),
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
