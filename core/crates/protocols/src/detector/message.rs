//! The messages and disk records.

use crate::kit::*;
use core::fmt;

/// A member's status, as another member sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Standing {
    /// It is believed to be running.
    Alive,
    /// It has been silent for too long.
    Suspect,
    /// It has been declared dead.
    Dead,
}

/// One member's view of another, such as "suspect M, incarnation i" (SWIM §4.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct View {
    /// The member's status.
    pub standing: Standing,
    /// The incarnation that the status applies to. A restart or a refutation starts a new one.
    pub incarnation: u64,
    /// The sender itself finds the member silent. This counts as a vote.
    pub silent: bool,
}

/// A member's view of every member, indexed by node. SWIM sends only recent changes, but with at
/// most 100 members the whole list fits in a message.
pub type Views = Rc<[View]>;

messages! {
    /// A message between members. Each one carries the sender's view of all members.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        Heartbeat(Views) = message("heartbeat", Symbol::Pulse, "heartbeat"),
        Ping(Views) = message("ping", Symbol::Ask, "ping"),
        Ack(Views) = message("ack", Symbol::Grant, "ack"),
    }
}

impl Message {
    /// The sender's view of all members.
    pub fn views(&self) -> &Views {
        let (Message::Heartbeat(views) | Message::Ping(views) | Message::Ack(views)) = self;
        views
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
    fn bytes(&self) -> u32 {
        40 + 10 * self.views().len() as u32
    }
}

/// The disk record: the incarnation number, which increases with every start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Record(pub u64);

/// A placeholder for requests and responses, since this protocol has no client operations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Order(Text);

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// No state: there are no clients.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Nothing;

impl Machine for Nothing {
    type Command = Order;
    type Answer = Order;
    fn apply(&mut self, command: &Order) -> Order {
        command.clone()
    }
    fn part<'a>(&self, command: &'a Order) -> &'a str {
        &command.0
    }
}
