//! `catalogue`: the scenarios that come with the command, for people and scripts.

use crate::shared::output::{out, out_line, print_json};
use crate::shared::protocol_names;
use crate::shared::status::Status;
use happens_before::catalogue::{self, CATALOGUE, Entry};
use happens_before::declare::Declaration;
use happens_before::protocols::DECLARATIONS;
use std::io::IsTerminal;

/// The arguments of `catalogue`.
#[derive(clap::Args)]
pub struct Arguments {
    /// The scenario to print, or the protocol whose scenarios to list. Without it, all are listed:
    /// with their titles on a terminal, and otherwise with their paths in the repository.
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

/// Prints a scenario, or lists some.
pub fn run(arguments: &Arguments) -> Status {
    if let Some(name) = &arguments.name {
        match (catalogue::find(name), protocol_names::named(name)) {
            (Some(entry), _) => out!("{}", entry.text),
            (None, Some(protocol)) => list(&[protocol]),
            (None, None) => {
                let hint = protocol_names::suggestion(name);
                eprintln!(
                    "error: there is no built-in scenario or protocol called “{name}”. {hint}"
                );
                return Status::Unreadable;
            }
        }
        return Status::Done;
    }
    if arguments.json {
        print_json(&CATALOGUE);
        return Status::Done;
    }
    if arguments.digests {
        out!("{}", catalogue::digests());
        return Status::Done;
    }
    if is_terminal() {
        list(DECLARATIONS);
    } else {
        CATALOGUE.iter().for_each(print_path);
    }
    Status::Done
}

fn is_terminal() -> bool {
    std::io::stdout().is_terminal()
}

/// A line for scripts: the name, a tab, and the path from the root of the repository.
fn print_path(entry: &Entry) {
    out_line!("{}\t{}", entry.name, catalogue::path(entry.name).unwrap_or_default());
}

fn list(protocols: &[&Declaration]) {
    if is_terminal() {
        out!("{}", titles(protocols));
    } else {
        protocols.iter().flat_map(|it| protocol_names::scenarios(it)).for_each(print_path);
    }
}

/// The list for people: each protocol, and its scenarios' names and titles.
fn titles(protocols: &[&Declaration]) -> String {
    let width = CATALOGUE.iter().map(|entry| entry.name.len()).max().unwrap_or(0);
    let section = |protocol: &&Declaration| {
        let line = |entry: &Entry| format!("  {:<width$}  {}\n", entry.name, entry.title);
        let lines: String = protocol_names::scenarios(protocol).into_iter().map(line).collect();
        format!("{} ({})\n{lines}\n", protocol.title, protocol.name)
    };
    protocols.iter().map(section).collect::<String>()
        + "To play one: happens-before run NAME. To print it: happens-before catalogue NAME\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_for_people_has_every_title_and_no_path() {
        let list = titles(DECLARATIONS);
        for entry in CATALOGUE {
            let has_it = |line: &&str| line.starts_with(&format!("  {} ", entry.name));
            assert!(list.lines().find(has_it).is_some_and(|it| it.ends_with(entry.title)));
        }
        assert!(list.contains("Raft (raft)\n") && !list.contains(".hb"));
    }
}
