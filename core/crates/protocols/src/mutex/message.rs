//! What processes and their clients send each other, and what is written to disk.

use crate::kit::*;

/// When a request was made: Lamport's total order of events (1978, "Ordering the Events
/// Totally"): by clock, then by process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    /// The logical clock; Ricart and Agrawala's sequence number.
    pub time: u64,
    /// The process.
    pub node: NodeId,
}

/// A message; between processes with its number on its channel.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// From process to process: its number on the channel, and what it says.
    Channel(u64, Body),
    /// A client asks.
    Ask(RequestId, UnitRequest),
    /// A process answers.
    Answer(RequestId, ClientReply<Done>),
}

/// What processes say to each other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    /// The sender wants the resource since this time.
    Request(u64),
    /// Lamport's acknowledgement, sent at this time of the sender's clock; Ricart and
    /// Agrawala's reply, which carries no time.
    Reply(u64),
    /// The sender has left, at this time of its clock. Lamport's only.
    Release(u64),
}

message_kinds! {
    pub enum Kind {
        Request = message("request", Symbol::Ask, "Request"),
        Reply = message("reply", Symbol::Grant, "Ack or Reply"),
        Release = message("release", Symbol::Pulse, "Release"),
        Ask = message("ask", Symbol::Request, "client's request"),
        Answer = message("answer", Symbol::Reply, "reply to a client"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        let kind = match self {
            Message::Channel(_, Body::Request(_)) => Kind::Request,
            Message::Channel(_, Body::Reply(_)) => Kind::Reply,
            Message::Channel(_, Body::Release(_)) => Kind::Release,
            Message::Ask(..) => Kind::Ask,
            Message::Answer(..) => Kind::Answer,
        };
        kind.index()
    }
    fn number(&self) -> u64 {
        match self {
            Message::Channel(_, Body::Request(time) | Body::Reply(time) | Body::Release(time)) => {
                *time
            }
            Message::Ask(id, _) | Message::Answer(id, _) => id.number,
        }
    }
}

/// That the process has started: whoever finds it has lost what it knew.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Started;
