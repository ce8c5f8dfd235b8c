//! The line `module "node.wasm" "ARGUMENT"...`, which names the WASI module that the nodes run.

use super::cursor::{Cursor, ParseResult};
use super::diagnose::Diagnostic;
use super::print::Quoted;
use super::tree::{Kind, Scenario};
use super::validate::Line;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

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

impl Scenario {
    /// The `module` line, with its number.
    pub fn module(&self) -> Option<(u32, ModuleLine)> {
        self.lines().find_map(|(line, kind)| match kind {
            Kind::Module(module) => Some((line, module.clone())),
            _ => None,
        })
    }
}

/// Parses what follows the keyword.
pub(crate) fn read(cursor: &mut Cursor) -> ParseResult<Kind> {
    let location = cursor.location();
    let path = cursor.quoted("the path of a module")?.content();
    if path.is_empty() {
        let hint = "For example: module \"node.wasm\"";
        return Err(cursor.error(location, "the module's path is empty.", hint));
    }
    let mut arguments = Vec::new();
    while !cursor.at_end() {
        arguments.push(cursor.quoted("an argument for the program")?.content());
    }
    Ok(Kind::Module(ModuleLine { path, arguments }))
}

/// Rejects a module in a scenario that also has JavaScript.
pub(crate) fn validate(lines: &[Line]) -> Option<Diagnostic> {
    let find =
        |is_it: fn(&Kind) -> bool| (1u32..).zip(lines).find(|it| is_it(&it.1.statement.kind));
    let (number, line) = find(|kind| matches!(kind, Kind::Module(_)))?;
    let (first, _) = find(|kind| matches!(kind, Kind::Program(_)))?;
    let message = format!("the nodes already run the program that begins on line {first}.");
    Some(Diagnostic::new(number, line.head, message, "Remove the module or the program."))
}
