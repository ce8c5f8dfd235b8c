//! The whole cluster: many partitions, with the producers and the consumer group that use them.
//!
//! Every partition is one instance of the replication in the parent module, and so is the log in
//! which the group's coordinator keeps its state. A `Server` runs one replica of each.
//!
//! With one partition and no consumers, every message, record and timer hashes exactly as the
//! replication's own does, so such a run has the same digest with or without this layer.

mod assignor;
pub(super) mod check;
mod consumer;
mod coordinator;
mod leader;
mod log;
mod message;
mod operation;
pub(super) mod picture;
mod producer;
pub(super) mod random;
mod routes;
mod sequences;
mod server;
#[cfg(test)]
mod tests;
pub(super) mod why_not;

pub(super) use assignor::Assignor;
pub use check::Invariants;
pub use log::LogId;
pub(super) use log::{Stamp, is_command};
pub use message::{Message, Record};
pub use operation::{Answer, Command, Store};

use crate::kafka;
use crate::kit::client::Served;
use crate::kit::*;
use consumer::Consumer;
use producer::Producer;
use server::Server;

/// The most partitions that a topic can have.
pub(super) const PARTITIONS_MAX: u8 = 12;
/// The most topics that a cluster can have.
pub(super) const TOPICS_MAX: u8 = 4;
/// How many batches a leader remembers for each producer, which is also the limit on those in
/// flight.
pub(super) const BATCHES_REMEMBERED: usize = 5;

/// Parameters and rules of a run.
#[derive(Clone, Debug)]
pub struct Config {
    pub(super) replication: Rc<kafka::Config>,
    pub(super) topics: u8,
    /// How many partitions each topic starts with.
    pub(super) partitions: u8,
    pub(super) is_resizable: bool,
    pub(super) in_flight: usize,
    pub(super) has_group: bool,
    pub(super) assignor: Assignor,
    pub(super) work_us: u64,
    pub(super) consumer_timeout_us: u64,
    pub(super) rebalance_timeout_us: u64,
}

impl Config {
    fn is_on(&self, rule: kafka::Rule) -> bool {
        self.replication.rules.is_on(rule)
    }

    /// Whether the cluster has, or can come to have, more than one log.
    pub(super) fn is_partitioned(&self) -> bool {
        self.topics > 1 || self.partitions > 1 || self.is_resizable || self.has_group
    }

    /// The partitions of all topics, in order, given the number of partitions per topic.
    fn partitions_of_topics(&self, partitions: u8) -> impl Iterator<Item = LogId> + use<> {
        let of_topic =
            move |topic| (0..partitions).map(move |partition| LogId { topic, partition });
        (0..self.topics).flat_map(of_topic)
    }
}

/// The timers. Digests depend on the first four being in the order of the replication's own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A server's heartbeat, for all of its logs.
    Tick,
    /// A follower fetches again.
    Fetch(LogId),
    /// The high-water marks go to disk.
    Checkpoint,
    /// A client retries a key-value operation.
    Retry,
    /// A producer resends the batches that a partition has not acknowledged.
    Resend(LogId),
    /// A producer or consumer looks up the leaders, and a consumer repeats its open requests.
    Refresh,
    /// A consumer contacts its coordinator.
    Heartbeat,
    /// A consumer has finished processing a record.
    Work,
}

nodes! {
    /// A node of the cluster.
    #[derive(Clone, Debug)]
    #[non_exhaustive]
    pub enum Node {
        Server(Server),
        Producer(Producer),
        Consumer(Consumer),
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

type Context<'a> = crate::kit::Context<'a, Node>;

impl Served for Node {
    const RETRY: Timer = Timer::Retry;

    fn ask(id: RequestId, command: &Command) -> Message {
        Message::Plain(kafka::Message::Request(id, command.command.clone()))
    }
}

impl Node {
    /// A server's controller or broker for a partition of the first topic.
    pub fn replica(&self, partition: u8) -> Option<&kafka::Node> {
        self.replica_of(LogId { topic: 0, partition })
    }

    pub(super) fn replica_of(&self, log: LogId) -> Option<&kafka::Node> {
        Some(&self.replicas().iter().find(|replica| replica.log == log)?.node)
    }

    pub(super) fn broker(&self, log: LogId) -> Option<&kafka::Broker> {
        self.replicas().iter().find(|replica| replica.log == log)?.broker()
    }

    fn replicas(&self) -> &[server::Replica] {
        if let Node::Server(server) = self { &server.replicas } else { &[] }
    }

    /// The in-sync replicas of all logs, if this is the controller.
    pub(super) fn in_sync_replicas(&self) -> Vec<NodeId> {
        let controlled = self.replicas().iter().filter(|replica| replica.broker().is_none());
        let all = controlled.fold(kafka::Brokers(0), |all, replica| all.or(replica.state().isr));
        all.iter().collect()
    }

    /// Why this node would ignore an operator's command.
    pub(super) fn ignores(&self, command: kafka::declare::Admin) -> Option<&'static str> {
        use kafka::declare::Admin::{AddPartition, Join, Leave};
        match (self, command) {
            (Node::Server(server), AddPartition) => server.cannot_add_partition(),
            (_, AddPartition) => Some("is not the controller"),
            (Node::Consumer(consumer), Join) => consumer.is_subscribed.then_some("has joined"),
            (Node::Consumer(consumer), Leave) => (!consumer.is_subscribed).then_some("has left"),
            (_, Join | Leave) => Some("is not a consumer"),
        }
    }
}

/// The leader of a log with the highest epoch, among the brokers that are up.
pub(super) fn leader_of<'a>(
    view: &'a WorldView<kafka::Kafka>,
    log: LogId,
) -> Option<(NodeId, &'a kafka::Broker)> {
    let brokers = view.servers().filter_map(|id| Some((id, view.process(id)?.broker(log)?)));
    brokers.filter(|(_, broker)| broker.leads()).max_by_key(|(_, broker)| broker.partition.epoch)
}

/// Writes items one after another, with spaces between them.
fn words(items: &mut dyn Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(" ")
}
