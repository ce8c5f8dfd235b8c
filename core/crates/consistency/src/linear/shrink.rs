//! Shrinks a violation to a small set of operations, by delta debugging (Zeller's ddmin, 2002).
//! Operations cannot simply be deleted: without its write, a correct read would look like a
//! violation. They are *freed* instead, so that they may take effect at any time with any result,
//! or not at all. If the rest is still not linearizable, it is a counterexample by itself.

use super::history::History;
use super::layout::{Chosen, Role};
use super::part::{Part, Standing};
use super::specification::Specification;
use super::unique;
use alloc::vec::Vec;

/// The step limit for one trial. A trial that exceeds it frees nothing.
const TRIAL_STEPS: u64 = 20_000;

#[derive(Clone, Debug)]
pub struct Shrink<S: Specification> {
    chosen: Vec<Chosen>,
    /// How many operations each trial frees. `at` is the index of the first one.
    piece: usize,
    at: usize,
    trial: Option<(Part<S>, Vec<Chosen>)>,
    /// Whether this pass has freed any operation, in which case another pass may free more.
    freed: bool,
    steps: u64,
}

impl<S: Specification> Shrink<S> {
    /// Starts from a set of operations that is not linearizable.
    pub fn new(chosen: Vec<Chosen>) -> Self {
        let piece = chosen.len().div_ceil(2).max(1);
        Shrink { chosen, piece, at: 0, trial: None, freed: false, steps: 0 }
    }

    /// The work done so far, in search steps.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Estimates the memory in use, in bytes.
    pub fn weight(&self) -> usize {
        self.trial.as_ref().map_or_default(|(part, _)| part.weight())
    }

    /// The operations that have not been freed, as indexes in the history.
    pub fn left(&self) -> Vec<usize> {
        self.chosen
            .iter()
            .filter(|it| it.role != Role::Free)
            .map(|it| it.operation as usize)
            .collect()
    }

    /// Runs for about `max_steps` more steps, and returns whether there is more to do.
    pub fn advance(
        &mut self,
        specification: &S,
        history: &History<S::Input, S::Output>,
        max_steps: u64,
    ) -> bool {
        let end = self.steps.saturating_add(max_steps);
        while self.steps < end {
            let Some((mut part, chosen)) = self.trial.take() else {
                if !self.next_trial(specification, history) {
                    return false;
                }
                continue;
            };
            let before = part.steps();
            let standing =
                part.advance(specification, history, (end - self.steps).min(TRIAL_STEPS));
            self.steps += part.steps() - before;
            match standing {
                Standing::Refuted => {
                    self.chosen = chosen;
                    self.freed = true;
                }
                Standing::Working if part.steps() < TRIAL_STEPS => {
                    self.trial = Some((part, chosen));
                }
                Standing::Working | Standing::Explained => {}
            }
        }
        true
    }

    /// Prepares the next trial, if there is one.
    fn next_trial(&mut self, specification: &S, history: &History<S::Input, S::Output>) -> bool {
        if self.at >= self.chosen.len() {
            if self.piece == 1 && !self.freed {
                return false;
            }
            self.at = 0;
            self.piece = (self.piece / 2).max(1);
            self.freed = false;
        }
        let mut chosen = self.chosen.clone();
        let end = (self.at + self.piece).min(chosen.len());
        let piece = &mut chosen[self.at..end];
        self.at = end;
        if piece.iter().any(|it| it.role != Role::Free) {
            piece.iter_mut().for_each(|it| it.role = Role::Free);
            // Laying out the events, or sorting them, costs about as much as trying each operation
            // a few times.
            self.steps += 4 * chosen.len() as u64;
            match unique::order(specification, history, &chosen) {
                Some(Some(_)) => {}
                Some(None) => {
                    self.chosen = chosen;
                    self.freed = true;
                }
                None => {
                    let part = Part::new(specification, history, &chosen).verdict_only();
                    self.trial = Some((part, chosen));
                }
            }
        }
        true
    }
}
