//! A common interface for checking one history against any model. The search advances in slices,
//! and can then be asked to explain its verdict. Operations are identified by their index among the
//! checked operations.

use crate::models::{self, Judgement, words};
use happens_before_consistency::linear::{
    Budget, Decided, JustInTime, Outcomes, Progress, Search, Specification, Verdict, Violation,
};

/// The step budget for explaining a violation, summed over all orders.
const EXPLAINING_STEPS: usize = 400_000;

/// The maximum number of orders in an explanation.
const ORDERS_SHOWN: usize = 4;

/// A history that is being checked.
pub trait Case {
    /// Runs the search for about `steps` steps. Returns whether there is more to do.
    fn advance(&mut self, steps: u64) -> bool;

    /// Raises the budget. A search that ended as unknown resumes where it stopped.
    fn raise(&mut self, budget: Budget);

    /// The number of search steps so far. Each step tries one operation.
    fn steps(&self) -> u64;

    /// The result so far. The verdict is unknown until the search has finished.
    fn judgement(&self) -> Judgement;

    /// The number of independently checked parts, such as keys. It is 0 for a case that only has a
    /// judgement, and the methods below are then not called.
    fn parts(&self) -> usize;

    /// The result so far for one part.
    fn part(&self, _part: usize) -> Decided {
        Decided::Undecided
    }

    /// The operations of a part.
    fn operations(&self, _part: usize) -> Vec<usize> {
        Vec::new()
    }

    /// A linearization of a part, if one was found.
    fn order(&self, _part: usize) -> Option<Vec<usize>> {
        None
    }

    /// The violation, if one was found.
    fn violation(&self) -> Option<&Violation> {
        None
    }

    /// A small set of operations whose results are impossible whatever the other operations did.
    fn shrunk(&self) -> &[usize] {
        &[]
    }

    /// For the part with the violation, finds the longest valid orders and their common prefix.
    fn explain(&mut self) -> Option<Explanation> {
        None
    }

    /// The longest valid order that includes this operation of the part with the violation.
    fn furthest_with(&self, _operation: usize) -> Option<Vec<usize>> {
        None
    }

    /// Describes an operation's input and, if it returned, its output.
    fn words(&self, _operation: usize) -> (String, Option<String>) {
        (String::new(), None)
    }

    /// Describes the states that `order` passes through: the state before the operation at index
    /// `from`, and the state after that operation and each later one.
    fn states(&self, _order: &[usize], _from: usize) -> Vec<String> {
        Vec::new()
    }

    /// Whether the specification allows an operation in the state after `order`. Ignores real time.
    fn fits(&self, _order: &[usize], _operation: usize) -> bool {
        false
    }
}

/// How far the operations of a non-linearizable part can be ordered.
pub struct Explanation {
    /// The length of the prefix that all valid orders share, or 0 if there are too many orders to
    /// tell.
    pub agreed: usize,
    /// Some of the orders that get furthest, longest first.
    pub orders: Vec<Vec<usize>>,
}

/// A case that was decided without an incremental search, and has no parts to show.
pub struct Settled(pub Judgement);

impl Case for Settled {
    fn advance(&mut self, _steps: u64) -> bool {
        false
    }

    fn raise(&mut self, _budget: Budget) {}

    fn steps(&self) -> u64 {
        self.0.steps
    }

    fn judgement(&self) -> Judgement {
        self.0.clone()
    }

    fn parts(&self) -> usize {
        0
    }
}

/// A linearizability search, with the data needed to explain its verdict.
pub struct Judged<S: Specification> {
    search: Search<S>,
    reached: Option<JustInTime<S>>,
    /// The assumptions made about the history, one phrase each.
    assumed: Vec<String>,
    shrinks: bool,
}

impl<S: Specification> Judged<S> {
    /// Wraps a search that has not started yet.
    pub fn new(search: Search<S>, assumed: Vec<String>) -> Self {
        Judged { search, reached: None, assumed, shrinks: true }
    }

    /// Stops reporting a shrunk counterexample. Use this when the specification was derived from
    /// the whole history, because no subset of the operations is then impossible on its own.
    pub fn without_shrinking(self) -> Self {
        Judged { shrinks: false, ..self }
    }

