//! A Raft server, following figure 2 and sections 5.1 to 5.4 of the extended paper (Ongaro and
//! Ousterhout 2014), with client sessions (dissertation §6.3).
//!
//! This file has the server's state and the rules for all servers. RequestVote is in `election` and
//! AppendEntries in `replication`. The dissertation's extensions are in `read` (§6.4), `transfer`
//! (§3.10), `membership` (ch. 4) and `snapshot` (ch. 5).
//!
//! Each safety rule is a flag in `Rules` that a scenario can switch off, and the server must not
//! panic whichever are off. For the same reason, `cx.ensure` asserts the invariants that hold
//! regardless of bugs and disk faults. The rest are left to `check`, which can explain a violation.
//! The one exception is a leader that hears from another leader of its own term.

mod election;
mod membership;
mod read;
mod replication;
mod snapshot;
mod traitor;
mod transfer;

pub use membership::Change;
pub use read::ReadMode;
pub use snapshot::{Partial, Sending};

use super::configuration::{Ahead, Configuration};
use super::declare::Admin;
use super::log::Log;
use super::message::{Entry, Later, Message, Record};
use super::snapshot::{Sessions, Snapshot};
use super::{Config, Node, Rule, Timer};
use crate::kit::client::ClientReply;
use crate::machine::{KeyValue, Replicated};
use crate::process::{NodeId, RequestId, Stored, WriteId};
use crate::renaming::{Beside, PerNode};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::vec::Vec;
use litemap::LiteMap;
use read::Reads;
use transfer::Transfer;

type Context<'a, M> = crate::process::Context<'a, Node<M>>;

/// A server's current role (figure 4).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum Role<M: Replicated = KeyValue> {
    /// Responds to leaders and candidates, and sends no requests of its own.
    Follower,
    /// Is running for election.
    Candidate {
        /// Each server's response, including its own: whether it granted its vote.
        said: PerNode<Option<bool>>,
        /// The number of votes granted. With the `count-votes-twice` bug, duplicates count too.
        votes: u16,
    },
    /// Handles client requests, and tracks each server's replication progress.
    Leader(PerNode<Progress<M>>),
    /// Is asking whether it could win an election, before raising its term (dissertation §9.6).
    PreCandidate {
        /// Each server's response, including its own: whether it would grant its vote.
        said: PerNode<Option<bool>>,
    },
}

/// The leader's view of one server's replication progress.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Progress<M: Replicated = KeyValue> {
    /// nextIndex: the index of the next entry to send. Invariant: `matched < next` for every
    /// follower.
    pub next: u64,
    /// matchIndex: the highest index known to be on the server's disk.
    pub matched: u64,
    /// The leader is still looking for the last index at which the two logs match, so it does not
    /// pipeline entries.
    pub probing: bool,
    /// When the leader last sent it entries or a snapshot chunk, in local µs.
    pub sent_us: u64,
    /// When the leader last heard from it, in local µs (dissertation §6.2).
    pub heard_us: u64,
    /// The latest heartbeat round that it has acknowledged (dissertation §6.4).
    pub round: u64,
    /// The snapshot being sent, if it needs entries that were compacted (dissertation §5.1).
    pub snapshot: Option<Sending<M>>,
}

