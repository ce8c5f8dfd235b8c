//! What clients ask for: `send`, which appends a record to a topic, and the key-value operations.

use super::LogId;
use crate::kafka::declare::Op;
use crate::kit::*;
use crate::machine::{self, Edit, KeyValue, OperationData};
use core::fmt::{self, Display};
use core::hash::{Hash, Hasher};

/// A client's operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// For `send`, it is a `Put` of the record's key and value.
    pub(super) command: machine::Command,
    /// The topic of a `send`. A key-value operation has none.
    pub(super) topic: Option<u8>,
}

impl Command {
    pub(in crate::kafka) fn parse(call: &OperationCall, fresh: u64) -> Option<Command> {
        let (name, topic, arguments) = match Op::of(call)? {
            Op::Send => ("put", Some(0), &call.arguments[..]),
            Op::SendTo => {
                let (topic, rest) = call.arguments.split_first()?;
                ("put", Some(topic.strip_prefix('t')?.parse().ok()?), rest)
            }
            _ => (call.name.as_str(), None, &call.arguments[..]),
        };
        Some(Command { command: machine::Command::parse(name, arguments, fresh)?, topic })
    }
}

impl Hash for Command {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.command.hash(state);
        if let Some(topic) = self.topic {
            topic.hash(state);
        }
    }
}

impl Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.topic, &self.command) {
            (Some(0), machine::Command::Put(key, value)) => write!(f, "send {key} {value}"),
            (Some(topic), machine::Command::Put(key, value)) => {
                write!(f, "send-to t{topic} {key} {value}")
            }
            (_, command) => command.fmt(f),
        }
    }
}

/// The result of an operation.
#[derive(Clone, Debug)]
pub enum Answer {
    /// The result of a key-value operation.
    Store(machine::Answer),
    /// A record is in this partition, at this offset.
    Sent(LogId, u64),
    /// The cluster has no such topic.
    UnknownTopic,
}

impl Answer {
    /// The part of the answer that is checked for linearizability. `send` has its own checks.
    fn of_store(&self) -> Option<&machine::Answer> {
        if let Answer::Store(answer) = self { Some(answer) } else { None }
    }
}

impl PartialEq for Answer {
    fn eq(&self, other: &Answer) -> bool {
        self.of_store() == other.of_store()
    }
}

impl Eq for Answer {}

impl Hash for Answer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if let Some(answer) = self.of_store() {
            answer.hash(state);
        }
    }
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Store(answer) => answer.fmt(f),
            Answer::Sent(log, offset) => write!(f, "{log} offset {offset}"),
            Answer::UnknownTopic => f.write_str("unknown topic"),
        }
    }
}

/// The key-value store that the clients' history is judged by. A `send` does not touch it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store(KeyValue);

impl Machine for Store {
    type Command = Command;
    type Answer = Answer;

    fn apply(&mut self, command: &Command) -> Answer {
        match command.topic {
            None => Answer::Store(self.0.apply(&command.command)),
            Some(_) => Answer::Sent(LogId::FIRST, 0),
        }
    }

    fn only_reads(&self, command: &Command) -> bool {
        command.topic.is_some() || self.0.only_reads(&command.command)
    }

    fn part<'a>(&self, command: &'a Command) -> &'a str {
        if command.topic.is_some() { "" } else { command.command.key() }
    }

    fn operation_data(command: &Command, answer: Option<&Answer>) -> Option<OperationData> {
        let answer = answer.and_then(Answer::of_store);
        command.topic.is_none().then(|| command.command.operation_data(answer))
    }

    fn edit<'a>(command: &'a Command, answer: Option<&'a Answer>) -> Option<Edit<'a>> {
        match command.topic {
            None => KeyValue::edit(&command.command, answer.and_then(Answer::of_store)),
            Some(_) => Some(Edit::Reads(None)),
        }
    }

    fn is_refusal(answer: &Answer) -> bool {
        matches!(answer, Answer::UnknownTopic)
    }

    fn weight(&self) -> usize {
        self.0.weight()
    }
}
