//! Captions that say how things stand: the last one of a run, and the updates before it.

use super::commentary::of_damage;
use super::sentences::{QUOTE_MAX, Sentences};
use crate::check::{Judgement, Violation};
use crate::diagram::duration_text;
use crate::language::{listed, shorten};
use crate::measure::Measure;
use crate::run::observe::describe::capitalised;
use crate::run::{Run, seconds};
use crate::view::Status;
use crate::world::{Operation, Question, Reason, Situation, World};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::design::Period;

/// An operation that has been open for this long, or for a quarter of a short run, is overdue.
const OVERDUE_US: u64 = 1_000_000;
/// A longer list of nodes is given as a number.
const LISTED_MAX: usize = 4;

/// The last caption, which gives the run's outcome.
pub(super) fn closing(run: &Run) -> Sentences {
    if let Some(violation) = run.violations().first() {
        let (text, under) = failure(run, violation);
        return (text, format!("The run ends after this violation. {under}"));
    }
    if let Some(found) = run.diagnose_design(Period::Recent) {
        return of_damage(&found, "In the end").unwrap_or((found.sentence, found.evidence));
    }
    sentences(&final_situation(run).0)
}

/// See [`Run::stall`].
pub(super) fn stall(run: &Run) -> Option<String> {
    if run.declaration().runs_designs() {
        return None;
    }
    let (situation, is_silent) = final_situation(run);
    // An operation may wait by design, as for a lock, so silence alone is not called being stuck.
    let how = match (situation.is_stuck, is_silent) {
        (true, _) => "stuck",
        (_, true) => "with unanswered operations",
        _ if is_serving_nothing(run) => "with no request succeeding",
        _ => return None,
    };
    let (text, under) = sentences(&situation);
    Some(format!("The run ends {how}. {text} {under}").trim_end().into())
}

/// Whether there was generated load in the last second and the one before it, and none of it succeeded.
fn is_serving_nothing(run: &Run) -> bool {
    let Some(meter) = run.world().members.meter() else { return false };
    let earlier = meter.sampled(Measure::Load, run.time_us().saturating_sub(OVERDUE_US));
    let [load, goodput] = [Measure::Load, Measure::Goodput].map(|it| meter.read(it, run.time_us()));
    earlier > Some(0) && load > Some(0) && goodput == Some(0)
}

/// How things stand at the cursor, and whether that begins with the clients' [`silence`].
fn final_situation(run: &Run) -> (Situation, bool) {
    let situation = match situation(run.world(), run.time_us()) {
        Some(situation) => situation.and(given_up(run)),
        None => with_outages(unanswered(run), run.world()),
    };
    // Whatever makes a run stuck is also the reason for its waits and its undecided checks.
    if situation.is_stuck {
        return (situation, false);
    }
    let more = overdue(run, &situation).or_else(|| undecided(run, &situation));
    let mut situation = situation.and(more);
    let Some(silence) = silence(run) else { return (situation, false) };
    situation.details.insert(0, core::mem::replace(&mut situation.summary, silence));
    (situation, true)
}

/// Says since when nothing has been answered, if an operation from after that time has waited for
/// long or has been given up.
fn silence(run: &Run) -> Option<String> {
    let (world, now_us) = (run.world(), run.time_us());
    let history = world.members.history();
    let answered_us = history.iter().filter_map(|it| it.returned_us).max();
    let has_waited = |it: &Operation| {
        let is_awaited = || world.kernel.node(it.id.client).ready() && run.is_awaited(it);
        it.returned_us.is_none()
            && it.invoked_us.max(answered_us.unwrap_or(0)) < overdue_before_us(now_us)
            && if it.given_up { answered_us <= Some(it.invoked_us) } else { is_awaited() }
    };
    history.iter().any(has_waited).then(|| match answered_us {
        Some(time_us) => format!("no operation has been answered since {}", seconds(time_us)),
        None => "no operation has been answered".into(),
    })
}

/// An open operation that began before this time is not merely in flight.
fn overdue_before_us(now_us: u64) -> u64 {
    now_us - OVERDUE_US.min(now_us / 4)
}

