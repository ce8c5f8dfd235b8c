//! Shrinks a failing scenario to a small one that fails in the same way.
//!
//! The shrinker has an ask-and-tell interface: it hands out candidates, and the caller runs them
//! and reports the results. So threads, web workers or a page's time slices can drive it, and the
//! result is the same. It is deterministic, and stops after a fixed number of candidates.
//!
//! It begins with large cuts, such as a `chaos` line, a node or a stretch of time. It then writes
//! out the remaining random faults, removes lines one by one, and rounds the times. The result
//! depends on the order of removal, so a large one is tried again in other orders. A candidate is
//! rejected if it first violates a check that the original run did not.

mod passes;
mod reductions;
mod reproduce;

pub use reductions::Reductions;
pub use reproduce::Hit;

use super::check_counts::{self, is_about_a_check};
use super::promises::promises;
use crate::declare::CheckKind;
use crate::language::*;
use crate::language::{Diagnostic, check_called, check_words, expand, parse};
use crate::protocols::{PROTOCOLS, Registered};
use crate::run::{Claim, ClaimKind, ClaimStatus, Claims, PLAY_US, Played, read, world_of};
use crate::world::World;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use passes::{ATTEMPTS_MAX, Best, Cursor, PHASES, Pass, fault_lines, next_candidate, with_seed};
use reproduce::{Failure, Limit, Subject, first_failed_line, reproduce};

/// The shrinker stops after this many proposals have been run.
const PROPOSALS_MAX: u64 = 20_000;
/// A result with more fault lines than this explains little, so the shrinker tries again.
const FAULT_LINES_MAX: usize = 12;

/// Why a scenario cannot be shrunk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShrinkError {
    /// The scenario is invalid.
    Wrong(Vec<Diagnostic>),
    /// No check has this name.
    NoCheck,
    /// Its run does not violate the check.
    Holds,
}

/// A shrinker for one failing scenario. Call [`step`](Shrink::step) until it returns false, or use
/// [`ask`](Shrink::ask) and [`tell`](Shrink::tell) to run proposals in parallel.
/// [`text`](Shrink::text) gives the result.
#[derive(Clone)]
pub struct Shrink {
    protocol: Registered,
    failure: Failure,
    allowed: Reductions,
    original: Best,
    /// The smallest failing scenario of this attempt.
    best: Best,
    /// The result of the earlier attempts that has the fewest faults.
    earlier: Option<Best>,
    before: Size,
    cursor: Cursor,
    /// Whether a proposal was accepted in this round of the phase. If so, the phase is repeated.
    changed: bool,
    is_finished: bool,
    played: u64,
    steps: u64,
}

/// The size of a failing scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Size {
    /// The number of lines that are not blank.
    pub lines: usize,
    /// The number of actions that a `chaos` line draws.
    pub drawn: usize,
    /// The number of faults, whether they have lines of their own or are drawn before the violation.
    pub faults: usize,
    /// The number of steps up to the violation.
    pub steps: u64,
}

impl Size {
    fn of(best: &Best, protocol: &Registered) -> Size {
        let has_content = |statement: &&Statement| statement.kind != Kind::Blank;
        let lines = best.scenario.statements.iter().filter(has_content).count();
        let (mut drawn, mut faults) = (0, fault_lines(&best.scenario));
        if best.scenario.chaos().is_some() {
            let mut actions = expand(&best.scenario, protocol.declaration);
            drawn = actions.len();
            actions.retain(|(time_us, _)| *time_us <= best.hit.time_us);
            faults = faults - 1 + actions.iter().filter(|(_, it)| it.fault().is_some()).count();
        }
        Size { lines, drawn, faults, steps: best.hit.steps }
    }
}

/// How far shrinking has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Progress {
    /// The size of the original scenario.
    pub before: Size,
    /// The size of the smallest failing scenario so far.
    pub now: Size,
    /// The number of proposals that have been run.
    pub played: u64,
    /// The total number of steps in those runs.
    pub steps: u64,
    /// Whether shrinking has finished, because no proposal helps or the budget is spent.
    pub over: bool,
}

