//! Coverage counts for a sweep. A sweep that never crashed a node, or never saw a vote refused, has
//! shown nothing about that case, and its tally says so.

mod counter;

pub use counter::Counter;

use super::check_counts::CheckCounts;
use crate::run::{Claim, ClaimKind, ClaimStatus, Claims};
use alloc::collections::BTreeMap;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A count of 0 is reported as missing only after this many random runs.
const RANDOM_RUNS_MIN: u64 = 100;

/// The coverage of one kind of event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Count {
    /// How often it happened.
    pub times: u64,
    /// How many opportunities it had: the runs, or for a fault the lines, that could have caused
    /// it.
    pub enabled: u64,
}

/// What one or more runs exercised.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Tally {
    /// The number of runs.
    pub runs: u64,
    /// How many of the runs were randomly generated.
    drawn: u64,
    /// The total number of steps.
    pub steps: u64,
    /// The total number of trace events.
    pub events: u64,
    /// Steps and answered operations of each run.
    sizes: Vec<(u64, u64)>,
    /// By heading, then by name.
    rows: BTreeMap<String, BTreeMap<String, Count>>,
    /// By the check's plain name.
    checks: BTreeMap<String, CheckCounts>,
    /// The same for the expectations that a user has written, by their text.
    lines: BTreeMap<String, CheckCounts>,
    /// The same for the lines that ask for something, which hold where they have had their effect.
    actions: BTreeMap<String, CheckCounts>,
}

/// The prefix of the rows that count the runs stopped by a limit.
const STOPPED_AT: &str = "runs stopped at ";

/// The headings of the coverage table, in order.
pub const HEADINGS: &[&str] = &["operations", "events", "faults", "lost", "also"];

impl Tally {
    /// Adds the counts of another tally.
    pub fn merge(&mut self, other: &Tally) {
        self.runs += other.runs;
        self.drawn += other.drawn;
        self.steps += other.steps;
        self.events += other.events;
        self.sizes.extend(&other.sizes);
        for (name, counts) in &other.checks {
            self.add_check(name, counts);
        }
        for (line, counts) in &other.lines {
            self.lines.entry(line.clone()).or_default().merge(counts);
        }
        for (line, counts) in &other.actions {
            self.actions.entry(line.clone()).or_default().merge(counts);
        }
        for (heading, rows) in &other.rows {
            for (name, count) in rows {
                self.count(heading, name, *count);
            }
        }
    }

    fn count(&mut self, heading: &str, name: &str, more: Count) {
        let rows = self.rows.entry(heading.to_string()).or_default();
        let row = rows.entry(name.to_string()).or_default();
        row.times += more.times;
        row.enabled += more.enabled;
    }

    /// Counts something that only the caller knows about, under a heading of its own.
    pub fn add_times(&mut self, heading: &'static str, name: &str, times: u64) {
        self.add(heading, name, times, false);
    }

    /// Counts the verdicts on a check that only the caller judges.
    pub fn add_check(&mut self, name: &str, counts: &CheckCounts) {
        self.checks.entry(name.to_string()).or_default().merge(counts);
    }

    /// Counts what has become of a line that the user has written.
    #[doc(hidden)]
    pub fn add_line(&mut self, claim: Claim) {
        let all = if claim.kind == ClaimKind::Action { &mut self.actions } else { &mut self.lines };
        let counts = CheckCounts::of_claim(&claim);
        all.entry(claim.name).or_default().merge(&counts);
    }

    fn add(&mut self, heading: &'static str, name: &str, times: u64, enabled: bool) {
        self.count(heading, name, Count { times, enabled: u64::from(enabled) });
    }

    /// The rows under a heading.
    pub fn rows(&self, heading: &str) -> impl Iterator<Item = (&str, Count)> {
        let rows = self.rows.get(heading).into_iter().flatten();
        rows.map(|(name, count)| (name.as_str(), *count))
    }

    /// How often something happened.
    pub fn times(&self, heading: &'static str, name: &str) -> u64 {
        let row = self.rows.get(heading).and_then(|rows| rows.get(name));
        row.map_or_default(|count| count.times)
    }

    /// Each check's plain name, with its verdicts.
    pub fn checks(&self) -> impl Iterator<Item = (&str, &CheckCounts)> {
        self.checks.iter().map(|(name, counts)| (name.as_str(), counts))
    }

