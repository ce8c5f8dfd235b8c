//! `check FILE`: whether a history that was recorded elsewhere keeps to a consistency model.

pub mod files;

use crate::output::{counted, out_line};
use crate::status::Status;
use clap::ValueEnum;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use happens_before_histories::{
    Consistency, Format, Model, Options, Report, Workload, check_files, one_line,
};
use std::path::PathBuf;

/// What a search may hold in memory.
const BYTES: usize = 1 << 30;

/// What to check, and against what.
#[derive(clap::Args)]
pub struct Arguments {
    /// A history, or the folder of a test run; - is standard input. Several files are merged by
    /// time.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// How it is written; else that is guessed, and said.
    #[arg(long)]
    format: Option<Format>,
    /// What it is judged against; else that is guessed from its operations, and said.
    #[arg(long, value_parser = model_names())]
    model: Option<(Option<Model>, Option<Workload>)>,
    /// What it is asked to keep to: linearizable, sequential, causal, pram, ... for reads and
    /// writes; serializable, snapshot-isolation, ... for transactions; tally. A wrong name lists
    /// them all. Else the strongest that is usual for its model, and said.
    #[arg(long)]
    consistency: Option<Consistency>,
    /// What a register, or each key, holds at first: a number, a word, nil, or any EDN value.
    #[arg(long, allow_negative_numbers = true)]
    init: Option<String>,
    #[arg(long, value_name = "STEPS", help = budget_help())]
    budget: Option<u64>,
    /// Decide every key, though one is bad already.
    #[arg(long)]
    every_key: bool,
    /// One JSON object instead of sentences.
    #[arg(long)]
    json: bool,
}

fn budget_help() -> String {
    format!(
        "How many steps the search may take before the verdict is unknown; only for models that \
         need a search [default: {}]",
        Options::default().steps
    )
}

/// Parses the name of a model or of a workload.
fn model_names() -> impl TypedValueParser<Value = (Option<Model>, Option<Workload>)> {
    let models = Model::value_variants().iter().filter_map(ValueEnum::to_possible_value);
    let workloads = Workload::value_variants().iter().filter_map(ValueEnum::to_possible_value);
    PossibleValuesParser::new(models.chain(workloads))
        .map(|name| (Model::from_str(&name, false).ok(), Workload::from_str(&name, false).ok()))
}

/// Keys that are named, and places.
const SHOWN: usize = 20;

/// Reads, judges, tells.
pub fn run(arguments: &Arguments) -> Status {
    let Some(files) = files::history(&arguments.files) else { return Status::Unreadable };
    let (model, workload) = arguments.model.unwrap_or_default();
    let options = Options {
        format: arguments.format,
        model,
        consistency: arguments.consistency,
        init: arguments.init.clone(),
        steps: arguments.budget.unwrap_or(Options::default().steps),
        bytes: BYTES,
        every_key: arguments.every_key,
        ..Options::default()
    };
    match check_files(&files, &options, workload) {
        Ok(report) if arguments.budget.is_some() && !report.may_search() => {
            let model = report.model;
            eprintln!("error: --budget does not apply: {model} is checked without a search");
            Status::Unreadable
        }
        Ok(mut report) => {
            let chosen =
                arguments.files.iter().any(|path| path.is_dir()).then(|| files.locate(1).0);
            let chosen = chosen.map(|name| format!("the history is {}", one_line(name)));
            report.assumed.extend(files::numbering(&files).or(chosen));
            tell(&report, arguments.json);
            match report.verdict {
                "ok" => Status::Holds,
                "violated" => Status::Violated,
                _ => Status::Unknown,
            }
        }
        Err(wrong) => {
            files::complain(&files, &wrong);
            Status::Unreadable
        }
    }
}

fn tell(report: &Report, json: bool) {
    if json {
        match serde_json::to_string(report) {
            Ok(line) => out_line!("{line}"),
            Err(error) => eprintln!("error: {error}"),
        }
        return;
    }
    let Report { operations, steps, reason, .. } = report;
    let (operations, steps) = (counted(*operations as u64, "operation"), counted(*steps, "step"));
    out_line!("{}: {operations}, {steps}", report.heading());
    out_line!("{reason}");
    for line in &report.explanation {
        out_line!("{line}");
    }
    if !report.first_is_certain {
        out_line!("another key may go wrong earlier: the budget for explanations ran out");
    }
    tell_keys(report);
    if !report.shrunk.is_empty() {
        let places: Vec<String> = report.shrunk.iter().map(u64::to_string).collect();
        out_line!("bad whatever else happened: {}", named(&places));
    }
    out_line!("assumed: {}", report.assumed.join("; "));
}

/// Which keys are decided, where not all are.
fn tell_keys(report: &Report) {
    let Report { keys, keys_violated: violated, keys_undecided: undecided, .. } = report;
    if violated.is_empty() && undecided.is_empty() {
        return;
    }
    let explained = keys - violated.len() - undecided.len();
    out_line!("of {keys} keys an order explains {explained}");
    if !violated.is_empty() {
        out_line!("no order explains: {}", named(violated));
    }
    if !undecided.is_empty() {
        let more = if violated.is_empty() { "" } else { " (--every-key goes on)" };
        out_line!("not decided: {}{more}", named(undecided));
    }
}

/// The first few names.
fn named(names: &[String]) -> String {
    let more = names.len().saturating_sub(SHOWN);
    let shown = names[..names.len() - more].join(", ");
    if more == 0 { shown } else { format!("{shown} and {more} more") }
}
