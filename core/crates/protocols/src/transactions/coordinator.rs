//! The coordinator numbers transactions, hands out snapshots, and runs two-phase commit with
//! presumed abort: a transaction that it knows nothing about has been aborted.

use super::certifier::Certifier;
use super::data::{Cause, Footprint, Outcome, TxnId};
use super::declare::{Control, Event};
use super::message::{Attempt, Commit, Visit};
use super::rules::Rule;
use super::server::Outbox;
use super::{Config, Message, Node, Record};
use crate::kit::*;

/// Further transactions wait to begin, as with a connection pool. The wait-for graph grows with
/// the square of this number.
const RUNNING_MAX: usize = 16;

/// A client's latest transaction, kept to answer repeated requests.
#[derive(Clone, Debug, Hash)]
struct Session {
    client: NodeId,
    attempt: Attempt,
    id: TxnId,
    snapshot: u64,
    /// What to answer once the transaction is no longer running.
    outcome: Outcome,
}

/// A transaction that is neither committed nor aborted.
#[derive(Clone, Debug, Hash)]
pub struct Running {
    pub id: TxnId,
    client: NodeId,
    pub snapshot: u64,
    begun_us: u64,
    /// Empty until the client asks to commit.
    shards: Vec<NodeId>,
    phase: Phase,
}

#[derive(Clone, Debug, Hash)]
enum Phase {
    Active,
    /// `footprint` is the union of those in the votes so far.
    Voting {
        missing: Vec<Visit>,
        is_read_only: bool,
        footprint: Footprint,
        asked_us: u64,
    },
    /// The decision is written but not yet on disk. Only a crash can still abort it.
    Logging(Commit, WriteId),
}

/// A commit that these shards have not acknowledged.
#[derive(Clone, Debug, Hash)]
struct Unacknowledged {
    id: TxnId,
    commit: Commit,
    shards: Vec<NodeId>,
    sent_us: u64,
}

/// The coordinator's state. A crash aborts everything in `running`; the log restores the rest.
#[derive(Clone, Debug, Hash)]
pub struct Coordinator {
    config: Rc<Config>,
    last_id: TxnId,
    last_commit: u64,
    sessions: Vec<Session>,
    /// Requests to begin that have not been admitted, at most one for each client.
    queue: Vec<(NodeId, Attempt)>,
    /// Ordered by number, and therefore by snapshot.
    pub running: Vec<Running>,
    unacknowledged: Vec<Unacknowledged>,
    certifier: Certifier,
    pub outbox: Outbox,
}

impl Coordinator {
    pub fn new(config: &Rc<Config>) -> Coordinator {
        Coordinator {
            config: config.clone(),
            last_id: 0,
            last_commit: 0,
            sessions: Vec::new(),
            queue: Vec::new(),
            running: Vec::new(),
            unacknowledged: Vec::new(),
            certifier: Certifier::default(),
            outbox: Vec::new(),
        }
    }

    pub fn replay(&mut self, record: &Record) {
        match *record {
            Record::Begun { id, client, attempt } => self.open_session(id, client, attempt),
            Record::Decided { id, commit, ref shards } => {
                self.last_commit = commit.number;
                self.note_outcome(id, Outcome::Committed);
                let shards = shards.clone();
                if !shards.is_empty() {
                    self.unacknowledged.push(Unacknowledged { id, commit, shards, sent_us: 0 });
                }
            }
            Record::Forgotten { id } => self.unacknowledged.retain(|it| it.id != id),
            _ => {}
        }
    }

    /// Announces again every commit that some shard may not have heard of.
    pub fn recover(&mut self) {
        for commit in &self.unacknowledged {
            announce(&mut self.outbox, commit.id, Some(commit.commit), &commit.shards);
        }
    }

    pub fn is_busy(&self) -> bool {
        !self.running.is_empty() || !self.unacknowledged.is_empty()
    }

    pub fn on_begin(&mut self, client: NodeId, attempt: Attempt) {
        if self.session(client).is_some_and(|session| session.attempt >= attempt) {
            return self.confirm_session(client);
        }
        // A client has one transaction at a time, so it has abandoned any earlier one.
        let abandoned = |it: &Running| it.client == client && it.can_abort();
        if let Some(place) = self.running.iter().position(abandoned) {
            self.abort(place, Cause::Rollback);
        }
        match self.queue.iter_mut().find(|(queued, _)| *queued == client) {
            Some((_, latest)) => *latest = attempt.max(*latest),
            None => self.queue.push((client, attempt)),
        }
    }

