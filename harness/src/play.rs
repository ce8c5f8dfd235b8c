//! Runs one scenario to its end or its first failure, with the checks of the scenario, the protocol
//! and the test.

use crate::Harness;
use crate::activity::Activity;
use crate::clients::{is_store, silence, survival};
use crate::effects::Effects;
use crate::endings;
use crate::guard::{caught, forget_panics, is_our_panic, our_fault, panic_location, take_stuck};
use crate::liveness::Liveness;
use crate::properties::{EarlyEnd, Property, Watch};
use happens_before::check;
use happens_before::declare::CheckKind;
use happens_before::explore::vary::{MessageType, Scope, Variation};
use happens_before::explore::{Counter, Tally};
use happens_before::language::Diagnostic;
use happens_before::run::{Claim, Run, VerdictStatus, seconds, words_of};
use happens_before::world::{
    EventId, Flight, Limit, Processes, Protocol, TraceEvent, TraceEventKind, World,
};
use std::cell::RefCell;

/// How many state machine steps the search of a whole history may take.
const SEARCH_STEPS_MAX: u64 = 2_000_000;

/// The name of the check that a run violates by reaching a limit of the simulator.
pub const ENDS: &str = "The run comes to its end";

/// The name of the check that fails if the simulator or the harness panics.
const NO_OWN_PANIC: &str = "Happens-Before does not panic";

/// How often [`Harness::play_until_answered`] looks for replies.
const ANSWERS_INTERVAL_US: u64 = 250_000;

/// May add lines to a run before each of its steps.
type React<'a> = &'a mut dyn FnMut(&mut World);

/// What went wrong in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The check's plain name. A shrunk scenario must violate the same check.
    pub check: String,
    /// What is wrong, with the values involved.
    pub statement: String,
    /// The virtual time of the failure.
    pub time_us: u64,
    pub detector: Detector,
    /// The place in the source, if it is a panic.
    pub location: Option<String>,
    /// For a missed deadline: when the time for it began.
    pub since_us: Option<u64>,
}

impl Finding {
    pub fn new(check: &str, statement: String, time_us: u64, detector: Detector) -> Finding {
        Finding {
            check: check.to_string(),
            statement,
            time_us,
            detector,
            location: None,
            since_us: None,
        }
    }

    /// Whether `other` is the same kind of failure. Different assertions, panics and failures of a
    /// test's invariant can share a check's name, so for those the statements must match too.
    pub fn is_same_kind(&self, other: &Finding) -> bool {
        let shares_name =
            matches!(self.detector, Detector::Assumption | Detector::Test | Detector::Panic);
        (self.detector, &self.check) == (other.detector, &other.check)
            && (!shares_name || self.signature() == other.signature())
    }

    /// What identifies it across runs: a panic's location, or else the words without digits.
    fn signature(&self) -> String {
        let words = || self.statement.chars().filter(|c| !c.is_ascii_digit()).collect();
        self.location.clone().unwrap_or_else(words)
    }
}

/// What detected a failure. It decides how the scenario is shrunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detector {
    /// A check that the protocol declares.
    Check,
    /// The declared check for assertions: a failed `ensure`, or a panic in a handler.
    Assumption,
    /// An invariant of the test.
    Test,
    /// A property of the test that had to become true after the faults.
    Deadline,
    /// An `expect`, `always` or `never` line.
    Line,
    /// A panic that ends the whole run instead of halting one node.
    Panic,
    /// The search of the whole history for a linearization.
    Search,
    /// The run as a whole: a missing violation, a limit, nondeterminism or a lack of answers.
    Run,
}

