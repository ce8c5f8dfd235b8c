//! Decides by experiment which suspects are causes.
//!
//! An experiment replays the scenario without some of the suspects, and its ID says which. The
//! search keeps no state: it runs from the start over the results so far, and stops at the first
//! round that lacks one.

use super::problem::Problem;
use super::suspects::{Role, Suspect};
use crate::design::answers::trial::Observation;
use crate::design::answers::{Results, RunId};
use alloc::vec::Vec;

/// Some of the suspects, with one bit for each.
pub type Set = u32;

/// Above this bit, a run's ID has the offset of its seed.
pub const SEED_SHIFT: u32 = 26;
/// An effect that could be chance is tested with this many seeds.
pub const SEEDS: u32 = 5;
/// The problem must then occur with this many more of them than it does in the experiment.
const SEEDS_MARGIN: usize = 3;
/// A cure leaves at most this much of a measurement, in percent, so a goal that is only just missed
/// is not blamed on whatever changes the timing.
const LEFT_MAX: u64 = 80;
/// If at most this much is left, one seed is enough.
const LEFT_CLEAR: u64 = 50;
/// An experiment removes most of a problem if it comes this far towards the goal, in percent.
const RELIEF_MOST: u64 = 70;

pub fn run_id(set: Set, seed: u32) -> RunId {
    seed << SEED_SHIFT | set
}

pub fn members(set: Set) -> impl DoubleEndedIterator<Item = usize> + Clone {
    (0..SEED_SHIFT as usize).filter(move |index| set >> index & 1 == 1)
}

#[derive(Clone, Debug, Default)]
pub struct Verdict {
    /// The experiments that prove something. Each removes the problem on its own, or most of it.
    pub proofs: Vec<Set>,
    /// The suspects of those experiments.
    pub causes: Set,
    /// Whether an experiment removed the problem, but other seeds did not confirm that.
    pub may_be_chance: bool,
}

pub struct Search<'a> {
    problem: &'a Problem,
    suspects: &'a [Suspect],
    results: &'a Results,
    /// The runs that it has asked for, in order.
    pub runs: Vec<RunId>,
    may_be_chance: bool,
}

impl<'a> Search<'a> {
    pub fn new(problem: &'a Problem, suspects: &'a [Suspect], results: &'a Results) -> Search<'a> {
        Search { problem, suspects, results, runs: Vec::new(), may_be_chance: false }
    }

    /// Returns `None` while runs are missing.
    pub fn verdict(&mut self) -> Option<Verdict> {
        let [triggers, settings] = [Role::Trigger, Role::Setting].map(|role| self.with_role(role));
        let mut proofs = self.causes_among(triggers, 0)?;
        if proofs.is_empty() {
            proofs = self.causes_among(settings, triggers)?;
        } else if self.problem.error.is_some() {
            // A fault only sets off a data error. What allows it is a missing safeguard.
            proofs.extend(self.curing(settings)?);
        }
        let is_explained = !proofs.is_empty();
        proofs.extend(self.bottleneck(is_explained)?);
        if proofs.is_empty() {
            proofs.extend(self.slowest_part()?);
        }
        if proofs.is_empty() {
            let all = ((1 << self.suspects.len()) - 1) & !self.with_role(Role::Retries);
            proofs.extend(self.least_of(all)?.or_else(|| self.most_relieving()));
        }
        let retries = self.with_role(Role::Retries);
        if retries != 0 && (self.cures(retries)? || self.removes_most(retries)) {
            proofs.push(retries);
        }
        let causes = proofs.iter().fold(0, |all, set| all | set);
        Some(Verdict { proofs, causes, may_be_chance: self.may_be_chance })
    }

    fn with_role(&self, role: Role) -> Set {
        self.suspects
            .iter()
            .enumerate()
            .map(|(index, it)| Set::from(it.role == role) << index)
            .sum()
    }

    fn ask(&mut self, run: RunId) -> Option<&'a Observation> {
        if !self.runs.contains(&run) {
            self.runs.push(run);
        }
        self.results.get(&run).filter(|it| !it.is_stopped)
    }

