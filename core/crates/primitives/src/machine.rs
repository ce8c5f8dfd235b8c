//! Deterministic state machines, and a key-value store for replicated logs. Servers apply commands
//! with the same code that histories are checked against. Nothing here depends on a protocol.

mod operation;
mod value;

pub use operation::{OperationData, OperationKind, OperationOutcome};

use crate::chunks::text_weight;
use crate::draw::HashedOnce;
use alloc::rc::Rc;
use alloc::string::{String, ToString};
use core::borrow::Borrow;
use core::fmt::{self, Debug, Display};
use core::hash::Hash;
use litemap::LiteMap;
use value::Value;

/// A deterministic state machine.
pub trait Machine: Clone + Default + Eq + Hash + Debug + 'static {
    /// An operation that reads or changes the state.
    type Command: Clone + Debug + Hash + Eq;
    /// The result of a command.
    type Answer: Clone + Debug + Hash + Eq;
    /// Applies a command and returns its result.
    fn apply(&mut self, command: &Self::Command) -> Self::Answer;
    /// Whether a command leaves the current state unchanged.
    fn only_reads(&self, command: &Self::Command) -> bool {
        let _ = command;
        false
    }
    /// The part of the state that a command accesses, such as its key. Linearizability is checked
    /// separately for each part (locality, Herlihy and Wing 1990, §3).
    fn part<'a>(&self, command: &'a Self::Command) -> &'a str;
    /// Describes a command as an operation on a string register, if it is one. `answer` is `None`
    /// if the command never returned. This often lets the linearizability checker avoid a search.
    fn edit<'a>(command: &'a Self::Command, answer: Option<&'a Self::Answer>) -> Option<Edit<'a>> {
        let _ = (command, answer);
        None
    }
    /// A command and its answer as data, for the report on a partition and the export of a history.
    /// `answer` is `None` if the command has not returned. Without this method they take the words
    /// of the printed command, and cannot tell the value `nothing` from a missing one.
    fn operation_data(
        command: &Self::Command,
        answer: Option<&Self::Answer>,
    ) -> Option<OperationData> {
        let _ = (command, answer);
        None
    }
    /// Whether this answer says that the command was refused or aborted. Such an operation ends,
    /// but does not count as answered.
    fn is_refusal(answer: &Self::Answer) -> bool {
        let _ = answer;
        false
    }
    /// Estimates how many bytes the state owns on the heap.
    fn weight(&self) -> usize {
        0
    }
}

/// A state machine that Raft can replicate, because its state can be split into pieces for a
/// snapshot. The methods with defaults only affect message sizes and how things are displayed.
pub trait Replicated: Machine {
    /// A command as it is stored in the log. Use `Self::Command`, or wrap it in `HashedOnce` if
    /// rehashing it for every message and disk write costs more than an extra word per entry.
    type Logged: From<Self::Command> + Borrow<Self::Command> + Clone + Debug + Hash + Eq;
    /// The unit in which a snapshot is transferred, such as a key with its value.
    type Piece: Clone + Debug + Hash + Eq;
    /// The whole state as pieces. Equal states must give the same pieces in the same order.
    fn pieces(&self) -> impl Iterator<Item = Self::Piece>;
    /// Restores one piece. Restoring all of a machine's pieces into a new machine must give an
    /// equal one.
    fn restore(&mut self, piece: &Self::Piece);
    /// Estimates the size of a piece on the wire, in bytes.
    fn piece_bytes(piece: &Self::Piece) -> usize {
        size_of_val(piece)
    }
    /// Estimates the size of a command on the wire, in bytes.
    fn command_bytes(command: &Self::Command) -> usize {
        size_of_val(command)
    }
    /// Estimates the size of an answer on the wire, in bytes.
    fn answer_bytes(answer: &Self::Answer) -> usize {
        size_of_val(answer)
    }
    /// A label for a command that is short enough for a cell of the log table.
    fn label(command: &Self::Command) -> String {
        alloc::format!("{command:?}")
    }
    /// A summary of the state in a few characters.
    fn summary(&self) -> String {
        String::new()
    }
    /// The state as pairs of names and values, shown when the user inspects a server.
    fn fields(&self) -> impl Iterator<Item = (String, String)> {
        core::iter::empty()
    }
}

