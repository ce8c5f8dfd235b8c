//! One run of a sweep: played to its end or its first violation, counted, and on a share of
//! the seeds judged by slower means that must agree: the whole history searched for an
//! order, the run played twice, the invariants by brute force.

use super::live::STILL_HANGS;
use super::tally::{Counter, Tally};
use super::trials::is_promised;
use super::twin::Twin;
use crate::check::{Judgement, Verdict, Violation};
use crate::declare::CheckKind;
use crate::protocols::{DECLARATIONS, Registered, find, profile};
use crate::run::{Judge, Outcome, PLAY_US, VerdictStatus, world_of};
use crate::scenario::ast::{Expectation, Kind, Property, Scenario};
use crate::scenario::{Diagnostic, parse};
use crate::view::Status;
use crate::world::{LineClass, TraceEvent, TraceEventKind, World};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A run of a sweep takes at most so many steps.
pub const STEPS_MAX: u64 = 5_000_000;

/// Machine steps that the search of a whole history may take.
const SEARCH_BUDGET: u64 = 2_000_000;

/// By what means a run is judged beside the checks that always run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Extent {
    /// The text was drawn: everything declared must be reached by some seed.
    pub random: bool,
    /// Search the whole history for an order; must agree with the protocol's own.
    pub search: bool,
    /// Play it again; must give the same digest.
    pub twice: bool,
    /// The invariants by brute force; must agree with the incremental ones.
    pub twin: bool,
}

impl Extent {
    /// What a seed gets: every 16th a search, another 16th is played twice, every 64th has a
    /// twin.
    pub fn of_seed(seed: u64, random: bool) -> Extent {
        Extent {
            random,
            search: seed.is_multiple_of(16),
            twice: seed % 16 == 5,
            twin: seed % 64 == 10,
        }
    }
}

/// What a run of a sweep gave.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// Its digest, 16 hex digits.
    pub digest: String,
    /// Violations at the step of the first one; those of checks that are not promised for the
    /// text do not count.
    pub violations: Vec<Violation>,
    /// Violations of checks that are not promised for the text.
    pub beyond: Vec<Violation>,
    /// The lines that were judged and do not hold.
    pub broken: Vec<String>,
    /// Two means that must agree and do not.
    pub disagreements: Vec<String>,
    /// A budget ran out, or an expectation that counts was still open at the end.
    pub unknown: bool,
    /// What it exercised.
    pub tally: Tally,
}

impl Report {
    /// Nothing is wrong with it.
    pub fn holds(&self) -> bool {
        self.violations.is_empty() && self.broken.is_empty() && self.disagreements.is_empty()
    }
}

/// Plays a text to its end or its first violation. It ignores `expect` lines, which are usually
/// written for one seed, except `expect progress within TIME of core`. See [`judge_expectations`].
///
/// # Errors
/// What is wrong with the text.
pub fn judge_run(text: &str, extent: Extent) -> Result<Report, Vec<Diagnostic>> {
    judge(text, extent, false)
}

/// Like [`judge_run`], but the text's `expect` lines must be met too. A violation that the text
/// expects is no failure.
///
/// # Errors
/// What is wrong with the text.
pub fn judge_expectations(text: &str, extent: Extent) -> Result<Report, Vec<Diagnostic>> {
    judge(text, extent, true)
}

fn judge(text: &str, extent: Extent, expects: bool) -> Result<Report, Vec<Diagnostic>> {
    let scenario = parse(text, DECLARATIONS)?;
    let Some(protocol) = find(scenario.protocol()) else { return Err(Vec::new()) };
    let play = |extent| play(&scenario, protocol, extent, expects);
    let mut report = play(extent);
    if extent.twice {
        let again = play(Extent { twin: false, search: false, ..extent });
        if again.digest != report.digest {
            let both = format!(
                "two runs of the same scenario differ: digest {}, then {}",
                report.digest, again.digest
            );
            report.disagreements.push(both);
        }
    }
    Ok(report)
}

