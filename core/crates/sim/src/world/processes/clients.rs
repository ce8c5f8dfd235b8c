//! The clients' commands and answers, which have the types of the protocol's state machine.
//! Protocols with the same machine share this code.

use super::History;
use crate::chunks::Chunked;
use crate::declare::Declaration;
use crate::machine::{Edit, Machine, OperationData, OperationOutcome};
use crate::process::{NodeId, RequestId};
use crate::world::{Input, Kernel};
use alloc::string::ToString;
use core::fmt::Display;

/// `commands` and `answers` have one item for each operation of the history.
#[derive(Clone)]
pub(super) struct Clients<M: Machine> {
    pub history: History,
    pub commands: Chunked<M::Command>,
    /// `None` while an operation is open, or if its answer was not kept.
    pub answers: Chunked<Option<M::Answer>>,
}

impl<M: Machine<Command: Display, Answer: Display>> Clients<M> {
    pub fn new(nodes: u16) -> Self {
        let (commands, answers) = Default::default();
        Clients { history: History::new(nodes), commands, answers }
    }

    /// Adds an operation, and returns the input that hands it to its client.
    pub fn invoke(&mut self, kernel: &mut Kernel, client: NodeId, command: M::Command) -> Input {
        let appended_bytes = match M::edit(&command, None) {
            Some(Edit::Appends(text)) => text.len(),
            _ => 0,
        };
        let input = self.history.invoke(kernel, client, command.to_string(), appended_bytes);
        self.commands.push(command);
        self.answers.push(None);
        input
    }

    /// The operation that a client handles now. It enters the digest.
    pub fn deliver(
        &self,
        kernel: &mut Kernel,
        client: NodeId,
        index: usize,
    ) -> Option<(RequestId, &M::Command)> {
        let (id, command) = (self.history.operations.get(index)?.id, self.commands.get(index)?);
        kernel.digest(&(client, id, command));
        Some((id, command))
    }

    /// Records the answer to the open operation at `index`. Returns whether it is short enough to
    /// stay; if not, the caller [discards](Self::discard_answer) it after checking it.
    pub fn answer(
        &mut self,
        kernel: &mut Kernel,
        node: NodeId,
        index: usize,
        answer: M::Answer,
    ) -> bool {
        self.history.refused += u64::from(M::is_refusal(&answer));
        let is_kept = self.history.answer(kernel, node, index, answer.to_string());
        self.set_answer(index, Some(answer));
        is_kept
    }

    pub fn discard_answer(&mut self, index: usize) {
        self.set_answer(index, None);
    }

    fn set_answer(&mut self, index: usize, answer: Option<M::Answer>) {
        if let Some(slot) = self.answers.get_mut(index) {
            *slot = answer;
        }
    }

    pub fn is_abridged(&self, index: usize) -> bool {
        let operation = self.history.operations.get(index);
        let has_returned = operation.is_some_and(|it| it.returned_us.is_some());
        has_returned && self.answers.get(index).is_some_and(Option::is_none)
    }

    pub fn operation_data(&self, index: usize, declaration: &Declaration) -> Option<OperationData> {
        let (command, answer) = (self.commands.get(index)?, self.answers.get(index)?.as_ref());
        M::operation_data(command, answer).or_else(|| {
            let mut data = self.history.operations.get(index)?.data_from_words(declaration);
            match answer {
                Some(answer) if M::is_refusal(answer) => {
                    data.outcome = Some(OperationOutcome::Failed)
                }
                Some(_) => {}
                None => data.outcome = None,
            }
            Some(data)
        })
    }

    pub fn heap_size(&self, later: Option<&Self>) -> usize {
        self.history.heap_size(later.map(|later| &later.history))
            + self.commands.weight(later.map(|later| &later.commands), |_| 0)
            + self.answers.weight(later.map(|later| &later.answers), |_| 0)
    }
}
