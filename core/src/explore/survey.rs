//! Surveys which of a protocol's promises hold in which system model. It plays random runs under
//! each combination of timing (synchronous, partially synchronous, asynchronous) and failures
//! (crash-stop, crash-recovery), with the worst faults that the model allows, and counts the
//! violations of each check. Every run ends with a healed core that must make progress.

use super::generate::{System, Trial, random_run};
use super::live::demand_progress_under;
use super::promises::promises_under;
use super::sweep::{CrossChecks, judge_run};
use super::tally::Tally;
use crate::declare::Declaration;
use crate::draw::Purpose;
use crate::language::*;
use crate::language::{Diagnostic, parse};
use crate::protocols::{DECLARATIONS, find};
use crate::rng::Rng;
use crate::run::{Claim, ClaimKind, ClaimStatus, Claims, OnProgress, why_switched_off};
use alloc::collections::BTreeSet;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A system model, named as in a scenario's `timing` and `failures` lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct SystemModel {
    /// `synchronous`, `partial` or `asynchronous`.
    pub timing: &'static str,
    /// `crash-stop` or `crash-recovery`.
    pub failures: &'static str,
}

/// All system models, starting with the strongest assumptions.
pub const SYSTEMS: [SystemModel; 6] = [
    SystemModel { timing: "synchronous", failures: "crash-stop" },
    SystemModel { timing: "synchronous", failures: "crash-recovery" },
    SystemModel { timing: "partial", failures: "crash-stop" },
    SystemModel { timing: "partial", failures: "crash-recovery" },
    SystemModel { timing: "asynchronous", failures: "crash-stop" },
    SystemModel { timing: "asynchronous", failures: "crash-recovery" },
];

/// How one promise fared in one system model.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct PromiseResult {
    /// The system model.
    pub system: SystemModel,
    /// Whether the protocol makes the promise in this model.
    pub promised: bool,
    /// The number of runs that broke it.
    pub broken: u64,
    /// The first seed that broke it.
    pub seed: Option<u64>,
}

/// One promise of a protocol, with its result in each system model.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Row {
    /// The check's plain name, or "Progress".
    pub promise: String,
    /// The results, in the order of [`SYSTEMS`].
    pub kept: Vec<PromiseResult>,
}

/// The name of the row for liveness: an operation that begins after the faults must be answered in
/// time.
pub const PROGRESS: &str = "Progress";

/// Runs these seeds of a protocol in every system model. `settings` are `set` lines that apply to
/// all runs. A check that they disable has no row.
///
/// # Errors
/// The settings are invalid.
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
/// The settings are invalid.
pub fn survey_with_unknown(
    protocol: &str,
    settings: &str,
    seeds: core::ops::Range<u64>,
) -> Result<(Vec<Row>, u64), Vec<Diagnostic>> {
    Survey::of(protocol, settings, seeds, |_, _| {}).map(|survey| (survey.rows, survey.unknown))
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
    pub not_judged: Vec<(String, SystemModel)>,
    /// The limits that stopped runs, as [`Tally::limits`] names them.
    pub limits: BTreeSet<String>,
}

impl Survey {
    /// Runs a [`survey`] and returns all of its findings.
    ///
    /// # Errors
    /// The settings are invalid.
    pub fn of(
        protocol: &str,
        settings: &str,
        seeds: core::ops::Range<u64>,
        on_progress: OnProgress,
    ) -> Result<Survey, Vec<Diagnostic>> {
        match DECLARATIONS.iter().find(|it| it.name == protocol) {
            Some(declared) => play_survey(declared, settings, seeds, on_progress),
            None => Ok(Survey::default()),
        }
    }

    /// A claim for each promise in each system model.
    pub fn claims(&self) -> Claims {
        let mut claims = Claims::default();
        for Row { promise, kept } in &self.rows {
            for PromiseResult { system, promised, broken, .. } in kept {
                let is_this = |it: &(String, SystemModel)| it.0 == *promise && it.1 == *system;
                let status = match broken {
                    1.. if *promised => ClaimStatus::Violated,
                    1.. => ClaimStatus::ViolatedAsExpected,
                    0 if self.not_judged.iter().any(is_this) => ClaimStatus::NotJudged,
                    0 => ClaimStatus::Holds,
                };
                let name = alloc::format!("{promise} ({}, {})", system.timing, system.failures);
                claims.push(Claim::new(ClaimKind::Check, name, status));
            }
        }
        if self.unknown > 0 {
            claims.doubt("a run reached a limit or left a check unknown");
        }
        claims
    }
}

