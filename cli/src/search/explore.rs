//! `explore`: searches a scenario exhaustively within bounds (see `exhaust`), or searches for a
//! failing seed and shrinks its run to a small scenario that fails in the same way. This module
//! runs the threads; the library decides how to shrink.

use crate::search::exhaust;
use crate::search::found::check_of;
use crate::search::progress::Progress;
use crate::search::seeds::{Seeds, Source, Wanted, seeds};
use crate::shared::arguments::threads;
use crate::shared::guests::{self, protocols_for};
use crate::shared::input;
use crate::shared::output::{counted, note, out};
use crate::shared::protocol_names;
use crate::shared::shrink::{shrink, shrink_line};
use crate::shared::status::{Judged, Status, refuse_flag};
use happens_before::explore::{
    CrossChecks, Scrutiny, Shrink, judge_among, skipped_by_sweep, without_ignored_expectations,
};
use happens_before::language::{check_called, parse};
use happens_before::run::{Claim, ClaimKind, ClaimStatus, Claims, Conclusion, why_switched_off};
use happens_before_maelstrom::DECLARATIONS;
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
    #[arg(long, value_name = "NUMBER", value_parser = crate::shared::arguments::thread_count)]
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

/// What the runs without a failure have shown.
#[derive(Default)]
struct Searched {
    claims: Claims,
    /// How many runs are not known to hold, by the limit that they reached, if any.
    undecided: BTreeMap<Option<String>, u64>,
}

/// One run's claims, and the limit that it has reached.
struct Played {
    claims: Claims,
    limit: Option<String>,
}

impl Searched {
    fn add(&mut self, Played { claims, limit }: Played) {
        if claims.is_undecided() {
            *self.undecided.entry(limit).or_default() += 1;
        }
        self.claims.merge(claims);
    }

    /// Reports a search of these seeds that has found no failure. `check` is the one that it was for.
    fn conclude(self, Seeds { from, to }: Seeds, check: Option<&str>) -> Claims {
        let Searched { mut claims, undecided } = self;
        check.into_iter().for_each(|check| claims.ask_only_about(check));
        match claims.conclusion() {
            Conclusion::Holds => eprintln!("no violation with seeds {from}..{to}"),
            _ => eprintln!(
                "unknown: the seeds {from}..{to} neither show a violation nor rule one out"
            ),
        }
        let mut unjudged =
            Vec::from_iter(claims.iter().filter(|it| it.status == ClaimStatus::NotJudged));
        unjudged.sort_by_key(|claim| &claim.name);
        for Claim { name, reason, .. } in unjudged {
            note(&format!("not judged in any run: {name} ({reason})"));
        }
        for (limit, runs) in undecided {
            let why = limit.map_or("left a check undecided".into(), |it| format!("reached {it}"));
            eprintln!(
                "warning: {} {why}, so a violation may have been missed",
                counted(runs, "run")
            );
        }
        for Claim { name, reason, .. } in
            claims.iter().filter(|it| it.status == ClaimStatus::Unknown)
        {
            note(&format!("undecided in some run: {name} ({reason})"));
        }
        claims
    }
}

