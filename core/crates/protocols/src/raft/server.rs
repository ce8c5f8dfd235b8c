//! A Raft server: sections 5.1 to 5.4 of the extended paper (Ongaro and Ousterhout 2014),
//! figure 2 rule by rule, with client sessions (dissertation §6.3). Here: its state and the
//! rules for all servers. RequestVote stands in `election`, AppendEntries in `replication`; of
//! the dissertation reads (§6.4) in `read` and leadership transfer (§3.10) in `transfer`.
//! Each rule of safety is a named bit of `Rules`. Never panics under any subset of them.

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

/// What a server is at the moment (figure 4).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum Role<M: Replicated = KeyValue> {
    /// Passive.
    Follower,
    /// Looking for votes.
    Candidate {
        /// What each server said, itself included: whether it grants its vote.
        said: PerNode<Option<bool>>,
        /// Votes counted.
        votes: u16,
    },
    /// Handles client requests.
    Leader(PerNode<Progress<M>>),
    /// Asking whether it could win (dissertation §9.6).
    PreCandidate {
        /// What each server said, itself included.
        said: PerNode<Option<bool>>,
    },
}

/// What a leader knows of one server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Progress<M: Replicated = KeyValue> {
    /// nextIndex: the next entry to send it.
    pub next: u64,
    /// matchIndex: known to be on its disk up to here.
    pub matched: u64,
    /// Where its log agrees is not known yet: one message at a time until it says so.
    pub probing: bool,
    /// Local time of the last entries sent, µs.
    pub sent_us: u64,
    /// Local time of its last answer, µs (dissertation §6.2).
    pub heard_us: u64,
    /// The last round of heartbeats that it answered (dissertation §6.4).
    pub round: u64,
    /// The snapshot that it is being sent instead (dissertation §5.1).
    pub snapshot: Option<Sending<M>>,
}

/// Figure 2's state.
#[derive(Clone, Debug, Hash)]
pub struct Server<M: Replicated = KeyValue> {
    me: NodeId,
    pub(super) config: Rc<Config>,
    // Persistent on all servers.
    pub(super) current_term: u64,
    pub(super) voted_for: Option<NodeId>,
    pub(super) log: Log<M>,
    /// The configurations in the log, the last one in use: "the latest configuration in its
    /// log, regardless of whether the entry is committed" (dissertation §4.1).
    pub(super) configurations: Vec<(u64, Configuration)>,
    /// For each client the highest number of a command that it has appended as leader: what is above
    /// that need not be looked for in the log.
    newest: Beside<LiteMap<u16, u64>>,
    // Volatile on all servers.
    pub(super) commit_index: u64,
    pub(super) last_applied: u64,
    /// As leader: whose matchIndex is above commitIndex.
    ahead: Ahead,
    pub(super) role: Role<M>,
    pub(super) leader: Option<NodeId>,
    pub(super) machine: M,
    /// Last command applied for each client, and its answer (dissertation §6.3).
    pub(super) sessions: Sessions<M>,
    /// The latest snapshot: what the log before its first entry came to.
    pub(super) snapshot: Option<Rc<Snapshot<M>>>,
    /// The write that makes the log before it needless, until it is on disk; else none.
    compaction: WriteId,
    /// The chunks of a leader's snapshot that have arrived.
    partial: Option<Box<Partial<M>>>,
    /// The write that holds the current term and vote.
    pub(super) state_write: WriteId,
    pub(super) durable: WriteId,
    /// Local time at which it last heard a current leader, µs (dissertation §4.2.3).
    heard_us: Option<u64>,
    /// What a leader knows of reads (dissertation §6.4).
    pub(super) reads: Box<Reads<M>>,
    /// Leadership that it hands over (dissertation §3.10).
    transfer: Option<Transfer>,
    /// A change of the configuration that a leader is about to make (dissertation ch. 4).
    change: Option<Box<Change>>,
    /// It is a traitor until its process ends.
    pub(super) lies: Later<bool>,
}

