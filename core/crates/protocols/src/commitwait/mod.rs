//! Commit wait (Corbett et al., "Spanner: Google's Globally-Distributed Database", 2012). Servers
//! with independent clocks assign timestamps that respect real-time order, because each clock has a
//! known error bound and a server waits out that uncertainty before it replies. Reads at one
//! timestamp see a consistent snapshot across servers, without locks.
//!
//! This models TrueTime (section 3) as a wall clock with a declared bound, single-server writes
//! with commit wait (4.1.2, 4.2.1), and reads at a timestamp (4.1.3, 4.2.2). It omits Paxos
//! replication, two-phase commit and locks. The invariants are in `check`.

mod check;
mod client;
mod declare;
mod explain;
mod message;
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
pub use declare::Config;
pub use message::{Answer, Anything, Message, Record, Transaction, Wish};
pub use rules::{Rule, Rules};
pub use server::Server;

use crate::common::checks::deferred::judge_so_far;
use crate::common::checks::remains::as_concluded;
use crate::kit::*;

/// The commit-wait protocol.
pub struct CommitWait;

/// The protocol's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client's retry timeout.
    Retry,
    /// A timestamp that a server is waiting for should have passed by now.
    Passed,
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
        type Request = Transaction;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

/// The server that owns a key: the sum of its bytes modulo the number of servers. With three
/// servers, n1 owns x, n2 owns y and n3 owns z.
pub fn owner(key: &Text, servers: u16) -> NodeId {
    let sum: u64 = key.bytes().map(u64::from).sum();
    NodeId((sum % u64::from(servers.max(1))) as u16)
}

impl Node {
    fn config(&self) -> &Config {
        match self {
            Node::Server(server) => &server.config,
            Node::Client(client) => &client.config,
        }
    }
}

impl Protocol for CommitWait {
    type Process = Node;
    type Machine = Anything;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["truetime", "commitwait"]).related(&["spanner"]);
    const RANDOM_RUNS: Option<&'static crate::world::RandomRuns> = Some(&random::RANDOM_RUNS);

    hooks! {
        config = Config::new,
        request = Transaction::parse,
        judgement = judge_so_far,
        conclude = |view, check| view.checker().judgement(view, check),
        examine_loss = |view, check| as_concluded(view, check, &[declare::Invariant::Durability]),
        explain = explain::explain,
        why_not = why_not::why_not,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
    }

    /// Progress needs all servers, because keys are not replicated.
    fn suffices(_config: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() == usize::from(servers)
    }

    /// A clock's error outlasts the fault that caused it, and a read waits for all of it.
    fn adjust_live_run(draft: &mut Draft, _: u64, _: u64) {
        let text = draft.to_string();
        let moves_clock =
            |line: &str| matches!(line.split(' ').nth(2), Some("drift" | "step" | "slew"));
        let kept: Vec<&str> = text.lines().filter(|line| !moves_clock(line)).collect();
        *draft = Draft::new(&kept.join("\n"));
    }
}
