//! A client runs one transaction at a time, like a database connection.
//!
//! Between `begin` and `commit` or `abort`, operations are steps of that transaction, and they all
//! fail once it has been aborted. Any other operation gets a transaction of its own, which the
//! client commits, and retries after an abort.

use super::data::{Access, Cause, Edit, Outcome, Target, Txn, TxnId, Version, put, shard_of};
use super::declare::{Event, State};
use super::message::{Attempt, Statement, Visit};
use super::request::{Answer, Request};
use super::rules::Rule;
use super::{COORDINATOR, Config, Message, Node, Record, Timer};
use crate::kit::*;
use alloc::format;

/// A statement that has been executed, with the rows that it returned.
#[derive(Clone, Debug, Hash)]
pub struct Step {
    pub access: Access,
    pub rows: Vec<Version>,
    /// The operation that it is part of.
    pub request: Request,
}

impl Step {
    /// If it is the search of an `UPDATE` or a `DELETE`, what that does.
    pub fn edit(&self) -> Option<&Edit> {
        if let Request::Modify(_, edit) = &self.request { Some(edit) } else { None }
    }

    /// The value that its predicate asks for, if the row that it saw does not have that value. Then
    /// only a version with that value would have changed the result.
    pub fn unmatched(&self, row: Option<&Version>) -> Option<&Text> {
        self.edit()?.wanted().filter(|wanted| row.is_none_or(|row| row.value != **wanted))
    }
}

/// What the client knows of a transaction.
#[derive(Clone, Debug, Hash)]
pub struct Transaction {
    pub txn: Txn,
    /// The number of the first in this series of attempts.
    pub first_attempt: TxnId,
    /// The operation that began it.
    pub request: Request,
    pub steps: Vec<Step>,
    pub outcome: Option<Outcome>,
    /// The shards that have answered a statement.
    visits: Vec<Visit>,
    /// How many statements have been sent. A scan takes one for each shard.
    sent: u32,
}

/// The operation in progress.
#[derive(Clone, Debug, Hash)]
pub struct Open {
    pub id: RequestId,
    pub request: Request,
    retries: u32,
    /// How many of its statements this attempt has executed.
    done: u8,
    /// The rows that its present statement has returned so far.
    rows: Vec<Version>,
}

/// A client's state. A crash loses all of it.
#[derive(Clone, Debug, Hash)]
pub struct Client {
    config: Rc<Config>,
    pub(super) open: Option<Open>,
    queue: Vec<(RequestId, Request)>,
    /// The latest transaction, also after it has ended.
    pub(super) transaction: Option<Transaction>,
    /// Whether the client is between `begin` and `commit` or `abort`.
    is_in_block: bool,
    /// The message that has had no reply yet, and its receiver.
    pub(super) pending: Option<(NodeId, Message)>,
    /// How often it has been sent without any response.
    tries: u32,
    last_answer: Option<Answer>,
    aborts: u64,
}

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        _: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Ok(Client {
            config: config.clone(),
            open: None,
            queue: Vec::new(),
            transaction: None,
            is_in_block: false,
            pending: None,
            tries: 0,
            last_answer: None,
            aborts: 0,
        })
    }

    fn on_request(&mut self, id: RequestId, request: &Request, cx: &mut Context<Node>) {
        let interrupts = *request == Request::Abort && self.is_in_block && self.queue.is_empty();
        if interrupts && matches!(self.pending, Some((_, Message::Statement(_)))) {
            // The statement stays pending, so that the rollback also goes to its shard.
            self.answer(Answer::Ended(Outcome::Aborted(Cause::Rollback)), cx);
        }
        self.queue.push((id, request.clone()));
        self.start_next(cx);
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Begun { attempt, id, snapshot } => self.on_begun(attempt, id, snapshot, cx),
            Message::Rows { id, step, boots, ref rows } => {
                self.on_rows(id, step, Visit { shard: from, boots }, rows, cx)
            }
            Message::Waiting { id } if self.is_running(id) => self.tries = 0,
            Message::Aborted { id, cause, .. } => self.on_aborted(id, cause, cx),
            Message::Ended { id, outcome } => self.on_outcome(id, outcome, cx),
            Message::Probe { ref path, .. } => {
                if let Some((shard, Message::Statement(statement))) = &self.pending
                    && path.last().is_some_and(|edge| edge.blocker.id == statement.txn.id)
                {
                    cx.send(*shard, message.clone(), WriteId::NONE);
                }
            }
            _ => {}
        }
        self.start_next(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Resend => self.on_silence(cx),
            Timer::BackOff => self.retry(cx),
            _ => {}
        }
        self.start_next(cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let transaction = self.transaction.as_ref();
        let outcome = transaction.map(|it| match it.outcome {
            None => "running",
            Some(Outcome::Committed) => "committed",
            Some(Outcome::Aborted(_)) => "aborted",
        });
        let name = transaction.map_or("none".to_string(), |it| format!("T{}", it.txn.id));
        Inspection::default()
            .field("transaction", name)
            .field("outcome", outcome.unwrap_or("none"))
            .field(
                "answer",
                self.last_answer.as_ref().map_or("none".to_string(), Answer::to_string),
            )
            .field("aborts", self.aborts)
    }

    fn summary(&self) -> Inspection<Timer> {
        Inspection::default()
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        size_of_val(&*self.queue)
            + self.transaction.as_ref().map_or_default(|it| size_of_val(&*it.steps))
    }
}

