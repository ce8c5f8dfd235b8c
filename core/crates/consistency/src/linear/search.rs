//! Runs the search over all parts, incrementally. Parts that need no search are decided first. The
//! others take turns, so that a hard part cannot hide a violation in an easy one. The first
//! refutation settles the verdict. The search then finds the earliest unexplained return across all
//! parts, and shrinks that part to a small counterexample.

use super::history::History;
use super::layout::{Chosen, Role, prefix};
use super::part::{Part, Standing};
use super::shrink::Shrink;
use super::specification::Specification;
use super::unique::{self, Guide};
use super::violation::{Violation, report};
use alloc::boxed::Box;
use alloc::collections::{BTreeMap, VecDeque};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// The number of steps in a part's first turn. Turns double in length with each round.
const FIRST_TURN: u64 = 256;

/// The number of steps between checks of memory use.
const WEIGHED_EVERY: u64 = 4096;

/// The step limit for explaining a refutation without a guide. Such a search can explore dead ends
/// almost indefinitely, and each step is slow if the state is a long queue.
const UNGUIDED_STEPS: u64 = 50_000;

/// The resource limits of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// The maximum number of steps to reach a verdict, over all parts. A step tries one operation.
    pub steps: u64,
    /// The approximate memory limit in bytes, over all parts.
    pub bytes: usize,
    /// The maximum number of additional steps to explain a violation.
    pub explanation_steps: u64,
}

impl Default for Budget {
    fn default() -> Self {
        Budget { steps: 50_000_000, bytes: 256 << 20, explanation_steps: 4_000_000 }
    }
}

/// What a search found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Some order explains every result.
    Linearizable,
    /// No order explains every result.
    Violated(Box<Violation>),
    /// The budget ran out.
    Unknown {
        /// The number of steps taken.
        steps: u64,
    },
}

/// What is known of one part of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decided {
    /// Some order explains its results.
    Explained,
    /// No order explains its results.
    Refuted,
    /// Neither is known: the budget ran out, or another part has decided the verdict.
    Undecided,
}

/// The progress of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    /// There is more to do.
    Working {
        /// The number of steps taken so far.
        steps: u64,
    },
    /// The search has finished.
    Done(Verdict),
}

#[derive(Clone, Debug)]
enum Phase<S: Specification> {
    /// Looking for a part that is not linearizable.
    Deciding,
    /// `culprit` is refuted. Checking whether another part fails at an earlier return.
    Comparing {
        culprit: usize,
    },
    /// `culprit` was refuted without a search. Searching it now for the longest partial orders.
    Explaining {
        culprit: usize,
        first: bool,
        /// The value of `explanation_steps` at which this phase stops.
        until: u64,
    },
    /// Shrinking the refuted part to a small counterexample.
    Shrinking {
        violation: Box<Violation>,
        shrink: Box<Shrink<S>>,
    },
    /// The verdict is final. Deciding the remaining parts.
    Completing(Verdict),
    Done(Verdict),
}

/// A linearizability search that can be run a few steps at a time, for example in a web worker.
#[derive(Clone, Debug)]
pub struct Search<S: Specification> {
    specification: S,
    history: History<S::Input, S::Output>,
    budget: Budget,
    parts: Vec<Part<S>>,
    /// How many parts have been tried without a search.
    sorted: usize,
    /// The parts that were refuted without a search.
    refuted: Vec<usize>,
    /// The undecided parts. It is the first one's turn.
    turns: VecDeque<usize>,
    /// The steps left in the current turn.
    turn_left: u64,
    /// The length of each turn in this round. `round_left` counts the turns that remain.
    turn: u64,
    round_left: usize,
    weights: Vec<usize>,
    /// The sum of `weights`.
    weight: usize,
    steps: u64,
    explanation_steps: u64,
    checkable: bool,
    phase: Phase<S>,
}

