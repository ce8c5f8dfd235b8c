//! What processes and their clients send each other, and what is written to disk.

use crate::kit::*;

/// A request's timestamp. Timestamps are totally ordered, by clock value and then by process ID
/// (Lamport 1978, "Ordering the Events Totally").
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    /// The logical clock; Ricart and Agrawala's sequence number.
    pub time: u64,
    /// The process.
    pub node: NodeId,
}

/// A network message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A message between processes, with its sequence number on the channel.
    Channel(u64, Body),
    /// A client's request.
    Ask(RequestId, UnitRequest),
    /// The reply to a client's request.
    Answer(RequestId, ClientReply<Done>),
}

/// The content of a message between processes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    /// Requests the resource, with this timestamp.
    Request(u64),
    /// Lamport's acknowledgement, with the sender's timestamp, or Ricart and Agrawala's reply,
    /// where the timestamp is unused and 0.
    Reply(u64),
    /// Releases the resource, with the sender's timestamp. Only Lamport's algorithm uses it.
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

/// A disk record written at start-up. A process that finds one knows that it has lost its state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Started;
