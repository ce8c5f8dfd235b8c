//! What would help? It answers "Why", and then tries the usual remedies for the causes found.
//!
//! Each remedy is played with the scenario's seed. If it helps there, it and the unchanged design
//! are played with further seeds.

mod business;
pub(super) mod data;
mod outcome;
mod table;

use super::report::{Remedy, Report, listing};
use super::trial::Job;
use super::why::search::{SEED_SHIFT, SEEDS, members, run_id};
use super::why::suspects::{self, Role};
use super::why::{Case, Why};
use super::{Question, Results, RunId, Source};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use outcome::Runs;
use table::Proposal;

/// It is set in the ID of a remedy's run, whose lowest bits are the remedy's number.
const REMEDY: RunId = 1 << 30;
/// The most remedies for the main problem, and for the other one.
const REMEDIES_MAX: [usize; 2] = [10, 6];

pub(super) struct Remedies {
    why: Why,
    /// The scenario as its author wrote it.
    text: String,
}

/// A proposal, and the position of the problem that it is for.
type Candidate = (usize, Proposal);

impl Remedies {
    pub fn new(source: &Source, period_us: Option<(u64, u64)>) -> Remedies {
        Remedies { why: Why::new(source, period_us), text: source.text.clone() }
    }

    /// There are none until the causes are known.
    fn candidates(&self, case: &Case) -> Vec<Candidate> {
        let (design, mut candidates) = (&self.why.source.design, Vec::<Candidate>::new());
        let Some(verdict) = &case.verdict else { return candidates };
        for ((position, problem), most) in case.problems.iter().enumerate().zip(REMEDIES_MAX) {
            let proposals = match &problem.error {
                Some(error) => data::proposals(design, error),
                None if position > 0 => {
                    let suspects = suspects::propose(&self.why.source, case.own, problem);
                    table::proposals(design, case.own, suspects.iter())
                }
                // Without a proven cause, the suspects are still worth a try.
                None if verdict.causes == 0 => {
                    table::proposals(design, case.own, case.suspects.iter())
                }
                None => {
                    let causes = members(verdict.causes).map(|it| &case.suspects[it]);
                    let busiest = case.suspects.iter().find(|it| it.role == Role::Bottleneck);
                    table::proposals(design, case.own, causes.chain(busiest))
                }
            };
            let first = candidates.len();
            for proposal in proposals {
                let is_new = candidates.iter().all(|(_, it)| it.change != proposal.change);
                candidates.extend(
                    (is_new && candidates.len() < first + most).then_some((position, proposal)),
                );
            }
        }
        candidates
    }

    /// The runs that a candidate needs, given those that have been played.
    fn runs_of(
        case: &Case,
        number: u32,
        (position, _): &Candidate,
        results: &Results,
    ) -> Vec<RunId> {
        let helps = |it| outcome::helps(&case.problems[*position], case.own, it);
        let seeds = if results.get(&(REMEDY | number)).is_some_and(helps) { SEEDS } else { 1 };
        (0..seeds).flat_map(|seed| [run_id(0, seed), REMEDY | run_id(number, seed)]).collect()
    }

    fn remedy(
        &self,
        case: &Case,
        number: u32,
        (position, proposal): &Candidate,
        runs: &Runs,
    ) -> Option<Remedy> {
        let problem = &case.problems[*position];
        let scenario = proposal.change.edited(&self.text, &self.why.source.design).ok()?;
        let lacking = |text: &str, other: &str| -> Vec<String> {
            let statements =
                text.lines().map(str::trim).filter(|it| !it.is_empty() && !it.starts_with('#'));
            statements
                .filter(|line| other.lines().all(|it| it.trim() != *line))
                .map(String::from)
                .collect()
        };
        Some(Remedy {
            title: proposal.title.clone(),
            cures: runs.cures(problem),
            effect: runs.effect(problem, *position == 0),
            drawbacks: runs.drawbacks().into_iter().chain(proposal.caveat.clone()).collect(),
            added_lines: lacking(&scenario, &self.text),
            removed_lines: lacking(&self.text, &scenario),
            scenario,
            run: REMEDY | number,
        })
    }
}

impl Question for Remedies {
    fn runs(&self, results: &Results) -> Vec<RunId> {
        let Some(case) = self.why.case(results) else { return self.why.runs(results) };
        let (candidates, mut runs) = (self.candidates(&case), case.runs.clone());
        for run in (0..)
            .zip(&candidates)
            .flat_map(|(number, it)| Remedies::runs_of(&case, number, it, results))
        {
            runs.extend(Some(run).filter(|it| !runs.contains(it)));
        }
        runs
    }

    fn job(&self, run: RunId, results: &Results) -> Option<Job> {
        if run & REMEDY == 0 {
            return self.why.job(run, results);
        }
        let (case, run) = (self.why.case(results)?, run & !REMEDY);
        let (_, proposal) =
            self.candidates(&case).into_iter().nth((run % (1 << SEED_SHIFT)) as usize)?;
        Some(self.why.changed(&proposal.title, &proposal.change, run >> SEED_SHIFT, case.own))
    }

    fn uses_stopped(&self, run: RunId) -> bool {
        self.why.uses_stopped(run)
    }

    fn report(&self, results: &Results) -> Report {
        let Some(case) = self.why.case(results) else { return self.why.report(results) };
        let mut report = self.why.describe(&case, results);
        let (candidates, mut ranked, mut sufficient) =
            (self.candidates(&case), Vec::new(), Vec::new());
        for (number, candidate) in (0..).zip(&candidates) {
            let all = Remedies::runs_of(&case, number, candidate, results).into_iter();
            let Some(all) = all.map(|it| results.get(&it)).collect::<Option<Vec<_>>>() else {
                continue;
            };
            let [before, after] =
                [0, 1].map(|side| all.iter().copied().skip(side).step_by(2).collect());
            let (runs, problem) = (Runs { before, after }, &case.problems[candidate.0]);
            if runs.after.len() == 1 || !runs.is_confirmed(problem) {
                report
                    .ineffective
                    .extend(runs.after[0].cut_short.is_none().then(|| candidate.1.title.clone()));
            } else if let Some(remedy) = self.remedy(&case, number, candidate, &runs) {
                let harm = if remedy.cures { remedy.drawbacks.len() } else { 0 };
                if sufficient.iter().any(|&(it, least)| {
                    candidate.1.is_needless_beside(it, !remedy.cures || least <= harm)
                }) {
                    continue;
                }
                sufficient.extend(remedy.cures.then_some((&candidate.1.change, harm)));
                ranked.push((
                    (
                        candidate.0,
                        runs.is_trade(problem),
                        !remedy.cures,
                        harm,
                        runs.left(problem),
                        number,
                    ),
                    remedy,
                ));
            }
        }
        ranked.sort_by_key(|it| it.0);
        report.remedies = ranked.into_iter().map(|it| it.1).collect();
        if !report.remedies.is_empty() {
            report.notes.push(format!(
                "Each remedy was played with {SEEDS} seeds, and its figures are medians."
            ));
        }
        report.notes.extend(listing("These changes did not help", &report.ineffective));
        report
    }
}
