//! Plays a run again with other endings, each of which can show a stall that the first one hides.
//!
//! | Ending | When it is played |
//! |---|---|
//! | Played on to the deadline | A kept scenario ends before it |
//! | Longer, and without clients | A property has not been seen to stay true, or the last reads have no answer |
//! | Without the last power cut, which cures a stuck server | A store has an `eventually` property |
//! | The work goes on | The test asks for progress under load, or a store was silent when its faults ended |
//! | A minority stays down | The test asks for that |

mod scenarios;

pub use scenarios::{calm_us, lengthened};

use crate::Harness;
use crate::clients::silence;
use crate::liveness::Liveness;
use crate::play::Played;
use happens_before::language::{Diagnostic, Scenario, parse};
use happens_before::world::Protocol;

/// A store that must go on serving is watched for at least this long after the faults.
const SERVING_US: u64 = 3_000_000;

/// The scenario of an ending, and its result.
type Outcome = Result<(String, Played), Vec<Diagnostic>>;

impl<P: Protocol> Harness<P> {
    /// Plays a run again with each ending that can show more. If one fails, `text` becomes its scenario.
    pub(crate) fn play_other_endings(
        &self,
        text: &mut String,
        first: Played,
    ) -> Result<Played, Vec<Diagnostic>> {
        let (original, was_silent) = (text.clone(), first.was_silent);
        let (longer, first) = self.play_to_deadline(original.clone(), first)?;
        let (settled, mut played) = self.settle(longer, first)?;
        *text = settled;
        let is_wanted = self.has_last_reads() && (was_silent || self.settling_us().is_some())
            || self.liveness != Liveness::default();
        if played.found.is_some() || self.scenario.is_some() || !is_wanted {
            return Ok(played);
        }
        let scenario = parse(&original, &[Self::DECLARATION])?;
        if let Some(other) = self.without_power_cut(&scenario) {
            let (other, again) = self.play_and_settle(other)?;
            if again.found.is_some() {
                *text = other;
                return Ok(again);
            }
            played.verdicts = again.verdicts;
        }
        let under_load = || self.play_under_load(&scenario, was_silent);
        let with_minority_down = || self.play_with_minority_down(&scenario);
        let endings: [&dyn Fn() -> Option<Outcome>; 2] = [&under_load, &with_minority_down];
        for ending in endings {
            let Some((other, again)) = ending().transpose()? else { continue };
            if again.found.is_some() {
                *text = other;
                return Ok(again);
            }
            played.judged = played.judged.or(again.judged);
        }
        Ok(played)
    }

    /// Plays a kept scenario on, if it ends before its `eventually` properties can be judged.
    fn play_to_deadline(&self, text: String, played: Played) -> Outcome {
        let Some(early) = played.ended_early.filter(|_| self.has_kept_scenario()) else {
            return Ok((text, played));
        };
        let longer = self.played_on(&parse(&text, &[Self::DECLARATION])?, early);
        self.play(&longer, false).map(|played| (longer, played))
    }

    /// Plays a run again for longer and without its clients, if it needs that.
    fn settle(&self, text: String, played: Played) -> Outcome {
        let Some(unsettled) = played.unsettled else { return Ok((text, played)) };
        let longer = self.extended(&parse(&text, &[Self::DECLARATION])?, unsettled);
        let mut again = self.play(&longer, false)?;
        again.judged = again.judged.or(played.judged);
        Ok((longer, again))
    }

    fn play_and_settle(&self, text: String) -> Outcome {
        let played = self.play(&text, false)?;
        self.settle(text, played)
    }

    fn play_under_load(&self, scenario: &Scenario, was_silent: bool) -> Option<Outcome> {
        let is_asked_for = self.liveness.under_load;
        if self.has_last_reads() && (is_asked_for || was_silent) {
            let busy = scenarios::with_clients_going_on(scenario);
            return Some(self.play_busy_store(&busy, is_asked_for));
        }
        // A protocol's own clients go on in every run.
        let busy = self.with_operations_going_on(scenario).filter(|_| is_asked_for)?;
        Some(self.play(&busy, false).map(|played| (busy, played)))
    }

    fn play_with_minority_down(&self, scenario: &Scenario) -> Option<Outcome> {
        let busy =
            self.liveness.minority_down.then(|| scenarios::with_clients_going_on(scenario))?;
        let outage = scenarios::with_minority_down(&busy)?;
        if self.has_last_reads() {
            match self.play_busy_store(&outage, true) {
                Ok((_, played)) if played.found.is_none() && self.settling_us().is_some() => {}
                outcome => return Some(outcome),
            }
            return Some(
                self.play_and_settle(self.extended(&outage, scenarios::quiet_end(&outage))),
            );
        }
        Some(self.play_and_settle(outage.to_string()))
    }

    /// Plays a store whose clients go on, until it has answered them or has been silent for too long.
    /// If `must_serve`, it is not enough to answer what it owed when the faults ended.
    fn play_busy_store(&self, scenario: &Scenario, must_serve: bool) -> Outcome {
        let calm_us = calm_us(scenario);
        let watched_us = self.settling_us().unwrap_or(0).max(SERVING_US);
        let end_us = calm_us + silence::DEADLINE_US.max(watched_us) + 1_000;
        let text = lengthened(scenario, "", end_us);
        let serving_until_us = must_serve.then_some(calm_us + watched_us);
        self.play_until_answered(&text, serving_until_us).map(|played| (text, played))
    }
}
