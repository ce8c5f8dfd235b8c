//! `causal FILE`: analyses the happens-before relation in a log with vector clocks.

use crate::shared::arguments::path_to_write;
use crate::shared::output::{counted, out_line, print_json_line};
use crate::shared::progress;
use crate::shared::saving::Output;
use crate::shared::status::{Status, refuse_flag};
use crate::systems::files;
use happens_before_histories::causal::{Options, Report, causal_files, recorded_files};
use happens_before_histories::{Files, one_line};
use serde::Serialize;
use std::path::{Path, PathBuf};

/// The arguments of `causal`.
#[derive(clap::Args)]
pub struct Arguments {
    /// A ShiViz or GoVector log, one log per process, or a folder of logs. Use - for standard
    /// input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// A JavaScript regular expression with the named groups host, clock and event. By default it
    /// comes from the log's first line, GoVector's layout or ShiViz's default. With this flag,
    /// lines between events are skipped with a warning.
    #[arg(long, value_name = "RE", allow_hyphen_values = true)]
    parser: Option<String>,
    /// A regular expression that splits the log into executions. Its group named trace gives each
    /// one's label.
    #[arg(long, value_name = "RE", allow_hyphen_values = true)]
    delimiter: Option<String>,
    /// The label of the execution to read [default: the first]
    #[arg(long, value_name = "LABEL")]
    execution: Option<String>,
    /// Show how two events are related. Name an event as host#n, counting from 1.
    #[arg(long, num_args = 2, value_names = ["A", "B"])]
    relation: Option<Vec<String>>,
    /// Write the log as a recording that the playground can play.
    #[arg(long, value_name = "FILE", value_parser = path_to_write())]
    trace: Option<PathBuf>,
    /// Print the result as one JSON object.
    #[arg(long)]
    json: bool,
}

/// Reads a log and prints its analysis.
pub fn run(arguments: &Arguments) -> Status {
    let Some(files) = files::log(&arguments.files) else { return Status::Unreadable };
    let relation = match arguments.relation.as_deref() {
        Some([a, b]) => Some((a.clone(), b.clone())),
        Some(_) => {
            return refuse_flag(
                "--relation",
                "it is given more than once; ask about one pair at a time",
            );
        }
        None => None,
    };
    let options = Options {
        parser: arguments.parser.clone(),
        delimiter: arguments.delimiter.clone(),
        execution: arguments.execution.clone(),
        relation,
    };
    progress::begin("Ordering the events of the log");
    let report = match read(&files, &options, arguments.trace.as_deref()) {
        Ok(report) => report,
        Err(status) => return status,
    };
    if arguments.json {
        let starts = files.first_lines().map(|(name, first_line)| Start { name, first_line });
        let files = if starts.len() > 1 { starts.collect() } else { Vec::new() };
        print_json_line(&Json { report: &report, files });
    } else {
        tell(&report, &files);
    }
    Status::Done
}

/// The report as JSON. Its lines are numbered through all files.
#[derive(Serialize)]
struct Json<'a> {
    #[serde(flatten)]
    report: &'a Report,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    files: Vec<Start<'a>>,
}

#[derive(Serialize)]
struct Start<'a> {
    name: &'a str,
    first_line: usize,
}

/// Analyses a log, and writes its recording if asked to. Prints an error if that fails.
fn read(files: &Files, options: &Options, trace: Option<&Path>) -> Result<Report, Status> {
    let read = match trace {
        Some(_) => recorded_files(files, options),
        None => causal_files(files, options).map(|report| (String::new(), report)),
    };
    let (recording, report) = read.map_err(|wrong| {
        files::complain(files, &wrong);
        Status::Unreadable
    })?;
    if options.delimiter.is_some() && report.executions == [""] {
        return Err(refuse_flag("--delimiter", "it does not split this log into executions"));
    }
    if let Some(path) = trace {
        let logs = Vec::from_iter(files.first_lines().map(|(name, _)| name));
        Output::Recording.save(&[(path.into(), recording)], &logs)?;
    }
    Ok(report)
}

fn tell(report: &Report, files: &Files) {
    let say = |line: String| out_line!("{}", one_line(&line));
    let place = |line: usize| match (files.locate(line), files.first_lines().len()) {
        ((_, line), 1) => format!("line {line}"),
        ((name, line), _) => format!("{name}, line {line}"),
    };
    let Report { events, hosts, edges, pairs, concurrent, .. } = report;
    let counts: Vec<String> =
        hosts.iter().map(|host| format!("{} {}", one_line(&host.name), host.events)).collect();
    if report.executions.len() > 1 {
        let (execution, of) = (&report.execution, report.executions.len());
        say(format!("execution {execution:?}, one of {of}: {}", report.executions.join(", ")));
    }
    let (events, hosts) = (counted(*events as u64, "event"), counted(hosts.len() as u64, "host"));
    out_line!("{events} on {hosts}: {}", counts.join(", "));
    out_line!("{} between hosts", counted(*edges as u64, "edge"));
    out_line!("{concurrent} of {pairs} pairs of events are concurrent");
    if let Some(related) = &report.relation {
        let (a, b) = (one_line(&related.a.name), one_line(&related.b.name));
        for event in [&related.a, &related.b] {
            say(format!("{} ({}): {}", event.name, place(event.line), event.text));
        }
        match related.relation {
            "before" => out_line!("{a} happened before {b}"),
            "after" => out_line!("{b} happened before {a}"),
            "concurrent" => out_line!("{a} and {b} are concurrent"),
            _ => out_line!("{a} and {b} are the same event"),
        }
    }
    for warning in &report.warnings {
        say(format!("warning: {}: {}", place(warning.line), warning.reason));
    }
    let untold = report.warnings_total - report.warnings.len();
    if untold > 0 {
        out_line!("{untold} more warnings");
    }
}
