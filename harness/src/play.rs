//! One run of a test: played to its end or its first failure, with the checks of the text, of
//! the protocol and of the test; or played twice, event by event.

use crate::guard::{caught, place};
use crate::{Harness, Invariant};
use happens_before::check;
use happens_before::declare::CheckKind;
use happens_before::explore::{Counter, Tally};
use happens_before::run::{Outcome, PLAY_US, Run, seconds, words_of};
use happens_before::scenario::Diagnostic;
use happens_before::world::{Limit, Protocol};

/// Machine steps that the search of a whole history may take.
const SEARCH_BUDGET: u64 = 2_000_000;

/// The name under which a run that cannot be repeated fails.
pub const REPEATABLE: &str = "The same seed gives the same run";

/// The name under which a run fails that reaches a limit.
pub const ENDS: &str = "The run comes to its end";

/// What went wrong in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The check's plain name: what a shrunk text must violate as well.
    pub check: String,
    /// What is wrong, in words.
    pub statement: String,
    /// When, virtual µs.
    pub time_us: u64,
    /// What found it.
    pub by: By,
}

impl Found {
    /// Whether another text fails in this way. Assumptions and invariants go by one name, whatever
    /// they say: there the words count, or where it panicked.
    pub fn is_like(&self, other: &Found) -> bool {
        let worded = matches!(self.by, By::Assumption | By::Test | By::Panic);
        (self.by, &self.check) == (other.by, &other.check)
            && (!worded || kind(&self.statement) == kind(&other.statement))
    }
}

/// The place of a panic, else the words without their numbers.
fn kind(statement: &str) -> String {
    match place(statement) {
        Some(place) => place.to_string(),
        None => statement.chars().filter(|c| !c.is_ascii_digit()).collect(),
    }
}

/// What finds a failure; it decides how a text that fails is shrunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum By {
    /// A check that the protocol declares.
    Check,
    /// That one of them which stands for all assumptions of the protocol's code.
    Assumption,
    /// An invariant of the test.
    Test,
    /// A panic at which no node halts.
    Panic,
    /// The search of the whole history.
    Search,
    /// The run as a whole: what it should have come to, or whether it can be repeated.
    Run,
}

/// A run that was played.
#[derive(Default)]
pub struct Played {
    /// What it exercised; nothing if it panicked.
    pub tally: Tally,
    /// What went wrong, if anything did.
    pub found: Option<Found>,
    /// Steps that it took.
    pub steps: u64,
}

impl<P: Protocol> Harness<P> {
    /// Plays a text to its end or its first failure.
    pub(crate) fn play(&self, text: &str, search: bool) -> Result<Played, Vec<Diagnostic>> {
        Self::played(text, |run| {
            let found = self.judge(run, search);
            Played { tally: tally(run), found, steps: 0 }
        })
    }

    /// Plays a text up to this time, only for a failure that shows on the way.
    pub(crate) fn try_out(&self, text: &str, until_us: u64) -> Result<Played, Vec<Diagnostic>> {
        Self::played(text, |run| {
            let until_us = until_us.min(run.end_us().unwrap_or(PLAY_US));
            Played { found: self.first(run, until_us), ..Played::default() }
        })
    }

    /// A panic is a failure, wherever it comes from.
    fn played(
        text: &str,
        play: impl FnOnce(&mut Run) -> Played,
    ) -> Result<Played, Vec<Diagnostic>> {
        let failed = |time_us, said: &str| {
            let found = Some(panicked::<P>(time_us, said));
            Played { found, ..Played::default() }
        };
        let mut run = match caught(|| Run::among(text, Self::KNOWN)) {
            Ok(run) => run?,
            Err(said) => return Ok(failed(0, &said)),
        };
        run.keep_no_checkpoints();
        let played = caught(|| play(&mut run));
        let (steps, now_us) = (run.steps(), run.world().kernel.now_us);
        // Processes may also panic when they are dropped.
        let dropped = caught(|| drop(run));
        let played = played.and_then(|played| dropped.map(|()| played));
        Ok(Played { steps, ..played.unwrap_or_else(|said| failed(now_us, &said)) })
    }

    /// Plays a run to its end or its first failure.
    fn judge(&self, run: &mut Run, search: bool) -> Option<Found> {
        let until_us = run.end_us().unwrap_or(PLAY_US);
        let found = self.first(run, until_us);
        let unmet_of = |run: &mut Run| {
            let verdicts = run.finish();
            let failed = verdicts.iter().find(|verdict| verdict.fails)?;
            Some(unmet(run, &failed.plain, &failed.detail))
        };
        let found = found.or_else(|| unmet_of(run));
        found.or_else(|| if search { searched(run) } else { None })
    }

    /// The first failure that shows while a run is played.
    fn first(&self, run: &mut Run, until_us: u64) -> Option<Found> {
        loop {
            if let Some(found) = self.broken(run) {
                return Some(found);
            }
            let is_over = run.next_time().is_none_or(|next_us| next_us > until_us);
            // The limit on events only keeps a run from going on. Others may have dropped something.
            let limit = if is_over { run.world().limit() } else { run.limit() };
            if let Some(limit) = limit {
                return Some(cut_off(run, limit, until_us));
            }
            if is_over {
                return None;
            }
            if self.invariants.is_empty() {
                run.advance(until_us);
            } else {
                run.step();
            }
        }
    }

