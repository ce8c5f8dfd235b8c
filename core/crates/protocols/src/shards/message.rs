//! Messages and log records.

use super::layout::Key;
use super::map::{Map, Part, Routing};
use crate::kit::*;
use core::hash::{Hash, Hasher};

/// An epoch that only runs with replicas use. In others it is 0, and leaves the digest alone.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ReplicaEpoch(pub(super) u64);

impl Hash for ReplicaEpoch {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if self.0 > 0 {
            self.0.hash(state);
        }
    }
}

/// What a server stores for a key.
#[derive(Clone, Debug, Default, Hash)]
pub struct Entry {
    /// The keys that exist at the start have no value until one is written.
    pub(super) value: Option<Text>,
    /// How many times the key has been written.
    pub(super) version: u64,
    /// Each client's latest write. It moves with the key, so the new owner recognises a retry.
    pub(super) writes: Vec<RequestId>,
    /// The epoch in which a primary last served the key.
    pub(super) epoch: ReplicaEpoch,
}

/// Of two replicas' entries, the one with the higher stamp wins. The epoch comes first, so that a
/// former primary's unacknowledged write loses to whatever its successor has served.
pub type Stamp = (ReplicaEpoch, u64);

impl Entry {
    pub(super) fn stamp(&self) -> Stamp {
        (self.epoch, self.version)
    }

    /// Applies a write unless it is a retry, and returns whether it has.
    pub(super) fn write(&mut self, id: RequestId, value: &Text) -> bool {
        let is_new = !self.writes.iter().any(|it| it.client == id.client && it.number >= id.number);
        if is_new {
            self.writes.retain(|it| it.client != id.client);
            self.writes.push(id);
            (self.value, self.version) = (Some(value.clone()), self.version + 1);
        }
        is_new
    }
}

/// Keys with their entries, in the order of the keys.
pub type Entries = Rc<[(Key, Entry)]>;

/// Says which of a client's requests a message belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ticket {
    pub(super) number: u64,
    /// It counts retries and redirections, from 1.
    pub(super) attempt: u32,
    /// The request is generated load, and not one of the scenario's operations.
    pub(super) is_load: bool,
}

/// A read or a write of one key.
#[derive(Clone, Debug, Hash)]
pub struct Request {
    pub(super) ticket: Ticket,
    pub(super) key: Key,
    /// The value to write, or `None` for a read.
    pub(super) value: Option<Text>,
    /// The epoch of the ASK redirection that it follows.
    pub(super) asking: Option<u64>,
    /// The epoch of the client's map.
    pub(super) epoch: ReplicaEpoch,
}

/// Says which request a primary is replicating.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RoundId {
    pub(super) client: NodeId,
    pub(super) is_load: bool,
    pub(super) number: u64,
}

messages! {
    /// What the nodes send each other.
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Request(Request) = message("request", Symbol::Request, "request"),
        Query(Ticket) = message("query", Symbol::Request, "query to every shard"),
        /// The version is `None` if the key does not exist.
        Reply { ticket: Ticket, key: Key, value: Option<Text>, version: Option<u64> } =
            message("reply", Symbol::Reply, "reply"),
        Rows(Ticket) = message("rows", Symbol::Reply, "one shard's result"),
        Moved { ticket: Ticket, key: Key, to: NodeId, map: Map } =
            message("moved", Symbol::Refuse, "MOVED"),
        Ask { ticket: Ticket, key: Key, to: NodeId, epoch: u64 } = message("ask", Symbol::Ask, "ASK"),
        Refused(Ticket) = message("refused", Symbol::Refuse, "try again later"),
        Change { joins: bool, epoch: u64 } = message("change", Symbol::Ask, "join or leave"),
        Configure(Routing) = message("configure", Symbol::Carry, "map and state"),
        /// The server has stored its part. A source says so only once it has no keys left to move.
        Done { epoch: u64, part: Part } = message("done", Symbol::Grant, "done"),
        Copy { epoch: u64, entries: Entries } = message("copy", Symbol::Carry, "keys"),
        Stored { epoch: u64, entries: Entries } =
            message("stored", Symbol::Stored, "keys stored"),
        /// A primary's entry for the key of a request, if it has one.
        Replicate { map: Map, round: RoundId, key: Key, entry: Option<Entry> } =
            message("replicate", Symbol::Carry, "replication"),
        /// The backup has stored an entry with at least this stamp, and knew of no later epoch.
        Replicated { epoch: u64, round: RoundId, stamp: Stamp } =
            message("replicated", Symbol::Stored, "replicated"),
        /// A batch of a copy that began in the epoch `since`.
        CatchUp { map: Map, since: u64, entries: Entries } =
            message("catch-up", Symbol::Carry, "keys for a replica"),
        Received { since: u64, last: Key } = message("received", Symbol::Stored, "keys stored"),
        /// A primary tells the manager that a replica has received the whole copy.
        Copied { replica: NodeId, since: u64 } = message("copied", Symbol::Grant, "replica has caught up"),
        /// A node tells the manager that a server does not answer. The epoch is that of its map.
        Suspect { server: NodeId, epoch: u64 } = message("suspect", Symbol::Ask, "failure report"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn number(&self) -> u64 {
        match self {
            Message::Request(Request { ticket, .. }) | Message::Reply { ticket, .. } => {
                if ticket.is_load { 0 } else { ticket.number }
            }
            Message::Configure(routing) => routing.map.epoch,
            Message::Copy { entries, .. } | Message::CatchUp { entries, .. } => {
                entries.len() as u64
            }
            _ => 0,
        }
    }

    fn bytes(&self) -> u32 {
        let entries = match self {
            Message::Copy { entries, .. } | Message::CatchUp { entries, .. } => entries.len(),
            _ => 0,
        };
        64 + 32 * entries as u32
    }
}

/// How far the manager is with the current step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The targets are told to import.
    Import,
    /// The source is told to migrate, and moves its keys.
    Migrate,
    /// The targets get the next map.
    AssignTargets,
    /// The source gets the next map.
    AssignSource,
}

/// What the nodes keep on disk.
#[derive(Clone, Debug, Hash)]
pub enum Record {
    /// A server's new map and part.
    Routing(Routing),
    /// Entries that a server has written or imported.
    Insert(Entries),
    /// Keys that a server has handed over.
    Delete(Vec<Key>),
    /// The manager's progress.
    Progress(Map, Phase),
}
