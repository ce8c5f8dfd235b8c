//! Clients for a replicated key-value store, and the checks of what they see.
//!
//! Implement [`Store`] for your [`Node`], and test [`WithClients`] of it. Every reply is checked for
//! linearizability. When the faults are over, all servers lose power and restart, and a last client
//! reads every key. So an acknowledged write that has not survived fails that check too. A store that
//! stays silent for a minute without faults fails as well, with or without that power cut.
//!
//! ```
#![doc = include_str!("../../tests/harness/one_server.rs")]
//! # clients_see_one_copy();
//! ```

mod client;
mod protocol;
mod request;
pub(crate) mod silence;
pub(crate) mod survival;

pub use protocol::WithClients;
pub(crate) use protocol::is_store;
#[doc(hidden)]
pub use protocol::{Member, Message};
pub use request::{Operation, Reply, Request, RequestId, StateMachine};

use crate::library::{Io, Node, NodeId, WriteId};
use std::collections::BTreeMap;

/// A [`Node`] that serves clients.
pub trait Store: Node {
    /// Whether a client sends a write again after a timeout, to any server and with the same
    /// [ID](Request::id). Turn it on to test that the store applies such a write only once.
    ///
    /// Otherwise the client gives up a write that has reached a server, and it may or may not take
    /// effect. Reads are always sent again.
    const RETRIES_WRITES: bool = false;

    /// Handles a client's request. Answer it, now or in any later call, with [`Io::reply`] or
    /// [`Io::redirect`]. The network never delivers one attempt twice.
    fn on_request(&mut self, request: Request, io: &mut Io<Self>);
}

/// What a server says to a client.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Response {
    Reply(Reply),
    Redirect(Option<NodeId>),
}

/// A request, and how often its client has sent it.
type Attempt = (RequestId, u32);

/// The requests that one server has received since its start.
#[derive(Default)]
pub(crate) struct Requests {
    /// The latest attempt of each request that has no response yet.
    open: BTreeMap<RequestId, u32>,
    /// The responses to send, each with the write that it waits for.
    responses: Vec<(Attempt, Response, WriteId)>,
}

impl Requests {
    fn respond(&mut self, id: RequestId, response: Response, after: WriteId) {
        self.responses.extend(self.open.remove(&id).map(|number| ((id, number), response, after)));
    }
}

/// # Clients
impl<S: Store> Io<S> {
    /// Answers a request, once everything that the node has written so far is on its disk.
    ///
    /// It does nothing unless this node has received the request since its start, and has not
    /// answered it. So every replica may call it for every command that it applies.
    pub fn reply(&mut self, id: RequestId, reply: Reply) {
        self.requests.respond(id, Response::Reply(reply), self.written);
    }

    /// Like [`reply`](Io::reply), but without waiting for the disk.
    pub fn reply_at_once(&mut self, id: RequestId, reply: Reply) {
        self.requests.respond(id, Response::Reply(reply), WriteId::NONE);
    }

    /// Refuses a request, and names the server that the client should ask, if one is known. The client
    /// sends the request again, so call this only if it can no longer take effect here.
    pub fn redirect(&mut self, id: RequestId, to: Option<NodeId>) {
        self.requests.respond(id, Response::Redirect(to), WriteId::NONE);
    }
}