/// A candidate to replace the smallest failing scenario so far.
#[derive(Clone)]
pub struct Proposal {
    scenario: Scenario,
    cursor: Cursor,
    limit: Limit,
    failure: Failure,
    protocol: Registered,
}

impl Proposal {
    /// The candidate scenario, for callers that require more of it than the same violation.
    pub fn candidate(&self) -> &Scenario {
        &self.scenario
    }

    /// How long the candidate is worth running, in virtual µs.
    pub fn until_us(&self) -> u64 {
        self.limit.time_us
    }

    /// Runs the candidate. Returns where it reproduces the failure, if it does, and the number of
    /// steps taken.
    pub fn play(&self) -> (Option<Hit>, u64) {
        let is_valid = || parse(&self.scenario.to_string(), &[self.protocol.declaration]).is_ok();
        // A design that has lost a line may be unfit to run at all.
        if self.protocol.declaration.runs_designs() && !is_valid() {
            return (None, 0);
        }
        let (hit, steps) = reproduce(&self.scenario, &self.protocol, &self.failure, self.limit);
        // Accept only a scenario that still parses when it is printed.
        (hit.filter(|_| is_valid()), steps)
    }
}

impl Shrink {
    /// Starts to shrink a scenario that violates `check`, given by its plain or formal name. The
    /// default is the first promised check that the run violates, or else the first violated check.
    ///
    /// # Errors
    /// The scenario is invalid, the check is unknown, or the run does not violate it.
    pub fn new(text: &str, check: Option<&str>) -> Result<Shrink, ShrinkError> {
        Shrink::among(text, check, PROTOCOLS)
    }

    /// Like [`Shrink::new`], but looks up the scenario's protocol in `protocols`, which may come
    /// from any crate.
    ///
    /// # Errors
    /// The same as for [`Shrink::new`].
    pub fn among(
        text: &str,
        check: Option<&str>,
        protocols: &[Registered],
    ) -> Result<Shrink, ShrinkError> {
        let (scenario, protocol) = read(text, protocols).map_err(ShrinkError::Wrong)?;
        let wanted = match check {
            Some(name) => {
                Some(check_called(protocol.declaration, name).ok_or(ShrinkError::NoCheck)?)
            }
            None => None,
        };
        let before = scenario;
        let scenario = without_annotations(&before, |_| false);
        let promised = |check: u8| promises(&scenario, protocol.declaration, usize::from(check));
        let world = play_until(&scenario, &protocol, |world| match wanted {
            Some(check) => violates(world, check as u8),
            None => world.violations().iter().any(|violation| promised(violation.check)),
        });
        let violations = world.violations();
        let first = violations.iter().find(|violation| promised(violation.check));
        let check = match (wanted, first.or(violations.first())) {
            (Some(check), _) => check as u8,
            (None, first) => first.ok_or(ShrinkError::Holds)?.check,
        };
        if !violates(&world, check) {
            return Err(ShrinkError::Holds);
        }
        let also_violated = violations.iter().map(|v| v.check).filter(|&other| other != check);
        let hit = Hit { time_us: world.kernel.now_us, steps: world.kernel.steps };
        let of = Subject::Check { check, is_promised: promised(check) };
        let failure = Failure { of, also_violated: also_violated.collect() };
        Ok(Shrink::start(protocol, failure, Reductions::ALL, before, Best { scenario, hit }))
    }

