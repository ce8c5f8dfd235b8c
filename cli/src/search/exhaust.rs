//! `explore FILE`: model-checks every interleaving of a scenario, within bounds. The library
//! defines the steps and states; this module has the flags and the output.

use crate::shared::errors;
use crate::shared::input;
use crate::shared::output::{out, print_json_line};
use crate::shared::status::{Judged, Status};
use happens_before::explore::exhaust::{
    Bounds, Count, Outcome, Search, SearchError, Unsupported, begin, claims_of, counterexample_text,
};
use happens_before::language::parse;
use happens_before::protocols::DECLARATIONS;
use happens_before::run::{Claims, Conclusion};
use serde::Serialize;
use std::path::Path;

/// Progress is printed each time this many states have been examined.
const TELL_EVERY: u64 = 100_000;

/// Bounds of an exhaustive search. A step that would pass one is not taken.
#[derive(clap::Args)]
#[command(next_help_heading = "Exhaustive search")]
pub struct Limits {
    /// Play the scenario up to this time, such as 900ms, and explore from there. From then on all
    /// links work, clocks are stopped and the scenario's clients do not run.
    #[arg(long, value_name = "TIME")]
    from: Option<String>,
    /// Maximum terms (ballots, epochs) above the highest one at the start [default: 2]
    #[arg(long, value_name = "NUMBER")]
    terms: Option<u64>,
    /// Maximum client requests, which become log entries [default: 1]
    #[arg(long, value_name = "NUMBER")]
    requests: Option<u8>,
    /// Maximum retries of requests that have already arrived [default: 0]
    #[arg(long, value_name = "NUMBER")]
    retries: Option<u8>,
    /// Maximum election timeouts [default: 2]
    #[arg(long, value_name = "NUMBER")]
    campaigns: Option<u8>,
    /// Maximum firings of other server timers, such as heartbeats [default: 0]
    #[arg(long, value_name = "NUMBER")]
    beats: Option<u8>,
    /// Maximum crashes (power cuts) [default: 0]
    #[arg(long, value_name = "NUMBER")]
    crashes: Option<u8>,
    /// Maximum duplicated messages [default: 0]
    #[arg(long, value_name = "NUMBER")]
    duplicates: Option<u8>,
    /// Make each disk sync a separate step, so that a crash can come before it
    #[arg(long)]
    split_sync: bool,
    /// Maximum steps from the start [default: no limit]
    #[arg(long, value_name = "NUMBER")]
    depth: Option<u32>,
    /// Stop the search after this many states [default: 20000000]
    #[arg(long, value_name = "NUMBER")]
    states: Option<u64>,
    /// Turn off symmetry reduction, which merges states that differ only in server names
    #[arg(long)]
    no_symmetry: bool,
    /// Keep messages in flight even when they can no longer have any effect
    #[arg(long)]
    keep_inert: bool,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// The result, for scripts.
#[derive(Serialize)]
struct Report {
    verdict: &'static str,
    states: u64,
    /// The number of states without symmetry reduction.
    unreduced: u64,
    steps: u64,
    depth: u32,
    waiting: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    check: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    statement: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    way: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
}

impl Limits {
    /// Whether the command line asks for another search than the default one.
    pub fn differ_from_defaults(&self) -> bool {
        self.from.is_some() || self.bounds() != Bounds::default()
    }

    /// The flags on the command line that can be given without changing the default search.
    pub fn given_flags(&self) -> impl Iterator<Item = &'static str> {
        let flags = [
            ("--terms", self.terms.is_some()),
            ("--requests", self.requests.is_some()),
            ("--retries", self.retries.is_some()),
            ("--campaigns", self.campaigns.is_some()),
            ("--beats", self.beats.is_some()),
            ("--crashes", self.crashes.is_some()),
            ("--duplicates", self.duplicates.is_some()),
            ("--depth", self.depth.is_some()),
            ("--states", self.states.is_some()),
            ("--json", self.json),
        ];
        flags.into_iter().filter_map(|(flag, is_given)| is_given.then_some(flag))
    }

    fn bounds(&self) -> Bounds {
        let usual = Bounds::default();
        Bounds {
            epochs: self.terms.unwrap_or(usual.epochs),
            requests: self.requests.unwrap_or(usual.requests),
            retries: self.retries.unwrap_or(usual.retries),
            campaigns: self.campaigns.unwrap_or(usual.campaigns),
            beats: self.beats.unwrap_or(usual.beats),
            crashes: self.crashes.unwrap_or(usual.crashes),
            duplicates: self.duplicates.unwrap_or(usual.duplicates),
            split_sync: self.split_sync,
            depth: self.depth.unwrap_or(usual.depth),
            states: self.states.unwrap_or(usual.states),
            symmetry: !self.no_symmetry,
            drop_inert: !self.keep_inert,
        }
    }

