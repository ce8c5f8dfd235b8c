//! Verifies an order that was found without a search.

use super::super::history::History;
use super::super::layout::Node;
use super::super::specification::Specification;
use super::{Frame, Part, Standing};
use alloc::vec::Vec;

impl<S: Specification> Part<S> {
    /// Linearizes the operations in this order, and returns whether that explains all results. If
    /// it does not, they are undone. Call this before searching. Intermediate states are not
    /// stored, because nothing needs them.
    pub fn follow(
        &mut self,
        specification: &S,
        history: &History<S::Input, S::Output>,
        order: &[u32],
    ) -> bool {
        let mut calls: Vec<(u32, u32)> = Vec::with_capacity(self.members.len());
        for (node, it) in self.nodes.iter().enumerate().skip(1).filter(|(_, it)| !it.is_return) {
            calls.push((self.members[it.member as usize].operation, node as u32));
        }
        calls.sort_unstable();
        let (mut before, mut state) = (1, specification.start());
        for operation in order {
            let call = calls.binary_search_by_key(operation, |&(operation, _)| operation);
            let call = call.ok().map(|index| calls[index].1);
            let linearized = call.is_some_and(|node| {
                before = self.first_return(before);
                node < before && self.linearize(specification, history, node, &mut state)
            });
            if !linearized {
                break;
            }
        }
        if self.left == 0 {
            self.standing = Standing::Explained;
            return true;
        }
        while let Some(frame) = self.stack.pop() {
            self.unlift(frame.node);
        }
        false
    }

    /// The first return at or after node `from` whose operation is not linearized yet.
    fn first_return(&self, from: u32) -> u32 {
        let waits = |node: &&Node| {
            node.is_return && !self.linearized.has(self.members[node.member as usize].bit as usize)
        };
        let after = self.nodes.get(from as usize..).unwrap_or_default();
        after.iter().take_while(|node| !waits(node)).count() as u32 + from
    }

    /// Linearizes the call at `node`, if it is legal and has exactly one outcome.
    fn linearize(
        &mut self,
        specification: &S,
        history: &History<S::Input, S::Output>,
        node: u32,
        state: &mut S::State,
    ) -> bool {
        let member = &self.members[self.nodes[node as usize].member as usize];
        let it = &history.operations()[member.operation as usize];
        let output = it.output().filter(|_| member.knows);
        if !specification.apply(state, &it.input, output) {
            return false;
        }
        self.steps += 1;
        let (before, value) = (self.state, self.value);
        self.lift(Frame { node, outcome: 0, before, value, only_reads: false });
        true
    }
}
