//! How a command ends, and its exit code: scripts rely on the numbers.

use serde::Serialize;
use std::process::ExitCode;

/// Ordered from best to worst. The status of several runs is the worst of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// Everything holds, except for violations that the scenario expects.
    Holds,
    /// A budget ran out before a verdict, or the scenario expects a check that it does not judge.
    Unknown,
    /// A check is violated, or an expectation is not met.
    Violated,
    /// The input or an option is invalid, or a file cannot be read or written.
    Unreadable,
}

impl From<Status> for ExitCode {
    fn from(status: Status) -> ExitCode {
        ExitCode::from(match status {
            Status::Holds => 0,
            Status::Violated => 1,
            Status::Unknown => 2,
            Status::Unreadable => 3,
        })
    }
}
