//! Judges one run of a sweep. It plays the run to its end or its first violation, and counts what
//! it exercised. Some seeds also get slower cross-checks: a linearizability search over the whole
//! history, a second run, or the brute-force reference checker.

use super::check_counts::is_about_a_check;
use super::live::STILL_HANGS;
use super::promises::promises;
use super::reference_checker::ReferenceChecker;
use super::tally::{Counter, Tally};
use crate::check::{Verdict, Violation};
use crate::declare::{CheckKind, Declaration};
use crate::language::Diagnostic;
use crate::language::{Expectation, Kind, Property, Scenario, check_index};
use crate::protocols::{PROTOCOLS, Registered};
use crate::run::{
    Claim, ClaimKind, ClaimStatus, Claims, Conclusion, Judge, LineEffects, Played, read, world_of,
};
use crate::view::Status;
use crate::world::{Halt, LineClass, TraceEvent, TraceEventKind, World};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The maximum number of steps in one run of a sweep.
pub const STEPS_MAX: u64 = 5_000_000;

/// How many state-machine steps the linearizability search over a whole history may take.
const SEARCH_STEPS_MAX: u64 = 2_000_000;

/// Why a search does not judge an `expect` line.
pub(super) const NO_EXPECT: &str = "--no-expect leaves them out";

/// Which cross-checks a run gets, besides the protocol's own checks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CrossChecks {
    /// Whether the scenario is randomly generated. If so, the sweep expects some seed to reach each
    /// event that the protocol declares.
    pub random: bool,
    /// Search the whole history for a linearization. The result must agree with the protocol's own
    /// check.
    pub search: bool,
    /// Run the scenario a second time. The digest must be the same.
    pub twice: bool,
    /// Run the brute-force [`ReferenceChecker`](super::ReferenceChecker). It must agree with the
    /// incremental checks.
    pub twin: bool,
}

impl CrossChecks {
    /// The cross-checks for a seed. One seed in 16 gets the search, another one in 16 runs twice,
    /// and one in 64 gets the reference checker.
    pub fn of_seed(seed: u64, random: bool) -> CrossChecks {
        CrossChecks {
            random,
            search: seed.is_multiple_of(16),
            twice: seed % 16 == 5,
            twin: seed % 64 == 10,
        }
    }
}

/// Which claims of a scenario a run must meet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scrutiny {
    /// For a generated scenario: the checks that the protocol promises for it, its `always` and
    /// `never` lines, and the progress that a liveness test demands.
    Promises,
    /// Those, every other check unless the scenario expects it to be violated, and the effects of its
    /// lines. Only its `expect` lines are left out.
    AllButExpectations,
    /// Everything that [`Run::claims`](crate::run::Run::claims) judges.
    All,
}

/// The result of one run of a sweep.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The run's digest, as 16 hexadecimal digits.
    pub digest: String,
    /// Violations that fail the run. It stops at the first step that has any.
    pub violations: Vec<Violation>,
    /// Violations that do not fail the run, because the check is not promised for this scenario or
    /// the scenario expects them.
    pub beyond: Vec<Violation>,
    /// The scenario's lines that were judged and do not hold.
    pub broken: Vec<String>,
    /// A description of each cross-check that failed.
    pub disagreements: Vec<String>,
    /// A budget ran out, or a claim that counts could not be decided.
    pub unknown: bool,
    /// What the run exercised.
    pub tally: Tally,
}

impl Report {
    /// Whether a check, a line or a cross-check has failed.
    pub fn has_failed(&self) -> bool {
        !(self.violations.is_empty() && self.broken.is_empty() && self.disagreements.is_empty())
    }

    /// Whether the run has passed: nothing has failed, and nothing that counts lacks a verdict.
    pub fn holds(&self) -> bool {
        self.tally.claims(self.has_failed(), self.unknown).conclusion() == Conclusion::Holds
    }
}

/// Plays a generated scenario to its end or its first violation, and judges its
/// [promises](Scrutiny::Promises).
///
/// # Errors
/// The scenario is invalid.
pub fn judge_run(text: &str, cross_checks: CrossChecks) -> Result<Report, Vec<Diagnostic>> {
    judge_among(text, cross_checks, Scrutiny::Promises, PROTOCOLS)
}