/// An operation on a register that holds a string, or nothing if it was never written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edit<'a> {
    /// A read that returned this value.
    Reads(Option<&'a str>),
    /// A write of this value.
    Writes(&'a str),
    /// A successful compare-and-set from the first value to the second.
    Swaps(&'a str, &'a str),
    /// An append of this string.
    Appends(&'a str),
}

/// An immutable string that is cheap to clone.
pub type Text = Rc<str>;

/// A command of the key-value machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Sets a key.
    Put(Text, Text),
    /// Reads a key.
    Get(Text),
    /// Sets a key if it has the value `from`.
    Cas {
        /// The key.
        key: Text,
        /// The expected value.
        from: Text,
        /// The new value.
        to: Text,
    },
    /// Appends to a key's value. It is not idempotent, so applying it twice is visible.
    Append(Text, Text),
}

impl Command {
    /// Parses one of the operations in `declare::KEY_VALUE_OPERATIONS`. If the value to write is
    /// omitted, `fresh` is used.
    pub fn parse(name: &str, arguments: &[String], fresh: u64) -> Option<Command> {
        let argument = |index: usize| arguments.get(index).map(|text| text.as_str().into());
        let value = |index: usize| argument(index).unwrap_or_else(|| fresh.to_string().into());
        let key = argument(0)?;
        Some(match name {
            "put" => Command::Put(key, value(1)),
            "get" => Command::Get(key),
            "cas" => Command::Cas { key, from: argument(1)?, to: value(2) },
            "append" => Command::Append(key, value(1)),
            _ => return None,
        })
    }

    /// The key that the command accesses.
    pub fn key(&self) -> &Text {
        match self {
            Command::Put(key, _) | Command::Get(key) | Command::Append(key, _) => key,
            Command::Cas { key, .. } => key,
        }
    }

    /// Estimates the size on the wire: the length of its strings, plus 8 bytes each for the client
    /// ID, the sequence number and the operation code.
    pub fn bytes(&self) -> usize {
        24 + match self {
            Command::Get(key) => key.len(),
            Command::Put(key, value) | Command::Append(key, value) => key.len() + value.len(),
            Command::Cas { key, from, to } => key.len() + from.len() + to.len(),
        }
    }

    /// A label that is short enough for a cell of the log table.
    pub fn short(&self) -> String {
        match self {
            Command::Put(key, value) => alloc::format!("{key} = {value}"),
            Command::Get(key) => alloc::format!("{key}?"),
            Command::Cas { key, from, to } => alloc::format!("{key} {from}→{to}"),
            Command::Append(key, value) => alloc::format!("{key} + {value}"),
        }
    }
}

impl Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Put(key, value) => write!(f, "put {key} {value}"),
            Command::Get(key) => write!(f, "get {key}"),
            Command::Cas { key, from, to } => write!(f, "cas {key} {from} {to}"),
            Command::Append(key, value) => write!(f, "append {key} {value}"),
        }
    }
}

/// An answer of the key-value machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// A `put` or an `append` was applied.
    Done,
    /// The value that a `get` found, or `None` if the key has no value.
    Value(Option<Text>),
    /// Whether a `cas` found the expected value and replaced it.
    Swapped(bool),
}

impl Answer {
    /// The length in bytes of the value that it carries, or 0 if there is none.
    pub fn bytes(&self) -> usize {
        if let Answer::Value(Some(value)) = self { value.len() } else { 0 }
    }
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Done => f.write_str("ok"),
            Answer::Value(None) => f.write_str("nothing"),
            Answer::Value(Some(value)) => f.write_str(value),
            Answer::Swapped(true) => f.write_str("swapped"),
            Answer::Swapped(false) => f.write_str("not swapped"),
        }
    }
}

