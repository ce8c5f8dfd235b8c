//! Liveness testing in the style of TigerBeetle's VOPR. The faults of a random run stop, a random
//! quorum (the core) is healed while the other nodes stay broken, and the cluster must make
//! progress within a stated time. This module only rewrites the scenario. `world` chooses and heals
//! the core.

mod hanging_disk;

pub(super) use hanging_disk::STILL_HANGS;

use crate::declare::{Parameter, Unit};
use crate::language::*;
use crate::language::{Draft, parse};
use crate::protocols::{DECLARATIONS, find};
use alloc::string::ToString;
use alloc::vec;
use alloc::vec::Vec;
use happens_before_sim::design::Setting;

/// The deadline for progress allows for this many of the longest election timeouts.
const ELECTION_TIMEOUTS_ALLOWED: u64 = 20;
/// The deadline also allows a client to try every server this many times.
const CLIENT_ROUNDS_ALLOWED: u64 = 4;
/// The deadline for a design, whose breakers, health checks and backlogs take seconds to recover.
const DESIGN_RECOVERY_US: u64 = 15_000_000;

/// Turns a scenario into a liveness test: its faults stop by two thirds of its length, then a core
/// is healed and must make progress.
///
/// For a protocol that promises progress while a server's disk hangs, one seed in four gets that
/// fault in place of its own.
pub fn liveness_test(scenario: Scenario) -> Scenario {
    if let Some(scenario) = hanging_disk::liveness_test(&scenario) {
        return scenario;
    }
    demand_progress_under(scenario, |bound_us, gst_us| Timing::Partial { bound_us, gst_us })
}

/// The time limits of a liveness test.
struct Deadlines {
    /// The longest that a message takes.
    bound_us: u64,
    /// The longest election timeout.
    election_us: u64,
    /// How soon an operation must be answered.
    within_us: u64,
}

/// Lengthens the timeouts that are too short for any progress.
fn relax_timeouts(scenario: &mut Scenario) -> Deadlines {
    let bound_us = scenario.latency().high.max(500) * 2;
    let round_trip_us = 2 * (bound_us + scenario.disk().high);
    let election_us = raise_timeout(scenario, "election-timeout", 3 * round_trip_us);
    let client_timeout_us = raise_timeout(scenario, "client-timeout", 3 * round_trip_us);
    raise_timeout(scenario, "round-timeout", 2 * round_trip_us);
    // Proposers that retry at once would outbid each other for ever.
    widen_range(scenario, "back-off", 4 * round_trip_us);
    let tries = CLIENT_ROUNDS_ALLOWED * (u64::from(scenario.nodes()) + 1);
    Deadlines {
        bound_us,
        election_us,
        within_us: ELECTION_TIMEOUTS_ALLOWED * election_us + tries * client_timeout_us,
    }
}

/// Like [`liveness_test`], but under any timing model and without the hanging disk. `timing`
/// receives the bound on message delay and the global stabilisation time, in microseconds.
pub(super) fn demand_progress_under(
    mut scenario: Scenario,
    timing: impl Fn(u64, u64) -> Timing,
) -> Scenario {
    let Deadlines { bound_us, within_us, .. } = relax_timeouts(&mut scenario);
    let within_us = if scenario.is_design() { DESIGN_RECOVERY_US } else { within_us };
    let promises = scenario.promise_lines();
    let end_us = scenario.length_us();
    let core_us = (end_us / 1_500).max(10) * 1_000;
    let faults_end_us = core_us * 8 / 10;
    for statement in &mut scenario.statements {
        match &mut statement.kind {
            // A design's nodes follow from these lines, and its faults may name those nodes.
            Kind::At { action: Action::ChangeDesign(it), .. }
                if it.setting == Setting::Instances => {}
            Kind::At { time_us, action }
                if *time_us > faults_end_us && !matches!(action, Action::Request(..)) =>
            {
                statement.kind = Kind::Blank;
            }
            // The core is a majority of all servers, so they must all be members throughout.
            Kind::At { action: Action::Tell(_, command), .. }
                if ["add", "remove", "learner", "members"].contains(&command.name.as_str()) =>
            {
                statement.kind = Kind::Blank;
            }
            Kind::Set { node: None, name, .. } if name == "members" => statement.kind = Kind::Blank,
            Kind::When { by_us, .. } => {
                *by_us = Some(by_us.map_or(faults_end_us, |us| us.min(faults_end_us)))
            }
            Kind::Chaos(chaos) if chaos.from_us < faults_end_us => {
                chaos.until_us = Some(faults_end_us)
            }
            // This chaos would begin only after the faults must have stopped.
            Kind::Chaos(_) => statement.kind = Kind::Blank,
            Kind::End(_) | Kind::Timing(_) | Kind::Expect(_) | Kind::Goal(_) => {
                statement.kind = Kind::Blank
            }
            _ => {}
        }
    }
    scenario.statements.extend(promises);
    let latency_us = scenario.latency().high;
    end_own_faults(&mut scenario, latency_us, core_us);
    let clients: Vec<NodeName> = match scenario.roster() {
        Some(roster) => roster.node_names().split_off(roster.servers().into()),
        None => scenario.clients().map(|client| client.name.into()).collect(),
    };
    let at = |action| Kind::At { time_us: core_us, action };
    let core = EventName::new("core", None);
    let mut added = vec![
        Kind::Timing(timing(bound_us, core_us - 1)),
        at(Action::HealCore),
        Kind::Expect(Expectation::Within(Property::Progress, within_us, core)),
        Kind::End(core_us + within_us + 1_000),
    ];
    // Progress means an answered operation. Without clients only the checks are judged.
    added.retain(|kind| !clients.is_empty() || !matches!(kind, Kind::Expect(_)));
    added.extend(clients.into_iter().map(|name| at(Action::Restart(Selector::Names(vec![name])))));
    scenario.statements.retain(|statement| statement.kind != Kind::Blank);
    scenario.statements.extend(added.into_iter().map(Statement::new));
    scenario
}

