//! Just-in-time linearization (Lowe 2017) of one part of a history: tracks every reachable
//! configuration, one return at a time. It finds the prefix that all linearizations share, and the
//! longest one through each operation. Use it to explain a violation, not to find one, because
//! operations that never returned make it slow.

use super::history::History;
use super::memory::States;
use super::specification::{Outcomes, Specification};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// The root of the tree of steps, which represents the empty linearization.
const ROOT: u32 = 0;

/// A node in the tree of linearizations: one operation, appended to the order that ends at
/// `parent`.
#[derive(Clone, Copy, Debug)]
struct Step {
    parent: u32,
    operation: u32,
    /// The state after the operation.
    state: u32,
    /// The number of operations in the order, including this one.
    length: u32,
}

/// The last step of a partial linearization, and the pending operations that it has already
/// linearized.
#[derive(Clone, Debug)]
struct Configuration {
    step: u32,
    taken: Vec<u32>,
}

/// The partial linearizations of one part of a history.
#[derive(Clone, Debug)]
pub struct JustInTime<S: Specification> {
    states: States<S::State>,
    /// The tree of steps, starting with [`ROOT`].
    steps: Vec<Step>,
    steps_max: usize,
    /// The operations that have been called and have not returned, and so may be linearized next.
    running: Vec<u32>,
    agreed: u32,
    ends: Vec<Configuration>,
    complete: bool,
}

impl<S: Specification> JustInTime<S> {
    /// Linearizes `operations` (indexes in the history) through every return up to `until`, a pair
    /// of time and source. Stops after about `steps_max` steps in total.
    pub fn new(
        specification: &S,
        history: &History<S::Input, S::Output>,
        operations: &[usize],
        until: (u64, u64),
        steps_max: usize,
    ) -> JustInTime<S> {
        let mut states = States::default();
        let state = states.number(specification.start(), |state| specification.weight(state));
        let mut it = JustInTime {
            states,
            steps: alloc::vec![Step { parent: ROOT, operation: 0, state, length: 0 }],
            steps_max,
            running: Vec::new(),
            agreed: ROOT,
            ends: Vec::new(),
            complete: false,
        };
        it.follow(specification, history, operations, until);
        it
    }

    /// Whether it reached the end, or a return that no order explains, before it ran out of steps.
    pub fn is_complete(&self) -> bool {
        self.complete
    }

    /// The longest prefix that all orders share, as indexes in the history. Each order linearizes
    /// updates as late as the results allow, and reads as early as possible.
    pub fn agreed(&self) -> Vec<usize> {
        self.path(self.agreed)
    }

    /// Up to `most` of the orders that get furthest and cannot be extended, longest first.
    pub fn ends(&self, most: usize) -> Vec<Vec<usize>> {
        let mut ends: Vec<u32> = self.ends.iter().map(|end| end.step).collect();
        ends.order_by_key(|&step| core::cmp::Reverse(self.steps[step as usize].length));
        ends.into_iter().take(most).map(|step| self.path(step)).collect()
    }

    /// The order that gets furthest among those that include `operation`.
    pub fn furthest_with(&self, operation: usize) -> Option<Vec<usize>> {
        // Steps are created in the order of the returns, so the last match gets furthest.
        let mut through = alloc::vec![false; self.steps.len()];
        let mut last = None;
        for (index, step) in self.steps.iter().enumerate().skip(1) {
            through[index] = through[step.parent as usize] || step.operation as usize == operation;
            if through[index] {
                last = Some(index as u32);
            }
        }
        last.map(|step| self.path(step))
    }

    fn path(&self, mut step: u32) -> Vec<usize> {
        let mut path = Vec::new();
        while step != ROOT {
            let it = self.steps[step as usize];
            path.push(it.operation as usize);
            step = it.parent;
        }
        path.reverse();
        path
    }

    fn follow(
        &mut self,
        specification: &S,
        history: &History<S::Input, S::Output>,
        operations: &[usize],
        until: (u64, u64),
    ) {
        // At equal times, calls come before returns, as in the search.
        let mut events: Vec<(u64, bool, u64, u32)> = Vec::new();
        for &operation in operations {
            let it = &history.operations()[operation];
            events.push((it.call, false, it.source, operation as u32));
            if let Some(end) = &it.end {
                events.push((end.time, true, end.source, operation as u32));
            }
        }
        events.sort_unstable();
        let mut front = alloc::vec![Configuration { step: ROOT, taken: Vec::new() }];
        for (time, returns, source, operation) in events {
            if returns && (time, source) > until {
                break;
            }
            if !returns {
                self.running.push(operation);
                front.iter_mut().for_each(|it| self.read(specification, history, it));
                continue;
            }
            let Some(next) = self.pass(specification, history, front, operation) else { return };
            self.running.retain(|&it| it != operation);
            if next.is_empty() {
                break;
            }
            if let [only] = next.as_slice() {
                self.agreed = only.step;
            }
            front = next;
        }
        self.complete = true;
    }

