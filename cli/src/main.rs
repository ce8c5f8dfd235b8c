//! The `happens-before` command: plays scenarios and reports whether their checks hold. Each
//! subcommand has its own module. Verdicts come from the library, never from this crate.

/// Replaces the standard macro in this crate, because that one panics if the write fails.
macro_rules! eprintln {
    ($($part:tt)*) => {
        $crate::output::write_error(format_args!($($part)*))
    };
}

mod catalogue;
mod causal;
mod check;
mod compare;
mod design;
mod digest;
mod embed;
mod exhaust;
mod explore;
mod export;
mod fence;
mod file;
mod fmt;
mod found;
mod grade;
mod guests;
mod help;
mod include;
mod input;
mod kinds;
mod maelstrom;
mod markdown;
mod mdbook;
mod models;
mod moments;
mod open;
mod output;
mod partition;
mod pin;
mod play;
mod progress;
mod protocol_names;
mod quorum;
mod recordings;
mod reference;
mod renamed;
mod render;
mod run;
mod seeds;
mod shrink;
mod solutions;
mod sources;
mod status;
mod story;
mod sweep;
mod tags;
mod test;
mod verdicts;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use status::Status;
use std::process::ExitCode;

/// Simulate, test and visualise distributed protocols, and check recorded histories.
#[derive(Parser)]
#[command(name = "happens-before", version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Play a scenario to its end, or for 10 s, and print what happened and which checks hold.
    #[command(alias = "play")]
    Run(run::Arguments),
    /// Show a scenario, a recording or a history in the browser.
    Open(open::Arguments),
    /// Print a run's digest: 16 hex digits that are the same on every platform.
    Digest(digest::Arguments),
    /// Test every .hb file, fenced happens-before block and <happens-before> tag.
    Test(test::Arguments),
    /// Play random runs, or one scenario with many seeds, and report failures and coverage.
    Sweep(sweep::Arguments),
    /// Model-check a scenario within bounds. With --seeds, search for a failing seed instead, and
    /// shrink its run to a small scenario.
    Explore(explore::Arguments),
    /// Play one scenario with several protocols, and compare their costs side by side. Given two
    /// designs, compare those.
    Compare(compare::Arguments),
    /// Ask about your own system: its bottleneck, its single points of failure and its capacity.
    #[command(subcommand)]
    Design(design::Command),
    /// Test a protocol in every timing and failure model, and report which guarantees hold.
    Models(models::Arguments),
    /// List the built-in scenarios or those of one protocol, or print one. `run` takes their
    /// names in place of a file.
    Catalogue(catalogue::Arguments),
    /// Check whether a recorded history is linearizable, serializable, causally consistent, ...
    Check(check::Arguments),
    /// Test your own program with Maelstrom's workloads and flags: as real processes, or as a WASI
    /// module in virtual time.
    #[command(subcommand)]
    Maelstrom(maelstrom::Command),
    /// Analyse the happens-before relation in a ShiViz log with vector clocks.
    Causal(causal::Arguments),
    /// Check a table of quorum test cases in the format of etcd's Raft tests.
    Quorum(quorum::Arguments),
    /// Export a run as a ShiViz log, a Jepsen history, a Mermaid diagram or a recording.
    Export(export::Arguments),
    /// Draw one moment of a run as SVG, or describe it in words.
    Render(render::Arguments),
    /// Write HTML that embeds a live run in a page, with a picture for readers without JavaScript.
    Embed(embed::Arguments),
    /// Act as an mdBook preprocessor that turns fenced happens-before blocks into live runs.
    Mdbook(mdbook::Arguments),
    /// Replay a folder of learners' progress files from the course, and print the results as CSV.
    Grade(grade::Arguments),
    /// Print a scenario in canonical form.
    Fmt(fmt::Arguments),
    /// Print the reference for the scenario language or for one protocol.
    Reference(reference::Arguments),
}

fn main() -> ExitCode {
    let matches = help::with_page(Cli::command()).try_get_matches();
    let status = match matches.and_then(|matches| Cli::from_arg_matches(&matches)) {
        Ok(cli) => match cli.command {
            Command::Run(arguments) => run::run(&arguments),
            Command::Open(arguments) => open::run(&arguments),
            Command::Digest(arguments) => digest::run(&arguments),
            Command::Test(arguments) => test::run(&arguments),
            Command::Sweep(arguments) => sweep::run(&arguments),
            Command::Explore(arguments) => explore::run(&arguments),
            Command::Compare(arguments) => compare::run(&arguments),
            Command::Design(command) => design::run(&command),
            Command::Models(arguments) => models::run(&arguments),
            Command::Catalogue(arguments) => catalogue::run(&arguments),
            Command::Check(arguments) => check::run(&arguments),
            Command::Maelstrom(command) => maelstrom::run(&command),
            Command::Causal(arguments) => causal::run(&arguments),
            Command::Quorum(arguments) => quorum::run(&arguments),
            Command::Export(arguments) => export::run(&arguments),
            Command::Render(arguments) => render::run(&arguments),
            Command::Embed(arguments) => embed::run(&arguments),
            Command::Mdbook(arguments) => mdbook::run(&arguments),
            Command::Grade(arguments) => grade::run(&arguments),
            Command::Fmt(arguments) => fmt::run(&arguments),
            Command::Reference(arguments) => reference::run(&arguments),
        },
        Err(error) if error.use_stderr() => {
            eprintln!("{}", error.to_string().trim_end());
            Status::Unreadable
        }
        // clap returns `--help` and `--version` as errors too, but they are not failures.
        Err(page) => {
            output::out!("{page}");
            Status::Holds
        }
    };
    status.max(output::finish()).into()
}
