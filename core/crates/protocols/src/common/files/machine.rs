//! The sequential specification of the files and names that a lock service's clients use.

use crate::kit::{Argument, Operation, operation, operations};
use crate::language::OperationCall;
use crate::machine::{Machine, Text};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::{self, Display};
use litemap::LiteMap;

/// How many of a file's latest edits are shown.
const SHOWN: usize = 4;

/// A file's contents, summarised as an edit count and the latest edits.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct File {
    /// How many edits it has.
    pub edits: u64,
    /// The latest edits, separated by spaces.
    pub tail: Text,
}

impl File {
    /// A copy of the file with one more edit appended.
    #[must_use]
    pub fn edited(&self, value: &str) -> File {
        let mut words: Vec<&str> = self.tail.split(' ').filter(|word| !word.is_empty()).collect();
        words.push(value);
        let tail = words[words.len().saturating_sub(SHOWN)..].join(" ");
        File { edits: self.edits + 1, tail: tail.into() }
    }
}

impl Display for File {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let before = if self.edits > SHOWN as u64 { "… " } else { "" };
        let tail: &str = if self.edits == 0 { "empty" } else { &self.tail };
        write!(f, "{before}{tail}")
    }
}

/// A client operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Reads a file, appends an edit and writes it back, all under the file's lock.
    Edit(Text, Text),
    /// Edits two files while holding both locks, which are acquired in this order.
    Both(Text, Text, Text),
    /// Reads a file.
    Read(Text),
    /// Registers a name for an owner, unless it is already taken.
    Claim(Text, Text),
}

operations! {
    pub enum Op {
        Edit = operation("edit", &[Argument::Key, Argument::Value],
            "Locks a file, reads it, adds a value and writes it back."),
        Both = operation("both", &[Argument::Key, Argument::Key, Argument::Value],
            "Edits two files, taking their locks in the order given."),
        Read = operation("read", &[Argument::Key], "Reads a file without a lock."),
        Claim = operation("claim", &[Argument::Key, Argument::Value],
            "Registers a name for the given owner, unless it is already taken."),
    }
}

/// The operations that these commands come from.
pub const OPERATIONS: &[Operation] = Op::TABLE;

impl Command {
    /// Parses one of `OPERATIONS`. `fresh` is used if the value is omitted.
    pub fn parse(call: &OperationCall, fresh: u64) -> Option<Command> {
        let argument =
            |place: usize| call.arguments.get(place).map(|text| -> Text { text.as_str().into() });
        let value = |place: usize| argument(place).unwrap_or_else(|| fresh.to_string().into());
        let key = argument(0)?;
        Some(match Op::of(call)? {
            Op::Edit => Command::Edit(key, value(1)),
            Op::Both => Command::Both(key, argument(1)?, value(2)),
            Op::Read => Command::Read(key),
            Op::Claim => Command::Claim(key, value(1)),
        })
    }

    /// The files whose locks it needs, in the order in which it takes them.
    pub fn locks(&self) -> Vec<Text> {
        match self {
            Command::Edit(file, _) => alloc::vec![file.clone()],
            Command::Both(a, b, _) if a == b => alloc::vec![a.clone()],
            Command::Both(a, b, _) => alloc::vec![a.clone(), b.clone()],
            Command::Read(_) | Command::Claim(..) => Vec::new(),
        }
    }

    /// The value that it writes.
    pub fn value(&self) -> &str {
        match self {
            Command::Edit(_, value) | Command::Both(_, _, value) | Command::Claim(_, value) => {
                value
            }
            Command::Read(_) => "",
        }
    }
}

impl Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Edit(file, value) => write!(f, "edit {file} {value}"),
            Command::Both(a, b, value) => write!(f, "both {a} {b} {value}"),
            Command::Read(file) => write!(f, "read {file}"),
            Command::Claim(name, who) => write!(f, "claim {name} {who}"),
        }
    }
}

/// The response to a client operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The current contents of the files.
    Files(Vec<File>),
    /// Whether the name now belongs to the claimant.
    Claimed(bool),
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Files(files) => {
                let words: Vec<String> = files.iter().map(|file| format!("{file}")).collect();
                f.write_str(&words.join(", "))
            }
            Answer::Claimed(true) => f.write_str("yours"),
            Answer::Claimed(false) => f.write_str("taken"),
        }
    }
}

/// A single copy of all files and names.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Files {
    files: LiteMap<Text, File>,
    names: LiteMap<Text, Text>,
}

impl Files {
    fn edit(&mut self, file: &Text, value: &str) -> File {
        let edited = self.files.get(file).cloned().unwrap_or_default().edited(value);
        self.files.insert(file.clone(), edited.clone());
        edited
    }
}

impl Machine for Files {
    type Command = Command;
    type Answer = Answer;

    fn apply(&mut self, command: &Command) -> Answer {
        match command {
            Command::Edit(file, value) => Answer::Files(alloc::vec![self.edit(file, value)]),
            Command::Both(a, b, value) if a == b => Answer::Files(alloc::vec![self.edit(a, value)]),
            Command::Both(a, b, value) => {
                let first = self.edit(a, value);
                Answer::Files(alloc::vec![first, self.edit(b, value)])
            }
            Command::Read(file) => {
                Answer::Files(alloc::vec![self.files.get(file).cloned().unwrap_or_default()])
            }
            Command::Claim(name, who) => {
                let owner = self.names.get(name).is_none();
                if owner {
                    self.names.insert(name.clone(), who.clone());
                }
                Answer::Claimed(owner)
            }
        }
    }

    fn only_reads(&self, command: &Command) -> bool {
        matches!(command, Command::Read(_))
    }

    /// All files form one partition, since they can be edited together. Each name is independent.
    fn part<'a>(&self, command: &'a Command) -> &'a str {
        match command {
            Command::Claim(name, _) => name,
            _ => "",
        }
    }

    fn weight(&self) -> usize {
        (self.files.len() + self.names.len()) * 64
    }
}