    /// With how many seeds the problem occurs. It asks for all of them at once.
    fn occurrences(&mut self, set: Set) -> Option<usize> {
        let all: Vec<_> = (0..SEEDS).map(|seed| self.ask(run_id(set, seed))).collect();
        all.into_iter().map(|seen| Some(usize::from(!self.problem.is_absent(seen?)))).sum()
    }

    fn cures(&mut self, set: Set) -> Option<bool> {
        let (problem, seen) = (self.problem, self.ask(run_id(set, 0))?);
        if !problem.is_absent(seen) || problem.least_left(seen) > LEFT_MAX {
            return Some(false);
        }
        if problem.least_left(seen) <= LEFT_CLEAR && !problem.is_rare {
            return Some(true);
        }
        let (with, without) = (self.occurrences(0), self.occurrences(set));
        let is_confirmed = with? >= without? + SEEDS_MARGIN;
        self.may_be_chance |= !is_confirmed;
        Some(is_confirmed)
    }

    fn removes_most(&self, set: Set) -> bool {
        let problem = self.problem;
        let is_clear =
            |seen| problem.relief(seen) >= RELIEF_MOST && problem.least_left(seen) <= LEFT_CLEAR;
        !problem.is_rare && self.results.get(&run_id(set, 0)).is_some_and(is_clear)
    }

    /// The members that cure the problem alone.
    fn curing(&mut self, set: Set) -> Option<Vec<Set>> {
        let tested: Vec<_> =
            members(set).map(|index| (1 << index, self.cures(1 << index))).collect();
        let tested = tested.into_iter().map(|(one, cures)| Some(cures?.then_some(one)));
        Some(tested.collect::<Option<Vec<_>>>()?.into_iter().flatten().collect())
    }

    /// The members that cure it alone, or else as few as possible of them and of some others.
    fn causes_among(&mut self, set: Set, others: Set) -> Option<Vec<Set>> {
        let alone = self.curing(set)?;
        match alone.is_empty() && set != 0 {
            true => Some(self.least_of(set | others)?.into_iter().collect()),
            false => Some(alone),
        }
    }

    /// If a set cures the problem, this is what is left of it once no member can be spared. The
    /// least suspicious go first.
    fn least_of(&mut self, mut set: Set) -> Option<Option<Set>> {
        if set == 0 || !self.cures(set)? {
            return Some(None);
        }
        for index in members(set).rev() {
            let smaller = set & !(1 << index);
            if smaller != 0 && self.cures(smaller)? {
                set = smaller;
            }
        }
        Some(Some(set))
    }

    fn best(&self, sets: impl IntoIterator<Item = Set>) -> Option<Set> {
        let left = |set: &Set| self.results.get(set).map(|seen| self.problem.mean_left(seen));
        sets.into_iter().min_by_key(left)
    }

    /// Once the beginning of the chain is known, a bottleneck need only account for most of it.
    fn bottleneck(&mut self, is_explained: bool) -> Option<Option<Set>> {
        let all = self.with_role(Role::Bottleneck);
        let curing = self.curing(all)?;
        if !curing.is_empty() {
            return Some(self.best(curing));
        }
        let relieving =
            members(all).map(|it| 1 << it).filter(|it| is_explained && self.removes_most(*it));
        match self.best(relieving) {
            Some(one) => Some(Some(one)),
            None => self.least_of(all),
        }
    }

    fn slowest_part(&mut self) -> Option<Option<Set>> {
        let curing = self.curing(self.with_role(Role::Time))?;
        Some(self.best(curing))
    }

    /// If nothing cures the problem: the smallest experiment that removed most of it.
    fn most_relieving(&self) -> Option<Set> {
        let single =
            self.runs.iter().copied().filter(|it| it.is_power_of_two() && *it < 1 << SEED_SHIFT);
        let relieving: Vec<Set> = single.filter(|it| self.removes_most(*it)).collect();
        let role = |set: &Set| self.suspects[set.trailing_zeros() as usize].role;
        let first = relieving.iter().map(role).min()?;
        self.best(relieving.into_iter().filter(|it| role(it) == first))
    }
}
