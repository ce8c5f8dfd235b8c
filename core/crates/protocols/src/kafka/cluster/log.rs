//! The names of the logs, and how producers and the coordinator store their records in them.
//!
//! A log's entry is a request ID and a key-value command. The records of this layer set the top bit
//! of the request's number, which keeps them out of the key-value store, and use the rest of that
//! number as their header.

use super::words;
use crate::common::parts::epoch_log::Entry;
use crate::kit::*;
use crate::machine::Command;
use core::fmt::{self, Display};
use core::hash::{Hash, Hasher};

const RECORD_BIT: u64 = 1 << 63;

/// A replicated log: a partition of a topic, or the coordinator's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogId {
    pub(super) topic: u8,
    pub(super) partition: u8,
}

impl LogId {
    /// The partition that every cluster has.
    pub(in crate::kafka) const FIRST: LogId = LogId { topic: 0, partition: 0 };
    /// The coordinator's log, Kafka's `__consumer_offsets`. It sorts after all partitions.
    pub(super) const OFFSETS: LogId = LogId { topic: u8::MAX, partition: 0 };

    /// The partition for a key, as Kafka's Java producer chooses it.
    pub(super) fn for_key(topic: u8, key: &str, partitions: u8) -> LogId {
        let hash = murmur2::murmur2(key.as_bytes(), murmur2::KAFKA_SEED) & 0x7fff_ffff;
        LogId { topic, partition: (hash % u32::from(partitions)) as u8 }
    }

    /// The preferred leader of this log. The brokers take turns, to spread the load.
    pub(super) fn preferred_leader(self, servers: u16) -> NodeId {
        let brokers = servers - 1;
        let turn = u16::from(self.topic) + u16::from(self.partition);
        NodeId(if self == LogId::OFFSETS { brokers } else { 1 + turn % brokers })
    }

    /// A different number for each log.
    pub(super) fn number(self) -> u16 {
        u16::from_be_bytes([self.topic, self.partition])
    }

    fn from_number(number: u64) -> LogId {
        LogId { topic: (number >> 8) as u8, partition: number as u8 }
    }
}

/// The first partition adds nothing to a digest.
impl Hash for LogId {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if *self != LogId::FIRST {
            self.number().hash(state);
        }
    }
}

impl Display for LogId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            LogId::OFFSETS => f.write_str("offsets"),
            LogId { topic: 0, partition } => write!(f, "p{partition}"),
            LogId { topic, partition } => write!(f, "t{topic}p{partition}"),
        }
    }
}

/// Whether an entry with this ID is a client's command for the key-value store.
pub fn is_command(id: RequestId) -> bool {
    id.number & RECORD_BIT == 0
}

/// Identifies a batch within its partition. A producer's later batches have greater stamps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    pub producer: NodeId,
    /// It increases whenever the producer starts its sequence numbers again. It is below 2^31.
    pub epoch: u32,
    pub sequence: u32,
}

impl Stamp {
    /// The stamp of an entry that a producer has sent.
    pub fn of(entry: &Entry) -> Option<Stamp> {
        let (id, _) = entry.command.as_ref().filter(|(id, _)| !is_command(*id))?;
        let header = id.number & !RECORD_BIT;
        Some(Stamp { producer: id.client, epoch: (header >> 32) as u32, sequence: header as u32 })
    }

    pub(super) fn as_id(self) -> RequestId {
        let header = u64::from(self.epoch) << 32 | u64::from(self.sequence);
        RequestId { client: self.producer, number: RECORD_BIT | header }
    }
}

/// A record as pictures show it: "x:a" for the key x and the value a.
pub fn record_text(command: &Command) -> String {
    match command {
        Command::Put(key, value) => alloc::format!("{key}:{value}"),
        other => other.short(),
    }
}

/// The consumer that owns each partition, in the order of the partitions.
pub type Assignment = Vec<(LogId, NodeId)>;

/// A record of the coordinator's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GroupRecord {
    /// The offset of the next record that the group should read from a partition.
    Offset { generation: u64, consumer: NodeId, log: LogId, offset: u64 },
    /// The result of a rebalance.
    Generation { generation: u64, members: Vec<NodeId>, assignment: Assignment },
}

impl GroupRecord {
    /// The header is the generation, and the key and the value are lists of numbers.
    pub fn encode(&self) -> (RequestId, Command) {
        let (client, generation, key, value): (_, _, Vec<u64>, Vec<u64>) = match self {
            GroupRecord::Offset { generation, consumer, log, offset } => {
                (*consumer, generation, [log.number().into()].into(), [*offset].into())
            }
            GroupRecord::Generation { generation, members, assignment } => {
                let owners = assignment.iter().flat_map(|(log, owner)| [log.number(), owner.0]);
                let members = members.iter().map(|member| member.0.into()).collect();
                (NO_CONSUMER, generation, members, owners.map(u64::from).collect())
            }
        };
        let text = |numbers: Vec<u64>| words(&mut numbers.iter().map(u64::to_string)).into();
        (
            RequestId { client, number: RECORD_BIT | generation },
            Command::Put(text(key), text(value)),
        )
    }

    pub fn decode(entry: &Entry) -> Option<GroupRecord> {
        let (id, Command::Put(key, value)) = entry.command.as_ref()? else { return None };
        let numbers = |text: &str| -> Vec<u64> { text.split(' ').flat_map(str::parse).collect() };
        let (generation, key, value) = (id.number & !RECORD_BIT, numbers(key), numbers(value));
        if id.client != NO_CONSUMER {
            let (log, offset) = (LogId::from_number(*key.first()?), *value.first()?);
            return Some(GroupRecord::Offset { generation, consumer: id.client, log, offset });
        }
        let owned = |&[log, member]: &[u64; 2]| (LogId::from_number(log), NodeId(member as u16));
        Some(GroupRecord::Generation {
            generation,
            members: key.iter().map(|member| NodeId(*member as u16)).collect(),
            assignment: value.as_chunks().0.iter().map(owned).collect(),
        })
    }
}

/// The placeholder client ID of records that no consumer requested.
const NO_CONSUMER: NodeId = NodeId(u16::MAX);
