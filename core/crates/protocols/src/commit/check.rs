//! The checks. A participant has decided when its decision is on its disk, and a coordinator when
//! it tells anyone.

mod index;
mod loss;

use super::bank::{Answer, Request};
use super::declare::{Event, Invariant};
use super::ledger::{Entry, Phase, Transaction};
use super::message::{Decision, Group, TxnId};
use super::participant::Participant;
use super::replica::ledger_in;
use super::{Message, Node, Record};
use crate::kit::*;
use alloc::format;
use index::Index;
pub(super) use loss::examine_loss;

/// In three-phase commit, each crashed coordinator costs at most two timeouts to notice, one to
/// collect the states and one to pre-commit.
const TIMEOUTS_PER_SERVER: u64 = 4;

/// How many of the transactions that a disk has lost later reads are tested for. One is enough to
/// fail a read, but not each of them is ever confirmed.
const ERASED_MAX: usize = 8;

/// Which disks hold which record of a transaction.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct Disks {
    pub prepared: Group,
    pub pre_committed: Group,
    pub committed: Group,
    pub aborted: Group,
}

/// What has happened to a transaction.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Traced {
    pub txn: Transaction,
    pub disks: Disks,
    voted_yes: Group,
    /// The nodes that have ever decided so.
    pub commits: Group,
    pub aborts: Group,
    /// The sum of the changes that participants have applied.
    net_change: i64,
    /// What a coordinator has replied to its request.
    reply: Option<Answer>,
    /// The client has received the reply "committed".
    is_confirmed: bool,
}

impl Traced {
    fn has_decided(&self, node: NodeId) -> bool {
        self.commits.contains(node) || self.aborts.contains(node)
    }

    fn is_unapplied(&self) -> bool {
        self.is_confirmed && self.txn.participants.members().any(|it| !self.commits.contains(it))
    }
}

/// The checks' state.
#[derive(Clone, Debug, Hash)]
pub struct Invariants {
    /// In the order in which they began.
    pub(super) transactions: Chunked<Traced>,
    /// For each server, how many of its records have been read.
    records_read: Vec<u64>,
    /// For each server, the transaction that it is in doubt about, and since when.
    doubts: Vec<Option<(TxnId, u64)>>,
    /// Open reads, each with a transaction that was confirmed before it began and that it must see.
    reads: Vec<(RequestId, TxnId)>,
    committed: u64,
    index: Index,
    examined: Examined,
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            transactions: Chunked::default(),
            records_read: alloc::vec![0; servers.into()],
            doubts: alloc::vec![None; servers.into()],
            reads: Vec::new(),
            committed: 0,
            index: Index::default(),
            examined: Examined::default(),
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        for effect in fresh.iter().filter(|it| it.after().0 <= kernel.node(node).disk.durable) {
            match effect {
                Effect::Send { to, message, .. } => self.sent(node, process, *to, message, found),
                Effect::Reply { request, response: Answer::Committed, .. } => {
                    self.change_attempts(*request, &|it| it.is_confirmed = !it.commits.is_empty());
                    let mut unapplied = core::mem::take(&mut self.index.unapplied);
                    unapplied.extend(self.index.attempts(*request));
                    unapplied
                        .retain(|it| self.transactions.get(*it).is_some_and(Traced::is_unapplied));
                    self.index.unapplied = unapplied;
                }
                _ => {}
            }
        }
        if let Node::Participant(participant) = process
            && participant.config.checks_blocking
        {
            self.time_doubt(node, participant, kernel.now_us, found);
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let Some(read) = self.records_read.get_mut(node.index()) else { return };
        let durable = kernel.node(node).disk.durable;
        for position in core::mem::replace(read, durable)..durable {
            let Some(record) = records.get(position as usize) else { break };
            self.note(node, record);
            if let Record::Decided(id, decision, change) = *record {
                if let Some(traced) = self.find(id).filter(|it| !it.has_decided(node)) {
                    traced.net_change += change;
                }
                if decision == Decision::Commit {
                    self.note_if_unprepared(node, id);
                }
                self.decided(node, id, decision, found);
            }
        }
    }

