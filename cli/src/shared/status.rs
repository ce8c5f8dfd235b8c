//! How a command ends, and its exit code: scripts rely on the numbers.

use happens_before::run::{ClaimStatus, Claims, Conclusion};
use std::process::ExitCode;

/// Ordered from best to worst. The status of several files is the worst of them. None of these says
/// that anything holds: only [`Claims`] can.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// The command has done what it was asked to.
    Done,
    /// A limit was reached, or the question could not be judged.
    Unknown,
    /// A claim is violated, or a file is not as `--check` demands.
    Violated,
    /// The input or an option is invalid, or a file cannot be read or written.
    Unreadable,
}

/// What a subcommand that judges returns: its claims, or the error that it has printed.
pub type Judged = Result<Claims, Status>;

/// The status of a subcommand that judges. Unless a claim is violated, this names those that it skipped.
pub fn judged(result: Judged) -> Status {
    let claims = match result {
        Ok(claims) => claims,
        Err(status) => return status.max(Status::Unknown),
    };
    let status = match claims.conclusion() {
        Conclusion::Holds => Status::Done,
        Conclusion::Violated => return Status::Violated,
        _ => Status::Unknown,
    };
    for clause in claims.clauses(ClaimStatus::Skipped) {
        super::output::note(&format!("not judged: {clause}"));
    }
    status
}

/// Refuses a flag that can have no effect, so that nobody takes the result for what it asks.
pub fn refuse_flag(flag: &str, why: &str) -> Status {
    eprintln!("error: {}", super::output::cannot_apply(flag, why));
    Status::Unreadable
}

impl From<Status> for ExitCode {
    fn from(status: Status) -> ExitCode {
        ExitCode::from(match status {
            Status::Done => 0,
            Status::Violated => 1,
            Status::Unknown => 2,
            Status::Unreadable => 3,
        })
    }
}
