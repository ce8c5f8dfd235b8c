//! `quorum FILE`: checks a table of vote and commit test cases in the format of etcd's Raft tests.

use crate::check::files;
use crate::output::out_line;
use crate::status::Status;
use happens_before_histories::quorum::{Report, table};
use std::path::PathBuf;

/// What to compute.
#[derive(clap::Args)]
pub struct Arguments {
    /// A table of test cases, or - for standard input.
    file: PathBuf,
    /// Print the result as one JSON object.
    #[arg(long)]
    json: bool,
}

/// Computes each case, and prints those whose result differs from the table's.
pub fn run(arguments: &Arguments) -> Status {
    let Some(text) = files::text(&arguments.file) else { return Status::Unreadable };
    let report = match table(&text) {
        Ok(report) => report,
        Err(wrong) => {
            eprintln!("error: {}: {wrong}", arguments.file.display());
            return Status::Unreadable;
        }
    };
    if arguments.json {
        match serde_json::to_string(&report) {
            Ok(line) => out_line!("{line}"),
            Err(error) => eprintln!("error: {error}"),
        }
    } else {
        tell(&report);
    }
    if report.mismatches.is_empty() { Status::Holds } else { Status::Violated }
}

fn tell(report: &Report) {
    let Report { cases, committed, votes, mismatches } = report;
    for mismatch in mismatches {
        let (table, computed) = (&mismatch.table, &mismatch.computed);
        out_line!(
            "line {}: the table expects {table:?}, but the result is {computed:?}",
            mismatch.line
        );
    }
    let right = cases - mismatches.len();
    out_line!("{right} of {cases} cases agree: {votes} votes, {committed} commits");
}