fn play_survey(
    declared: &'static Declaration,
    settings: &str,
    seeds: core::ops::Range<u64>,
    on_progress: OnProgress,
) -> Result<Survey, Vec<Diagnostic>> {
    let (protocol, mut unknown, mut not_judged) = (declared.name, 0, Vec::new());
    let names = declared.checks.iter().map(|check| check.plain).chain([PROGRESS]);
    let mut rows: Vec<Row> =
        names.map(|name| Row { promise: name.to_string(), kept: Vec::new() }).collect();
    let (mut limits, mut played) = (BTreeSet::new(), 0);
    let runs = seeds.end.saturating_sub(seeds.start).saturating_mul(SYSTEMS.len() as u64);
    for system in SYSTEMS {
        let mut failures: Vec<(u64, Option<u64>)> = alloc::vec![(0, None); rows.len()];
        let mut count_failure = |row: usize, seed: u64| {
            if let Some((times, first)) = failures.get_mut(row) {
                *times += 1;
                first.get_or_insert(seed);
            }
        };
        let mut tally = Tally::default();
        for seed in seeds.clone() {
            let text = system_text(protocol, settings, seed, system)?;
            let report = judge_run(&text, CrossChecks::default()).unwrap_or_default();
            played += 1;
            on_progress(played, runs);
            unknown += u64::from(report.unknown);
            tally.merge(&report.tally);
            // A scenario that does not parse says nothing about any check. It counts against
            // progress.
            let is_unparsed = report.digest.is_empty();
            for violation in report.violations.iter().chain(&report.beyond) {
                count_failure(usize::from(violation.check), seed);
            }
            if is_unparsed || !report.broken.is_empty() {
                count_failure(declared.checks.len(), seed);
            }
        }
        limits.extend(tally.limits().map(ToString::to_string));
        let text = system_text(protocol, settings, seeds.start, system)?;
        let scenario = parse(&text, DECLARATIONS).unwrap_or_default();
        for (index, (row, (broken, seed))) in rows.iter_mut().zip(failures).enumerate() {
            let promised = is_promised_in(&scenario, declared, index, system);
            let has_no_requests = row.promise == PROGRESS && declared.operations.is_empty();
            if !has_no_requests && why_switched_off(&scenario, declared, index).is_none() {
                row.kept.push(PromiseResult { system, promised, broken, seed });
                let is_unjudged = match &*row.promise {
                    PROGRESS => broken == 0 && tally.times("faults", "heal core") == 0,
                    name => tally.never_judged().any(|(check, _)| check == name),
                };
                not_judged.extend(is_unjudged.then(|| (row.promise.clone(), system)));
            }
        }
    }
    // Drop the checks that apply in no system model.
    rows.retain(|row| !row.kept.is_empty());
    Ok(Survey { rows, unknown, not_judged, limits })
}

/// Progress needs a time after which messages arrive within a bound (Fischer, Lynch and Paterson
/// 1985). Given that and enough working servers, every protocol here promises it.
fn is_promised_in(
    scenario: &Scenario,
    declared: &Declaration,
    row: usize,
    system: SystemModel,
) -> bool {
    if row == declared.checks.len() {
        return system.timing != "asynchronous";
    }
    promises_under(scenario, declared, row, system.timing, system.failures)
}

