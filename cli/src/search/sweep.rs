//! `sweep`: plays a random run for each seed, or one scenario with many seeds, on all cores.
//! Reports the coverage and the failing seeds. The verdicts come from the library.

use crate::search::found::{Failure, Found, Notes, check_of};
use crate::search::progress::Progress;
use crate::search::seeds::{ALL, Seeds, Shard, Source, Wanted, seeds, shard};
use crate::shared::arguments::threads;
use crate::shared::errors;
use crate::shared::guests;
use crate::shared::output::{self, counted, out, plain, print_json};
use crate::shared::shrink::{shrink, shrink_line};
use crate::shared::status::{Judged, Status, refuse_flag};
use happens_before::explore::{
    CheckCounts, CrossChecks, HEADINGS, Report, Scrutiny, Tally, judge_among, skipped_by_sweep,
    without_ignored_expectations,
};
use happens_before::language::{Span, parse};
use happens_before::run::{Claim, ClaimKind, ClaimStatus, Conclusion};
use happens_before_maelstrom::DECLARATIONS;
use happens_before_test::{link, link_note, parallel};
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::PathBuf;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};

/// The most failing seeds that are printed. `--json` lists them all.
const PRINTED: usize = 10;
/// The most failing seeds that are shrunk, each for a different check.
const SHRUNK: usize = 3;

/// Which runs, and how to report.
#[derive(clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    wanted: Wanted,
    /// The range of seeds, excluding B.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Seeds,
    /// Stop at the first failing run.
    #[arg(long)]
    first: bool,
    /// Play only every Nth seed, starting with the Kth, to split a sweep across machines.
    #[arg(long, value_name = "K/N", value_parser = shard)]
    shard: Option<Shard>,
    /// The number of threads [default: all cores]
    #[arg(long, value_name = "NUMBER", value_parser = crate::shared::arguments::thread_count)]
    threads: Option<usize>,
    /// Save progress in this file, so that the same command can continue where it stopped.
    /// Concatenate the shard files to get the full result.
    #[arg(long, value_name = "FILE", conflicts_with = "first", value_parser = crate::shared::arguments::path_to_write())]
    resume: Option<PathBuf>,
    /// Fail if a possible event or fault never happened, or if a check was never judged.
    #[arg(long)]
    require_coverage: bool,
    /// Do not shrink failing runs.
    #[arg(long)]
    no_shrink: bool,
    /// Only print the scenarios, without playing them.
    #[arg(long)]
    pub print: bool,
    /// Print the result as JSON, which also counts each kind of event and fault.
    #[arg(long)]
    json: bool,
}

#[derive(Serialize)]
struct Summary {
    seeds: String,
    status: Conclusion,
    runs: u64,
    steps: u64,
    events: u64,
    median_steps: u64,
    median_answered: u64,
    exercised: BTreeMap<&'static str, BTreeMap<String, u64>>,
    missing: Vec<String>,
    never_judged: Vec<NeverJudged>,
    open_lines: Vec<OpenLine>,
    unknown: Vec<u64>,
    failures: Vec<Failure>,
}

/// A check about which the sweep has shown nothing.
#[derive(Serialize)]
struct NeverJudged {
    check: String,
    /// Why one of the runs gave no verdict.
    reason: String,
}

/// A line of the scenario that no run has judged or carried out, or that a run has left undecided.
#[derive(Serialize)]
struct OpenLine {
    line: String,
    reason: String,
}

impl Arguments {
    /// The shard to play. Prints an error if there are so many that it gets no seed.
    fn shard(&self) -> Result<Shard, Status> {
        let (Seeds { from, to }, shard) = (self.seeds, self.shard.unwrap_or(ALL));
        let Shard { which, of } = shard;
        if which > to - from {
            eprintln!(
                "error: shard {which}/{of} gets none of the seeds {from}..{to}, so the result is \
                 unknown. Use more seeds or fewer shards."
            );
            return Err(Status::Unknown);
        }
        Ok(shard)
    }
}

