//! Turns a counterexample into a scenario that reproduces it. Every message is held until a line
//! delivers it, and the timeouts are too long to fire by themselves. The scenario is run to confirm
//! that it violates the same check.

use super::Counterexample;
use super::counterexample::Move;
use crate::declare::{Declaration, Unit};
use crate::language::parse;
use crate::language::{Action, Kind, Name, Scenario};
use crate::protocols::{DECLARATIONS, Registered, find};
use crate::run::world_of;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The time between two transitions, and before the first. It is longer than a transition's
/// immediate effects take.
const INTERVAL_US: u64 = 20_000;
/// A sync that never completes in the counterexample lasts this many intervals.
const ENDLESS_SYNC_INTERVALS: u64 = 500;
/// How many seeds to try, because the seed decides which unsynced records survive a crash.
const SEEDS_MAX: u64 = 64;

/// A scenario that reproduces a counterexample, which a search of `text` from `from_us` has found.
/// It is `None` if the scenario language cannot express the counterexample.
pub fn counterexample_text(
    text: &str,
    from_us: u64,
    counterexample: &Counterexample,
) -> Option<String> {
    let scenario = parse(text, DECLARATIONS).ok()?;
    let protocol = find(scenario.protocol())?;
    let seeds = if from_us == 0 { 1..=SEEDS_MAX } else { scenario.seed()..=scenario.seed() };
    seeds.into_iter().find_map(|seed| {
        let script =
            write_scenario(&scenario, protocol.declaration, from_us, counterexample, seed)?;
        violates_first(&script, protocol, counterexample.check).then_some(script)
    })
}

/// Whether the scenario parses, and this check is the first that it violates.
fn violates_first(text: &str, protocol: &Registered, check: u8) -> bool {
    let Ok(scenario) = parse(text, DECLARATIONS) else { return false };
    let Some(end_us) = scenario.end_us() else { return false };
    let mut world = world_of(&scenario, protocol);
    world.play_until(end_us, |it| !it.violations().is_empty());
    world.violations().first().is_some_and(|violation| violation.check == check)
}

fn write_scenario(
    scenario: &Scenario,
    declaration: &Declaration,
    from_us: u64,
    counterexample: &Counterexample,
    seed: u64,
) -> Option<String> {
    let start_us = if from_us == 0 { INTERVAL_US } else { from_us + 5 * INTERVAL_US };
    let mut lines = opening_lines(scenario, declaration, from_us, seed);
    let last_client = scenario.clients().map(|client| client.name.number).max().unwrap_or(0);
    let client = |number: usize| Name { prefix: 'c', number: last_client + number as u16 };
    for number in 1..=counterexample.calls.len() {
        let mut arrivals = counterexample.moves.iter().filter_map(|step| match step {
            Move::Request(request, server) if *request == number => Some(server),
            _ => None,
        });
        if let Some(server) = arrivals.next() {
            lines.push(format!("client {} at {server}", client(number)));
        }
        if arrivals.next().is_some() {
            return None; // Only a client's timeout causes a retry, and no line can schedule it.
        }
    }
    let suspends_servers = from_us > 0;
    let mut timed = Vec::new();
    for sent in &counterexample.messages {
        match (sent.from_before, sent.arrived) {
            (false, true) => lines.push(format!("hold {}", sent.name)),
            (false, false) => lines.push(format!("drop {}", sent.name)),
            (true, true) => timed.push((from_us, format!("hold {}", sent.name))),
            (true, false) => timed.push((from_us, format!("drop {}", sent.name))),
        }
    }
    for sync in &counterexample.syncs {
        let steps = sync.ended.map_or(ENDLESS_SYNC_INTERVALS, |ended| (ended - sync.begun) as u64);
        let before_us = start_us + sync.begun as u64 * INTERVAL_US - 2_000;
        let (server, span_us) = (&sync.server, steps * INTERVAL_US);
        timed.push((before_us, format!("disk {server} slow by {span_us}us")));
    }
    if suspends_servers {
        timed.push((from_us, "latency 1ms".to_string()));
        timed.push((from_us, "heal".to_string()));
        timed.push((from_us, "suspend all".to_string()));
    }
    let mut at_us = start_us;
    let mut duplicated = None;
    for step in &counterexample.moves {
        if let (Move::Deliver(message, false), Some(earlier)) = (step, duplicated)
            && *message == earlier
        {
            at_us += INTERVAL_US; // Both copies have already arrived, one after the other.
            continue;
        }
        if let Move::Sync(_) = step {
            at_us += INTERVAL_US; // A `disk slow` line makes the sync complete at this time.
            continue;
        }
        let (server, line) = line_of(step, counterexample, &client)?;
        if let Move::Deliver(message, true) = step {
            duplicated = Some(*message);
            let name = &counterexample.messages.get(*message)?.name;
            timed.push((at_us - 500, format!("duplicate {name}")));
        }
        if suspends_servers {
            timed.push((at_us - 1_000, format!("resume {server}")));
            timed.push((at_us + INTERVAL_US / 2, format!("suspend {server}")));
        }
        timed.push((at_us, line));
        if let Move::Cut(server) = step {
            timed.push((at_us + 1_000, format!("restart {server}")));
        }
        at_us += INTERVAL_US;
    }
    lines.extend(timed.into_iter().map(|(time_us, line)| format!("at {time_us}us {line}")));
    lines.push(format!("end {at_us}us"));
    let plain = declaration.checks.get(usize::from(counterexample.check))?.plain.to_lowercase();
    lines.push(format!("expect violated {plain}"));
    let script = lines.join("\n") + "\n";
    // Print it again to normalise the lines and their times.
    Some(parse(&script, DECLARATIONS).ok()?.to_string())
}