    /// The value of `--from`, parsed with the scenario language's syntax for times.
    fn start_us(&self) -> Option<u64> {
        let Some(time) = &self.from else { return Some(0) };
        let protocol = DECLARATIONS.first()?.name;
        parse(&format!("protocol {protocol}\nend {time}\n"), DECLARATIONS).ok()?.end_us()
    }
}

/// Runs the search and prints its result.
pub fn run(file: &Path, check: Option<&str>, expects: bool, limits: &Limits) -> Judged {
    let text = input::read_playable(file)?;
    let why = "an exhaustive search cannot copy a running program. Add --seeds 0..1000.";
    crate::shared::guests::refuse(&text, file, why)?;
    let Some(from_us) = limits.start_us() else {
        eprintln!("error: --from needs a time, such as 900ms or 1.5s.");
        return Err(Status::Unreadable);
    };
    let mut search = begin(&text, from_us, &limits.bounds(), check)
        .map_err(|why| refuse(&why, &text, file, check.unwrap_or_default()))?;
    let most = limits.bounds().states;
    crate::shared::progress::begin("Trying every order of events");
    search.advance(TELL_EVERY);
    if *search.outcome() == Outcome::Searching {
        eprintln!(
            "This search tries every order of events, and stops after {most} states (--states). It \
             keeps them all in memory. To try random runs instead, add --seeds 0..1000."
        );
    }
    while *search.outcome() == Outcome::Searching {
        let Count { states, waiting, depth, .. } = search.count();
        eprintln!("{states} of at most {most} states, {waiting} queued, depth {depth}");
        search.advance(TELL_EVERY);
    }
    let small = match search.outcome() {
        Outcome::Violated(way) => counterexample_text(&text, from_us, way),
        _ => None,
    };
    let read = parse(&text, DECLARATIONS).ok().zip(input::declaration_of(&text));
    let (scenario, declaration) = read.ok_or(Status::Unreadable)?;
    let claims = claims_of(search.as_ref(), &scenario, declaration, check, expects);
    tell(search.as_ref(), &claims, &text, small, limits.json);
    Ok(claims)
}

fn refuse(why: &SearchError, text: &str, file: &Path, check: &str) -> Status {
    match why {
        SearchError::Unreadable(wrong) => {
            errors::complain(wrong, text, &file.display().to_string());
        }
        SearchError::NoCheck => {
            input::complain_of_check(check, input::declaration_of(text).as_slice());
        }
        SearchError::Unfit(Unsupported(why)) => eprintln!("error: {why}"),
    }
    Status::Unreadable
}

fn tell(search: &dyn Search, claims: &Claims, text: &str, small: Option<String>, json: bool) {
    let count = search.count();
    let verdict = match claims.conclusion() {
        Conclusion::Holds => "clean",
        Conclusion::Violated => "violated",
        _ if *search.outcome() == Outcome::Clean => "unknown",
        _ => "cut off",
    };
    let way = match search.outcome() {
        Outcome::Violated(way) => Some(way),
        _ => None,
    };
    let declared = input::declaration_of(text);
    let check = way.and_then(|way| Some(declared?.checks[usize::from(way.check)].plain));
    if json {
        let report = Report {
            verdict,
            states: count.states,
            unreduced: count.unreduced,
            steps: count.steps,
            depth: count.depth,
            waiting: count.waiting,
            check,
            statement: way.map(|way| way.statement.clone()),
            way: way.map_or_default(|way| way.steps.clone()),
            text: small,
        };
        return print_json_line(&report);
    }
    let numbers = format!(
        "{} states ({} without symmetry reduction), {} steps, depth {}",
        count.states, count.unreduced, count.steps, count.depth
    );
    match way {
        None if claims.conclusion() == Conclusion::Holds => {
            eprintln!("clean: no state within the bounds violates a check\n{numbers}")
        }
        Some(way) => {
            eprintln!("“{}” is violated: {}\n{numbers}", check.unwrap_or(""), way.statement);
            for (place, step) in way.steps.iter().enumerate() {
                eprintln!("{:3}. {step}", place + 1);
            }
            match small {
                Some(text) => out!("{text}"),
                None => eprintln!("these steps cannot be written as a scenario"),
            }
        }
        None if *search.outcome() == Outcome::Clean => eprintln!(
            "unknown: no state within the bounds violates a check, but this search cannot judge all \
             that you asked. To play every line, add --seeds 0..1000. To leave lines out, add \
             --no-expect or --check.\n{numbers}"
        ),
        None => eprintln!("CUT OFF: {} states remain unexplored\n{numbers}", count.waiting),
    }
}
