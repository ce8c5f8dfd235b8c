//! Delivery of the messages that a node sends to itself, as when a Paxos proposer is also an
//! acceptor. They bypass the network, but wait for the disk like any other message.

use crate::kit::*;

/// A node's messages to itself, each with the record that must be on disk first.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Loopback<M>(Vec<(WriteId, M)>);

impl<M> Loopback<M> {
    pub fn new() -> Self {
        Loopback(Vec::new())
    }

    /// Like `cx.send`, but keeps the message if it is for this node.
    pub fn send<P: Process<Message = M>>(
        &mut self,
        to: NodeId,
        message: M,
        after: WriteId,
        cx: &mut Context<P>,
    ) {
        if to == cx.id() {
            self.0.push((after, message));
        } else {
            cx.send(to, message, after);
        }
    }

    /// Takes the oldest message that can be delivered once the disk is synced up to `durable`.
    pub fn receive(&mut self, durable: WriteId) -> Option<M> {
        let index = self.0.iter().position(|(after, _)| *after <= durable)?;
        Some(self.0.remove(index).1)
    }

    pub fn heap_size(&self) -> usize {
        size_of_val(&*self.0)
    }
}
