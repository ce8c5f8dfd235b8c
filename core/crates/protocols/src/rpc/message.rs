//! The messages, disk records and client operations.

use super::wire::Bytes;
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

/// The argument of an addition, as it travels and as it is stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Payload {
    /// The amount to add.
    Plain(u64),
    /// With `set encoding protobuf`: the amount and any other fields, as bytes.
    Encoded(Bytes),
}

/// What a request asks of the server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Method {
    /// Adds to the counter.
    Add(Payload),
    /// Reads the counter.
    Read,
}

/// A message between a client and its server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// One attempt at an operation.
    Request {
        /// The operation.
        id: RequestId,
        /// The number of the attempt, from 1. It is only for display.
        attempt: u32,
        /// The idempotency key, which identifies a retry.
        key: Option<Key>,
        /// What the server should do.
        method: Method,
    },
    /// The result of an operation.
    Reply {
        /// The operation.
        id: RequestId,
        /// The counter's value after it.
        total: Total,
    },
    /// The error reply to an addition that the server cannot accept.
    Rejected {
        /// The operation.
        id: RequestId,
    },
}

message_kinds! {
    pub enum Kind {
        Request = message("request", Symbol::Request, "request"),
        Reply = message("reply", Symbol::Reply, "reply"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        match self {
            Message::Request { .. } => Kind::Request.index(),
            Message::Reply { .. } | Message::Rejected { .. } => Kind::Reply.index(),
        }
    }
    fn number(&self) -> u64 {
        let (Message::Request { id, .. } | Message::Reply { id, .. } | Message::Rejected { id }) =
            self;
        id.number
    }
}

/// A record on a server's disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// An operation's effect. The key is in the same record, so that both are stored atomically.
    Effect {
        /// The operation's ID. Only the checks read it.
        id: RequestId,
        /// What was added.
        payload: Payload,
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