    /// Begins as many of the queued transactions as there is room for.
    pub fn admit(&mut self, cx: &mut Context<Node>) {
        while self.running.len() < RUNNING_MAX && !self.queue.is_empty() {
            let (client, attempt) = self.queue.remove(0);
            let (id, snapshot, begun_us) = (self.last_id + 1, self.last_commit, cx.now_us());
            cx.write(Record::Begun { id, client, attempt });
            self.open_session(id, client, attempt);
            let (shards, phase) = (Vec::new(), Phase::Active);
            self.running.push(Running { id, client, snapshot, begun_us, shards, phase });
            self.confirm_session(client);
        }
    }

    fn confirm_session(&mut self, client: NodeId) {
        if let Some(&Session { attempt, id, snapshot, .. }) = self.session(client) {
            self.outbox.push((client, Message::Begun { attempt, id, snapshot }));
        }
    }

    /// Phase one: asks every shard that the transaction has used to prepare.
    pub fn on_commit(
        &mut self,
        client: NodeId,
        id: TxnId,
        visits: &[Visit],
        is_read_only: bool,
        cx: &mut Context<Node>,
    ) {
        let shards: Vec<NodeId> = visits.iter().map(|visit| visit.shard).collect();
        let Some(place) = self.place(id) else { return self.repeat_outcome(client, id, &shards) };
        let running = &mut self.running[place];
        if matches!(running.phase, Phase::Active) {
            let (missing, footprint) = (visits.to_vec(), Footprint::default());
            running.shards = shards;
            running.phase =
                Phase::Voting { missing, is_read_only, footprint, asked_us: cx.now_us() };
            ask_to_prepare(&mut self.outbox, id, visits, is_read_only);
            self.decide(place, cx);
        }
    }

    pub fn on_rollback(&mut self, client: NodeId, id: TxnId, shards: &[NodeId]) {
        match self.place(id) {
            Some(place) if self.running[place].can_abort() => {
                self.running[place].shards = shards.to_vec();
                self.abort(place, Cause::Rollback);
            }
            Some(_) => {}
            None => self.repeat_outcome(client, id, shards),
        }
    }

    pub fn on_vote(
        &mut self,
        shard: NodeId,
        id: TxnId,
        vote: &Result<Footprint, Cause>,
        cx: &mut Context<Node>,
    ) {
        let Some(place) = self.place(id) else { return };
        let Phase::Voting { missing, footprint, .. } = &mut self.running[place].phase else {
            return;
        };
        let Some(voter) = missing.iter().position(|visit| visit.shard == shard) else { return };
        match vote {
            Ok(part) => {
                missing.remove(voter);
                footprint.reads.extend_from_slice(&part.reads);
                footprint.writes.extend_from_slice(&part.writes);
                self.decide(place, cx);
            }
            Err(cause) => self.abort(place, *cause),
        }
    }

    /// Logs the decision to commit once every shard has voted yes.
    fn decide(&mut self, place: usize, cx: &mut Context<Node>) {
        let oldest_snapshot = self.running[0].snapshot;
        let Running { id, client, snapshot, ref shards, ref mut phase, .. } = self.running[place];
        let Phase::Voting { missing, footprint, is_read_only, .. } = phase else { return };
        if !missing.is_empty() {
            return;
        }
        let (number, control) = (self.last_commit + 1, self.config.control);
        if control == Control::SerializableSnapshot {
            self.certifier.forget_up_to(oldest_snapshot);
            if !self.certifier.admit(snapshot, number, core::mem::take(footprint), *is_read_only) {
                cx.event(Event::Reject).peer(client).epoch(id).emit();
                return self.abort(place, Cause::Serialization);
            }
        }
        let keeps_versions =
            control.reads_snapshot() && self.config.rules.is_on(Rule::KeepForSnapshots);
        let horizon = if keeps_versions { oldest_snapshot } else { number };
        let commit = Commit { number, horizon };
        self.last_commit = number;
        let write = cx.write(Record::Decided { id, commit, shards: shards.clone() });
        *phase = Phase::Logging(commit, write);
    }

    /// Phase two: announces the decisions that have reached the disk.
    pub fn on_synced(&mut self, upto: WriteId, cx: &mut Context<Node>) {
        let durable = |(place, running): (usize, &Running)| match running.phase {
            Phase::Logging(commit, write) if write <= upto => Some((place, commit)),
            _ => None,
        };
        while let Some((place, commit)) = self.running.iter().enumerate().find_map(durable) {
            let Running { id, client, shards, .. } = self.running.remove(place);
            cx.event(Event::Commit).peer(client).epoch(id).emit();
            self.note_outcome(id, Outcome::Committed);
            self.outbox.push((client, Message::Ended { id, outcome: Outcome::Committed }));
            announce(&mut self.outbox, id, Some(commit), &shards);
            if !shards.is_empty() {
                let sent_us = cx.now_us();
                self.unacknowledged.push(Unacknowledged { id, commit, shards, sent_us });
            }
        }
    }

