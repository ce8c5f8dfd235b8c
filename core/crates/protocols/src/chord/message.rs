//! Operations, their answers, and messages.

use super::ids::Id;
use crate::kit::*;
use crate::machine::OperationData;
use core::fmt::{self, Display};

/// What a client asks for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    /// Finds a key's owner.
    Lookup(Text),
    /// Stores a value at the key's owner.
    Put(Text, Text),
    /// Reads it from there.
    Get(Text),
}

impl Call {
    pub(super) fn key(&self) -> &Text {
        let (Call::Lookup(key) | Call::Put(key, _) | Call::Get(key)) = self;
        key
    }
}

impl Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Call::Lookup(key) => write!(f, "lookup {key}"),
            Call::Put(key, value) => write!(f, "put {key} {value}"),
            Call::Get(key) => write!(f, "get {key}"),
        }
    }
}

/// What a client gets back.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The owner's identifier.
    Owner(Id),
    /// The value is stored.
    Done,
    /// The value, if the owner has one.
    Value(Option<Text>),
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Owner(id) => write!(f, "node {id}"),
            Answer::Done => f.write_str("ok"),
            Answer::Value(value) => f.write_str(value.as_deref().unwrap_or("nothing")),
        }
    }
}

/// The types of calls and answers. Answers depend on who is a member, so no deterministic machine
/// predicts them. The protocol's own checks judge them instead.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct HashTable;

impl Machine for HashTable {
    type Command = Call;
    type Answer = Answer;

    fn apply(&mut self, _: &Call) -> Answer {
        Answer::Done
    }

    fn part<'a>(&self, call: &'a Call) -> &'a str {
        call.key()
    }

    fn operation_data(call: &Call, answer: Option<&Answer>) -> Option<OperationData> {
        match (call, answer) {
            (Call::Lookup(_), _) => None,
            (Call::Put(key, value), _) => Some(OperationData::put(key, value, answer.is_some())),
            (Call::Get(key), Some(Answer::Value(found))) => {
                Some(OperationData::get(key, Some(found.clone())))
            }
            (Call::Get(key), _) => Some(OperationData::get(key, None)),
        }
    }
}

/// Why an identifier is looked up.
#[derive(Clone, Debug, Hash)]
pub enum Purpose {
    /// For a client's operation.
    Call(RequestId, Call),
    /// To refresh this finger of the node at which the lookup began.
    Finger(u8),
    /// For this node, which wants to join. The number tells its attempts apart.
    Join(NodeId, u64),
}

/// A lookup on its way round the ring.
#[derive(Clone, Debug, Hash)]
pub struct Lookup {
    pub(super) id: Id,
    pub(super) purpose: Purpose,
    /// The members that have forwarded it so far.
    pub(super) path: Vec<NodeId>,
    /// The nodes that did not acknowledge it.
    pub(super) silent: Vec<NodeId>,
    /// The sender takes the receiver for the owner.
    pub(super) is_last_hop: bool,
}

impl Lookup {
    pub(super) fn new(id: Id, purpose: Purpose) -> Lookup {
        Lookup { id, purpose, path: Vec::new(), silent: Vec::new(), is_last_hop: false }
    }
}

messages! {
    /// What the nodes send each other. A `serial` pairs an answer with its question.
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Request(RequestId, Call) = message("request", Symbol::Request, "request"),
        Reply(RequestId, ClientReply<Answer>) = message("reply", Symbol::Reply, "reply"),
        Find { serial: u64, lookup: Lookup } = message("find", Symbol::Carry, "lookup"),
        Ack { serial: u64 } = message("ack", Symbol::Pulse, "lookup received"),
        Finger(u8) = message("finger", Symbol::Grant, "new finger"),
        Join { serial: u64 } = message("join", Symbol::Request, "join"),
        Welcome { serial: u64, successors: Vec<NodeId> } =
            message("welcome", Symbol::Grant, "successor list"),
        Query { serial: u64 } = message("query", Symbol::Ask, "ask for pointers"),
        Pointers { serial: u64, predecessor: NodeId, successors: Vec<NodeId> } =
            message("pointers", Symbol::Stored, "pointers"),
        Notify = message("notify", Symbol::Pulse, "notify"),
        HandOver(Vec<(Text, Text)>) = message("hand-over", Symbol::Carry, "keys"),
        Taken(Vec<(Text, Text)>) = message("taken", Symbol::Stored, "keys taken"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn number(&self) -> u64 {
        match self {
            Message::Request(id, _) | Message::Reply(id, _) => id.number,
            Message::Find { lookup, .. } => lookup.id.into(),
            _ => 0,
        }
    }
}
