//! The breadth-first loop: expands each state of a level, and stops at a violation or a bound.

use super::actions::Change;
use super::checks::Judged;
use super::{Act, Space, State};
use crate::check::Violation;
use crate::explore::exhaust::{Count, Explored, Outcome, Search, Way, way};
use alloc::vec::Vec;

/// One of the acts that can follow a state, and what it changes; with the fingerprint after it.
pub(super) struct Next {
    ordinal: u16,
    change: Change,
    known: (u64, u64),
}

impl<P: Explored> Space<P> {
    /// The first violation that ends the search.
    fn ends(&self, judged: Judged) -> Option<&Violation> {
        let mut violations = self.violations[judged.violations?.get() as usize - 1].iter();
        violations.find(|violation| self.wanted.is_none_or(|wanted| wanted == violation.check))
    }

    fn look_at(&mut self, state: &State, acts: &mut Vec<Act>, to: &mut State) {
        self.acts(state, acts);
        self.sum_up(state);
        let drops = self.bounds.drop_inert;
        let (mut steps, mut changes) = core::mem::take(&mut self.room);
        for &act in &*acts {
            let step = self.step(state, act);
            steps.push((step, self.judged_key(state, self.server_of(act), step)));
        }
        self.judged.warm(steps.iter().map(|(_, key)| *key));
        for (ordinal, (&act, (step, _))) in acts.iter().zip(steps.drain(..)).enumerate() {
            let Some(change) = self.change(state, act, step) else { continue };
            changes.push(Next { ordinal: ordinal as u16, change, known: (0, 0) });
        }
        // Where messages are dropped, only the state itself tells.
        if !drops {
            for next in &mut changes {
                self.sum_after(state, &next.change);
                next.known = Self::least(&mut self.sums);
            }
            self.seen.warm(changes.iter().map(|next| next.known.0));
        }
        for Next { ordinal, change, known } in changes.drain(..) {
            self.taken += 1;
            if let Some(violation) = self.ends(change.judged).cloned() {
                self.depth += 1;
                self.outcome = Outcome::Violated(self.way(state.index, ordinal, &violation));
                return;
            }
            let (fingerprint, orbit) = if drops {
                self.write(state, &change, to);
                self.fingerprint(to)
            } else {
                known
            };
            if !self.seen.add(fingerprint) {
                continue;
            }
            self.unreduced += orbit;
            if self.depth + 1 == self.bounds.depth {
                // Most states are of the last level: they are judged, and nothing follows them.
                self.next.len += 1;
                continue;
            }
            if !drops {
                self.write(state, &change, to);
            }
            self.next.push(to, self.parents.len() as u32);
            self.parents.push((state.index, ordinal));
        }
        self.room = (steps, changes);
    }

    /// The acts that lead to a state and one more.
    fn way(&mut self, state: u32, last: u16, violation: &Violation) -> Way {
        let mut ordinals = alloc::vec![last];
        let mut at = state;
        while at > 0 {
            let (parent, ordinal) = self.parents[at as usize];
            ordinals.push(ordinal);
            at = parent;
        }
        ordinals.reverse();
        way::tell(self, &ordinals, violation)
    }
}

impl<P: Explored> Search for Space<P> {
    fn advance(&mut self, states: u64) {
        let (mut state, mut to, mut acts) = (State::default(), State::default(), Vec::new());
        let servers = usize::from(self.setting.servers);
        for _ in 0..states {
            if self.outcome != Outcome::Searching {
                return;
            }
            if self.at == self.now.words.len() {
                self.at = 0;
                self.now = core::mem::take(&mut self.next);
                if self.now.len == 0 {
                    self.outcome = Outcome::Clean;
                    return;
                }
                self.depth += 1;
            }
            if self.depth >= self.bounds.depth || self.seen.len() >= self.bounds.states {
                self.outcome = Outcome::CutOff;
                return;
            }
            self.at = self.now.read(self.at, servers, &mut state);
            self.now.len -= 1;
            self.look_at(&state, &mut acts, &mut to);
        }
    }

    fn count(&self) -> Count {
        Count {
            states: self.seen.len(),
            unreduced: self.unreduced,
            steps: self.taken,
            depth: self.depth,
            waiting: self.now.len + self.next.len,
        }
    }

    fn outcome(&self) -> &Outcome {
        &self.outcome
    }
}
