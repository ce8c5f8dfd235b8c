//! Generates a random scenario for a protocol and a seed. Every setting is drawn again for each
//! seed (swarm testing, Groce et al. 2012), because no single mix of faults finds every bug. The
//! faults stay within the protocol's fault model, so a violation found here is a real one.
//!
//! A protocol that has [`RandomRuns`] hints gets a scenario tailored to it, and any other gets a
//! generic [`Trial`]. Each part of a scenario draws from its own numbered random stream. Changing
//! the order of the draws within a stream changes the scenario of every seed.

mod cluster;
mod design;
mod faults;
mod hanging_disk;
mod messages;
mod network;
mod trial;
mod triggers;
mod workload;

pub use hanging_disk::HANGING_DISK;
pub use trial::{System, Trial};

use crate::declare::Declaration;
use crate::language::*;
use crate::protocols::find;
use crate::rng::Rng;
use crate::world::RandomRuns;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;
use cluster::add_cluster;
use faults::{add_chaos, add_faults};
use hanging_disk::add_hanging_disk;
use happens_before_primitives::order::CompactSort;
use messages::add_message_faults;
use network::add_link_settings;
use trial::generic_scenario;
use triggers::add_triggers;
use workload::{add_commands, add_requests};

/// All kinds of fault that `chaos` knows.
pub(super) const CHAOS_KINDS: [ChaosKind; 6] = [
    ChaosKind::Crash,
    ChaosKind::Partition,
    ChaosKind::Pause,
    ChaosKind::Clock,
    ChaosKind::Disk,
    ChaosKind::Link,
];

/// Actions with their times in microseconds, which become `at` lines.
type Timed = Vec<(u64, Action)>;

/// A protocol that has hints for its random runs.
#[derive(Clone, Copy)]
struct HintedProtocol {
    declaration: &'static Declaration,
    hints: &'static RandomRuns,
}

impl HintedProtocol {
    fn of(protocol: &str) -> Option<HintedProtocol> {
        let registered = find(protocol)?;
        Some(HintedProtocol { declaration: registered.declaration, hints: registered.random_runs? })
    }

    /// The kinds of message from a client to a server: `request` if there is such a kind, and
    /// otherwise all that the hints list neither as replies nor as messages between servers.
    fn requests(self) -> Vec<&'static str> {
        let is_listed =
            |name| self.hints.replies.contains(name) || self.hints.messages.contains(name);
        let names = self.declaration.messages.iter().map(|message| &message.name);
        let all: Vec<&str> = names.filter(|name| !is_listed(name)).copied().collect();
        if all.contains(&"request") { vec!["request"] } else { all }
    }

    /// Whether clients can ask for this operation.
    fn supports(self, operation: &str) -> bool {
        self.declaration.operations.iter().any(|it| it.name == operation)
    }
}

/// The size and time scales of a run, from which its faults and requests are drawn.
struct Shape {
    protocol: HintedProtocol,
    nodes: u16,
    clients: u16,
    /// The mean latency.
    latency_us: u64,
    /// The longest election timeout.
    election_us: u64,
    end_us: u64,
}

/// [`random_text_of`] for Raft.
pub fn random_text(seed: u64, bugs: &[String]) -> String {
    random_text_of("raft", seed, bugs)
}

/// [`random_run`] as text.
pub fn random_text_of(protocol: &str, seed: u64, bugs: &[String]) -> String {
    random_run(protocol, seed, bugs).to_string()
}

/// The random scenario for this protocol and seed, with these bugs switched on. A protocol without
/// [`RandomRuns`] hints gets a [`Trial`] with random values for its parameters.
pub fn random_run(protocol: &str, seed: u64, bugs: &[String]) -> Scenario {
    let mut scenario = match HintedProtocol::of(protocol) {
        Some(protocol) => hinted_scenario(protocol, seed, bugs),
        None => generic_scenario(protocol, seed, bugs),
    };
    if let Some(registered) = find(protocol) {
        add_hanging_disk(&mut scenario, registered.declaration, seed);
    }
    scenario
}

/// The scenario for a protocol with hints.
fn hinted_scenario(protocol: HintedProtocol, seed: u64, bugs: &[String]) -> Scenario {
    let mut kinds = vec![
        Kind::Title(format!("Random run {seed}")),
        Kind::Protocol(ProtocolLine::new(protocol.declaration.name, bugs)),
        Kind::Seed(seed),
    ];
    let shape = add_cluster(protocol, seed, &mut kinds);
    let mut timed = Vec::new();
    add_faults(seed, &shape, &mut timed);
    add_message_faults(seed, &shape, &mut kinds, &mut timed);
    add_triggers(seed, &shape, &mut kinds, &mut timed);
    add_requests(seed, &shape, &mut timed);
    add_commands(seed, &shape, &mut timed);
    add_chaos(seed, &mut kinds);
    add_link_settings(seed, &shape, &mut kinds);
    if relies_on_clocks(protocol, &kinds) {
        // The protocol's hints have already set how far its clocks may drift.
        timed.retain(|(_, action)| !matches!(action, Action::Drift(..)));
    }
    timed.retain(|&(time_us, _)| time_us < shape.end_us);
    timed.order_by_key(|&(time_us, _)| time_us);
    kinds.extend(timed.into_iter().map(|(time_us, action)| Kind::At { time_us, action }));
    kinds.push(Kind::End(shape.end_us));
    let statements = kinds.into_iter().map(Statement::new).collect();
    Scenario::new(statements)
}

/// Whether the protocol tolerates clock drift under none of its settings, and the scenario does not
/// declare the system asynchronous.
fn relies_on_clocks(protocol: HintedProtocol, kinds: &[Kind]) -> bool {
    let untolerated = protocol.declaration.faults.beyond;
    let is_asynchronous = kinds.contains(&Kind::Timing(Timing::Asynchronous));
    !is_asynchronous
        && untolerated.iter().any(|fault| fault.fault == "drift" && fault.given.is_empty())
}

fn server(number: u64) -> Name {
    Name { prefix: 'n', number: number as u16 }
}

fn client(number: u64) -> Name {
    Name { prefix: 'c', number: number as u16 }
}

fn only(name: Name) -> Selector {
    Selector::of([name])
}

/// Two different numbers from `1..=max`, where `max` is at least 2.
fn distinct_pair(rng: &mut Rng, max: u64) -> (u64, u64) {
    let a = rng.between(1, max);
    let b = rng.between(1, max - 1);
    (a, if b >= a { b + 1 } else { b })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::language::parse;
    use crate::protocols::DECLARATIONS;

    #[test]
    fn every_random_scenario_survives_printing_and_parsing() {
        let names = DECLARATIONS.iter().map(|it| it.name);
        for protocol in names.filter(|name| HintedProtocol::of(name).is_some()) {
            for seed in crate::test_seeds::test_seeds(500) {
                let scenario = random_run(protocol, seed, &[]);
                let text = scenario.to_string();
                match parse(&text, DECLARATIONS) {
                    Ok(parsed) => assert_eq!(parsed, scenario, "{protocol}, seed {seed}"),
                    Err(errors) => panic!("seed {seed}: {}", errors[0].render(&text, "random.hb")),
                }
            }
        }
    }

    #[test]
    fn switching_on_a_bug_changes_nothing_else() {
        let with = random_text(3, &["forget-vote".to_string()]);
        let without = random_text(3, &[]);
        assert_eq!(with.replace(" with bug forget-vote", ""), without);
    }
}