fn play(scenario: &Scenario, protocol: &Registered, extent: Extent, expects: bool) -> Report {
    let mut world = world_of(scenario, protocol);
    let judged = if expects { scenario.clone() } else { without_expectations(scenario) };
    let mut judge = Judge::new(&judged, protocol.declaration, &world);
    let mut counter = Counter::new(protocol.declaration);
    // The twin knows Raft's promises: it has nothing to say where they are not made.
    let hints = profile(protocol.declaration.name).and_then(|profile| profile.random_runs);
    let has_twin = extent.twin && hints.is_some_and(|hints| hints.reference_checker);
    let mut twin = has_twin.then(|| Twin::new(world.kernel.servers));
    let counts: Vec<bool> = (0..protocol.declaration.checks.len())
        .map(|check| is_promised(scenario, protocol.declaration, check) && !judge.expects(check))
        .collect();
    // Where one copy is not promised nobody needs to know whether the clients saw one.
    let one_copy = protocol.declaration.checks.iter().zip(&counts);
    let one_copy =
        one_copy.filter(|(check, _)| check.kind() == CheckKind::Linearizability).any(|(_, &c)| c);
    let is_counted = |check: u8| counts[usize::from(check)];
    let counts = |violation: &&Violation| is_counted(violation.check);
    let mut disagreements = Vec::new();
    let mut events: Vec<TraceEvent> = Vec::new();
    let end_us = scenario.end_us().unwrap_or(PLAY_US);
    let (mut broken, mut has_ended) = (false, false);
    let spent = loop {
        events.clear();
        events.append(&mut world.kernel.out);
        events.iter().for_each(|event| counter.take(event));
        if !judge.is_empty() {
            judge.after(&events, &world);
            // Only lines count here: a violated check that is not promised does not end the run.
            broken = judge.has_failed_line(&world);
        }
        if let Some(twin) = &mut twin {
            disagreements.extend(compare(twin, &world, &events));
        }
        let spent = world.kernel.steps >= STEPS_MAX || world.is_overloaded();
        let violated = world.violations().iter().any(|violation| counts(&violation));
        if spent || broken || violated || !disagreements.is_empty() {
            break spent;
        }
        let next_us = world.next_time().filter(|&next_us| next_us <= end_us);
        judge.before(next_us.unwrap_or(end_us + 1), &world);
        has_ended = next_us.is_none();
        if has_ended {
            break false;
        }
        world.step();
    };
    if extent.search && one_copy && world.violations().is_empty() {
        // The protocol's own order explained every answer, or an online search did.
        let found = world.members.search(SEARCH_BUDGET);
        if found == Verdict::Violated {
            disagreements.push("no order of operations explains the whole history".to_string());
        }
    }
    if has_ended && expects {
        judge.finish(end_us, &world);
    }
    let verdicts = judge.verdicts(if has_ended { end_us } else { world.kernel.now_us }, &world);
    let is_open = |verdict: &crate::run::Verdict| {
        verdict.outcome == Outcome::Unknown || verdict.status() == VerdictStatus::NotDue
    };
    let has_open_line = has_ended && expects && verdicts.iter().any(|v| v.line > 0 && is_open(v));
    let is_unknown = |check: u8| {
        is_counted(check) && matches!(world.last_judgement(check), Judgement::Unknown(_))
    };
    let has_unknown_check = (0..protocol.declaration.checks.len() as u8).any(is_unknown);
    let is_excused = |verdict: &crate::run::Verdict| {
        !expects && verdict.plain.ends_with(" of core") && has_lost_a_service(&world)
    };
    let unmet =
        verdicts.into_iter().filter(|v| v.line > 0 && v.fails && !is_excused(v)).map(|verdict| {
            // What is missing follows the words of a line that asks for progress.
            let why = verdict.detail.split_once(": ").map(|(_, why)| why);
            why.map_or(verdict.plain.clone(), |why| format!("{}: {why}", verdict.plain))
        });
    Report {
        digest: format!("{:016x}", world.kernel.digest_value()),
        violations: world.violations().iter().filter(counts).cloned().collect(),
        beyond: world.violations().iter().filter(|v| !counts(v)).cloned().collect(),
        broken: unmet.collect(),
        disagreements,
        unknown: spent || has_unknown_check || has_open_line,
        tally: counter.finish(scenario, &world, extent.random),
    }
}

/// Whether a service is down with a corrupt disk. `heal core` cannot start it and has no other to
/// take its place, so the cluster owes no progress.
fn has_lost_a_service(world: &World) -> bool {
    let kernel = &world.kernel;
    let mut services = kernel.nodes.iter().skip(kernel.servers.into()).take(kernel.services.into());
    services.any(|node| node.standing() == Status::Down && !node.disk.rotten.is_empty())
}

/// How many `expect` lines of a scenario [`judge_run`] ignores.
pub fn ignored_expectations(scenario: &Scenario) -> usize {
    let is_ignored = is_ignored_in(scenario);
    scenario.lines().filter(|(_, kind)| is_ignored(kind)).count()
}

/// Of all expectations, only the progress that `sweep --live` demands must hold for every seed:
/// that of a healed core, and that of a cluster in which it has made a disk hang.
fn is_ignored_in(scenario: &Scenario) -> impl Fn(&Kind) -> bool + use<> {
    let mut comments = scenario.statements.iter().filter_map(|it| it.comment.as_ref());
    let has_hang = comments.any(|comment| comment.trim() == STILL_HANGS);
    move |kind| match kind {
        Kind::Expect(Expectation::Within(Property::Progress, _, event)) => {
            event.name != "core" && !(has_hang && event.name == "disk")
        }
        kind => matches!(kind, Kind::Expect(_)),
    }
}