    /// Starts to shrink a scenario in which an `expect`, `always` or `never` line fails. The result
    /// keeps the first such line, and differs from the original [only in its faults](Reductions::FAULTS).
    ///
    /// # Errors
    /// The scenario is invalid, or no such line fails.
    pub fn of_line(text: &str, protocols: &[Registered]) -> Result<Shrink, ShrinkError> {
        let (before, protocol) = read(text, protocols).map_err(ShrinkError::Wrong)?;
        let limit = Limit { time_us: u64::MAX, steps: super::STEPS_MAX, to_end: false };
        let (world, failed) = first_failed_line(&before, &protocol, limit);
        let (number, hit) = failed.ok_or(ShrinkError::Holds)?;
        let line = before.statements[number as usize - 1].kind.clone();
        let scenario = without_annotations(&before, |kind| *kind == line);
        let also_violated = world.violations().iter().map(|violation| violation.check).collect();
        let failure = Failure { of: Subject::Line(line.into()), also_violated };
        Ok(Shrink::start(protocol, failure, Reductions::FAULTS, before, Best { scenario, hit }))
    }

    /// Starts to shrink a scenario whose failure only the caller can see, and which it has seen at
    /// `hit`. The caller runs each [candidate](Proposal::candidate) itself. Candidates keep those
    /// expectations for which `keeps` is true.
    ///
    /// # Errors
    /// The scenario is invalid.
    pub fn judged_by_caller(
        text: &str,
        hit: Hit,
        allowed: Reductions,
        keeps: impl Fn(&Kind) -> bool,
        protocols: &[Registered],
    ) -> Result<Shrink, ShrinkError> {
        let (before, protocol) = read(text, protocols).map_err(ShrinkError::Wrong)?;
        let scenario = without_annotations(&before, keeps);
        let failure = Failure { of: Subject::External, also_violated: Vec::new() };
        Ok(Shrink::start(protocol, failure, allowed, before, Best { scenario, hit }))
    }

    fn start(
        protocol: Registered,
        failure: Failure,
        allowed: Reductions,
        before: Scenario,
        original: Best,
    ) -> Shrink {
        let before = Size::of(&Best { scenario: before, hit: original.hit }, &protocol);
        Shrink {
            protocol,
            failure,
            allowed,
            best: original.clone(),
            original,
            earlier: None,
            before,
            cursor: Cursor::default(),
            changed: false,
            is_finished: false,
            played: 0,
            steps: 0,
        }
    }

    /// From now on, proposes only to remove the lines after the failure and the repairs that have no
    /// fault. That takes only a few runs, so it is worth doing even when time has run out.
    pub fn tidy(&mut self) {
        (self.best, self.earlier) = (self.smallest().clone(), None);
        (self.cursor, self.changed, self.is_finished) = (Cursor::of_tidying(), false, false);
    }

