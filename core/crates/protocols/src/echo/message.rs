//! The messages, and the specification that the clients' history is checked against.

use crate::kit::*;
use core::fmt::{self, Display};

messages! {
    /// A request or its reply.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        Ask(RequestId, Shout) = message("ask", Symbol::Request, "request"),
        Back(RequestId, Shout) = message("back", Symbol::Reply, "reply"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
    fn number(&self) -> u64 {
        let (Message::Ask(id, _) | Message::Back(id, _)) = self;
        id.number
    }
}

/// The text that a client sends and gets back.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Shout(pub(super) Text);

impl Display for Shout {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The specification: every reply equals its request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Mirror;

impl Machine for Mirror {
    type Command = Shout;
    type Answer = Shout;
    fn apply(&mut self, command: &Shout) -> Shout {
        command.clone()
    }
    fn part<'a>(&self, command: &'a Shout) -> &'a str {
        &command.0
    }
}
