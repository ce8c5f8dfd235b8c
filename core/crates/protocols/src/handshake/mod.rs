//! Authentication and secure channels, against an intruder that controls the network.
//!
//! The handshakes are Needham-Schroeder's with the fix from Lowe, "Breaking and Fixing the
//! Needham-Schroeder Public-Key Protocol Using FDR" (1996), and a signed Diffie-Hellman exchange
//! modelled on TLS 1.3. Cryptography is symbolic: values are labels, and `intruder::Knowledge` says
//! what can be done with them.

mod check;
mod declare;
mod explain;
mod intruder;
mod message;
mod party;
mod picture;
mod random;
mod symbols;
#[cfg(test)]
mod tests;

use crate::kit::*;
use core::hash::{Hash, Hasher};
use declare::{Admin, Config};
use message::{Message, Record};

/// The protocol.
pub struct SecureChannel;

const ALICE: NodeId = NodeId(0);
const BOB: NodeId = NodeId(1);
/// The intruder. The other two send every message to it, whoever the message is for.
const MALLORY: NodeId = NodeId(2);

fn name(node: NodeId) -> &'static str {
    match node {
        ALICE => "Alice",
        BOB => "Bob",
        _ => "Mallory",
    }
}

/// The other one of the two honest parties.
fn other(party: NodeId) -> NodeId {
    if party == ALICE { BOB } else { ALICE }
}

/// The protocol's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A caller has waited too long for the responder's welcome.
    Retry,
    /// The intruder starts to send every message that it can build. This timer never fires by
    /// itself, only in exhaustive search or through a `timeout` line.
    TryEverything,
}

/// What the nodes keep on their disks. Sessions and their keys are never stored.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Entry {
    /// A party has used its fresh value with this number.
    Used(u64),
    /// A party has accepted this record.
    Accepted(Record),
    /// The intruder has received this message from this party.
    Heard(NodeId, Message),
}

/// State that is only for display. Exhaustive search merges states that differ in nothing else.
#[derive(Clone, Debug, Default)]
struct Unhashed<T>(T);

impl<T> Hash for Unhashed<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

nodes! {
    /// The intruder or an honest party.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Intruder(Box<intruder::Intruder>),
        Party(Box<party::Party>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Entry;
        type Request = UnitRequest;
        type Response = Done;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for SecureChannel {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;

    fn config(setup: &Setup) -> Config {
        Config::new(setup)
    }

    fn request(_: &OperationCall, _: u64) -> Option<UnitRequest> {
        None
    }

    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        random::adjust(draft, latency_us, rng);
    }

    fn ignores_command(node: &Node, command: u8, arguments: &[u64]) -> Option<&'static str> {
        let command = Admin::at(command)?;
        match node {
            Node::Intruder(intruder) => intruder.plan(command, arguments).err(),
            Node::Party(party) => party.obstacle_to(command),
        }
    }

    /// Exhaustive search fires this timer, so it needs no line that sets the intruder loose.
    fn election_timer() -> Option<Timer> {
        Some(Timer::TryEverything)
    }

    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() == usize::from(servers)
    }

    fn judgement(view: &WorldView<Self>, check: u8) -> Judgement {
        view.checker().judgement(check)
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        explain::explain(violation, trace, names)
    }

    fn diagram(view: &WorldView<Self>, _: &Past) -> Diagram {
        picture::diagram(view)
    }

    fn label(message: &Message) -> Option<Chip> {
        Some(picture::label(message))
    }

    fn narration() -> &'static str {
        include_str!("narration.txt")
    }
}

impl Explored for SecureChannel {
    /// What a node knows after a restart does not depend on the order of its entries.
    fn disk<H: Hasher>(entries: &mut dyn Iterator<Item = &Entry>, state: &mut H) {
        let mut entries: Vec<&Entry> = entries.collect();
        entries.sort_unstable();
        entries.hash(state);
    }
}
