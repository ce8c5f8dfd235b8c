//! A client's operation as data, in the same form for every machine.

use super::{Answer, Command, Text};
use alloc::vec::Vec;

/// What an operation does, to which key and with which values. Reports and exports read this, and
/// not the printed request, in which a key or a value can look like any other word.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct OperationData {
    /// What it does.
    pub kind: OperationKind,
    /// The key that it is about, if it has one.
    pub key: Option<Text>,
    /// Its other arguments in order: the value to write, or the expected and the new value.
    pub values: Vec<Text>,
    /// What came of it. `None` while its client has no answer.
    pub outcome: Option<OperationOutcome>,
}

/// The kind of an [operation](OperationData).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum OperationKind {
    /// Reads a key.
    Get,
    /// Sets a key.
    Put,
    /// Sets a key to the second value if it has the first.
    Cas,
    /// Appends to a key's value.
    Append,
    /// Any other operation, with its name in scenarios.
    Other(Text),
}

impl OperationKind {
    /// Its name in scenarios.
    pub fn name(&self) -> &str {
        match self {
            OperationKind::Get => "get",
            OperationKind::Put => "put",
            OperationKind::Cas => "cas",
            OperationKind::Append => "append",
            OperationKind::Other(name) => name,
        }
    }
}

/// What an answer says about its [operation](OperationData).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum OperationOutcome {
    /// The operation took effect.
    Done,
    /// It had no effect, as when a compare-and-set finds another value.
    Failed,
    /// A read found this value, or none. A store that keeps concurrent writes as siblings joins them
    /// with `" | "`.
    Found(Option<Text>),
}

impl OperationData {
    /// An operation that has no answer yet.
    pub fn new(kind: OperationKind, key: Option<Text>, values: Vec<Text>) -> OperationData {
        OperationData { kind, key, values, outcome: None }
    }

    /// A read of a key. `found` is what it returned, once it has an answer.
    pub fn get(key: &Text, found: Option<Option<Text>>) -> OperationData {
        OperationData::new(OperationKind::Get, Some(key.clone()), Vec::new())
            .with_outcome(found.map(OperationOutcome::Found))
    }

    /// A write of a value to a key.
    pub fn put(key: &Text, value: &Text, is_done: bool) -> OperationData {
        OperationData::new(OperationKind::Put, Some(key.clone()), alloc::vec![value.clone()])
            .with_outcome(is_done.then_some(OperationOutcome::Done))
    }

    /// Sets what came of it.
    pub fn with_outcome(self, outcome: Option<OperationOutcome>) -> OperationData {
        OperationData { outcome, ..self }
    }

    /// The value that it writes or appends, unless it is known to have had no effect.
    pub fn written(&self) -> Option<&Text> {
        use OperationKind::{Append, Cas, Put};
        let writes = matches!(self.kind, Put | Cas | Append);
        self.values.last().filter(|_| writes && self.outcome != Some(OperationOutcome::Failed))
    }
}

impl Command {
    /// The command and its answer, if it has one, as an operation.
    pub fn operation_data(&self, answer: Option<&Answer>) -> OperationData {
        let (kind, values) = match self {
            Command::Get(_) => (OperationKind::Get, Vec::new()),
            Command::Put(_, value) => (OperationKind::Put, alloc::vec![value.clone()]),
            Command::Append(_, value) => (OperationKind::Append, alloc::vec![value.clone()]),
            Command::Cas { from, to, .. } => {
                (OperationKind::Cas, alloc::vec![from.clone(), to.clone()])
            }
        };
        let outcome = answer.map(|answer| match answer {
            Answer::Done | Answer::Swapped(true) => OperationOutcome::Done,
            Answer::Swapped(false) => OperationOutcome::Failed,
            Answer::Value(value) => OperationOutcome::Found(value.clone()),
        });
        OperationData { kind, key: Some(self.key().clone()), values, outcome }
    }
}
