//! Single-decree Paxos: its servers, clients, parameters and one operation. `server` implements the
//! paper's rules, and `check` verifies the safety properties.

mod check;
mod declare;
mod explain;
mod explored;
mod machine;
mod message;
mod picture;
mod random;
mod rules;
mod server;
mod situation;
#[cfg(test)]
mod tests;
mod why_not;

pub use check::Invariants;
pub use declare::Config;
pub use machine::{Chosen, Decree, Propose};
#[cfg(test)]
use message::Value;
pub use message::{Ballot, Message, Record};
pub use rules::{Rule, Rules};
pub use server::{Attempt, Server};

use crate::kit::*;
use declare::State;

/// The single-decree Paxos protocol, which chooses one value.
pub struct Paxos;

impl Config {
    /// The quorum size for this many servers.
    fn quorum(&self, servers: u16) -> u16 {
        if self.rules.is_on(Rule::Majority) { majority(servers) } else { servers.div_ceil(2) }
    }
}

/// Paxos's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A ballot's timeout, or the proposer's back-off.
    Round,
    /// A client's retry timeout.
    Retry,
}

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        /// Proposer, acceptor and learner.
        Server(Server),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Propose;
        type Response = Chosen;
        type Timer = Timer;
        type Config = Config;
    }
}

impl ClientProtocol for Node {
    stock_client!(Message::Request, Message::Reply, Timer::Retry, State::Client);

    fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
        Client::new(first_server(cx, &config.first_servers, 0), config.patience)
    }
}

impl Protocol for Paxos {
    type Process = Node;
    type Machine = Decree;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names =
        Names::aliases(&["single-decree-paxos", "basic-paxos", "synod"]).related(&["consensus"]);
    const HANGING_DISK: Option<HangingDisk> = Some(HangingDisk::MAJORITY.leaderless());
    const RANDOM_RUNS: Option<&'static crate::world::RandomRuns> = Some(&random::RANDOM_RUNS);

    hooks! {
        config = Config::new,
        judgement = |view, check| view.checker().judgement(check),
        examine_loss = check::examine_loss,
        explain = explain::explain,
        why_not = why_not::why_not,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<Propose> {
        let text = call.arguments.first().cloned().unwrap_or_else(|| fresh.to_string());
        Some(Propose(text.as_str().into()))
    }

    fn ignores_command(node: &Node, _: u8, _: &[u64]) -> Option<&'static str> {
        matches!(node, Node::Server(server) if server.is_traitor).then_some("is already a traitor")
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Round)
    }
}
