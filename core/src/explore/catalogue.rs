//! Runs the catalogue's scenarios under chaos, one for each seed. A scenario loses its expectations
//! and its bugs, and gains a `chaos` line whose intensity varies with the seed. The faults stay
//! within the protocol's fault model, so a violation found here is a real one.

use super::generate::CHAOS_KINDS;
use crate::catalogue::CATALOGUE;
use crate::declare::{Argument, Operation};
use crate::draw::Purpose;
use crate::faults::Fault;
use crate::language::*;
use crate::language::{TRAITOR, parse};
use crate::protocols::DECLARATIONS;
use crate::rng::Rng;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The length of each run.
const END_US: u64 = 32_000_000;

/// [`chaos_run`] as text.
pub fn chaos_text(seed: u64, bugs: &[String]) -> String {
    chaos_run(seed, bugs).to_string()
}

/// Scenarios with more nodes are skipped. One with a thousand nodes would take as long as all the
/// others together.
const NODES_MAX: u16 = 100;

/// A scenario from the catalogue, with random faults. Consecutive seeds go through the catalogue,
/// and each pass through it uses the next intensity.
///
/// `bugs` are switched on in Raft's scenarios. If there are any, every other protocol gets a random
/// set of its own bugs.
pub fn chaos_run(seed: u64, bugs: &[String]) -> Scenario {
    // The features may leave the catalogue empty.
    let entry_count = CATALOGUE.len().max(1) as u64;
    let mut rng = Rng::new(seed, Purpose::Generate, 100);
    let first = (seed % entry_count) as usize;
    let entries = CATALOGUE.iter().cycle().skip(first).take(CATALOGUE.len());
    let mut scenarios = entries.map(|entry| parse(entry.text, DECLARATIONS).unwrap_or_default());
    let is_small = |scenario: &Scenario| scenario.nodes() <= NODES_MAX;
    let mut scenario = scenarios.find(is_small).unwrap_or_default();
    let protocol = DECLARATIONS.iter().find(|it| it.name == scenario.protocol());
    let original = scenario.clone();
    let tolerated =
        |fault: &Fault| protocol.is_some_and(|protocol| fault.is_tolerated(protocol, &original));
    let keep = |statement: &Statement| {
        let is_kept = match &statement.kind {
            Kind::Expect(_)
            | Kind::Goal(_)
            | Kind::Always(_)
            | Kind::Never(_)
            | Kind::End(_)
            | Kind::Title(_)
            | Kind::Chaos(_)
            | Kind::Seed(_) => false,
            // Chaos adds traitors of its own, and only as many as the protocol tolerates.
            Kind::At { action: Action::Tell(_, command), .. }
                if command.name.starts_with(TRAITOR) =>
            {
                false
            }
            Kind::At { action, .. } | Kind::When { then: action, .. } => {
                !matches!(action, Action::Say(..)) && action.fault().is_none_or(tolerated)
            }
            fate @ Kind::Fate { .. } => fate.fault().is_none_or(tolerated),
            _ => true,
        };
        is_kept && statement.kind != Kind::Blank
    };
    scenario.statements.retain(keep);
    for statement in &mut scenario.statements {
        statement.comment = None;
        if let Kind::Protocol(line) = &mut statement.kind {
            line.bugs = match line.name.as_str() {
                "raft" => bugs.to_vec(),
                _ if bugs.is_empty() => Vec::new(),
                other => random_bugs_of(other, seed),
            };
        }
    }
    let number = scenario.clients().count() as u16 + 1;
    let operations = protocol.map_or(&[][..], |protocol| protocol.operations);
    let line = Statement::new;
    let busy = busy_client(&mut rng, number, operations);
    if !operations.is_empty() {
        scenario.statements.push(line(busy));
    }
    scenario.statements.push(line(Kind::Seed(seed)));
    scenario.statements.push(line(Kind::Chaos(random_chaos(&mut rng, seed / entry_count))));
    scenario.statements.push(line(Kind::End(END_US)));
    scenario
}

/// A random set of Raft's bugs, determined by the seed.
pub fn random_bugs(seed: u64) -> Vec<String> {
    random_bugs_of("raft", seed)
}

fn random_bugs_of(protocol: &str, seed: u64) -> Vec<String> {
    let mut rng = Rng::new(seed, Purpose::Generate, 101);
    let percent = *rng.pick(&[5, 20, 50, 90]);
    let all = crate::protocols::find(protocol).map_or(&[][..], |found| found.declaration.bugs);
    all.iter().filter(|_| rng.percent(percent)).map(|bug| bug.name.to_string()).collect()
}

/// One more client that keeps the cluster busy.
fn busy_client(rng: &mut Rng, number: u16, declared: &[Operation]) -> Kind {
    // Values are omitted, so that the client uses a fresh number each time.
    let call = |operation: &Operation| {
        let keys = operation.arguments.iter().filter(|argument| **argument == Argument::Key);
        OperationCall {
            name: operation.name.to_string(),
            arguments: keys
                .zip(["x", "y", "z"].iter().cycle())
                .map(|(_, key)| key.to_string())
                .collect(),
        }
    };
    let operations = declared.iter().filter(|it| it.name != "cas").map(call).collect();
    let name = Name { prefix: 'c', number: 50 + number };
    Kind::Client { name, at: None, every_us: Some(rng.between(20_000, 200_000)), operations }
}

fn random_chaos(rng: &mut Rng, round: u64) -> Chaos {
    // Half of the runs draw from everything, the others from a few kinds (swarm testing).
    let all = rng.percent(50);
    let kinds = CHAOS_KINDS.into_iter().filter(|_| rng.percent(40)).collect();
    Chaos {
        seed: None,
        intensity: (round % 10) as u8 + 1,
        kinds: if all { Vec::new() } else { kinds },
        keep_majority: rng.percent(50),
        beyond_model: false,
        from_us: 0,
        until_us: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_seeds::random_seeds;

    #[test]
    fn every_scenario_can_be_read_with_its_chaos() {
        for seed in random_seeds(0..CATALOGUE.len() as u64) {
            let text = chaos_text(seed, &[]);
            assert_eq!(parse(&text, DECLARATIONS).err(), None, "seed {seed}:\n{text}");
        }
    }
}
