//! `fmt FILE...`: prints scenarios in the library's canonical form.

use crate::shared::errors;
use crate::shared::file::{Limit, is_standard};
use crate::shared::input;
use crate::shared::output::{out, out_line};
use crate::shared::status::Status;
use happens_before::language::parse;
use happens_before_maelstrom::DECLARATIONS;
use std::path::{Path, PathBuf};

/// What to format, and where to.
#[derive(clap::Args)]
pub struct Arguments {
    /// Scenario files, or - for standard input.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Only list the files that are not in canonical form, and exit with 1 if there are any.
    #[arg(long, conflicts_with = "write")]
    check: bool,
    /// Rewrite the files in place instead of printing them. A scenario from standard input is still
    /// printed.
    #[arg(long)]
    write: bool,
}

/// Formats each file, and returns the worst status.
pub fn run(arguments: &Arguments) -> Status {
    let statuses = arguments.files.iter().map(|file| format(file, arguments));
    statuses.max().unwrap_or(Status::Done)
}

fn format(file: &Path, arguments: &Arguments) -> Status {
    let Some(source) = input::open(file, Limit::SCENARIO) else { return Status::Unreadable };
    let text = &source.content;
    if let Err(status) = input::refuse_diagram(text, file) {
        return status;
    }
    crate::shared::progress::begin("Formatting the scenario");
    let canonical = match parse(text, DECLARATIONS) {
        Ok(scenario) => scenario.to_string(),
        Err(wrong) => {
            errors::complain(&wrong, text, &file.display().to_string());
            return Status::Unreadable;
        }
    };
    // The encoding and the line endings belong to the file, not to the canonical form.
    let is_canonical = canonical == text.replace("\r\n", "\n");
    if arguments.check {
        if is_canonical {
            return Status::Done;
        }
        out_line!("{}", file.display());
        return Status::Violated;
    }
    if !arguments.write || is_standard(file) {
        out!("{canonical}");
        return Status::Done;
    }
    if is_canonical {
        return Status::Done;
    }
    input::rewrite(&source, &canonical.replace('\n', source.line_ending()))
}
