//! A shard executes statements, makes them wait, and takes part in two-phase commit. `control`
//! has the rules that differ between the methods of concurrency control.

mod control;
mod deadlock;
mod store;

use super::data::{Access, Cause, Footprint, Target, Txn, TxnId, Version, shard_of};
use super::declare::Event;
use super::message::{Commit, Statement};
use super::server::Outbox;
use super::waits::{Edge, Ticket};
use super::{COORDINATOR, Config, Message, Node, Record};
use crate::kit::*;
use store::Store;

/// A transaction's state on one shard.
#[derive(Clone, Debug, Hash)]
pub struct Participant {
    pub txn: Txn,
    pub footprint: Footprint,
    /// The exclusive lock that it took for its latest read, ahead of the write.
    pub reserved: Option<Access>,
    /// Its statement that has not been executed yet. A prepared transaction has none.
    pub wait: Option<Wait>,
    pub is_prepared: bool,
    /// Its latest statement and the result, to answer a repetition.
    step: u32,
    rows: Vec<Version>,
    heard_us: u64,
}

/// A statement that waits for its turn.
#[derive(Clone, Debug, Hash)]
pub struct Wait {
    pub access: Access,
    /// The access whose lock it needs.
    pub lock: Access,
    pub ticket: Ticket,
    /// When to suspect a deadlock next.
    due_us: u64,
    /// The sender and round of each probe that has been passed on.
    probes: Vec<(TxnId, u64)>,
}

/// A shard's state. The log restores the store and the prepared transactions.
#[derive(Clone, Debug, Hash)]
pub struct Shard {
    config: Rc<Config>,
    pub store: Store,
    /// In the order in which their latest statements arrived, which is the order of the lock queue.
    pub participants: Vec<Participant>,
    /// For timestamp ordering: the youngest reader of each key or range.
    pub read_timestamps: Vec<(Target, TxnId)>,
    /// Each client's latest transaction that has ended here, so that a late statement cannot
    /// revive it, and what to tell the client.
    ended: Vec<(Txn, Cause)>,
    /// The ticket of the latest statement. It also has this shard's identity and boot count.
    ticket: Ticket,
    /// Whether the central detector was last told of any edges.
    has_reported: bool,
    /// On n1: the edges in each shard's latest report.
    pub reported: Vec<Edge>,
    pub outbox: Outbox,
}

impl Participant {
    fn new(txn: Txn, footprint: Footprint, is_prepared: bool) -> Participant {
        let (wait, rows) = (None, Vec::new());
        Participant {
            txn,
            footprint,
            reserved: None,
            wait,
            is_prepared,
            step: 0,
            rows,
            heard_us: 0,
        }
    }

    /// Whether it holds a lock that conflicts with this one.
    fn excludes(&self, lock: &Access) -> bool {
        self.footprint.conflicts_with(lock)
            || self.reserved.as_ref().is_some_and(|reserved| reserved.conflicts_with(lock))
    }
}

impl Shard {
    pub fn new(config: &Rc<Config>, cx: &Context<Node>) -> Shard {
        let mut versions = config.initial_rows();
        versions.retain(|row| shard_of(&row.key, cx.servers()) == cx.id());
        Shard {
            config: config.clone(),
            store: Store::new(versions.into_iter()),
            participants: Vec::new(),
            read_timestamps: Vec::new(),
            ended: Vec::new(),
            ticket: Ticket { shard: cx.id(), boots: 1, number: 0 },
            has_reported: false,
            reported: Vec::new(),
            outbox: Vec::new(),
        }
    }

    pub fn replay(&mut self, record: &Record) {
        match record {
            Record::Booted => self.ticket.boots += 1,
            Record::Prepared { txn, footprint } => {
                footprint.reads.iter().for_each(|target| self.stamp_read(target, txn.id));
                self.participants.push(Participant::new(*txn, footprint.clone(), true));
            }
            Record::Resolved { id, commit } => {
                if let Some(place) = self.place(*id) {
                    self.resolve(place, *commit, Cause::Rollback);
                }
            }
            _ => {}
        }
    }

