//! `run FILE`: prints what happened in a run, and then its verdicts.

mod moments;
mod report;
mod story;
mod verdicts;

use crate::shared::arguments::path_to_write;
use crate::shared::input;
use crate::shared::output::{out, out_line, plain, print_json, steps_under};
use crate::shared::play::{self, limit_vectors};
use crate::shared::saving::Output;
use crate::shared::status::{Judged, Status, refuse_flag};
use happens_before::design::Period;
use happens_before::recorded::record;
use happens_before::run::{Departure, EVENTS_MAX, Run, VerdictStatus, seconds, words_of};
use happens_before::stamps::{StampKind, Stamps};
use happens_before_maelstrom::Blame;
use moments::moments;
use report::Report;
use std::io::Write;
use std::path::PathBuf;
use story::story;

/// The warning about a caption that an edit has outdated. It matters only to the caption's author,
/// whom `test` tells.
const OUTDATED_CAPTION: &str = "written for another run";

/// How many of the latest losses of unsynced records the summary lists.
const LOSSES_MAX: usize = 3;

/// The arguments of `run`.
#[derive(clap::Args)]
pub struct Arguments {
    /// A scenario file, the name of a built-in scenario, or - for standard input.
    file: PathBuf,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
    /// Also write a recording that the playground can play (see docs/reference/recordings.md).
    #[arg(long, value_name = "FILE", value_parser = path_to_write())]
    trace: Option<PathBuf>,
    /// Instead of the summary, print every event of every process with its timestamp: lamport,
    /// vector (entries in node order) or hlc.
    #[arg(long, value_name = "KIND", value_parser = kind_of)]
    stamps: Option<StampKind>,
}

fn kind_of(word: &str) -> Result<StampKind, String> {
    StampKind::of(word).ok_or_else(|| "expected lamport, vector or hlc".to_string())
}

/// Plays a scenario and prints its report.
pub fn run(arguments: &Arguments) -> Judged {
    if arguments.json && arguments.stamps.is_some() {
        return Err(refuse_flag("--stamps", "the JSON report has no timestamps"));
    }
    let mut run = input::load(&arguments.file)?;
    let mut report = report::finish(&mut run);
    let mut claims = run.claims_of(&report.verdicts);
    if let Some(limit) = &report.limit {
        let why = play::cut_short_at(run.time_us(), limit);
        eprintln!("warning: {}: {why}", arguments.file.display());
    }
    if arguments.json || arguments.stamps.is_none() {
        report.stall = run.stall();
        report.not_promised = report::unpromised(&run, &report.verdicts);
        report.why =
            run.diagnose_design(Period::Run).map(|it| format!("{} {}", it.sentence, it.evidence));
    }
    if let Some(path) = &arguments.trace {
        Output::Recording.stream(path, &[&arguments.file], |out| write_trace(&mut run, out))?;
    }
    if arguments.json {
        report.story = moments(&run);
        print_json(&report);
    } else if let Some(kind) = arguments.stamps {
        if list(&mut run, kind) != Status::Done {
            claims.doubt("the list of events was cut short");
        }
    } else {
        tell(&report, &mut run)
            .split_terminator('\n')
            .for_each(|line| out_line!("{}", plain(line)));
    }
    Ok(claims)
}

/// Writes a recording of the run up to its cursor.
fn write_trace(run: &mut Run, mut out: impl Write) -> std::io::Result<()> {
    let mut outcome = Ok(());
    record(run, run.time_us(), None, &mut |line| {
        if outcome.is_ok() {
            outcome = serde_json::to_writer(&mut out, line)
                .map_err(std::io::Error::from)
                .and_then(|()| out.write_all(b"\n"));
        }
    });
    outcome
}

/// Prints every event of every process with its time, its logical timestamp and a description.
fn list(run: &mut Run, kind: StampKind) -> Status {
    let cut = limit_to_opening(run);
    let (status, stamps) = if kind == StampKind::Vector {
        let status = limit_vectors(run, |stamps, id| stamps.has(id));
        (status, Stamps::with_all_vectors(run.names().len(), run.events()))
    } else {
        (Status::Done, Stamps::of(run.names().len(), run.events()))
    };
    for (id, event) in run.events().iter().enumerate() {
        if let Some(stamp) = stamps.text(id as u32, kind) {
            out!("{:>9}  {stamp:<24}  {}\n", seconds(event.time_us), words_of(run, id as u32));
        }
    }
    status.max(cut)
}

