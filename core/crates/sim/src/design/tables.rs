//! A database's tables: the contents of `table` lines.

use super::{PartId, TableId};
use alloc::string::String;

/// How a `take` or an `add` changes a count, unless it is in a transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Changes {
    /// The caller reads the count, and then writes the new one.
    #[default]
    Plain,
    /// The same, but the database refuses the write if the count has changed since the read.
    Conditional,
    /// The database changes it in one step.
    Atomic,
}

impl Changes {
    /// All ways.
    pub const ALL: &[Changes] = &[Changes::Plain, Changes::Conditional, Changes::Atomic];

    /// Its word in a `table` line.
    pub const fn word(self) -> &'static str {
        ["plain", "conditional", "atomic"][self as usize]
    }

    /// The way with this [word](Self::word).
    pub fn named(word: &str) -> Option<Changes> {
        Changes::ALL.iter().copied().find(|it| it.word() == word)
    }
}

/// A `table` line: `table seats in db keys 100 initially 1 changes atomic`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Table {
    /// The name that its author gave it.
    pub name: String,
    /// The database that holds it.
    pub database: PartId,
    /// How many keys there are for requests to draw from.
    pub keys: u64,
    /// The count that each key begins with.
    pub initially: u64,
    /// How its counts are changed.
    pub changes: Changes,
}

impl Table {
    /// The keys of a table whose line does not give their number.
    pub const KEYS: u64 = 1_000;
    /// The most keys to draw from.
    pub const KEYS_MAX: u64 = 100_000;
    /// The highest initial count.
    pub const INITIALLY_MAX: u64 = 1_000_000_000;

    /// A table with the default values.
    pub fn new(name: &str, database: PartId) -> Table {
        Table {
            name: name.into(),
            database,
            keys: Table::KEYS,
            initially: 0,
            changes: Changes::Plain,
        }
    }

    /// The words that follow the database in its line, with a space before each.
    pub fn options_text(&self) -> String {
        options_text(self.keys, self.initially, self.changes)
    }
}

pub(crate) fn options_text(keys: u64, initially: u64, changes: Changes) -> String {
    let options = [
        (keys != Table::KEYS).then(|| alloc::format!(" keys {keys}")),
        (initially > 0).then(|| alloc::format!(" initially {initially}")),
        (changes != Changes::Plain).then(|| alloc::format!(" changes {}", changes.word())),
    ];
    options.into_iter().flatten().collect()
}

/// Where a request's key comes from: `for seats` or `for new links`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeySource {
    /// The table.
    pub table: TableId,
    /// Whether each request creates a key, instead of drawing one of the table's.
    pub is_new: bool,
}

impl KeySource {
    /// The source with these contents.
    pub fn new(table: TableId, is_new: bool) -> KeySource {
        KeySource { table, is_new }
    }
}