    /// Prepared transactions keep their locks until the coordinator says how they ended.
    pub fn recover(&mut self, cx: &mut Context<Node>) {
        cx.write(Record::Booted);
        let ids: Vec<TxnId> = self.participants.iter().map(|it| it.txn.id).collect();
        ids.iter().for_each(|&id| cx.event(Event::Recover).epoch(id).emit());
        self.ask_about(ids);
    }

    /// Asks about the transactions that have been silent for a whole tick. Their decision may be
    /// lost, or their client may have crashed.
    pub fn inquire(&mut self, cx: &Context<Node>) {
        let is_idle =
            |it: &&Participant| it.heard_us + self.config.server_timeout_us <= cx.now_us();
        self.ask_about(self.participants.iter().filter(is_idle).map(|it| it.txn.id).collect());
    }

    fn ask_about(&mut self, ids: Vec<TxnId>) {
        if !ids.is_empty() {
            self.outbox.push((COORDINATOR, Message::Inquiry(ids)));
        }
    }

    pub fn on_statement(&mut self, statement: &Statement, cx: &mut Context<Node>) {
        let Statement { txn, step, boots, ref access, is_for_update } = *statement;
        let place = self.place(txn.id);
        if let Some(known) = place.map(|place| &self.participants[place]) {
            if known.is_prepared || step < known.step {
                return;
            }
            if step == known.step {
                let reply = self.reply(known);
                return self.outbox.push((txn.client, reply));
            }
        }
        let has_restarted = boots.is_some_and(|boots| boots != self.ticket.boots);
        let is_later = |(last, _): &&(Txn, Cause)| last.client == txn.client && last.id >= txn.id;
        let ended = self.ended.iter().find(is_later).filter(|_| place.is_none()).map(|it| it.1);
        if let Some(cause) = has_restarted.then_some(Cause::ShardRestart).or(ended) {
            let aborted = Message::Aborted { id: txn.id, cause };
            return self.outbox.push((txn.client, aborted));
        }

        let participant = match place {
            Some(place) => self.participants.remove(place),
            None => Participant::new(txn, Footprint::default(), false),
        };
        self.ticket.number += 1;
        let due_us = cx.now_us() + self.config.deadlock_timeout_us;
        let (access, lock) = (access.clone(), self.lock_for(access, is_for_update));
        let wait = Wait { access, lock, ticket: self.ticket, due_us, probes: Vec::new() };
        let (wait, heard_us) = (Some(wait), cx.now_us());
        self.participants.push(Participant { wait, step, heard_us, ..participant });
        self.settle(cx);
        if self.participants.last().is_some_and(|it| it.txn.id == txn.id && it.wait.is_some()) {
            cx.event(Event::Block).peer(txn.client).epoch(txn.id).emit();
            self.set_deadlock_timer(cx);
        }
    }

    fn reply(&self, participant: &Participant) -> Message {
        let (id, step, boots) = (participant.txn.id, participant.step, self.ticket.boots);
        match participant.wait {
            Some(_) => Message::Waiting { id },
            None => Message::Rows { id, step, boots, rows: participant.rows.clone() },
        }
    }

    /// Executes or aborts waiting statements, first come first served, until the rest must wait.
    fn settle(&mut self, cx: &mut Context<Node>) {
        while (0..self.participants.len()).any(|place| self.advance(place, cx)) {}
        self.withdraw_report();
    }

    /// Returns whether anything changed.
    fn advance(&mut self, place: usize, cx: &mut Context<Node>) -> bool {
        let Participant { txn, wait: Some(ref wait), .. } = self.participants[place] else {
            return false;
        };
        if let Some(cause) = self.objection(txn, &wait.access) {
            self.abort(place, cause, 0, Event::Reject, cx);
            return true;
        }
        if self.blockers(place).next().is_some() {
            return self.prevent_deadlock(place, cx);
        }
        self.execute(place);
        let reply = self.reply(&self.participants[place]);
        self.outbox.push((txn.client, reply));
        true
    }