/// Like [`judge_run`], for any scenario that names one of these protocols.
///
/// # Errors
/// The scenario is invalid.
pub fn judge_among(
    text: &str,
    cross_checks: CrossChecks,
    scrutiny: Scrutiny,
    protocols: &[Registered],
) -> Result<Report, Vec<Diagnostic>> {
    let (scenario, protocol) = read(text, protocols)?;
    let play = |cross_checks| play(&scenario, &protocol, cross_checks, scrutiny);
    let mut report = play(cross_checks);
    if cross_checks.twice {
        let again = play(CrossChecks { twin: false, search: false, ..cross_checks });
        if again.digest != report.digest {
            let message = format!(
                "two runs of the same scenario differ: digest {}, then {}",
                report.digest, again.digest
            );
            report.disagreements.push(message);
        }
    }
    Ok(report)
}

fn play(
    scenario: &Scenario,
    protocol: &Registered,
    cross_checks: CrossChecks,
    scrutiny: Scrutiny,
) -> Report {
    let (expects, is_written) = (scrutiny == Scrutiny::All, scrutiny != Scrutiny::Promises);
    let mut world = world_of(scenario, protocol);
    let judged = if expects { scenario.clone() } else { without_ignored_expectations(scenario) };
    let mut judge = Judge::new(&judged, protocol.declaration, &world);
    let mut counter = Counter::new(protocol.declaration);
    // The reference checker tests Raft's properties, so it applies only to protocols that have
    // them.
    let hints = protocol.random_runs;
    let has_reference = cross_checks.twin && hints.is_some_and(|hints| hints.reference_checker);
    let mut reference = has_reference.then(|| ReferenceChecker::new(world.kernel.servers));
    let counted: Vec<bool> = (0..protocol.declaration.checks.len())
        .map(|check| is_counted(check, scenario, protocol.declaration, scrutiny))
        .collect();
    // The search is needed only if linearizability is promised.
    let promises_linearizability = protocol.declaration.checks.iter().zip(&counted);
    let promises_linearizability = promises_linearizability
        .filter(|(check, _)| check.kind() == CheckKind::Linearizability)
        .any(|(_, &c)| c);
    let fails = |violation: &Violation, judge: &Judge, world: &World| {
        let check = usize::from(violation.check);
        counted[check] && !judge.is_expected(check, world)
    };
    let mut effects = LineEffects::default();
    let mut disagreements = Vec::new();
    let end_us = scenario.length_us();
    let (mut broken, mut hit_limit) = (false, false);
    let halt = world.play_until(end_us, |world| {
        let events = &world.kernel.out;
        events.iter().for_each(|event| counter.take(event));
        if is_written {
            let ids = world.kernel.events - events.len() as u32..;
            ids.zip(events).for_each(|(id, event)| effects.observe(id, event));
        }
        if !judge.is_empty() {
            judge.after(events, world);
            // Only lines count here: a violated check that is not promised does not end the run.
            broken = judge.has_failed_line(world);
        }
        if let Some(reference) = &mut reference {
            disagreements.extend(compare_checkers(reference, world, events));
        }
        hit_limit = world.kernel.steps >= STEPS_MAX || world.is_overloaded();
        let violated = world.violations().iter().any(|it| fails(it, &judge, world));
        let is_done = hit_limit || broken || violated || !disagreements.is_empty();
        if !is_done && !judge.is_empty() {
            let next_us = world.next_time().filter(|&next_us| next_us <= end_us);
            judge.before(next_us.unwrap_or(end_us + 1), world);
        }
        is_done
    });
    let has_ended = halt == Halt::Reached;
    if cross_checks.search && promises_linearizability && world.violations().is_empty() {
        // The protocol's own order or an online search has explained every answer, so a search of
        // the whole history must succeed too.
        let found = world.members.search(SEARCH_STEPS_MAX);
        if found == Verdict::Violated {
            disagreements.push("no order of operations explains the whole history".to_string());
        }
    }
    if has_ended {
        judge.finish(end_us, &world);
    }
    let verdicts = judge.verdicts(if has_ended { end_us } else { world.kernel.now_us }, &world);
    let lines = || verdicts.iter().filter(|verdict| verdict.line > 0);
    let mut tally = counter.tally(scenario, &world, cross_checks.random);
    let is_undecided = |verdict: &crate::run::Verdict| {
        let claim = Claim::of_verdict(verdict, has_ended);
        let mut checks = protocol.declaration.checks.iter().zip(&counted);
        let counts = match claim.kind {
            _ if is_written => true,
            ClaimKind::Check => checks.any(|(check, &counts)| counts && check.plain == claim.name),
            // A generated run may end before the deadline of its own demand for progress.
            kind => kind == ClaimKind::Invariant,
        };
        counts && claim.status == ClaimStatus::Unknown
    };
    let mut unknown = hit_limit || verdicts.iter().any(is_undecided);
    if is_written {
        for verdict in lines() {
            let text = scenario.statements[verdict.line as usize - 1].kind.to_string();
            let claim = Claim::of_verdict(verdict, has_ended);
            tally.add_line(Claim { kind: ClaimKind::of_line(&text), name: text, ..claim });
        }
        for (_, claim) in (Played { scenario, world: &world }).claims(&effects, end_us) {
            unknown |= claim.status == ClaimStatus::Unknown;
            tally.add_line(claim);
        }
    }
    let is_excused = |line: u32| {
        let kind = scenario.statements.get(line as usize - 1).map(|it| &it.kind);
        let is_of_core = matches!(kind, Some(Kind::Expect(Expectation::Within(.., event))) if event.name == "core");
        !expects && is_of_core && has_lost_a_service(&world)
    };
    let unmet = lines().filter(|it| it.fails && !is_excused(it.line)).map(|verdict| {
        let why = judge.reason_at(verdict.line);
        why.map_or(verdict.plain.clone(), |why| format!("{}: {why}", verdict.plain))
    });
    let (violations, beyond) =
        world.violations().iter().cloned().partition(|it| fails(it, &judge, &world));
    Report {
        digest: format!("{:016x}", world.kernel.digest_value()),
        violations,
        beyond,
        broken: unmet.collect(),
        disagreements,
        unknown,
        tally,
    }
}

