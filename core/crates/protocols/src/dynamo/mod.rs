//! A Dynamo-style register (DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store",
//! 2007). Each key has N replicas on a ring. A read waits for R of them, and a write for W.
//! Concurrent versions are kept as siblings or resolved by last-write-wins. The register favours
//! availability and is not linearizable; its invariants are in `check`.

mod check;
mod client;
mod declare;
mod explain;
mod merkle;
mod message;
mod object;
mod picture;
mod random;
mod rules;
mod server;
mod situation;
#[cfg(test)]
mod tests;
mod why_not;

pub use self::client::Client;
pub use check::Invariants;
pub use declare::{Config, Quorum};
pub use message::{Message, Record};
pub use object::{Object, Version};
pub use rules::{Rule, Rules};
pub use server::{Kept, Kind, Server};

use crate::kit::*;
use crate::machine::{Answer, Command, KeyValue};
use crate::quorum::fewest_that_meet;
use declare::AntiEntropy;

/// The value that `delete` writes.
const TOMBSTONE: &str = "deleted";

/// The Dynamo protocol.
pub struct Dynamo;

impl Config {
    /// The number of replicas of each key, given the number of servers.
    pub fn n(&self, servers: u16) -> u16 {
        self.replicas.clamp(1, servers.max(1))
    }

    /// The number of replicas that must store a write.
    pub fn w(&self, servers: u16) -> u16 {
        let n = self.n(servers);
        if self.write_quorum == 0 { majority(n) } else { self.write_quorum.min(n) }
    }

    /// The number of replicas that must answer a read.
    pub fn r(&self, servers: u16) -> u16 {
        let n = self.n(servers);
        let set = if self.read_quorum == 0 { majority(n) } else { self.read_quorum.min(n) };
        match self.quorum {
            Quorum::Strict => set.max(fewest_that_meet(self.w(servers), n)),
            Quorum::AsSet | Quorum::Sloppy => set,
        }
    }

    /// Whether a server's own rounds of anti-entropy compare Merkle trees. It answers other
    /// servers' hashes either way.
    fn uses_trees(&self) -> bool {
        self.anti_entropy == AntiEntropy::Merkle
    }

    /// Whether anti-entropy is on.
    fn compares(&self) -> bool {
        self.anti_entropy != AntiEntropy::Off
    }

    /// All servers in ring order, starting at the key's position. The position is the sum of the
    /// key's bytes rather than a hash, so that a reader can work it out. With two to six servers,
    /// the key x starts at n1.
    pub fn ring(&self, key: &Text, servers: u16) -> impl Iterator<Item = NodeId> + use<> {
        let sum: u64 = key.bytes().map(u64::from).sum();
        let (first, servers) = ((sum % u64::from(servers.max(1))) as u16, servers);
        (0..servers).map(move |step| NodeId((first + step) % servers))
    }
}

/// The protocol's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A replica has not answered the coordinator in time.
    Patience,
    /// The next attempt at hinted handoff.
    Handoff,
    /// The next round of anti-entropy.
    Compare,
    /// A client's retry timeout.
    Retry,
}

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(Server),
        Client(Client),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Command;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for Dynamo {
    type Process = Node;
    type Machine = KeyValue;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] = &[
        Prerequisite::on_choice(&["compare"], "anti-entropy", &["on", "merkle"]),
        Prerequisite::on_choice(&["tree-depth"], "anti-entropy", &["merkle"]),
    ];
    const NAMES: Names = Names::aliases(&["leaderless-replication", "quorum-replication"])
        .related(&["replication", "cassandra", "riak", "dynamodb", "quorum", "quorums"]);
    const RANDOM_RUNS: Option<&'static crate::world::RandomRuns> = Some(&random::RANDOM_RUNS);

    hooks! {
        config = Config::new,
        judgement = |view, check| view.checker().judgement(view, check),
        conclude = |view, check| view.checker().conclude(view, check),
        examine_loss = check::examine_loss,
        explain = explain::explain,
        why_not = why_not::why_not,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    fn overrules(config: &Config, servers: u16, parameter: &str) -> Option<(u64, &'static str)> {
        const AT_MOST_N: &str = "a quorum cannot be larger than N";
        let (n, r, w) = (config.replicas, config.read_quorum, config.write_quorum);
        let (used, why) = match parameter {
            "n" if n > servers => (servers, "N cannot be larger than the number of servers"),
            "w" if w > config.w(servers) => (config.w(servers), AT_MOST_N),
            "r" if r > config.r(servers) => (config.r(servers), AT_MOST_N),
            "r" if r > 0 => (
                config.r(servers),
                "“quorum strict” requires R + W > N; add “set quorum as-set” to keep your value",
            ),
            _ => return None,
        };
        Some((used.into(), why))
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<Command> {
        match &call.arguments[..] {
            [key] if call.name == declare::DELETE.name => {
                Some(Command::Put(key.as_str().into(), TOMBSTONE.into()))
            }
            arguments => Command::parse(&call.name, arguments, fresh),
        }
    }

    fn ignores_command(_: &Node, _: u8, arguments: &[u64]) -> Option<&'static str> {
        let is_valid = matches!(arguments, [1..=server::LOADED_MAX]);
        (!is_valid).then_some("can only load from 1 to 2000 keys")
    }

    /// Whether every key has a quorum of its replicas up. A sloppy quorum can use any servers.
    fn suffices(config: &Config, servers: u16, up: &[NodeId]) -> bool {
        let (n, up) = (config.n(servers), up.len() as u16);
        let left = match config.quorum {
            Quorum::Sloppy => up,
            Quorum::Strict | Quorum::AsSet => n.saturating_sub(servers.saturating_sub(up)),
        };
        left >= config.r(servers).max(config.w(servers))
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Compare)
    }
}