    pub fn on_prepare(
        &mut self,
        id: TxnId,
        boots: u64,
        is_read_only: bool,
        cx: &mut Context<Node>,
    ) {
        let ended = self.ended.iter().find(|(txn, _)| txn.id == id);
        let vote = match self.place(id) {
            Some(place) if self.participants[place].is_prepared => Ok(self.conflict_sets(place)),
            _ if boots != self.ticket.boots => Err(Cause::ShardRestart),
            None => Err(ended.map_or(Cause::Rollback, |(_, cause)| *cause)),
            Some(place) if !self.validate(place, is_read_only) => {
                cx.event(Event::Reject).peer(self.participants[place].txn.client).epoch(id).emit();
                self.resolve(place, None, Cause::Validation);
                Err(Cause::Validation)
            }
            Some(place) => {
                let own = &mut self.participants[place];
                cx.ensure(
                    own.wait.is_none(),
                    "a transaction that commits has no waiting statement",
                );
                (own.is_prepared, own.heard_us) = (true, cx.now_us());
                cx.write(Record::Prepared { txn: own.txn, footprint: own.footprint.clone() });
                cx.event(Event::Prepare).epoch(id).emit();
                Ok(self.conflict_sets(place))
            }
        };
        self.outbox.push((COORDINATOR, Message::Vote { id, vote }));
    }

    pub fn on_decision(&mut self, id: TxnId, commit: Option<Commit>, cx: &mut Context<Node>) {
        if let Some(place) = self.place(id) {
            // After a restart, a duplicated statement can revive a transaction that has already
            // committed here. That copy is not prepared, and is discarded.
            let commit = commit.filter(|_| self.participants[place].is_prepared);
            self.log_resolution(place, commit, cx);
            if self.resolve(place, commit, Cause::Rollback) && self.config.control.reads_snapshot()
            {
                cx.event(Event::Collect).epoch(id).emit();
            }
            self.settle(cx);
        }
        if commit.is_some() {
            self.outbox.push((COORDINATOR, Message::Ack { id }));
        }
    }

    /// Aborts a transaction without asking the coordinator. Its client tells the other shards.
    /// `winner` is the transaction that it makes way for, or 0.
    fn abort(
        &mut self,
        place: usize,
        cause: Cause,
        winner: TxnId,
        event: Event,
        cx: &mut Context<Node>,
    ) {
        let Txn { id, client, .. } = self.participants[place].txn;
        cx.event(event).peer(client).epoch(id).index(winner).emit();
        self.log_resolution(place, None, cx);
        self.resolve(place, None, cause);
        self.outbox.push((client, Message::Aborted { id, cause }));
    }

    fn log_resolution(&self, place: usize, commit: Option<Commit>, cx: &mut Context<Node>) {
        let participant = &self.participants[place];
        if participant.is_prepared {
            cx.write(Record::Resolved { id: participant.txn.id, commit });
        }
    }

    /// Releases a transaction's locks, and installs its writes if it has committed. Returns
    /// whether old versions were collected.
    fn resolve(&mut self, place: usize, commit: Option<Commit>, cause: Cause) -> bool {
        let Participant { txn, footprint, .. } = self.participants.remove(place);
        match self.ended.iter_mut().find(|(last, _)| last.client == txn.client) {
            Some(last) if last.0.id < txn.id => *last = (txn, cause),
            Some(_) => {}
            None => self.ended.push((txn, cause)),
        }
        commit.is_some_and(|commit| self.store.install(footprint.writes, commit))
    }

    fn place(&self, id: TxnId) -> Option<usize> {
        self.participants.iter().position(|participant| participant.txn.id == id)
    }
}
