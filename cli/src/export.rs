//! `export FILE --as FORM`: writes a run in a format that other tools read.

use crate::input;
use crate::output::out;
use crate::play;
use crate::render::time_of;
use crate::status::Status;
use happens_before::export::{SHIVIZ_BYTES_MAX, mermaid, shiviz_within};
use happens_before::recorded::record;
use happens_before::run::{EVENTS_MAX, Run, seconds};
use happens_before::stamps::Stamps;
use happens_before_maelstrom::edn::jepsen;
use std::path::PathBuf;

/// How many vector clock entries one output may have: about 250 MB of ShiViz log.
const VECTOR_ENTRIES_MAX: usize = 25_000_000;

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
    /// Export up to this time, such as 1500ms [default: the scenario's end, or 10s]
    #[arg(long, value_name = "TIME", value_parser = time_of)]
    until: Option<u64>,
}

/// Plays a scenario and prints it in the requested format.
pub fn run(arguments: &Arguments) -> Status {
    let mut run = match input::load(&arguments.file) {
        Ok(run) => run,
        Err(status) => return status,
    };
    let status = play::seek(&mut run, arguments.until, arguments.file.display());
    if arguments.until.is_none() && status == Status::Holds {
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
            record(&mut run, until_us, None, &mut |line| match serde_json::to_string(line) {
                Ok(line) => out!("{line}\n"),
                Err(error) => eprintln!("error: {error}"),
            });
        }
    }
    status
}

/// The output of vector clocks grows with events times nodes. If the events selected by
/// `is_printed` would exceed the limit, rewinds the run to the last instant that fits, and warns.
pub fn limit_vectors(run: &mut Run, is_printed: impl Fn(&Stamps, u32) -> bool) -> Status {
    let nodes = run.names().len();
    let stamps = Stamps::of(nodes, run.events());
    let mut printed = (0..).zip(run.events()).filter(|(id, _)| is_printed(&stamps, *id));
    let Some((_, event)) = printed.nth(VECTOR_ENTRIES_MAX / nodes) else { return Status::Holds };
    let time_us = event.time_us.saturating_sub(1);
    run.seek(time_us);
    eprintln!(
        "warning: the output was cut short at {}: the vector clocks of {nodes} nodes would have \
         more than {VECTOR_ENTRIES_MAX} entries",
        seconds(time_us)
    );
    Status::Unknown
}
