//! The coordinator's algorithm. It collects the votes, logs the decision and delivers it. The log
//! is its own disk or Raft's log, and the algorithm is the same for both.

mod actor;

use super::bank::{Answer, Request};
use super::declare::{Event, Variant};
use super::ledger::{Entry, Ledger, Phase, Transaction};
use super::message::{Doubt, Group, TxnId, Work};
use super::replica::Replica;
use super::rules::Rule;
use super::{Config, Message, Node, Record};
use crate::common::parts::timeouts::Timeouts;
use crate::kit::*;

/// One log entry reserves so many transaction numbers. Recovery skips the rest of the block, so a
/// late message about a forgotten transaction cannot be mistaken for one about a new transaction.
const BLOCK: TxnId = 100;

/// What a transaction is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Stage {
    /// The votes.
    Voting,
    /// The log entry for this phase.
    Logging(Phase),
    /// Acknowledgements of PreCommit.
    PreCommitting,
    /// Acknowledgements of Commit.
    Committing,
    /// After a restart in three-phase commit: news of what the participants have decided.
    InDoubt,
}

#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Active {
    pub txn: Transaction,
    pub stage: Stage,
    /// The participants that have not answered in this stage.
    pub awaited: Group,
}

/// What a coordinator loses when it crashes or stops being the leader.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Memory {
    /// It includes the entries in `logging`.
    ledger: Ledger,
    /// Entries that are not durable yet, oldest first, each with its position in the log.
    logging: Vec<(u64, Entry)>,
    /// The next transaction number. It is 0 until the ledger has been recovered.
    next: TxnId,
    /// The highest number whose reservation is durable.
    usable: TxnId,
    /// Requests that wait for a number, at most one for each client.
    queued: Vec<(RequestId, Request)>,
    /// Oldest first. Each has a timeout unless it is in `Stage::Logging`.
    pub active: Vec<Active>,
    timeouts: Timeouts,
}

/// The coordinator, or one of its replicas.
#[derive(Clone, Debug, Hash)]
pub struct Coordinator {
    pub(super) config: Rc<Config>,
    pub(super) replica: Option<Box<Replica>>,
    pub(super) memory: Memory,
}

impl Coordinator {
    /// Picks up the transactions that the ledger shows to be unfinished. Any other transaction that
    /// was running has left no trace, and is presumed to have aborted.
    fn recover(&mut self, ledger: Ledger, cx: &mut Context<Node>) {
        self.memory.next = ledger.reserved + 1;
        self.memory.ledger = ledger.clone();
        self.append(Entry::Reserve(ledger.reserved + BLOCK), cx);
        for (txn, phase) in ledger.rows {
            let stage = match phase {
                Phase::PreCommitted => Stage::InDoubt,
                Phase::Committed => Stage::Committing,
                Phase::Ended | Phase::Aborted => continue,
            };
            cx.event(Event::Recover).index(txn.id.into()).emit();
            self.enter(txn, stage, cx);
        }
    }

    fn on_request(&mut self, id: RequestId, request: Request, cx: &mut Context<Node>) {
        if let Some(replica) = self.replica.as_ref().filter(|it| !it.raft.leads()) {
            if let Some(leader) = replica.raft.leader() {
                cx.send(id.client, Message::Redirect(id, leader), WriteId::NONE);
            }
            return;
        }
        let Memory { ledger, active, queued, next, usable, .. } = &mut self.memory;
        if *next == 0 || next > usable {
            queued.retain(|(old, _)| old.client != id.client || old.number > id.number);
            if queued.iter().all(|(newer, _)| newer.client != id.client) {
                queued.push((id, request));
            }
            return;
        }
        // A retry gets the first result again, once that is durable. An older request is ignored.
        let is_not_older =
            |it: &&Active| it.txn.request.client == id.client && it.txn.request.number >= id.number;
        if active.iter().filter(is_not_older).any(|it| it.stage != Stage::Committing) {
            return;
        }
        match ledger.rows.iter().find(|(txn, _)| txn.request == id) {
            Some((_, Phase::Aborted)) => reply(id, Answer::Aborted, cx),
            Some(_) => reply(id, Answer::Committed, cx),
            None if id.number > ledger.latest(id.client) => self.begin(id, request, cx),
            None => {}
        }
    }

