//! `explore`: searches a scenario exhaustively within bounds (see `exhaust`), or searches for a
//! failing seed and shrinks its run to a small scenario that fails in the same way. This module
//! runs the threads; the library decides how to shrink.

use crate::exhaust;
use crate::guests::{self, protocols_for};
use crate::input;
use crate::output::{counted, out, warn_ignored};
use crate::play;
use crate::progress::Progress;
use crate::protocol_names;
use crate::seeds::{Seeds, Source, Wanted, seeds};
use crate::shrink::{shrink, shrink_line};
use crate::status::Status;
use crate::sweep::check_of;
use happens_before::explore::{CrossChecks, Shrink, judge_among};
use happens_before::language::check_called;
use happens_before::run::{Run, Verdict, VerdictStatus, why_switched_off};
use happens_before_test::{link, link_note, parallel};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Mutex;

/// The arguments of `explore`.
#[derive(clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    wanted: Wanted,
    /// Search this range of seeds, excluding B, instead of searching exhaustively. A scenario's own
    /// seed is tried first [default without a file: 0..10000]
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Option<Seeds>,
    /// Look only for a violation of the check with this name. By default, a scenario fails on
    /// anything that `run` reports as violated, and a random run fails on any check that the
    /// protocol guarantees.
    #[arg(long, value_name = "WORDS")]
    check: Option<String>,
    /// The number of threads for a random search, which does not affect the result [default: all
    /// cores]
    #[arg(long, value_name = "NUMBER")]
    threads: Option<usize>,
    #[command(flatten)]
    bounds: exhaust::Limits,
}

/// Why a run fails.
enum Cause {
    /// The check with this name is violated. Shrinking preserves that violation.
    Check(String),
    /// These lines of the scenario, such as expectations, do not hold.
    Lines(Vec<String>),
}

/// A run that neither failed nor is known to hold, with the limit that it reached, if any.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Undecided(Option<String>);

/// For each check, why no run has judged it, or `None` once one has.
#[derive(Default)]
struct Coverage(Mutex<BTreeMap<String, Option<String>>>);

impl Coverage {
    fn record(&self, check: &str, why_not_judged: Option<&str>) {
        let Ok(mut checks) = self.0.lock() else { return };
        let reason = why_not_judged.map(String::from);
        let kept = checks.entry(check.to_string()).or_insert_with(|| reason.clone());
        // `None` is the least, and the result does not depend on the order of the threads.
        *kept = reason.min(kept.take());
    }

    fn report(self) {
        for (check, reason) in self.0.into_inner().unwrap_or_default() {
            if let Some(reason) = reason {
                eprintln!("not judged in any run: {check} ({reason})");
            }
        }
    }
}

/// Finds a failure, shrinks it and prints the scenario. Everything else goes to standard error.
pub fn run(arguments: &Arguments) -> Status {
    let wanted = &arguments.wanted;
    // A protocol's name asks for random scenarios, unless there are bounds for an exhaustive search.
    let is_scenario = |file: &&PathBuf| {
        protocol_names::meant_by(file).is_none() || arguments.bounds.differ_from_defaults()
    };
    let file = wanted.file.as_ref().filter(is_scenario);
    if let (Some(file), None, None) = (file, &wanted.chaos, arguments.seeds) {
        if let Err(status) = wanted.refuse_flags_of_random_runs() {
            return status;
        }
        if arguments.threads.is_some() {
            warn_ignored("--threads", "only a random search (--seeds or --chaos) uses threads");
        }
        wanted.warn_of_ignored_flags();
        return exhaust::run(file, arguments.check.as_deref(), &arguments.bounds);
    }
    if arguments.bounds.differ_from_defaults() {
        eprintln!(
            "error: bounds apply only to an exhaustive search: give a file, without --seeds or \
             --chaos."
        );
        return Status::Unreadable;
    }
    for flag in arguments.bounds.given_flags() {
        warn_ignored(flag, "it applies only to an exhaustive search");
    }
    let source = match arguments.wanted.source() {
        Ok(source) => source,
        Err(status) => return status,
    };
    if let Some(words) = &arguments.check {
        let known = source.declarations();
        if !known.iter().any(|declaration| check_called(declaration, words).is_some()) {
            input::complain_of_check(words, &known);
            return Status::Unreadable;
        }
        if let Some(why) = left_out(&source, words) {
            eprintln!("error: “{words}” is {why}");
            return Status::Unreadable;
        }
    }
    let threads = threads(arguments.threads);
    let (undecided, coverage) = (Mutex::default(), Coverage::default());
    let Some((seed, text, cause)) = find(arguments, &source, threads, &undecided, &coverage) else {
        let Seeds { from, to } = range(arguments);
        eprintln!("no violation with seeds {from}..{to}");
        coverage.report();
        let undecided = undecided.into_inner().unwrap_or_default();
        for (Undecided(limit), runs) in &undecided {
            let why = limit
                .as_ref()
                .map_or("left a check undecided".into(), |it| format!("reached {it}"));
            eprintln!(
                "warning: {} {why}, so a violation may have been missed",
                counted(*runs, "run")
            );
        }
        return if undecided.is_empty() { Status::Holds } else { Status::Unknown };
    };
    let (small, failure) = match cause {
        Cause::Check(check) => {
            eprintln!("seed {seed} fails; shrinking");
            (shrink(&text, Some(&check), threads), format!("“{check}” is violated"))
        }
        Cause::Lines(lines) => {
            eprintln!("seed {seed} fails: {}", lines.join("; "));
            (shrink_line(&text, threads), "a line does not hold".to_string())
        }
    };
    let Ok(small) = small else {
        eprintln!("{failure}; no smaller scenario fails in the same way");
        print_link(&text, 0);
        out!("{text}");
        return Status::Violated;
    };
    let (before, after, faults) = small.lines;
    eprintln!(
        "“{}” is violated; shrunk from {before} lines to {after} (faults: {faults})",
        small.check
    );
    print_link(&small.text, small.time_us);
    out!("{}", small.text);
    Status::Violated
}