/// Prints every seed's scenario, and judges nothing.
pub fn print(arguments: &Arguments) -> Status {
    let (source, shard) =
        match arguments.wanted.source().and_then(|it| Ok((it, arguments.shard()?))) {
            Ok(both) => both,
            Err(status) => return status,
        };
    let seeds = arguments.seeds.of_shard(arguments.seeds, shard);
    let unused = [
        ("--first", arguments.first),
        ("--threads", arguments.threads.is_some()),
        ("--resume", arguments.resume.is_some()),
        ("--no-shrink", arguments.no_shrink),
        ("--json", arguments.json),
        ("--expect", arguments.wanted.expect),
        ("--no-expect", arguments.wanted.no_expect),
        ("--require-coverage", arguments.require_coverage),
    ];
    if let Some((flag, _)) = unused.into_iter().find(|(_, is_given)| *is_given) {
        return refuse_flag(flag, "--print only prints the scenarios");
    }
    seeds.take_while(|_| !output::is_closed()).for_each(|seed| out!("{}", source.text(seed)));
    Status::Done
}

/// Plays every seed.
pub fn run(arguments: &Arguments) -> Judged {
    let source = arguments.wanted.source()?;
    let scrutiny = arguments.wanted.scrutiny(&source)?;
    let (Seeds { from, to }, shard) = (arguments.seeds, arguments.shard()?);
    let notes = Notes::open(arguments.resume.as_deref(), &identity(&source, arguments));
    let (notes, threads) = (notes.ok_or(Status::Unreadable)?, threads(arguments.threads));
    let play = |seed, found: &mut Found| play(seed, &source, scrutiny, arguments, found);
    let mut found =
        play_all(shard, &source, arguments, notes, threads, play).ok_or(Status::Unreadable)?;
    if !arguments.no_shrink {
        shrink_some(&mut found, &source, scrutiny == Scrutiny::All, threads);
    }
    let planted = !arguments.wanted.bug.is_empty() || arguments.wanted.any_rules;
    // A handful of random runs need not reach everything.
    let few = arguments.wanted.live && found.tally.runs < 100;
    let missing = if planted || few { Vec::new() } else { found.tally.missing() };
    let never_judged: Vec<NeverJudged> = (found.tally.never_judged())
        .map(|(check, it)| NeverJudged { check: check.to_string(), reason: it.reason.clone() })
        .collect();
    let mut claims = found.tally.claims(!found.failures.is_empty(), !found.unknown.is_empty());
    if let Source::Text(text) = &source {
        claims
            .append(parse(text, DECLARATIONS).map_or_default(|it| skipped_by_sweep(&it, scrutiny)));
    }
    if arguments.require_coverage && missing.len() + never_judged.len() > 0 {
        claims.push(Claim::new(ClaimKind::Check, "--require-coverage", ClaimStatus::Violated));
    }
    let (median_steps, median_answered) = found.tally.median();
    let named = |heading: &str| {
        let rows = found.tally.rows(heading);
        rows.map(|(name, count)| (name.to_string(), count.times)).collect()
    };
    let summary = Summary {
        seeds: format!("{from}..{to}"),
        status: claims.conclusion(),
        runs: found.tally.runs,
        steps: found.tally.steps,
        events: found.tally.events,
        median_steps,
        median_answered,
        exercised: HEADINGS.iter().map(|heading| (*heading, named(heading))).collect(),
        missing,
        never_judged,
        open_lines: (found.tally.lines().filter(|it| it.conclusion() == Conclusion::Unknown))
            .map(|Claim { name, reason, .. }| OpenLine { line: name, reason })
            .collect(),
        unknown: found.unknown,
        failures: found.failures,
    };
    if arguments.json {
        print_json(&summary);
    } else {
        out!("{}", report(&summary, &found.tally));
    }
    Ok(claims)
}

/// The text by which a resume file recognises its sweep: the first scenario, and how it is judged.
fn identity(source: &Source, arguments: &Arguments) -> String {
    let text = source.text(arguments.seeds.from);
    // The results of one build of a module say nothing about the next.
    let module =
        guests::module_in(&text).and_then(|(_, it)| guests::read_module(it.path.as_ref()).ok());
    let module = module.map_or_default(|bytes| bytes.escape_ascii().to_string());
    let flag = if arguments.wanted.no_expect { "--no-expect" } else { "" };
    [&text, flag, &module].concat()
}

