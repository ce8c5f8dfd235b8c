//! Kafka. This module replicates one partition. A controller chooses the leader and the in-sync
//! replicas (ISR), and followers fetch from the leader. The high-water mark shows what is
//! committed, and leader epochs show where logs diverge (KIP-101, KIP-279). n1 is the controller,
//! and the other servers are brokers.
//!
//! `cluster` runs that replication once for each partition, and adds idempotent producers and a
//! consumer group. Its nodes are the ones that the simulator runs.

mod broker;
mod check;
mod cluster;
mod controller;
mod declare;
mod explain;
mod message;
mod picture;
mod rules;
mod situation;
#[cfg(test)]
mod tests;
mod why_not;

pub use broker::{Broker, Role};
pub use check::Invariants;
pub use controller::Controller;
pub use message::{Brokers, Message, Partition, Record};
pub use rules::{Rule, Rules};

use crate::common::checks::survival::judge_survival;
use crate::kit::*;
use crate::machine::{Answer, Command};
use declare::State;

/// The controller is always n1.
const CONTROLLER: NodeId = NodeId(0);

/// The protocol. Its process is a `ClusterNode`, which has a `Node` for each partition.
pub struct Kafka;

/// Parameters and rules of a run.
#[derive(Clone, Debug, Hash)]
pub struct Config {
    /// Which rules are on.
    pub rules: Rules,
    /// The interval between a broker's heartbeats, and the longest that a fetch waits for records,
    /// in µs.
    pub heartbeat_us: u64,
    /// How long the controller waits before it declares a silent broker dead, in µs.
    pub session_us: u64,
    /// How long a follower may lag before it leaves the in-sync replicas, in µs.
    pub lag_us: u64,
    /// The interval between checkpoints of the high-water mark, in µs.
    pub checkpoint_us: u64,
    /// Whether a producer waits for all in-sync replicas.
    pub acks_all: bool,
    /// With fewer in-sync replicas than this, writes with `acks=all` are neither accepted nor
    /// acknowledged.
    pub min_insync: u32,
    /// Whether an out-of-sync replica may become the leader when no in-sync replica can.
    pub unclean: bool,
    /// Whether a record must be on disk to count as replicated. In Kafka, memory is enough.
    pub flush: bool,
    /// The clients' retry policy.
    pub patience: RetryPolicy,
    /// The node that each client contacts first.
    pub first_servers: Vec<Option<NodeId>>,
}

impl Config {
    /// Whether a broker is removed from these in-sync replicas when it restarts.
    fn leaves_isr_on_restart(&self, broker: NodeId, isr: Brokers) -> bool {
        // The last replica always stays. With `flush sync` a restart loses nothing, so the
        // last two stay, and the partition keeps a replica to fail over to.
        let fewest = if self.flush { 2 } else { 1 };
        // Before leader epochs, Kafka had no broker epochs either, so it missed quick restarts.
        self.rules.is_on(Rule::LeaderEpoch) && isr.has(broker) && isr.count() > fewest
    }
}

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// The periodic tick for sending heartbeats and checking for timeouts.
    Tick,
    /// A follower retries its request to the leader.
    Fetch,
    /// The next checkpoint of the high-water mark.
    Checkpoint,
    /// A client's retry timeout.
    Retry,
}

nodes! {
    /// The controller, a broker or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        /// The controller, which is n1.
        Controller(Controller),
        /// A broker. Every server other than n1 is one.
        Broker(Broker),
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
        Client::new(first_server(cx, &config.first_servers, 1), config.patience)
    }
}

impl Partition {
    /// The in-sync replicas by name: "n2 n3".
    fn isr_names(&self) -> String {
        self.isr.iter().map(server_name).collect::<Vec<_>>().join(" ")
    }

    /// Starts an inspection with the fields that the controller and the brokers both have.
    fn inspect(&self, showing: String) -> Inspection<Timer> {
        Inspection::showing(showing)
            .field("epoch", self.epoch)
            .field("leader", self.leader.map_or("none".to_string(), server_name))
            .field("isr", self.isr_names())
    }
}

impl Protocol for Kafka {
    type Process = cluster::Node;
    type Machine = cluster::Store;
    type Check = cluster::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] = &[
        Prerequisite::on_choice(&["min-insync"], "acks", &["all"]),
        Prerequisite::on_count(
            &["assignor", "work", "consumer-timeout", "rebalance-timeout"],
            "consumers",
            1,
        ),
    ];
    const NAMES: Names = Names::aliases(&["apache-kafka"]);

    hooks! {
        config = cluster::Config::new,
        request = cluster::Command::parse,
        judgement = |view, check| view.checker().judgement(view, check),
        explain = explain::explain,
        conclude = conclude,
        examine_loss = cluster::check::examine_loss,
        waits = |view| cluster::why_not::rebalance(view).into_iter().collect(),
        narration = include_str!("narration.txt"),
        situation = situation::of,
        label = cluster::picture::label,
        adjust_random_run = cluster::random::adjust,
    }

    fn suffices(config: &cluster::Config, servers: u16, up: &[NodeId]) -> bool {
        let config = &config.replication;
        let brokers = if config.acks_all { config.min_insync as usize } else { 1 };
        up.contains(&CONTROLLER) && up.len() > brokers && up.len() >= usize::from(majority(servers))
    }

    fn relies_on(node: &cluster::Node) -> Vec<NodeId> {
        node.in_sync_replicas()
    }

    fn ignores_command(node: &cluster::Node, command: u8, _: &[u64]) -> Option<&'static str> {
        node.ignores(declare::Admin::at(command)?)
    }

    fn diagram(view: &WorldView<Kafka>, past: &Past) -> Diagram {
        if view.config().is_partitioned() {
            cluster::picture::diagram(view, past)
        } else {
            picture::diagram(view, past)
        }
    }

    fn observe(view: &WorldView<Kafka>, id: NodeId, events: &[TraceEvent], history: &mut History) {
        if view.config().is_partitioned() {
            cluster::picture::observe(view, history);
        } else {
            picture::observe(view, id, events, history);
        }
    }

    fn why_not(view: &WorldView<Kafka>, question: Question) -> Vec<Reason> {
        match question {
            Question::Leader => why_not::no_leader(view, cluster::LogId::FIRST),
            Question::Answer(id) => cluster::why_not::no_answer(view, id),
        }
    }
}

fn conclude(view: &WorldView<Kafka>, check: u8) -> Result<Judgement, Finding> {
    judge_survival(view, check, declare::Invariant::Survives, || {
        view.checker().find_loss(view.config())
    })
}
