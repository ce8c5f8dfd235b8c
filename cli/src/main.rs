//! The `happens-before` command: plays scenarios and reports whether their checks hold. Each group of
//! subcommands in `--help` has a folder, and uses only `shared`. Verdicts come from the library, never
//! from this crate.

/// Replaces the standard macro in this crate, because that one panics if the write fails.
macro_rules! eprintln {
    ($($part:tt)*) => {
        $crate::shared::output::write_error(format_args!($($part)*))
    };
}

mod course;
mod docs;
mod help;
mod scenarios;
mod search;
mod shared;
mod systems;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use course::grade;
use docs::{embed, export, mdbook, render, test};
use scenarios::{catalogue, digest, fmt, open, reference, run};
use search::{compare, explore, models, sweep};
use shared::output;
use shared::status::{Status, judged};
use std::process::ExitCode;
use systems::{causal, check, design, maelstrom, quorum};

/// Pictures and recordings make many short strings, and with musl's allocator the threads of a sweep
/// wait for each other.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Simulate, test and visualise distributed protocols, and check recorded histories.
#[derive(Parser)]
#[command(name = "happens-before", version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Play a scenario to its end, and print what happened and which checks hold.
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

/// A subcommand that judges returns its claims, and only [`judged`] turns those into an exit code.
fn execute(command: &Command) -> Status {
    match command {
        Command::Run(arguments) => judged(run::run(arguments)),
        Command::Open(arguments) => open::run(arguments),
        Command::Digest(arguments) => digest::run(arguments),
        Command::Test(arguments) => judged(test::run(arguments)),
        Command::Sweep(arguments) if arguments.print => sweep::print(arguments),
        Command::Sweep(arguments) => judged(sweep::run(arguments)),
        Command::Explore(arguments) => judged(explore::run(arguments)),
        Command::Compare(arguments) => judged(match arguments.two_designs() {
            Some((file, other)) => {
                design::compare(file, other, &design::Options::with_json(arguments.json))
            }
            None => compare::run(arguments),
        }),
        Command::Design(command) => design::run(command),
        Command::Models(arguments) => match &arguments.print {
            Some(system) => models::print(arguments, system),
            None => judged(models::run(arguments)),
        },
        Command::Catalogue(arguments) => catalogue::run(arguments),
        Command::Check(arguments) => judged(check::run(arguments)),
        Command::Maelstrom(command) => maelstrom::run(command),
        Command::Causal(arguments) => causal::run(arguments),
        Command::Quorum(arguments) => judged(quorum::run(arguments)),
        Command::Export(arguments) => export::run(arguments),
        Command::Render(arguments) => render::run(arguments),
        Command::Embed(arguments) => embed::run(arguments),
        Command::Mdbook(arguments) => mdbook::run(arguments),
        Command::Grade(arguments) => grade::run(arguments),
        Command::Fmt(arguments) => fmt::run(arguments),
        Command::Reference(arguments) => reference::run(arguments),
    }
}

fn main() -> ExitCode {
    let matches = help::with_page(Cli::command()).try_get_matches();
    let status = match matches.and_then(|matches| Cli::from_arg_matches(&matches)) {
        Ok(cli) => execute(&cli.command),
        Err(error) if error.use_stderr() => {
            eprintln!("{}", error.to_string().trim_end());
            Status::Unreadable
        }
        // clap returns `--help` and `--version` as errors too, but they are not failures.
        Err(page) => {
            output::out!("{page}");
            Status::Done
        }
    };
    shared::progress::end();
    if output::finish() { status } else { Status::Unreadable }.into()
}
