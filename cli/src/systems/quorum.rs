//! `quorum FILE`: checks a table of vote and commit test cases in the format of etcd's Raft tests.

use crate::shared::output::{out_line, print_json_line};
use crate::shared::status::{Judged, Status};
use crate::systems::files;
use happens_before::run::{Claim, ClaimKind, ClaimStatus};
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
pub fn run(arguments: &Arguments) -> Judged {
    let name = arguments.file.display();
    let text = files::text(&arguments.file).ok_or(Status::Unreadable)?;
    let report = table(&text).map_err(|wrong| {
        eprintln!("error: {name}: {wrong}");
        Status::Unreadable
    })?;
    let status = match report.cases {
        0 => ClaimStatus::NotJudged,
        _ if report.mismatches.is_empty() => ClaimStatus::Holds,
        _ => ClaimStatus::Violated,
    };
    if !status.is_judged() {
        eprintln!("not judged: {name} has no test cases");
    }
    if arguments.json {
        print_json_line(&report);
    } else if status.is_judged() {
        tell(&report);
    }
    Ok(Claim::new(ClaimKind::Check, "The cases agree", status).asked().into())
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