impl Client {
    fn start_next(&mut self, cx: &mut Context<Node>) {
        while self.open.is_none() && !self.queue.is_empty() {
            let (id, request) = self.queue.remove(0);
            let rows = Vec::new();
            self.open = Some(Open { id, request: request.clone(), retries: 0, done: 0, rows });
            self.start(&request, cx);
        }
    }

    fn start(&mut self, request: &Request, cx: &mut Context<Node>) {
        let was_in_block = self.is_in_block;
        let ended = match &self.transaction {
            Some(transaction) => transaction.outcome,
            None => Some(Outcome::Aborted(Cause::Rollback)),
        };
        match request {
            Request::Begin => self.is_in_block = true,
            Request::Commit | Request::Abort => self.is_in_block = false,
            _ => {}
        }
        match (request, was_in_block, ended) {
            (Request::Begin, true, None) => {
                self.answer(Answer::Error("a transaction is already open"), cx);
            }
            (Request::Commit | Request::Abort, false, _) => {
                self.answer(Answer::Error("no transaction is open"), cx);
            }
            (Request::Begin, ..) | (_, false, _) => self.begin(cx),
            (Request::Abort, _, Some(_)) => self.answer(Answer::Done, cx),
            (_, _, Some(outcome)) => self.answer(Answer::Ended(outcome), cx),
            (Request::Abort, ..) => {
                if let Some(rollback) = self.rollback() {
                    self.call(COORDINATOR, rollback, cx);
                }
            }
            _ => self.proceed(cx),
        }
    }

    fn begin(&mut self, cx: &mut Context<Node>) {
        let Some(open) = &self.open else { return };
        let attempt = Attempt { operation: open.id.number, retries: open.retries };
        self.call(COORDINATOR, Message::Begin(attempt), cx);
    }

    fn on_begun(&mut self, attempt: Attempt, id: TxnId, snapshot: u64, cx: &mut Context<Node>) {
        let (Some(open), Some((_, Message::Begin(asked)))) = (&self.open, &self.pending) else {
            return;
        };
        if *asked != attempt {
            return;
        }
        // The successor of a transaction that was aborted against its will inherits its age.
        let lost = self.transaction.as_ref().filter(|earlier| {
            matches!(earlier.outcome, Some(Outcome::Aborted(cause)) if cause != Cause::Rollback)
        });
        let first_attempt = lost.map_or(id, |earlier| earlier.first_attempt);
        let age = if self.config.rules.is_on(Rule::KeepTimestamp) { first_attempt } else { id };
        let request = open.request.clone();
        let is_autocommit = matches!(request, Request::Statement(_));
        let txn = Txn { id, age, client: cx.id(), snapshot, is_autocommit };
        let (steps, visits) = (Vec::new(), Vec::new());
        self.transaction = Some(Transaction {
            txn,
            first_attempt,
            request,
            steps,
            outcome: None,
            visits,
            sent: 0,
        });
        cx.event(Event::Begin).epoch(id).emit();
        self.hang_up(cx);
        if self.is_in_block { self.answer(Answer::Begun(id), cx) } else { self.proceed(cx) }
    }

