//! The operations as the clients' history records them. The servers are separate stores, so `check`
//! judges their replies, and the simulator's costly search for a single order is given nothing to do.

use crate::kit::*;
use crate::machine::{Answer, Command, OperationData};
use core::fmt::{self, Display};
use core::hash::{Hash, Hasher};

/// A client's operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    pub(super) command: Command,
    /// Different for every operation. It is part of the digest.
    pub(super) serial: Text,
}

/// A server's answer. Only [`NoHistory`] gives `None`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome(pub(super) Option<Answer>);

/// A machine that explains no answer, so the simulator stops searching after the first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct NoHistory;

impl Machine for NoHistory {
    type Command = Call;
    type Answer = Outcome;

    fn apply(&mut self, _: &Call) -> Outcome {
        Outcome(None)
    }

    fn part<'a>(&self, _: &'a Call) -> &'a str {
        ""
    }

    fn operation_data(call: &Call, outcome: Option<&Outcome>) -> Option<OperationData> {
        let answer = outcome.and_then(|it| it.0.as_ref());
        Some(call.command.operation_data(answer))
    }
}

/// The digest already has the answer, from the reply that carried it.
impl Hash for Outcome {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.command.fmt(f)
    }
}

impl Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.as_ref().map_or(Ok(()), |answer| answer.fmt(f))
    }
}