/// Why the scenario's settings switch a check off, or `None` if they do not.
fn left_out(source: &Source, check: &str) -> Option<String> {
    let Source::Text(text) = source else { return None };
    let run = guests::run(text).ok()?;
    let place = check_called(run.declaration(), check)?;
    why_switched_off(run.parsed(), run.declaration(), place)
}

fn range(arguments: &Arguments) -> Seeds {
    arguments.seeds.unwrap_or(Seeds { from: 0, to: 10_000 })
}

/// All cores, or as many as asked for.
pub fn threads(wanted: Option<usize>) -> usize {
    let cores = parallel::cores();
    if wanted == Some(0) {
        eprintln!("warning: --threads 0 is treated as 1, because the work needs a thread");
    }
    wanted.unwrap_or(cores).clamp(1, 4 * cores)
}

/// The lowest failing seed, whichever thread finishes first. A scenario's own seed is tried before
/// the others. Counts the runs without a verdict in `undecided`.
fn find(
    arguments: &Arguments,
    source: &Source,
    threads: usize,
    undecided: &Mutex<BTreeMap<Undecided, u64>>,
    coverage: &Coverage,
) -> Option<(u64, String, Cause)> {
    let cause = |text: &str| {
        cause(text, source, arguments.check.as_deref(), coverage).unwrap_or_else(|why| {
            if let Ok(mut undecided) = undecided.lock() {
                *undecided.entry(why).or_default() += 1;
            }
            None
        })
    };
    if let Source::Text(text) = source
        && let Some(cause) = cause(text)
    {
        let own = guests::run(text).map_or(0, |run| run.parsed().seed());
        return Some((own, text.clone(), cause));
    }
    let Seeds { from, to } = range(arguments);
    let progress = Mutex::new(Progress::new(to - from).slow_if(source.has_program()));
    let (_, found) = parallel::find_first(from..to, threads, |seed, (): &mut ()| {
        let text = source.text(seed);
        let found = cause(&text);
        if let Ok(mut progress) = progress.lock() {
            progress.done(found.is_some());
        }
        found.map(|cause| (text, cause))
    });
    found.map(|(seed, (text, cause))| (seed, text, cause))
}

/// Why a run fails. With `check`, only that check counts, even if it is not guaranteed. Otherwise a
/// scenario fails on anything that `run` reports, and a random run only on what is guaranteed.
fn cause(
    text: &str,
    source: &Source,
    check: Option<&str>,
    coverage: &Coverage,
) -> Result<Option<Cause>, Undecided> {
    if check.is_none() && matches!(source, Source::Text(_)) {
        let mut run = guests::run(text).map_err(|_| Undecided(None))?;
        let report = play::finish(&mut run);
        for verdict in report.verdicts.iter().filter(|it| !it.formal.is_empty()) {
            let is_judged =
                matches!(verdict.status(), VerdictStatus::Holds | VerdictStatus::Violated);
            coverage.record(&verdict.plain, (!is_judged).then(|| verdict.reason()));
        }
        let is_known = report.status != Status::Unknown;
        return if is_known {
            Ok(cause_of_run(&run, report.verdicts))
        } else {
            Err(Undecided(report.limit))
        };
    }
    let report = judge_among(text, CrossChecks::default(), false, protocols_for(text))
        .map_err(|_| Undecided(None))?;
    for (name, counts) in report.tally.checks() {
        coverage.record(name, (counts.holds + counts.violated == 0).then_some(&counts.reason));
    }
    let is_clean = report.holds() && report.beyond.is_empty();
    let cause = match check {
        Some(check) => (!is_clean && Shrink::among(text, Some(check), protocols_for(text)).is_ok())
            .then(|| Cause::Check(check.to_string())),
        None => match check_of(text, &report) {
            check if !check.is_empty() => Some(Cause::Check(check)),
            _ => (!report.broken.is_empty()).then_some(Cause::Lines(report.broken)),
        },
    };
    let limit = report.tally.limits().next().map(String::from);
    if cause.is_none() && report.unknown { Err(Undecided(limit)) } else { Ok(cause) }
}

/// The first check that is violated and not expected to be, or else the lines that do not hold.
fn cause_of_run(run: &Run, mut failing: Vec<Verdict>) -> Option<Cause> {
    failing.retain(|verdict| verdict.fails);
    let checks = run.declaration().checks;
    let mut violated = run.violations().iter().map(|it| checks[usize::from(it.check)].plain);
    let fails = |check: &&str| failing.iter().any(|verdict| verdict.plain == *check);
    if let Some(check) = violated.find(fails) {
        return Some(Cause::Check(check.to_string()));
    }
    let lines = failing.iter().map(|verdict| format!("{}: {}", verdict.plain, verdict.detail));
    (!failing.is_empty()).then(|| Cause::Lines(lines.collect()))
}

fn print_link(text: &str, time_us: u64) {
    if guests::module_in(text).is_some() {
        return eprintln!("{}", guests::HOW_TO_WATCH);
    }
    eprintln!("watch it: {}", link(text, time_us));
    if let Some(note) = link_note() {
        eprintln!("{note}");
    }
}
