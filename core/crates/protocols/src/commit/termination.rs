//! What a participant does when it has voted yes and no decision comes.
//!
//! It asks the coordinator and the other participants, again and again. In two-phase commit that
//! is all it can do. In three-phase commit it takes silence for a crash, and the first participant
//! that has been up all along finishes the transaction as a backup coordinator.

use super::declare::{Event, Variant};
use super::message::{Decision, Doubt, Group, TxnId};
use super::participant::{Lock, Participant};
use super::rules::Rule;
use super::{Message, Node};
use crate::kit::*;

/// What a participant that is in doubt is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Round {
    /// The next message from whoever coordinates.
    Waiting,
    /// Answers to its inquiry.
    Inquiring {
        /// Three-phase commit only: no node that would coordinate before this one has answered.
        may_take_over: bool,
    },
    /// As backup coordinator: the states of these participants.
    Collecting(Group),
    /// As backup coordinator: acknowledgements of PreCommit from these participants.
    PreCommitting(Group),
}

impl Participant {
    pub(super) fn on_timeout(&mut self, lock: Lock, cx: &mut Context<Node>) {
        let txn = lock.work.txn;
        match lock.round {
            _ if !self.config.rules.is_on(Rule::WaitForDecision) => {
                self.decide(txn, Decision::Abort, cx);
            }
            Round::Waiting => self.inquire(lock, cx),
            Round::Inquiring { may_take_over: false } => {
                cx.event(Event::Blocked).index(txn.into()).emit();
                self.inquire(lock, cx);
            }
            // The states are collected afresh, because a PreCommit from the crashed coordinator
            // may have arrived somewhere after the first answers were sent.
            Round::Inquiring { may_take_over: true } => {
                cx.event(Event::TakeOver).index(txn.into()).emit();
                let peers = peers(lock, cx);
                peers.send(&Message::Inquire(txn), WriteId::NONE, cx);
                self.start(Lock { round: Round::Collecting(peers), ..lock }, cx);
            }
            Round::Collecting(_) => self.terminate(lock, cx),
            Round::PreCommitting(_) => self.announce(lock, Decision::Commit, cx),
        }
    }

    pub(super) fn inquire(&mut self, lock: Lock, cx: &mut Context<Node>) {
        cx.event(Event::Inquire).index(lock.work.txn.into()).emit();
        let everyone =
            (0..self.config.coordinators()).map(NodeId).fold(peers(lock, cx), Group::with);
        everyone.send(&Message::Inquire(lock.work.txn), WriteId::NONE, cx);
        let may_take_over =
            self.config.variant == Variant::ThreePhase && lock.doubt != Doubt::Restarted;
        self.start(Lock { round: Round::Inquiring { may_take_over }, ..lock }, cx);
    }

    /// A participant that has not voted yet can help: it aborts, so that nobody can ever commit.
    pub(super) fn on_inquire(&mut self, from: NodeId, txn: TxnId, cx: &mut Context<Node>) {
        if let Some(lock) = self.lock_of(txn) {
            return cx.send(from, Message::Undecided(txn, lock.doubt), WriteId::NONE);
        }
        let decision = self.decision(txn).unwrap_or(Decision::Abort);
        self.decide(txn, decision, cx);
        cx.send(from, decision.message(txn), cx.written());
    }

    pub(super) fn on_undecided(
        &mut self,
        from: NodeId,
        txn: TxnId,
        doubt: Doubt,
        cx: &mut Context<Node>,
    ) {
        let Some(mut lock) = self.lock_of(txn) else { return };
        match &mut lock.round {
            Round::Inquiring { may_take_over } if from < cx.id() && doubt != Doubt::Restarted => {
                *may_take_over = false;
            }
            Round::Collecting(awaited) => {
                *awaited = awaited.without(from);
                if doubt == Doubt::PreCommitted {
                    lock.doubt = doubt;
                }
                if awaited.is_empty() {
                    return self.terminate(lock, cx);
                }
            }
            _ => {}
        }
        self.lock = Some(lock);
    }

    /// The termination rule. Nobody commits before every running participant has pre-committed. So
    /// if none has, nobody has committed. If one has, everybody voted yes and nobody has aborted.
    fn terminate(&mut self, lock: Lock, cx: &mut Context<Node>) {
        if lock.doubt != Doubt::PreCommitted {
            return self.announce(lock, Decision::Abort, cx);
        }
        let peers = peers(lock, cx);
        peers.send(&Message::PreCommit(lock.work.txn), WriteId::NONE, cx);
        self.start(Lock { round: Round::PreCommitting(peers), ..lock }, cx);
    }

    /// This state needs no log record, because nobody relies on a participant that has restarted.
    pub(super) fn on_pre_commit(&mut self, from: NodeId, txn: TxnId, cx: &mut Context<Node>) {
        let Some(lock) = self.lock_of(txn) else { return };
        cx.send(from, Message::PreCommitAck(txn), WriteId::NONE);
        if lock.doubt == Doubt::Uncertain {
            cx.event(Event::PreCommit).index(txn.into()).emit();
            self.start(Lock { doubt: Doubt::PreCommitted, round: Round::Waiting, ..lock }, cx);
        }
    }

    pub(super) fn on_pre_commit_ack(&mut self, from: NodeId, txn: TxnId, cx: &mut Context<Node>) {
        let Some(lock @ Lock { round: Round::PreCommitting(awaited), .. }) = self.lock_of(txn)
        else {
            return;
        };
        match awaited.without(from) {
            rest if rest.is_empty() => self.announce(lock, Decision::Commit, cx),
            rest => self.lock = Some(Lock { round: Round::PreCommitting(rest), ..lock }),
        }
    }

    fn announce(&mut self, lock: Lock, decision: Decision, cx: &mut Context<Node>) {
        self.decide(lock.work.txn, decision, cx);
        peers(lock, cx).send(&decision.message(lock.work.txn), cx.written(), cx);
    }
}

fn peers(lock: Lock, cx: &Context<Node>) -> Group {
    lock.work.participants.without(cx.id())
}
