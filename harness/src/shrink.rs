//! Shrinks a failing scenario to a smaller one that fails in the same way.
//!
//! A violation of a declared check goes to `explore::Shrink`. That knows nothing of the test's own
//! invariants or of panics that end a run, so for those this file removes lines itself. Both keep
//! the test's settings, and both stop when their budget is spent.

use crate::Harness;
use crate::guard::caught;
use crate::play::{Detector, Finding};
use happens_before::explore::{Hit, Proposal, Shrink};
use happens_before::language::{
    Action, Expectation, Kind, Scenario, check_words, freeze_chaos, parse,
};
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

/// How much of the budget for one failure has been used.
#[derive(Default)]
struct Spent {
    tries: u64,
    steps: u64,
}

impl Spent {
    fn add(&mut self, steps: u64) {
        self.tries += 1;
        self.steps += steps;
    }

    fn is_exhausted(&self) -> bool {
        self.tries >= TRIES_MAX || self.steps >= STEPS_MAX
    }
}

impl<P: Protocol> Harness<P> {
    /// The smallest scenario found that fails in the same way, which may be the original.
    pub(crate) fn shrink(&self, failing: Failing) -> Failing {
        let shrunk = match failing.found.detector {
            Detector::Check | Detector::Assumption => self.shrink_declared(&failing),
            Detector::Test | Detector::Panic => self.shrink_lines(&failing),
            Detector::Search | Detector::Run => None,
        };
        let shorter = shrunk.filter(|shrunk| length(&shrunk.text) <= length(&failing.text));
        shorter.unwrap_or(failing)
    }

    /// Shrinks with `explore::Shrink`. A scenario may grow on the way, when its workload is written
    /// out, so if shrinking does not finish, the shortest one so far is the result.
    fn shrink_declared(&self, failing: &Failing) -> Option<Failing> {
        let mut smaller = Vec::new();
        // The shrinker also plays runs of its own, and these may panic.
        let done = caught(|| self.propose(failing, &mut smaller)).unwrap_or(false);
        let fits = |last: &&Failing| done && length(&last.text) <= length(&failing.text);
        let shortest = || smaller.iter().rev().min_by_key(|smaller| length(&smaller.text));
        smaller.last().filter(fits).or_else(shortest).cloned()
    }

    /// Appends each of the shrinker's successes to `smaller`. Returns whether it finished within
    /// budget.
    fn propose(&self, failing: &Failing, smaller: &mut Vec<Failing>) -> bool {
        let check = check_words(&failing.found.check);
        let Ok(original) = parse(&failing.text, &[P::DECLARATION]) else { return true };
        let Ok(mut shrink) = Shrink::among(&failing.text, Some(&check), Self::KNOWN) else {
            return true;
        };
        let mut spent = Spent::default();
        while !shrink.progress().over {
            if spent.is_exhausted() {
                return false;
            }
            let proposals = shrink.ask(1);
            let mut results = Vec::new();
            for proposal in &proposals {
                let (hit, text) = self.consider(proposal, &original, &failing.found, &mut spent);
                results.push((hit, 0));
                smaller.extend(text);
            }
            shrink.tell(proposals, &results);
        }
        true
    }

    /// Tries a proposal. It succeeds only if the harness, too, finds the original kind of failure
    /// in it.
    fn consider(
        &self,
        proposal: &Proposal,
        original: &Scenario,
        found: &Finding,
        spent: &mut Spent,
    ) -> (Option<Hit>, Option<Failing>) {
        if !self.is_acceptable(original, proposal.candidate()) {
            return (None, None);
        }
        let (hit, steps) = caught(|| proposal.play()).unwrap_or((None, 0));
        spent.add(steps);
        let Some(hit) = hit else { return (None, None) };
        let text = with_expected(proposal.candidate(), original);
        let found = self.fails_alike(&text, found, hit.time_us, spent);
        (found.is_some().then_some(hit), found.map(|found| Failing { text, found }))
    }

    /// The failure of a scenario up to `until_us`, if it is of the same kind as `found`.
    fn fails_alike(
        &self,
        text: &str,
        found: &Finding,
        until_us: u64,
        spent: &mut Spent,
    ) -> Option<Finding> {
        let played = self.play_until(text, until_us).ok()?;
        spent.add(played.steps);
        played.found.filter(|other| other.is_same_kind(found))
    }