impl<S: Specification> Search<S> {
    /// Creates a search. Call [`advance`](Self::advance) to run it.
    pub fn new(
        specification: S,
        history: History<S::Input, S::Output>,
        budget: Budget,
    ) -> Search<S> {
        let mut groups: BTreeMap<Option<S::Key>, Vec<Chosen>> = BTreeMap::new();
        let mut checkable = false;
        for (index, it) in history.operations().iter().enumerate() {
            let chosen = Chosen { operation: index as u32, role: Role::Bound };
            groups.entry(specification.part(&it.input)).or_default().push(chosen);
            checkable |= it.output().is_some_and(|output| specification.tells(&it.input, output));
        }
        let parts: Vec<Part<S>> =
            groups.values().map(|chosen| Part::new(&specification, &history, chosen)).collect();
        Search {
            specification,
            history,
            budget,
            sorted: 0,
            refuted: Vec::new(),
            turns: VecDeque::new(),
            turn_left: FIRST_TURN,
            turn: FIRST_TURN,
            round_left: 0,
            weights: parts.iter().map(Part::weight).collect(),
            weight: parts.iter().map(Part::weight).sum(),
            parts,
            steps: 0,
            explanation_steps: 0,
            checkable,
            phase: Phase::Deciding,
        }
    }

    /// The history being checked.
    pub fn history(&self) -> &History<S::Input, S::Output> {
        &self.history
    }

    /// The specification that the history is checked against.
    pub fn specification(&self) -> &S {
        &self.specification
    }

    /// Whether no result reveals anything about the state, as in a history with only writes. Report
    /// this as "nothing to check" instead of the verdict.
    pub fn nothing_to_check(&self) -> bool {
        !self.checkable
    }

    /// How many parts the history has.
    pub fn parts(&self) -> usize {
        self.parts.len()
    }

    /// The verdict, once there is one.
    pub fn verdict(&self) -> Option<&Verdict> {
        match &self.phase {
            Phase::Done(verdict) | Phase::Completing(verdict) => Some(verdict),
            _ => None,
        }
    }

    /// What is known of a part.
    pub fn part(&self, part: usize) -> Decided {
        match self.parts[part].standing() {
            Standing::Working => Decided::Undecided,
            Standing::Explained => Decided::Explained,
            Standing::Refuted => Decided::Refuted,
        }
    }

    /// The operations of a part, as indexes in the history. Open read-only operations are left out,
    /// because they cannot affect the verdict.
    pub fn operations(&self, part: usize) -> Vec<usize> {
        self.parts[part].operations().map(|operation| operation as usize).collect()
    }

    /// A linearization of a part, as indexes in the history, or `None` if none has been found.
    /// Operations that never took effect are left out.
    pub fn order(&self, part: usize) -> Option<Vec<usize>> {
        let it = &self.parts[part];
        let is_explained = it.standing() == Standing::Explained;
        is_explained.then(|| it.taken().map(|operation| operation as usize).collect())
    }

    /// The number of steps spent on the verdict so far.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Whether the search has exceeded its memory budget, so that allowing more steps would not
    /// help.
    pub fn is_full(&self) -> bool {
        self.weight > self.budget.bytes
    }

    /// Updates the memory that is counted for a part.
    fn weigh(&mut self, part: usize) {
        let weight = self.parts[part].weight();
        self.weight = self.weight - core::mem::replace(&mut self.weights[part], weight) + weight;
    }

    /// Replaces the budget. A search that ran out resumes where it stopped. One that found a
    /// violation keeps its verdict, and goes on to decide the remaining parts.
    pub fn raise(&mut self, budget: Budget) {
        self.budget = budget;
        match &self.phase {
            Phase::Done(Verdict::Unknown { .. }) => self.phase = Phase::Deciding,
            Phase::Done(verdict @ Verdict::Violated(_)) => {
                self.phase = Phase::Completing(verdict.clone());
                let open = |part: &usize| self.parts[*part].standing() == Standing::Working;
                self.turns = (0..self.parts.len()).filter(open).collect();
                (self.turn, self.turn_left) = (FIRST_TURN, FIRST_TURN);
                self.round_left = self.turns.len();
            }
            _ => {}
        }
    }

    /// Runs the search for about `max_steps` more steps.
    pub fn advance(&mut self, max_steps: u64) -> Progress {
        let mut left = max_steps.max(1);
        loop {
            if let Phase::Done(verdict) = &self.phase {
                return Progress::Done(verdict.clone());
            }
            if left == 0 {
                return Progress::Working { steps: self.steps + self.explanation_steps };
            }
            let before = self.steps + self.explanation_steps;
            match self.phase {
                Phase::Deciding => self.decide(left),
                Phase::Comparing { culprit } => self.compare(culprit, left),
                Phase::Explaining { culprit, first, until } => {
                    self.explain(culprit, first, until, left);
                }
                Phase::Shrinking { .. } => self.shrink(left),
                Phase::Completing(_) => self.complete(left),
                Phase::Done(_) => {}
            }
            left = left.saturating_sub(self.steps + self.explanation_steps - before);
        }
    }