    /// The plain name of the violated check. It is empty if the failure is not a check's.
    pub fn check(&self) -> &'static str {
        let checks = self.protocol.declaration.checks;
        self.failure.check().map_or_default(|check| checks[usize::from(check)].plain)
    }

    /// The line that fails, if the shrinker was made by [`of_line`](Shrink::of_line).
    pub fn line(&self) -> Option<&Kind> {
        match &self.failure.of {
            Subject::Line(line) => Some(line),
            _ => None,
        }
    }

    /// The virtual time of the violation in the smallest scenario so far.
    pub fn time_us(&self) -> u64 {
        self.smallest().hit.time_us
    }

    fn smallest(&self) -> &Best {
        let faults = fault_lines(&self.best.scenario);
        let earlier = self.earlier.as_ref().filter(|it| fault_lines(&it.scenario) <= faults);
        earlier.unwrap_or(&self.best)
    }

    /// The next proposals, up to `count_max`. Each assumes that the earlier ones are rejected, so
    /// they can be run in any order or in parallel. The list is empty at the end of a round, and
    /// when shrinking has finished.
    pub fn ask(&self, count_max: usize) -> Vec<Proposal> {
        let mut proposals = Vec::new();
        let mut cursor = self.cursor;
        while !self.is_finished && proposals.len() < count_max {
            let Some((at, scenario)) =
                next_candidate(&self.best, &self.protocol, self.allowed, cursor)
            else {
                break;
            };
            proposals.push(Proposal {
                limit: self.limit(at),
                scenario,
                cursor: at,
                failure: self.failure.clone(),
                protocol: self.protocol,
            });
            cursor = at.skipped();
        }
        proposals
    }

    /// A proposal runs somewhat longer than the smallest scenario so far needed to fail.
    fn limit(&self, cursor: Cursor) -> Limit {
        let hit = self.best.hit;
        let pass = cursor.pass();
        let time_us = hit.time_us + hit.time_us / 4 + 1_000;
        let ends_soon = self.best.scenario.end_us().is_some_and(|end_us| end_us <= time_us);
        let to_end = ends_soon || pass == Some(Pass::End);
        Limit { time_us, steps: 4 * hit.steps + 10_000, to_end }
    }

    /// Reports the results of the proposals from [`Shrink::ask`], in the same order. The first that
    /// reproduces the failure is accepted, and later ones are ignored. An empty list must be
    /// reported too, because it ends the round.
    pub fn tell(&mut self, proposals: Vec<Proposal>, results: &[(Option<Hit>, u64)]) {
        if proposals.is_empty() {
            return self.end_round();
        }
        for (proposal, &(hit, steps)) in proposals.into_iter().zip(results) {
            self.played += 1;
            self.steps += steps;
            let Some(hit) = hit else {
                self.cursor = proposal.cursor.skipped();
                continue;
            };
            self.best = Best { scenario: proposal.scenario, hit };
            self.cursor = proposal.cursor;
            self.changed = true;
            break;
        }
        self.is_finished |= self.played >= PROPOSALS_MAX;
    }

    /// Repeats the phase if it has helped. Otherwise starts the next phase or the next attempt.
    fn end_round(&mut self) {
        let Cursor { attempt, phase, is_tidying, .. } = self.cursor;
        if is_tidying {
            self.is_finished |= !core::mem::take(&mut self.changed);
            self.cursor = Cursor::of_tidying();
            return;
        }
        let phase = phase + usize::from(!core::mem::take(&mut self.changed));
        self.cursor = Cursor::of_phase(attempt, phase);
        if phase < PHASES.len() || self.is_finished {
            return;
        }
        // Users' programs are too slow to be shrunk several times.
        self.is_finished = fault_lines(&self.smallest().scenario) <= FAULT_LINES_MAX
            || attempt + 1 == ATTEMPTS_MAX
            || self.protocol.declaration.has_guests();
        if !self.is_finished {
            self.earlier = Some(self.smallest().clone());
            self.best = self.original.clone();
            self.cursor = Cursor::of_phase(attempt + 1, 0);
        }
    }

    /// Runs one proposal. Returns false when shrinking has finished.
    pub fn step(&mut self) -> bool {
        let proposals = self.ask(1);
        let results: Vec<_> = proposals.iter().map(Proposal::play).collect();
        self.tell(proposals, &results);
        !self.is_finished
    }

    /// Whether it has reached a scenario that no proposal improves, and has started again from the
    /// original in the hope of a smaller one.
    pub fn has_started_again(&self) -> bool {
        self.earlier.is_some()
    }

    /// The sizes and the work done so far.
    pub fn progress(&self) -> Progress {
        Progress {
            before: self.before,
            now: Size::of(self.smallest(), &self.protocol),
            played: self.played,
            steps: self.steps,
            over: self.is_finished,
        }
    }

    /// The smallest failing scenario so far, as text. It has an `expect violated` line for each
    /// violated check, so it passes when it is run, unless it is a line that fails.
    pub fn text(&self) -> String {
        let mut scenario = self.smallest().scenario.clone();
        let world = play_until(&scenario, &self.protocol, |_| false);
        let checks = self.protocol.declaration.checks;
        // List every check that is violated by the end, starting with the one being shrunk.
        let mut violated: Vec<u8> = world.violations().iter().map(|v| v.check).collect();
        violated.order_by_key(|&check| Some(check) != self.failure.check());
        let words = |check: u8| check_words(checks[usize::from(check)].plain);
        // These lines replace a design's promises of the same checks.
        scenario
            .statements
            .retain(|it| violated.iter().all(|&check| it.kind.check_name() != Some(&words(check))));
        let end = scenario.statements.iter().position(|s| matches!(s.kind, Kind::End(_)));
        let at = end.unwrap_or(scenario.statements.len());
        for check in violated.into_iter().rev() {
            let kind = Kind::Expect(Expectation::Violated(words(check), None));
            scenario.statements.insert(at, Statement::new(kind));
        }
        scenario.to_string()
    }
}