    /// Sends the open operation's next statement. After the last, it answers or commits.
    fn proceed(&mut self, cx: &mut Context<Node>) {
        let (Some(open), Some(transaction)) = (&self.open, &self.transaction) else { return };
        let rows = transaction.last_rows();
        match open.request.statement(open.done, rows) {
            Some(access) => {
                let shard = match &access {
                    Access::Read(Target::Range(_)) => NodeId(0),
                    Access::Read(Target::Key(key))
                    | Access::Write { key, .. }
                    | Access::Update { key, .. } => shard_of(key, cx.servers()),
                };
                self.send_statement(shard, access, cx);
            }
            None if self.is_in_block => self.answer(open.request.answer(rows), cx),
            None => {
                let (id, visits) = (transaction.txn.id, transaction.visits.clone());
                let is_read_only =
                    transaction.steps.iter().all(|step| matches!(step.access, Access::Read(_)));
                self.call(COORDINATOR, Message::Commit { id, visits, is_read_only }, cx);
            }
        }
    }

    fn send_statement(&mut self, shard: NodeId, access: Access, cx: &mut Context<Node>) {
        let Some(transaction) = &mut self.transaction else { return };
        transaction.sent += 1;
        let boots = transaction.visits.iter().find(|it| it.shard == shard).map(|it| it.boots);
        let request = self.open.as_ref().map(|open| &open.request);
        let is_for_update = matches!(request, Some(Request::Transfer { .. } | Request::Modify(..)));
        let (txn, step) = (transaction.txn, transaction.sent);
        let statement = Statement { txn, step, boots, access, is_for_update };
        self.call(shard, Message::Statement(statement), cx);
    }

    fn on_rows(
        &mut self,
        id: TxnId,
        step: u32,
        visit: Visit,
        rows: &[Version],
        cx: &mut Context<Node>,
    ) {
        let (Some(open), Some(transaction), Some((_, Message::Statement(statement)))) =
            (&mut self.open, &mut self.transaction, &self.pending)
        else {
            return;
        };
        if (statement.txn.id, statement.step) != (id, step) {
            return;
        }
        if statement.boots.is_none() {
            transaction.visits.push(visit);
        }
        // What an update finds under its lock replaces what the search saw of that row.
        if let Access::Update { key, .. } = &statement.access {
            open.rows.retain(|row| row.key != *key);
        }
        rows.iter().for_each(|row| put(&mut open.rows, row.clone()));
        // A scan visits the shards in turn, so a transaction waits in one place at a time.
        let (mut access, next) = (statement.access.clone(), visit.shard.0 + 1);
        if matches!(access, Access::Read(Target::Range(_))) && next < cx.servers() {
            return self.send_statement(NodeId(next), access, cx);
        }
        let step = |access, rows| Step { access, rows, request: open.request.clone() };
        if let Request::Modify(target, edit) = &open.request {
            let is_next =
                |row: &&Version| edit.matches(row) && Some(&row.key) > access.written_key();
            if let Some(Version { key, .. }) = open.rows.iter().find(is_next) {
                let update = Access::Update { key: key.clone(), edit: edit.clone() };
                let shard = shard_of(key, cx.servers());
                return self.send_statement(shard, update, cx);
            }
            // It is recorded as its writes, followed by one read of the versions that decided them.
            transaction.steps.extend(open.rows.iter().filter_map(|row| {
                let write = Access::Write { key: row.key.clone(), value: edit.apply(row)? };
                Some(step(write, Vec::new()))
            }));
            access = Access::Read(target.clone());
        }
        transaction.steps.push(step(access, core::mem::take(&mut open.rows)));
        open.done += 1;
        self.hang_up(cx);
        self.proceed(cx);
    }

