//! Decides by experiment which suspects are causes.
//!
//! An experiment replays the scenario with the changes of some suspects. The search keeps no state:
//! it runs from the start over the results so far, and stops at the first round that lacks one. So
//! it numbers its experiments the same way every time.
//!
//! It makes two passes. The first stops at the likeliest mistake that cures the problem,
//! and the second tries what the first has skipped. The likely suspects are what the author wrote,
//! and then the number of machines.
//!
//! An experiment is no cure if it makes more requests fail, and a setting is none if it breaks another
//! goal, or if the problem comes back when the experiment is played on.
//!
//! If undoing a fault or a change cures the problem, neither the load nor a setting that only
//! relieves it is blamed. Nor is the number of machines or workers, if a part has become slower.

use super::problem::Problem;
use super::suspects::{Round, Suspect};
use crate::design::Setting;
use crate::design::answers::trial::Observation;
use crate::design::answers::{Results, RunId};
use alloc::vec;
use alloc::vec::Vec;
use core::cmp::Reverse;

/// An experiment's number, which is also the ID of its run with the scenario's own seed. The first
/// changes nothing, one for each suspect follows, and then come the combinations.
pub type Experiment = u32;

/// Above this bit, a run's ID has the offset of its seed.
pub const SEED_SHIFT: u32 = 26;
/// An effect that could be chance is tested with this many seeds.
pub const SEEDS: u32 = 5;
/// The problem must then occur with this many more of them than it does in the experiment.
const SEEDS_MARGIN: usize = 3;
/// So many settings are tried that even a clear effect of one must recur, with this many seeds.
const SEEDS_CLEAR: u32 = 3;
/// A cure leaves at most this much of a measurement, in percent, so a goal that is only just missed
/// is not blamed on whatever changes the timing.
const LEFT_MAX: u64 = 80;
/// If at most this much is left, the effect is clear.
const LEFT_CLEAR: u64 = 50;
/// An experiment removes most of a problem if it comes this far towards the goal, in percent.
const RELIEF_MOST: u64 = 70;
/// Cures that differ by less than this in what they leave, in percent, are equally good.
const LEFT_STEP: u64 = 20;
/// The most suspects of one round that get further seeds, and that are tried together.
const SHORTLIST_MAX: usize = 6;

pub fn run_id(experiment: Experiment, seed: u32) -> RunId {
    seed << SEED_SHIFT | experiment
}

#[derive(Clone, Debug, Default)]
pub struct Verdict {
    /// The experiments that prove something, in the order of the story. Each removes the problem on
    /// its own, or most of it.
    pub proofs: Vec<Experiment>,
    /// Whether an experiment removed the problem, but other seeds did not confirm that.
    pub may_be_chance: bool,
    /// The experiments of single suspects that have removed the problem with the scenario's own seed.
    pub promising: Vec<Experiment>,
}

pub struct Search<'a> {
    pub problem: Problem,
    pub suspects: &'a [Suspect],
    pub results: &'a Results,
    /// The positions of each experiment's suspects.
    experiments: Vec<Vec<usize>>,
    /// The runs that it has asked for, in order.
    pub runs: Vec<RunId>,
    may_be_chance: bool,
    /// The faults and conditions that cure the problem, once they have been tried.
    pub circumstances: Option<Vec<Experiment>>,
    /// The verdict of the first pass, and the number of runs that it took.
    pub first: Option<(Verdict, usize)>,
    /// The final verdict.
    pub last: Option<Verdict>,
    /// Whether the first pass has left out any suspects that the second will try.
    pub has_skipped: bool,
}

