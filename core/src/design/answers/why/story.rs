//! Puts the verdict of the experiments into words: the chain in one sentence, and then its proofs.

use super::problem::Problem;
use super::search::{SEED_SHIFT, SEEDS, Set, Verdict, members, run_id};
use super::suspects::{Role, Suspect};
use crate::design::Metric;
use crate::design::answers::report::{Table, capitalised, list};
use crate::design::answers::{Results, RunId};
use crate::run::measure::error_kinds::is_stale_read;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

pub struct Story<'a> {
    pub problem: &'a Problem,
    pub suspects: &'a [Suspect],
    pub results: &'a Results,
}

/// The words of an experiment, such as "with unlimited workers for db".
pub fn experiment(suspects: &[Suspect], set: Set) -> String {
    list(&Vec::from_iter(members(set).filter_map(|it| Some(&*suspects.get(it)?.experiment))))
}

/// Capitalises a clause unless it begins with a part's name, which keeps its spelling.
fn sentence(clause: &str) -> String {
    let is_plain = [
        "the ",
        "calls ",
        "retries ",
        "one ",
        "reads ",
        "conditional ",
        "a request ",
        "no ",
        "availability ",
    ]
    .iter()
    .any(|it| clause.starts_with(it));
    format!("{}.", if is_plain { capitalised(clause) } else { clause.into() })
}

impl Story<'_> {
    fn clauses(&self, verdict: &Verdict, roles: &[Role]) -> Option<String> {
        let causes = members(verdict.causes).map(|it| &self.suspects[it]);
        let mut causes = Vec::from_iter(causes.filter(|it| roles.contains(&it.role)));
        // Triggers are told in the order of their lines.
        causes.sort_by_key(|it| {
            (it.role, it.change.lines.keys().next().filter(|_| it.role == Role::Trigger))
        });
        let clauses = Vec::from_iter(causes.iter().map(|it| &*it.clause));
        (!clauses.is_empty()).then(|| list(&clauses))
    }

    /// The problem alone, while its cause is unknown.
    pub fn statement(&self) -> String {
        sentence(&self.problem.clause())
    }

    pub fn headline(&self, verdict: &Verdict) -> String {
        let first = self.clauses(verdict, &[Role::Trigger, Role::Setting, Role::Time]);
        let second = self.clauses(verdict, &[Role::Bottleneck, Role::Retries]);
        let effect = self.problem.clause();
        sentence(&match (first, second) {
            _ if self.problem.error.is_some() => effect,
            (Some(first), Some(second)) => format!("{first}, so {second}, and {effect}"),
            (Some(cause), None) | (None, Some(cause)) => format!("{cause}, so {effect}"),
            (None, None) => format!("{effect}, and no experiment has found the cause"),
        })
    }

    /// What an experiment showed, with both figures.
    pub fn proof(&self, set: Set) -> String {
        let (problem, seen) = (self.problem, &self.results[&run_id(set, 0)]);
        let rest = if problem.is_absent(seen) {
            ""
        } else {
            ", which removes most of the problem but not all"
        };
        let outcome = problem.outcome(seen);
        format!("{}, {outcome}{rest}.", capitalised(&experiment(self.suspects, set)))
    }

    pub fn details(&self, verdict: &Verdict) -> Vec<String> {
        let mut details = Vec::new();
        if let Some(error) = &self.problem.error {
            details.push(error.explanation.clone());
            let stale = self.results[&0]
                .whole
                .get(Metric::StaleReads)
                .filter(|it| *it > 1 && is_stale_read(error));
            details
                .extend(stale.map(|count| format!("In the whole run, {count} reads are stale.")));
            let causes = self.clauses(verdict, &[Role::Trigger, Role::Setting]);
            details.extend(causes.map(|it| format!("It happens because {it}.")));
        }
        details.extend(verdict.proofs.iter().map(|set| self.proof(*set)));
        let begins = |set: &&Set| members(**set).all(|it| self.suspects[it].role <= Role::Setting);
        if verdict.proofs.iter().filter(begins).count() > 1 {
            details
                .push("It takes these causes together: removing any one of them is enough.".into());
        } else if verdict.proofs.first().is_some_and(|set| !set.is_power_of_two()) {
            details.push("Removing only one of these causes is not enough.".into());
        }
        if verdict.proofs.is_empty() && verdict.may_be_chance {
            details.push(format!(
                "Some experiments removed it with this seed, but {} other seeds did not confirm that, so it may be chance.",
                SEEDS - 1
            ));
        } else if verdict.proofs.is_empty() && self.problem.error.is_some() {
            details.push("No experiment has found a fault or a setting that it depends on.".into());
        }
        details
    }

    /// A row for each experiment with the scenario's own seed, those that prove something first.
    pub fn table(&self, runs: &[RunId], proofs: &[Set]) -> Option<Table> {
        let mut table =
            Table::new("Experiments", &["Replay", "Result", "Seeds without the problem"]);
        let others =
            runs.iter().filter(|it| (1..1 << SEED_SHIFT).contains(*it) && !proofs.contains(it));
        for &set in proofs.iter().chain(others) {
            let Some(seen) = self.results.get(&set).filter(|it| !it.is_stopped) else { continue };
            let seeds = (0..SEEDS).map(|seed| run_id(set, seed)).filter(|it| runs.contains(it));
            let all: Vec<bool> = seeds
                .filter_map(|it| Some(self.problem.is_absent(self.results.get(&it)?)))
                .collect();
            let tally = format!("{} of {}", all.iter().filter(|it| **it).count(), all.len());
            let name = capitalised(&experiment(self.suspects, set));
            table.add([name.into(), self.problem.outcome(seen).into(), tally.into()], Some(set));
        }
        (!table.rows.is_empty()).then_some(table)
    }
}