    /// Records that survive the crash are shown at once, and judged when the server restarts.
    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        let Some(read) = self.records_read.get_mut(node.index()) else { return };
        self.doubts[node.index()] = None;
        // A disk that was wiped or that lied has lost records, so it is read again from the start.
        let has_lost_records = *read > records.len() as u64;
        if has_lost_records {
            *read = 0;
            for position in 0..self.transactions.len() {
                let Some(Traced { disks, .. }) = self.transactions.get_mut(position) else { break };
                let Disks { prepared, pre_committed, committed, aborted } = disks;
                for group in [prepared, pre_committed, committed, aborted] {
                    *group = group.without(node);
                }
            }
        }
        for record in records.iter_from(self.records_read[node.index()] as usize) {
            self.note(node, record);
        }
        if has_lost_records {
            let is_erased = |position: &usize| {
                self.transactions.get(*position).is_some_and(|it| {
                    let is_whole =
                        it.disks.prepared.contains(node) && it.disks.committed.contains(node);
                    it.voted_yes.contains(node) && it.aborts.is_empty() && !is_whole
                })
            };
            let erased = (0..self.transactions.len()).rev().filter(is_erased).take(ERASED_MAX);
            self.index.erased.extend(erased);
        }
    }

    fn committed(&self) -> u64 {
        self.committed
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.transactions.weight(later.map(|it| &it.transactions), |_| 0)
    }
}

impl Invariants {
    fn find(&mut self, id: TxnId) -> Option<&mut Traced> {
        let newer = self.transactions.iter().rev().position(|it| it.txn.id == id)?;
        self.transactions.get_mut(self.transactions.len() - 1 - newer)
    }

    /// A participant that commits without its prepare record has nothing to apply.
    fn note_if_unprepared(&mut self, node: NodeId, id: TxnId) {
        let mut newest_first = self.transactions.iter().rev().enumerate();
        if let Some((newer, traced)) = newest_first.find(|(_, it)| it.txn.id == id)
            && !traced.disks.prepared.contains(node)
            && self.index.erased.len() < ERASED_MAX
        {
            self.index.erased.push(self.transactions.len() - 1 - newer);
        }
    }

