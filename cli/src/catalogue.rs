//! `catalogue`: the scenarios that come with the command, for people and scripts.

use crate::output::{out, out_line};
use crate::status::Status;
use happens_before::catalogue::{self, CATALOGUE};
use happens_before::language::suggest;

/// The arguments of `catalogue`.
#[derive(clap::Args)]
pub struct Arguments {
    /// The scenario to print. Without it, all are listed, each with its path in the repository.
    #[arg(conflicts_with_all = ["json", "digests"])]
    name: Option<String>,
    /// Print JSON that also includes each scenario's title and source.
    #[arg(long)]
    json: bool,
    /// Play each scenario and print its digest instead of its path, in the format of the digests
    /// file.
    #[arg(long, conflicts_with = "json")]
    digests: bool,
}

/// One scenario per line: its name, a tab, its path from the root of the repository.
pub fn run(arguments: &Arguments) -> Status {
    if let Some(name) = &arguments.name {
        let Some(entry) = catalogue::find(name) else {
            eprintln!("error: there is no built-in scenario called “{name}”. {}", suggestion(name));
            return Status::Unreadable;
        };
        out!("{}", entry.text);
        return Status::Holds;
    }
    if arguments.json {
        return crate::play::print_json(&CATALOGUE);
    }
    if arguments.digests {
        out!("{}", catalogue::digests());
        return Status::Holds;
    }
    for entry in CATALOGUE {
        out_line!("{}\t{}", entry.name, catalogue::path(entry.name).unwrap_or_default());
    }
    Status::Holds
}

/// What to try instead of a name that no built-in scenario has.
pub fn suggestion(name: &str) -> String {
    let names: Vec<&str> = CATALOGUE.iter().map(|entry| entry.name).collect();
    let hint = suggest(name, &names);
    if hint.ends_with('?') {
        hint
    } else {
        "“happens-before catalogue” lists them.".to_string()
    }
}