/// The result of one run.
#[derive(Default)]
pub struct Played {
    /// What the run exercised. It is empty after a panic.
    pub tally: Tally,
    /// The verdicts on the test's own properties.
    pub verdicts: Tally,
    /// What it has shown of the test's own lines.
    pub own_claims: Vec<Claim>,
    /// Whether a store had not been answering when its faults ended.
    pub was_silent: bool,
    /// What went wrong, if anything did.
    pub found: Option<Finding>,
    /// How many steps the run took.
    pub steps: u64,
    /// The digest of those steps.
    pub digest: u64,
    /// The events of a whole run that has failed.
    pub trace: Vec<TraceEvent>,
    /// Set if a longer run is needed.
    pub unsettled: Option<Unsettled>,
    /// Set if it has ended before an `eventually` property could be judged.
    pub ended_early: Option<EarlyEnd>,
    /// The conditions under which it has shown progress.
    pub judged: Liveness,
}

/// The end of a run that was too short: a property has become true but has not been seen to stay true,
/// or a store has not recovered yet.
#[derive(Clone, Copy)]
pub struct Unsettled {
    /// When the last fault ended.
    pub calm_us: u64,
    /// Whether clients went on working after that.
    pub is_busy: bool,
    /// Whether a store's last reads have no answer yet.
    pub awaits_reads: bool,
}

impl<P: Protocol> Harness<P> {
    /// Runs a scenario to its end or its first failure. With `search`, it then searches the whole
    /// history for a linearization.
    pub(crate) fn play(&self, text: &str, search: bool) -> Result<Played, Vec<Diagnostic>> {
        Self::with_run(text, |run| self.play_out(run, search, &mut |_| {}), |_| {})
    }

    /// The same, with the faults of a varied run if it has a `scope`. They are added to the text.
    pub(crate) fn play_varied(
        &self,
        text: &mut String,
        scope: Option<Scope>,
        search: bool,
    ) -> Result<Played, Vec<Diagnostic>> {
        match scope {
            Some(scope) => {
                Self::with_variation(text, scope, |run, react| self.play_out(run, search, react))
            }
            None => self.play(text, search),
        }
    }

    /// Like [`play_until`](Self::play_until), for a varied run.
    pub(crate) fn play_varied_until(
        &self,
        text: &mut String,
        scope: Scope,
        until_us: u64,
    ) -> Result<Played, Vec<Diagnostic>> {
        Self::with_variation(text, scope, |run, react| self.play_part(run, until_us, react))
    }

    fn play_part(&self, run: &mut Run, until_us: u64, react: React) -> Played {
        let mut observers = Observers::new(&self.properties, self.liveness, run);
        Played { found: first_failure(run, &mut observers, until_us, react), ..Played::default() }
    }

    fn play_out(&self, run: &mut Run, search: bool, react: React) -> Played {
        let mut observers = Observers::new(&self.properties, self.liveness, run);
        let found = first_failure(run, &mut observers, u64::MAX, react)
            .or_else(|| final_failure(run))
            .or_else(|| observers.watch.judge_exits(run.world()))
            .or_else(|| if search { search_history(run) } else { None });
        let trace = if found.is_some() { run.events().to_vec() } else { Vec::new() };
        let unsettled = observers.unsettled(run).filter(|_| found.is_none());
        let was_silent = self.has_last_reads() && {
            let calm_us = endings::calm_us(run.parsed());
            silence::is_silent(run.world(), calm_us.saturating_sub(silence::SUSPICIOUS_US), calm_us)
        };
        let ended_early = observers.watch.early_end().filter(|_| found.is_none());
        let judged = observers.watch.judged();
        let (tally, verdicts) = observers.tally(run);
        let own_claims = if found.is_none() { self.own_claims(run) } else { Vec::new() };
        Played {
            tally,
            verdicts,
            own_claims,
            was_silent,
            found,
            trace,
            unsettled,
            ended_early,
            judged,
            ..Played::default()
        }
    }

