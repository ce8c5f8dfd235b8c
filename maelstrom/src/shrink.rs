//! Shrinks a failing test of a user's program.
//!
//! It adds three things to the simulator's shrinker: it shortens the workload, it has a small budget
//! because programs are slow, and it rejects candidates that a correct program could fail too.

use crate::declare::check;
use crate::{DECLARATION, DECLARATIONS, PROTOCOLS, host, lab};
use happens_before::explore::{Hit, Progress, Proposal, Shrink, ShrinkError};
use happens_before::language::{Action, DiskFault, Kind, LinkSetting, Range, Scenario, Value};
use happens_before::language::{check_called, parse};
use happens_before::run::Run;

/// The candidates may take about this many steps in all.
const STEPS_MAX: u64 = 300_000;
/// However long or short a run is, the limit on the number of candidates is in this range.
const CANDIDATES: (u64, u64) = (20, 400);
/// A step with this much work is probably an endless loop, which every candidate would run again.
const LOOP_WORK: u64 = 10_000_000;
/// The shortest time limit that is tried, and the unit of all others.
const TIME_UNIT_US: u64 = 500_000;

/// Like [`Shrink`], for the protocol `maelstrom`.
pub struct Shrinker {
    shrink: Shrink,
    start: Progress,
    /// The scenario that the simulator's shrinker began with.
    first: Scenario,
    /// Whether the check is about progress or speed, which longer faults alone can violate.
    is_liveness: bool,
    candidates_max: u64,
}

impl Shrinker {
    /// Starts to shrink a scenario that violates `check`, or by default its first violated check.
    ///
    /// # Errors
    /// The scenario is invalid, the check is unknown, or the run does not violate it.
    pub fn new(text: &str, check: Option<&str>) -> Result<Shrinker, ShrinkError> {
        let shrink = Shrink::among(text, check, PROTOCOLS)?;
        let (start, place) = (shrink.progress(), place_of(&shrink));
        let first = parse(text, DECLARATIONS).map_err(ShrinkError::Wrong)?;
        let (first, shrink) = shortened(&first, &shrink).unwrap_or((first, shrink));
        let affordable = STEPS_MAX / shrink.progress().now.steps.max(1);
        let is_loop = place == check::BEHAVIOUR && host::costliest_step() >= LOOP_WORK;
        let candidates_max = if is_loop { 0 } else { affordable.clamp(CANDIDATES.0, CANDIDATES.1) };
        let is_progress =
            shrink.check() == lab::DECLARATION.checks[usize::from(lab::PROGRESS)].plain;
        Ok(Shrinker {
            shrink,
            start,
            first,
            is_liveness: (check::ANSWERS..=check::LATENCY).contains(&place) || is_progress,
            candidates_max,
        })
    }

    /// The plain name of the violated check.
    pub fn check(&self) -> &'static str {
        self.shrink.check()
    }

    /// The virtual time of the violation in the smallest scenario so far.
    pub fn time_us(&self) -> u64 {
        self.shrink.time_us()
    }

    /// The sizes and the work done so far.
    pub fn progress(&self) -> Progress {
        let now = self.shrink.progress();
        let over = now.over || now.played >= self.candidates_max;
        Progress { before: self.start.before, over, ..now }
    }

    /// See [`Shrink::ask`].
    pub fn ask(&self, count_max: usize) -> Vec<Proposal> {
        let left = self.candidates_max.saturating_sub(self.shrink.progress().played);
        self.shrink.ask(count_max.min(left as usize))
    }

    /// See [`Proposal::play`].
    pub fn play(&self, proposal: &Proposal) -> (Option<Hit>, u64) {
        if self.is_fair(proposal.candidate()) { proposal.play() } else { (None, 0) }
    }

    /// See [`Shrink::tell`].
    pub fn tell(&mut self, proposals: Vec<Proposal>, results: &[(Option<Hit>, u64)]) {
        self.shrink.tell(proposals, results);
    }

    /// Runs one proposal. Returns false when shrinking has finished.
    pub fn step(&mut self) -> bool {
        let proposals = self.ask(1);
        let results: Vec<_> = proposals.iter().map(|it| self.play(it)).collect();
        self.tell(proposals, &results);
        !self.progress().over
    }

    /// The smallest failing scenario so far, for its [`text`](Shrink::text), size and
    /// [time](Shrink::time_us). This plays a few more runs.
    pub fn result(&self) -> Shrink {
        let best = parse(&self.shrink.text(), DECLARATIONS).ok();
        let shorter = best.and_then(|best| shortened(&best, &self.shrink));
        let shrink = shorter.map_or_else(|| self.shrink.clone(), |(_, shrink)| shrink);
        without_idle_lines(&shrink).unwrap_or(shrink)
    }

    /// The smallest failing scenario so far. At the end it is that of [`result`](Shrinker::result).
    pub fn text(&self) -> String {
        if self.progress().over { self.result().text() } else { self.shrink.text() }
    }

    /// No test gets a slower network or disk, or another order of delivery. One of liveness can only lose faults.
    fn is_fair(&self, candidate: &Scenario) -> bool {
        let is_in = |scenario: &Scenario, kind: &Kind| scenario.lines().any(|it| it.1 == kind);
        let must_stay = |kind: &Kind| match kind {
            Kind::Network { setting: LinkSetting::Latency(..) | LinkSetting::Fifo(_), .. }
            | Kind::Disk(_) => true,
            Kind::At { action, .. } | Kind::When { then: action, .. } => {
                self.is_liveness && !is_removable(action)
            }
            _ => false,
        };
        let may_appear = |kind: &Kind| !self.is_liveness || matches!(kind, Kind::End(_));
        self.first.lines().all(|(_, kind)| !must_stay(kind) || is_in(candidate, kind))
            && candidate.lines().all(|(_, kind)| may_appear(kind) || is_in(&self.first, kind))
    }
}

