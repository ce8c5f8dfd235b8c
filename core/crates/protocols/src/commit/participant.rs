//! A participant: one account, its lock and its log. What it does when no decision comes is in
//! `termination`.

use super::bank::{Answer, Request};
use super::declare::{Event, State};
use super::message::{Decision, Doubt, TxnId, Work};
use super::rules::Rule;
use super::termination::Round;
use super::{Config, Message, Node, Record, Timer};
use crate::kit::*;

/// With so many waiting for the lock, a participant votes no and leaves reads to be retried.
const WAITING_MAX: usize = 128;

/// A transaction for which this participant has voted yes, and whose decision it does not know.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Lock {
    pub work: Work,
    pub doubt: Doubt,
    pub round: Round,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Waiter {
    /// A Prepare from this coordinator.
    Prepare(NodeId, Work),
    Read(RequestId),
}

/// A server that holds one account.
#[derive(Clone, Debug, Hash)]
pub struct Participant {
    pub(super) config: Rc<Config>,
    /// It includes every committed change, and is never negative.
    pub(super) balance: i64,
    pub(super) lock: Option<Lock>,
    /// Oldest first. It is empty unless the lock is held.
    pub(super) waiting: Vec<Waiter>,
    /// By transaction number. It lets the participant ignore late messages and answer its peers.
    decisions: Chunked<Option<Decision>>,
}

impl Actor<Node> for Participant {
    /// A transaction that was prepared keeps its lock through the restart.
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut participant = Participant {
            config: config.clone(),
            balance: config.balance.into(),
            lock: None,
            waiting: Vec::new(),
            decisions: Chunked::default(),
        };
        replay(disk, |record, _| match *record {
            Record::Prepared(work) => {
                participant.lock =
                    Some(Lock { work, doubt: Doubt::Restarted, round: Round::Waiting });
            }
            Record::Decided(txn, decision, change) => participant.apply(txn, decision, change),
            _ => {}
        })?;
        if let Some(lock) = participant.lock {
            cx.event(Event::Recover).index(lock.work.txn.into()).emit();
            participant.inquire(lock, cx);
        }
        Ok(participant)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Request(id, Request::Read(_)) => self.on_read(id, cx),
            Message::Prepare(work) => self.on_prepare(from, work, cx),
            Message::Commit(txn) => self.on_decision(from, txn, Decision::Commit, cx),
            Message::Abort(txn) => self.on_decision(from, txn, Decision::Abort, cx),
            Message::PreCommit(txn) => self.on_pre_commit(from, txn, cx),
            Message::PreCommitAck(txn) => self.on_pre_commit_ack(from, txn, cx),
            Message::Inquire(txn) => self.on_inquire(from, txn, cx),
            Message::Undecided(txn, doubt) => self.on_undecided(from, txn, doubt, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if let (Timer::Timeout, Some(lock)) = (timer, self.lock) {
            self.on_timeout(lock, cx);
        }
    }

    fn status(&self) -> NodeStatus {
        self.state().status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let holder = self.lock.map_or("free".to_string(), |it| alloc::format!("T{}", it.work.txn));
        Inspection { arc: Some(Timer::Timeout), ..Inspection::showing(self.balance) }
            .field("state", self.state().row().name)
            .field("balance", self.balance)
            .field("lock", holder)
            .field("waiting", self.waiting.len())
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        size_of_val(&*self.waiting) + self.decisions.weight(later.map(|it| &it.decisions), |_| 0)
    }
}

impl Participant {
    fn state(&self) -> State {
        if self.lock.is_some() { State::InDoubt } else { State::Participant }
    }

    pub(super) fn decision(&self, txn: TxnId) -> Option<Decision> {
        self.decisions.get(txn as usize).copied().flatten()
    }

    pub(super) fn lock_of(&self, txn: TxnId) -> Option<Lock> {
        self.lock.filter(|lock| lock.work.txn == txn)
    }

    /// A prepared transaction may already have committed, so a read has to wait for its decision.
    fn on_read(&mut self, id: RequestId, cx: &mut Context<Node>) {
        if self.lock.is_some() && self.config.rules.is_on(Rule::ReadsWait) {
            return self.wait(Waiter::Read(id), cx);
        }
        cx.send(id.client, Message::Reply(id, Answer::Balance(self.balance)), cx.written());
    }

