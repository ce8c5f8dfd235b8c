//! What would help? It answers "Why", and then tries correcting the causes, and their usual remedies.
//!
//! The remedies for the first verdict of "Why" are tried before the less likely causes are, because
//! the user is waiting for them. The final verdict can add more.
//!
//! | Cause | Usual remedies |
//! |---|---|
//! | An outage | A spare instance or copy, failover, retries, a circuit breaker, or making the call optional |
//! | A slow or failing part | A timeout with a breaker, retries, hedging, or another balancing policy |
//! | Overload, a quota or a retry storm | More instances, replicas, shards or workers; shedding; combined reads; a higher limit; a retry budget |
//! | Many calls for one request | One batched call, calls in parallel, or hedging |
//! | Distance | One region |
//! | A stale read or a lost write | Reading the primary, synchronous replication, invalidation, leases, or a durable queue |
//! | A lost update or a seat sold twice | An atomic change or a conditional write |
//! | A repeated effect | An idempotency key, or a single attempt |
//! | A request that is half done | A refund, a transaction, an outbox, or retries with idempotency keys |

mod business;
pub(super) mod data;
mod outcome;
mod selection;
mod table;

use super::change::lines_not_in;
use super::goals::without_outdated;
use super::report::{Remedy, Report, listing};
use super::trial::{Job, Observation};
use super::why::search::{SEED_SHIFT, SEEDS, Search, Verdict, run_id};
use super::why::suspects::{self, Round, Suspect};
use super::why::{Case, Why, distinct, second_pass_stage};
use super::{Question, Results, RunId, Source, Stage};
use crate::design::Design;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use core::cell::OnceCell;
use selection::{Card, Selection};
use table::Proposal;

/// It is set in the ID of a remedy's run, whose lowest bits are the remedy's number.
const REMEDY: RunId = 1 << 30;
/// The most remedies for the main problem, and for the other one.
const REMEDIES_MAX: [usize; 2] = [12, 8];

pub(super) struct Remedies {
    why: Why,
    /// The scenario as its author wrote it.
    text: String,
    /// Those for the first verdict.
    early: OnceCell<Vec<Candidate>>,
    /// Those for the final verdict, and then the other early ones.
    all: OnceCell<Vec<Candidate>>,
}

#[derive(Clone)]
struct Candidate {
    /// The position of the problem that it is for.
    position: usize,
    proposal: Proposal,
    /// With the scenario's own seed. An experiment of "Why" with the same change is not played again.
    run: RunId,
    /// The position of the proof whose cause it corrects.
    proof: Option<usize>,
}

/// The remedy that makes an experiment's changes, if the design's author can.
fn correction(suspects: &[&Suspect]) -> Option<Proposal> {
    let titles = suspects.iter().map(|it| it.remedy.clone()).collect::<Option<Vec<_>>>()?;
    let change = suspects.iter().map(|it| it.change.clone()).reduce(|all, it| all.and(&it))?;
    let caveat = suspects.iter().find_map(|it| it.caveat.clone());
    Some(Proposal { caveat, ..Proposal::new(titles.join(". "), change) })
}

/// The corrections of the causes, other free changes that have removed the problem, and the usual
/// remedies. These know better than an experiment how many machines to add.
fn proposals(
    design: &Design,
    own: &Observation,
    search: &Search,
    verdict: &Verdict,
) -> Vec<Proposal> {
    let proven =
        Vec::from_iter(verdict.proofs.iter().map(|it| Vec::from_iter(search.members(*it))));
    let causes = proven.concat();
    let mut usual = match &search.problem.error {
        Some(error) => data::proposals(design, error),
        // Without a proven cause, the suspects are still worth a try.
        None if causes.is_empty() => table::proposals(design, own, search.suspects.iter()),
        None => {
            let busiest = search.suspects.iter().find(|it| it.round == Round::Bottlenecks);
            table::proposals(design, own, causes.iter().copied().chain(busiest))
        }
    };
    usual.retain(|usual| !causes.iter().any(|it| it.overrides(&usual.change)));
    let (mut paid, mut free): (Vec<_>, Vec<_>) =
        proven.into_iter().partition(|it| it[0].round == Round::Capacity);
    let is_usual = |it: &Suspect| usual.iter().any(|usual| usual.change.sets_same_as(&it.change));
    paid.retain(|it| !is_usual(it[0]));
    // With one seed, nearly any change removes a rare problem.
    let others = verdict.promising.iter().map(|it| search.suspect(*it));
    let others = others.filter(|it| it.round < Round::Capacity && !search.problem.is_rare);
    let mut others = others.filter(|it| it.remedy.is_some());
    free.extend(
        others.find(|other| causes.iter().all(|it| !it.overlaps(other))).map(|it| vec![it]),
    );
    let [free, paid] =
        [free, paid].map(|all| Vec::from_iter(all.iter().filter_map(|it| correction(it))));
    [free, usual, paid].concat()
}