    fn change_attempts(&mut self, request: RequestId, change: &dyn Fn(&mut Traced)) {
        for position in self.index.attempts(request) {
            self.transactions.get_mut(position).map(change);
        }
    }

    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Agreement) => (
                "transaction that several nodes decided",
                "transactions that several nodes decided",
            ),
            Some(Invariant::Validity) => ("commit", "commits"),
            Some(Invariant::Stability) => ("decision", "decisions"),
            Some(Invariant::Reply) => ("reply", "replies"),
            Some(Invariant::Conservation) => ("finished transaction", "finished transactions"),
            Some(Invariant::Visibility) => ("read after a commit", "reads after a commit"),
            _ => {
                let mut doubts = (0..).map(NodeId).zip(&self.doubts);
                if let Some((node, Some((txn, _)))) = doubts.find(|(_, doubt)| doubt.is_some()) {
                    let name = server_name(node);
                    return Judgement::TooEarly(format!("{name} is still in doubt about T{txn}"));
                }
                ("period of doubt", "periods of doubt")
            }
        };
        self.examined.judgement(check, singular, plural)
    }

    fn sent(
        &mut self,
        node: NodeId,
        process: &Node,
        to: NodeId,
        message: &Message,
        found: &mut Findings,
    ) {
        match (process, message) {
            (Node::Coordinator(coordinator), Message::Prepare(work)) => {
                let mut active = coordinator.memory.active.iter();
                let is_first = work.participants.members().next() == Some(to);
                if let Some(active) = active.find(|it| is_first && it.txn.id == work.txn) {
                    self.begin(active.txn);
                }
            }
            (Node::Coordinator(_), Message::Commit(id)) => {
                self.decided(node, *id, Decision::Commit, found);
            }
            // A late inquiry about a forgotten commit gets Abort, which its sender ignores.
            (Node::Coordinator(_), Message::Abort(id))
                if !self.find(*id).is_some_and(|it| it.commits.contains(to)) =>
            {
                self.decided(node, *id, Decision::Abort, found);
            }
            (Node::Coordinator(_), Message::Reply(request, answer)) => {
                self.examined.note(Invariant::Reply.index());
                self.change_attempts(*request, &|it| it.reply = Some(*answer));
                self.judge_reply(node, *request, found);
            }
            (Node::Participant(_), Message::Yes(id)) => {
                if let Some(traced) = self.find(*id) {
                    traced.voted_yes = traced.voted_yes.with(node);
                }
            }
            (Node::Participant(participant), Message::Reply(request, answer)) => {
                self.examined.add(Invariant::Visibility.index(), (self.committed > 0).into());
                let missed = |(read, txn): &&(RequestId, TxnId)| {
                    let has_forgotten = || {
                        let mut erased =
                            self.index.erased.iter().filter_map(|it| self.transactions.get(*it));
                        erased.any(|it| it.txn.id == *txn && !it.disks.prepared.contains(node))
                    };
                    read == request
                        && (participant.decision(*txn) != Some(Decision::Commit) || has_forgotten())
                };
                if let Some((_, txn)) = self.reads.iter().find(missed) {
                    let name = server_name(node);
                    let statement =
                        format!("A read at {name} returns {answer}, missing the committed T{txn}.");
                    found.push(violation(Invariant::Visibility, node, *txn, statement));
                }
            }
            (Node::Client(client), Message::Request(id, Request::Read(_))) if client.tries == 1 => {
                self.reads.retain(|(read, _)| read.client != node);
                let is_due = |it: &&Traced| it.is_confirmed && it.txn.participants.contains(to);
                let unapplied = self
                    .index
                    .erased
                    .iter()
                    .chain(&self.index.unapplied)
                    .filter_map(|it| self.transactions.get(*it));
                self.reads.extend(unapplied.rev().filter(is_due).map(|it| (*id, it.txn.id)));
            }
            _ => {}
        }
    }

    fn begin(&mut self, txn: Transaction) {
        let nobody = Group::default();
        self.index.push(txn.request);
        self.transactions.push(Traced {
            txn,
            disks: Disks::default(),
            voted_yes: nobody,
            commits: nobody,
            aborts: nobody,
            net_change: 0,
            reply: None,
            is_confirmed: false,
        });
    }

    /// Notes that a record is on a server's disk.
    fn note(&mut self, node: NodeId, record: &Record) {
        let (id, phase) = match record {
            Record::Prepared(work) => (work.txn, None),
            Record::Decided(id, Decision::Commit, _) => (*id, Some(Phase::Committed)),
            Record::Decided(id, Decision::Abort, _) => (*id, Some(Phase::Aborted)),
            Record::Coordinator(Entry::Reached(txn, phase)) => (txn.id, Some(*phase)),
            Record::Coordinator(Entry::Reserve(_)) => return,
            // Only the last row can have changed.
            Record::Raft(record) => match ledger_in(record).and_then(|mut it| it.rows.pop()) {
                Some((txn, phase)) => (txn.id, Some(phase)),
                None => return,
            },
        };
        let Some(Traced { disks, .. }) = self.find(id) else { return };
        let group = match phase {
            None => &mut disks.prepared,
            Some(Phase::PreCommitted) => &mut disks.pre_committed,
            Some(Phase::Committed | Phase::Ended) => &mut disks.committed,
            Some(Phase::Aborted) => &mut disks.aborted,
        };
        *group = group.with(node);
    }

    fn decided(&mut self, node: NodeId, id: TxnId, decision: Decision, found: &mut Findings) {
        let Some(traced) = self.find(id) else { return };
        let before = *traced;
        let (own, opposite, verb, undone) = match decision {
            Decision::Commit => (&mut traced.commits, before.aborts, "commits", "aborted"),
            Decision::Abort => (&mut traced.aborts, before.commits, "aborts", "committed"),
        };
        if own.contains(node) {
            return;
        }
        *own = own.with(node);
        let after = *traced;
        let is_first_commit = before.commits.is_empty() && decision == Decision::Commit;
        let is_complete =
            |it: &Traced| it.txn.participants.members().all(|node| it.has_decided(node));
        self.committed += u64::from(is_first_commit);
        let mut count =
            |check: Invariant, is_case: bool| self.examined.add(check.index(), is_case.into());
        count(Invariant::Agreement, (before.commits.0 | before.aborts.0).count_ones() == 1);
        count(Invariant::Validity, is_first_commit);
        count(Invariant::Stability, true);
        count(Invariant::Conservation, is_complete(&after) && !is_complete(&before));

        let mut report = |check, reason: String| {
            let statement = format!("{} {verb} T{id}, {reason}.", server_name(node));
            found.push(violation(check, node, id, statement));
        };
        if let Some(other) = opposite.without(node).members().last() {
            report(Invariant::Agreement, format!("but {} has {undone} it", server_name(other)));
        }
        if opposite.contains(node) {
            report(Invariant::Stability, format!("which it had already {undone}"));
        }
        let objector = after.txn.participants.members().find(|it| !after.voted_yes.contains(*it));
        if let Some(objector) = objector.filter(|_| decision == Decision::Commit) {
            report(Invariant::Validity, format!("but {} has not voted yes", server_name(objector)));
        }
        if after.net_change != 0 && is_complete(&after) {
            let what = if after.net_change < 0 { "vanished" } else { "appeared from nowhere" };
            report(Invariant::Conservation, format!("and {} has {what}", after.net_change.abs()));
        }
        // The first decision to commit is also judged, because a retry must not commit again.
        if after.reply.is_some() || before.commits.is_empty() {
            self.judge_reply(node, after.txn.request, found);
        }
    }

    /// A request commits at most once, and its reply says whether it has.
    fn judge_reply(&self, node: NodeId, request: RequestId, found: &mut Findings) {
        let attempts = || self.index.attempts(request).filter_map(|it| self.transactions.get(it));
        let mut committed = attempts().filter(|it| !it.commits.is_empty());
        let replied = |answer| attempts().find(|it| it.reply == Some(answer));
        let (id, statement) = match (committed.next(), committed.next()) {
            (Some(Traced { txn, .. }), Some(first)) => (
                txn.id,
                format!("One request commits twice, as T{} and T{}.", first.txn.id, txn.id),
            ),
            (Some(Traced { txn, .. }), _) if replied(Answer::Aborted).is_some() => {
                (txn.id, format!("T{} commits, but the reply to the client was “aborted”.", txn.id))
            }
            (Some(traced), _) if traced.aborts.is_empty() => return,
            _ => {
                let Some(id) = replied(Answer::Committed).map(|it| it.txn.id) else { return };
                (id, format!("The reply was “committed”, but T{id} has not committed everywhere."))
            }
        };
        found.push(violation(Invariant::Reply, node, id, statement));
    }

    fn time_doubt(
        &mut self,
        node: NodeId,
        participant: &Participant,
        now_us: u64,
        found: &mut Findings,
    ) {
        let Some(doubt) = self.doubts.get_mut(node.index()) else { return };
        let Some(work) = participant.lock.map(|it| it.work) else { return *doubt = None };
        if doubt.is_none_or(|(id, _)| id != work.txn) {
            *doubt = Some((work.txn, now_us));
            self.examined.note(Invariant::NonBlocking.index());
        }
        found.extend(self.overdue_doubt(node, participant, now_us));
    }

    /// The violation of a participant that has been in doubt for too long.
    pub(super) fn overdue_doubt(
        &self,
        node: NodeId,
        participant: &Participant,
        now_us: u64,
    ) -> Option<Finding> {
        let ((txn, since_us), work) = ((*self.doubts.get(node.index())?)?, participant.lock?.work);
        let servers = u64::from(work.participants.0.count_ones()) + 1;
        let limit_us = TIMEOUTS_PER_SERVER * servers * participant.config.timeout_us;
        (now_us - since_us > limit_us).then(|| {
            let (name, limit) = (server_name(node), duration_text(limit_us));
            let statement = format!("{name} has been in doubt about T{txn} for over {limit}.");
            violation(Invariant::NonBlocking, node, txn, statement)
        })
    }
}

/// A violation whose index is the transaction.
fn violation(check: Invariant, node: NodeId, id: TxnId, statement: String) -> Finding {
    let about = |event: Event| event.cited().index(id.into());
    check
        .finding(node, statement)
        .key(format_args!("T{id}"))
        .cite(about(Event::Begin))
        .cite(about(Event::DecideCommit))
        .cite(about(Event::DecideAbort))
        .index(id.into())
}