/// What has gone wrong, and when.
pub(super) fn failure(run: &Run, violation: &Violation) -> Sentences {
    let check = run.declaration().checks.get(usize::from(violation.check));
    let what = check.map_or("A check has failed".into(), |check| run.failure_of(check.plain));
    let text = format!("{what} (at {}).", seconds(violation.time_us));
    (text, format!("At that moment: {}", violation.statement))
}

/// What the protocol says about this world, and which nodes are not running.
pub(super) fn situation(world: &World, now_us: u64) -> Option<Situation> {
    Some(with_outages(world.members.situation(world, now_us)?, world))
}

pub(super) fn sentences(situation: &Situation) -> Sentences {
    let sentence = |clause: &String| format!("{}.", capitalised(clause.trim_end_matches('.')));
    let details: Vec<String> = situation.details.iter().map(sentence).collect();
    (sentence(&situation.summary), details.join(" "))
}

fn with_outages(mut situation: Situation, world: &World) -> Situation {
    let kernel = &world.kernel;
    for (status, word) in [(Status::Down, "down"), (Status::Paused, "paused")] {
        let nodes = kernel.ids().filter(|id| kernel.node(*id).effective_status() == status);
        let mut names: Vec<String> = nodes.map(|id| kernel.name_of(id)).collect();
        names.retain(|name| !mentions(&situation, &format!("{name} is {word}")));
        situation = situation.and(match names.len() {
            0 => None,
            1 => Some(format!("{} is {word}", names[0])),
            2..=LISTED_MAX => Some(format!("{} are {word}", listed(&names))),
            count => Some(format!("{count} nodes are {word}")),
        });
    }
    situation
}

fn mentions(situation: &Situation, words: &str) -> bool {
    situation.details.iter().chain([&situation.summary]).any(|it| it.contains(words))
}

/// All that is known about a protocol that does not describe its situation.
fn unanswered(run: &Run) -> Situation {
    let history = run.world().members.history();
    let open = history.iter().filter(|it| it.returned_us.is_none()).count();
    Situation::new(match (open, history.len()) {
        (_, 0) => "the run ends".into(),
        (0, _) => "the run ends, and every operation has had an answer".into(),
        (1, 1) => "the run ends, and the only operation has had no answer".into(),
        (_, all) => format!("the run ends with no answer to {open} of the {all} operations"),
    })
}

fn given_up(run: &Run) -> Option<String> {
    match run.world().members.history().iter().filter(|it| it.given_up).count() {
        0 => None,
        1 => Some("a client gave up on 1 operation".into()),
        count => Some(format!("clients gave up on {count} operations")),
    }
}

/// The oldest operation that is not merely in flight, and why it has no answer.
fn overdue(run: &Run, situation: &Situation) -> Option<String> {
    let (world, now_us) = (run.world(), run.time_us());
    let latest_us = overdue_before_us(now_us);
    let old = world.members.history().iter().take_while(|it| it.invoked_us < latest_us);
    let operation = old
        .filter(|it| it.returned_us.is_none() && !it.given_up)
        .find(|it| world.kernel.node(it.id.client).ready() && run.is_awaited(it))?;
    let (client, waited) =
        (&run.names()[operation.id.client.index()], now_us - operation.invoked_us);
    let (waited, request) = (duration_text(waited), shorten(&operation.request, QUOTE_MAX));
    let reasons =
        world.members.why_not(&world.kernel, run.events(), Question::Answer(operation.id));
    let is_new = |it: &&Reason| !mentions(situation, it.sentence.trim_end_matches('.'));
    let why = reasons.first().filter(is_new).map_or_default(|it| format!(". {}", it.sentence));
    Some(format!("{client} has waited {waited} for an answer to “{request}”{why}"))
}

/// Why it is too early to judge one of the checks.
fn undecided(run: &Run, situation: &Situation) -> Option<String> {
    let mut checks = 0..run.declaration().checks.len() as u8;
    let reason = checks.find_map(|check| match run.world().judgement(check, run.time_us()) {
        Judgement::TooEarly(reason) => Some(reason),
        _ => None,
    })?;
    (!mentions(situation, &reason)).then(|| format!("one check is undecided: {reason}"))
}