impl<'a> Search<'a> {
    pub fn new(problem: Problem, suspects: &'a [Suspect], results: &'a Results) -> Search<'a> {
        let alone = (0..suspects.len()).map(|it| vec![it]);
        let experiments = [Vec::new()].into_iter().chain(alone).collect();
        Search {
            problem,
            suspects,
            results,
            experiments,
            runs: vec![0],
            may_be_chance: false,
            circumstances: None,
            first: None,
            last: None,
            has_skipped: false,
        }
    }

    /// Goes as far as the results allow.
    pub fn advanced(mut self) -> Search<'a> {
        self.first = self.verdict().map(|verdict| (verdict, self.runs.len()));
        self.last = match &self.first {
            Some(_) if self.has_skipped => self.verdict(),
            first => first.clone().map(|it| it.0),
        };
        self
    }

    /// The experiments that prove something, as far as that is known.
    pub fn proofs(&self) -> &[Experiment] {
        let verdict = self.last.as_ref().or(self.first.as_ref().map(|it| &it.0));
        verdict.map(|it| &it.proofs).or(self.circumstances.as_ref()).map_or(&[], |it| it)
    }

    /// The experiments that it will probably ask for, which idle workers can play in advance.
    pub fn expected(&self) -> Vec<Experiment> {
        use Round::*;
        match self.last {
            Some(_) => Vec::new(),
            None if self.circumstances.is_none() => {
                self.alone(&[Triggers, Conditions, Safeguards, Written])
            }
            None => [&[Safeguards, Written, Bottlenecks, Retries][..], &[Capacity]]
                .map(|it| self.alone(it))
                .concat(),
        }
    }

    pub fn members(&self, experiment: Experiment) -> impl Iterator<Item = &'a Suspect> {
        let positions = self.experiments.get(experiment as usize).into_iter().flatten();
        positions.map(|it| &self.suspects[*it])
    }

    /// Makes the next pass. Returns `None` while runs are missing.
    fn verdict(&mut self) -> Option<Verdict> {
        use Round::*;
        self.play(&[Triggers, Conditions])?;
        let mut proofs = self.curing(Triggers)?;
        if proofs.is_empty() {
            proofs.extend(self.least_of(self.alone(&[Triggers]))?);
        }
        proofs.extend(self.likeliest(Conditions, 2)?);
        if !self.has_cure(&proofs) {
            let all = [self.alone(&[Triggers]), self.shortlist(&[Conditions], u64::MAX)].concat();
            proofs = self.least_of(all)?.map_or(proofs, |it| vec![it]);
        }
        self.circumstances = Some(if self.has_cure(&proofs) { proofs.clone() } else { Vec::new() });
        if proofs.is_empty() {
            proofs.extend(self.most_relieving(Triggers));
        }
        proofs.extend(self.mistakes(!proofs.is_empty())?);
        proofs.extend(self.bottleneck(!proofs.is_empty())?);
        if proofs.is_empty() {
            let slow = self.curing(Times)?;
            proofs.extend(self.best(slow));
        }
        if !self.has_cure(&proofs) {
            let settings = self.shortlist(&[Conditions, Safeguards, Written], 110);
            let all = [self.alone(&[Triggers]), settings, self.alone(&[Bottlenecks, Times])];
            proofs = self.least_of(all.concat())?.map_or(proofs, |it| vec![it]);
        }
        if proofs.is_empty() {
            proofs.extend(self.most_relieving(Bottlenecks).or_else(|| self.most_relieving(Times)));
        }
        let causes = || proofs.iter().flat_map(|it| self.members(*it));
        if causes().all(|it| it.setting != Some(Setting::Attempts)) {
            proofs.extend(self.curing(Retries)?.pop().or_else(|| self.most_relieving(Retries)));
        }
        let mut promising = Vec::from_iter(1..=self.suspects.len() as Experiment);
        promising.retain(|it| self.runs.contains(it) && self.is_cure(*it));
        Some(Verdict { proofs, may_be_chance: self.may_be_chance, promising })
    }

    /// What is wrong with the design itself. What its author wrote comes before what is missing.
    fn mistakes(&mut self, has_trigger: bool) -> Option<Vec<Experiment>> {
        use Round::*;
        let (mut written, is_first_pass) = (self.curing(Safeguards)?, self.first.is_none());
        if is_first_pass && written.is_empty() {
            written.extend(self.first_cure(&[Written])?);
        }
        if is_first_pass && !written.is_empty() {
            self.has_skipped = true;
            return Some(written);
        }
        written.extend(self.likeliest(Written, if written.is_empty() { 3 } else { 1 })?);
        if !self.has_cure(&written) {
            let together = self.least_of(self.shortlist(&[Safeguards, Written], 110))?;
            written = together.map_or(written, |it| vec![it]);
        }
        if self.has_cure(&written) {
            return Some(written);
        }
        // The few changes of size cure far more often than the many other settings do.
        let sizes: &[Round] = if has_trigger { &[Capacity] } else { &[Capacity, Workload] };
        if is_first_pass && let Some(cure) = self.first_cure(sizes)? {
            self.has_skipped = true;
            return Some(vec![cure]);
        }
        self.play(&[Others, Capacity])?;
        let mut others = [self.likeliest(Others, 2)?, self.likeliest(Capacity, 1)?].concat();
        if !has_trigger || !self.has_cure(&others) {
            others.extend(self.likeliest(Workload, 1)?);
        }
        // After a trigger, more workers would hide nearly any missing safeguard.
        let least = if has_trigger { 3 } else { 0 };
        others.sort_by_key(|it| Reverse(self.suspect(*it).suspicion.max(least)));
        if self.has_cure(&others) {
            others.retain(|it| self.is_cure(*it));
        } else if let Some(all) = self.least_of(self.shortlist(&[Written, Others], LEFT_MAX))? {
            return Some(vec![all]);
        }
        let mut all = [written, others].concat();
        all.sort_by_key(|it| !self.is_cure(*it));
        all.truncate(3);
        Some(all)
    }

    /// Tries the suspects of these rounds one by one, from the most suspicious, until one cures the
    /// problem. That one is the answer if other seeds confirm it.
    fn first_cure(&mut self, rounds: &[Round]) -> Option<Option<Experiment>> {
        let mut all = self.alone(rounds);
        all.sort_by_key(|it| Reverse(self.suspect(*it).suspicion));
        for experiment in all {
            self.ask([experiment])?;
            if self.is_cure(experiment) {
                return Some(self.recurs(experiment)?.then_some(experiment));
            }
        }
        Some(None)
    }

    pub fn suspect(&self, alone: Experiment) -> &'a Suspect {
        &self.suspects[alone as usize - 1]
    }

    /// The experiment of each suspect in these rounds.
    fn alone(&self, rounds: &[Round]) -> Vec<Experiment> {
        let suspects = (1..).zip(self.suspects);
        suspects.filter(|(_, it)| rounds.contains(&it.round)).map(|it| it.0).collect()
    }

    /// Asks for all of these runs at once.
    fn ask(&mut self, runs: impl IntoIterator<Item = RunId>) -> Option<Vec<&'a Observation>> {
        let all = runs.into_iter().map(|run| {
            if !self.runs.contains(&run) {
                self.runs.push(run);
            }
            self.results.get(&run)
        });
        Vec::from_iter(all).into_iter().collect()
    }

    fn play(&mut self, rounds: &[Round]) -> Option<()> {
        self.ask(self.alone(rounds)).map(drop)
    }

    fn with_seeds(&mut self, experiment: Experiment, seeds: u32) -> Option<Vec<&'a Observation>> {
        self.ask((0..seeds).map(|seed| run_id(experiment, seed)))
    }

    /// Whether a played experiment keeps the other goals. Only a change of the design has to.
    fn is_fair(&self, experiment: Experiment) -> bool {
        self.members(experiment).all(|it| it.remedy.is_none())
            || !self.problem.breaks_another_goal(&self.results[&experiment])
    }

    /// Whether a played experiment removes the problem with the scenario's own seed.
    pub fn is_cure(&self, experiment: Experiment) -> bool {
        let (problem, seen) = (&self.problem, &self.results[&experiment]);
        problem.is_absent(seen) && problem.least_left(seen) <= LEFT_MAX && self.is_fair(experiment)
    }

    fn has_cure(&self, experiments: &[Experiment]) -> bool {
        experiments.iter().any(|it| self.is_cure(*it))
    }

    fn removes_most(&self, seen: &Observation) -> bool {
        let problem = &self.problem;
        !problem.is_rare
            && problem.relief(seen) >= RELIEF_MOST
            && problem.least_left(seen) <= LEFT_CLEAR
    }

    /// Whether the problem occurs with clearly fewer seeds than in the unchanged scenario.
    fn beats_chance(&mut self, experiment: Experiment) -> Option<bool> {
        let both = [0, experiment].map(|it| self.with_seeds(it, SEEDS));
        let [before, after] =
            both.map(|runs| Some(runs?.iter().filter(|it| !self.problem.is_absent(it)).count()));
        let is_confirmed = before? >= after? + SEEDS_MARGIN;
        self.may_be_chance |= !is_confirmed;
        Some(is_confirmed)
    }

    fn cures(&mut self, experiment: Experiment) -> Option<bool> {
        let seen = self.ask([experiment])?[0];
        Some(
            self.is_cure(experiment)
                && (self.removes_most(seen) || self.beats_chance(experiment)?),
        )
    }

    /// The suspects of a round that cure the problem alone.
    fn curing(&mut self, round: Round) -> Option<Vec<Experiment>> {
        let all = self.alone(&[round]).into_iter();
        let tested = Vec::from_iter(all.map(|it| Some(self.cures(it)?.then_some(it))));
        Some(tested.into_iter().collect::<Option<Vec<_>>>()?.into_iter().flatten().collect())
    }

    /// Whether other seeds confirm what a setting did with the first.
    fn recurs(&mut self, experiment: Experiment) -> Option<bool> {
        let [before, after] = [0, experiment].map(|it| self.with_seeds(it, SEEDS_CLEAR));
        let is_clear = before?.iter().all(|it| !self.problem.is_absent(it))
            && after?.iter().all(|it| self.removes_most(it));
        Some(is_clear || self.is_cure(experiment) && self.beats_chance(experiment)?)
    }

    /// The most suspicious settings of a round that cure the problem, or else one that removes most of it.
    fn likeliest(&mut self, round: Round, most: usize) -> Option<Vec<Experiment>> {
        self.play(&[round])?;
        let mut helpful = self.alone(&[round]);
        helpful.retain(|&it| {
            let seen = &self.results[&it];
            let is_no_trade = self.is_fair(it) && self.problem.keeps_guards(seen);
            self.is_cure(it) || self.removes_most(seen) && is_no_trade
        });
        helpful.sort_by_key(|&it| {
            (!self.is_cure(it), Reverse(self.suspect(it).suspicion), self.left(it) / LEFT_STEP)
        });
        let mut found: Vec<Experiment> = Vec::new();
        for experiment in helpful.into_iter().take(2 * SHORTLIST_MAX) {
            let is_wanted = found.len() < if self.is_cure(experiment) { most } else { 1 };
            if is_wanted && self.is_new(experiment, &found) && self.recurs(experiment)? {
                found.push(experiment);
            }
        }
        Some(found)
    }

    fn is_new(&self, experiment: Experiment, found: &[Experiment]) -> bool {
        found.iter().all(|it| !self.suspect(*it).overlaps(self.suspect(experiment)))
    }

    fn left(&self, played: Experiment) -> u64 {
        self.problem.mean_left(&self.results[&played])
    }

    /// The best value of each setting in these played rounds that leaves at most so much of the problem.
    fn shortlist(&self, rounds: &[Round], left_max: u64) -> Vec<Experiment> {
        let (mut all, mut chosen) = (self.alone(rounds), Vec::new());
        all.retain(|it| self.left(*it) <= left_max && self.results[it].cut_short.is_none());
        all.sort_by_key(|it| self.left(*it).min(95) / 10);
        for experiment in all {
            if chosen.len() < SHORTLIST_MAX && self.is_new(experiment, &chosen) {
                chosen.push(experiment);
            }
        }
        chosen
    }

    fn together(&mut self, each: &[Experiment]) -> Experiment {
        let members = Vec::from_iter(each.iter().map(|it| *it as usize - 1));
        let known = self.experiments.iter().position(|it| *it == members);
        known.unwrap_or_else(|| {
            self.experiments.push(members);
            self.experiments.len() - 1
        }) as Experiment
    }

    /// If several suspects cure the problem together, this is what is left of them once none can be
    /// spared. The last go first.
    fn least_of(&mut self, mut each: Vec<Experiment>) -> Option<Option<Experiment>> {
        let mut least = self.together(&each);
        if each.len() < 2 || !self.cures(least)? {
            return Some(None);
        }
        for position in (0..each.len()).rev() {
            let fewer = [&each[..position], &each[position + 1..]].concat();
            let smaller = self.together(&fewer);
            if self.cures(smaller)? {
                (each, least) = (fewer, smaller);
            }
        }
        let has_settings = self.members(least).any(|it| it.remedy.is_some());
        Some((!has_settings || self.recurs(least)?).then_some(least))
    }

    fn best(&self, played: impl IntoIterator<Item = Experiment>) -> Option<Experiment> {
        played.into_iter().min_by_key(|it| self.left(*it))
    }

    fn most_relieving(&self, played: Round) -> Option<Experiment> {
        let all = self.alone(&[played]).into_iter();
        self.best(all.filter(|it| self.removes_most(&self.results[it])))
    }

    /// Once the beginning of the chain is known, a bottleneck need only account for most of it.
    fn bottleneck(&mut self, is_explained: bool) -> Option<Option<Experiment>> {
        let curing = self.curing(Round::Bottlenecks)?;
        let relieving = self.most_relieving(Round::Bottlenecks).filter(|_| is_explained);
        match self.best(curing).or(relieving) {
            None => self.least_of(self.alone(&[Round::Bottlenecks])),
            found => Some(found),
        }
    }
}