    /// Once the client has asked to commit or roll back, only the coordinator knows the outcome.
    fn on_aborted(&mut self, id: TxnId, cause: Cause, cx: &mut Context<Node>) {
        if matches!(self.pending, None | Some((_, Message::Statement(_)))) {
            self.on_outcome(id, Outcome::Aborted(cause), cx);
        }
    }

    fn on_outcome(&mut self, id: TxnId, outcome: Outcome, cx: &mut Context<Node>) {
        if !self.is_running(id) {
            return;
        }
        if matches!(self.pending, None | Some((_, Message::Statement(_)))) {
            self.abandon(cx);
        }
        self.hang_up(cx);
        let Some(transaction) = &mut self.transaction else { return };
        transaction.outcome = Some(outcome);
        if outcome != Outcome::Committed {
            self.aborts += 1;
            cx.event(Event::Abort).epoch(id).emit();
        }
        let Some(open) = &self.open else { return };
        let answer = match (&open.request, outcome) {
            (Request::Abort, _) => Answer::Done,
            _ if transaction.request == Request::Begin => Answer::Ended(outcome),
            (request, Outcome::Committed) => request.answer(transaction.last_rows()),
            (_, Outcome::Aborted(_)) => {
                let (low_us, high_us) = self.config.back_off_us;
                let delay_us = cx.random(low_us, high_us);
                return cx.set_timer(Timer::BackOff, delay_us);
            }
        };
        self.answer(answer, cx);
    }

    fn retry(&mut self, cx: &mut Context<Node>) {
        let (Some(open), Some(aborted)) = (&mut self.open, &self.transaction) else { return };
        cx.event(Event::Retry).epoch(aborted.txn.id).emit();
        (open.retries, open.done, open.rows) = (open.retries + 1, 0, Vec::new());
        self.begin(cx);
    }

    /// A client that gives up on a commit does not know whether it took effect.
    fn on_silence(&mut self, cx: &mut Context<Node>) {
        if self.tries < self.config.client_tries {
            return self.transmit(cx);
        }
        self.abandon(cx);
        (self.transaction, self.pending) = (None, None);
        if let Some(open) = self.open.take() {
            cx.give_up(open.id);
        }
    }

    /// Asks once for a rollback. If that is lost, the next `begin` or the time limit has its
    /// effect.
    fn abandon(&self, cx: &mut Context<Node>) {
        if let Some(rollback) = self.rollback() {
            cx.send(COORDINATOR, rollback, WriteId::NONE);
        }
    }

    fn rollback(&self) -> Option<Message> {
        let transaction = self.transaction.as_ref().filter(|it| it.outcome.is_none())?;
        let mut shards: Vec<NodeId> = transaction.visits.iter().map(|it| it.shard).collect();
        if let Some((shard, Message::Statement(Statement { boots: None, .. }))) = self.pending {
            shards.push(shard);
        }
        Some(Message::Rollback { id: transaction.txn.id, shards })
    }

    fn is_running(&self, id: TxnId) -> bool {
        self.transaction.as_ref().is_some_and(|it| it.txn.id == id && it.outcome.is_none())
    }

    /// Sends a message, and repeats it until `hang_up`.
    fn call(&mut self, to: NodeId, message: Message, cx: &mut Context<Node>) {
        (self.pending, self.tries) = (Some((to, message)), 0);
        self.transmit(cx);
    }

    fn transmit(&mut self, cx: &mut Context<Node>) {
        let Some((to, message)) = &self.pending else { return };
        self.tries += 1;
        cx.send(*to, message.clone(), WriteId::NONE);
        cx.set_timer(Timer::Resend, self.config.client_timeout_us);
    }

    fn hang_up(&mut self, cx: &mut Context<Node>) {
        self.pending = None;
        cx.cancel_timer(Timer::Resend);
    }

    fn answer(&mut self, answer: Answer, cx: &mut Context<Node>) {
        if let Some(open) = self.open.take() {
            cx.reply(open.id, answer.clone(), WriteId::NONE);
            self.last_answer = Some(answer);
        }
    }
}

impl Transaction {
    fn last_rows(&self) -> &[Version] {
        self.steps.last().map_or(&[], |step| &step.rows)
    }
}
