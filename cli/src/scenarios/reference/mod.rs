//! `reference [PROTOCOL]`: documents the scenario language from the tables that the parser and the
//! protocols themselves use. It prints the reference, updates the tables in a document, or writes a
//! page for each protocol.

mod about;
mod design;
mod language;
mod protocol;
mod table;

use crate::shared::arguments::path_to_write;
use crate::shared::file::Limit;
use crate::shared::input;
use crate::shared::output::{out, out_line, print_json};
use crate::shared::saving::Output;
use crate::shared::status::{Status, refuse_flag};
use happens_before::language::resolve_protocol;
use happens_before_maelstrom::DECLARATIONS;
use std::path::{Path, PathBuf};

/// The arguments of `reference`.
#[derive(clap::Args)]
pub struct Arguments {
    /// The protocol to describe. Without one, the scenario language is described.
    #[arg(conflicts_with_all = ["update", "pages"])]
    protocol: Option<String>,
    /// Update the language tables in these Markdown files, between the markers <!-- table: NAME -->
    /// and <!-- end -->.
    #[arg(long, value_name = "FILE", num_args = 1..)]
    update: Vec<PathBuf>,
    /// Only list the files whose tables are out of date, and exit with 1 if there are any.
    #[arg(long, requires = "update")]
    check: bool,
    /// Write one Markdown page per protocol into this folder, with its scenarios as fenced blocks.
    /// It replaces only its own pages, and none that you have edited.
    #[arg(long, value_name = "FOLDER", value_parser = path_to_write(), conflicts_with = "update")]
    pages: Option<PathBuf>,
    /// List the protocols.
    #[arg(long, conflicts_with_all = ["protocol", "update", "pages", "json"])]
    list: bool,
    /// Print the result as JSON.
    #[arg(long, conflicts_with_all = ["update", "pages"])]
    json: bool,
}

/// Prints the reference, or writes it to the requested files.
pub fn run(arguments: &Arguments) -> Status {
    // Clap does not enforce `requires` when the required argument conflicts with a given one.
    if arguments.check && arguments.update.is_empty() {
        return refuse_flag("--check", "it applies only to --update");
    }
    if let Some(folder) = &arguments.pages {
        return pages(folder);
    }
    if !arguments.update.is_empty() {
        let files = arguments.update.iter();
        return files.map(|file| update(file, arguments.check)).max().unwrap_or(Status::Done);
    }
    if arguments.list {
        DECLARATIONS.iter().for_each(|it| out_line!("{:<20}{}", it.name, it.title));
        return Status::Done;
    }
    let Some(name) = &arguments.protocol else {
        if arguments.json {
            print_json(&language::data());
        } else {
            out!("{}", language::page());
        }
        return Status::Done;
    };
    let Some(declaration) = resolve_protocol(name, DECLARATIONS).map(|(it, _)| it) else {
        input::complain_of_protocol(name);
        return Status::Unreadable;
    };
    if arguments.json {
        print_json(declaration);
    } else {
        out!("{}", protocol::page(declaration, false));
    }
    Status::Done
}

/// Updates the language tables in a file. With `check`, only reports whether they are out of date.
fn update(file: &Path, check: bool) -> Status {
    let Some(source) = input::open(file, Limit::MARKDOWN) else { return Status::Unreadable };
    let text = &source.content;
    let named = |name: &str| Some(language::named(name)?.replace('\n', source.line_ending()));
    let fresh = match table::replaced(text, named) {
        Ok(fresh) => fresh,
        Err(why) => {
            eprintln!("error: {}:{why}", file.display());
            return Status::Unreadable;
        }
    };
    if fresh == *text {
        return Status::Done;
    }
    if check {
        out_line!("{}", file.display());
        eprintln!("its tables are out of date; run this command without --check to update them");
        return Status::Violated;
    }
    input::rewrite(&source, &fresh)
}

/// Writes a page for each protocol, such as `raft.md`, and an `index.md` that lists them.
fn pages(folder: &Path) -> Status {
    let built_in = DECLARATIONS.iter().filter(|it| !it.has_guests());
    let pages = built_in.map(|it| (it.name, protocol::page(it, true)));
    let files = pages.chain([("index", about::index())]);
    let files = Vec::from_iter(files.map(|(name, page)| (folder.join(format!("{name}.md")), page)));
    Output::Page.save(&files, &[] as &[&Path]).err().unwrap_or(Status::Done)
}