/// Lets the protocol end the faults that it injects through parameters.
fn end_own_faults(scenario: &mut Scenario, latency_us: u64, core_us: u64) {
    let Some(registered) = find(scenario.protocol()) else { return };
    let mut draft = Draft::new(&scenario.to_string());
    let before = draft.to_string();
    (registered.adjust_live)(&mut draft, latency_us, core_us);
    let after = draft.to_string();
    if after != before
        && let Ok(adjusted) = parse(&after, DECLARATIONS)
    {
        *scenario = adjusted;
    }
}

/// Raises a timeout to at least `min_us`, if the scenario sets it, and returns its upper bound.
/// Otherwise it returns twice `min_us`.
fn raise_timeout(scenario: &mut Scenario, parameter: &str, min_us: u64) -> u64 {
    let declared = DECLARATIONS.iter().find(|it| it.name == scenario.protocol());
    let takes_range = declared.is_some_and(|it| {
        let range = |p: &Parameter| p.name == parameter && p.unit == Unit::DurationRange;
        it.parameters.iter().any(range)
    });
    for statement in &mut scenario.statements {
        if let Kind::Set { node: None, name, value: Value::Duration(range) } = &mut statement.kind
            && name == parameter
        {
            range.low = range.low.max(min_us);
            // A wide range makes one candidate time out well before the others.
            range.high = if takes_range { range.high.max(2 * range.low) } else { range.low };
            return range.high;
        }
    }
    2 * min_us
}

/// Raises the upper bound of a range to at least `high_us`, if the scenario sets it.
fn widen_range(scenario: &mut Scenario, parameter: &str, high_us: u64) {
    for statement in &mut scenario.statements {
        if let Kind::Set { node: None, name, value: Value::Duration(range) } = &mut statement.kind
            && name == parameter
        {
            range.high = range.high.max(high_us);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explore::{CrossChecks, judge_run, random_run};
    use crate::test_seeds::random_seeds;

    #[test]
    #[ignore = "long"]
    fn a_core_makes_progress() {
        let mut without_core = Vec::new();
        for seed in random_seeds(0..12) {
            let text = liveness_test(random_run("raft", seed, &[])).to_string();
            let report = judge_run(&text, CrossChecks::default()).expect("parses");
            assert!(
                report.holds(),
                "seed {seed}: {:?} {:?}\n{text}",
                report.broken,
                report.violations
            );
            let cores = u64::from(!text.contains(STILL_HANGS));
            let healed = report.tally.times("faults", "heal core");
            assert!(healed <= cores, "seed {seed}");
            without_core.extend((healed < cores).then_some(seed));
        }
        // Damaged disks can leave too few servers for a core, but that is rare.
        assert!(without_core.len() <= 4, "{without_core:?}");
    }

    #[test]
    fn a_missed_deadline_counts_even_if_no_step_follows_it() {
        let text = "protocol raft\nnodes 3\nclient c1\nat 1s heal core\nat 1001ms crash all\n\
                    expect progress within 3s of core\nend 5s\n";
        let report = judge_run(text, CrossChecks::default()).expect("parses");
        assert_eq!(report.broken.len(), 1, "{:?}", report.broken);
    }

    #[test]
    fn a_core_that_makes_no_progress_is_reported() {
        // The election timeout is shorter than the latency, so no leader is ever elected.
        let text = "protocol raft\nnodes 3\nlatency 40ms..50ms\nclient c1 every 100ms put x\n\
                    set election-timeout 10ms..12ms\nset heartbeat 5ms\nat 1s heal core\n\
                    expect progress within 3s of core\nend 5s\n";
        let report = judge_run(text, CrossChecks::default()).expect("parses");
        assert_eq!(report.broken.len(), 1);
        assert!(report.broken[0].contains("there is no leader"), "{:?}", report.broken);
    }
}
