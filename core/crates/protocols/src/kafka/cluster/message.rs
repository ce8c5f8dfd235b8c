//! The cluster's messages and disk records.

use super::log::Assignment;
use super::{LogId, Stamp};
use crate::common::parts::epoch_log::Entry;
use crate::kafka::{self, message::Kind};
use crate::kit::*;
use crate::machine::Command;
use core::hash::{Hash, Hasher};

/// A message between any two nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// A key-value request or reply, or the replication of a cluster that has only one log.
    Plain(kafka::Message),
    /// Replication messages of one kind for one or more logs, which travel together.
    Bundle(Vec<(LogId, kafka::Message)>),
    /// A message from or to a producer or a consumer.
    Api(Api),
}

/// The requests that producers and consumers make, and their responses.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Api {
    /// Asks a server which partitions exist and who leads them.
    Lookup,
    /// The response to a `Lookup`, or to any request that reaches a server that is not the leader.
    Leaders(Vec<Route>),
    /// A batch of one record, which is a `Put` of its key and value.
    Produce {
        log: LogId,
        stamp: Stamp,
        record: Command,
    },
    /// The batch is in the log.
    Produced {
        log: LogId,
        stamp: Stamp,
        offset: u64,
    },
    /// The batch is not the next one that the leader expects of this producer.
    OutOfOrder {
        log: LogId,
        stamp: Stamp,
    },
    /// Asks for the committed records from an offset on. The leader answers when there are some.
    Poll {
        log: LogId,
        offset: u64,
    },
    Polled {
        log: LogId,
        offset: u64,
        records: Rc<[Entry]>,
    },
    /// Asks to be a member of the next generation.
    Join(Subscription),
    /// A new generation has formed. Only the group's leader is told who its members are.
    Joined {
        generation: u64,
        members: Vec<Subscription>,
    },
    /// Asks for the sender's partitions. The group's leader includes the assignment.
    Sync {
        generation: u64,
        assignment: Assignment,
    },
    /// A member's partitions with their committed offsets, and the number of partitions per topic
    /// that the assignment was made for.
    Assigned {
        generation: u64,
        offsets: Vec<(LogId, u64)>,
        partitions: u8,
    },
    Heartbeat {
        generation: u64,
    },
    /// The group is rebalancing, so the consumer must join again. A fenced consumer can no longer
    /// commit its offsets before it does so.
    Rejoin {
        generation: u64,
        is_fenced: bool,
    },
    Commit {
        generation: u64,
        log: LogId,
        offset: u64,
    },
    Committed {
        generation: u64,
        log: LogId,
        offset: u64,
    },
    Leave,
}

/// A log's leader, as far as a server knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Route {
    pub log: LogId,
    pub epoch: u64,
    pub leader: Option<NodeId>,
}

/// A consumer, with the partitions that it was last assigned and the generation of that assignment.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Subscription {
    pub consumer: NodeId,
    pub generation: u64,
    pub owned: Vec<LogId>,
}

impl Message {
    /// The replication message for this log, if this message carries one.
    pub(in crate::kafka) fn about(&self, log: LogId) -> Option<&kafka::Message> {
        match self {
            Message::Plain(message) => Some(message),
            Message::Bundle(parts) => parts.iter().find(|part| part.0 == log).map(|part| &part.1),
            Message::Api(_) => None,
        }
    }
}

/// A plain message hashes as its content alone.
impl Hash for Message {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Message::Plain(message) => message.hash(state),
            Message::Bundle(parts) => (u64::MAX, parts).hash(state),
            Message::Api(message) => (u64::MAX - 1, message).hash(state),
        }
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        let kind = match self {
            Message::Plain(message) => return message.kind(),
            Message::Bundle(parts) => return parts[0].1.kind(),
            Message::Api(Api::Lookup) => Kind::Lookup,
            Message::Api(Api::Leaders(_)) => Kind::Leaders,
            Message::Api(Api::Produce { .. }) => Kind::Produce,
            Message::Api(Api::Produced { .. }) => Kind::Produced,
            Message::Api(Api::OutOfOrder { .. }) => Kind::OutOfOrder,
            Message::Api(Api::Poll { .. }) => Kind::Poll,
            Message::Api(Api::Polled { .. }) => Kind::Polled,
            Message::Api(Api::Join(_)) => Kind::Join,
            Message::Api(Api::Joined { .. }) => Kind::Joined,
            Message::Api(Api::Sync { .. }) => Kind::Sync,
            Message::Api(Api::Assigned { .. }) => Kind::Assigned,
            Message::Api(Api::Heartbeat { .. }) => Kind::Heartbeat,
            Message::Api(Api::Rejoin { .. }) => Kind::Rejoin,
            Message::Api(Api::Commit { .. }) => Kind::Commit,
            Message::Api(Api::Committed { .. }) => Kind::Committed,
            Message::Api(Api::Leave) => Kind::Leave,
        };
        kind.index()
    }

    fn epoch(&self) -> u64 {
        if let Message::Plain(message) = self { message.epoch() } else { 0 }
    }

    fn number(&self) -> u64 {
        match self {
            Message::Plain(message) => message.number(),
            Message::Bundle(parts) => parts[0].1.number(),
            Message::Api(Api::Polled { offset, records, .. }) => offset + records.len() as u64,
            Message::Api(_) => 0,
        }
    }

    fn bytes(&self) -> u32 {
        const WITHOUT_RECORDS: usize = 96;
        let records = match self {
            Message::Plain(message) => return message.bytes(),
            Message::Bundle(parts) => return parts.iter().map(|part| part.1.bytes()).sum(),
            Message::Api(Api::Produce { record, .. }) => record.bytes(),
            Message::Api(Api::Polled { records, .. }) => records.iter().map(Entry::bytes).sum(),
            Message::Api(_) => 0,
        };
        (WITHOUT_RECORDS + records) as u32
    }
}

/// A disk record of one of a server's logs.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    pub(super) log: LogId,
    pub(super) record: kafka::Record,
}
