//! Lookahead: prunes an order as soon as the next read can no longer get its recorded result.

use super::super::history::History;
use super::super::layout::{HEAD, Member, Node};
use super::super::memory::Visited;
use super::super::specification::{Outcomes, Specification};
use super::{Furthest, Part, Standing};
use alloc::vec::Vec;

/// The maximum number of events to scan for the next read.
const AHEAD_MAX: usize = 256;

impl<S: Specification> Part<S> {
    /// Whether the next read to return can still get its result, if the call at node `taken` is
    /// linearized and gives the state `after`. Only operations called before that return can help.
    pub(super) fn next_read_is_possible(
        &self,
        specification: &S,
        history: &History<S::Input, S::Output>,
        taken: u32,
        after: u32,
    ) -> bool {
        let mut others: Vec<&S::Input> = Vec::new();
        let mut node = self.nodes[HEAD as usize].next;
        for _ in 0..AHEAD_MAX {
            let Node { member, is_return, next, .. } = self.nodes[node as usize];
            if node == HEAD || node >= self.ahead {
                return true;
            }
            let Member { operation, repeats, reads, .. } = self.members[member as usize];
            let it = &history.operations()[operation as usize];
            match it.output() {
                Some(output) if is_return && reads => {
                    let state = self.states.get(after);
                    return specification.step(state, &it.input, Some(output)) != Outcomes::Illegal
                        || specification.can_lead(state, (&it.input, output), &others);
                }
                _ if !is_return && !reads && (repeats || node != taken) => {
                    others.push(&it.input);
                }
                _ => {}
            }
            node = next;
        }
        true
    }

    /// Ends an exhausted search, or restarts it once to find the exact furthest point. A pruned
    /// order might have got further than the orders that were explored, so the second pass prunes
    /// only on reads that return before the furthest point of the first.
    pub(super) fn refuted(&mut self) {
        if !(S::LOOKS_AHEAD && self.exact && self.ahead == u32::MAX) {
            self.standing = Standing::Refuted;
            return;
        }
        self.ahead = self.furthest.node;
        self.furthest = Furthest::default();
        self.visited = Visited::default();
        self.reached = 0;
        self.entered = true;
    }
}
