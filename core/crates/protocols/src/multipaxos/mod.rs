//! Multi-Paxos: its servers, clients, parameters and operations. `server` implements the papers'
//! rules, and `check` verifies the safety properties.

mod check;
mod declare;
mod explain;
mod log;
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
pub use log::Slot;
pub use message::{Ballot, Message, Record};
pub use rules::{Rule, Rules};
pub use server::{Role, Server};

use crate::common::checks::survival::judge_survival;
use crate::kit::*;
use crate::machine::{Answer, Command, KeyValue};
use crate::quorum::fewest_that_meet;
use declare::{PHASE_1_QUORUM, PHASE_2_QUORUM, State};

/// The Multi-Paxos protocol, replicating a key-value store.
pub struct MultiPaxos;

/// Parameters and rules of a run.
#[derive(Clone, Debug, Hash)]
pub struct Config {
    /// Which rules are on.
    pub rules: Rules,
    /// The time between heartbeats, in µs.
    pub heartbeat_us: u64,
    /// The range of election timeouts, in µs.
    pub election_us: (u64, u64),
    /// The requested sizes of the phase-1 and phase-2 quorums. 0 means a majority.
    pub quorums: (u16, u16),
    /// Whether a leader with a lease answers reads locally.
    pub by_lease: bool,
    /// The length of a lease, in µs.
    pub lease_us: u64,
    /// How much faster one clock may run than another, in parts per million.
    pub drift_ppm: u64,
    /// The clients' retry policy.
    pub patience: RetryPolicy,
    /// For each client, the server that it contacts first.
    pub first_servers: Vec<Option<NodeId>>,
}

impl Config {
    /// The sizes of the phase-1 and phase-2 quorums for this many servers. "Quorums of different
    /// phases must intersect" (Howard et al. 2016, §3), so the phase-1 size is raised if necessary.
    pub fn quorums(&self, servers: u16) -> (u16, u16) {
        let wanted = |set: u16| if set == 0 { majority(servers) } else { set.min(servers) };
        let (phase_1, phase_2) = (wanted(self.quorums.0), wanted(self.quorums.1));
        if self.rules.is_on(Rule::QuorumsMeet) {
            (phase_1.max(fewest_that_meet(phase_2, servers)), phase_2)
        } else {
            (phase_1, phase_2)
        }
    }
}

/// Multi-Paxos's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// The election timeout.
    Election,
    /// A leader's next heartbeat.
    Heartbeat,
    /// A client's retry timeout.
    Retry,
}

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        /// An acceptor and learner, which can also become leader.
        Server(Server),
        Client(Client<Node>),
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

impl ClientProtocol for Node {
    stock_client!(Message::Request, Message::Reply, Timer::Retry, State::Client);

    fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
        Client::new(first_server(cx, &config.first_servers, 0), config.patience)
    }
}

impl Protocol for MultiPaxos {
    type Process = Node;
    type Machine = KeyValue;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] =
        &[Prerequisite::on_choice(&["lease", "clock-drift-bound"], "reads", &["lease"])];
    const NAMES: Names = Names::aliases(&["multi-paxos"]).related(&[
        "consensus",
        "log-replication",
        "state-machine-replication",
    ]);
    const HANGING_DISK: Option<HangingDisk> =
        Some(HangingDisk::MAJORITY.unless_set(&[declare::PHASE_1_QUORUM, declare::PHASE_2_QUORUM]));
    const RANDOM_RUNS: Option<&'static crate::world::RandomRuns> = Some(&random::RANDOM_RUNS);

    hooks! {
        config = Config::new,
        request = |call, fresh| Command::parse(&call.name, &call.arguments, fresh),
        judgement = |view, check| view.checker().judgement(check),
        conclude = conclude,
        examine_loss = check::examine_loss,
        explain = explain::explain,
        why_not = why_not::why_not,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    fn can_commit(node: &Node, servers: u16, reached: &[(NodeId, &Node)]) -> bool {
        let Node::Server(server) = node else { return true };
        reached.len() >= usize::from(server.config.quorums(servers).1)
    }

    fn suffices(config: &Config, servers: u16, up: &[NodeId]) -> bool {
        let (phase_1, phase_2) = config.quorums(servers);
        up.len() >= usize::from(phase_1.max(phase_2))
    }

    fn overrules(config: &Config, servers: u16, parameter: &str) -> Option<(u64, &'static str)> {
        let used = config.quorums(servers);
        let (set, used) = match config.quorums {
            (set @ 1.., _) if parameter == PHASE_1_QUORUM => (set, used.0),
            (_, set @ 1..) if parameter == PHASE_2_QUORUM => (set, used.1),
            _ => return None,
        };
        let why = if used < set {
            "there are no more servers"
        } else {
            "the quorums of the two phases must intersect"
        };
        Some((used.into(), why))
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Election)
    }
}

fn conclude(view: &WorldView<MultiPaxos>, check: u8) -> Result<Judgement, Finding> {
    judge_survival(view, check, declare::Invariant::Durability, || view.checker().find_loss(view))
}

/// Servers are not interchangeable, because each owns different ballots and the higher one wins.
impl Explored for MultiPaxos {}