/// A map from keys to values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct KeyValue(LiteMap<Text, Value>);

impl KeyValue {
    /// The value of a key.
    pub fn get(&self, key: &str) -> Option<&Text> {
        self.0.get(key).map(Value::text)
    }

    /// The keys and values by reference, sorted by key.
    pub fn pairs(&self) -> impl Iterator<Item = (&Text, &Text)> {
        self.0.iter().map(|(key, value)| (key, value.text()))
    }

    /// Copies of the keys and values, sorted by key.
    pub fn entries(&self) -> impl Iterator<Item = (String, String)> {
        self.pairs().map(|(key, value)| (key.to_string(), value.to_string()))
    }

    fn set(&mut self, key: &Text, value: Text) {
        match self.0.get_mut(key) {
            Some(known) => *known = Value::Whole(value),
            None => _ = self.0.insert(key.clone(), Value::Whole(value)),
        }
    }

    /// The contents on one line, sorted by key, such as "x = 3, y = 4".
    pub fn short(&self) -> String {
        let mut out = String::new();
        for (key, value) in self.pairs() {
            if !out.is_empty() {
                out.push_str(", ");
            }
            out.push_str(key);
            out.push_str(" = ");
            out.push_str(value);
        }
        out
    }
}

impl Machine for KeyValue {
    type Command = Command;
    type Answer = Answer;

    fn apply(&mut self, command: &Command) -> Answer {
        match command {
            Command::Put(key, value) => {
                self.set(key, value.clone());
                Answer::Done
            }
            Command::Get(key) => Answer::Value(self.get(key).cloned()),
            Command::Cas { key, from, to } => {
                let found = self.get(key) == Some(from);
                if found {
                    self.set(key, to.clone());
                }
                Answer::Swapped(found)
            }
            Command::Append(key, value) => {
                match self.0.get_mut(key) {
                    Some(old) => old.append(value),
                    None => self.set(key, value.clone()),
                }
                Answer::Done
            }
        }
    }

    fn only_reads(&self, command: &Command) -> bool {
        matches!(command, Command::Get(_))
    }

    fn part<'a>(&self, command: &'a Command) -> &'a str {
        command.key()
    }

    fn edit<'a>(command: &'a Command, answer: Option<&'a Answer>) -> Option<Edit<'a>> {
        match (command, answer) {
            (Command::Put(_, value), None | Some(Answer::Done)) => Some(Edit::Writes(value)),
            (Command::Append(_, value), None | Some(Answer::Done)) => Some(Edit::Appends(value)),
            (Command::Get(_), Some(Answer::Value(value))) => Some(Edit::Reads(value.as_deref())),
            (Command::Cas { from, to, .. }, None | Some(Answer::Swapped(true))) => {
                Some(Edit::Swaps(from, to))
            }
            _ => None,
        }
    }

    fn operation_data(command: &Command, answer: Option<&Answer>) -> Option<OperationData> {
        Some(command.operation_data(answer))
    }

    fn weight(&self) -> usize {
        let of = |(key, value): (&Text, &Value)| text_weight(key) + value.weight();
        self.0.iter().map(of).sum()
    }
}

impl Replicated for KeyValue {
    type Logged = HashedOnce<Command>;
    type Piece = (Text, Text);

    fn pieces(&self) -> impl Iterator<Item = (Text, Text)> {
        self.pairs().map(|(key, value)| (key.clone(), value.clone()))
    }

    fn restore(&mut self, (key, value): &(Text, Text)) {
        self.set(key, value.clone());
    }

    fn piece_bytes((key, value): &(Text, Text)) -> usize {
        16 + key.len() + value.len()
    }

    fn command_bytes(command: &Command) -> usize {
        command.bytes()
    }

    fn answer_bytes(answer: &Answer) -> usize {
        answer.bytes()
    }

    fn label(command: &Command) -> String {
        command.short()
    }

    fn summary(&self) -> String {
        self.short()
    }

    fn fields(&self) -> impl Iterator<Item = (String, String)> {
        self.entries()
    }
}