/// The server that takes a transition, and the line that causes it.
fn line_of(
    step: &Move,
    counterexample: &Counterexample,
    client: &impl Fn(usize) -> Name,
) -> Option<(String, String)> {
    Some(match step {
        Move::Deliver(message, _) => {
            let name = &counterexample.messages.get(*message)?.name;
            let to = name.split("->").nth(1)?.split(' ').next()?;
            (to.to_string(), format!("deliver {name}"))
        }
        Move::Timeout(server) => (server.clone(), format!("timeout {server}")),
        Move::Cut(server) => (server.clone(), format!("crash {server}")),
        Move::Boot(server) => (server.clone(), format!("restart {server}")),
        Move::Request(number, server) => {
            let call = counterexample.calls.get(*number - 1)?;
            (server.clone(), format!("{} {call}", client(*number)))
        }
        // No line can cause these.
        Move::Beat(_) | Move::Sync(_) => return None,
    })
}

/// The scenario's first lines. If the search started during a run, they are the original lines up
/// to that time. If it started at time 0, they describe only the cluster.
fn opening_lines(
    scenario: &Scenario,
    declaration: &Declaration,
    from_us: u64,
    seed: u64,
) -> Vec<String> {
    let is_kept = |kind: &Kind| match kind {
        Kind::Protocol(_) | Kind::Nodes(_) | Kind::Log { .. } | Kind::Failures(_) => true,
        Kind::Set { node, name, .. } => {
            from_us > 0 || node.is_some() || !is_duration(declaration, name)
        }
        Kind::At { time_us, .. } => from_us > 0 && *time_us <= from_us,
        Kind::Client { .. } | Kind::Network { .. } | Kind::Disk(_) | Kind::Timing(_) => from_us > 0,
        Kind::When { then: Action::Say(..), .. } => false,
        Kind::Seed(_) | Kind::Fate { .. } | Kind::When { .. } => from_us > 0,
        _ => false,
    };
    let mut lines = alloc::vec!["scenario \"The shortest counterexample\"".to_string()];
    let kept = scenario.statements.iter().filter(|statement| is_kept(&statement.kind));
    lines.extend(kept.map(ToString::to_string));
    if from_us == 0 {
        lines.push(format!("seed {seed}"));
        lines.push("latency 1ms".to_string());
        lines.push("disk 1us".to_string());
        lines.extend(scenario.clients().map(|client| format!("client {}", client.name)));
        for parameter in declaration.parameters {
            if is_duration(declaration, parameter.name) {
                lines.push(format!("set {} {}us", parameter.name, parameter.range.1));
            }
        }
    }
    lines
}

fn is_duration(declaration: &Declaration, name: &str) -> bool {
    let parameter = declaration.parameters.iter().find(|parameter| parameter.name == name);
    parameter.is_some_and(|p| matches!(p.unit, Unit::Duration | Unit::DurationRange))
}
