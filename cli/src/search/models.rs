//! `models`: tests which guarantees of a protocol hold under each system model. The library defines
//! the models, and what is guaranteed under each.

use crate::search::seeds::{Seeds, seeds};
use crate::shared::errors;
use crate::shared::input;
use crate::shared::output::{counted, out, print_json};
use crate::shared::progress;
use crate::shared::status::{Judged, Status, refuse_flag};
use happens_before::explore::{PromiseResult, Row, SYSTEMS, Survey, SystemModel, system_text};
use happens_before::language::Diagnostic;
use happens_before::run::Conclusion;
use serde::Serialize;
use std::fmt::Write;

/// The arguments of `models`.
#[derive(clap::Args)]
pub struct Arguments {
    /// The protocol's name, such as raft.
    protocol: String,
    /// Set a parameter, as in "set mode sync". Can be repeated.
    #[arg(long, value_name = "LINE")]
    set: Vec<String>,
    /// The range of seeds, excluding B.
    #[arg(long, value_name = "A..B", value_parser = seeds, default_value = "0..200")]
    seeds: Seeds,
    /// Only print the first seed's scenario for this system model, such as "partial crash-stop".
    #[arg(long, value_name = "WORDS")]
    pub print: Option<String>,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Serialize)]
struct Summary {
    status: Conclusion,
    rows: Vec<Row>,
    /// Pairs of a guarantee and a system model under which no run judged it.
    not_judged: Vec<(String, SystemModel)>,
}

impl Arguments {
    fn settings(&self) -> String {
        Vec::from_iter(self.set.iter().map(|line| with_word(line))).join("\n")
    }
}

/// Prints the first seed's scenario for the system model with this name.
pub fn print(arguments: &Arguments, words: &str) -> Status {
    let Some(protocol) = input::protocol(&arguments.protocol) else { return Status::Unreadable };
    if arguments.json {
        return refuse_flag("--json", "--print only prints a scenario");
    }
    let named = SYSTEMS.iter().find(|it| format!("{} {}", it.timing, it.failures) == words);
    let Some(system) = named else {
        eprintln!("error: unknown system model “{words}”. For example: partial crash-stop.");
        return Status::Unreadable;
    };
    let settings = arguments.settings();
    match system_text(protocol.declaration.name, &settings, arguments.seeds.from, *system) {
        Ok(text) => {
            out!("{text}");
            Status::Done
        }
        Err(wrong) => refuse(&wrong, &settings),
    }
}

/// Plays the protocol under every system model. Fails if a guarantee that applies is violated.
pub fn run(arguments: &Arguments) -> Judged {
    let protocol = input::protocol(&arguments.protocol).ok_or(Status::Unreadable)?;
    let (settings, Seeds { from, to }) = (arguments.settings(), arguments.seeds);
    progress::begin("Playing each system model");
    let survey = Survey::of(protocol.declaration.name, &settings, from..to, progress::advance);
    let survey = survey.map_err(|wrong| refuse(&wrong, &settings))?;
    let claims = survey.claims();
    let Survey { rows, unknown, not_judged, limits, .. } = survey;
    if unknown > 0 {
        eprintln!("warning: {} reached a limit or left a check unknown", counted(unknown, "run"));
        limits.iter().for_each(|limit| eprintln!("warning: a run stopped at {limit}"));
    }
    if arguments.json {
        print_json(&Summary { status: claims.conclusion(), rows, not_judged });
    } else {
        out!("{}", table(&rows, &not_judged));
    }
    Ok(claims)
}

fn refuse(wrong: &[Diagnostic], settings: &str) -> Status {
    errors::complain(wrong, settings, "--set");
    Status::Unreadable
}

/// Adds the keyword `set` if it is missing, so that `mode sync` works too.
fn with_word(line: &str) -> String {
    if line.starts_with("set ") { line.to_string() } else { format!("set {line}") }
}

/// Formats the results as a Markdown table, with a column for each system model.
fn table(rows: &[Row], not_judged: &[(String, SystemModel)]) -> String {
    let mut out = String::from("| guarantee |");
    for system in SYSTEMS {
        let _ = write!(out, " {}, {} |", system.timing, system.failures);
    }
    out.push_str("\n|---|---|---|---|---|---|---|\n");
    for row in rows {
        let _ = write!(out, "| {} |", row.promise);
        for kept in &row.kept {
            let is_it = |(name, system): &(String, SystemModel)| {
                *name == row.promise && *system == kept.system
            };
            let cell =
                if not_judged.iter().any(is_it) { "not judged".to_string() } else { cell(kept) };
            let _ = write!(out, " {cell} |");
        }
        out.push('\n');
    }
    out
}

fn cell(kept: &PromiseResult) -> String {
    match (kept.promised, kept.seed) {
        (true, None) => "held".to_string(),
        (true, Some(seed)) => format!("BROKEN {}, seed {seed}", counted(kept.broken, "time")),
        (false, None) => "held, but not guaranteed".to_string(),
        (false, Some(seed)) => {
            format!("not guaranteed, violated {}, seed {seed}", counted(kept.broken, "time"))
        }
    }
}
