//! `design QUESTION FILE`: answers about a user's own system. The library computes and writes them.

mod driver;
mod measure;
mod text;
mod trace;

use crate::shared::arguments::{path_to_write, thread_count, threads, time_of};
use crate::shared::errors;
use crate::shared::file::is_standard;
use crate::shared::input;
use crate::shared::output::{out, print_json};
use crate::shared::saving::Output;
use crate::shared::status::{Judged, Status, judged};
use happens_before::design::answers::{Inquiry, Report, Source};
use happens_before::language::Span;
use happens_before::measure::SAMPLE_US;
use happens_before::run::{Run, Verdict};
use std::path::{Path, PathBuf};

const FILE_NAME_BYTES_MAX: usize = 120;
const FAULT_MAX_US: u64 = 600_000_000;

/// The questions.
#[derive(clap::Subcommand)]
pub enum Command {
    /// Find the cause of a failed goal or a data error, by replaying the design without each suspect.
    Why(Explain),
    /// Find the cause, try remedies for it, and print the lines of those that help.
    Remedies(Explain),
    /// Crash, slow down and cut off each part in turn, and list the single points of failure.
    Failures {
        /// A design's scenario file, or - for standard input.
        file: PathBuf,
        /// How long each fault lasts [default: long enough for the design's failovers and timeouts]
        #[arg(long = "for", value_name = "TIME", value_parser = fault_length)]
        length: Option<u64>,
        #[command(flatten)]
        options: Options,
    },
    /// Find the highest load at which the goals hold, and the part that limits it.
    Capacity {
        /// A design's scenario file, or - for standard input.
        file: PathBuf,
        #[command(flatten)]
        options: Options,
    },
    /// Play two designs under the same load and faults.
    Compare {
        /// The design whose load and faults are used.
        file: PathBuf,
        /// The other design.
        other: PathBuf,
        #[command(flatten)]
        options: Options,
    },
    /// Print the measurements of the whole system, each part and each call as CSV.
    Measure(measure::Arguments),
    /// Print the trace of one request.
    Trace(trace::Arguments),
}

/// What to explain.
#[derive(clap::Args)]
pub struct Explain {
    /// A design's scenario file, or - for standard input.
    file: PathBuf,
    /// Explain the time from here on, instead of the whole run.
    #[arg(long, value_name = "TIME", value_parser = sample_time)]
    from: Option<u64>,
    /// Explain the time up to here, instead of the whole run.
    #[arg(long, value_name = "TIME", value_parser = sample_time)]
    to: Option<u64>,
    /// Also print every remedy and experiment, the measurements, and the history of each data error.
    #[arg(long)]
    all: bool,
    #[command(flatten)]
    options: Options,
}

/// The options of every question.
#[derive(clap::Args, Clone, Default)]
pub struct Options {
    /// Write each row's run into this folder as a scenario. No scenario that you have edited is
    /// replaced.
    #[arg(long, value_name = "FOLDER", value_parser = path_to_write())]
    scenarios: Option<PathBuf>,
    /// The number of threads [default: all cores]
    #[arg(long, value_name = "N", value_parser = thread_count)]
    threads: Option<usize>,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
    #[arg(skip)]
    shows_all: bool,
}

impl Options {
    /// The defaults, with the result as JSON or as text.
    pub fn with_json(json: bool) -> Options {
        Options { json, ..Options::default() }
    }
}

fn sample_time(word: &str) -> Result<u64, String> {
    let time_us = Some(time_of(word)?).filter(|us| us.is_multiple_of(SAMPLE_US));
    time_us.ok_or_else(|| {
        format!("expected a multiple of {}, the time between samples", Span(SAMPLE_US))
    })
}

fn fault_length(word: &str) -> Result<u64, String> {
    let length_us = Some(time_of(word)?).filter(|us| (1_000_000..=FAULT_MAX_US).contains(us));
    length_us.ok_or_else(|| format!("expected a time from 1s to {}", Span(FAULT_MAX_US)))
}

/// Answers a question.
pub fn run(command: &Command) -> Status {
    match command {
        Command::Why(what) => judged(explain(what, Inquiry::why)),
        Command::Remedies(what) => judged(explain(what, Inquiry::remedies)),
        Command::Failures { file, length, options } => judged(
            read_to_vary(file)
                .and_then(|it| answer(Inquiry::failures(&it, *length), options, &[file])),
        ),
        Command::Capacity { file, options } => judged(
            read_to_vary(file).and_then(|it| answer(Inquiry::capacity(&it), options, &[file])),
        ),
        Command::Compare { file, other, options } => judged(compare(file, other, options)),
        Command::Measure(arguments) => measure::run(arguments).unwrap_or_else(|status| status),
        Command::Trace(arguments) => trace::run(arguments).unwrap_or_else(|status| status),
    }
}

