//! What clients ask for, what nodes send, and what they store.

use super::declare::{Op, RATE_MAX};
use super::routing::{normalised, pattern_text};
use crate::kit::*;
use core::fmt::{self, Display};

/// The longest routing key or pattern, as in RabbitMQ.
const KEY_BYTES_MAX: usize = 255;

/// A client's operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    /// Publishes a message with this routing key.
    Publish(Text),
    /// Binds the queue of this name to a pattern.
    Bind(Text, Text),
    /// Sets the client's mean number of messages per second.
    Rate(u64),
}

impl Request {
    pub(super) fn parse(call: &OperationCall) -> Option<Request> {
        let word = |place: usize| call.arguments.get(place).filter(|it| it.len() <= KEY_BYTES_MAX);
        Some(match Op::of(call)? {
            Op::Publish => Request::Publish(normalised(word(0)?)),
            Op::Bind => Request::Bind(word(0)?.as_str().into(), normalised(word(1)?)),
            Op::Rate => Request::Rate(word(0)?.parse().ok().filter(|rate| *rate <= RATE_MAX)?),
        })
    }
}

impl Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Publish(key) => write!(f, "publish {}", pattern_text(key)),
            Request::Bind(queue, pattern) => write!(f, "bind {queue} {}", pattern_text(pattern)),
            Request::Rate(rate) => write!(f, "rate {rate}"),
        }
    }
}

/// The result of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// It was carried out.
    Ok,
    /// The message was rejected.
    QueueFull,
    /// The binding names a queue that does not exist.
    NoSuchQueue,
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Answer::Ok => "ok",
            Answer::QueueFull => "queue full",
            Answer::NoSuchQueue => "no such queue",
        })
    }
}

/// A producer's view of an ideal broker: it accepts everything, and has no state to observe.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Acceptance;

impl Machine for Acceptance {
    type Command = Request;
    type Answer = Answer;
    fn apply(&mut self, _: &Request) -> Answer {
        Answer::Ok
    }
    fn only_reads(&self, _: &Request) -> bool {
        true
    }
    fn part<'a>(&self, _: &'a Request) -> &'a str {
        ""
    }
    fn is_refusal(answer: &Answer) -> bool {
        *answer != Answer::Ok
    }
}

/// A published message. Its number is unique in the run, and stays the same in every retry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Envelope {
    pub(super) number: u32,
    pub(super) key: Text,
}

/// One attempt to hand a message to a consumer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Delivery {
    /// It is unique and increases, also across restarts of the broker.
    pub(super) tag: u64,
    pub(super) queue: u8,
    pub(super) envelope: Envelope,
}

messages! {
    /// What travels to and from the broker.
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Publish(Envelope) = message("publish", Symbol::Request, "publish"),
        Confirm { number: u32, answer: Answer } = message("confirm", Symbol::Reply, "confirm"),
        Bind { request: u64, queue: Text, pattern: Text } = message("bind", Symbol::Request, "bind"),
        Bound { request: u64, answer: Answer } = message("bound", Symbol::Reply, "confirm"),
        /// Subscribes a consumer to its queue, and extends the timeouts of these delivery tags.
        Heartbeat { session: u64, prefetch: u16, tags: Vec<u64> } =
            message("heartbeat", Symbol::Pulse, "heartbeat"),
        Deliver { session: u64, delivery: Delivery } = message("delivery", Symbol::Carry, "delivery"),
        Ack { tag: u64, number: u32 } = message("ack", Symbol::Stored, "ack"),
        Nack { tag: u64, number: u32 } = message("nack", Symbol::Refuse, "nack"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    /// The number of the published message that this one is about.
    fn number(&self) -> u64 {
        match self {
            Message::Publish(envelope)
            | Message::Deliver { delivery: Delivery { envelope, .. }, .. } => {
                envelope.number.into()
            }
            Message::Confirm { number, .. }
            | Message::Ack { number, .. }
            | Message::Nack { number, .. } => (*number).into(),
            _ => 0,
        }
    }
}

/// What happens to a message in one queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Update {
    /// Its delivery count goes up.
    Deliver,
    /// It is deleted.
    Remove,
    /// It moves to the dead-letter queue.
    DeadLetter,
}

/// A record on disk.
#[derive(Clone, Debug, Hash)]
pub enum Record {
    /// A producer may number this many messages.
    Reserve(u64),
    /// The queue at this position is bound to a pattern.
    Bind(u8, Text),
    /// A message is added to each queue whose bit is set.
    Enqueue(Envelope, u8),
    /// A change to the message with this number, in the queue at this position.
    Update(Update, u32, u8),
}