/// The scenario that a survey runs for this seed and system model, as text. Its faults stop, and
/// then a healed core must make progress.
///
/// # Errors
/// The settings are invalid.
pub fn system_text(
    protocol: &str,
    settings: &str,
    seed: u64,
    system: SystemModel,
) -> Result<String, Vec<Diagnostic>> {
    let mut scenario = base_scenario(protocol, settings, seed)?;
    let declared = DECLARATIONS.iter().find(|it| it.name == protocol);
    let clients = declared.map_or_default(|it| scenario.client_names(it));
    let is_crash_stop = system.failures == "crash-stop";
    // A synchronous system also meets the protocol's assumptions about wall clocks.
    let needs_steady_clocks = system.timing == "synchronous" && relies_on_wall_clocks(protocol);
    for statement in &mut scenario.statements {
        match &mut statement.kind {
            // Crashed nodes never come back, so a majority must survive.
            Kind::Chaos(chaos) => chaos.keep_majority |= is_crash_stop,
            Kind::Failures(_) => statement.kind = Kind::Blank,
            Kind::At { action: Action::Step(..) | Action::Slew(..), .. } if needs_steady_clocks => {
                statement.kind = Kind::Blank;
            }
            // A client must survive to make requests.
            Kind::At { action: Action::Crash(selector) | Action::Kill(selector), .. }
                if is_crash_stop && names_a_client(selector, &clients) =>
            {
                statement.kind = Kind::Blank;
            }
            _ => {}
        }
    }
    if is_crash_stop {
        let kind = Kind::Failures(Failures::CrashStop);
        scenario.statements.push(Statement::new(kind));
    }
    let timing = |bound_us: u64, gst_us: u64| match system.timing {
        "synchronous" => Timing::Synchronous { bound_us },
        "partial" => Timing::Partial { bound_us, gst_us },
        _ => Timing::Asynchronous,
    };
    Ok(demand_progress_under(scenario, timing).to_string())
}

/// Whether the protocol tolerates a step of the wall clock under none of its settings.
fn relies_on_wall_clocks(protocol: &str) -> bool {
    let declared = DECLARATIONS.iter().find(|it| it.name == protocol);
    let untolerated = declared.map_or(&[][..], |it| it.faults.beyond);
    untolerated.iter().any(|fault| fault.fault == "step" && fault.given.is_empty())
}

fn names_a_client(selector: &Selector, clients: &[NodeName]) -> bool {
    matches!(selector, Selector::Names(names) if names.iter().any(|name| clients.contains(name)))
}

/// Parses `settings` for this protocol and returns its `set` lines.
fn parse_settings(protocol: &str, settings: &str) -> Result<Vec<Statement>, Vec<Diagnostic>> {
    let declared = DECLARATIONS.iter().find(|it| it.name == protocol);
    let nodes = declared.map_or(1, |it| it.nodes.0);
    let cluster = match declared.is_some_and(|it| it.runs_designs()) {
        true => "part users users\npart app service\nrequest users read -> app".to_string(),
        false => alloc::format!("nodes {nodes}"),
    };
    // The settings come first, so that errors have the right line numbers.
    let text = alloc::format!("{settings}\nprotocol {protocol}\n{cluster}\n");
    let mut statements = parse(&text, DECLARATIONS)?.statements;
    statements.retain(|statement| matches!(statement.kind, Kind::Set { .. }));
    Ok(statements)
}

/// A random scenario with these settings, before it is fitted to a system model.
fn base_scenario(protocol: &str, settings: &str, seed: u64) -> Result<Scenario, Vec<Diagnostic>> {
    let given = parse_settings(protocol, settings)?;
    let mut rng = Rng::new(seed, Purpose::Generate, 30);
    // Use both generators if the protocol has hints, because they stress it in different ways.
    if rng.percent(50) || find(protocol).is_none_or(|it| it.random_runs.is_none()) {
        let system = System::Wild;
        let trial = Trial { protocol, lines: settings, bugs: &[], system, nodes: (2, 5) };
        if let Ok(scenario) = parse(&trial.text(seed), DECLARATIONS) {
            return Ok(scenario);
        }
    }
    let mut scenario = random_run(protocol, seed, &[]);
    let name = |statement: &Statement| match &statement.kind {
        Kind::Set { node, name, .. } => Some((*node, name.clone())),
        _ => None,
    };
    // The settings replace any drawn values. `reads` is never drawn: it comes from the settings or
    // has its default.
    scenario.statements.retain(|statement| {
        name(statement).is_none_or(|parameter| {
            parameter != (None, "reads".into())
                && !given.iter().any(|line| name(line).as_ref() == Some(&parameter))
        })
    });
    scenario.statements.extend(given);
    Ok(scenario)
}