fn explain(what: &Explain, ask: fn(&Source, Option<(u64, u64)>) -> Inquiry) -> Judged {
    let (file, from, to) = (&what.file, what.from, what.to);
    let source = read(file)?;
    let end_us = source.end_us();
    let period_us = from.or(to).map(|_| (from.unwrap_or(0), to.unwrap_or(end_us)));
    if period_us.is_some_and(|(from_us, to_us)| from_us >= to_us || to_us > end_us) {
        eprintln!(
            "error: --from must be before --to, and both within the run, which ends at {}",
            Span(end_us)
        );
        return Err(Status::Unreadable);
    }
    let options = Options { shows_all: what.all, ..what.options.clone() };
    answer(ask(&source, period_us), &options, &[file])
}

/// Compares two designs under the load and faults of the first.
pub fn compare(file: &Path, other: &Path, options: &Options) -> Judged {
    if is_standard(file) && is_standard(other) {
        eprintln!("error: only one of the two designs can come from standard input");
        return Err(Status::Unreadable);
    }
    let (first, second) = (read_to_vary(file), read_to_vary(other));
    let (first, second) = (first?, second?);
    let names = [file, other].map(|path| match path.file_name() {
        _ if is_standard(path) => "standard input".into(),
        Some(name) if file.file_name() != other.file_name() => name.to_string_lossy(),
        _ => path.to_string_lossy(),
    });
    answer(Inquiry::compare([&first, &second], [&names[0], &names[1]]), options, &[file, other])
}

fn read(file: &Path) -> Result<Source, Status> {
    read_with_mistakes(file).map(|(source, _)| source)
}

/// Reads a design for a question that plays other runs than its own, and so would hide its mistakes.
fn read_to_vary(file: &Path) -> Result<Source, Status> {
    let (source, mistakes) = read_with_mistakes(file)?;
    for it in &mistakes {
        eprintln!("error: {}: line {} has no effect: {}", file.display(), it.line, it.reason());
    }
    if mistakes.is_empty() { Ok(source) } else { Err(Status::Unknown) }
}

fn read_with_mistakes(file: &Path) -> Result<(Source, Vec<Verdict>), Status> {
    let text = input::read_scenario(file).ok_or(Status::Unreadable)?;
    let run = Run::new(&text);
    for (line, why) in run.iter().flat_map(Run::design_warnings) {
        eprintln!("warning: {}: line {line}: {why}", file.display());
    }
    let source = Source::new(&text).map_err(|errors| {
        errors::complain(&errors, &text, &file.display().to_string());
        Status::Unreadable
    })?;
    Ok((source, run.map_or_default(|run| run.mistakes())))
}

fn answer(mut inquiry: Inquiry, options: &Options, inputs: &[&Path]) -> Judged {
    // An answer can take long, so a folder that cannot be made is reported first.
    if let Some(folder) = &options.scenarios
        && let Err(error) = std::fs::create_dir_all(folder)
    {
        eprintln!("error: cannot write to {}: {error}", folder.display());
        return Err(Status::Unreadable);
    }
    driver::play(&mut inquiry, threads(options.threads));
    let report = inquiry.report();
    let written = options.scenarios.as_ref().map_or(Ok(()), |folder| {
        Output::Scenario.save(&scenarios(&inquiry, &report, folder), inputs)
    });
    if options.json {
        print_json(&report);
    } else {
        out!("{}", text::report(&report, options.shows_all));
    }
    written.map(|()| report.claims)
}

/// A file such as `4-crash-cache.hb` for each row that has a run, and for each remedy.
fn scenarios(inquiry: &Inquiry, report: &Report, folder: &Path) -> Vec<(PathBuf, String)> {
    let rows = report.tables.iter().flat_map(|table| &table.rows).filter_map(|row| row.run);
    let runs = rows.filter_map(|run| inquiry.job(run).map(|job| (run, job.name, job.scenario)));
    let remedies = (1..).zip(report.remedies.iter().chain(&report.unconfirmed));
    let remedies =
        remedies.map(|(rank, it)| (rank, format!("remedy {}", it.title), it.scenario.clone()));
    let file = |(run, name, scenario): (_, String, String)| {
        let name = name.trim_end_matches(".hb").replace(|it: char| !it.is_alphanumeric(), "-");
        let name = &name[..name.floor_char_boundary(FILE_NAME_BYTES_MAX)];
        let number = format!("{run}-");
        let path = folder.join(format!("{number}{}.hb", name.trim_start_matches(&number)));
        // The last line may lack its line break, and another one follows.
        (path, scenario.trim_suffix('\n').to_string() + "\n")
    };
    runs.chain(remedies).map(file).collect()
}
