//! The application: clients' operations, the changes that they make, and the rows that result.

use super::declare::Op;
use crate::kit::*;
use core::fmt::{self, Display};

/// A client's operation on a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    pub(super) key: Text,
    /// A read has none.
    pub(super) action: Option<Action>,
}

/// What a change does to its key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Action {
    Set(Text),
    /// A value that is not a number counts as 0.
    Add(i64),
    /// Sets a key that has never been written to the name of the client, which fills it in.
    Register(Text),
}

impl Request {
    pub(super) fn parse(call: &OperationCall, fresh: u64) -> Option<Request> {
        let value = call.arguments.get(1).cloned().unwrap_or_else(|| fresh.to_string());
        let action = match Op::of(call)? {
            Op::Save => Some(Action::Set(value.into())),
            Op::Add => Some(Action::Add(value.parse().ok()?)),
            Op::Register => Some(Action::Register("".into())),
            Op::Read => None,
        };
        Some(Request { key: call.arguments.first()?.as_str().into(), action })
    }
}

impl Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let key = &self.key;
        match &self.action {
            Some(Action::Set(value)) => write!(f, "save {key} {value}"),
            Some(Action::Add(amount)) => write!(f, "add {key} {amount}"),
            Some(Action::Register(_)) => write!(f, "register {key}"),
            None => write!(f, "read {key}"),
        }
    }
}

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The change is committed.
    Ok,
    /// What a read found.
    Value(Option<Text>),
    /// The name belongs to somebody else.
    Taken,
    /// The service has no free job slot.
    Busy,
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Answer::Ok => "ok",
            Answer::Value(value) => value.as_deref().unwrap_or("nothing"),
            Answer::Taken => "taken",
            Answer::Busy => "busy",
        })
    }
}

/// A machine without state. Reads are eventually consistent, so the protocol's own checks judge them.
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
    fn part<'a>(&self, request: &'a Request) -> &'a str {
        &request.key
    }
    fn is_refusal(answer: &Answer) -> bool {
        matches!(answer, Answer::Taken | Answer::Busy)
    }
}

/// A write operation, which is also the content of its event. Its number is unique in the run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Change {
    pub(super) number: u32,
    pub(super) key: Text,
    pub(super) action: Action,
}

impl Change {
    pub(super) fn is_registration(&self) -> bool {
        matches!(self.action, Action::Register(_))
    }
}

/// A row of the database, or of the consumer's copy.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Item {
    pub(super) key: Text,
    pub(super) value: Text,
    /// How many changes it has had.
    pub(super) version: u32,
    /// The number of the latest one.
    pub(super) number: u32,
}

/// A table with at most one row for each key.
#[derive(Clone, Default)]
pub(super) struct Items(pub Vec<Item>);

impl Items {
    pub fn get(&self, key: &str) -> Option<&Item> {
        self.0.iter().find(|item| *item.key == *key)
    }

    /// A key that has never been written has version 0.
    pub fn version(&self, key: &str) -> u32 {
        self.get(key).map_or_default(|item| item.version)
    }

    /// The row as it would be after a change.
    pub fn after(&self, Change { number, key, action }: &Change) -> Item {
        let value = match action {
            Action::Set(value) | Action::Register(value) => value.clone(),
            Action::Add(amount) => {
                let old = self.get(key).and_then(|item| item.value.parse().ok()).unwrap_or(0);
                amount.saturating_add(old).to_string().into()
            }
        };
        Item { key: key.clone(), value, version: self.version(key) + 1, number: *number }
    }

    pub fn put(&mut self, item: Item) {
        match self.0.iter_mut().find(|known| known.key == item.key) {
            Some(known) => *known = item,
            None => self.0.push(item),
        }
    }
}

impl Display for Items {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, Item { key, value, .. }) in self.0.iter().enumerate() {
            write!(f, "{}{key} {value}", if place == 0 { "" } else { " | " })?;
        }
        f.write_str(if self.0.is_empty() { "empty" } else { "" })
    }
}