    /// The checks that neither held nor were violated in any run.
    pub fn never_judged(&self) -> impl Iterator<Item = (&str, &CheckCounts)> {
        self.checks().filter(|(_, it)| it.runs() == self.runs && it.holds + it.violated == 0)
    }

    /// What the runs have judged of each check and line. A line needs a verdict in at least one run.
    /// Whether any run `has_failed` or `is_unknown` comes from their [reports](super::Report).
    #[doc(hidden)]
    pub fn claims(&self, has_failed: bool, is_unknown: bool) -> Claims {
        let status = match () {
            _ if has_failed => ClaimStatus::Violated,
            _ if is_unknown => ClaimStatus::Unknown,
            _ if self.runs == 0 => ClaimStatus::NotJudged,
            _ => ClaimStatus::Holds,
        };
        let whole = Claim::new(ClaimKind::Check, "Every run passes", status).asked();
        self.checks
            .iter()
            .map(|(name, counts)| counts.claim(name))
            .chain(self.lines())
            .chain([whole])
            .collect()
    }

    /// The claims of the lines that the user has written.
    #[doc(hidden)]
    pub fn lines(&self) -> impl Iterator<Item = Claim> {
        let claim = |kind, line: &str, counts: &CheckCounts| {
            let claim = Claim { kind, ..counts.claim(line).asked() };
            match counts {
                CheckCounts { unknown: 1.., violated: 0, .. } => {
                    Claim { status: ClaimStatus::Unknown, ..claim }
                }
                // Of two equal lines, only one may have had an effect in any run.
                _ if counts.not_judged >= self.runs => {
                    Claim { status: ClaimStatus::NotJudged, ..claim }
                }
                _ => claim,
            }
        };
        let lines =
            self.lines.iter().map(move |(line, it)| claim(ClaimKind::of_line(line), line, it));
        lines.chain(self.actions.iter().map(move |(line, it)| claim(ClaimKind::Action, line, it)))
    }

    /// The limits at which runs have stopped, such as "the limit of 4 MB of appended text".
    pub fn limits(&self) -> impl Iterator<Item = &str> {
        self.rows("also").filter_map(|(name, _)| name.strip_prefix(STOPPED_AT))
    }

    /// The median number of steps and the median number of answered operations in a run.
    pub fn median(&self) -> (u64, u64) {
        let median_of = |of: fn(&(u64, u64)) -> u64| {
            let mut values: Vec<u64> = self.sizes.iter().map(of).collect();
            values.sort_unstable();
            values.get(values.len() / 2).copied().unwrap_or(0)
        };
        (median_of(|size| size.0), median_of(|size| size.1))
    }

    /// What could have happened but never did, such as "faults: crash". The list is empty after
    /// only a few random runs, which cannot be expected to reach everything.
    pub fn missing(&self) -> Vec<String> {
        if (1..RANDOM_RUNS_MIN).contains(&self.drawn) {
            return Vec::new();
        }
        let is_missing = |count: &Count| count.enabled > 0 && count.times == 0;
        let mut missing = Vec::new();
        for (heading, rows) in &self.rows {
            let never = rows.iter().filter(|(_, count)| is_missing(count));
            missing.extend(never.map(|(name, _)| alloc::format!("{heading}: {name}")));
        }
        missing
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tally_of(times: u64) -> Tally {
        let mut tally = Tally { runs: 1, drawn: 1, ..Tally::default() };
        tally.add("faults", "crash", times, true);
        tally.add("lost", "inbox full", 0, false);
        tally.sizes.push((times, 1));
        tally
    }

    #[test]
    fn what_was_enabled_and_never_happened_is_missing() {
        let mut all = Tally::default();
        for _ in 1..RANDOM_RUNS_MIN {
            all.merge(&tally_of(0));
        }
        assert!(all.missing().is_empty(), "too few runs to say so");
        all.merge(&tally_of(0));
        assert_eq!(all.missing(), ["faults: crash"]);
        all.merge(&tally_of(3));
        assert!(all.missing().is_empty());
        assert_eq!((all.times("faults", "crash"), all.median()), (3, (0, 1)));
    }
}
