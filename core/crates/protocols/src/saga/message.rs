//! Requests, messages and log records.

use super::steps::{Status, Step};
use crate::kit::*;
use core::fmt::{self, Display};

/// A client's request to buy one item at this price.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Purchase(pub(super) u32);

impl Display for Purchase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "order {}", self.0)
    }
}

/// How an order ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// Every step is done.
    Completed,
    /// No step is in effect.
    Cancelled,
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if *self == Answer::Completed { "completed" } else { "cancelled" })
    }
}

/// The types of requests and answers. An order may be cancelled in any state, so no deterministic
/// machine predicts the answers. The protocol's own checks judge them instead.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Shop;

impl Machine for Shop {
    type Command = Purchase;
    type Answer = Answer;

    /// The simulator stops searching for a linearization at the first answer that differs.
    fn apply(&mut self, _: &Purchase) -> Answer {
        Answer::Cancelled
    }

    fn part<'a>(&self, _: &'a Purchase) -> &'a str {
        ""
    }

    fn is_refusal(answer: &Answer) -> bool {
        *answer == Answer::Cancelled
    }
}

/// An order, as every service sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Order {
    /// It counts from 1, and is the idempotency key of every step and compensation.
    pub(super) number: u32,
    pub(super) price: u32,
}

/// What an event reports: a service's step and its new status, or with `None` a new order.
pub type News = Option<(Step, Status)>;

messages! {
    /// Everything that nodes send each other.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        Request(RequestId, Purchase) = message("request", Symbol::Request, "request"),
        Reply(RequestId, Answer) = message("reply", Symbol::Reply, "reply"),
        Step(Order, Step) = message("step", Symbol::Carry, "step"),
        Compensate(Order, Step) = message("compensate", Symbol::Carry, "compensation"),
        Result(Order, Step, Status) = message("result", Symbol::Stored, "result"),
        /// A compensation has failed for now.
        Error(Order) = message("error", Symbol::Refuse, "error"),
        Event(Order, News) = message("event", Symbol::Carry, "event"),
        Ack(Order, News) = message("ack", Symbol::Pulse, "acknowledgement"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn number(&self) -> u64 {
        match self {
            Message::Request(id, _) | Message::Reply(id, _) => id.number,
            Message::Step(order, _)
            | Message::Compensate(order, _)
            | Message::Result(order, ..)
            | Message::Error(order)
            | Message::Event(order, _)
            | Message::Ack(order, _) => order.number.into(),
        }
    }
}

/// How far a saga has come, as far as the order service knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Orchestration: this step may have been requested.
    Doing(Step),
    /// Orchestration: this step's compensation may have been requested.
    Undoing(Step),
    /// Choreography: the first service may not have heard of the order.
    Placed,
    /// Choreography: the services have taken over.
    Published,
    /// It is over.
    Ended(Answer),
}

/// The state of one saga.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Progress {
    pub(super) request: RequestId,
    pub(super) order: Order,
    pub(super) phase: Phase,
}

/// A record in a server's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// The order service has moved a saga on.
    Saga(Progress),
    /// A service's local transaction: the step's new status, and what it took or gave back. In
    /// choreography the same record stands for the event that has to be published.
    Local(Order, Status, i64),
    /// A service's latest event about this order has been acknowledged.
    Delivered(Order),
}