/// Finds a failure, shrinks it and prints the scenario. Everything else goes to standard error.
pub fn run(arguments: &Arguments) -> Judged {
    let wanted = &arguments.wanted;
    // A protocol's name asks for random scenarios, unless there are bounds for an exhaustive search.
    let is_scenario = |file: &&PathBuf| {
        protocol_names::meant_by(file).is_none() || arguments.bounds.differ_from_defaults()
    };
    let file = wanted.file.as_ref().filter(is_scenario);
    if let (Some(file), None, None) = (file, &wanted.chaos, arguments.seeds) {
        wanted.refuse_flags_of_random_runs()?;
        if arguments.threads.is_some() {
            let why = "only a random search (--seeds or --chaos) uses threads";
            return Err(refuse_flag("--threads", why));
        }
        wanted.refuse_idle_flags()?;
        return exhaust::run(
            file,
            arguments.check.as_deref(),
            !wanted.no_expect,
            &arguments.bounds,
        );
    }
    if arguments.bounds.differ_from_defaults() {
        eprintln!(
            "error: bounds apply only to an exhaustive search: give a file, without --seeds or \
             --chaos."
        );
        return Err(Status::Unreadable);
    }
    if let Some(flag) = arguments.bounds.given_flags().next() {
        return Err(refuse_flag(flag, "it applies only to an exhaustive search"));
    }
    let source = arguments.wanted.source()?;
    let check = arguments.check.as_deref().map(|words| plain_name(words, &source)).transpose()?;
    let scrutiny = match wanted.scrutiny(&source)? {
        Scrutiny::All if check.is_some() => Scrutiny::AllButExpectations,
        scrutiny => scrutiny,
    };
    let (threads, searched) = (threads(arguments.threads), Mutex::<Searched>::default());
    let Some((seed, text, cause)) = find(arguments, &source, scrutiny, threads, &searched) else {
        let searched = searched.into_inner().unwrap_or_default();
        return Ok(searched.conclude(range(arguments), check));
    };
    let claims =
        Claim::new(ClaimKind::Check, format!("Seed {seed} passes"), ClaimStatus::Violated).into();
    let (small, failure) = match cause {
        Cause::Check(check) => {
            eprintln!("seed {seed} fails; shrinking");
            (shrink(&text, Some(&check), threads), format!("“{check}” is violated"))
        }
        Cause::Lines(lines) => {
            eprintln!("seed {seed} fails: {}", lines.join("; "));
            let judged = match parse(&text, DECLARATIONS) {
                Ok(it) if scrutiny != Scrutiny::All => {
                    without_ignored_expectations(&it).to_string()
                }
                _ => text.clone(),
            };
            (shrink_line(&judged, threads), "a line does not hold".to_string())
        }
    };
    let Ok(small) = small else {
        eprintln!("{failure}; no smaller scenario fails in the same way");
        print_link(&text, 0);
        out!("{text}");
        return Ok(claims);
    };
    let drawn = match small.before.drawn {
        0 => String::new(),
        count => format!(" and {}", counted(count as u64, "random action")),
    };
    let (before, after, faults) = (small.before.lines, small.now.lines, small.now.faults);
    eprintln!(
        "“{}” is violated; shrunk from {before} lines{drawn} to {after} lines (faults: {faults})",
        small.check
    );
    print_link(&small.text, small.time_us);
    out!("{}", small.text);
    Ok(claims)
}

/// The plain name of the check that `--check` names. Prints an error if no run could judge it.
fn plain_name(words: &str, source: &Source) -> Result<&'static str, Status> {
    let known = source.declarations();
    let name = known.iter().find_map(|it| Some(it.checks[check_called(it, words)?].plain));
    match (name, left_out(source, words)) {
        (Some(name), None) => return Ok(name),
        (Some(_), Some(why)) => eprintln!("error: “{words}” is {why}"),
        (None, _) => input::complain_of_check(words, &known),
    }
    Err(Status::Unreadable)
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

/// The lowest failing seed, whichever thread finishes first. A scenario's own seed is tried before
/// the others. Adds the runs that do not fail to `searched`.
fn find(
    arguments: &Arguments,
    source: &Source,
    scrutiny: Scrutiny,
    threads: usize,
    searched: &Mutex<Searched>,
) -> Option<(u64, String, Cause)> {
    let cause = |text: &str| match play(text, scrutiny, arguments.check.as_deref()) {
        Ok(played) => {
            searched.lock().ok()?.add(played);
            None
        }
        Err(cause) => Some(cause),
    };
    if let Source::Text(text) = source
        && let Some(cause) = cause(text)
    {
        let own = guests::run(text).map_or_default(|run| run.parsed().seed());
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

/// Plays a run. With `check`, it fails only on that check, even if that is not guaranteed.
fn play(text: &str, scrutiny: Scrutiny, check: Option<&str>) -> Result<Played, Cause> {
    let Ok(report) = judge_among(text, CrossChecks::default(), scrutiny, protocols_for(text))
    else {
        let mut claims = Claims::default();
        claims.doubt("a seed's scenario is invalid");
        return Ok(Played { claims, limit: None });
    };
    let is_clean = !report.has_failed() && report.beyond.is_empty();
    match check {
        Some(check)
            if !is_clean && Shrink::among(text, Some(check), protocols_for(text)).is_ok() =>
        {
            return Err(Cause::Check(check.to_string()));
        }
        None if !report.violations.is_empty() => return Err(Cause::Check(check_of(text, &report))),
        None if !report.broken.is_empty() => return Err(Cause::Lines(report.broken)),
        _ => {}
    }
    let mut claims = report.tally.claims(false, false);
    if report.unknown {
        claims.doubt("a run is undecided");
    }
    // A tally does not list the assertions, which every step examines.
    let assertions =
        input::declaration_of(text).map(|it| it.checks[usize::from(it.assertions())].plain);
    claims.extend(assertions.map(|name| Claim::new(ClaimKind::Check, name, ClaimStatus::Holds)));
    if scrutiny != Scrutiny::Promises {
        claims
            .append(parse(text, DECLARATIONS).map_or_default(|it| skipped_by_sweep(&it, scrutiny)));
    }
    Ok(Played { claims, limit: report.tally.limits().next().map(String::from) })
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