/// Whether a service is down with a corrupt disk. `heal core` cannot start it and has no other to
/// take its place, so the cluster owes no progress.
fn has_lost_a_service(world: &World) -> bool {
    let kernel = &world.kernel;
    let mut services = kernel.nodes.iter().skip(kernel.servers.into()).take(kernel.services.into());
    services.any(|node| node.effective_status() == Status::Down && !node.disk.rotten.is_empty())
}

/// Whether a violation of this check fails a run, unless an `expect` line that is judged expects it.
fn is_counted(
    check: usize,
    scenario: &Scenario,
    declaration: &Declaration,
    scrutiny: Scrutiny,
) -> bool {
    let expects_it = |(_, line): (u32, &Kind)| {
        matches!(line, Kind::Expect(Expectation::Violated(name, _))
            if check_index(declaration, name) == Some(check))
    };
    let is_expected = scenario.lines().any(expects_it);
    match scrutiny {
        Scrutiny::All => !is_expected,
        Scrutiny::AllButExpectations if !is_expected => true,
        _ => promises(scenario, declaration, check),
    }
}

/// The claims that fail no run of a sweep of this scenario: its goals and, if the user wants that,
/// its `expect` lines.
pub fn skipped_by_sweep(scenario: &Scenario, scrutiny: Scrutiny) -> Claims {
    let (is_ignored, mut claims) = (is_ignored_in(scenario), Claims::default());
    let is_skipped =
        |line: &Kind| scrutiny != Scrutiny::All && is_ignored(line) && !is_about_a_check(line);
    claims.skip_lines(scenario, NO_EXPECT, is_skipped);
    claims.skip_lines(scenario, "", |line| matches!(line, Kind::Goal(_)));
    claims.skip_goals();
    claims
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

/// The scenario without the `expect` lines that [`judge_run`] ignores.
pub fn without_ignored_expectations(scenario: &Scenario) -> Scenario {
    let (is_ignored, mut scenario) = (is_ignored_in(scenario), scenario.clone());
    for statement in scenario.statements.iter_mut().filter(|it| is_ignored(&it.kind)) {
        statement.kind = Kind::Blank;
    }
    scenario
}

/// Runs the reference checker on the servers that these events involve, and describes any
/// disagreement. The incremental checks must find every violation that it finds. It must in turn
/// find their violations of election safety and state machine safety.
fn compare_checkers(
    reference: &mut ReferenceChecker,
    world: &World,
    events: &[TraceEvent],
) -> Option<String> {
    let checks = world.members.declaration().checks;
    let formal = |check: u8| checks[usize::from(check)].formal;
    let mut checked = Vec::new();
    let mut found = Vec::new();
    for event in events.iter().filter(|event| event.node.0 < world.kernel.servers) {
        if event.what == TraceEventKind::Boot {
            reference.reset_server(event.node);
        }
    }
    for event in events {
        if event.node.0 < world.kernel.servers && !checked.contains(&event.node) {
            checked.push(event.node);
            found.extend(reference.check_server(world, event.node));
        }
    }
    let reported: Vec<&str> = world.violations().iter().map(|v| formal(v.check)).collect();
    if let Some(check) = found.iter().find(|check| !reported.contains(check)) {
        return Some(format!(
            "the brute-force checker found a violation that the incremental one missed: {check}"
        ));
    }
    let is_trigger =
        |e: &TraceEvent| e.what == TraceEventKind::Line && e.sub == LineClass::When as u8;
    reference.blind |= events.iter().any(is_trigger);
    let always_visible = ["Election safety", "State machine safety"];
    let missed = reported.iter().find(|check| always_visible.contains(check));
    match missed {
        Some(check) if found.is_empty() && !reference.blind => Some(format!(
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
    use crate::test_seeds::random_seeds;

    fn judge_expectations(
        text: &str,
        cross_checks: CrossChecks,
    ) -> Result<Report, Vec<Diagnostic>> {
        judge_among(text, cross_checks, Scrutiny::All, PROTOCOLS)
    }

    #[test]
    fn correct_code_passes_every_cross_check() {
        let all = CrossChecks { random: true, search: true, twice: true, twin: true };
        for seed in random_seeds(0..4) {
            let report = judge_run(&random_text(seed, &[]), all).expect("parses");
            assert!(report.holds(), "seed {seed}: {report:?}");
            assert!(report.tally.steps > 100);
        }
    }

    #[test]
    fn always_lines_are_judged_and_expect_lines_are_ignored() {
        let text = "protocol raft\nseed 3\nend 2s\nexpect no leader\nalways no leader\n";
        let report = judge_run(text, CrossChecks::default()).expect("parses");
        assert_eq!(report.broken, ["always no leader: the leader is n2"]);
        let text = text.replace("always no leader\n", "");
        assert!(judge_run(&text, CrossChecks::default()).expect("parses").holds());
    }

    #[test]
    fn expectations_are_judged_on_request() {
        let judged = |lines: &str| {
            let text = format!("protocol raft\nseed 3\nend 2s\n{lines}\n");
            judge_expectations(&text, CrossChecks::default()).expect("parses")
        };
        assert_eq!(judged("expect no leader").broken, ["expect no leader: the leader is n2"]);
        assert_eq!(judged("expect violated one leader per term").broken.len(), 1);
        assert!(judged("expect leader").holds());
        assert!(judged("at 1900ms crash leader\nexpect leader within 5s of crash").unknown);
    }

    #[test]
    fn an_expected_violation_fails_only_where_expectations_are_ignored() {
        let has_bug = |entry: &&crate::catalogue::Entry| entry.text.contains("bug forget-vote");
        let text = crate::catalogue::CATALOGUE.iter().find(has_bug).expect("a scenario").text;
        assert!(!judge_run(text, CrossChecks::default()).expect("parses").holds());
        assert!(judge_expectations(text, CrossChecks::default()).expect("parses").holds());
    }

    #[test]
    fn a_check_that_nothing_exercises_is_never_judged() {
        let never = |text: &str| -> Vec<String> {
            let tally = judge_run(text, CrossChecks::default()).expect("parses").tally;
            tally.never_judged().map(|(name, _)| name.to_string()).collect()
        };
        assert_eq!(never("protocol echo\nend 1s\n"), ["Replies match their requests"]);
        assert_eq!(never("protocol echo\nclient c1 every 100ms echo\nend 1s\n"), [""; 0]);
    }

    #[test]
    fn a_fault_that_never_happens_is_reported_as_missing() {
        let text = "protocol raft\nseed 3\nend 2s\nat 1s crash n1\nat 3s kill n2\n";
        let report = judge_run(text, CrossChecks::default()).expect("parses");
        assert_eq!(report.tally.missing(), ["faults: kill"]);
        assert_eq!(report.tally.times("faults", "crash"), 1);
    }
}
