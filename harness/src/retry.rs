//! Looks for a simpler varied run that fails in the same way.
//!
//! Removing one line of such a run changes all that follows, so the shrinker alone leaves dozens. But
//! the pattern of faults that has found a bug finds it again with other seeds, and some of those runs
//! fail at once, or without most of the pattern.

use crate::run_name::RunName;
use crate::shrink::Failing;
use crate::sweep::threads;
use crate::{Harness, parallel};
use happens_before::explore::vary::{Sampler, Scope, Stream};
use happens_before::language::{Action, Kind, Scenario, parse, set_seed};
use happens_before::world::Protocol;

/// The runs of one round are independent, and the simplest that fails is kept.
const ROUND_RUNS: u64 = 32;
/// It gives up after this many rounds without a simpler failure.
const IDLE_ROUNDS_MAX: u64 = 60;
/// A scenario with this few faults is left to the shrinker.
const FEW_FAULTS: usize = 6;
/// A rate of loss or duplication hides about this many faults.
const RATE_FAULTS: usize = 5;

/// A failing run, and what it was drawn from.
#[derive(Clone)]
struct Attempt {
    failing: Failing,
    faults: usize,
    text: String,
    scope: Scope,
}

impl<P: Protocol> Harness<P> {
    /// The simplest failure like that of this run which is found while `may_go_on`. That is told the
    /// simplest so far, and the number of further runs.
    pub(crate) fn retry(
        &self,
        name: RunName,
        failing: Failing,
        may_go_on: &mut dyn FnMut(&Failing, u64) -> bool,
    ) -> Failing {
        let (text, Some(mut scope)) = self.scenario_for(name) else { return failing };
        scope.pattern = Some(name.number.scenario_seed());
        let mut best = Attempt { faults: Self::faults_in(&failing), failing, text, scope };
        let (mut runs, mut idle_rounds) = (0, 0);
        while best.faults > FEW_FAULTS
            && idle_rounds < IDLE_ROUNDS_MAX
            && may_go_on(&best.failing, runs)
        {
            let attempts =
                parallel::map(runs..runs + ROUND_RUNS, threads(), |run| self.attempt(&best, run));
            (runs, idle_rounds) = (runs + ROUND_RUNS, idle_rounds + 1);
            let simplest = attempts.into_iter().flatten().min_by_key(|it| it.faults);
            if let Some(simpler) = simplest.filter(|it| it.faults < best.faults) {
                (best, idle_rounds) = (simpler, 0);
            }
        }
        best.failing
    }

    /// Plays the best run's pattern with another seed, for a shorter time and perhaps with a part less.
    fn attempt(&self, best: &Attempt, run: u64) -> Option<Attempt> {
        let (found, mut scope) = (&best.failing.found, best.scope.clone());
        let mut sampler = Sampler::of(run, Stream::Retry);
        let mut scenario = parse(&best.text, &[Self::DECLARATION]).ok()?;
        if sampler.percent(50) {
            scenario.statements.retain(|it| !matches!(it.kind, Kind::Chaos(_)));
        }
        for _ in 0..sampler.between(0, 3) {
            scope.omitted |= 1 << sampler.between(0, u64::from(Scope::PARTS) - 1);
        }
        // A failure that shows only after the faults may need fewer of them.
        if found.time_us > scope.until_us {
            let span_ms = scope.until_us.saturating_sub(scope.from_us) / 1_000;
            scope.until_us = scope.from_us + 1_000 * sampler.between(span_ms / 2, span_ms);
        }
        let text = set_seed(&scenario.to_string(), &scenario, run);
        let mut written = text.clone();
        let played = self.play_varied_until(&mut written, scope.clone(), found.time_us).ok()?;
        let failing =
            Failing { text: written, found: played.found.filter(|it| it.is_same_kind(found))? };
        Some(Attempt { faults: Self::faults_in(&failing), failing, text, scope })
    }

    /// How many faults come before a failure. One that lasts throughout a run counts as several.
    fn faults_in(Failing { text, found }: &Failing) -> usize {
        let weight = |scenario: &Scenario, kind: &Kind| match kind {
            Kind::At { time_us, .. } if *time_us > found.time_us || !scenario.is_fault(kind) => 0,
            Kind::At { action: Action::Network(..), .. } => RATE_FAULTS,
            kind => usize::from(matches!(kind, Kind::At { .. })),
        };
        let scenario = parse(text, &[Self::DECLARATION]).unwrap_or_default();
        scenario.lines().map(|(_, kind)| weight(&scenario, kind)).sum()
    }
}