    /// The violation or the invariant that makes the run fail where it stands.
    fn broken(&self, run: &Run) -> Option<Found> {
        if !run.violations().is_empty() {
            let verdicts = run.verdicts();
            let checks = run.declaration().checks;
            let fails = |violation: &&check::Violation| {
                let plain = checks[usize::from(violation.check)].plain;
                verdicts.iter().any(|verdict| verdict.fails && verdict.plain == plain)
            };
            if let Some(violation) = run.violations().iter().find(fails) {
                let check = checks[usize::from(violation.check)];
                let assumes = check.kind() == CheckKind::Assertions;
                return Some(Found {
                    check: check.plain.to_string(),
                    statement: violation.statement.clone(),
                    time_us: violation.time_us,
                    by: if assumes { By::Assumption } else { By::Check },
                });
            }
        }
        let world = run.world();
        let broken = |invariant: &Invariant| {
            let mut said = None;
            let panicked = caught(|| said = (invariant.holds)(world).err());
            let said = panicked.err().or(said)?;
            Some(Found { by: By::Test, ..unmet(run, &invariant.name, &said) })
        };
        self.invariants.iter().find_map(broken)
    }

    /// Plays a text twice at once; the first event at which they part.
    pub(crate) fn parts(text: &str) -> Result<Option<Found>, Vec<Diagnostic>> {
        caught(|| Self::compare(text)).unwrap_or_else(|said| Ok(Some(panicked::<P>(0, &said))))
    }

    fn compare(text: &str) -> Result<Option<Found>, Vec<Diagnostic>> {
        let mut one = Run::among(text, Self::KNOWN)?;
        let mut two = Run::among(text, Self::KNOWN)?;
        let until_us = one.end_us().unwrap_or(PLAY_US);
        loop {
            if one.world().kernel.digest_value() != two.world().kernel.digest_value() {
                return Ok(Some(difference(&one, &two)));
            }
            let over = |run: &mut Run| run.next_time().is_none_or(|next_us| next_us > until_us);
            match (!over(&mut one) && one.step(), !over(&mut two) && two.step()) {
                (true, true) => {}
                (false, false) => return Ok(None),
                _ => return Ok(Some(difference(&one, &two))),
            }
        }
    }
}

/// What a run exercised.
fn tally(run: &Run) -> Tally {
    let mut counter = Counter::new(run.declaration());
    run.all_events().iter().for_each(|event| counter.take(event));
    counter.finish(run.scenario(), run.world(), false)
}

/// A panic that no node halts at: of a check, of the machine, of what is asked between handlers.
fn panicked<P: Protocol>(time_us: u64, said: &str) -> Found {
    let check = const { P::DECLARATION.checks[P::DECLARATION.assertions() as usize].plain };
    Found {
        check: check.to_string(),
        statement: format!("An assumption of the protocol is broken: {said}."),
        time_us,
        by: By::Panic,
    }
}

/// Searches the whole history, where clients are promised one copy.
fn searched(run: &Run) -> Option<Found> {
    let checks = run.declaration().checks;
    let promise = checks.iter().find(|check| check.kind() == CheckKind::Linearizability)?;
    let expected = run.verdicts().iter().any(|verdict| verdict.outcome == Outcome::Violated);
    if expected || run.world().members.search(SEARCH_BUDGET) != check::Verdict::Violated {
        return None;
    }
    let found = unmet(run, promise.plain, "No order of operations explains the whole history.");
    Some(Found { by: By::Search, ..found })
}

/// What is said of a run that is full before its time is over: the rest has not been tested.
fn cut_off(run: &Run, limit: Limit, until_us: u64) -> Found {
    let last = words_of(run, run.events().len().saturating_sub(1) as u32);
    let statement = format!(
        "The run reached {limit} at {} of {}. The last event was: \
         {last}. Either the protocol is stuck in a loop, or the run is too long.",
        seconds(run.time_us()),
        seconds(until_us),
    );
    unmet(run, ENDS, &statement)
}

fn unmet(run: &Run, check: &str, statement: &str) -> Found {
    Found {
        check: check.to_string(),
        statement: statement.to_string(),
        time_us: run.time_us(),
        by: By::Run,
    }
}

/// The first of the last events in which two runs differ, else the last: its content differs.
fn difference(one: &Run, two: &Run) -> Found {
    let (a, b) = (one.events(), two.events());
    let shared = a.iter().zip(b).take_while(|(a, b)| a == b).count();
    let place = shared.min(a.len().max(b.len()) - 1);
    let after = match place.checked_sub(1) {
        Some(before) => format!("after {}", words_of(one, before as u32)),
        None => "at the very start".to_string(),
    };
    let words = |run: &Run| match run.events().get(place) {
        Some(_) => words_of(run, place as u32),
        None => "nothing more happens".to_string(),
    };
    let (first, second) = (words(one), words(two));
    let how = if first == second {
        format!("{first}, but with different content or effects")
    } else {
        format!("“{first}” in one run and “{second}” in the other")
    };
    let time_us = a.get(place).or(b.get(place)).map_or(0, |event| event.time_us);
    Found {
        check: REPEATABLE.to_string(),
        statement: format!(
            "Two runs with the same seed diverge at event {place}, at {}, {after}: {how}. A \
             process must take time and randomness only from its context. Hash map order, system \
             clocks, threads and memory addresses all make runs nondeterministic.",
            seconds(time_us)
        ),
        time_us,
        by: By::Run,
    }
}
