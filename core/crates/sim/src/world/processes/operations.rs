//! The [`Operations`] job.

use super::{Processes, linearizability};
use crate::chunks::Chunked;
use crate::language::OperationCall;
use crate::machine::{Machine, OperationData};
use crate::process::{NodeId, RequestId};
use crate::world::jobs::Operations;
use crate::world::{CommandOf, Input, Kernel, MachineOf, Operation, Protocol};

impl<P: Protocol> Operations for Processes<P> {
    fn invoke(
        &mut self,
        kernel: &mut Kernel,
        client: NodeId,
        call: &OperationCall,
    ) -> Option<Input> {
        let command = P::request(call, self.clients.history.fresh_value())?;
        Some(self.invoke_command(kernel, client, command))
    }

    fn understands(&self, call: &OperationCall) -> bool {
        P::request(call, 1).is_some()
    }

    fn history(&self) -> &Chunked<Operation> {
        &self.clients.history.operations
    }

    fn outstanding(&self, client: NodeId) -> u32 {
        self.clients.history.outstanding(client)
    }

    fn refused(&self) -> u64 {
        self.clients.history.refused
    }

    fn call_of(&self, index: u32) -> Option<OperationCall> {
        let call = self.clients.history.call_of(index as usize)?;
        // No fresh value is 0, so a call that leaves its value out does not match.
        (P::request(&call, 0).as_ref() == self.clients.commands.get(index as usize)).then_some(call)
    }

    fn is_abridged(&self, index: usize) -> bool {
        self.clients.is_abridged(index)
    }

    fn operation_data(&self, index: usize) -> Option<OperationData> {
        self.clients.operation_data(index, P::DECLARATION)
    }
}

impl<P: Protocol> Processes<P> {
    /// Whether the simulator checks the clients' history. A protocol with guest nodes has its own
    /// checker for that.
    pub(super) const CHECKS_LINEARIZABILITY: bool =
        linearizability::check_index(P::DECLARATION).is_some() && !P::DECLARATION.has_guests();

    pub(super) fn invoke_command(
        &mut self,
        kernel: &mut Kernel,
        client: NodeId,
        command: CommandOf<P>,
    ) -> Input {
        let input = self.clients.invoke(kernel, client, command);
        if const { Self::CHECKS_LINEARIZABILITY } {
            self.linearizability.invoked(&self.clients);
        }
        input
    }

    /// Completes an operation. Only its first answer counts.
    #[inline(never)]
    pub(super) fn reply(
        &mut self,
        kernel: &mut Kernel,
        node: NodeId,
        request: RequestId,
        answer: <MachineOf<P> as Machine>::Answer,
    ) {
        let Some(index) = self.clients.history.index_if_open(request) else { return };
        let is_kept = self.clients.answer(kernel, node, index, answer);
        if const { Self::CHECKS_LINEARIZABILITY }
            && let Some(check) = const { linearizability::check_index(P::DECLARATION) }
        {
            self.linearizability.answered(&self.clients, kernel, (node, index), check);
        }
        if !is_kept || const { P::DECLARATION.has_guests() } {
            self.clients.discard_answer(index);
        }
    }
}
