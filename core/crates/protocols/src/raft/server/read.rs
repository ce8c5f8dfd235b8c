//! Reads that bypass the log (dissertation §6.4). The leader proves that it still leads either with
//! a round of heartbeats (a read index) or with a lease (§6.4.1).

use super::{Context, Role, Server};
use crate::kit::client::ClientReply;
use crate::kit::{Emit, choices};
use crate::machine::{KeyValue, Replicated};
use crate::process::{NodeId, RequestId, WriteId};
use crate::raft::configuration::Ahead;
use crate::raft::message::Message;
use crate::raft::{Event, Rule};
use alloc::vec::Vec;

choices! {
    /// How a leader answers reads.
    pub enum ReadMode {
        /// Through the log, like any other command.
        Log = "log",
        /// By a read index (dissertation §6.4).
        Index = "index",
        /// By a lease, or by a read index when there is no lease (dissertation §6.4.1).
        Lease = "lease",
    }
}

impl ReadMode {
    /// The mode at this position among the choices of the `reads` parameter.
    pub fn of(position: u64) -> ReadMode {
        u8::try_from(position).ok().and_then(ReadMode::at).unwrap_or(ReadMode::Log)
    }
}

/// A read that has not been answered yet.
#[derive(Clone, Debug, Hash)]
struct Waiting<M: Replicated> {
    id: RequestId,
    command: M::Command,
    /// readIndex: the state machine must have applied this index before the read is answered.
    index: u64,
    /// The heartbeat round that must be confirmed first. It began after the read arrived.
    round: u64,
}

/// A leader's pending reads, heartbeat rounds and lease. Discarded when it steps down.
#[derive(Clone, Debug, Default, Hash)]
pub struct Reads<M: Replicated = KeyValue> {
    /// The latest heartbeat round started.
    round: u64,
    /// The latest round that a majority has acknowledged. Invariant: `confirmed <= round`.
    confirmed: u64,
    /// An upper bound on the number of servers that have acknowledged a round after `confirmed`.
    ahead: Ahead,
    /// The unconfirmed rounds in ascending order, each with its send time in local µs.
    sent: Vec<(u64, u64)>,
    waiting: Vec<Waiting<M>>,
    /// When the lease expires, in local µs.
    lease_end_us: u64,
    /// The leader has sent TimeoutNow, so followers may vote before the lease expires.
    handed_over: bool,
    /// The index of the no-op at the start of the leader's term.
    term_start: u64,
}

impl<M: Replicated> Reads<M> {
    /// The initial state for a leader whose no-op is at index `term_start`.
    pub(super) fn of_term(term_start: u64) -> Reads<M> {
        Reads { term_start, ..Reads::default() }
    }

    /// The latest heartbeat round started, or 0 before the first.
    pub(super) fn round(&self) -> u64 {
        self.round
    }

    /// The number of pending reads.
    pub fn waiting(&self) -> usize {
        self.waiting.len()
    }

    /// A pending read's read index, and whether a majority has confirmed its round.
    pub(in crate::raft) fn waits_for(&self, id: RequestId) -> Option<(u64, bool)> {
        let read = self.waiting.iter().find(|read| read.id == id)?;
        Some((read.index, read.round <= self.confirmed))
    }

    /// Gives up the lease for the rest of the term.
    pub(super) fn end_lease(&mut self) {
        self.handed_over = true;
    }

    /// Approximate heap usage in bytes.
    pub(super) fn weight(&self) -> usize {
        size_of::<Reads<M>>() + size_of_val(&*self.sent) + size_of_val(&*self.waiting)
    }
}

impl<M: Replicated> Server<M> {
    /// Handles a read-only request on the leader (dissertation §6.4).
    pub(super) fn on_read(&mut self, id: RequestId, command: &M::Command, cx: &mut Context<M>) {
        if !self.config.rules.is_on(Rule::ReadConfirmed) {
            self.answer_read(id, command, cx);
            return;
        }
        if self.reads.waiting.iter().any(|read| read.id == id) {
            return; // a retry of a read that is already pending
        }
        // 1. "If the leader has not yet marked an entry from its current term committed, it
        //    waits until it has done so."
        // 2. "The leader saves its current commit index in a local variable readIndex."
        let own_term = self.config.rules.is_on(Rule::ReadOwnTerm);
        let term_start = if own_term { self.reads.term_start } else { 0 };
        let index = self.commit_index.max(term_start);
        if self.has_lease(cx) && index <= self.last_applied {
            self.answer_read(id, command, cx);
            return;
        }
        // 3. "It issues a new round of heartbeats and waits for their acknowledgments from a
        //    majority of the cluster."
        self.begin_round(cx);
        let round = self.reads.round;
        self.reads.waiting.push(Waiting { id, command: command.clone(), index, round });
        self.send_round(cx);
        self.count_rounds(cx);
    }

    /// Starts a new heartbeat round. Every AppendEntries sent from now on carries its number.
    pub(super) fn begin_round(&mut self, cx: &Context<M>) {
        self.reads.round += 1;
        self.reads.sent.push((self.reads.round, cx.now_us()));
    }