    pub fn on_ack(&mut self, shard: NodeId, id: TxnId, cx: &mut Context<Node>) {
        let Some(place) = self.unacknowledged.iter().position(|it| it.id == id) else { return };
        let shards = &mut self.unacknowledged[place].shards;
        shards.retain(|other| *other != shard);
        if shards.is_empty() {
            self.unacknowledged.remove(place);
            cx.write(Record::Forgotten { id });
        }
    }

    pub fn on_inquiry(&mut self, shard: NodeId, ids: &[TxnId]) {
        for &id in ids {
            if self.place(id).is_none() {
                self.repeat_decision(id, &[shard]);
            }
        }
    }

    /// Enforces the time limit, and repeats messages that have had no answer for a whole tick.
    pub fn on_tick(&mut self, cx: &mut Context<Node>) {
        let (now_us, limit_us) = (cx.now_us(), self.config.time_limit_us);
        let is_expired = |it: &Running| it.can_abort() && it.begun_us + limit_us <= now_us;
        while let Some(place) = self.running.iter().position(is_expired) {
            let Running { id, client, .. } = self.running[place];
            cx.event(Event::Expire).peer(client).epoch(id).emit();
            self.abort(place, Cause::TimeLimit);
        }
        let is_late = |since_us: u64| since_us + self.config.server_timeout_us <= now_us;
        for running in &self.running {
            if let Phase::Voting { missing, is_read_only, asked_us, .. } = &running.phase
                && is_late(*asked_us)
            {
                ask_to_prepare(&mut self.outbox, running.id, missing, *is_read_only);
            }
        }
        for commit in self.unacknowledged.iter().filter(|it| is_late(it.sent_us)) {
            announce(&mut self.outbox, commit.id, Some(commit.commit), &commit.shards);
        }
    }

    /// A shard that misses this decision finds out by asking.
    fn abort(&mut self, place: usize, cause: Cause) {
        let Running { id, client, shards, .. } = self.running.remove(place);
        let outcome = Outcome::Aborted(cause);
        self.note_outcome(id, outcome);
        self.outbox.push((client, Message::Ended { id, outcome }));
        announce(&mut self.outbox, id, None, &shards);
    }

    /// Answers a client about a transaction that has ended, and makes sure that its shards know.
    fn repeat_outcome(&mut self, client: NodeId, id: TxnId, shards: &[NodeId]) {
        let Some(&Session { outcome, .. }) = self.session(client).filter(|it| it.id == id) else {
            return;
        };
        self.outbox.push((client, Message::Ended { id, outcome }));
        if outcome != Outcome::Committed {
            self.repeat_decision(id, shards);
        }
    }

    /// A commit that is forgotten is presumed aborted too. That is harmless, because every shard
    /// has already applied it.
    fn repeat_decision(&mut self, id: TxnId, shards: &[NodeId]) {
        let commit = self.unacknowledged.iter().find(|it| it.id == id).map(|it| it.commit);
        announce(&mut self.outbox, id, commit, shards);
    }

    fn open_session(&mut self, id: TxnId, client: NodeId, attempt: Attempt) {
        self.last_id = id;
        self.sessions.retain(|session| session.client != client);
        let (snapshot, outcome) = (self.last_commit, Outcome::Aborted(Cause::Rollback));
        self.sessions.push(Session { client, attempt, id, snapshot, outcome });
    }

    fn note_outcome(&mut self, id: TxnId, outcome: Outcome) {
        if let Some(session) = self.sessions.iter_mut().find(|session| session.id == id) {
            session.outcome = outcome;
        }
    }

    fn session(&self, client: NodeId) -> Option<&Session> {
        self.sessions.iter().find(|session| session.client == client)
    }

    pub fn place(&self, id: TxnId) -> Option<usize> {
        self.running.iter().position(|running| running.id == id)
    }
}

impl Running {
    fn can_abort(&self) -> bool {
        !matches!(self.phase, Phase::Logging(..))
    }
}

fn ask_to_prepare(outbox: &mut Outbox, id: TxnId, visits: &[Visit], is_read_only: bool) {
    for &Visit { shard, boots } in visits {
        outbox.push((shard, Message::Prepare { id, boots, is_read_only }));
    }
}

fn announce(outbox: &mut Outbox, id: TxnId, commit: Option<Commit>, shards: &[NodeId]) {
    outbox.extend(shards.iter().map(|&shard| (shard, Message::Decision { id, commit })));
}
