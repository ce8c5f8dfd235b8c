//! `export FILE --as FORM`: writes a run in a format that other tools read.

use crate::shared::arguments::time_of;
use crate::shared::input;
use crate::shared::output::{out, write_bytes};
use crate::shared::play;
use crate::shared::progress;
use crate::shared::status::Status;
use happens_before::export::{SHIVIZ_BYTES_MAX, mermaid, shiviz_within};
use happens_before::recorded::{Line, record};
use happens_before::run::{EVENTS_MAX, seconds};
use happens_before_maelstrom::edn::jepsen;
use std::path::PathBuf;

/// A recording is written in pieces of about this size, because each write is a system call.
const CHUNK_BYTES: usize = 1 << 16;

/// What to write.
#[derive(Clone, Copy, Debug, clap::ValueEnum)]
pub enum Form {
    /// A log of all processes with vector clocks. Its first line is the parser for ShiViz.
    Shiviz,
    /// The clients' operations as a Jepsen history in EDN. Faults appear as nemesis operations.
    Jepsen,
    /// A Mermaid sequence diagram of at most 250 messages and notes.
    Mermaid,
    /// A recording that the playground can play (see docs/reference/recordings.md).
    Json,
}

/// What to play and how far.
#[derive(clap::Args)]
pub struct Arguments {
    /// A scenario file, the name of a built-in scenario, or - for standard input.
    file: PathBuf,
    /// The output format.
    #[arg(long = "as", value_name = "FORM")]
    form: Form,
    /// Export up to this time, such as 1500ms [default: the end of the run]
    #[arg(long, value_name = "TIME", value_parser = time_of)]
    until: Option<u64>,
}

/// Plays a scenario and prints it in the requested format.
pub fn run(arguments: &Arguments) -> Status {
    let mut run = match input::load(&arguments.file) {
        Ok(run) => run,
        Err(status) => return status,
    };
    let until_us = arguments.until.unwrap_or(0);
    if let Err(status) =
        play::check_within("--until", until_us, run.end_us(), arguments.file.display())
    {
        return status;
    }
    let status = play::seek(&mut run, arguments.until, arguments.file.display());
    if arguments.until.is_none() && status == Status::Done {
        // Judge the final expectations, because a recording includes their verdicts.
        run.finish();
    }
    match arguments.form {
        Form::Shiviz => {
            let (log, cut_us) = shiviz_within(&run, SHIVIZ_BYTES_MAX);
            out!("{log}");
            if let Some(at) = cut_us.map(seconds) {
                let limit = match log.len() {
                    SHIVIZ_BYTES_MAX.. => format!("{SHIVIZ_BYTES_MAX} bytes. Use fewer nodes, or"),
                    _ => format!("{EVENTS_MAX} events. Use"),
                };
                eprintln!(
                    "warning: the log is cut at {at}, where it reached the limit of {limit} --until."
                );
                return Status::Unknown;
            }
        }
        Form::Jepsen => out!("{}", jepsen(&run)),
        Form::Mermaid => out!("{}", mermaid(&run)),
        Form::Json => {
            let until_us = run.time_us();
            progress::begin("Writing the recording");
            let mut lines = Vec::new();
            record(&mut run, until_us, None, &mut |line| {
                serde_json::to_writer(&mut lines, line).expect("a line has only plain data");
                lines.push(b'\n');
                if lines.len() >= CHUNK_BYTES || matches!(line, Line::End(_)) {
                    write_bytes(&std::mem::take(&mut lines));
                }
                if let Line::Event(event) = line {
                    progress::advance(event.t, until_us);
                }
            });
        }
    }
    status
}