impl Remedies {
    pub fn new(source: &Source, period_us: Option<(u64, u64)>) -> Remedies {
        let (why, text) = (Why::new(source, period_us), source.text.clone());
        Remedies { why, text, early: OnceCell::new(), all: OnceCell::new() }
    }

    /// There are none until the first verdict.
    fn candidates(&self, case: &Case) -> &[Candidate] {
        let nothing = Verdict::default();
        let (first, last) = match &case.search {
            Some(Search { first: Some((first, _)), last, .. }) => (first, last.as_ref()),
            None if case.is_explained() => (&nothing, None),
            _ => return &[],
        };
        let early = self.early.get_or_init(|| self.choose(case, first, &[]));
        last.map_or(early, |last| self.all.get_or_init(|| self.choose(case, last, early)))
    }

    /// A change that is among the `early` ones keeps its run.
    fn choose(&self, case: &Case, verdict: &Verdict, early: &[Candidate]) -> Vec<Candidate> {
        let (design, mut candidates) = (&self.why.source.design, Vec::<Candidate>::new());
        let tried = case.search.as_ref().map_or(&[][..], |it| it.suspects);
        for ((position, problem), most) in case.problems.iter().enumerate().zip(REMEDIES_MAX) {
            let proposals = match (&case.search, &problem.error) {
                (Some(search), _) if position == 0 => proposals(design, case.own, search, verdict),
                (Some(_), _) if problem.is_minor() => continue,
                (_, Some(error)) => data::proposals(design, error),
                _ => {
                    let suspects = suspects::propose(&self.why.source, case.own, problem);
                    let written = suspects.iter().filter(|it| it.round == Round::Written).take(2);
                    let others = suspects.iter().filter(|it| it.round != Round::Workload);
                    let usual = table::proposals(design, case.own, others);
                    written.filter_map(|it| correction(&[it])).chain(usual).collect()
                }
            };
            let first = candidates.len();
            for proposal in proposals {
                let is_new = candidates.iter().all(|it| it.proposal.change != proposal.change);
                if is_new && candidates.len() < first + most {
                    let same = (1..).zip(tried).find(|(_, it)| it.change == proposal.change);
                    let known = early.iter().find(|it| it.proposal.change == proposal.change);
                    let run = same.map(|it| it.0).or(known.map(|it| it.run));
                    let run = run.unwrap_or(REMEDY | (early.len() + candidates.len()) as RunId);
                    // A usual remedy may need fewer machines than the experiment had.
                    let corrects = |&proof: &RunId| {
                        let suspects = case.search.iter().flat_map(|it| it.members(proof));
                        proof == run
                            || matches!(Vec::from_iter(suspects)[..], [it] if it.round == Round::Capacity && it.change.sets_same_as(&proposal.change))
                    };
                    let proof = verdict.proofs.iter().position(corrects);
                    candidates.push(Candidate { position, proposal, run, proof });
                }
            }
        }
        let others = early.iter().filter(|old| candidates.iter().all(|it| it.run != old.run));
        let others = Vec::from_iter(others.map(|it| Candidate { proof: None, ..it.clone() }));
        [candidates, others].concat()
    }

    fn select<'a>(&'a self, case: &'a Case<'a>, results: &'a Results) -> Selection<'a> {
        selection::select(&self.why.source.design, case, self.candidates(case), results)
    }