/// Logical clocks count from the start of a run, and only a long run's opening events are kept.
/// Rewinds such a run to the end of those events, and warns.
fn limit_to_opening(run: &mut Run) -> Status {
    let Some(cut_us) = run.opening_events().1 else { return Status::Done };
    run.seek(cut_us.saturating_sub(1));
    eprintln!(
        "warning: the output was cut short at {}: timestamps cover only the first {EVENTS_MAX} \
         events of a run",
        seconds(run.time_us())
    );
    Status::Unknown
}

fn tell(report: &Report, run: &mut Run) -> String {
    let mut out = String::new();
    if !report.title.is_empty() {
        out += &format!("{}\n", report.title);
    }
    let Report { protocol, nodes, seed, .. } = report;
    let plural = if *nodes == 1 { "" } else { "s" };
    out += &format!("{protocol}, {nodes} node{plural}, seed {seed}\n\n");
    out += &story(run);
    let end = report.limit.as_ref().map_or("the end".into(), |limit| format!("stopped at {limit}"));
    out += &format!("{:>9}  {end}, {} events\n\n", seconds(report.ended_us), report.events);
    let violated_us = run.violations().first().map(|it| it.time_us);
    if let Some(why) = &report.stall {
        out += &format!("{why}\n\n");
    } else if violated_us.is_none() && run.design().is_none() {
        out += &format!("{}\n\n", run.situation());
    }
    let program_note = program_note(run);
    if let Some(time_us) = violated_us {
        run.seek(time_us);
        out += &steps_under("How it happened", &run.transcript().steps());
    } else if let Some(stall) = run.missed_deadline() {
        out += &steps_under(
            &format!("The deadline at {} was missed", seconds(stall.time_us)),
            &stall.lines(),
        );
    }
    if let Some(measurements) = &report.measurements {
        out += &format!("{}\n\n", measurements.summary());
    }
    if let Some(why) = &report.why {
        out += &format!("{}\n\n", why.trim_end());
    }
    out += &verdicts::lines(report);
    for goal in &report.goals {
        out += &match goal.reached {
            Some(at_us) => format!("{:>10}  {}, at {}\n", "reached", goal.text, seconds(at_us)),
            None => format!("{:>10}  {}\n", "goal", goal.text),
        };
    }
    // Lines with the same fault have the same reason, so only the first is printed. The reason says
    // what such a fault can lead to, which need not have happened.
    let flags = run.flags();
    for (index, Departure { line, because, .. }) in report.beyond_model.iter().enumerate() {
        if report.beyond_model[..index].iter().all(|earlier| earlier.because != *because) {
            let flag = flags.iter().find(|it| it.line == *line);
            let fault = flag.map_or("its fault".into(), |it| format!("“{}”", it.label));
            out += &format!(
                "note: line {line} leaves the protocol's fault model: not all of its guarantees \
                 are promised after {fault}\n"
            );
        }
    }
    out.extend(program_note);
    for warning in report.warnings.iter().filter(|it| it.why != OUTDATED_CAPTION) {
        out += &format!("warning: line {}: {}\n", warning.line, warning.why);
    }
    out.extend(report.caveat.iter().map(|caveat| format!("warning: {caveat}\n")));
    // A correct program loses unsynced records too, so they matter only after a violation.
    if report.verdicts.iter().any(|it| it.status() == VerdictStatus::Violated) {
        let skipped = report.lost_writes.len().saturating_sub(LOSSES_MAX);
        out.extend(report.lost_writes[skipped..].iter().map(|loss| format!("note: {loss}\n")));
    }
    for line in &report.unspoken {
        out += &format!("note: the caption on line {line} was never shown\n");
    }
    out += &format!("digest {}\n", report.digest);
    out
}

/// If a program has thrown an exception, says where its line is in the scenario.
fn program_note(run: &Run) -> Option<String> {
    let violation = run.violations().first().filter(|_| run.declaration().has_guests())?;
    let Blame::Line(line) = Blame::of(violation)? else { return None };
    let own = 1 + run.parsed().program().position(|(number, _)| u64::from(number) == line)?;
    (own as u64 != line)
        .then(|| format!("note: line {own} of the program is line {line} of the scenario\n"))
}
