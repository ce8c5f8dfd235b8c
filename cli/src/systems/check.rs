//! `check FILE`: whether a history that was recorded elsewhere satisfies a consistency model.

use super::files;
use crate::shared::output::{counted, out_line, print_json_line};
use crate::shared::progress;
use crate::shared::status::{Judged, Status, refuse_flag};
use clap::ValueEnum;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use happens_before::run::{Claim, ClaimKind, ClaimStatus};
use happens_before_histories::{
    Consistency, Format, Model, Options, Report, Rules, Workload, check_files_with, one_line,
};
use std::path::PathBuf;

/// The memory limit of a search.
const BYTES: usize = 1 << 30;

/// What to check, and against what.
#[derive(clap::Args)]
pub struct Arguments {
    /// A history file, the folder of a test run, or - for standard input. Several files are merged
    /// by time.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The history's format. By default it is guessed, and the report says so.
    #[arg(long)]
    format: Option<Format>,
    /// The data model to check against. By default it is guessed from the operations, and the
    /// report says so.
    #[arg(long, value_parser = model_names())]
    model: Option<(Option<Model>, Option<Workload>)>,
    /// The consistency model: linearizable, sequential, causal, pram, ... for reads and writes;
    /// serializable, snapshot-isolation, ... for transactions; or tally. An unknown name lists them
    /// all. The default is the strongest one that is usual for the data model.
    #[arg(long)]
    consistency: Option<Consistency>,
    /// The initial value of the register or of each key: a number, a word, nil or any EDN value.
    #[arg(long, allow_negative_numbers = true)]
    init: Option<String>,
    #[arg(long, value_name = "STEPS", help = budget_help())]
    budget: Option<u64>,
    /// Check every key, even after one has failed.
    #[arg(long)]
    every_key: bool,
    /// For a bank: allow overdrafts and check only the total, as Jepsen's :negative-balances? does.
    #[arg(long)]
    allow_negative_balances: bool,
    /// Print the result as one JSON object.
    #[arg(long)]
    json: bool,
}

fn budget_help() -> String {
    format!(
        "Maximum number of search steps before the verdict is unknown. Applies only to models \
         that need a search [default: {}]",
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

/// The most keys or line numbers that a list shows.
const SHOWN: usize = 20;

/// Reads a history, checks it and prints the report.
pub fn run(arguments: &Arguments) -> Judged {
    let files = files::history(&arguments.files).ok_or(Status::Unreadable)?;
    progress::begin("Checking the history");
    let (model, workload) = arguments.model.unwrap_or_default();
    let options = Options {
        format: arguments.format,
        model,
        consistency: arguments.consistency,
        init: arguments.init.clone(),
        steps: arguments.budget.unwrap_or(Options::default().steps),
        bytes: BYTES,
        every_key: arguments.every_key,
        on_progress: progress::advance,
        ..Options::default()
    };
    let mut rules = Rules::default();
    rules.workload = workload;
    rules.allow_negative_balances = arguments.allow_negative_balances;
    match check_files_with(&files, &options, rules) {
        Ok(mut report) => {
            if let Some((flag, why)) = report.ignored_options().next() {
                return Err(refuse_flag(flag, why));
            }
            if arguments.budget.is_some() && !report.may_search() {
                let why = format!("{} is checked without a search", report.model);
                return Err(refuse_flag("--budget", &why));
            }
            let chosen =
                arguments.files.iter().any(|path| path.is_dir()).then(|| files.locate(1).0);
            let chosen = chosen.map(|name| format!("the history is {}", one_line(name)));
            report.assumed.extend(files::numbering(&files).or(chosen));
            tell(&report, arguments.json);
            let status = match report.verdict {
                "ok" => ClaimStatus::Holds,
                "violated" => ClaimStatus::Violated,
                _ => ClaimStatus::Unknown,
            };
            Ok(Claim::new(ClaimKind::Check, report.heading(), status)
                .because(report.reason)
                .asked()
                .into())
        }
        Err(wrong) => {
            files::complain(&files, &wrong);
            Err(Status::Unreadable)
        }
    }
}

fn tell(report: &Report, json: bool) {
    if json {
        return print_json_line(report);
    }
    let Report { operations, steps, reason, .. } = report;
    let (operations, steps) = (counted(*operations as u64, "operation"), counted(*steps, "step"));
    out_line!("{}: {operations}, {steps}", report.heading());
    out_line!("{reason}");
    for line in &report.explanation {
        out_line!("{line}");
    }
    if !report.first_is_certain {
        out_line!(
            "another key may have an earlier violation, but the budget for explanations ran out"
        );
    }
    tell_keys(report);
    if !report.shrunk.is_empty() {
        let places: Vec<String> = report.shrunk.iter().map(u64::to_string).collect();
        // The reason names places in the file's own unit, at its start or in parentheses.
        let has_records = reason.starts_with("record ") || reason.contains("(record ");
        let unit = if has_records { "record" } else { "line" };
        let (plural, verb) = if places.len() == 1 { ("", "is") } else { ("s", "are") };
        let places = named(&places);
        out_line!("{unit}{plural} {places} {verb} impossible whatever the other operations did");
    }
    out_line!("assumed: {}", report.assumed.join("; "));
}

/// Lists the failing and undecided keys, if there are any.
fn tell_keys(report: &Report) {
    let Report { keys, keys_violated: violated, keys_undecided: undecided, .. } = report;
    if violated.is_empty() && undecided.is_empty() {
        return;
    }
    let explained = keys - violated.len() - undecided.len();
    out_line!("keys that pass: {explained} of {keys}");
    if !violated.is_empty() {
        out_line!("keys that fail: {}", named(violated));
    }
    if !undecided.is_empty() {
        let more = if violated.is_empty() { "" } else { " (use --every-key to check them too)" };
        out_line!("undecided keys: {}{more}", named(undecided));
    }
}

/// The first few names.
fn named(names: &[String]) -> String {
    let more = names.len().saturating_sub(SHOWN);
    let shown = names[..names.len() - more].join(", ");
    if more == 0 { shown } else { format!("{shown} and {more} more") }
}
