//! `compare FILE`: runs one scenario under several protocols, and prints their costs side by side.
//! The library does the counting, and rewrites the scenario for each protocol.

use crate::search::partition;
use crate::search::seeds::{Seeds, seeds};
use crate::shared::errors;
use crate::shared::input;
use crate::shared::output::{counted, note, out, plain, print_json};
use crate::shared::play;
use crate::shared::progress;
use crate::shared::protocol_names;
use crate::shared::status::{Judged, Status};
use happens_before::catalogue::{self, Entry};
use happens_before::declare::Declaration;
use happens_before::design::answers::Source;
use happens_before::explore::{Column, Comparison};
use happens_before::language::{Action, Kind, Scenario};
use happens_before::protocols::{DECLARATIONS, Registered, find};
use happens_before::run::{ClaimKind, ClaimStatus, Claims, Conclusion, Counts, Run};
use happens_before::world::Limit;
use happens_before_test::shell_word;
use serde::Serialize;
use std::fmt::Write;
use std::path::{Path, PathBuf};

/// The protocols that are compared unless others are named.
const USUAL: [&str; 3] = ["raft", "multipaxos", "primary-backup"];

/// The counts of every run are kept for the medians, so the number of seeds is limited.
const SEEDS_MAX: u64 = 100_000;

/// The scenario, and the protocols to compare.
#[derive(clap::Args)]
pub struct Arguments {
    /// A scenario file, the name of a built-in scenario, or - for standard input.
    file: PathBuf,
    /// If FILE is a design, a second design to compare it with, as in `design compare`.
    #[arg(conflicts_with = "protocols")]
    other: Vec<PathBuf>,
    /// Comma-separated protocols to compare [default: raft,multipaxos,primary-backup]
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    protocols: Vec<String>,
    /// The range of seeds, excluding B. The table then shows medians [default: the scenario's seed]
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Option<Seeds>,
    /// Print the result as JSON.
    #[arg(long)]
    pub json: bool,
}

impl Arguments {
    /// The two designs, if this is another way to write `design compare`.
    pub fn two_designs(&self) -> Option<(&Path, &Path)> {
        let [other] = &self.other[..] else { return None };
        (self.seeds.is_none() && meant_command(self).is_none()).then_some((&self.file, other))
    }
}

#[derive(Serialize)]
struct Summary {
    status: Conclusion,
    columns: Vec<Column>,
    /// The protocols that took none of the scenario's operations. Their counts cannot be compared.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    without_operations: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    partition: Vec<partition::Report>,
}

/// Plays the scenario under each protocol, and fails if any run violates a check.
pub fn run(arguments: &Arguments) -> Judged {
    if let Some(line) = meant_command(arguments) {
        eprintln!(
            "error: compare plays one scenario under several protocols, which --protocols names. \
             For example: happens-before compare {line}"
        );
        return Err(Status::Unreadable);
    }
    if !arguments.other.is_empty() {
        eprintln!("error: designs are compared two at a time, and without --seeds.");
        return Err(Status::Unreadable);
    }
    let text = input::read_playable(&arguments.file)?;
    let why = "your own program cannot run under another protocol.";
    crate::shared::guests::refuse(&text, &arguments.file, why)?;
    if Source::new(&text).is_ok() {
        eprintln!(
            "error: a design cannot run under another protocol. To compare it with another design: \
             happens-before compare {} OTHER.hb",
            shell_word(&arguments.file.to_string_lossy())
        );
        return Err(Status::Unreadable);
    }
    let protocols = protocols(&arguments.protocols).ok_or(Status::Unreadable)?;
    if arguments.seeds.is_some_and(|seeds| seeds.to - seeds.from > SEEDS_MAX) {
        eprintln!("error: compare plays at most {SEEDS_MAX} seeds; use `sweep` for more");
        return Err(Status::Unreadable);
    }
    let seeds = arguments.seeds.map_or(Vec::new(), |seeds| (seeds.from..seeds.to).collect());
    progress::begin("Playing each protocol");
    let comparison =
        Comparison::of(&text, &protocols, &seeds, progress::advance).map_err(|wrong| {
            errors::complain(&wrong, &text, &arguments.file.display().to_string());
            Status::Unreadable
        })?;
    let mut claims = Claims::default();
    comparison.claims.into_iter().for_each(|own| claims.append(own));
    let columns = comparison.columns;
    for column in columns.iter().filter(|it| it.unknown > 0 && it.not_applied.is_empty()) {
        let (title, runs) = (&column.title, counted(u64::from(column.unknown), "run"));
        match first_limit(&text, &column.protocol, &seeds) {
            Some(limit) => eprintln!(
                "warning: with {title}, {runs} got no verdict; the first to stop early reached {limit}"
            ),
            None => eprintln!("warning: with {title}, {runs} left a check undecided"),
        }
    }
    for claim in claims.iter().filter(|it| it.is_asked && it.conclusion() == Conclusion::Unknown) {
        note(&format!("unknown: {}: {}", claim.name, claim.reason));
    }
    let partition = partition::reports(&text, &columns);
    let idle = columns.iter().map(|it| &it.protocol).filter(|it| takes_no_operation(&text, it));
    let without_operations: Vec<String> = idle.cloned().collect();
    for name in &without_operations {
        let other = protocol_with_operations(&text, name)
            .map(|it| format!(" The protocol {it} takes them."));
        eprintln!(
            "warning: {name} takes none of the scenario's operations, so it has no figures.{}",
            other.unwrap_or_default()
        );
    }
    let without_figures = columns.iter().filter(|it| it.counted_runs == 0).map(|it| &it.protocol);
    let without_figures = Vec::from_iter(without_figures.chain(&without_operations).cloned());
    if columns.len() == without_operations.len() {
        claims.doubt("no protocol takes the scenario's operations");
    }
    if arguments.json {
        print_json(&Summary {
            status: claims.conclusion(),
            columns,
            without_operations,
            partition,
        });
    } else {
        let costs = table(&columns, &without_figures);
        out!("{costs}{}", partition::table(&partition, &without_figures));
    }
    let lines: Claims = claims.iter().filter(|it| it.kind != ClaimKind::Check).cloned().collect();
    for clause in lines.clauses(ClaimStatus::NotJudged) {
        note(&format!("not judged: {clause}"));
    }
    Ok(claims)
}