    /// Applies `order` and returns the final state, or `None` if the order is illegal. Calls `each`
    /// with every state on the way.
    fn replay(&self, order: &[usize], mut each: impl FnMut(usize, &S::State)) -> Option<S::State> {
        let specification = self.search.specification();
        let mut state = specification.start();
        for (index, &operation) in order.iter().enumerate() {
            let it = &self.search.history().operations()[operation];
            match specification.step(&state, &it.input, it.output()) {
                Outcomes::Illegal => return None,
                Outcomes::Same => {}
                Outcomes::One(after) => state = after,
                Outcomes::Several(after) => state = after.into_iter().next()?,
            }
            each(index, &state);
        }
        Some(state)
    }
}

impl<S: Specification> Case for Judged<S> {
    fn advance(&mut self, steps: u64) -> bool {
        matches!(self.search.advance(steps), Progress::Working { .. })
    }

    fn raise(&mut self, budget: Budget) {
        self.search.raise(budget);
    }

    fn steps(&self) -> u64 {
        self.search.steps()
    }

    fn judgement(&self) -> Judgement {
        let mut verdict = words(&self.search);
        if let (models::Verdict::Violated(found), false) = (&mut verdict, self.shrinks) {
            found.shrunk.clear();
        }
        Judgement {
            verdict,
            operations: self.search.history().len(),
            steps: self.search.steps(),
            assumed: self.assumed.clone(),
            ..Judgement::default()
        }
    }

    fn parts(&self) -> usize {
        self.search.parts()
    }

    fn part(&self, part: usize) -> Decided {
        self.search.part(part)
    }

    fn operations(&self, part: usize) -> Vec<usize> {
        self.search.operations(part)
    }

    fn order(&self, part: usize) -> Option<Vec<usize>> {
        self.search.order(part)
    }

    fn violation(&self) -> Option<&Violation> {
        match self.search.verdict() {
            Some(Verdict::Violated(violation)) => Some(violation),
            _ => None,
        }
    }

    fn shrunk(&self) -> &[usize] {
        self.violation().filter(|_| self.shrinks).map_or(&[], |it| &it.shrunk)
    }

    fn explain(&mut self) -> Option<Explanation> {
        let violation = self.violation()?.clone();
        let parts = 0..self.search.parts();
        let mut operations = parts
            .map(|part| self.search.operations(part))
            .find(|operations| operations.contains(&violation.operation))?;
        let history = self.search.history();
        operations.retain(|&it| history.operations()[it].call <= violation.time);
        let until = (violation.time, violation.source);
        let specification = self.search.specification();
        let reached = JustInTime::new(specification, history, &operations, until, EXPLAINING_STEPS);
        let agreed = reached.agreed().len();
        let mut orders = reached.ends(ORDERS_SHOWN);
        if orders.is_empty() {
            let begins = |order: &Vec<usize>| order.starts_with(&reached.agreed());
            orders = violation.longest.clone();
            if !orders.iter().all(begins) {
                // The main search linearizes operations as early as possible, so its orders can
                // have a different prefix from the just-in-time ones.
                self.reached = Some(reached);
                return Some(Explanation { agreed: 0, orders });
            }
        }
        self.reached = Some(reached);
        Some(Explanation { agreed, orders })
    }

    fn furthest_with(&self, operation: usize) -> Option<Vec<usize>> {
        self.reached.as_ref()?.furthest_with(operation)
    }

    fn words(&self, operation: usize) -> (String, Option<String>) {
        let it = &self.search.history().operations()[operation];
        let specification = self.search.specification();
        let answered = it.output().map(|output| specification.name_output(output));
        (specification.name_input(&it.input), answered)
    }

    fn states(&self, order: &[usize], from: usize) -> Vec<String> {
        let specification = self.search.specification();
        let mut names = Vec::new();
        if from == 0 {
            names.push(specification.name_state(&specification.start()));
        }
        self.replay(order, |index, state| {
            if index + 1 >= from {
                names.push(specification.name_state(state));
            }
        });
        names
    }

    fn fits(&self, order: &[usize], operation: usize) -> bool {
        let it = &self.search.history().operations()[operation];
        let step = |state| self.search.specification().step(&state, &it.input, it.output());
        self.replay(order, |_, _| {}).is_some_and(|state| !matches!(step(state), Outcomes::Illegal))
    }
}