    /// Whether a smaller scenario keeps the test's settings and range of nodes, and has few enough
    /// requests to be readable.
    fn is_acceptable(&self, original: &Scenario, smaller: &Scenario) -> bool {
        let nodes = match self.scenario {
            Some(_) => original.nodes()..=original.nodes(),
            None => self.nodes.clone(),
        };
        let settings = |of: &Scenario| -> Vec<Kind> {
            let kinds = of.statements.iter().map(|statement| &statement.kind);
            kinds.filter(|kind| matches!(kind, Kind::Set { .. })).cloned().collect()
        };
        let requests = |of: &Scenario| {
            let kinds = of.statements.iter().map(|statement| &statement.kind);
            kinds
                .filter(|kind| matches!(kind, Kind::At { action: Action::Request(..), .. }))
                .count()
        };
        nodes.contains(&smaller.nodes())
            && settings(original) == settings(smaller)
            && requests(smaller) <= REQUESTS_MAX.max(requests(original))
    }

    /// Removes lines for as long as the rest still fails.
    fn shrink_lines(&self, failing: &Failing) -> Option<Failing> {
        let known = [P::DECLARATION];
        let mut spent = Spent::default();
        let mut found = failing.found.clone();
        let mut fails = |text: &str| {
            let until_us = found.time_us + found.time_us / 4;
            let again = if spent.is_exhausted() {
                None
            } else {
                self.fails_alike(text, &found, until_us, &mut spent)
            };
            again.map(|again| found = again).is_some()
        };
        let scenario = parse(&failing.text, &known).ok()?;
        let frozen = freeze_chaos(&failing.text, &scenario, P::DECLARATION);
        let from = frozen.filter(|text| fails(text)).unwrap_or_else(|| failing.text.clone());
        let scenario = parse(&from, &known).ok()?;
        let kinds = scenario.statements.iter().map(|statement| &statement.kind);
        let lines = from.lines().zip(kinds.map(must_keep)).collect();
        let text = without_lines(lines, &mut fails);
        Some(Failing { text, found })
    }
}

/// Whether a line defines what is tested, so that shrinking must keep it.
fn must_keep(kind: &Kind) -> bool {
    matches!(
        kind,
        Kind::Title(_)
            | Kind::Protocol(_)
            | Kind::Nodes(_)
            | Kind::Seed(_)
            | Kind::Set { .. }
            | Kind::Expect(Expectation::Violated(..))
    )
}

/// The smaller scenario with the original's `expect violated` lines, since those violations are not
/// failures.
fn with_expected(smaller: &Scenario, original: &Scenario) -> String {
    let is_expected = |kind: &Kind| matches!(kind, Kind::Expect(Expectation::Violated(..)));
    let mut whole = smaller.clone();
    let expected = original.statements.iter().filter(|statement| is_expected(&statement.kind));
    whole.statements.extend(expected.cloned());
    whole.to_string()
}

/// How much a person has to read, in lines.
fn length(text: &str) -> usize {
    let weight = |line: &str| match line.split_whitespace().next() {
        Some("chaos") => CHAOS_LINES,
        word => usize::from(word.is_some()),
    };
    text.lines().map(weight).sum()
}

/// Removes lines, in large chunks at first, while `fails` says that the rest still fails. Lines
/// that are paired with `true` are kept.
fn without_lines(mut lines: Vec<(&str, bool)>, fails: &mut dyn FnMut(&str) -> bool) -> String {
    let text = |lines: &[(&str, bool)]| -> String {
        lines.iter().flat_map(|(line, _)| [line, "\n"]).collect()
    };
    let mut chunk = lines.len();
    while chunk > 0 {
        let mut from = 0;
        let mut shorter = false;
        while from < lines.len() {
            let to = (from + chunk).min(lines.len());
            let stay = lines[from..to].iter().filter(|(_, stays)| *stays);
            let rest: Vec<_> =
                lines[..from].iter().chain(stay).chain(&lines[to..]).copied().collect();
            if rest.len() < lines.len() && fails(&text(&rest)) {
                lines = rest;
                shorter = true;
            } else {
                from = to;
            }
        }
        if !(shorter && chunk == 1) {
            chunk /= 2;
        }
    }
    text(&lines)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn irrelevant_lines_are_removed_unless_they_must_be_kept() {
        let lines = ["nodes 1", "a", "b", "c", "d", "e"].map(|line| (line, line == "nodes 1"));
        let mut fails = |text: &str| text.contains("b\n") && text.contains("e\n");
        assert_eq!(without_lines(lines.to_vec(), &mut fails), "nodes 1\nb\ne\n");
    }

    #[test]
    fn a_chaos_line_counts_as_several_lines() {
        assert_eq!(length("nodes 1\n\nchaos intensity=5\n"), 1 + CHAOS_LINES);
    }
}