/// Whether a client of this scenario makes a request.
fn has_operations(scenario: &Scenario) -> bool {
    let is_request = |kind: &Kind| matches!(kind, Kind::At { action, .. } | Kind::When { then: action, .. } if matches!(action, Action::Request(..)));
    scenario.clients().any(|it| !it.operations.is_empty())
        || scenario.lines().any(|it| is_request(it.1))
}

/// Whether the scenario has operations, and this protocol understands none of them.
fn takes_no_operation(text: &str, protocol: &str) -> bool {
    let Ok(own) = Run::new(text) else { return false };
    let other = own.switched(protocol).and_then(|it| Run::new(&it.text));
    has_operations(own.parsed()) && !other.is_ok_and(|it| has_operations(it.parsed()))
}

/// A relative of this protocol that takes the scenario's operations, as `multipaxos` is of `paxos`.
fn protocol_with_operations(text: &str, protocol: &str) -> Option<&'static str> {
    let mut names = DECLARATIONS.iter().map(|it| it.name).filter(|it| it.contains(protocol));
    names.find(|it| !takes_no_operation(text, it))
}

/// The arguments to use, if protocols were given in place of files.
fn meant_command(Arguments { file, other, .. }: &Arguments) -> Option<String> {
    let first = protocol_names::meant_by(file);
    // Some scenarios have their protocol's name.
    let is_design = |it: &PathBuf| {
        it.is_file()
            || it.to_str().and_then(catalogue::find).is_some_and(|it| Source::new(it.text).is_ok())
    };
    let named = |it: &PathBuf| protocol_names::named(it.to_str().filter(|_| !is_design(it))?);
    let others: Vec<&Declaration> = other.iter().map(named).collect::<Option<_>>()?;
    others.first()?;
    let names: Vec<&str> = first.iter().chain(&others).map(|it| it.name).collect();
    let fits = |entry: &&Entry| {
        let runs = |run: &Run, name| {
            let switched = Comparison::run(run, name, run.parsed().seed());
            switched.is_ok_and(|it| it.not_applied(run.parsed()).is_empty())
        };
        Run::new(entry.text).is_ok_and(|run| names.iter().all(|name| runs(&run, name)))
    };
    let scenario = match first {
        Some(protocol) => {
            let example = protocol_names::scenarios(protocol).into_iter().find(fits);
            example.map_or("FILE", |it| it.name).to_string()
        }
        None => shell_word(&file.to_string_lossy()).to_string(),
    };
    Some(format!("{scenario} --protocols {}", names.join(",")))
}

