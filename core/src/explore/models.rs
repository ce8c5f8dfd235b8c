//! Which promises survive which system: random runs of a protocol in each of the systems that a
//! text can name (synchronous, partially synchronous, asynchronous; crash-stop, crash-recovery),
//! with faults as bad as the system lets them be, and what of the declared checks was broken
//! there. At the end a core is made whole and asked for progress. Judges nothing itself.

use super::generate::random_scenario_of;
use super::live::ask_for_progress;
use super::sweep::{Extent, judge_run};
use super::tally::Tally;
use super::trials::{System, Trial, promised_under};
use crate::declare::Declaration;
use crate::draw::Purpose;
use crate::protocols::{DECLARATIONS, profile};
use crate::rng::Rng;
use crate::run::why_unjudged;
use crate::scenario::ast::*;
use crate::scenario::{Diagnostic, parse};
use alloc::collections::BTreeSet;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A system, by the words of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Words {
    /// `synchronous`, `partial` or `asynchronous`.
    pub timing: &'static str,
    /// `crash-stop` or `crash-recovery`.
    pub failures: &'static str,
}

/// All of them, the kindest first.
pub const SYSTEMS: [Words; 6] = [
    Words { timing: "synchronous", failures: "crash-stop" },
    Words { timing: "synchronous", failures: "crash-recovery" },
    Words { timing: "partial", failures: "crash-stop" },
    Words { timing: "partial", failures: "crash-recovery" },
    Words { timing: "asynchronous", failures: "crash-stop" },
    Words { timing: "asynchronous", failures: "crash-recovery" },
];

/// What became of a promise in a system.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Kept {
    /// The system.
    pub system: Words,
    /// Whether it is promised there.
    pub promised: bool,
    /// Runs in which it was broken.
    pub broken: u64,
    /// The first seed that broke it.
    pub seed: Option<u64>,
}

/// A promise of a protocol, and what became of it in each system.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Row {
    /// The check's plain name, or "Progress".
    pub promise: String,
    /// In the order of `SYSTEMS`.
    pub kept: Vec<Kept>,
}

/// The row of liveness: an operation that begins after the faults is answered in time.
pub const PROGRESS: &str = "Progress";

/// Plays these seeds of a protocol in every system. `settings` are `set` lines, the same for all;
/// checks that they leave out have no row.
///
/// # Errors
/// What is wrong with the settings.
pub fn survey(
    protocol: &str,
    settings: &str,
    seeds: core::ops::Range<u64>,
) -> Result<Vec<Row>, Vec<Diagnostic>> {
    survey_with_unknown(protocol, settings, seeds).map(|(rows, _)| rows)
}

/// Like [`survey`], and also counts the runs that reached a limit before they were decided.
///
/// # Errors
/// What is wrong with the settings.
pub fn survey_with_unknown(
    protocol: &str,
    settings: &str,
    seeds: core::ops::Range<u64>,
) -> Result<(Vec<Row>, u64), Vec<Diagnostic>> {
    Survey::of(protocol, settings, seeds).map(|survey| (survey.rows, survey.unknown))
}

/// Everything that a [`survey`] finds.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Survey {
    /// One for each check, and one for progress.
    pub rows: Vec<Row>,
    /// How many runs reached a limit before they were decided.
    pub unknown: u64,
    /// The rows' names and the systems for which no run gave a verdict.
    pub not_judged: Vec<(String, Words)>,
    /// The limits that stopped runs, as [`Tally::limits`] names them.
    pub limits: BTreeSet<String>,
}

impl Survey {
    /// See [`survey`].
    ///
    /// # Errors
    /// What is wrong with the settings.
    pub fn of(
        protocol: &str,
        settings: &str,
        seeds: core::ops::Range<u64>,
    ) -> Result<Survey, Vec<Diagnostic>> {
        match DECLARATIONS.iter().find(|known| known.name == protocol) {
            Some(declared) => play_survey(declared, settings, seeds),
            None => Ok(Survey::default()),
        }
    }
}

fn play_survey(
    declared: &'static Declaration,
    settings: &str,
    seeds: core::ops::Range<u64>,
) -> Result<Survey, Vec<Diagnostic>> {
    let (protocol, mut unknown, mut not_judged) = (declared.name, 0, Vec::new());
    let names = declared.checks.iter().map(|check| check.plain).chain([PROGRESS]);
    let mut rows: Vec<Row> =
        names.map(|name| Row { promise: name.to_string(), kept: Vec::new() }).collect();
    let mut limits = BTreeSet::new();
    for system in SYSTEMS {
        let mut tried: Vec<(u64, Option<u64>)> = alloc::vec![(0, None); rows.len()];
        let mut broke = |row: usize, seed: u64| {
            if let Some((times, first)) = tried.get_mut(row) {
                *times += 1;
                first.get_or_insert(seed);
            }
        };
        let mut tally = Tally::default();
        for seed in seeds.clone() {
            let text = system_text(protocol, settings, seed, system)?;
            let report = judge_run(&text, Extent::default()).unwrap_or_default();
            unknown += u64::from(report.unknown);
            tally.merge(&report.tally);
            // A text that cannot be read shows nothing of any promise.
            let unread = report.digest.is_empty();
            for violation in report.violations.iter().chain(&report.beyond) {
                broke(usize::from(violation.check), seed);
            }
            if unread || !report.broken.is_empty() {
                broke(declared.checks.len(), seed);
            }
        }
        limits.extend(tally.limits().map(ToString::to_string));
        let text = system_text(protocol, settings, seeds.start, system)?;
        let scenario = parse(&text, DECLARATIONS).unwrap_or_default();
        for (place, (row, (broken, seed))) in rows.iter_mut().zip(tried).enumerate() {
            let promised = is_promised_in(&scenario, declared, place, system);
            let unasked = row.promise == PROGRESS && declared.operations.is_empty();
            if !unasked && why_unjudged(&scenario, declared, place).is_none() {
                row.kept.push(Kept { system, promised, broken, seed });
                let is_unjudged = match &*row.promise {
                    PROGRESS => broken == 0 && tally.times("faults", "heal core") == 0,
                    name => tally.never_judged().any(|(check, _)| check == name),
                };
                not_judged.extend(is_unjudged.then(|| (row.promise.clone(), system)));
            }
        }
    }
    // Of what nobody judges nobody knows whether it was kept.
    rows.retain(|row| !row.kept.is_empty());
    Ok(Survey { rows, unknown, not_judged, limits })
}