    /// Advances past a return: gives the configurations in which `returning` has been linearized,
    /// or `None` if the steps ran out. If there are no such configurations, records the dead ends.
    fn pass(
        &mut self,
        specification: &S,
        history: &History<S::Input, S::Output>,
        front: Vec<Configuration>,
        returning: u32,
    ) -> Option<Vec<Configuration>> {
        let mut visited: BTreeSet<(u32, Vec<u32>)> = BTreeSet::new();
        let (mut next, mut ends) = (Vec::new(), Vec::new());
        let mut open = front;
        while let Some(mut at) = open.pop() {
            let state = self.steps[at.step as usize].state;
            if !visited.insert((state, at.taken.clone())) {
                continue;
            }
            if at.taken.contains(&returning) {
                at.taken.retain(|&it| it != returning);
                next.push(at);
                continue;
            }
            if self.steps.len() > self.steps_max {
                return None;
            }
            let before = open.len();
            for index in 0..self.running.len() {
                if self.should_skip(history, &at, index) {
                    continue;
                }
                for state in self.after(specification, history, &at, self.running[index]) {
                    let mut after = at.clone();
                    self.take(&mut after, self.running[index], state);
                    self.read(specification, history, &mut after);
                    open.push(after);
                }
            }
            if open.len() == before {
                ends.push(at);
            }
        }
        // Merge orders that have reached the same configuration.
        next.order_by(|a: &Configuration, b| self.key(a).cmp(&self.key(b)));
        next.dedup_by(|a, b| self.key(a) == self.key(b));
        if next.is_empty() {
            self.ends = ends;
        }
        Some(next)
    }

    fn key<'a>(&self, at: &'a Configuration) -> (u32, &'a [u32]) {
        (self.steps[at.step as usize].state, &at.taken)
    }

    /// Whether to skip a pending operation, because it is already linearized or because an
    /// identical open operation must go first.
    fn should_skip(
        &self,
        history: &History<S::Input, S::Output>,
        at: &Configuration,
        index: usize,
    ) -> bool {
        let operation = self.running[index];
        let it = &history.operations()[operation as usize];
        let is_twin = |other: &u32| {
            let its = &history.operations()[*other as usize];
            its.end.is_none() && its.input == it.input && !at.taken.contains(other)
        };
        at.taken.contains(&operation)
            || it.end.is_none() && self.running[..index].iter().any(is_twin)
    }

    /// The states that can result from applying an operation to a configuration.
    fn after(
        &mut self,
        specification: &S,
        history: &History<S::Input, S::Output>,
        at: &Configuration,
        operation: u32,
    ) -> Vec<u32> {
        let it = &history.operations()[operation as usize];
        let before = self.steps[at.step as usize].state;
        let after = match specification.step(self.states.get(before), &it.input, it.output()) {
            Outcomes::Illegal => Vec::new(),
            Outcomes::Same => alloc::vec![self.states.get(before).clone()],
            Outcomes::One(after) => alloc::vec![after],
            Outcomes::Several(after) => after,
        };
        let number = |state| self.states.number(state, |state| specification.weight(state));
        let mut after: Vec<u32> = after.into_iter().map(number).collect();
        // An open operation that changes nothing can be treated as if it never happened.
        after.retain(|&state| it.end.is_some() || state != before);
        after
    }

    /// Linearizes every pending read-only operation that is legal in this configuration.
    fn read(
        &mut self,
        specification: &S,
        history: &History<S::Input, S::Output>,
        at: &mut Configuration,
    ) {
        for index in 0..self.running.len() {
            let operation = self.running[index];
            let it = &history.operations()[operation as usize];
            let only_reads = it.end.is_some() && specification.only_reads(&it.input, it.output());
            let state = self.steps[at.step as usize].state;
            if only_reads
                && !at.taken.contains(&operation)
                && self.after(specification, history, at, operation).contains(&state)
            {
                self.take(at, operation, state);
            }
        }
    }

    fn take(&mut self, at: &mut Configuration, operation: u32, state: u32) {
        let length = self.steps[at.step as usize].length + 1;
        self.steps.push(Step { parent: at.step, operation, state, length });
        at.step = self.steps.len() as u32 - 1;
        let position = at.taken.partition_point(|&it| it < operation);
        at.taken.insert(position, operation);
    }
}