/// A Raft server, with the state listed in figure 2.
#[derive(Clone, Debug, Hash)]
pub struct Server<M: Replicated = KeyValue> {
    me: NodeId,
    pub(super) config: Rc<Config>,
    // Persistent state on all servers.
    /// currentTerm. Invariant: it never decreases, and no log entry has a higher term.
    pub(super) current_term: u64,
    /// votedFor. Invariant: once set, it does not change until the term does. A candidate or leader
    /// has voted for itself.
    pub(super) voted_for: Option<NodeId>,
    /// Invariant: only a leader creates entries, and a committed entry is never overwritten.
    pub(super) log: Log<M>,
    /// The configurations in the log, with their indexes. A server uses "the latest configuration
    /// in its log, regardless of whether the entry is committed" (dissertation §4.1). Invariant:
    /// never empty. The first is the snapshot's configuration, or the initial one.
    pub(super) configurations: Vec<(u64, Configuration)>,
    /// For each client, the highest request number that this server has appended as leader. A
    /// request with a higher number is new, so the log need not be searched for it.
    newest: Beside<LiteMap<u16, u64>>,
    // Volatile state on all servers.
    /// commitIndex. Invariant: it never decreases while the server runs, and is at most the log's
    /// last index.
    pub(super) commit_index: u64,
    /// lastApplied. Invariant: `log.base() <= last_applied <= commit_index`, so only committed
    /// entries are applied, and only applied entries are compacted.
    pub(super) last_applied: u64,
    /// On a leader, an upper bound on the number of servers with matchIndex above commitIndex.
    ahead: Ahead,
    /// Invariant: only a candidate becomes leader, and a leader steps down before it campaigns.
    pub(super) role: Role<M>,
    /// The current leader, if known. Invariant: on a leader, this is the server itself.
    pub(super) leader: Option<NodeId>,
    pub(super) machine: M,
    /// For each client, the number and result of its last applied command (dissertation §6.3).
    pub(super) sessions: Sessions<M>,
    /// The latest snapshot, which replaces the start of the log.
    pub(super) snapshot: Option<Rc<Snapshot<M>>>,
    /// The write that must be synced before the log can be compacted, or `NONE` if no compaction is
    /// pending.
    compaction: WriteId,
    /// The chunks received so far of a snapshot from the leader.
    partial: Option<Box<Partial<M>>>,
    /// The write that holds the current term and vote.
    pub(super) state_write: WriteId,
    /// The last write known to be synced.
    pub(super) durable: WriteId,
    /// When this server last heard from a current leader, in local µs (dissertation §4.2.3).
    heard_us: Option<u64>,
    /// Pending reads and the lease (dissertation §6.4). Invariant: only a leader has pending reads.
    pub(super) reads: Box<Reads<M>>,
    /// The leadership transfer in progress (dissertation §3.10). Invariant: only a leader has one.
    transfer: Option<Transfer>,
    /// A membership change that is not in the log yet (dissertation ch. 4). Invariant: only a
    /// leader has one.
    change: Option<Box<Change>>,
    /// Whether the server lies to clients. A restart clears this.
    pub(super) lies: Later<bool>,
}

impl<M: Replicated> Server<M> {
    /// Recovers the persistent state by replaying the records on disk.
    pub fn boot(
        config: &Rc<Config>,
        disk: &mut dyn Iterator<Item = Stored<'_, Record<M>>>,
        cx: &mut Context<M>,
    ) -> Result<Server<M>, crate::process::BootError> {
        let mut server = Server {
            me: cx.id(),
            config: config.clone(),
            current_term: 0,
            voted_for: None,
            log: Log::default(),
            configurations: alloc::vec![(0, Configuration::first(config.members, cx.servers()))],
            newest: Beside::default(),
            commit_index: 0,
            last_applied: 0,
            ahead: Ahead::default(),
            role: Role::Follower,
            leader: None,
            machine: M::default(),
            sessions: Sessions::<M>::new(),
            snapshot: None,
            compaction: WriteId::NONE,
            partial: None,
            state_write: WriteId::NONE,
            durable: cx.written(),
            heard_us: None,
            reads: Box::default(),
            transfer: None,
            change: None,
            lies: Later(false),
        };
        for (write, stored) in (cx.first_record().0..).map(WriteId).zip(disk) {
            match stored {
                // The term is written again after a snapshot, which must not clear the vote.
                Stored::Record(Record::Term(term)) if *term == server.current_term => {}
                Stored::Record(Record::Term(term)) => {
                    (server.current_term, server.voted_for) = (*term, None);
                }
                Stored::Record(Record::Vote(candidate)) => server.voted_for = Some(*candidate),
                Stored::Record(Record::Entry(entry)) => {
                    server.push(entry, write);
                }
                Stored::Record(Record::Truncate(index)) => server.truncate_log(*index),
                Stored::Record(Record::Snapshot(log)) => {
                    server.read_snapshot(&log.snapshot, &log.behind, write);
                }
                // A torn record was never acknowledged, so it is safe to drop.
                Stored::Torn => {}
                // Unlike a torn record, a corrupt one may have been acknowledged, and so may those
                // after it (Alagappan et al., "Protocol-Aware Recovery", 2018).
                Stored::Corrupt if config.rules.is_on(Rule::RotIsNotATornEnd) => {
                    return Err(crate::process::BootError("a record is corrupt"));
                }
                Stored::Corrupt => break,
            }
        }
        // With the `forget-term` bug, the log can have a later term than the one recovered.
        server.current_term = server.current_term.max(server.log.last_term());
        server.honour_lease_after_restart(cx);
        server.reset_election_timer(cx);
        Ok(server)
    }

