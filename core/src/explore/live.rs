//! Liveness in the manner of TigerBeetle's VOPR: a random run whose faults end, after which a
//! drawn core is made whole while the rest stays broken, and progress is demanded within a bound
//! that the text states. Only rewrites a text; what makes a core stands in `world`.

mod hanging_disk;

pub(super) use hanging_disk::STILL_HANGS;

use crate::declare::{Parameter, Unit};
use crate::protocols::{DECLARATIONS, profile};
use crate::scenario::ast::*;
use crate::scenario::{Draft, parse};
use alloc::string::ToString;
use alloc::vec;
use alloc::vec::Vec;

/// Progress is demanded within so many of the longest election timeouts, ...
const ELECTIONS: u64 = 20;
/// ... and so many tries of a client at every server.
const ROUNDS: u64 = 4;

/// The same run with its faults over by two thirds of it, a core healed, and progress demanded.
///
/// For a protocol that promises progress while a server's disk hangs, one seed in four gets that
/// fault in place of its own.
pub fn demand_progress(scenario: Scenario) -> Scenario {
    if let Some(scenario) = hanging_disk::demand_progress(&scenario) {
        return scenario;
    }
    ask_for_progress(scenario, |bound_us, gst_us| Timing::Partial { bound_us, gst_us })
}

/// The times of a run in which progress is demanded.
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
    let round_us = 2 * (bound_us + scenario.disk().high);
    let election_us = patient(scenario, "election-timeout", 3 * round_us);
    let try_us = patient(scenario, "client-timeout", 3 * round_us);
    patient(scenario, "round-timeout", 2 * round_us);
    // Proposers that come back at once outbid each other for ever.
    widen(scenario, "back-off", 4 * round_us);
    let tries = ROUNDS * (u64::from(scenario.nodes()) + 1);
    Deadlines { bound_us, election_us, within_us: ELECTIONS * election_us + tries * try_us }
}

/// The same in another system, made of the bound that messages get and of the time at which the
/// faults are over.
pub(super) fn ask_for_progress(
    mut scenario: Scenario,
    timing: impl Fn(u64, u64) -> Timing,
) -> Scenario {
    let Deadlines { bound_us, within_us, .. } = relax_timeouts(&mut scenario);
    let end_us = scenario.end_us().unwrap_or(10_000_000);
    let core_us = (end_us / 1_500).max(10) * 1_000;
    let calm_us = core_us * 8 / 10;
    for statement in &mut scenario.statements {
        match &mut statement.kind {
            Kind::At { time_us, action }
                if *time_us > calm_us && !matches!(action, Action::Request(..)) =>
            {
                statement.kind = Kind::Blank;
            }
            // The core is a majority of all servers: they are the members, and stay so.
            Kind::At { action: Action::Tell(_, order), .. }
                if ["add", "remove", "learner", "members"].contains(&order.name.as_str()) =>
            {
                statement.kind = Kind::Blank;
            }
            Kind::Set { name, .. } if name == "members" => statement.kind = Kind::Blank,
            Kind::When { by_us, .. } => *by_us = Some(by_us.map_or(calm_us, |us| us.min(calm_us))),
            Kind::Chaos(chaos) if chaos.from_us < calm_us => chaos.until_us = Some(calm_us),
            // It would only begin when all is to be calm.
            Kind::Chaos(_) => statement.kind = Kind::Blank,
            Kind::End(_) | Kind::Timing(_) | Kind::Expect(_) | Kind::Goal(_) => {
                statement.kind = Kind::Blank
            }
            _ => {}
        }
    }
    let latency_us = scenario.latency().high;
    end_own_faults(&mut scenario, latency_us, core_us);
    let clients: Vec<Name> = scenario.clients().map(|client| client.name).collect();
    let at = |action| Kind::At { time_us: core_us, action };
    let core = EventName { name: "core".to_string(), of: None };
    let mut more = vec![
        Kind::Timing(timing(bound_us, core_us - 1)),
        at(Action::HealCore),
        Kind::Expect(Expectation::Within(Property::Progress, within_us, core)),
        Kind::End(core_us + within_us + 1_000),
    ];
    // Progress means an answered operation. Without clients only the checks are judged.
    more.retain(|kind| !clients.is_empty() || !matches!(kind, Kind::Expect(_)));
    more.extend(clients.into_iter().map(|name| at(Action::Restart(Selector::Names(vec![name])))));
    scenario.statements.retain(|statement| statement.kind != Kind::Blank);
    scenario.statements.extend(more.into_iter().map(|kind| Statement { kind, comment: None }));
    scenario
}

