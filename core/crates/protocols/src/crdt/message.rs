//! What travels and what is stored.

use super::machine::{Call, Reply};
use super::store::{Store, Update, Vector, vector_bytes};
use crate::kit::*;

messages! {
    /// Between a client and its replica, and between replicas.
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Request(RequestId, Call) = message("request", Symbol::Request, "request"),
        Reply(RequestId, Reply) = message("reply", Symbol::Reply, "reply"),
        State(Rc<Store>) = message("state", Symbol::Carry, "state"),
        /// Updates that any replica may have accepted.
        Operations(Vec<Rc<Update>>) = message("operations", Symbol::Carry, "operations"),
        /// The sender's version vector. It asks for the updates that the vector lacks.
        Compare(Vector) = message("compare", Symbol::Pulse, "anti-entropy"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn number(&self) -> u64 {
        match self {
            Message::Request(id, _) | Message::Reply(id, _) => id.number,
            _ => 0,
        }
    }

    fn bytes(&self) -> u32 {
        const HEADER_BYTES: usize = 64;
        let body = match self {
            Message::Request(_, call) => 16 + call.to_string().len(),
            Message::Reply(_, reply) => 16 + reply.to_string().len(),
            Message::State(store) => store.bytes(),
            Message::Operations(updates) => updates.iter().map(|update| update.bytes()).sum(),
            Message::Compare(seen) => vector_bytes(seen),
        };
        (HEADER_BYTES + body) as u32
    }
}

/// On a replica's disk. Replaying the records in order rebuilds its state.
#[derive(Clone, Debug, Hash)]
pub enum Record {
    /// A client's request with its reply and its update, so that all or none of them survive.
    Request(RequestId, Reply, Option<Rc<Update>>),
    /// Another replica's operation has been applied.
    Applied(Rc<Update>),
    /// Another replica's state has been merged.
    Merged(Rc<Store>),
}
