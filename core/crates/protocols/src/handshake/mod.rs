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
mod situation;
mod symbols;
#[cfg(test)]
mod tests;

use crate::common::checks::remains::nothing_at_stake;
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
    const NAMES: Names = Names::aliases(&["secure-channels", "key-exchange", "diffie-hellman"])
        .modes(&[Mode::new("handshake", "handshake", "needham-schroeder", &["needham-schroeder"])])
        .related(&["tls", "ssl", "wireguard"]);

    hooks! {
        config = Config::new,
        request = |_, _| None,
        judgement = |view, check| view.checker().judgement(check),
        examine_loss = nothing_at_stake,
        explain = explain::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = |view, _| picture::diagram(view),
        label = |message| Some(picture::label(message)),
        adjust_random_run = random::adjust,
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
}

impl Explored for SecureChannel {
    /// What a node knows after a restart does not depend on the order of its entries.
    fn disk<H: Hasher>(entries: &mut dyn Iterator<Item = &Entry>, state: &mut H) {
        let mut entries: Vec<&Entry> = entries.collect();
        entries.sort_unstable();
        entries.hash(state);
    }
}