/// Keeps only what affects the run, dropping captions, comments and expectations. A design keeps
/// its promises, and `keeps` can keep other expectations.
fn without_annotations(scenario: &Scenario, keeps: impl Fn(&Kind) -> bool) -> Scenario {
    let affects_run = |statement: &&Statement| match &statement.kind {
        Kind::Blank | Kind::Goal(_) => false,
        kind @ (Kind::Expect(_) | Kind::Always(_) | Kind::Never(_)) => keeps(kind),
        Kind::At { action, .. } | Kind::When { then: action, .. } => {
            !matches!(action, Action::Say(..))
        }
        _ => true,
    };
    let kept = scenario.statements.iter().filter(affects_run);
    let bare = kept.map(|statement| Statement::new(statement.kind.clone()));
    let bare = Scenario::new(bare.chain(scenario.promise_lines()).collect());
    // Without an `end`, removing a late line or writing out the faults would change the length.
    let length_us = scenario.length_us();
    if length_us != PLAY_US || bare.chaos().is_some() { bare.with_end(length_us) } else { bare }
}

/// What a search for a violated check has judged in the run with this seed. It stops at the first
/// violation, even if the scenario expects that, and it judges none of the scenario's lines.
pub fn claims_with_seed(scenario: &Scenario, protocol: &Registered, seed: u64) -> Claims {
    let scenario = with_seed(scenario, seed);
    let world = play_until(&scenario, protocol, |world| !world.violations().is_empty());
    let checks = check_counts::of_run(&scenario, &world);
    let mut claims = Claims::default();
    for (name, counts) in checks {
        let claim = counts.claim(name);
        claims.push(if counts.unknown > 0 {
            Claim { status: ClaimStatus::Unknown, ..claim }
        } else {
            claim
        });
    }
    let checks = protocol.declaration.checks;
    let assertions = checks.iter().filter(|check| check.kind() == CheckKind::Assertions);
    claims.extend(assertions.map(|it| Claim::new(ClaimKind::Check, it.plain, ClaimStatus::Holds)));
    for violation in world.violations() {
        let name = checks[usize::from(violation.check)].plain;
        claims.merge(Claim::new(ClaimKind::Check, name, ClaimStatus::Violated).into());
    }
    if world.kernel.steps >= super::STEPS_MAX || world.is_overloaded() {
        claims.doubt("a run reached a limit");
    }
    let played = Played { scenario: &scenario, world: &world };
    for why in scenario.lines().filter_map(|(line, kind)| played.mistake(line, kind)) {
        claims.doubt(why);
    }
    claims.skip_lines(&scenario, "the search judges only checks", |line| !is_about_a_check(line));
    claims
}

fn violates(world: &World, check: u8) -> bool {
    world.violations().iter().any(|violation| violation.check == check)
}

/// Runs a scenario until `is_done` holds, the scenario ends or a limit is reached.
fn play_until(
    scenario: &Scenario,
    protocol: &Registered,
    is_done: impl Fn(&World) -> bool,
) -> World {
    let mut world = world_of(scenario, protocol);
    world.play_until(scenario.length_us(), |it| it.kernel.steps >= super::STEPS_MAX || is_done(it));
    world
}