    /// Runs a scenario until its store has answered what it owed when the faults ended, or fails. With
    /// `serving_until_us`, it must also have served new requests, and still do so at that time or later.
    pub(crate) fn play_until_answered(
        &self,
        text: &str,
        serving_until_us: Option<u64>,
    ) -> Result<Played, Vec<Diagnostic>> {
        let play = |run: &mut Run| {
            let mut observers = Observers::new(&self.properties, self.liveness, run);
            let (calm_us, end_us) = (observers.watch.disturbed_us, run.length_us());
            let times = (calm_us..end_us).step_by(ANSWERS_INTERVAL_US as usize).chain([end_us]);
            for until_us in times {
                let found = first_failure(run, &mut observers, until_us, &mut |_| {});
                if found.is_some() {
                    return Played { found, trace: run.events().to_vec(), ..Played::default() };
                }
                match serving_until_us {
                    None if !silence::is_silent(run.world(), calm_us, until_us) => break,
                    Some(us)
                        if us <= until_us
                            && silence::is_serving(run.world(), calm_us, until_us) =>
                    {
                        return Played {
                            judged: observers.watch.conditions(),
                            ..Played::default()
                        };
                    }
                    _ => {}
                }
            }
            Played::default()
        };
        Self::with_run(text, play, |_| {})
    }

    /// Runs a scenario up to `until_us`, and looks only for failures on the way there.
    pub(crate) fn play_until(&self, text: &str, until_us: u64) -> Result<Played, Vec<Diagnostic>> {
        Self::with_run(text, |run| self.play_part(run, until_us, &mut |_| {}), |_| {})
    }

    /// Like [`with_run`](Self::with_run), for a varied run. Its faults are added to the text.
    fn with_variation(
        text: &mut String,
        scope: Scope,
        play: impl FnOnce(&mut Run, React) -> Played,
    ) -> Result<Played, Vec<Diagnostic>> {
        let (variation, mut written) = (RefCell::new(None), None);
        let play = |run: &mut Run| {
            let mut variation = variation.borrow_mut();
            let variation = variation.insert(Variation::new(scope, run.world_mut()));
            play(run, &mut |world| variation.react(world, message_type::<P>))
        };
        let played = Self::with_run(text, play, |run| {
            let parsed = run.parsed().clone();
            written = variation.take().map(|mut it| it.scenario(text, &parsed, run.world_mut()));
        })?;
        if let Some(written) = written {
            *text = written;
        }
        Ok(played)
    }

    /// Builds the run and passes it to `play`. A panic anywhere in that becomes a failure, and
    /// `finally` sees the run even then.
    fn with_run(
        text: &str,
        play: impl FnOnce(&mut Run) -> Played,
        finally: impl FnOnce(&mut Run),
    ) -> Result<Played, Vec<Diagnostic>> {
        let failed = |time_us, message: &str| {
            let found = Some(panicked::<P>(time_us, message));
            Played { found, ..Played::default() }
        };
        forget_panics();
        let mut run = match caught(|| Run::among(text, Self::KNOWN)) {
            Ok(run) => run?,
            Err(message) => return Ok(failed(0, &message)),
        };
        run.keep_no_checkpoints();
        let played = caught(|| play(&mut run));
        finally(&mut run);
        let kernel = &run.world().kernel;
        let (steps, now_us, digest) = (kernel.steps, kernel.now_us, kernel.digest_value());
        // Processes may also panic when they are dropped.
        let dropped = caught(|| drop(run));
        let played = played.and_then(|played| dropped.map(|()| played));
        let played = match take_stuck() {
            Some(statement) => {
                let found = Some(Finding::new(ENDS, statement, now_us, Detector::Run));
                Played { found, ..Played::default() }
            }
            None => played.unwrap_or_else(|message| failed(now_us, &message)),
        };
        Ok(Played { steps, digest, ..played })
    }
}

/// Everything that looks at each event of a run.
struct Observers<'a> {
    watch: Watch<'a>,
    counter: Counter,
    effects: Effects,
    seen: EventId,
    activity: Activity,
    /// When a server last started.
    booted_us: u64,
    /// When the faults ended after which a store's silence has been judged.
    silence_judged_us: Option<u64>,
}

