//! What clients ask for and get back. Unlike the simulator's own commands, these types can cross
//! threads and be serialised, as a library's commands must.

use crate::library::NodeId;
use happens_before::machine::{Answer, Command};
use happens_before::process;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A client's request. To put it into a library's log or messages, use serde or
/// [`to_bytes`](Request::to_bytes).
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Request {
    /// Identifies the request in the run.
    pub id: RequestId,
    /// The key that it is about.
    pub key: String,
    /// What it does to that key.
    pub operation: Operation,
}

/// Identifies a [`Request`]. A client has one open request at a time, and numbers them in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RequestId {
    /// The client.
    pub client: u16,
    /// The request's number among those of its client.
    pub number: u64,
}

/// What a [`Request`] does. A store gets only those that the test's
/// [workload](crate::Harness::workload) names.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Operation {
    /// Reads the value. Answer it with [`Reply::Value`].
    Get,
    /// Sets the value. Answer it with [`Reply::Done`].
    Put(String),
    /// Appends to the value, which is empty at first. Answer it with [`Reply::Done`].
    Append(String),
    /// Sets the second value if the key has the first. Answer it with [`Reply::Swapped`].
    Cas(String, String),
}

/// The answer to a [`Request`].
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Reply {
    /// The write has taken effect.
    Done,
    /// The key's value, or `None` if it was never written.
    Value(Option<String>),
    /// Whether the compare-and-set found the expected value.
    Swapped(bool),
}

/// A map from keys to values, for a library that replicates any state machine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct StateMachine(BTreeMap<String, String>);

impl StateMachine {
    /// Carries out a request.
    pub fn apply(&mut self, Request { key, operation, .. }: &Request) -> Reply {
        match operation {
            Operation::Get => return Reply::Value(self.0.get(key).cloned()),
            Operation::Put(value) => _ = self.0.insert(key.clone(), value.clone()),
            Operation::Append(text) => *self.0.entry(key.clone()).or_default() += text,
            Operation::Cas(expected, new) => {
                let found = self.0.get_mut(key).filter(|value| *value == expected);
                return Reply::Swapped(found.map(|value| value.clone_from(new)).is_some());
            }
        }
        Reply::Done
    }
}

macro_rules! as_bytes {
    ($($type:ty),*) => {$(
        impl $type {
            /// Encodes it as JSON.
            pub fn to_bytes(&self) -> Vec<u8> {
                serde_json::to_vec(self).expect("it has only strings and numbers")
            }

            /// Decodes what [`to_bytes`](Self::to_bytes) has encoded.
            ///
            /// # Panics
            /// If the bytes are anything else.
            #[track_caller]
            pub fn from_bytes(bytes: &[u8]) -> Self {
                match serde_json::from_slice(bytes) {
                    Ok(decoded) => decoded,
                    Err(why) => panic!("{} bytes are no encoded {}: {why}", bytes.len(), stringify!($type)),
                }
            }
        }
    )*};
}
as_bytes!(Request, StateMachine);

impl Request {
    pub(super) fn new(id: process::RequestId, command: &Command) -> Request {
        let operation = match command {
            Command::Get(_) => Operation::Get,
            Command::Put(_, value) => Operation::Put(value.to_string()),
            Command::Append(_, text) => Operation::Append(text.to_string()),
            Command::Cas { from, to, .. } => Operation::Cas(from.to_string(), to.to_string()),
        };
        Request { id: RequestId::new(id), key: command.key().to_string(), operation }
    }
}

impl RequestId {
    pub(super) fn new(id: process::RequestId) -> RequestId {
        RequestId { client: id.client.0, number: id.number }
    }

    pub(super) fn sender(self) -> NodeId {
        NodeId(self.client)
    }
}

impl Reply {
    pub(super) fn answer(&self) -> Answer {
        match self {
            Reply::Done => Answer::Done,
            Reply::Value(value) => Answer::Value(value.as_deref().map(Into::into)),
            Reply::Swapped(has_swapped) => Answer::Swapped(*has_swapped),
        }
    }
}
