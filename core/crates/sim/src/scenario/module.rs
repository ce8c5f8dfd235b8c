//! The line `module "node.wasm" "ARGUMENT"...`, which names the WASI module that the nodes run.
//!
//! Like a line of a program, it is a [`Kind::Set`] under a name that no parameter can have. Its
//! value has one line for the path and one for each argument.

use super::ast::{Kind, Scenario, Value};
use super::cursor::{Cursor, ParseResult};
use super::diagnose::Diagnostic;
use super::print::Quoted;
use super::validate::Line;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

const NAME: &str = "|module";

/// A scenario's `module` line. It prints as that line.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ModuleLine {
    /// The module's file.
    pub path: String,
    /// The program's arguments.
    pub arguments: Vec<String>,
}

impl ModuleLine {
    /// The line for this file and these arguments.
    pub fn new(path: String, arguments: Vec<String>) -> ModuleLine {
        ModuleLine { path, arguments }
    }
}

impl fmt::Display for ModuleLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "module {}", Quoted(&self.path))?;
        self.arguments.iter().try_for_each(|argument| write!(f, " {}", Quoted(argument)))
    }
}

impl Kind {
    /// The module, if this is a `module` line.
    pub fn module(&self) -> Option<ModuleLine> {
        let Kind::Set { name, value: Value::Word(words) } = self else { return None };
        let mut words = (name == NAME).then(|| words.split('\n').map(String::from))?;
        Some(ModuleLine { path: words.next()?, arguments: words.collect() })
    }
}

impl Scenario {
    /// The `module` line, with its number.
    pub fn module(&self) -> Option<(u32, ModuleLine)> {
        self.lines().find_map(|(line, kind)| Some((line, kind.module()?)))
    }
}

/// Parses what follows the keyword.
pub(super) fn read(cursor: &mut Cursor) -> ParseResult<Kind> {
    let location = cursor.location();
    let mut words = cursor.quoted("the path of a module")?.content();
    if words.is_empty() {
        let hint = "For example: module \"node.wasm\"";
        return Err(cursor.error(location, "the module's path is empty.", hint));
    }
    while !cursor.at_end() {
        words += &format!("\n{}", cursor.quoted("an argument for the program")?.content());
    }
    Ok(Kind::Set { name: NAME.into(), value: Value::Word(words) })
}

/// Rejects a module in a scenario that also has JavaScript.
pub(super) fn validate(lines: &[Line]) -> Option<Diagnostic> {
    let find =
        |is_it: fn(&Kind) -> bool| (1u32..).zip(lines).find(|it| is_it(&it.1.statement.kind));
    let (number, line) = find(|kind| kind.module().is_some())?;
    let (first, _) = find(|kind| kind.code().is_some())?;
    let message = format!("the nodes already run the program that begins on line {first}.");
    Some(Diagnostic::new(number, line.head, message, "Remove the module or the program."))
}