impl<'a> Observers<'a> {
    fn new(properties: &'a [Property], liveness: Liveness, run: &Run) -> Observers<'a> {
        let (watch, counter) =
            (Watch::new(properties, liveness, run.world()), Counter::new(run.declaration()));
        let effects = Effects::default();
        Observers {
            watch,
            counter,
            effects,
            seen: 0,
            activity: Activity::default(),
            booted_us: 0,
            silence_judged_us: None,
        }
    }

    /// Judges a run that stays as it is up to and including `last_us`.
    fn judge(&mut self, run: &Run, last_us: u64) -> Option<Finding> {
        self.watch.judge(run.world(), last_us).or_else(|| {
            let calm_us = self.watch.disturbed_us;
            let is_due = last_us >= calm_us.saturating_add(silence::DEADLINE_US)
                && self.watch.is_calm()
                && is_store(run.declaration())
                && self.silence_judged_us.replace(calm_us) != Some(calm_us);
            is_due.then(|| silence::judge(run.world(), calm_us))?
        })
    }

    /// Takes the events since the last call.
    fn catch_up(&mut self, run: &Run) {
        let world = run.world();
        for (id, event) in
            (self.seen..run.event_count()).filter_map(|id| Some((id, run.event(id)?)))
        {
            self.watch.take(&event, world);
            if event.what == TraceEventKind::Boot && !world.kernel.is_client(event.node) {
                self.booted_us = event.time_us;
            }
            self.counter.take(&event);
            self.activity.take(id, &event, world);
            // The harness stops clients with its last lines, which is no fault.
            let is_stop = event.what == TraceEventKind::Kill
                && world.kernel.is_client(event.node)
                && event.time_us >= self.watch.disturbed_us;
            if !is_stop {
                self.effects.take(&event, world);
            }
        }
        self.seen = run.event_count();
    }

    /// Whether the run was too short for its properties or for a store's last reads.
    fn unsettled(&self, run: &Run) -> Option<Unsettled> {
        let awaits_reads = is_store(run.declaration()) && survival::awaits_reads(run.world());
        let (calm_us, is_busy) = (self.watch.disturbed_us, self.watch.is_busy());
        (awaits_reads || self.watch.is_unsettled()).then_some(Unsettled {
            calm_us,
            is_busy,
            awaits_reads,
        })
    }

    /// What the run has exercised, and the verdicts on the test's own properties.
    fn tally(self, run: &Run) -> (Tally, Tally) {
        let mut tally = self.counter.tally(run.parsed(), run.world(), false);
        tally.merge(&self.effects.tally());
        tally.merge(&self.activity.tally);
        let verdicts = self.watch.count(&mut tally);
        if is_store(run.declaration()) && run.parsed().clients().next().is_some() {
            survival::count(run.world(), self.booted_us, &mut tally);
        }
        (tally, verdicts)
    }
}

/// The type of a message in flight. A `describe` that panics matters only in a recording.
fn message_type<P: Protocol>(world: &World, flight: &Flight) -> MessageType {
    let processes = world.members.as_any().downcast_ref::<Processes<P>>();
    let Some(message) = processes.and_then(|it| it.message(flight.payload)) else {
        return MessageType::default();
    };
    caught(|| MessageType::of(format_args!("{message:?}"))).unwrap_or_default()
}

/// Advances the run to `until_us` or its end, and returns the first failure on the way.
fn first_failure(
    run: &mut Run,
    observers: &mut Observers,
    until_us: u64,
    react: React,
) -> Option<Finding> {
    let until_us = until_us.min(run.length_us());
    let mut violations = 0;
    loop {
        observers.catch_up(run);
        react(run.world_mut());
        let next_us = run.next_time().filter(|&next_us| next_us <= until_us);
        let last_us = next_us.map_or(until_us, |us| us.saturating_sub(1));
        let is_news = std::mem::replace(&mut violations, run.violations().len()) < violations;
        let found = failed_line(run)
            .or_else(|| is_news.then(|| unexpected_violation(run))?)
            .or_else(|| observers.judge(run, last_us));
        if found.is_some() {
            return found;
        }
        // The limit on events matters only if the run has to go on. Other limits may already have
        // dropped something.
        let limit = if next_us.is_none() { run.world().limit() } else { run.limit() };
        if let Some(limit) = limit {
            return Some(limit_reached(run, limit, until_us));
        }
        let Some(next_us) = next_us else {
            run.advance(until_us);
            return failed_line(run);
        };
        // Steps without an event must not carry the run past a property's deadline.
        run.step_until(next_us);
    }
}

/// The first violation that the scenario does not expect.
fn unexpected_violation(run: &Run) -> Option<Finding> {
    let (verdicts, checks) = (run.verdicts(), run.declaration().checks);
    let fails = |violation: &&check::Violation| {
        let plain = checks[usize::from(violation.check)].plain;
        verdicts.iter().any(|verdict| verdict.fails && verdict.plain == plain)
    };
    let violation = run.violations().iter().find(fails)?;
    let check = checks[usize::from(violation.check)];
    let is_assertion = check.kind() == CheckKind::Assertions;
    let detector = if is_assertion { Detector::Assumption } else { Detector::Check };
    Some(Finding {
        location: run.evidence(violation).values.iter().find_map(|it| panic_location(it)),
        ..Finding::new(check.plain, violation.statement.clone(), violation.time_us, detector)
    })
}

/// The first `expect`, `always` or `never` line that does not hold. A line about a check fails
/// together with that check, which says more.
fn failed_line(run: &Run) -> Option<Finding> {
    let (line, time_us) = run.first_failed_line()?;
    let violated = unexpected_violation(run).filter(|it| it.time_us <= time_us);
    violated.or_else(|| {
        let verdict = run.verdicts().into_iter().find(|verdict| verdict.line == line)?;
        let found = run_failure(run, &verdict.plain, &verdict.detail);
        Some(Finding { time_us, detector: Detector::Line, ..found })
    })
}

/// A verdict that fails only once the run has ended.
fn final_failure(run: &mut Run) -> Option<Finding> {
    let failed = run.finish().into_iter().find(|verdict| verdict.fails)?;
    failed_line(run).or_else(|| Some(run_failure(run, &failed.plain, &failed.detail)))
}

/// The failure for a panic outside of any handler, such as in the state machine or in `status`.
pub fn panicked<P: Protocol>(time_us: u64, message: &str) -> Finding {
    let check = const { P::DECLARATION.checks[P::DECLARATION.assertions() as usize].plain };
    let (check, statement) = match is_our_panic(message) {
        true => (NO_OWN_PANIC, format!("The test could not go on, because {}", our_fault(message))),
        false => (check, format!("An assumption of the protocol is broken: {message}.")),
    };
    Finding {
        location: panic_location(message),
        ..Finding::new(check, statement, time_us, Detector::Panic)
    }
}

/// Searches the whole history for a linearization, if the protocol promises one.
fn search_history(run: &Run) -> Option<Finding> {
    let checks = run.declaration().checks;
    let promise = checks.iter().find(|check| check.kind() == CheckKind::Linearizability)?;
    let expected = run.verdicts().iter().any(|verdict| verdict.status() == VerdictStatus::Violated);
    if expected || run.world().members.search(SEARCH_STEPS_MAX) != check::Verdict::Violated {
        return None;
    }
    let found =
        run_failure(run, promise.plain, "No order of operations explains the whole history.");
    Some(Finding { detector: Detector::Search, ..found })
}

/// The failure of a run that reached a limit before its end, so that the rest was not tested.
fn limit_reached(run: &Run, limit: Limit, until_us: u64) -> Finding {
    let last = words_of(run, run.event_count().saturating_sub(1));
    let statement = format!(
        "The run reached {limit} at {} of {}. The last event was: \
         {last}. Either the protocol is stuck in a loop, or the run is too long.",
        seconds(run.time_us()),
        seconds(until_us),
    );
    run_failure(run, ENDS, &statement)
}

fn run_failure(run: &Run, check: &str, statement: &str) -> Finding {
    Finding::new(check, statement.to_string(), run.time_us(), Detector::Run)
}
