//! Shrinks a failing scenario to a smaller one that fails in the same way.
//!
//! `explore::Shrink` proposes smaller scenarios, and the harness plays and judges them. This file
//! decides what may change for each kind of failure, and stops when its budget is spent.

use crate::Harness;
use crate::guard::caught;
use crate::play::{Detector, Finding};
use happens_before::explore::{Hit, Proposal, Reductions, Shrink};
use happens_before::language::{Action, Expectation, Kind, Scenario, parse};
use happens_before::world::Protocol;

/// How many scenarios may be tried for one failure.
const TRIES_MAX: u64 = 5_000;

/// How many steps their runs may take in total.
const STEPS_MAX: u64 = 5_000_000;

/// A `chaos` line counts as this many lines, because it hides which faults matter.
const CHAOS_LINES: usize = 10;

/// A workload that needs more requests than this to fail is not written out as single requests.
const REQUESTS_MAX: usize = 40;

/// A scenario and its failure.
#[derive(Clone)]
pub struct Failing {
    pub text: String,
    pub found: Finding,
}

impl<P: Protocol> Harness<P> {
    /// The smallest scenario found that fails in the same way, which may be the original.
    ///
    /// A scenario may grow on the way, when its faults or its workload are written out. So if
    /// shrinking does not finish, the shortest one so far is the result.
    pub(crate) fn shrink(&self, failing: Failing) -> Failing {
        let mut smaller = vec![failing.clone()];
        // The shrinker also plays runs of its own, and these may panic.
        let is_done = caught(|| self.propose(&failing, &mut smaller)) == Ok(Some(()));
        let fits = |last: &&Failing| is_done && length(&last.text) <= length(&failing.text);
        let shortest = || smaller.iter().rev().min_by_key(|smaller| length(&smaller.text));
        smaller.last().filter(fits).or_else(shortest).cloned().unwrap_or(failing)
    }

    /// What can change without making this failure one that a correct protocol has too.
    fn reductions(&self, original: &Scenario, found: &Finding) -> Option<Reductions> {
        let mut allowed = Reductions::FAULTS;
        match found.detector {
            Detector::Check | Detector::Assumption | Detector::Panic => {
                allowed = Reductions::ALL;
                allowed.settings = false;
            }
            Detector::Test | Detector::Deadline => {
                allowed.nodes = true;
                allowed.workload = self.passes_when_idle(original);
                // It must recover from faults of any length, whereas an invariant may assume that
                // none lasts longer than the test's own do.
                allowed.times = found.detector == Detector::Deadline;
            }
            Detector::Line => {}
            Detector::Search | Detector::Run => return None,
        }
        Some(allowed)
    }

    /// Whether the test passes without faults or work. If not, its properties need the work.
    fn passes_when_idle(&self, scenario: &Scenario) -> bool {
        let mut idle = scenario.clone();
        idle.statements.retain(|statement| {
            use Kind::{Always, At, Chaos, Client, Expect, Fate, Never, When};
            let kind = &statement.kind;
            !matches!(kind, At { .. } | When { .. } | Fate { .. } | Chaos(_) | Client { .. })
                && !matches!(kind, Expect(_) | Always(_) | Never(_))
        });
        self.play_until(&idle.to_string(), u64::MAX).is_ok_and(|played| played.found.is_none())
    }

    /// Appends each smaller scenario that fails to `smaller`. Returns `None` unless it has finished.
    fn propose(&self, failing: &Failing, smaller: &mut Vec<Failing>) -> Option<()> {
        let Failing { text, found } = failing;
        let original = parse(text, &[P::DECLARATION]).ok()?;
        let allowed = self.reductions(&original, found)?;
        // Expected violations are not failures, so they must stay expected.
        let keeps = |kind: &Kind| {
            matches!(kind, Kind::Expect(Expectation::Violated(..)))
                || kind.to_string() == found.check
        };
        let hit = hit_of(found, self.play_until(text, found.time_us).ok()?.steps);
        let mut shrink = Shrink::judged_by_caller(text, hit, allowed, keeps, Self::KNOWN).ok()?;
        while !shrink.progress().over {
            let progress = shrink.progress();
            if progress.played >= TRIES_MAX || progress.steps >= STEPS_MAX {
                return None;
            }
            let proposals = shrink.ask(1);
            let mut results = Vec::new();
            for proposal in &proposals {
                let (again, steps) = self.consider(proposal, &original, found);
                results.push((again.as_ref().map(|again| hit_of(&again.found, steps)), steps));
                smaller.extend(again);
            }
            shrink.tell(proposals, &results);
        }
        Some(())
    }

    /// Plays a proposal. Returns its failure if that is of the original kind, and the steps taken.
    fn consider(
        &self,
        proposal: &Proposal,
        original: &Scenario,
        found: &Finding,
    ) -> (Option<Failing>, u64) {
        let text = proposal.candidate().to_string();
        let played = (self.is_acceptable(original, proposal.candidate()))
            .then(|| self.play_until(&text, proposal.until_us()).ok());
        let Some(played) = played.flatten() else { return (None, 0) };
        let again = played.found.filter(|other| other.is_same_kind(found));
        (again.map(|found| Failing { text, found }), played.steps)
    }

    /// Whether a smaller scenario stays within the test's range of nodes, and has few enough requests
    /// to be readable.
    fn is_acceptable(&self, original: &Scenario, smaller: &Scenario) -> bool {
        let nodes = match self.scenario {
            Some(_) => original.nodes()..=original.nodes(),
            None => self.nodes.clone(),
        };
        let requests = |of: &Scenario| {
            let kinds = of.statements.iter().map(|statement| &statement.kind);
            kinds
                .filter(|kind| matches!(kind, Kind::At { action: Action::Request(..), .. }))
                .count()
        };
        nodes.contains(&smaller.nodes())
            && requests(smaller) <= REQUESTS_MAX.max(requests(original))
    }
}

/// The shrinker replays a run up to its hit, so a hit comes just before a panic that ends the run.
fn hit_of(found: &Finding, steps: u64) -> Hit {
    let time_us = found.time_us.saturating_sub((found.detector == Detector::Panic).into());
    Hit { time_us, steps }
}

/// How much a person has to read, in lines.
fn length(text: &str) -> usize {
    let weight = |line: &str| match line.split_whitespace().next() {
        Some("chaos") => CHAOS_LINES,
        word => usize::from(word.is_some()),
    };
    text.lines().map(weight).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chaos_line_counts_as_several_lines() {
        assert_eq!(length("nodes 1\n\nchaos intensity=5\n"), 1 + CHAOS_LINES);
    }
}