/// Threads take chunks of seeds until none is left. Returns `None` if the resume file fails.
fn play_all(
    shard: Shard,
    source: &Source,
    arguments: &Arguments,
    notes: Notes,
    threads: usize,
    play: impl Fn(u64, &mut Found) + Sync,
) -> Option<Found> {
    let whole = arguments.seeds;
    let runs = (whole.to - whole.from).saturating_sub(shard.which - 1).div_ceil(shard.of);
    let pieces = Mutex::new(whole.chunks(source.chunk()));
    let all =
        Mutex::new((Found::default(), notes, Progress::new(runs).slow_if(source.has_program())));
    let (stop, broken) = (AtomicBool::new(false), AtomicBool::new(false));
    let work = || {
        while !stop.load(Ordering::Relaxed) {
            let next = pieces.lock().ok().and_then(|mut pieces| pieces.next());
            let Some(piece) = next else { return };
            let known = all.lock().ok().and_then(|all| all.1.of_piece(piece, shard));
            if let Some(known) = known
                && let Ok(mut all) = all.lock()
            {
                all.2.known(known.tally.runs);
                all.0.merge(known);
                continue;
            }
            let mut mine = Found::default();
            for seed in piece.of_shard(whole, shard) {
                let failed = mine.failures.len();
                play(seed, &mut mine);
                let failed = (mine.failures.len() - failed) as u64;
                if let Ok(mut all) = all.lock() {
                    all.2.done(failed > 0);
                }
                if arguments.first && failed > 0 {
                    stop.store(true, Ordering::Relaxed);
                }
                if stop.load(Ordering::Relaxed) {
                    break;
                }
            }
            let Ok(mut all) = all.lock() else { return };
            if let Err(error) = all.1.add(piece, shard, &mine) {
                eprintln!("error: cannot write to the resume file: {error}");
                broken.store(true, Ordering::Relaxed);
                stop.store(true, Ordering::Relaxed);
            }
            all.0.merge(mine);
        }
    };
    parallel::on_threads(threads, work);
    let (mut found, ..) = all.into_inner().ok()?;
    found.sort();
    (!broken.into_inner()).then_some(found)
}

/// Shrinks the first failing run of each check, and the first in which only a line fails.
fn shrink_some(found: &mut Found, source: &Source, expects: bool, threads: usize) {
    let mut checks: Vec<String> = Vec::new();
    for failure in &mut found.failures {
        if checks.contains(&failure.check) || checks.len() >= SHRUNK {
            continue;
        }
        checks.push(failure.check.clone());
        let text = source.text(failure.seed);
        let small = match parse(&text, DECLARATIONS) {
            _ if !failure.check.is_empty() => shrink(&text, None, threads),
            Ok(scenario) if !expects => {
                shrink_line(&without_ignored_expectations(&scenario).to_string(), threads)
            }
            _ => shrink_line(&text, threads),
        };
        if let Ok(small) = small {
            failure.link =
                guests::module_in(&small.text).is_none().then(|| link(&small.text, small.time_us));
            failure.shrunk = Some(small.text);
        }
    }
}

fn play(seed: u64, source: &Source, scrutiny: Scrutiny, arguments: &Arguments, found: &mut Found) {
    let text = source.text(seed);
    let cross_checks = CrossChecks::of_seed(seed, source.is_random());
    match judge_among(&text, cross_checks, scrutiny, guests::protocols_for(&text)) {
        Ok(report) => {
            found.tally.merge(&report.tally);
            let has_random_bugs = matches!(source, Source::Catalogue { any_rules: true });
            let may_be = has_random_bugs && report.disagreements.is_empty();
            if report.has_failed() && !may_be {
                let check = check_of(&text, &report);
                found.failures.push(failure(seed, &report, check, arguments));
            } else if report.unknown {
                found.unknown.push(seed);
            }
        }
        Err(wrong) => {
            errors::complain(&wrong, &text, "this seed's scenario");
            let what = vec!["its scenario cannot be parsed".to_string()];
            found.failures.push(Failure {
                seed,
                digest: String::new(),
                events: 0,
                what,
                replay: replay(seed, arguments),
                check: String::new(),
                shrunk: None,
                link: None,
            });
        }
    }
}

fn failure(seed: u64, report: &Report, check: String, arguments: &Arguments) -> Failure {
    let violated = report
        .violations
        .iter()
        .map(|violation| format!("at {}: {}", Span(violation.time_us), violation.statement));
    let broken = report.broken.iter().map(|line| format!("does not hold: {line}"));
    let disagree = report.disagreements.iter().cloned();
    Failure {
        seed,
        digest: report.digest.clone(),
        events: report.tally.events,
        what: violated.chain(broken).chain(disagree).collect(),
        replay: replay(seed, arguments),
        check,
        shrunk: None,
        link: None,
    }
}

/// A command that plays this one run again.
fn replay(seed: u64, arguments: &Arguments) -> String {
    let (words, next) = (arguments.wanted.words(), seed + 1);
    format!("happens-before sweep{words} --seeds {seed}..{next} --print | happens-before run -")
}