    /// Whether this server believes that it is the leader.
    pub fn leads(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// The current leader, if this server knows it.
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// The server's current term.
    pub fn term(&self) -> u64 {
        self.current_term
    }

    /// The state machine, with every entry up to lastApplied applied.
    pub fn machine(&self) -> &M {
        &self.machine
    }

    /// Approximate heap usage in bytes.
    pub(super) fn weight(&self) -> usize {
        let role = match &self.role {
            Role::Follower => 0,
            Role::Candidate { said: responses, .. } | Role::PreCandidate { said: responses } => {
                size_of_val(&**responses)
            }
            Role::Leader(progress) => size_of_val(&**progress),
        };
        let sessions = self.sessions.len() * size_of::<(NodeId, (u64, M::Answer))>();
        let newest = self.newest.len() * size_of::<(u16, u64)>();
        self.log.weight() + role + sessions + newest + self.machine.weight() + self.reads.weight()
    }

    // ---- Rules for all servers (figure 2, §5.1, §5.3) ----

    /// Handles an incoming message.
    pub fn on_message(&mut self, from: NodeId, message: &Message<M>, cx: &mut Context<M>) {
        let term = crate::process::Wire::epoch(message);
        if self.ignores(from, message, cx) {
            return;
        }
        if term > self.current_term && !message.is_of_a_term_to_come() {
            // "If RPC request or response contains term T > currentTerm: set currentTerm = T,
            // convert to follower" (§5.1).
            self.advance_term(term, cx);
            self.become_follower(None, cx);
        }
        match message {
            Message::RequestVote(request) => self.on_request_vote(from, request, cx),
            Message::Vote(vote) => self.on_vote(from, vote, cx),
            Message::AppendEntries(append) => self.on_append_entries(from, append, cx),
            Message::Appended(appended) => self.on_appended(from, appended, cx),
            Message::Request(id, command) if self.lies.0 => self.lie_to_client(*id, command, cx),
            Message::Request(id, command) => self.on_client(*id, command, cx),
            Message::PreVote(request) => self.on_pre_vote(from, request, cx),
            Message::PreVoted(vote) => self.on_pre_voted(from, vote, cx),
            Message::TimeoutNow(term) => self.on_timeout_now(*term, cx),
            Message::InstallSnapshot(install) => self.on_install_snapshot(from, install, cx),
            Message::Installed(installed) => self.on_installed(from, installed, cx),
            Message::Reply(..) => {}
        }
    }

    /// Handles an expired timer.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context<M>) {
        match (timer, &self.role) {
            // "If election timeout elapses without receiving AppendEntries RPC from current
            // leader or granting vote to candidate: convert to candidate" (§5.2).
            (
                Timer::Election,
                Role::Follower | Role::Candidate { .. } | Role::PreCandidate { .. },
            ) => {
                self.on_election_timeout(cx);
            }
            (Timer::Heartbeat, Role::Leader(_)) => self.send_heartbeats(cx),
            (Timer::Quorum, Role::Leader(_)) => self.check_quorum(cx),
            (Timer::Transfer, Role::Leader(_)) => self.abort_transfer(cx),
            _ => {}
        }
    }

