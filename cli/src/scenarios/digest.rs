//! `digest FILE`: prints only a run's 16-digit digest, for comparing with other machines.

use crate::shared::input;
use crate::shared::output::out_line;
use crate::shared::play;
use crate::shared::status::Status;
use std::path::PathBuf;

/// What to play.
#[derive(clap::Args)]
pub struct Arguments {
    /// A scenario file, the name of a built-in scenario, or - for standard input.
    file: PathBuf,
}

/// Plays a scenario to its end, even if a check is violated on the way.
pub fn run(arguments: &Arguments) -> Status {
    let mut run = match input::load(&arguments.file) {
        Ok(run) => run,
        Err(status) => return status,
    };
    let status = play::seek(&mut run, None, arguments.file.display());
    out_line!("{}", run.digest());
    status
}
