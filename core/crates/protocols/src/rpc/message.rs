//! The messages, disk records and client operations.

use super::wire::{self, ENCODED, REJECTED};
use crate::kit::*;
use core::fmt::{self, Display};

/// An operation on a server's counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    /// Adds this amount. The operation is not idempotent.
    Add(u64),
    /// Reads the counter.
    Read,
}

impl Call {
    /// How much it adds.
    pub fn amount(self) -> u64 {
        match self {
            Call::Add(amount) => amount,
            Call::Read => 0,
        }
    }
}

impl Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Call::Add(amount) => write!(f, "add {amount}"),
            Call::Read => f.write_str("read"),
        }
    }
}

/// The counter's value after an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Total(pub u64);

impl Display for Total {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

/// The sequential specification of a server: a counter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Counter(u64);

impl Machine for Counter {
    type Command = Call;
    type Answer = Total;
    fn apply(&mut self, call: &Call) -> Total {
        self.0 = self.0.saturating_add(call.amount());
        Total(self.0)
    }
    fn only_reads(&self, call: &Call) -> bool {
        *call == Call::Read
    }
    fn part<'a>(&self, _call: &'a Call) -> &'a str {
        ""
    }
}

/// An idempotency key, which lets a server recognise a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key {
    /// The client that issued it.
    pub client: u16,
    /// The client's operation number, which increases with each operation.
    pub number: u64,
}

messages! {
    /// A message between a client and its server.
    #[derive(Clone, PartialEq, Eq, Hash)]
    pub enum Message {
        /// `attempt` counts from 1 and is only for display. The key identifies a retry. With
        /// `set encoding protobuf`, an addition has its bytes in place of its amount, and the top
        /// bit of `attempt` is set.
        Request { id: RequestId, attempt: u32, key: Option<Key>, call: Call } =
            message("request", Symbol::Request, "request"),
        /// If the server rejects an addition, the top bit of the request number is set.
        Reply { id: RequestId, total: Total } = message("reply", Symbol::Reply, "reply"),
    }
}

impl Message {
    /// The error reply to a request that the server cannot accept.
    pub(super) fn rejection(id: RequestId) -> Message {
        Message::Reply { id: RequestId { number: id.number | REJECTED, ..id }, total: Total(0) }
    }

    pub(super) fn is_rejection(&self) -> bool {
        matches!(self, Message::Reply { id, .. } if id.number & REJECTED != 0)
    }

    /// The ID of the operation that this request or reply belongs to.
    pub(super) fn id(&self) -> RequestId {
        let (Message::Request { id, .. } | Message::Reply { id, .. }) = *self;
        RequestId { number: id.number & !REJECTED, ..id }
    }

    /// The bytes of an addition, if it is one and is encoded.
    pub(super) fn encoded(&self) -> Option<u64> {
        match *self {
            Message::Request { attempt, call: Call::Add(packed), .. } => {
                (attempt & ENCODED != 0).then_some(packed)
            }
            _ => None,
        }
    }
}

/// Counterexamples print messages, so this shows what the spare bits mean instead of their value.
impl fmt::Debug for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Request { id, attempt, key, call } => {
                let mut request = f.debug_struct("Request");
                request.field("id", id).field("attempt", &(attempt & !ENCODED)).field("key", key);
                match self.encoded() {
                    Some(packed) => request.field("bytes", &wire::hex(packed)).finish(),
                    None => request.field("call", call).finish(),
                }
            }
            _ if self.is_rejection() => f.debug_struct("Rejected").field("id", &self.id()).finish(),
            Message::Reply { id, total } => {
                f.debug_struct("Reply").field("id", id).field("total", total).finish()
            }
        }
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
    fn number(&self) -> u64 {
        self.id().number
    }
}

/// A record on a server's disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// An operation's effect. The key is in the same record, so that both are stored atomically.
    Effect {
        /// The operation's ID. Only the checks read it.
        id: RequestId,
        /// The amount added. With `set encoding protobuf`, the bytes of the addition.
        amount: u64,
        /// The counter's new value.
        total: Total,
        /// The key, if it is stored with the effect.
        key: Option<Key>,
    },
    /// A key stored separately from its effect. Used only when the rule `OneRecord` is off.
    Entry {
        /// The key.
        key: Key,
        /// The reply to its operation.
        total: Total,
    },
}
