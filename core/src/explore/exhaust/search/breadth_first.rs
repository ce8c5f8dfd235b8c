//! The breadth-first loop: expands each state of a level, and stops at a violation or a bound.

use super::checks::CheckResult;
use super::transitions::Change;
use super::{State, StateSpace, Transition};
use crate::check::Violation;
use crate::declare::CheckKind;
use crate::explore::exhaust::{Count, Counterexample, Explored, Outcome, Search, counterexample};
use alloc::vec::Vec;

/// A successor of the state that is being expanded.
pub(super) struct Successor {
    /// The position of its transition among the enabled ones.
    ordinal: u16,
    change: Change,
    /// Its fingerprint and orbit size. They are computed in advance only if no messages are
    /// dropped.
    incremental: (u64, u64),
}

impl<P: Explored> StateSpace<P> {
    /// The first violation in this result that ends the search.
    fn wanted_violation(&self, result: CheckResult) -> Option<&Violation> {
        let mut violations = self.violations[result.violations?.get() as usize - 1].iter();
        violations.find(|violation| self.wanted.is_none_or(|wanted| wanted == violation.check))
    }

    /// Checks each successor of a state, and queues the new ones. `transitions` and `to` are
    /// buffers.
    fn expand(&mut self, state: &State, transitions: &mut Vec<Transition>, to: &mut State) {
        self.transitions(state, transitions);
        self.sum_state(state);
        let drops_inert = self.bounds.drop_inert;
        let (mut steps, mut successors) = core::mem::take(&mut self.scratch);
        for &transition in &*transitions {
            let step = self.step(state, transition);
            steps.push((step, self.check_key(state, self.server_of(transition), step)));
        }
        self.check_results.prefetch(steps.iter().map(|(_, key)| *key));
        for (ordinal, (&transition, (step, _))) in
            transitions.iter().zip(steps.drain(..)).enumerate()
        {
            let Some(change) = self.change(state, transition, step) else { continue };
            successors.push(Successor { ordinal: ordinal as u16, change, incremental: (0, 0) });
        }
        // If inert messages are dropped, a fingerprint needs the whole successor state. Otherwise
        // it can be updated incrementally.
        if !drops_inert {
            for successor in &mut successors {
                self.sum_successor(state, &successor.change);
                successor.incremental = Self::canonical(&mut self.successor_sums);
            }
            self.visited.prefetch(successors.iter().map(|successor| successor.incremental.0));
        }
        for Successor { ordinal, change, incremental } in successors.drain(..) {
            self.transition_count += 1;
            if let Some(violation) = self.wanted_violation(change.result).cloned() {
                self.depth += 1;
                self.outcome =
                    Outcome::Violated(self.counterexample(state.index, ordinal, &violation));
                return;
            }
            let (fingerprint, orbit) = if drops_inert {
                self.apply(state, &change, to);
                self.fingerprint(to)
            } else {
                incremental
            };
            if !self.visited.insert(fingerprint) {
                continue;
            }
            self.unreduced += orbit;
            if self.depth + 1 == self.bounds.depth {
                // Most states are on the last level. They are checked but never expanded, so they
                // need not be stored.
                self.next_level.len += 1;
                continue;
            }
            if !drops_inert {
                self.apply(state, &change, to);
            }
            self.next_level.push(to, self.parents.len() as u32);
            self.parents.push((state.index, ordinal));
        }
        self.scratch = (steps, successors);
    }

    /// The counterexample that leads to `state` and then takes the transition with ordinal `last`.
    fn counterexample(&mut self, state: u32, last: u16, violation: &Violation) -> Counterexample {
        let mut ordinals = alloc::vec![last];
        let mut at = state;
        while at > 0 {
            let (parent, ordinal) = self.parents[at as usize];
            ordinals.push(ordinal);
            at = parent;
        }
        ordinals.reverse();
        counterexample::replay(self, &ordinals, violation)
    }
}

impl<P: Explored> Search for StateSpace<P> {
    fn can_judge(&self, check: u8) -> bool {
        let kind = P::DECLARATION.checks[usize::from(check)].kind();
        kind != CheckKind::Linearizability && !P::NOT_EXPLORED.contains(&check)
    }

    fn advance(&mut self, states: u64) {
        let (mut state, mut to, mut transitions) = (State::default(), State::default(), Vec::new());
        let servers = usize::from(self.environment.servers);
        for _ in 0..states {
            if self.outcome != Outcome::Searching {
                return;
            }
            if self.level_offset == self.level.words.len() {
                self.level_offset = 0;
                self.level = core::mem::take(&mut self.next_level);
                if self.level.len == 0 {
                    self.outcome = Outcome::Clean;
                    return;
                }
                self.depth += 1;
            }
            if self.depth >= self.bounds.depth || self.visited.len() >= self.bounds.states {
                self.outcome = Outcome::CutOff;
                return;
            }
            self.level_offset = self.level.read(self.level_offset, servers, &mut state);
            self.level.len -= 1;
            self.expand(&state, &mut transitions, &mut to);
        }
    }

    fn count(&self) -> Count {
        Count {
            states: self.visited.len(),
            unreduced: self.unreduced,
            steps: self.transition_count,
            depth: self.depth,
            waiting: self.level.len + self.next_level.len,
        }
    }

    fn outcome(&self) -> &Outcome {
        &self.outcome
    }
}
