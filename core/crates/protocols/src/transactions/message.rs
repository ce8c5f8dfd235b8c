//! Messages and log records.

use super::data::{Access, Cause, Footprint, Outcome, Txn, TxnId, Version};
use super::waits::Edge;
use crate::kit::*;

/// Identifies a client's request to begin, so that the coordinator can recognise a duplicate. It
/// increases with every new request, also across restarts of the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Attempt {
    pub operation: u64,
    pub retries: u32,
}

/// A shard that a transaction has used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Visit {
    pub shard: NodeId,
    /// How often the shard had booted by then. If it has booted since, it has lost the
    /// transaction's locks and writes.
    pub boots: u64,
}

/// A read or write for one shard.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Statement {
    pub txn: Txn,
    /// Counts the transaction's statements from 1, so that a shard executes each only once.
    pub step: u32,
    /// See [`Visit::boots`]. There is none until this shard has answered the transaction.
    pub boots: Option<u64>,
    pub access: Access,
    /// The transaction will write the row that it reads, as in SQL's `SELECT FOR UPDATE`.
    pub is_for_update: bool,
}

/// The decision to commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Commit {
    /// Commits are numbered from 1 in the order of the coordinator's log.
    pub number: u64,
    /// No running or future transaction has a snapshot older than this commit number.
    pub horizon: u64,
}

messages! {
    /// A message between a client and a server, or between servers.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        Begin(Attempt) = message("begin", Symbol::Request, "request"),
        Begun { attempt: Attempt, id: TxnId, snapshot: u64 } =
            message("begun", Symbol::Reply, "reply"),
        Statement(Statement) = message("statement", Symbol::Request, "request"),
        Rows { id: TxnId, step: u32, boots: u64, rows: Vec<Version> } =
            message("rows", Symbol::Reply, "reply"),
        /// Answers the repetition of a statement that is still blocked.
        Waiting { id: TxnId } = message("waiting", Symbol::Pulse, "still waiting"),
        /// A shard has aborted the transaction.
        Aborted { id: TxnId, cause: Cause } =
            message("aborted", Symbol::Refuse, "aborted"),
        Commit { id: TxnId, visits: Vec<Visit>, is_read_only: bool } =
            message("commit", Symbol::Request, "request"),
        Rollback { id: TxnId, shards: Vec<NodeId> } = message("rollback", Symbol::Request, "request"),
        Ended { id: TxnId, outcome: Outcome } = message("outcome", Symbol::Reply, "reply"),
        Prepare { id: TxnId, boots: u64, is_read_only: bool } =
            message("prepare", Symbol::Ask, "prepare"),
        Vote { id: TxnId, vote: Result<Footprint, Cause> } = message("vote", Symbol::Grant, "vote"),
        /// Without a commit, the decision is to abort.
        Decision { id: TxnId, commit: Option<Commit> } =
            message("decision", Symbol::Carry, "decision"),
        Ack { id: TxnId } = message("ack", Symbol::Stored, "ack"),
        /// A shard asks what has become of these transactions.
        Inquiry(Vec<TxnId>) = message("inquiry", Symbol::Pulse, "inquiry"),
        /// A shard's part of the wait-for graph.
        Report(Vec<Edge>) = message("report", Symbol::Pulse, "deadlock detection"),
        /// The path starts at the transaction that sent the probe. `round` increases each time
        /// that it sends one.
        Probe { round: u64, path: Vec<Edge> } = message("probe", Symbol::Pulse, "deadlock detection"),
        /// Asks a shard whether its edges of a cycle still exist. The first edge is the victim's.
        Confirm { cycle: Vec<Edge>, confirmed: Vec<NodeId> } =
            message("confirm", Symbol::Pulse, "deadlock detection"),
    }
}

impl Message {
    /// The transaction that the message is about, if there is just one.
    pub fn transaction(&self) -> Option<TxnId> {
        match self {
            Message::Statement(statement) => Some(statement.txn.id),
            Message::Begun { id, .. }
            | Message::Rows { id, .. }
            | Message::Waiting { id }
            | Message::Aborted { id, .. }
            | Message::Commit { id, .. }
            | Message::Rollback { id, .. }
            | Message::Ended { id, .. }
            | Message::Prepare { id, .. }
            | Message::Vote { id, .. }
            | Message::Decision { id, .. }
            | Message::Ack { id } => Some(*id),
            Message::Probe { path, .. } | Message::Confirm { cycle: path, .. } => {
                path.first().map(|edge| edge.waiter.id)
            }
            Message::Begin(_) | Message::Inquiry(_) | Message::Report(_) => None,
        }
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn epoch(&self) -> u64 {
        self.transaction().unwrap_or(0)
    }
}

/// A record in a server's log. On n1, the shard and the coordinator share one log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// The server has started.
    Booted,
    /// The shard has voted yes.
    Prepared { txn: Txn, footprint: Footprint },
    /// The shard has carried out the decision on a prepared transaction.
    Resolved { id: TxnId, commit: Option<Commit> },
    /// The coordinator has given out a transaction number.
    Begun { id: TxnId, client: NodeId, attempt: Attempt },
    /// The transaction is committed once this is on disk. Aborts are presumed, not logged.
    Decided { id: TxnId, commit: Commit, shards: Vec<NodeId> },
    /// All shards have acknowledged the commit.
    Forgotten { id: TxnId },
}
