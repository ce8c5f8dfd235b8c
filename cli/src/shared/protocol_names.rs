//! Says what to type when a protocol's name was given in place of a scenario.

use crate::shared::file::is_standard;
use crate::shared::output::counted;
use happens_before::catalogue::{self, CATALOGUE, Entry, FILES};
use happens_before::declare::Declaration;
use happens_before::language::{resolve_protocol, suggest};
use happens_before::protocols::{DECLARATIONS, FOLDERS};
use std::path::Path;

/// The built-in protocol that an argument names, unless it also names a file or a scenario.
pub fn meant_by(argument: &Path) -> Option<&'static Declaration> {
    let name = argument.to_str().filter(|_| !argument.is_file() && !is_standard(argument))?;
    named(name).filter(|_| catalogue::find(name).is_none())
}

/// The built-in protocol with this name, alias or mode.
pub fn named(name: &str) -> Option<&'static Declaration> {
    resolve_protocol(&name.to_lowercase(), DECLARATIONS).map(|(it, _)| it)
}

/// A protocol's built-in scenarios, in the order in which they are offered.
pub fn scenarios(protocol: &Declaration) -> Vec<&'static Entry> {
    let folder = FOLDERS.iter().find(|it| it.declaration.name == protocol.name).map(|it| it.name);
    let all = CATALOGUE.iter().zip(FILES);
    all.filter(|(_, file)| Some(file.folder) == folder).map(|(entry, _)| entry).collect()
}

/// What to add to the error for a file that does not exist, if its name is built in.
pub fn hint_for(path: &Path) -> String {
    let Some(name) = path.to_str().filter(|_| !path.exists()) else { return String::new() };
    match (catalogue::find(name), named(name)) {
        (Some(_), _) => format!(
            ". This command needs a file. To copy the built-in scenario: happens-before catalogue \
             {name} > {name}.hb"
        ),
        (None, Some(protocol)) => format!(
            ". That is a protocol, and this command needs a file. To list its scenarios: \
             happens-before catalogue {}",
            protocol.name
        ),
        (None, None) => String::new(),
    }
}

/// Prints the error for a subcommand that needs a scenario.
pub fn complain(typed: &str, protocol: &Declaration) {
    let (name, scenarios) = (protocol.name, scenarios(protocol));
    let example = scenarios.first().map_or_default(|it| format!(", such as {}", it.name));
    eprintln!(
        "error: “{typed}” is a protocol, and this command needs a scenario{example}. To list the \
         protocol's {}: happens-before catalogue {name}",
        counted(scenarios.len() as u64, "scenario")
    );
}

/// What to try instead of a name that no built-in scenario has.
pub fn suggestion(name: &str) -> String {
    let protocols = DECLARATIONS.iter().map(|it| it.name);
    let names: Vec<&str> = protocols.chain(CATALOGUE.iter().map(|entry| entry.name)).collect();
    let hint = suggest(name, &names);
    if hint.ends_with('?') {
        hint
    } else {
        "“happens-before catalogue” lists them.".to_string()
    }
}