    /// Phase 1: asks every participant to prepare. With presumed abort, this needs no log entry.
    fn begin(&mut self, request: RequestId, transfer: Request, cx: &mut Context<Node>) {
        let changes = transfer.changes(self.config.accounts());
        // Only a client with parameters of its own sends a read or an unknown account here.
        if changes.is_empty() || !transfer.fits(self.config.accounts()) {
            return reply(request, Answer::NoSuchAccount, cx);
        }
        let id = self.memory.next;
        self.memory.next += 1;
        if id == self.memory.ledger.reserved {
            self.append(Entry::Reserve(id + BLOCK), cx);
        }
        let holders = changes.iter().map(|(account, _)| self.config.holder(*account));
        let participants = holders.fold(Group::default(), Group::with);
        cx.event(Event::Begin).index(id.into()).emit();
        for (account, change) in changes {
            let prepare = Message::Prepare(Work { txn: id, change, participants });
            cx.send(self.config.holder(account), prepare, WriteId::NONE);
        }
        self.enter(Transaction { id, request, participants }, Stage::Voting, cx);
    }

    fn on_yes(&mut self, from: NodeId, id: TxnId, cx: &mut Context<Node>) {
        let Some(txn) = self.last_answer(from, id, Stage::Voting) else { return };
        if self.config.variant == Variant::ThreePhase {
            self.log(txn, Phase::PreCommitted, cx);
        } else {
            self.commit(txn, cx);
        }
    }

    fn on_no(&mut self, id: TxnId, cx: &mut Context<Node>) {
        if let Some(txn) = self.in_stage(id, Stage::Voting) {
            self.abort(txn, cx);
        }
    }

    fn on_pre_commit_ack(&mut self, from: NodeId, id: TxnId, cx: &mut Context<Node>) {
        if let Some(txn) = self.last_answer(from, id, Stage::PreCommitting) {
            self.commit(txn, cx);
        }
    }

    /// Logs the decision. Nobody may hear of it until it is durable.
    fn commit(&mut self, txn: Transaction, cx: &mut Context<Node>) {
        cx.event(Event::DecideCommit).index(txn.id.into()).emit();
        self.log(txn, Phase::Committed, cx);
        if !self.config.rules.is_on(Rule::SyncBeforeDecision) {
            self.announce_commit(txn, cx);
        }
    }

    /// Phase 2. The client does not have to wait for the acknowledgements.
    fn announce_commit(&mut self, txn: Transaction, cx: &mut Context<Node>) {
        cx.event(Event::Announce).index(txn.id.into()).emit();
        self.enter(txn, Stage::Committing, cx);
        reply(txn.request, Answer::Committed, cx);
    }

    /// Abort is sent at once and is not acknowledged. A participant that misses it will ask.
    fn abort(&mut self, txn: Transaction, cx: &mut Context<Node>) {
        cx.event(Event::DecideAbort).index(txn.id.into()).emit();
        txn.participants.send(&Message::Abort(txn.id), WriteId::NONE, cx);
        self.log(txn, Phase::Aborted, cx);
    }

    /// Once every participant has the commit on disk, none of them will ask about it again.
    fn on_ack(&mut self, from: NodeId, id: TxnId, cx: &mut Context<Node>) {
        if let Some(txn) = self.last_answer(from, id, Stage::Committing) {
            cx.event(Event::Forget).index(id.into()).emit();
            self.append(Entry::Reached(txn, Phase::Ended), cx);
            self.forget(id);
        }
    }

    fn on_inquire(&mut self, from: NodeId, id: TxnId, cx: &mut Context<Node>) {
        // A number that has not been issued here belongs to a later leader.
        if id >= self.memory.next {
            return;
        }
        let answer = match self.active(id).map(|it| it.stage) {
            Some(Stage::Committing) => Message::Commit(id),
            Some(Stage::Logging(Phase::Aborted)) => Message::Abort(id),
            Some(Stage::InDoubt) => Message::Undecided(id, Doubt::Restarted),
            Some(_) if self.config.rules.is_on(Rule::RunningIsUndecided) => {
                Message::Undecided(id, Doubt::Uncertain)
            }
            _ => {
                cx.event(Event::PresumeAbort).peer(from).index(id.into()).emit();
                Message::Abort(id)
            }
        };
        cx.send(from, answer, WriteId::NONE);
    }

    /// A participant tells a coordinator that is in doubt what was decided while it was down.
    fn on_decision(&mut self, id: TxnId, phase: Phase, cx: &mut Context<Node>) {
        match self.in_stage(id, Stage::InDoubt) {
            Some(txn) if phase == Phase::Committed => self.commit(txn, cx),
            Some(txn) => self.abort(txn, cx),
            None => {}
        }
    }

