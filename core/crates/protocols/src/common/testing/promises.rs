//! Tests a protocol's table of promises with random runs.

use crate::test_seeds::random_seeds;
use crate::testing::play;
use alloc::vec::Vec;
use core::ops::Range;
use happens_before::explore::{System, Trial, promises_under};

/// The number of runs in most trials. `HAPPENS_BEFORE_TRIALS` asks for more at compile time.
pub(crate) const RUNS: u64 = 150;

/// The seeds of those runs.
pub(crate) fn seeds() -> Range<u64> {
    let wanted = option_env!("HAPPENS_BEFORE_TRIALS").and_then(|number| number.parse().ok());
    random_seeds(0..wanted.unwrap_or(RUNS))
}

/// The results of a trial.
#[derive(Default)]
pub(crate) struct Tried {
    /// For each violated check: its formal name, the first seed, and the number of runs.
    pub broken: Vec<(&'static str, u64, u64)>,
    /// How many operations were answered in all runs.
    pub answered: u64,
}

impl Tried {
    /// The formal names of the violated checks.
    pub fn names(&self) -> Vec<&'static str> {
        self.broken.iter().map(|(name, ..)| *name).collect()
    }
}

/// Plays a random run for each seed, and panics if one violates a check that is promised in the
/// trial's system.
pub(crate) fn try_promises(trial: &Trial, seeds: Range<u64>) -> Tried {
    let timing = match trial.system {
        System::Calm => "synchronous",
        System::Wild => "asynchronous",
    };
    let mut tried = Tried::default();
    for seed in seeds {
        let scenario = trial.text(seed);
        let run = play(&scenario);
        let declaration = run.declaration();
        for violation in run.violations() {
            let check = usize::from(violation.check);
            let name = declaration.checks[check].formal;
            let is_promised =
                promises_under(run.parsed(), declaration, check, timing, "crash-recovery");
            assert!(!is_promised, "seed {seed}: {name} {violation:?}\n{scenario}");
            match tried.broken.iter_mut().find(|(known, ..)| *known == name) {
                Some((.., runs)) => *runs += 1,
                None => tried.broken.push((name, seed, 1)),
            }
        }
        tried.answered += run.operations().iter().filter(|it| !it.answer.is_empty()).count() as u64;
    }
    tried
}