/// Whether the nodes have an easier time without this action.
fn is_removable(action: &Action) -> bool {
    use Action::{Clog, Crash, Cut, Fate, Kill, Partition, Pause, Say, Suspend, Tell, Wipe};
    matches!(action, Crash(_) | Kill(_) | Wipe(_) | Pause(..) | Suspend(..) | Say(..))
        || matches!(action, Partition(_) | Cut { .. } | Clog { .. } | Fate(..) | Tell(..))
        || matches!(action, Action::Disk(_, fault, _) if *fault != DiskFault::Sound)
}

fn place_of(shrink: &Shrink) -> u8 {
    check_called(&DECLARATION, shrink.check()).unwrap_or_default() as u8
}

/// A shrinker for another scenario, if that violates the same check.
fn failing(scenario: &Scenario, like: &Shrink) -> Option<Shrink> {
    Shrink::among(&scenario.to_string(), Some(like.check()), PROTOCOLS).ok()
}

/// Invalid results are found only when the clients finish, so this lets them finish earlier. It
/// doubles the time limit until the test fails, and then bisects.
fn shortened(scenario: &Scenario, shrink: &Shrink) -> Option<(Scenario, Shrink)> {
    let limit_us = scenario.lines().find_map(|(_, kind)| match kind {
        Kind::Set { node: None, name, value: Value::Duration(it) } if name == "time-limit" => {
            Some(it.low)
        }
        _ => None,
    });
    let limit_us = limit_us.filter(|_| place_of(shrink) == check::RESULTS)?;
    let (mut passes, mut fails, mut found) = (0, limit_us.div_ceil(TIME_UNIT_US), None);
    while fails - passes > (fails / 8).max(1) {
        let units = (2 * passes).clamp(1, passes.midpoint(fails));
        let shorter = with_time_limit(scenario, limit_us, units * TIME_UNIT_US);
        match failing(&shorter, shrink) {
            Some(shrink) => (fails, found) = (units, Some((shorter, shrink))),
            None => passes = units,
        }
    }
    found
}

/// Cuts the time from `new_us` to `old_us` out of a test. Its repairs happen at the cut.
fn with_time_limit(scenario: &Scenario, old_us: u64, new_us: u64) -> Scenario {
    let moved = |us: u64| us.min(new_us) + us.saturating_sub(old_us);
    let mut shorter = scenario.clone();
    shorter.statements.retain_mut(|statement| {
        match &mut statement.kind {
            Kind::Set { node: None, name, value } if name == "time-limit" => {
                *value = Value::Duration(Range { low: new_us, high: new_us });
            }
            Kind::At { time_us, action }
                if (new_us..=old_us).contains(time_us)
                    && (is_removable(action) || matches!(action, Action::Request(..))) =>
            {
                return false;
            }
            Kind::At { time_us: us, .. } | Kind::End(us) => *us = moved(*us),
            Kind::When { by_us: Some(us), .. } => *us = moved(*us),
            Kind::Chaos(chaos) => chaos.until_us = chaos.until_us.map(moved),
            _ => {}
        }
        true
    });
    shorter
}

/// Removes what has no effect, such as the repairs of faults that are gone.
fn without_idle_lines(shrink: &Shrink) -> Option<Shrink> {
    let mut run = Run::among(&shrink.text(), PROTOCOLS).ok()?;
    run.keep_no_checkpoints();
    run.finish();
    let (idle, mut scenario, mut line) = (run.without_effect(), run.parsed().clone(), 0);
    scenario.statements.retain(|statement| {
        line += 1;
        // Chaos is listed if just one of its kinds is missing.
        matches!(statement.kind, Kind::Chaos(_)) || idle.iter().all(|(number, _)| *number != line)
    });
    failing(&scenario, shrink)
}