    fn remedy(&self, case: &Case, card: &Card) -> Option<Remedy> {
        let Card { candidate, runs, is_shown } = card;
        let Candidate { position, proposal, .. } = candidate;
        let (design, problem) = (&self.why.source.design, &case.problems[*position]);
        let scenario =
            without_outdated(&proposal.change.edited(&self.text, design).ok()?, runs.after[0])?;
        let caveat = proposal.hidden_price(design).map(|it| it.0).or(proposal.caveat.clone());
        Some(Remedy {
            title: proposal.title.clone(),
            cures: card.is_confirmed() && runs.cures(problem) && runs.after[0].reprieve.is_none(),
            effect: runs.effect(problem, *position == 0),
            drawbacks: runs.drawbacks().into_iter().chain(caveat).collect(),
            added_lines: lines_not_in(&scenario, &self.text),
            removed_lines: lines_not_in(&self.text, &scenario),
            scenario,
            run: candidate.run,
            is_folded: !is_shown,
        })
    }
}

impl Question for Remedies {
    fn runs(&self, results: &Results) -> Vec<RunId> {
        let Some(case) = self.why.case(results) else { return self.why.runs(results) };
        let [first, later] = case.runs();
        distinct([first, self.select(&case, results).runs, later].concat())
    }

    fn stage(&self, results: &Results) -> Stage {
        let case = self.why.case(results).filter(|it| !it.own.is_stopped);
        let Some(case) = case.filter(|it| it.first_pass_stage(results).is_none()) else {
            return self.why.stage(results);
        };
        let (Selection { runs, is_ranked, .. }, [_, later]) =
            (self.select(&case, results), case.runs());
        let has_second_pass = case.search.as_ref().is_some_and(|it| it.has_skipped);
        if has_second_pass
            && (case.is_explained() || runs.iter().all(|it| results.contains_key(it)))
        {
            second_pass_stage([later, runs].concat(), results)
        } else if is_ranked {
            let until = if has_second_pass { 70 } else { 100 };
            let seeds = runs[self.candidates(&case).len()..].into();
            Stage::of(
                "Confirming the remedies with other seeds",
                55..until,
                &distinct(seeds),
                results,
            )
        } else {
            Stage::of("Trying remedies", 45..55, &runs, results)
        }
    }

    fn job(&self, run: RunId, results: &Results) -> Option<Job> {
        if run & REMEDY == 0 {
            return self.why.job(run, results);
        }
        let (case, seed) = (self.why.case(results)?, (run & !REMEDY) >> SEED_SHIFT);
        let candidate = self.candidates(&case).iter().find(|it| run_id(it.run, seed) == run)?;
        let Proposal { title, change, .. } = &candidate.proposal;
        Some(self.why.changed(title, change, seed, &case))
    }

    fn uses_stopped(&self, run: RunId) -> bool {
        self.why.uses_stopped(run)
    }

    fn report(&self, results: &Results) -> Report {
        let Some(case) = self.why.case(results) else { return self.why.report(results) };
        let mut report = self.why.describe(&case);
        let mut selection = self.select(&case, results);
        if let Some(early) = self.early.get().filter(|_| !selection.is_ranked) {
            // The cards stay while the final verdict's remedies are tried.
            selection = selection::select(&self.why.source.design, &case, early, results);
        }
        for card in &selection.cards {
            let all =
                if card.is_confirmed() { &mut report.remedies } else { &mut report.unconfirmed };
            all.extend(self.remedy(&case, card));
        }
        report.ineffective =
            selection.ineffective.iter().map(|it| it.proposal.title.clone()).collect();
        if selection.is_ranked
            && case.is_explained()
            && case.search.is_some()
            && selection.cards.is_empty()
        {
            let tried = listing("No change that was tried helps", &report.ineffective);
            report.details.push(tried.unwrap_or("No change of the design's own settings or steps applies to this problem, so none was tried.".into()));
        } else if !report.remedies.is_empty() {
            report.notes.push(format!(
                "The best remedies were played with {SEEDS} seeds. Their figures are for the design's \
                 own seed, and include the work that was still unfinished at the end of the run."
            ));
        }
        report
    }
}
