//! Commit wait: writes at several servers, each with a clock of its own, get timestamps that
//! nobody's real time contradicts, because clocks say how far off they may be and servers wait
//! that out (Corbett et al., "Spanner: Google's Globally-Distributed Database", 2012). Reads of
//! several servers at one timestamp see one state, and lock nothing.
//!
//! What is here of Spanner: TrueTime (section 3) as a wall clock and a declared bound; timestamps
//! of single-server writes and their commit wait (4.1.2, 4.2.1); reads at a timestamp (4.1.3,
//! 4.2.2). Replication by Paxos, two-phase commit and locks are not. What must hold stands in
//! `check`.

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
#[doc(hidden)]
pub use crate::released::commitwait::*;
pub use check::Invariants;
pub use declare::Config;
pub use message::{Answer, Anything, Found, Message, Record, Transaction, Version, Wish};
pub use rules::{Rule, Rules};
pub use server::{Commit, Server};

use crate::common::checks::deferred::judge_so_far;
use crate::common::checks::remains::as_concluded;
use crate::kit::*;

/// The protocol.
pub struct CommitWait;

/// Timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client asks again.
    Retry,
    /// A timestamp that a server waits for should have passed.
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

/// The server that owns a key: its letters, added up, modulo the servers. With three servers x is
/// n1's, y is n2's and z is n3's.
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

    /// Nobody can stand in for the owner of a key.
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