/// How the report shows a heading or row whose own name is fixed by resume files and `--json`.
fn label(name: &str) -> &str {
    match name {
        "also" => "other",
        "given up" => "abandoned",
        "open at the end" => "pending at the end",
        "by chance" => "random loss",
        "dropped by a line" => "dropped by the scenario",
        "boots with a torn record" => "restarts after torn write",
        "lines without effect" => "actions without effect",
        "pause for" => "timed pause",
        "cut one kind" => "cut one message type",
        "disk sound" => "disk repaired",
        "latency at a time" => "latency change",
        "loss at a time" => "loss rate change",
        "duplicate at a time" => "duplication rate change",
        "reorder at a time" => "reordering rate change",
        "bandwidth at a time" => "bandwidth change",
        "order at a time" => "delivery order change",
        other => other,
    }
}

/// The result, and then what failed and what was never exercised. The counters are in `--json`.
fn report(summary: &Summary, tally: &Tally) -> String {
    // Generated load is not counted, so a design has none.
    let answered = match summary.median_answered {
        0 => String::new(),
        count => format!(", {}", counted(count, "answered operation")),
    };
    let (failing, unknown) = (counted(summary.failures.len() as u64, "run"), summary.unknown.len());
    let mut out = format!(
        "{failing} failed, {unknown} unknown\n\
         {} runs with seeds {}: {} steps, {} events\nmedian run: {} steps{answered}\n",
        summary.runs, summary.seeds, summary.steps, summary.events, summary.median_steps
    );
    for failure in summary.failures.iter().take(PRINTED) {
        let _ = writeln!(out, "\nseed {}: {}", failure.seed, plain(&failure.what.join("; ")));
        if !failure.check.is_empty() {
            let _ = writeln!(out, "  violated: {}", failure.check);
        }
        let _ = writeln!(out, "  {}", failure.replay);
        if let Some(small) = &failure.shrunk {
            let _ = writeln!(out, "  a smaller scenario that fails in the same way:\n");
            for line in small.lines() {
                let _ = writeln!(out, "    {}", plain(line));
            }
            let Some(link) = &failure.link else {
                let _ = writeln!(out, "\n  {}", guests::HOW_TO_WATCH);
                continue;
            };
            let _ = writeln!(out, "\n  watch it: {link}");
            if let Some(note) = link_note() {
                let _ = writeln!(out, "  {note}");
            }
        }
    }
    let more = summary.failures.len().saturating_sub(PRINTED);
    if more > 0 {
        let _ = writeln!(out, "\nand {more} more");
    }
    for what in &summary.missing {
        let what = what.split(": ").map(label).collect::<Vec<&str>>().join(": ");
        let _ = writeln!(out, "\nnever exercised, although it was possible: {what}");
    }
    for NeverJudged { check, reason } in &summary.never_judged {
        let _ = writeln!(out, "\nnot judged in any run: {check} ({reason})");
    }
    for OpenLine { line, reason } in &summary.open_lines {
        let _ = writeln!(
            out,
            "\nthe result is unknown because of “{}”: {}",
            plain(line),
            plain(reason)
        );
    }
    for (check, counts) in tally.checks().filter(|it| it.1.too_early > 0 && it.1.holds > 0) {
        let _ = writeln!(out, "\n{check}: {}", verdicts_of(counts));
    }
    for seed in summary.unknown.iter().take(PRINTED).filter(|_| summary.open_lines.is_empty()) {
        let _ = writeln!(
            out,
            "\nseed {seed}: unknown, because a budget ran out or the run ended too early to decide a check"
        );
    }
    for limit in tally.limits() {
        let _ = writeln!(out, "\ncut short in some runs, by {limit}");
    }
    for (check, counts) in
        tally.checks().filter(|it| it.1.unknown > 0 && !summary.unknown.is_empty())
    {
        let _ =
            writeln!(out, "\nwithout a verdict in some runs: {check} ({})", plain(&counts.reason));
    }
    out
}

/// Accounts for every run of a check that held in some.
fn verdicts_of(counts: &CheckCounts) -> String {
    let mut text = format!("holds in {} of {}", counts.holds, counted(counts.runs(), "run"));
    for (verdict, runs) in [
        ("violated", counts.violated),
        ("too early to tell", counts.too_early),
        ("unknown", counts.unknown),
        ("not judged", counts.not_judged),
    ] {
        if runs > 0 {
            let _ = write!(text, ", {verdict} in {runs}");
        }
    }
    text
}