fn without_expectations(scenario: &Scenario) -> Scenario {
    let (is_ignored, mut scenario) = (is_ignored_in(scenario), scenario.clone());
    for statement in scenario.statements.iter_mut().filter(|it| is_ignored(&it.kind)) {
        statement.kind = Kind::Blank;
    }
    scenario
}

/// The twin looks at who was touched; what it finds the incremental checks must have found,
/// and what they find of elections and of the committed history it must see as well.
fn compare(twin: &mut Twin, world: &World, events: &[TraceEvent]) -> Option<String> {
    let checks = world.members.declaration().checks;
    let formal = |check: u8| checks[usize::from(check)].formal;
    let mut seen = Vec::new();
    let mut found = Vec::new();
    for event in events.iter().filter(|event| event.node.0 < world.kernel.servers) {
        if event.what == TraceEventKind::Boot {
            twin.forget(event.node);
        }
    }
    for event in events {
        if event.node.0 < world.kernel.servers && !seen.contains(&event.node) {
            seen.push(event.node);
            found.extend(twin.look(world, event.node));
        }
    }
    let known: Vec<&str> = world.violations().iter().map(|v| formal(v.check)).collect();
    if let Some(check) = found.iter().find(|check| !known.contains(check)) {
        return Some(format!(
            "the brute-force checker found a violation that the incremental one missed: {check}"
        ));
    }
    let by_trigger =
        |e: &TraceEvent| e.what == TraceEventKind::Line && e.sub == LineClass::When as u8;
    twin.blind |= events.iter().any(by_trigger);
    let must_see = ["Election safety", "State machine safety"];
    let missed = known.iter().find(|check| must_see.contains(check));
    match missed {
        Some(check) if found.is_empty() && !twin.blind => Some(format!(
            "the incremental checker found a violation that the brute-force one missed: \
                 {check}"
        )),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explore::random_text;

    #[test]
    fn correct_code_holds_and_every_means_agrees() {
        let all = Extent { random: true, search: true, twice: true, twin: true };
        for seed in 0..4 {
            let report = judge_run(&random_text(seed, &[]), all).expect("parses");
            assert!(report.holds(), "seed {seed}: {report:?}");
            assert!(report.tally.steps > 100);
        }
    }

    #[test]
    fn a_line_that_must_always_hold_is_judged_and_one_of_this_run_is_not() {
        let text = "protocol raft\nseed 3\nend 2s\nexpect no leader\nalways no leader\n";
        let report = judge_run(text, Extent::default()).expect("parses");
        assert_eq!(report.broken, ["always no leader"]);
        let text = text.replace("always no leader\n", "");
        assert!(judge_run(&text, Extent::default()).expect("parses").holds());
    }

    #[test]
    fn expectations_are_judged_on_request() {
        let judged = |lines: &str| {
            let text = format!("protocol raft\nseed 3\nend 2s\n{lines}\n");
            judge_expectations(&text, Extent::default()).expect("parses")
        };
        assert_eq!(judged("expect no leader").broken, ["expect no leader"]);
        assert_eq!(judged("expect violated one leader per term").broken.len(), 1);
        assert!(judged("expect leader").holds());
        assert!(judged("at 1900ms crash leader\nexpect leader within 5s of crash").unknown);
    }

    #[test]
    fn an_expected_violation_fails_only_where_expectations_are_ignored() {
        let has_it = |entry: &&crate::catalogue::Entry| entry.text.contains("bug forget-vote");
        let text = crate::catalogue::CATALOGUE.iter().find(has_it).expect("a scenario").text;
        assert!(!judge_run(text, Extent::default()).expect("parses").holds());
        assert!(judge_expectations(text, Extent::default()).expect("parses").holds());
    }

    #[test]
    fn a_check_that_nothing_exercises_is_never_judged() {
        let never = |text: &str| -> Vec<String> {
            let tally = judge_run(text, Extent::default()).expect("parses").tally;
            tally.never_judged().map(|(name, _)| name.to_string()).collect()
        };
        assert_eq!(never("protocol echo\nend 1s\n"), ["Replies match their requests"]);
        assert_eq!(never("protocol echo\nclient c1 every 100ms echo\nend 1s\n"), [""; 0]);
    }

    #[test]
    fn a_line_that_never_acts_is_missed() {
        let text = "protocol raft\nseed 3\nend 2s\nat 1s crash n1\nat 3s kill n2\n";
        let report = judge_run(text, Extent::default()).expect("parses");
        assert_eq!(report.tally.missing(), ["faults: kill"]);
        assert_eq!(report.tally.times("faults", "crash"), 1);
    }
}