impl<M: Replicated> Server<M> {
    /// Starts from what the disk holds.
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
                // Written again behind a snapshot, it does not end the vote.
                Stored::Record(Record::Term(term)) if *term == server.current_term => {}
                Stored::Record(Record::Term(term)) => {
                    (server.current_term, server.voted_for) = (*term, None);
                }
                Stored::Record(Record::Vote(candidate)) => server.voted_for = Some(*candidate),
                Stored::Record(Record::Entry(entry)) => {
                    server.push(entry, write);
                }
                Stored::Record(Record::Truncate(index)) => server.cut(*index),
                Stored::Record(Record::Snapshot(log)) => {
                    server.read_snapshot(&log.snapshot, &log.behind, write);
                }
                // A record cut short was never acknowledged: nothing depends on it.
                Stored::Torn => {}
                // Not torn but rotten: what stood there may have been acknowledged, and so may
                // what stands behind it (Alagappan et al., "Protocol-Aware Recovery", 2018).
                Stored::Corrupt if config.rules.is_on(Rule::RotIsNotATornEnd) => {
                    return Err(crate::process::BootError("a record is corrupt"));
                }
                Stored::Corrupt => break,
            }
        }
        // A log can't be ahead of its term, unless the rule that stores it is off.
        server.current_term = server.current_term.max(server.log.last_term());
        server.recall_promise(cx);
        server.reset_election_timer(cx);
        Ok(server)
    }

    /// Whether it acts as leader.
    pub fn leads(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// The leader that it knows of.
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// Its current term.
    pub fn term(&self) -> u64 {
        self.current_term
    }

    /// Its state machine, as far as it has applied its log.
    pub fn machine(&self) -> &M {
        &self.machine
    }

    /// About how many bytes it owns on the heap.
    pub(super) fn weight(&self) -> usize {
        let role = match &self.role {
            Role::Follower => 0,
            Role::Candidate { said, .. } | Role::PreCandidate { said } => size_of_val(&**said),
            Role::Leader(progress) => size_of_val(&**progress),
        };
        let sessions = self.sessions.len() * size_of::<(NodeId, (u64, M::Answer))>();
        let newest = self.newest.len() * size_of::<(u16, u64)>();
        self.log.weight() + role + sessions + newest + self.machine.weight() + self.reads.weight()
    }

    // ---- Rules for all servers (figure 2, §5.1, §5.3) ----

    /// Everything that arrives.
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

    /// A timer runs out.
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

    /// An operator's order.
    pub fn on_order(&mut self, order: u8, arguments: &[u64], cx: &mut Context<M>) {
        let Some(command) = Admin::at(order) else { return };
        match (command, arguments) {
            (Admin::Transfer, &[target]) => self.transfer_leadership(NodeId(target as u16), cx),
            (Admin::Transfer, _) => {}
            (Admin::Snapshot, _) => self.take_snapshot(cx),
            (Admin::Lies, _) => self.lies = Later(true),
            (Admin::Add | Admin::Remove | Admin::Learner | Admin::Members, servers) => {
                self.on_members_order(command, servers, cx);
            }
        }
    }

    /// Why [`on_order`](Self::on_order) would do nothing now, if that is so.
    pub(super) fn ignores_order(&self, order: Admin, arguments: &[u64]) -> Option<&'static str> {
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
            self.take_snapshot(cx); // its index says applied, its state does not
        }
        cx.applied(self.last_applied, entry.command().map(|(id, _)| id));
        let Some((id, command)) = entry.command() else { return };
        let Some(answer) = self.apply(id, command) else { return };
        if matches!(self.role, Role::Leader(_)) {
            let reply = Message::Reply(id, ClientReply::Result(answer));
            cx.send(id.client, reply, WriteId::NONE);
        }
    }

    /// Applies a client's command once, however often the log holds it (§8, dissertation §6.3).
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

    // ---- Disk: term and vote, and what waits for them ----

    fn advance_term(&mut self, term: u64, cx: &mut Context<M>) {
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

    /// What an answer waits for: the write it depends on, or nothing with that rule off.
    fn after(&self, write: WriteId) -> WriteId {
        let sync = self.config.rules.is_on(Rule::SyncBeforeAck);
        if sync { write.max(self.state_write) } else { WriteId::NONE }
    }

    /// A sync has failed: nobody knows what is on disk, and a later sync would not say. The
    /// process ends and reads its disk again (Rebello et al. 2020).
    pub fn on_failed(&mut self, cx: &mut Context<M>) {
        if self.config.rules.is_on(Rule::FailedSyncEnds) {
            cx.exit("a sync has failed");
        }
    }

    /// Records are synced: own vote and own entries may count now.
    pub fn on_durable(&mut self, upto: WriteId, cx: &mut Context<M>) {
        self.durable = upto;
        if self.snapshot.is_some() {
            self.compact_log();
        }
        let voted_for_self = self.voted_for == Some(cx.id()) && self.state_write <= upto;
        match &self.role {
            Role::Candidate { said, .. } if voted_for_self && said[cx.id().index()].is_none() => {
                self.count_vote(cx.id(), cx);
            }
            Role::Leader(_) => self.count_own_disk(cx),
            _ => {}
        }
    }
}