    fn send_round(&mut self, cx: &mut Context<M>) {
        for peer in self.peers(cx) {
            let Role::Leader(all) = &self.role else { return };
            let progress = &all[peer.index()];
            let probing = progress.probing && progress.snapshot.is_none();
            let prev_index = if probing { progress.next - 1 } else { progress.matched };
            self.send_heartbeat(peer, prev_index, cx);
        }
    }

    /// Records that a follower has acknowledged a message from `round`.
    pub(super) fn on_round(&mut self, from: NodeId, round: u64, cx: &mut Context<M>) {
        let checks_round = self.config.rules.is_on(Rule::ReadRounds);
        let round = if checks_round { round } else { self.reads.round };
        let Role::Leader(all) = &mut self.role else { return };
        let Some(progress) = all.get_mut(from.index()) else { return };
        progress.round = progress.round.max(round);
        if !self.reads.sent.is_empty() && self.reads.ahead.may_suffice(self.min_quorum_size()) {
            self.count_rounds(cx);
        }
    }

    /// Finds the latest round that a majority has acknowledged, counting the leader. Then extends
    /// the lease and answers the reads that were waiting for that round.
    pub(super) fn count_rounds(&mut self, cx: &mut Context<M>) {
        let Role::Leader(all) = &self.role else { return };
        let me = cx.id();
        let answered = |server: NodeId| {
            if server == me { self.reads.round } else { all[server.index()].round }
        };
        let round = self.reached_by_quorum(self.reads.confirmed, all.len(), answered);
        self.reads.ahead = Ahead::counted(1 + all.iter().filter(|it| it.round > round).count());
        let confirmed = self.reads.sent.iter().take_while(|(sent, _)| *sent <= round);
        let Some(&(round, sent_us)) = confirmed.last() else { return };
        cx.ensure(round <= self.reads.round, "raft.confirmed_round_was_started");
        self.reads.confirmed = round;
        self.reads.sent.retain(|(other, _)| *other > round);
        let from_start = self.config.rules.is_on(Rule::LeaseFromStart);
        let start_us = if from_start { sent_us } else { cx.now_us() };
        self.reads.lease_end_us = self.reads.lease_end_us.max(start_us + self.lease_us());
        self.answer_reads(cx);
    }

    /// 4. "The leader waits for its state machine to advance at least as far as the readIndex."
    pub(super) fn answer_reads(&mut self, cx: &mut Context<M>) {
        let (confirmed, applied) = (self.reads.confirmed, self.last_applied);
        let ready = |read: &Waiting<M>| read.round <= confirmed && read.index <= applied;
        if !self.reads.waiting.iter().any(ready) {
            return;
        }
        let (now, later) = core::mem::take(&mut self.reads.waiting).into_iter().partition(ready);
        self.reads.waiting = later;
        let now: Vec<Waiting<M>> = now;
        for read in now {
            self.answer_read(read.id, &read.command, cx);
        }
    }

    /// 5. "The leader issues the query against its state machine and replies to the client with
    ///    the results."
    fn answer_read(&mut self, id: RequestId, command: &M::Command, cx: &mut Context<M>) {
        let answer = self.machine.apply(command);
        cx.read_at(self.last_applied, id);
        cx.event(Event::Read).epoch(self.current_term).index(self.last_applied).emit();
        cx.send(id.client, Message::Reply(id, ClientReply::Result(answer)), WriteId::NONE);
    }

    /// Redirects the clients of all pending reads when the leader steps down.
    pub(super) fn refuse_reads(&mut self, cx: &mut Context<M>) {
        for read in core::mem::take(&mut *self.reads).waiting {
            let redirect = ClientReply::Elsewhere(self.leader);
            cx.send(read.id.client, Message::Reply(read.id, redirect), WriteId::NONE);
        }
    }

    // ---- Leases (§6.4.1) ----

    /// "The leader would extend its lease to start + election timeout / clock drift bound, since
    /// the followers shouldn't time out before then" (figure 6.3). Both the leader's and the
    /// follower's clock round to whole microseconds, so 1 µs is subtracted for each.
    fn lease_us(&self) -> u64 {
        let election_us = self.config.election_us.0;
        if !self.config.rules.is_on(Rule::LeaseDriftBound) {
            return election_us;
        }
        let bound_ppm = 1_000_000 + self.config.drift_ppm;
        (election_us.saturating_sub(1) * 1_000_000 / bound_ppm).saturating_sub(1)
    }

    /// "While the leader's lease is valid, it can serve read-only queries without additional
    /// communication". Handlers are atomic, so a pause cannot fall between this check and the read.
    /// It can only delay a reply that was valid when it was computed.
    fn has_lease(&self, cx: &Context<M>) -> bool {
        self.config.reads == ReadMode::Lease
            && !self.reads.handed_over
            && cx.now_us() < self.reads.lease_end_us
    }
}