    /// A participant that has restarted never decides by itself. If they all have, and none knows
    /// a decision, then there is none yet. They all voted yes, so the coordinator may commit.
    fn on_restarted(&mut self, from: NodeId, id: TxnId, cx: &mut Context<Node>) {
        if let Some(txn) = self.last_answer(from, id, Stage::InDoubt) {
            self.commit(txn, cx);
        }
    }

    fn on_timeout(&mut self, cx: &mut Context<Node>) {
        let Some(id) = self.memory.timeouts.expire() else { return };
        let Some(active) = self.active(id).copied() else { return };
        match active.stage {
            Stage::Voting => self.abort(active.txn, cx),
            // Three-phase commit assumes that a silent participant has crashed.
            Stage::PreCommitting => self.commit(active.txn, cx),
            _ => self.solicit(active, cx),
        }
    }

    /// The log is durable up to this position.
    fn on_logged(&mut self, position: u64, cx: &mut Context<Node>) {
        while self.memory.logging.first().is_some_and(|(first, _)| *first <= position) {
            match self.memory.logging.remove(0).1 {
                Entry::Reserve(upto) => {
                    self.memory.usable = upto;
                    for (id, request) in core::mem::take(&mut self.memory.queued) {
                        self.on_request(id, request, cx);
                    }
                }
                Entry::Reached(txn, phase) => match phase {
                    _ if self.in_stage(txn.id, Stage::Logging(phase)).is_none() => {}
                    Phase::PreCommitted => self.enter(txn, Stage::PreCommitting, cx),
                    Phase::Committed => self.announce_commit(txn, cx),
                    Phase::Aborted | Phase::Ended => {
                        reply(txn.request, Answer::Aborted, cx);
                        self.forget(txn.id);
                    }
                },
            }
        }
    }

    fn log(&mut self, txn: Transaction, phase: Phase, cx: &mut Context<Node>) {
        self.append(Entry::Reached(txn, phase), cx);
        self.memory.timeouts.stop(txn.id);
        if let Some(active) = self.active(txn.id) {
            active.stage = Stage::Logging(phase);
        }
    }

    fn append(&mut self, entry: Entry, cx: &mut Context<Node>) {
        self.memory.ledger.apply(entry);
        let position = match &mut self.replica {
            Some(replica) => replica.write(&self.memory.ledger, cx),
            None => cx.write(Record::Coordinator(entry)).0,
        };
        self.memory.logging.push((position, entry));
    }

    /// Starts a stage that waits for an answer from every participant.
    fn enter(&mut self, txn: Transaction, stage: Stage, cx: &mut Context<Node>) {
        let entered = Active { txn, stage, awaited: txn.participants };
        match self.active(txn.id) {
            Some(active) => *active = entered,
            None => self.memory.active.push(entered),
        }
        self.solicit(entered, cx);
    }

    /// Sends the stage's message to those who have not answered it, and starts the timeout.
    fn solicit(&mut self, Active { txn, stage, awaited }: Active, cx: &mut Context<Node>) {
        self.memory.timeouts.start(txn.id, cx.now_us() + self.config.timeout_us);
        let message = match stage {
            Stage::PreCommitting => Message::PreCommit(txn.id),
            Stage::Committing => Message::Commit(txn.id),
            Stage::InDoubt => Message::Inquire(txn.id),
            Stage::Voting | Stage::Logging(_) => return,
        };
        awaited.send(&message, WriteId::NONE, cx);
    }

    /// Notes a participant's answer in a stage. Returns the transaction if it was the last one.
    fn last_answer(&mut self, from: NodeId, id: TxnId, stage: Stage) -> Option<Transaction> {
        let active = self.active(id).filter(|it| it.stage == stage)?;
        active.awaited = active.awaited.without(from);
        active.awaited.is_empty().then_some(active.txn)
    }

    fn active(&mut self, id: TxnId) -> Option<&mut Active> {
        self.memory.active.iter_mut().find(|it| it.txn.id == id)
    }

    pub(super) fn in_stage(&self, id: TxnId, stage: Stage) -> Option<Transaction> {
        let mut all = self.memory.active.iter();
        all.find(|it| (it.txn.id, it.stage) == (id, stage)).map(|it| it.txn)
    }

    fn forget(&mut self, id: TxnId) {
        self.memory.active.retain(|it| it.txn.id != id);
        self.memory.timeouts.stop(id);
    }
}

fn reply(id: RequestId, answer: Answer, cx: &mut Context<Node>) {
    cx.send(id.client, Message::Reply(id, answer), WriteId::NONE);
}