    /// A yes vote is a promise to commit if told to, so it must survive a crash.
    fn on_prepare(&mut self, from: NodeId, work: Work, cx: &mut Context<Node>) {
        let txn = work.txn;
        if self.decision(txn).is_some() || self.lock_of(txn).is_some() {
            return;
        }
        if self.lock.is_some() && self.waiting.len() < WAITING_MAX {
            return self.wait(Waiter::Prepare(from, work), cx);
        }
        if self.lock.is_some() || self.balance + work.change < 0 {
            cx.event(Event::VoteNo).index(txn.into()).emit();
            cx.send(from, Message::No(txn), WriteId::NONE);
            return self.decide(txn, Decision::Abort, cx);
        }
        cx.event(Event::Prepare).index(txn.into()).emit();
        let write = cx.write(Record::Prepared(work));
        let after =
            if self.config.rules.is_on(Rule::SyncBeforeVote) { write } else { WriteId::NONE };
        cx.send(from, Message::Yes(txn), after);
        self.start(Lock { work, doubt: Doubt::Uncertain, round: Round::Waiting }, cx);
    }

    fn wait(&mut self, waiter: Waiter, cx: &mut Context<Node>) {
        if !self.waiting.contains(&waiter) && self.waiting.len() < WAITING_MAX {
            cx.event(Event::Wait)
                .index(self.lock.map_or_default(|lock| lock.work.txn.into()))
                .emit();
            self.waiting.push(waiter);
        }
    }

    /// The coordinator forgets a commit once it is acknowledged, so Ack waits for the disk.
    fn on_decision(
        &mut self,
        from: NodeId,
        txn: TxnId,
        decision: Decision,
        cx: &mut Context<Node>,
    ) {
        let ended = match self.lock {
            Some(lock) if !self.config.rules.is_on(Rule::DecisionNamesTransaction) => lock.work.txn,
            _ => txn,
        };
        self.decide(ended, decision, cx);
        if decision == Decision::Commit && self.config.is_coordinator(from) {
            cx.send(from, Message::Ack(txn), cx.written());
        }
    }

    /// Ends a transaction here, unless it has already ended, and passes the lock on.
    pub(super) fn decide(&mut self, txn: TxnId, decision: Decision, cx: &mut Context<Node>) {
        if self.decision(txn).is_some() {
            return;
        }
        let lock = self.lock_of(txn);
        let change =
            lock.filter(|_| decision == Decision::Commit).map_or_default(|it| it.work.change);
        match decision {
            Decision::Commit => cx.event(Event::Commit).index(txn.into()).emit(),
            Decision::Abort => cx.event(Event::Abort).index(txn.into()).emit(),
        }
        cx.write(Record::Decided(txn, decision, change));
        self.apply(txn, decision, change);
        cx.ensure(self.balance >= 0, "the lock keeps a prepared change affordable");
        self.waiting.retain(|waiter| !matches!(waiter, Waiter::Prepare(_, it) if it.txn == txn));
        if lock.is_some() {
            cx.cancel_timer(Timer::Timeout);
        }
        while lock.is_some() && self.lock.is_none() && !self.waiting.is_empty() {
            match self.waiting.remove(0) {
                Waiter::Prepare(from, work) => self.on_prepare(from, work, cx),
                Waiter::Read(id) => self.on_read(id, cx),
            }
        }
    }

    fn apply(&mut self, txn: TxnId, decision: Decision, change: i64) {
        self.balance += change;
        self.lock.take_if(|lock| lock.work.txn == txn);
        while self.decisions.len() <= txn as usize {
            self.decisions.push(None);
        }
        if let Some(known) = self.decisions.get_mut(txn as usize) {
            *known = Some(decision);
        }
    }

    /// Enters the lock's round, and starts its timeout.
    pub(super) fn start(&mut self, lock: Lock, cx: &mut Context<Node>) {
        self.lock = Some(lock);
        cx.set_timer(Timer::Timeout, self.config.timeout_us);
    }
}