    fn decide(&mut self, left: u64) {
        if self.sorted < self.parts.len() {
            self.decide_without_search(self.sorted);
            self.sorted += 1;
            return;
        }
        let moment = |part: &usize| self.parts[*part].furthest().blocked;
        if let Some(culprit) = self.refuted.iter().copied().min_by_key(moment) {
            self.phase = Phase::Comparing { culprit };
            return;
        }
        let Some(&part) = self.turns.front() else {
            self.phase = Phase::Done(Verdict::Linearizable);
            return;
        };
        let allowed = self.budget.steps.saturating_sub(self.steps);
        if allowed == 0 || self.is_full() {
            self.phase = Phase::Done(Verdict::Unknown { steps: self.steps });
            return;
        }
        let (steps, standing) = self.take_turn(part, left.min(allowed));
        self.steps += steps;
        if standing == Standing::Refuted {
            self.phase = Phase::Comparing { culprit: part };
        }
    }

    /// Continues with the parts that were still undecided when the violation was found.
    fn complete(&mut self, left: u64) {
        let allowed = self.budget.steps.saturating_sub(self.steps);
        let spent = allowed == 0 || self.is_full();
        match self.turns.front() {
            Some(&part) if !spent => self.steps += self.take_turn(part, left.min(allowed)).0,
            _ => {
                if let Phase::Completing(verdict) = &self.phase {
                    self.phase = Phase::Done(verdict.clone());
                }
            }
        }
    }

    /// Decides a part without a search if possible, and otherwise queues it for a turn.
    fn decide_without_search(&mut self, part: usize) {
        let Search { specification, history, .. } = self;
        let it = &mut self.parts[part];
        let chosen: Vec<Chosen> =
            it.operations().map(|operation| Chosen { operation, role: Role::Bound }).collect();
        let decided = match unique::order(specification, history, &chosen) {
            None => false,
            // Accept the order only after verifying it against the specification.
            Some(Some(order)) => it.follow(specification, history, &order),
            Some(None) => {
                let operations: Vec<u32> = it.operations().collect();
                let blocked = unique::first_unexplained(specification, history, &operations);
                if let Some(blocked) = blocked {
                    it.refute(blocked);
                    self.refuted.push(part);
                }
                blocked.is_some()
            }
        };
        self.steps += chosen.len() as u64;
        self.weigh(part);
        if !decided {
            self.turns.push_back(part);
            self.round_left += 1;
        }
    }

    /// Advances the part whose turn it is, and passes the turn on if it is over or the part is
    /// decided. Returns the steps taken and the part's status.
    fn take_turn(&mut self, part: usize, allowed: u64) -> (u64, Standing) {
        let it = &mut self.parts[part];
        let before = it.steps();
        let slice = allowed.min(self.turn_left).min(WEIGHED_EVERY);
        let standing = it.advance(&self.specification, &self.history, slice);
        let steps = it.steps() - before;
        if standing == Standing::Explained {
            it.forget();
        }
        self.weigh(part);
        self.turn_left = self.turn_left.saturating_sub(steps);
        if standing != Standing::Working || self.turn_left == 0 {
            self.turns.pop_front();
            if standing == Standing::Working {
                self.turns.push_back(part);
            }
            self.pass_turn();
        }
        (steps, standing)
    }

    fn pass_turn(&mut self) {
        self.round_left = self.round_left.saturating_sub(1);
        if self.round_left == 0 {
            self.round_left = self.turns.len();
            self.turn = self.turn.saturating_mul(2);
        }
        self.turn_left = self.turn;
    }

