//! Ranks the remedies by their runs with the scenario's own seed, and confirms those that are shown
//! with further seeds. One that fails there gives its place to the next.
//!
//! Cures that cost nothing come first, then those that need more or larger machines, then those
//! that shed load, break another goal or give up a function, and last the changes that only help.
//! Within each group, the change that does least harm comes first.

use super::Candidate;
use super::outcome::{self, Runs};
use super::table::Price;
use crate::design::answers::why::Case;
use crate::design::answers::why::search::{SEEDS, run_id};
use crate::design::answers::{Results, RunId};
use crate::design::{Design, Metric};
use alloc::vec::Vec;

/// How many cures are shown for the main problem, and for the other one.
const SHOWN_MAX: [usize; 2] = [3, 1];
/// A cure that leaves this share of requests failing ranks below one that needs more machines.
const SHEDDING_PPM: u64 = 200_000;

/// A remedy that helps, as far as its runs show.
pub struct Card<'a> {
    pub candidate: &'a Candidate,
    /// With all seeds once it has been confirmed, and until then with one.
    pub runs: Runs<'a>,
    pub is_shown: bool,
}

#[derive(Default)]
pub struct Selection<'a> {
    /// The runs that it has needed so far, and then those that it will probably need.
    pub runs: Vec<RunId>,
    /// Whether every candidate has been played once. There are no cards before that.
    pub is_ranked: bool,
    /// The best is first.
    pub cards: Vec<Card<'a>>,
    pub ineffective: Vec<&'a Candidate>,
}

struct Selector<'a> {
    design: &'a Design,
    case: &'a Case<'a>,
    candidates: &'a [Candidate],
    results: &'a Results,
    /// The runs of the candidates whose further seeds count. Others may have been played too, but
    /// only if workers were idle, and the answer must not depend on that.
    confirmed: Vec<RunId>,
}

impl Card<'_> {
    pub fn is_confirmed(&self) -> bool {
        self.runs.after.len() > 1
    }
}

fn seeds_of(run: RunId) -> impl Iterator<Item = RunId> {
    (1..SEEDS).flat_map(move |seed| [run_id(0, seed), run_id(run, seed)])
}

pub fn select<'a>(
    design: &'a Design,
    case: &'a Case<'a>,
    candidates: &'a [Candidate],
    results: &'a Results,
) -> Selection<'a> {
    let mut runs = Vec::from_iter(candidates.iter().map(|it| it.run));
    if !runs.iter().all(|it| results.contains_key(it)) {
        return Selection { runs, ..Selection::default() };
    }
    let mut selector = Selector { design, case, candidates, results, confirmed: Vec::new() };
    loop {
        let (cards, ineffective) = selector.cards();
        let open = cards.iter().filter(|it| it.is_shown && !it.is_confirmed());
        let open = Vec::from_iter(open.map(|it| it.candidate.run));
        match open.first() {
            Some(&next) if seeds_of(next).all(|it| results.contains_key(&it)) => {
                selector.confirmed.push(next)
            }
            _ => {
                runs.extend(selector.confirmed.into_iter().chain(open).flat_map(seeds_of));
                return Selection { runs, is_ranked: true, cards, ineffective };
            }
        }
    }
}

impl<'a> Selector<'a> {
    fn runs(&self, candidate: &Candidate, seeds: u32) -> Runs<'a> {
        let played = |run| (0..seeds).map(|seed| &self.results[&run_id(run, seed)]).collect();
        Runs { before: played(0), after: played(candidate.run) }
    }

    /// The remedies that help, in their order, and those that do not.
    fn cards(&self) -> (Vec<Card<'a>>, Vec<&'a Candidate>) {
        let (mut ranked, mut ineffective, mut sufficient) = (Vec::new(), Vec::new(), Vec::new());
        for candidate in self.candidates {
            let (problem, proposal) =
                (&self.case.problems[candidate.position], &candidate.proposal);
            let is_confirmed = self.confirmed.contains(&candidate.run);
            let (first, runs) = (
                self.runs(candidate, 1),
                self.runs(candidate, if is_confirmed { SEEDS } else { 1 }),
            );
            if !outcome::helps(problem, self.case.own, first.after[0])
                || is_confirmed && !runs.is_confirmed(problem)
            {
                ineffective.extend(first.after[0].cut_short.is_none().then_some(candidate));
                continue;
            }
            let cures = runs.cures(problem);
            let harm = if cures { first.drawbacks().len() } else { 0 };
            let is_enough =
                |&(cure, least)| proposal.is_needless_beside(cure, !cures || least <= harm);
            if sufficient.iter().any(is_enough) {
                continue;
            }
            sufficient.extend(cures.then_some((&proposal.change, harm)));
            let price = proposal.hidden_price(self.design).map(|it| it.1);
            // Further seeds only decide whether it cures, so a card that does keeps its place.
            let rank = (
                candidate.position,
                runs.is_trade(problem),
                !cures,
                // Among changes that do not cure, the one that helps most comes first at any price.
                first.left(problem).filter(|_| !cures),
                first.breaks_another_goal(problem) || price == Some(Price::Function),
                problem.error.is_none()
                    && first.after[0].whole.get(Metric::ErrorRate) >= Some(SHEDDING_PPM),
                first.costs_more() || price == Some(Price::Money),
                harm,
                candidate.proof.unwrap_or(usize::MAX),
                first.left(problem),
            );
            ranked.push((rank, cures, Card { candidate, runs, is_shown: false }));
        }
        ranked.sort_by_key(|it| it.0);
        let mut shown = [0; SHOWN_MAX.len()];
        for (index, (_, cures, card)) in ranked.iter_mut().enumerate() {
            let position = card.candidate.position;
            // If nothing cures the main problem, the best relief is shown.
            let is_relief =
                (index, position) == (0, 0) && !card.runs.is_trade(&self.case.problems[0]);
            card.is_shown = *cures && shown[position] < SHOWN_MAX[position] || is_relief;
            shown[position] += usize::from(card.is_shown);
        }
        (ranked.into_iter().map(|it| it.2).collect(), ineffective)
    }
}
