//! Requests whose only result is that they were carried out, for protocols that replicate no state
//! machine. Such a protocol is judged by its own checks, not by the clients' history.

use crate::language::OperationCall;
use crate::machine::{Machine, Text};
use alloc::string::{String, ToString};
use core::fmt::{self, Display};

/// A client operation that has no result but [`Done`], such as `broadcast hello`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct UnitRequest {
    /// The operation's name in the scenario.
    pub word: Text,
    /// Its argument. If it has none, this is a unique number that tells it from other requests.
    pub said: Text,
    /// Whether the operation takes an argument, which is then displayed after its name.
    takes_argument: bool,
}

impl UnitRequest {
    /// The request for a call, as [`Protocol::request`](super::Protocol::request) needs it. `fresh`
    /// replaces the argument if the call leaves it out or the operation takes none.
    pub fn parse(call: &OperationCall, fresh: u64, takes_argument: bool) -> UnitRequest {
        let argument: Option<&String> = call.arguments.first().filter(|_| takes_argument);
        let argument = argument.cloned().unwrap_or_else(|| fresh.to_string());
        UnitRequest {
            word: call.name.as_str().into(),
            said: argument.as_str().into(),
            takes_argument,
        }
    }
}

impl Display for UnitRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.word)?;
        if self.takes_argument { write!(f, " {}", self.said) } else { Ok(()) }
    }
}

/// The answer to a [`UnitRequest`]. It is displayed as "ok".
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Done;

impl Display for Done {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ok")
    }
}

/// The [`Machine`] of a protocol that has none. It answers every request with [`Done`], so it
/// allows every history.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct NoMachine;

impl Machine for NoMachine {
    type Command = UnitRequest;
    type Answer = Done;
    fn apply(&mut self, _command: &UnitRequest) -> Done {
        Done
    }
    fn part<'a>(&self, command: &'a UnitRequest) -> &'a str {
        &command.said
    }
}
