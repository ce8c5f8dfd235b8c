//! The messages, the disk records and the results of operations.

use super::register::{Context, Register};
use crate::kit::*;
use crate::machine::{Command, OperationData, OperationOutcome};
use core::fmt;
use core::hash::{Hash, Hasher};
use happens_before_primitives::clocks::Hlc;

messages! {
    /// A message between a client and a replica, or between replicas. Each carries its sender's
    /// clock.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        /// Writes a value to a key, with the versions of that key that the client has seen.
        Put(RequestId, Text, Text, Context, Hlc) = message("put", Symbol::Request, "write"),
        /// Reads a key.
        Get(RequestId, Text, Hlc) = message("get", Symbol::Ask, "read"),
        /// Acknowledges a write, with the key's new context.
        Done(RequestId, Text, Context, Hlc) = message("done", Symbol::Reply, "reply"),
        /// The reply to a read: the key's values and their context.
        Value(RequestId, Text, Option<Text>, Context, Hlc) = message("value", Symbol::Reply, "reply"),
        /// A replica's state of a key, sent to another replica.
        State(Text, Register, Hlc) = message("state", Symbol::Carry, "replication"),
    }
}

impl Message {
    /// The request that this message belongs to, if any.
    pub fn request(&self) -> Option<RequestId> {
        match self {
            Message::Put(id, ..)
            | Message::Get(id, ..)
            | Message::Done(id, ..)
            | Message::Value(id, ..) => Some(*id),
            Message::State(..) => None,
        }
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
    fn number(&self) -> u64 {
        self.request().map_or_default(|id| id.number)
    }
}

/// A record on a replica's disk: a key's new state, and the client's write that caused it, if any.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    /// The key.
    pub key: Text,
    /// The key's complete new state.
    pub register: Register,
    /// The client's write, or `None` if the state came from a merge.
    pub taken: Option<Taken>,
}

/// A write that a replica has accepted from a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Taken {
    /// The ID of the request.
    pub request: RequestId,
    /// The write's timestamp.
    pub time: Hlc,
    /// The replica's counter for this write to the key.
    pub count: u64,
    /// The versions that the client had seen.
    pub seen: Context,
}

/// The result of an operation. These registers are not meant to be linearizable, so all answers
/// compare equal and the linearizability checker accepts any of them.
#[derive(Clone, Debug)]
pub enum Answer {
    /// The write is complete.
    Done,
    /// The values that were read, or `None` if the key has never been written.
    Value(Option<Text>),
}

impl PartialEq for Answer {
    fn eq(&self, _other: &Answer) -> bool {
        true
    }
}

impl Eq for Answer {}

impl Hash for Answer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // Although all answers compare equal, the digest must still distinguish them.
        match self {
            Answer::Done => 0u8.hash(state),
            Answer::Value(value) => value.hash(state),
        }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Done => f.write_str("ok"),
            Answer::Value(None) => f.write_str("nothing"),
            Answer::Value(Some(value)) => f.write_str(value),
        }
    }
}

/// A specification that accepts any answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Anything;

impl Machine for Anything {
    type Command = Command;
    type Answer = Answer;
    fn apply(&mut self, _command: &Command) -> Answer {
        Answer::Done
    }
    fn part<'a>(&self, command: &'a Command) -> &'a str {
        command.key()
    }

    fn operation_data(command: &Command, answer: Option<&Answer>) -> Option<OperationData> {
        let outcome = answer.map(|answer| match answer {
            Answer::Done => OperationOutcome::Done,
            Answer::Value(value) => OperationOutcome::Found(value.clone()),
        });
        Some(command.operation_data(None).with_outcome(outcome))
    }
}
