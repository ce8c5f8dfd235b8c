//! `test PATH...`: plays and judges every scenario in a repository, to keep its documentation true.
//! A scenario passes if its checks and expectations hold, every line has an effect, every caption
//! is shown, and its pinned digest still matches.

use crate::file::{TextFile, is_standard};
use crate::guests::{self, Unrunnable};
use crate::include::{Expanded, Origin};
use crate::input;
use crate::output::{out, out_line, plain, warn_ignored};
use crate::pin::{self, Held, Renewal};
use crate::play::{self, Report};
use crate::solutions;
use crate::sources::{self, Found, collect};
use crate::status::Status;
use happens_before::declare::Declaration;
use happens_before::export::{BlockError, block_scenario_among};
use happens_before::language::{Diagnostic, parse};
use happens_before::run::VerdictStatus;
use happens_before::run::{Outcome, Run, Verdict};
use happens_before_maelstrom::VOCABULARIES;
use serde::Serialize;
use std::collections::BTreeSet;
use std::path::PathBuf;

/// Where to look and how to report.
#[derive(clap::Args)]
pub struct Arguments {
    /// Files and folders to test, or - for standard input. Hidden folders, node_modules and target
    /// are skipped.
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// Update each scenario's "# digest:" line, and pin each caption that has a "# run:" comment.
    #[arg(long)]
    update: bool,
    /// Skip scenarios that contain a JavaScript program or name a module, after checking their
    /// syntax.
    #[arg(long)]
    skip_programs: bool,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

/// How one scenario did.
#[derive(Serialize)]
struct Result {
    file: PathBuf,
    line: u32,
    title: String,
    status: Status,
    /// It needs a user's program and was not run, which does not count as a failure.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    skipped: bool,
    digest: String,
    problems: Vec<Problem>,
    /// Warnings that do not fail the test.
    notes: Vec<Problem>,
    /// The out-of-date pins, with their replacements.
    #[serde(skip)]
    pins: Vec<Renewal>,
}

/// What is wrong, and on which line of the file. Line 0 means the scenario as a whole.
#[derive(Serialize)]
struct Problem {
    line: u32,
    what: String,
}

/// Tests everything below the given paths, and returns the worst status.
pub fn run(arguments: &Arguments) -> Status {
    let mut files = Vec::new();
    let mut status = Status::Holds;
    let mut seen = BTreeSet::new();
    for path in &arguments.paths {
        if let Err(error) = collect(path, &mut files, &mut seen) {
            input::complain_of_file(path, &error);
            status = Status::Unreadable;
        }
    }
    let mut results = Vec::new();
    for file in files {
        let Some(source) = sources::open(&file) else {
            status = Status::Unreadable;
            continue;
        };
        let mut tested: Vec<Result> = match sources::scenarios(&file, &source.text()) {
            Ok(found) => found.iter().map(|it| test(it, arguments.skip_programs)).collect(),
            Err(why) => {
                eprintln!("error: {}:{why}", file.display());
                status = Status::Unreadable;
                continue;
            }
        };
        if arguments.update && is_standard(&file) {
            warn_ignored("--update", "standard input cannot be rewritten");
        } else if arguments.update {
            status = status.max(update(&source, &mut tested));
        }
        results.extend(tested);
    }
    if results.is_empty() && status == Status::Holds {
        eprintln!("error: no scenarios were found in these paths");
        return Status::Unreadable;
    }
    let counted = || results.iter().filter(|result| !result.skipped);
    let worst = counted().map(|result| result.status).max().unwrap_or(status);
    if arguments.json {
        return play::print_json(&results).max(worst).max(status);
    }
    for result in &results {
        out!("{}", tell(result));
    }
    let passed = results.iter().filter(|result| result.status == Status::Holds).count();
    out_line!("{passed} of {} scenarios pass", counted().count());
    if let skipped @ 1.. = results.len() - counted().count() {
        out_line!("{skipped} for your own nodes skipped, and not judged");
    }
    worst.max(status)
}

/// Rewrites a file's out-of-date pins, and clears the problems that they caused.
fn update(source: &TextFile, tested: &mut [Result]) -> Status {
    let text = &source.content;
    for result in &mut *tested {
        let (found, lost): (Vec<_>, _) = result.pins.drain(..).partition(|pin| pin.is_in(text));
        let told = |pin: Renewal| Problem {
            line: result.line,
            what: format!("this pin is not on its own line, so update it by hand: {}", pin.new),
        };
        result.notes.extend(lost.into_iter().map(told));
        result.pins = found;
    }
    let pins: Vec<Renewal> = tested.iter().flat_map(|result| result.pins.clone()).collect();
    if pins.is_empty() {
        return Status::Holds;
    }
    if input::rewrite(source, &pin::renewed(text, &pins)) != Status::Holds {
        return Status::Unreadable;
    }
    for result in tested {
        let renewed = |problem: &Problem| result.pins.iter().any(|pin| pin.line == problem.line);
        result.problems.retain(|problem| !renewed(problem));
        result.notes.retain(|note| !renewed(note));
        let told =
            |pin: &Renewal| Problem { line: pin.line, what: format!("updated to {}", pin.new) };
        result.notes.extend(result.pins.iter().map(told));
        if result.status == Status::Violated && result.problems.is_empty() {
            result.status = Status::Holds;
        }
    }
    Status::Holds
}

fn test(found: &Found, skips_programs: bool) -> Result {
    let mut result = Result {
        file: found.file.clone(),
        line: found.first,
        title: String::new(),
        status: Status::Unreadable,
        skipped: false,
        digest: String::new(),
        problems: Vec::new(),
        notes: Vec::new(),
        pins: Vec::new(),
    };
    let scenario = match &found.scenario {
        Ok(scenario) => scenario,
        Err(wrong) => {
            result.problems = vec![Problem { line: wrong.line, what: wrong.why.clone() }];
            return result;
        }
    };
    let protocols = guests::protocols_for(&scenario.text);
    let text = match block_scenario_among(&scenario.text, &found.options, protocols) {
        Ok(text) => text,
        Err(BlockError::Options(what)) => {
            result.problems = vec![Problem { line: found.first - 1, what }];
            return result;
        }
        // These errors are reported below, with their positions.
        Err(BlockError::Text(_)) => scenario.text.clone(),
    };
    let is_skipped = guests::are_in(&text) && (skips_programs || guests::is_exercise(&text));
    let prepared = match is_skipped {
        true => Err(None),
        false => guests::prepare(&text, scenario.module_source(&found.file)).map_err(Some),
    };
    if let Err(why) = prepared {
        match (why, parse(&text, VOCABULARIES)) {
            (Some(Unrunnable::Invalid(wrong)), _) | (_, Err(wrong)) => {
                result.problems = wrong.iter().map(|it| unreadable(it, scenario)).collect();
            }
            (why, Ok(parsed)) => {
                (result.status, result.skipped) = (Status::Unknown, is_skipped);
                result.title = parsed.title().to_string();
                if let Some(Unrunnable::NoEngine(what)) = why {
                    result.problems.push(Problem { line: 0, what });
                }
            }
        }
        return result;
    }
    match guests::run(&text) {
        Ok(mut run) => {
            let mut report = play::finish(&mut run);
            if run.is_challenge() {
                // Its expectations are judged with its solutions.
                report.verdicts.retain(|verdict| verdict.line == 0);
                report.status = play::status(&run, &report.verdicts);
            }
            if run.declaration().has_guests() {
                add_diagnoses(&mut report, &run);
            }
            result.problems = problems(&report, scenario, &text);
            let at = placer(scenario, &text);
            let unsolved = solutions::problems(&text, &run);
            result.problems.extend(unsolved.into_iter().map(|(line, why)| at(line, why)));
            result.notes.extend(report.warnings.iter().map(|it| at(it.line, it.why.clone())));
            result.notes.extend(report.caveat.clone().map(|what| Problem { line: 0, what }));
            let is_vacuous = |it: &&Verdict| it.line > 0 && it.status() == VerdictStatus::NotJudged;
            let vacuous = report.verdicts.iter().filter(is_vacuous);
            result
                .notes
                .extend(vacuous.map(|it| at(it.line, format!("{}: {}", it.plain, it.detail))));
            if !found.is_named {
                pinned(&mut result, scenario, &report.digest, run.declaration());
                if text == scenario.text {
                    pinned_captions(&mut result, scenario, &run);
                }
            }
            result.status = match report.status {
                Status::Holds if !result.problems.is_empty() => Status::Violated,
                status => status,
            };
            result.title = report.title;
            result.digest = report.digest;
        }
        Err(wrong) => {
            result.problems = wrong.iter().map(|wrong| unreadable(wrong, scenario)).collect();
        }
    }
    result
}

/// Says what a program has done wrong, which the name of a check does not.
fn add_diagnoses(report: &mut Report, run: &Run) {
    for violation in run.violations() {
        let name = run.declaration().checks[usize::from(violation.check)].plain;
        if let Some(verdict) = report.verdicts.iter_mut().find(|it| it.plain == name) {
            verdict.detail += &format!(". {}", violation.statement);
        }
    }
}

/// Compares a scenario's pins with its run. Pins in included files apply only to those files.
fn pinned(result: &mut Result, scenario: &Expanded, digest: &str, declaration: &Declaration) {
    for pin in pin::pins(&scenario.text) {
        let Origin { line, included: None } = scenario.origin(pin.line) else { continue };
        match pin.judge(digest, declaration) {
            Held::Same => continue,
            Held::Broken(what) => result.problems.push(Problem { line, what }),
            Held::Older(what) => result.notes.push(Problem { line, what }),
        }
        let (old, new) = (pin.written.to_string(), pin::line(digest, declaration));
        result.pins.push(Renewal { line, old, new });
    }
}

/// Notes the captions whose pins are missing or out of date.
fn pinned_captions(result: &mut Result, scenario: &Expanded, run: &Run) {
    for (number, note) in run.renewed_run_notes() {
        let Origin { line, included: None } = scenario.origin(number) else { continue };
        let statement = &run.parsed().statements[number as usize - 1];
        let Some(old) = statement.written_run_note() else { continue };
        let what =
            "this caption is not pinned to its run; check that it is true, then use --update";
        result.notes.push(Problem { line, what: what.to_string() });
        result.pins.push(Renewal { line, old: old.to_string(), new: note.to_string() });
    }
}

/// A problem with a line of a scenario, placed in its file. Line 0 is the scenario as a whole.
fn problem(scenario: &Expanded, line: u32, what: String) -> Problem {
    match scenario.origin(line) {
        _ if line == 0 => Problem { line, what },
        Origin { line, included: None } => Problem { line, what },
        Origin { line, included: Some((file, number)) } => {
            Problem { line, what: format!("in {}, line {number}: {what}", file.display()) }
        }
    }
}

fn unreadable(wrong: &Diagnostic, scenario: &Expanded) -> Problem {
    let Diagnostic { column, message, hint, .. } = wrong;
    let what = format!("column {column}: {message} {hint}");
    problem(scenario, wrong.line, what.trim_end().to_string())
}

/// Places a problem with a line of `played`, which may have one line more than the file: the seed.
fn placer(scenario: &Expanded, played: &str) -> impl Fn(u32, String) -> Problem {
    let added = played.lines().count() > scenario.text.lines().count();
    let same = played.lines().zip(scenario.text.lines()).take_while(|(one, other)| one == other);
    let same = same.count() as u32;
    move |line, what| problem(scenario, line - u32::from(added && line > same), what)
}

/// Everything that makes a scenario fail, in order of lines.
fn problems(report: &Report, scenario: &Expanded, played: &str) -> Vec<Problem> {
    let at = placer(scenario, played);
    let detailed = |it: &Verdict| at(it.line, format!("{}: {}", it.plain, it.detail));
    let open = |verdict: &&Verdict| verdict.status() == VerdictStatus::NotDue && !report.cut_short;
    let open = report.verdicts.iter().filter(open);
    let open =
        open.map(|it| at(it.line, format!("{}: the run ends before this is decided", it.plain)));
    let failed = report.verdicts.iter().filter(|verdict| verdict.fails).map(detailed);
    let idle = report.without_effect.iter();
    let idle = idle.map(|idle| at(idle.line, format!("this line has no effect: {}", idle.why)));
    let unspoken = report.unspoken.iter();
    let unspoken = unspoken.map(|&line| at(line, "this caption is never shown".to_string()));
    // Undecided checks are listed only if nothing has failed.
    let is_unknown = report.status == Status::Unknown;
    let unknown = report.verdicts.iter().filter(|it| is_unknown && it.outcome == Outcome::Unknown);
    let unknown = unknown.map(detailed);
    let spent =
        report.limit.as_ref().map(|limit| at(0, play::cut_short_at(report.ended_us, limit)));
    let mut problems: Vec<Problem> =
        failed.chain(open).chain(idle).chain(unspoken).chain(unknown).chain(spent).collect();
    problems.sort_by_key(|problem| problem.line);
    problems
}

/// Formats a result: one line for the scenario, and one for each problem and note.
fn tell(result: &Result) -> String {
    let word = match result.status {
        _ if result.skipped => "skipped",
        Status::Holds => "ok",
        Status::Unknown => "unknown",
        Status::Violated | Status::Unreadable => "FAILED",
    };
    let file = plain(&result.file.display().to_string());
    let place = if result.line > 1 { format!("{file}:{}", result.line) } else { file.clone() };
    let title =
        if result.title.is_empty() { String::new() } else { format!("  {}", plain(&result.title)) };
    let mut out = format!("{word:<7} {place}{title}\n");
    for problem in &result.problems {
        let line = if problem.line == 0 { result.line } else { problem.line };
        out += &format!("        {file}:{line}: {}\n", plain(&problem.what));
    }
    for note in &result.notes {
        out += &format!("        {file}:{}: note: {}\n", note.line, plain(&note.what));
    }
    out
}
