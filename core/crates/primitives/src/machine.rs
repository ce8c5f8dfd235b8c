//! A deterministic state machine, and the key-value machine that replicated logs carry. The
//! same code is what a server applies and what a history is judged by. Knows no protocol.

mod value;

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
    /// What changes or reads it.
    type Command: Clone + Debug + Hash + Eq;
    /// What a command answers.
    type Answer: Clone + Debug + Hash + Eq;
    /// Does one command.
    fn apply(&mut self, command: &Self::Command) -> Self::Answer;
    /// Whether a command changes nothing in this state.
    fn only_reads(&self, command: &Self::Command) -> bool {
        let _ = command;
        false
    }
    /// The part of the state that a command reads or writes: histories are judged part by
    /// part (locality, Herlihy and Wing 1990, §3).
    fn part<'a>(&self, command: &'a Self::Command) -> &'a str;
    /// What a command with this answer (none: it has not come) does to its part, if that holds a
    /// text: then it can often be told without a search whether an order explains all answers.
    fn edit<'a>(command: &'a Self::Command, answer: Option<&'a Self::Answer>) -> Option<Edit<'a>> {
        let _ = (command, answer);
        None
    }
    /// Whether this answer says that the command was refused or aborted. Such an operation ends,
    /// but does not count as answered.
    fn is_refusal(answer: &Self::Answer) -> bool {
        let _ = answer;
        false
    }
    /// About how many bytes its state owns on the heap.
    fn weight(&self) -> usize {
        0
    }
}

/// A machine that Raft can replicate: its state goes into a snapshot in pieces. The rest says how
/// large things are on the wire and how they are shown, and may be left out.
pub trait Replicated: Machine {
    /// A command as a log keeps it: `Self::Command`, or [`HashedOnce`] of it where hashing it for
    /// each message and disk costs more than a word in each entry.
    type Logged: From<Self::Command> + Borrow<Self::Command> + Clone + Debug + Hash + Eq;
    /// A part of the state that travels as one: a key with its value.
    type Piece: Clone + Debug + Hash + Eq;
    /// All of the state; equal states give the same pieces in the same order.
    fn pieces(&self) -> impl Iterator<Item = Self::Piece>;
    /// Takes in a piece. A new machine that takes in all of another's is equal to it.
    fn restore(&mut self, piece: &Self::Piece);
    /// About how many bytes a piece takes on the wire.
    fn piece_bytes(piece: &Self::Piece) -> usize {
        size_of_val(piece)
    }
    /// The same of a command.
    fn command_bytes(command: &Self::Command) -> usize {
        size_of_val(command)
    }
    /// The same of an answer.
    fn answer_bytes(answer: &Self::Answer) -> usize {
        size_of_val(answer)
    }
    /// A command as short as a log cell allows.
    fn label(command: &Self::Command) -> String {
        alloc::format!("{command:?}")
    }
    /// The state in a few characters.
    fn summary(&self) -> String {
        String::new()
    }
    /// The state by names, for who inspects a server.
    fn fields(&self) -> impl Iterator<Item = (String, String)> {
        core::iter::empty()
    }
}

/// What is done to a part that holds a text, or nothing at first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edit<'a> {
    /// This is read.
    Reads(Option<&'a str>),
    /// This is written.
    Writes(&'a str),
    /// The first is found and the second written.
    Swaps(&'a str, &'a str),
    /// This is written behind what is there.
    Appends(&'a str),
}

/// A short text, cheap to copy.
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
        /// Key.
        key: Text,
        /// Needed value.
        from: Text,
        /// New value.
        to: Text,
    },
    /// Adds to the end of a key's value; not idempotent, so a doubled one shows.
    Append(Text, Text),
}

impl Command {
    /// One of `declare::KEY_VALUE_OPERATIONS`; `fresh` stands for a value left out.
    pub fn parse(name: &str, arguments: &[String], fresh: u64) -> Option<Command> {
        let argument = |place: usize| arguments.get(place).map(|text| text.as_str().into());
        let value = |place: usize| argument(place).unwrap_or_else(|| fresh.to_string().into());
        let key = argument(0)?;
        Some(match name {
            "put" => Command::Put(key, value(1)),
            "get" => Command::Get(key),
            "cas" => Command::Cas { key, from: argument(1)?, to: value(2) },
            "append" => Command::Append(key, value(1)),
            _ => return None,
        })
    }

    /// The key.
    pub fn key(&self) -> &Text {
        match self {
            Command::Put(key, _) | Command::Get(key) | Command::Append(key, _) => key,
            Command::Cas { key, .. } => key,
        }
    }

    /// About how many bytes it takes on the wire with the number of its client and its own: 8
    /// for each of these and for the operation, and its words.
    pub fn bytes(&self) -> usize {
        24 + match self {
            Command::Get(key) => key.len(),
            Command::Put(key, value) | Command::Append(key, value) => key.len() + value.len(),
            Command::Cas { key, from, to } => key.len() + from.len() + to.len(),
        }
    }

    /// As short as a log cell allows.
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
    /// Done.
    Done,
    /// The value, or none.
    Value(Option<Text>),
    /// Whether a `cas` found what it needed.
    Swapped(bool),
}

impl Answer {
    /// Bytes of the value that it carries.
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

    /// Keys and values as they are, the keys in order.
    pub fn pairs(&self) -> impl Iterator<Item = (&Text, &Text)> {
        self.0.iter().map(|(key, value)| (key, value.text()))
    }

    /// Keys and values, the keys in order.
    pub fn entries(&self) -> impl Iterator<Item = (String, String)> {
        self.pairs().map(|(key, value)| (key.to_string(), value.to_string()))
    }

    fn set(&mut self, key: &Text, value: Text) {
        match self.0.get_mut(key) {
            Some(known) => *known = Value::Whole(value),
            None => _ = self.0.insert(key.clone(), Value::Whole(value)),
        }
    }

    /// "x = 3", the keys in order.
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
