//! Messages and log records.

use super::bank::{Answer, Request};
use super::ledger::Entry;
use crate::kit::*;
use crate::raft;

/// A transaction's number. None is used twice, even across crashes of the coordinator.
pub type TxnId = u32;

/// A set of servers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Group(pub(super) u16);

impl Group {
    fn bit(node: NodeId) -> u16 {
        1u16.checked_shl(node.0.into()).unwrap_or(0)
    }

    pub(super) fn contains(self, node: NodeId) -> bool {
        self.0 & Group::bit(node) != 0
    }

    pub(super) fn with(self, node: NodeId) -> Group {
        Group(self.0 | Group::bit(node))
    }

    pub(super) fn without(self, node: NodeId) -> Group {
        Group(self.0 & !Group::bit(node))
    }

    pub(super) fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub(super) fn members(self) -> impl Iterator<Item = NodeId> {
        let end = (u16::BITS - self.0.leading_zeros()) as u16;
        (0..end).map(NodeId).filter(move |node| self.contains(*node))
    }

    pub(super) fn send(self, message: &Message, after: WriteId, cx: &mut Context<super::Node>) {
        for node in self.members() {
            cx.send(node, message.clone(), after);
        }
    }
}

/// How a transaction ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Decision {
    /// Every participant applies its change.
    Commit,
    /// No participant does.
    Abort,
}

impl Decision {
    pub(super) fn message(self, txn: TxnId) -> Message {
        match self {
            Decision::Commit => Message::Commit(txn),
            Decision::Abort => Message::Abort(txn),
        }
    }
}

/// One participant's part of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Work {
    pub(super) txn: TxnId,
    /// What to add to the balance.
    pub(super) change: i64,
    /// All participants of the transaction, so that they can ask each other.
    pub(super) participants: Group,
}

/// The state of a node that does not know the decision. Only three-phase commit acts on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Doubt {
    /// It has received no PreCommit, or it is a coordinator that is still at work.
    Uncertain,
    /// It has received PreCommit, so every participant has voted yes.
    PreCommitted,
    /// It has been down, so the others may have decided without it. Its state counts for nothing.
    Restarted,
}

messages! {
    /// Everything that nodes send each other.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        Request(RequestId, Request) = message("request", Symbol::Request, "request"),
        Reply(RequestId, Answer) = message("reply", Symbol::Reply, "reply"),
        /// From a replica that does not lead, with the leader that it knows of.
        Redirect(RequestId, NodeId) = message("redirect", Symbol::Refuse, "redirect"),
        Prepare(Work) = message("prepare", Symbol::Ask, "prepare"),
        Yes(TxnId) = message("yes", Symbol::Grant, "yes"),
        No(TxnId) = message("no", Symbol::Refuse, "no"),
        PreCommit(TxnId) = message("pre-commit", Symbol::Carry, "pre-commit"),
        PreCommitAck(TxnId) = message("pre-commit-ack", Symbol::Stored, "acknowledgement"),
        Commit(TxnId) = message("commit", Symbol::Carry, "commit"),
        Abort(TxnId) = message("abort", Symbol::Refuse, "abort"),
        Ack(TxnId) = message("ack", Symbol::Stored, "acknowledgement"),
        /// Asks for the decision. The answer is Commit, Abort or Undecided.
        Inquire(TxnId) = message("inquire", Symbol::Ask, "inquiry"),
        Undecided(TxnId, Doubt) = message("undecided", Symbol::Reply, "undecided"),
        Raft(raft::Message) = message("raft", Symbol::Pulse, "Raft"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn number(&self) -> u64 {
        match self {
            Message::Request(id, _) | Message::Reply(id, _) | Message::Redirect(id, _) => id.number,
            Message::Prepare(Work { txn, .. })
            | Message::Yes(txn)
            | Message::No(txn)
            | Message::PreCommit(txn)
            | Message::PreCommitAck(txn)
            | Message::Commit(txn)
            | Message::Abort(txn)
            | Message::Ack(txn)
            | Message::Inquire(txn)
            | Message::Undecided(txn, _) => (*txn).into(),
            Message::Raft(message) => message.number(),
        }
    }

    fn bytes(&self) -> u32 {
        if let Message::Raft(message) = self { message.bytes() } else { 64 }
    }
}

/// A record in a server's log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// A participant has locked its account and can commit.
    Prepared(Work),
    /// A participant has ended a transaction, and added this amount to its balance.
    Decided(TxnId, Decision, i64),
    /// A record of a coordinator that is not replicated.
    Coordinator(Entry),
    /// A record of a replica of the coordinator.
    Raft(raft::Record),
}
