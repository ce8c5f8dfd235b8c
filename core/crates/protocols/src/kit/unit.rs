//! Requests whose only result is that they were carried out, for protocols that replicate no state
//! machine. Their own checks judge such protocols, not the clients' history.

use crate::machine::{Machine, Text};
use crate::scenario::ast::OperationCall;
use alloc::string::{String, ToString};
use core::fmt::{self, Display};

/// The older name of [`NoMachine`].
pub use NoMachine as Errands;
/// The older name of [`UnitRequest`].
pub use UnitRequest as Errand;

/// An operation by its word, with what is said by it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct UnitRequest {
    /// The word in the text.
    pub word: Text,
    /// Its argument, or else a fresh number that tells it from all others.
    pub said: Text,
    /// Whether it takes an argument.
    speaks: bool,
}

impl UnitRequest {
    /// An operation with an argument, if `speaks`; `fresh` stands for one left out.
    pub fn parse(call: &OperationCall, fresh: u64, speaks: bool) -> UnitRequest {
        let said: Option<&String> = call.arguments.first().filter(|_| speaks);
        let said = said.cloned().unwrap_or_else(|| fresh.to_string());
        UnitRequest { word: call.name.as_str().into(), said: said.as_str().into(), speaks }
    }
}

impl Display for UnitRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.word)?;
        if self.speaks { write!(f, " {}", self.said) } else { Ok(()) }
    }
}

/// It was done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Done;

impl Display for Done {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ok")
    }
}

/// A machine without a state: it allows every history.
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