    /// Handles an operator's command.
    pub fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context<M>) {
        let Some(command) = Admin::at(command) else { return };
        match (command, arguments) {
            (Admin::Transfer, &[target]) => self.transfer_leadership(NodeId(target as u16), cx),
            (Admin::Transfer, _) => {}
            (Admin::Snapshot, _) => self.take_snapshot(cx),
            (Admin::Lies, _) => self.lies = Later(true),
            (Admin::Add | Admin::Remove | Admin::Learner | Admin::Members, servers) => {
                self.on_membership_command(command, servers, cx);
            }
        }
    }

    /// The reason why [`on_command`](Self::on_command) would ignore this command, if it would.
    pub(super) fn why_command_is_ignored(
        &self,
        order: Admin,
        arguments: &[u64],
    ) -> Option<&'static str> {
        match (order, arguments) {
            (Admin::Snapshot, _) => (self.last_applied <= self.snapshot_index())
                .then_some("has applied no entry that is not in a snapshot"),
            (Admin::Lies, _) => self.lies.0.then_some("is already a traitor"),
            _ if !self.leads() => Some("is not the leader"),
            (Admin::Transfer, &[target]) => match NodeId(target as u16) {
                target if target == self.me => Some("is already the leader"),
                target if self.configuration().votes(target) => None,
                _ => Some("can only transfer leadership to a voting member"),
            },
            _ if self.configuration_after(order, arguments).is_none() => {
                Some("ignores a membership change that changes nothing or leaves no voter")
            }
            _ => self.is_busy().then_some("is busy with another membership change or a transfer"),
        }
    }

    /// "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied]" (§5.3).
    fn apply_committed(&mut self, cx: &mut Context<M>) {
        cx.ensure(self.log.base() <= self.last_applied, "raft.compacted_entries_are_applied");
        cx.ensure(self.last_applied <= self.commit_index, "raft.applied_entries_are_committed");
        while self.last_applied < self.commit_index {
            let due = (self.commit_index - self.last_applied) as usize;
            let Some(entries) = self.log.stretch(self.last_applied + 1, due) else { break };
            for entry in entries.iter() {
                self.last_applied += 1;
                self.apply_entry(entry, cx);
            }
        }
        if self.reads.waiting() > 0 {
            self.answer_reads(cx);
        }
        if self.snapshot_is_due() {
            self.take_snapshot(cx);
        }
    }

    fn apply_entry(&mut self, entry: &Entry<M>, cx: &mut Context<M>) {
        if !self.config.rules.is_on(Rule::SnapshotAtomic) && self.snapshot_is_due() {
            self.take_snapshot(cx); // bug: the entry counts as applied but has not run yet
        }
        cx.applied(self.last_applied, entry.command().map(|(id, _)| id));
        let Some((id, command)) = entry.command() else { return };
        let Some(answer) = self.apply(id, command) else { return };
        if matches!(self.role, Role::Leader(_)) {
            let reply = Message::Reply(id, ClientReply::Result(answer));
            cx.send(id.client, reply, WriteId::NONE);
        }
    }

    /// Applies a client's command at most once, even if the log has duplicates of it (§8,
    /// dissertation §6.3).
    fn apply(&mut self, id: RequestId, command: &M::Command) -> Option<M::Answer> {
        let session = self.sessions.get_mut(&id.client);
        if self.config.rules.is_on(Rule::Deduplicate)
            && let Some((last, answer)) = &session
            && id.number <= *last
        {
            return (id.number == *last).then(|| answer.clone());
        }
        let answer = self.machine.apply(command);
        let applied = (id.number, answer.clone());
        match session {
            Some(session) => *session = applied,
            None => _ = self.sessions.insert(id.client, applied),
        }
        Some(answer)
    }

    // ---- Persisting the term and vote ----

    fn advance_term(&mut self, term: u64, cx: &mut Context<M>) {
        cx.ensure(term > self.current_term, "raft.term_increases");
        self.current_term = term;
        self.voted_for = None;
        if self.config.rules.is_on(Rule::PersistTerm) {
            self.state_write = cx.write(Record::Term(term));
        }
    }

    fn vote_for(&mut self, candidate: NodeId, cx: &mut Context<M>) {
        self.voted_for = Some(candidate);
        if self.config.rules.is_on(Rule::PersistVote) {
            self.state_write = cx.write(Record::Vote(candidate));
        }
    }

    /// The write that must be synced before a message is sent: `write` or the current term and
    /// vote, whichever is later. With the `ack-before-sync` bug, messages do not wait.
    fn after(&self, write: WriteId) -> WriteId {
        let sync = self.config.rules.is_on(Rule::SyncBeforeAck);
        if sync { write.max(self.state_write) } else { WriteId::NONE }
    }

    /// Exits after a failed sync. The disk's contents are now unknown, and a successful retry would
    /// prove nothing, so the server must restart and read them again (Rebello et al. 2020).
    pub fn on_failed(&mut self, cx: &mut Context<M>) {
        if self.config.rules.is_on(Rule::FailedSyncEnds) {
            cx.exit("a sync has failed");
        }
    }

    /// Handles a completed sync. A candidate's own vote and a leader's own entries count towards a
    /// quorum only once they are on disk.
    pub fn on_durable(&mut self, upto: WriteId, cx: &mut Context<M>) {
        self.durable = upto;
        if self.snapshot.is_some() {
            self.compact_log();
        }
        let voted_for_self = self.voted_for == Some(cx.id()) && self.state_write <= upto;
        match &self.role {
            Role::Candidate { said: responses, .. }
                if voted_for_self && responses[cx.id().index()].is_none() =>
            {
                self.count_vote(cx.id(), cx);
            }
            Role::Leader(_) => self.update_own_match_index(cx),
            _ => {}
        }
    }
}
