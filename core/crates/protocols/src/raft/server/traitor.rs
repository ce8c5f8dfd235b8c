//! A server that lies, which is outside Raft's fault model. It shows what one traitor can do to a
//! protocol that believes every message.

use super::{Context, Server};
use crate::common::parts::traitor::{altered_answer, altered_command};
use crate::kit::client::ClientReply;
use crate::machine::Replicated;
use crate::process::{RequestId, WriteId};
use crate::raft::Message;
use core::any::Any;

impl<M: Replicated> Server<M> {
    /// A lying leader changes the value that a client writes, and then replicates it as usual. Any
    /// other liar makes up an answer instead of redirecting the client.
    #[cold]
    pub(super) fn lie_to_client(
        &mut self,
        id: RequestId,
        command: &M::Command,
        cx: &mut Context<M>,
    ) {
        if self.leads() {
            return self.on_client(id, &altered(command.clone(), altered_command), cx);
        }
        let answer = altered(self.machine.clone().apply(command), altered_answer);
        cx.send(id.client, Message::Reply(id, ClientReply::Result(answer)), WriteId::NONE);
    }
}

/// Alters a command or an answer of the key-value machine, and leaves other types unchanged.
fn altered<T: Any, K: Any>(mut value: T, alter: fn(&K) -> K) -> T {
    if let Some(known) = (&mut value as &mut dyn Any).downcast_mut::<K>() {
        *known = alter(known);
    }
    value
}
