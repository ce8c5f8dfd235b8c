//! What processes and their clients send each other, and what is written to disk.

use crate::kit::*;

/// An entry in a process's outgoing stream. Items are numbered from 1 and sent to every other
/// process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Item {
    /// A message that is broadcast.
    Post(Post),
    /// Total order: acknowledges a message. Everything the sender sends afterwards has a later
    /// timestamp than this one.
    Stamp(u64),
}

/// A message that is broadcast.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Post {
    /// The message's text.
    pub text: Text,
    /// Total order: the Lamport timestamp.
    pub time: u64,
    /// Causal order: how many messages from each process the sender has delivered, including this
    /// one.
    pub vector: Rc<[u64]>,
}

/// A network message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// One of the sender's items, with its sequence number.
    Item(u64, Item),
    /// A cumulative acknowledgement of the receiver's items up to this sequence number.
    Received(u64),
    /// A client's request.
    Ask(RequestId, UnitRequest),
    /// The reply to a client's request.
    Answer(RequestId, ClientReply<Done>),
    /// Causal order: the sender needs this process's messages from this number on.
    Missing(NodeId, u64),
    /// Causal order: a message relayed for another process, with its original sequence number.
    Relay(NodeId, u64, Post),
}

message_kinds! {
    pub enum Kind {
        Post = message("message", Symbol::Carry, "message"),
        Stamp = message("stamp", Symbol::Pulse, "timestamp"),
        Received = message("received", Symbol::Stored, "acknowledgement"),
        Ask = message("ask", Symbol::Request, "request"),
        Answer = message("answer", Symbol::Reply, "reply"),
        Missing = message("missing", Symbol::Ask, "request for a missing message"),
        Relay = message("relay", Symbol::Carry, "relayed message"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        let kind = match self {
            Message::Item(_, Item::Post(_)) => Kind::Post,
            Message::Item(_, Item::Stamp(_)) => Kind::Stamp,
            Message::Received(_) => Kind::Received,
            Message::Ask(..) => Kind::Ask,
            Message::Answer(..) => Kind::Answer,
            Message::Missing(..) => Kind::Missing,
            Message::Relay(..) => Kind::Relay,
        };
        kind.index()
    }
    fn number(&self) -> u64 {
        match self {
            Message::Item(number, _) | Message::Received(number) => *number,
            Message::Missing(_, number) | Message::Relay(_, number, _) => *number,
            Message::Ask(id, _) | Message::Answer(id, _) => id.number,
        }
    }
    fn bytes(&self) -> u32 {
        match self {
            Message::Item(_, Item::Post(post)) | Message::Relay(_, _, post) => {
                64 + post.text.len() as u32 + 8 * post.vector.len() as u32
            }
            _ => 64,
        }
    }
}

/// A disk record. The log holds every input that affects delivery, in arrival order, so replaying
/// it restores the state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// This process was asked to broadcast a text, by a client or by an operator.
    Posted(Text, Option<RequestId>),
    /// An item received from another process, with its sequence number.
    Got(NodeId, u64, Item),
}
