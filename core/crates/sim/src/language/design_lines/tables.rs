//! Parses, prints and resolves `table` lines.

use super::Mistake;
use super::names::{Word, is_a, suggest_name};
use crate::design::tables::options_text;
use crate::design::{Changes, Design, PartKind, TABLES_MAX, Table, TableId};
use crate::language::cursor::{Cursor, Offer, ParseResult};
use crate::language::diagnose::suggest;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const EXAMPLE: &str = "For example: table seats in db keys 100 initially 1 changes atomic";
const OPTIONS: [&str; 3] = ["keys", "initially", "changes"];

/// A [`Table`] as it was written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableLine {
    pub(super) name: Word,
    database: Word,
    keys: u64,
    initially: u64,
    changes: Changes,
}

impl TableLine {
    pub(super) fn parse(cursor: &mut Cursor) -> ParseResult<TableLine> {
        let name = Word::parse(cursor, "a name for the table", EXAMPLE)?;
        cursor.keyword("in", EXAMPLE)?;
        cursor.offer(Offer::Part(None));
        let database = Word::parse(cursor, "a database's name", EXAMPLE)?;
        let mut line =
            TableLine { name, database, keys: Table::KEYS, initially: 0, changes: Changes::Plain };
        let mut given = Vec::new();
        while !cursor.at_end() {
            cursor.offer(Offer::Words(&OPTIONS));
            let (word, location) = cursor.word("keys, initially or changes", EXAMPLE)?;
            if given.contains(&word) {
                return Err(cursor.error(
                    location,
                    format!("“{word}” is given twice."),
                    "Remove one of them.",
                ));
            }
            given.push(word);
            match word {
                "keys" => line.keys = cursor.number("a number of keys", 1, Table::KEYS_MAX)?,
                "initially" => {
                    line.initially = cursor.number("a count", 0, Table::INITIALLY_MAX)?
                }
                "changes" => line.changes = changes(cursor)?,
                _ => {
                    return Err(cursor.error(
                        location,
                        format!("a table has no option “{word}”."),
                        suggest(word, &OPTIONS),
                    ));
                }
            }
        }
        Ok(line)
    }

    /// What follows its name.
    pub(super) fn rest(&self) -> String {
        format!("in {}{}", self.database, options_text(self.keys, self.initially, self.changes))
    }

    pub(super) fn resolve(&self, design: &Design) -> Result<Table, Mistake> {
        let (name, database) = (&self.name, self.database.part(design)?);
        if design.parts[database].kind != PartKind::Database {
            let message = format!("{}, so it has no tables.", is_a(design, database));
            return Err(self.database.mistake(message, "Name a database."));
        }
        if design.part_named(&name.text).is_some() {
            let message = format!("a part is already called {name}.");
            return Err(name.mistake(message, "A step could mean either, so rename one of them."));
        }
        if design.tables.len() == TABLES_MAX {
            let message = format!("a design can have at most {TABLES_MAX} tables.");
            return Err(name.mistake(message, "Merge tables that are alike."));
        }
        let TableLine { keys, initially, changes, .. } = *self;
        Ok(Table { keys, initially, changes, ..Table::new(&name.text, database) })
    }
}

fn changes(cursor: &mut Cursor) -> ParseResult<Changes> {
    let words: Vec<&str> = Changes::ALL.iter().map(|it| it.word()).collect();
    words.iter().for_each(|word| cursor.offer(Offer::Word(word)));
    let (word, location) = cursor.word("how counts change", &suggest("", &words))?;
    let unknown = || {
        cursor.error(
            location,
            format!("“{word}” is no way to change a count."),
            suggest(word, &words),
        )
    };
    Changes::named(word).ok_or_else(unknown)
}

impl Word {
    /// The table with this name.
    pub(super) fn table(&self, design: &Design) -> Result<TableId, Mistake> {
        design.table_named(&self.text).ok_or_else(|| {
            let names: Vec<&str> = design.tables.iter().map(|it| it.name.as_str()).collect();
            let database = design.parts.iter().find(|it| it.kind == PartKind::Database);
            let database = database.map_or("DATABASE", |it| &it.name);
            match design.part_named(&self.text) {
                Some(part) => self.mistake(
                    format!("{}, but this needs a table.", is_a(design, part)),
                    format!("A table has a line such as: table seats in {database}"),
                ),
                None if names.is_empty() => self.mistake(
                    format!("unknown table “{self}”."),
                    format!("Add a line: table {self} in {database}"),
                ),
                None => self.mistake(
                    format!("unknown table “{self}”."),
                    format!(
                        "{} Or add: table {self} in {database}",
                        suggest_name(&self.text, &names)
                    ),
                ),
            }
        })
    }
}