/// The first limit that a run under this protocol reaches. A column only counts such runs, so they
/// are played again.
fn first_limit(text: &str, protocol: &str, seeds: &[u64]) -> Option<Limit> {
    let own = Run::new(text).ok()?;
    let own_seed = [own.parsed().seed()];
    let seeds = if seeds.is_empty() { &own_seed } else { seeds };
    seeds.iter().find_map(|&seed| play::limit(&Comparison::run(&own, protocol, seed).ok()?))
}

/// Looks up the named protocols. For an unknown name, it prints an error and returns `None`.
fn protocols(names: &[String]) -> Option<Vec<&'static Registered>> {
    if names.is_empty() {
        return Some(USUAL.iter().filter_map(|name| find(name)).collect());
    }
    names.iter().map(|name| input::protocol(name)).collect()
}

/// A row of the table: its heading, and the function that gives its cell in a column.
type Row = (&'static str, fn(&Column) -> String);

const ROWS: [Row; 18] = [
    ("operations answered", |c| c.counts.answered.to_string()),
    ("operations abandoned", |c| c.counts.given_up.to_string()),
    ("messages between servers", |c| c.counts.messages.to_string()),
    ("  per answered operation", |c| per_answer(c.counts.messages, &c.counts)),
    ("bytes between servers", |c| c.counts.bytes.to_string()),
    ("  per answered operation", |c| per_answer(c.counts.bytes, &c.counts)),
    ("client messages", |c| c.counts.client_messages.to_string()),
    ("client bytes", |c| c.counts.client_bytes.to_string()),
    ("disk syncs", |c| c.counts.syncs.to_string()),
    ("  per answered operation", |c| per_answer(c.counts.syncs, &c.counts)),
    ("message delays, median (max)", |c| {
        of_answers(c, format!("{} ({})", c.counts.rounds, c.counts.rounds_most))
    }),
    ("  syncs on that path", |c| of_answers(c, c.counts.syncs_waited.to_string())),
    ("response time, median", |c| of_answers(c, milliseconds(c.counts.wait))),
    ("response time, max", |c| of_answers(c, milliseconds(c.counts.wait_longest))),
    ("time unavailable", |c| of_requests(c, milliseconds(c.counts.unavailable))),
    ("  longest outage", |c| of_requests(c, milliseconds(c.counts.unavailable_longest))),
    ("leaders elected", |c| c.counts.leaders.to_string()),
    ("runs that violate a check", |c| format!("{} of {}", c.violated, c.runs)),
];

/// The cell of a figure that there was nothing to measure for.
const NO_FIGURE: &str = "-";

/// A figure that exists only if an operation was answered.
fn of_answers(column: &Column, figure: String) -> String {
    if column.counts.answered > 0 { figure } else { NO_FIGURE.to_string() }
}

/// A figure that exists only if a client made a request.
fn of_requests(Column { counts, .. }: &Column, figure: String) -> String {
    let has_requests = counts.answered + counts.given_up + counts.wait_longest > 0;
    if has_requests { figure } else { NO_FIGURE.to_string() }
}

fn per_answer(number: u64, counts: &Counts) -> String {
    match counts.answered {
        0 => NO_FIGURE.to_string(),
        answered => format!("{:.1}", number as f64 / answered as f64),
    }
}

fn milliseconds(us: u64) -> String {
    format!("{:.1} ms", us as f64 / 1_000.0)
}

fn table(columns: &[Column], without_figures: &[String]) -> String {
    let mut out = format!("{:<31}", "");
    for column in columns {
        let _ = write!(out, " {:>17}", column.title);
    }
    out.push('\n');
    for (heading, cell) in ROWS {
        let _ = write!(out, "{heading:<31}");
        for column in columns {
            let is_idle = without_figures.contains(&column.protocol);
            let _ =
                write!(out, "{:>18}", if is_idle { NO_FIGURE.to_string() } else { cell(column) });
        }
        out.push('\n');
    }
    for Column { title, not_applied, .. } in columns {
        for clause in not_applied {
            let _ = writeln!(out, "{title} could not apply {}", plain(clause));
        }
    }
    if let Some(column) = columns.iter().find(|it| (1..it.runs).contains(&it.counted_runs)) {
        let seeds = counted(column.counted_runs.into(), "seed");
        let _ = writeln!(out, "the figures cover the {seeds} with which everything was applied");
    }
    for column in columns.iter().filter(|column| column.aside > 0) {
        let Column { title, aside, .. } = column;
        let plural = if *aside == 1 { "line" } else { "lines" };
        let _ = writeln!(out, "commented out for {title}: {aside} {plural} of the scenario");
    }
    out
}