/// Lets the protocol end the faults that it injects through parameters.
fn end_own_faults(scenario: &mut Scenario, latency_us: u64, core_us: u64) {
    let Some(profile) = profile(scenario.protocol()) else { return };
    let mut draft = Draft::new(&scenario.to_string());
    let before = draft.to_string();
    (profile.adjust_live)(&mut draft, latency_us, core_us);
    let after = draft.to_string();
    if after != before
        && let Ok(adjusted) = parse(&after, DECLARATIONS)
    {
        *scenario = adjusted;
    }
}

/// Sets a span to at least `least_us`, where the text sets it; its longest value, µs.
fn patient(scenario: &mut Scenario, parameter: &str, least_us: u64) -> u64 {
    let declared = DECLARATIONS.iter().find(|known| known.name == scenario.protocol());
    let ranges = declared.is_some_and(|known| {
        let range = |p: &Parameter| p.name == parameter && p.unit == Unit::DurationRange;
        known.parameters.iter().any(range)
    });
    for statement in &mut scenario.statements {
        if let Kind::Set { name, value: Value::Duration(range) } = &mut statement.kind
            && name == parameter
        {
            range.low = range.low.max(least_us);
            // A wide range, so that one candidate is first.
            range.high = if ranges { range.high.max(2 * range.low) } else { range.low };
            return range.high;
        }
    }
    2 * least_us
}

/// Sets the end of a range to at least `most_us`, where the text sets it.
fn widen(scenario: &mut Scenario, parameter: &str, most_us: u64) {
    for statement in &mut scenario.statements {
        if let Kind::Set { name, value: Value::Duration(range) } = &mut statement.kind
            && name == parameter
        {
            range.high = range.high.max(most_us);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explore::{Extent, judge_run, random_scenario};

    #[test]
    #[ignore = "long"]
    fn a_core_makes_progress() {
        for seed in 0..12 {
            let text = demand_progress(random_scenario(seed, &[])).to_string();
            let report = judge_run(&text, Extent::default()).expect("parses");
            assert!(
                report.holds(),
                "seed {seed}: {:?} {:?}\n{text}",
                report.broken,
                report.violations
            );
            let cores = u64::from(!text.contains(STILL_HANGS));
            assert_eq!(report.tally.times("faults", "heal core"), cores, "seed {seed}");
        }
    }

    #[test]
    fn a_missed_deadline_counts_even_if_no_step_follows_it() {
        let text = "protocol raft\nnodes 3\nclient c1\nat 1s heal core\nat 1001ms crash all\n\
                    expect progress within 3s of core\nend 5s\n";
        let report = judge_run(text, Extent::default()).expect("parses");
        assert_eq!(report.broken.len(), 1, "{:?}", report.broken);
    }

    #[test]
    fn a_core_that_makes_none_is_told_of() {
        // Election timeouts shorter than the way: nobody ever leads.
        let text = "protocol raft\nnodes 3\nlatency 40ms..50ms\nclient c1 every 100ms put x\n\
                    set election-timeout 10ms..12ms\nset heartbeat 5ms\nat 1s heal core\n\
                    expect progress within 3s of core\nend 5s\n";
        let report = judge_run(text, Extent::default()).expect("parses");
        assert_eq!(report.broken.len(), 1);
        assert!(report.broken[0].contains("there is no leader"), "{:?}", report.broken);
    }
}