/// Progress needs a time after which messages arrive (Fischer, Lynch and Paterson 1985): with it,
/// and with as many servers as suffice, every protocol here promises it.
fn is_promised_in(scenario: &Scenario, declared: &Declaration, row: usize, system: Words) -> bool {
    if row == declared.checks.len() {
        return system.timing != "asynchronous";
    }
    promised_under(scenario, declared, row, system.timing, system.failures)
}

/// The random run of a seed in a system: its faults end, and a core is asked for progress.
///
/// # Errors
/// What is wrong with the settings.
pub fn system_text(
    protocol: &str,
    settings: &str,
    seed: u64,
    system: Words,
) -> Result<String, Vec<Diagnostic>> {
    let mut scenario = base(protocol, settings, seed)?;
    let stops = system.failures == "crash-stop";
    // Where time is promised, what a protocol takes for granted of wall clocks is so, too.
    let keeps_time = system.timing == "synchronous" && relies_on_wall_clocks(protocol);
    for statement in &mut scenario.statements {
        match &mut statement.kind {
            // Who stops for good must leave enough of the others.
            Kind::Chaos(chaos) => chaos.keep_majority |= stops,
            Kind::Failures(_) => statement.kind = Kind::Blank,
            Kind::At { action: Action::Step(..) | Action::Slew(..), .. } if keeps_time => {
                statement.kind = Kind::Blank;
            }
            // Somebody must be left to ask.
            Kind::At { action: Action::Crash(who) | Action::Kill(who), .. }
                if stops && names_a_client(who) =>
            {
                statement.kind = Kind::Blank;
            }
            _ => {}
        }
    }
    if stops {
        let kind = Kind::Failures(Failures::CrashStop);
        scenario.statements.push(Statement { kind, comment: None });
    }
    let timing = |bound_us: u64, gst_us: u64| match system.timing {
        "synchronous" => Timing::Synchronous { bound_us },
        "partial" => Timing::Partial { bound_us, gst_us },
        _ => Timing::Asynchronous,
    };
    Ok(ask_for_progress(scenario, timing).to_string())
}

/// Whether a protocol tolerates no wall clock that is set, whatever it is set to itself.
fn relies_on_wall_clocks(protocol: &str) -> bool {
    let declared = DECLARATIONS.iter().find(|known| known.name == protocol);
    let beyond = declared.map_or(&[][..], |known| known.faults.beyond);
    beyond.iter().any(|fault| fault.fault == "step" && fault.given.is_empty())
}

fn names_a_client(who: &Selector) -> bool {
    matches!(who, Selector::Names(names) if names.iter().any(|name| name.prefix == 'c'))
}

/// The `set` lines among these, read as a text of the protocol has them.
fn read_settings(protocol: &str, settings: &str) -> Result<Vec<Statement>, Vec<Diagnostic>> {
    let declared = DECLARATIONS.iter().find(|known| known.name == protocol);
    let nodes = declared.map_or(1, |known| known.nodes.0);
    // The settings come first: what is wrong with them is named by their own lines.
    let text = alloc::format!("{settings}\nprotocol {protocol}\nnodes {nodes}\n");
    let mut said = parse(&text, DECLARATIONS)?.statements;
    said.retain(|statement| matches!(statement.kind, Kind::Set { .. }));
    Ok(said)
}

fn base(protocol: &str, settings: &str, seed: u64) -> Result<Scenario, Vec<Diagnostic>> {
    let set = read_settings(protocol, settings)?;
    let mut dice = Rng::new(seed, Purpose::Generate, 30);
    // Both kinds of random run where both are known: they are bad in different ways.
    if dice.percent(50) || profile(protocol).is_none_or(|it| it.random_runs.is_none()) {
        let system = System::Wild;
        let trial = Trial { protocol, lines: settings, bugs: &[], system, nodes: (2, 5) };
        if let Ok(scenario) = parse(&trial.text(seed), DECLARATIONS) {
            return Ok(scenario);
        }
    }
    let mut scenario = random_scenario_of(protocol, seed, &[]);
    let name = |statement: &Statement| match &statement.kind {
        Kind::Set { name, .. } => Some(name.clone()),
        _ => None,
    };
    // One that is set here is not set twice; reads are as the settings say or the default.
    scenario.statements.retain(|statement| {
        name(statement).is_none_or(|known| {
            known != "reads" && !set.iter().any(|line| name(line).as_ref() == Some(&known))
        })
    });
    scenario.statements.extend(set);
    Ok(scenario)
}