    /// Continues with the parts that may have an earlier unexplained return than `culprit`.
    fn compare(&mut self, culprit: usize, left: u64) {
        let Some((time, source, _)) = self.parts[culprit].furthest().blocked else {
            // This should not happen: a refuted part always has a blocking return.
            self.phase = Phase::Done(Verdict::Unknown { steps: self.steps });
            return;
        };
        let Some(&part) = self.turns.front() else {
            self.begin_to_explain(culprit, true);
            return;
        };
        if self.parts[part].has_passed(&self.history, (time, source)) {
            self.turns.pop_front();
            self.pass_turn();
            return;
        }
        let allowed = self.left_to_explain();
        if allowed == 0 || self.is_full() {
            self.begin_to_explain(culprit, false);
            return;
        }
        let (steps, standing) = self.take_turn(part, left.min(allowed));
        self.explanation_steps += steps;
        let its = self.parts[part].furthest().blocked;
        if standing == Standing::Refuted
            && its.is_some_and(|(its_time, its_source, _)| (its_time, its_source) < (time, source))
        {
            self.phase = Phase::Comparing { culprit: part };
        }
    }

    /// Starts on the explanation. A part that was refuted without a search must be searched first,
    /// to find its longest partial orders.
    fn begin_to_explain(&mut self, culprit: usize, first: bool) {
        let left = self.left_to_explain();
        let Search { specification, history, .. } = self;
        let part = &mut self.parts[culprit];
        match part.furthest().blocked.filter(|_| self.refuted.contains(&culprit)) {
            Some(moment) => {
                let guide = Guide::new(specification, history, part.operations(), moment);
                let left = if guide.is_some() { left } else { left.min(UNGUIDED_STEPS) };
                part.explain(guide, moment.2);
                let until = self.explanation_steps + left;
                self.phase = Phase::Explaining { culprit, first, until };
            }
            None => self.begin_to_shrink(culprit, first),
        }
    }

    /// Continues the search for the longest partial orders of a refuted part.
    fn explain(&mut self, culprit: usize, first: bool, until: u64, left: u64) {
        let allowed = until.saturating_sub(self.explanation_steps);
        let part = &mut self.parts[culprit];
        let before = part.steps();
        let slice = left.min(allowed).min(WEIGHED_EVERY);
        let standing = part.advance(&self.specification, &self.history, slice);
        self.explanation_steps += part.steps() - before;
        if standing != Standing::Working {
            self.begin_to_shrink(culprit, first);
        } else if allowed == 0 || part.weight() > self.budget.bytes {
            let operations: Vec<u32> = part.operations().collect();
            let (specification, history) = (&self.specification, &self.history);
            if let Some(blocked) = unique::first_unexplained(specification, history, &operations) {
                part.refute(blocked);
            }
            self.begin_to_shrink(culprit, first);
        }
    }

    /// The steps left for explaining. A quarter of the budget is reserved for shrinking.
    fn left_to_explain(&self) -> u64 {
        (self.budget.explanation_steps / 4 * 3).saturating_sub(self.explanation_steps)
    }

    fn begin_to_shrink(&mut self, culprit: usize, first: bool) {
        let part = &self.parts[culprit];
        let Some(mut violation) = report(&self.specification, &self.history, part) else {
            self.phase = Phase::Done(Verdict::Unknown { steps: self.steps });
            return;
        };
        violation.first = first;
        violation.steps = self.steps;
        // Only the history up to the unexplained return matters.
        let moment = (violation.time, violation.source);
        let bad = prefix(&self.history, part.operations(), moment);
        // Free the visited sets before shrinking allocates its own.
        self.parts.iter_mut().for_each(Part::forget);
        let shrink = Box::new(Shrink::new(bad));
        self.phase = Phase::Shrinking { violation: Box::new(violation), shrink };
    }

    fn shrink(&mut self, left: u64) {
        let Phase::Shrinking { violation, shrink } = &mut self.phase else { return };
        let allowed = self.budget.explanation_steps.saturating_sub(self.explanation_steps);
        let before = shrink.steps();
        let more = allowed > 0
            && shrink.weight() <= self.budget.bytes
            && shrink.advance(
                &self.specification,
                &self.history,
                left.min(allowed).min(WEIGHED_EVERY),
            );
        self.explanation_steps += shrink.steps() - before;
        if !more {
            violation.shrunk = shrink.left();
            violation.shrunk.order();
            self.phase = Phase::Done(Verdict::Violated(violation.clone()));
        }
    }
}
