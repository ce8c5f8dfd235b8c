//! A server of a primary-backup group (Budhiraja, Marzullo, Schneider and Toueg, "The
//! Primary-Backup Approach", 1993). The primary orders the clients' commands and replicates its log
//! to the backups. When they stop hearing from it, they assume that it is dead and one of them
//! takes over. There is no vote, so a wrong assumption leaves two primaries running.
//!
//! This file has the state and the logic common to all roles. See `replication` and `failover` for
//! the rest. A server must not panic, whichever of the `Rules` are switched off.

mod actor;
mod failover;
mod replication;

use super::declare::Event;
use super::message::{Append, Message, Record, Status};
use super::{Config, Node, Rule, Timer};
use crate::common::parts::epoch_log::{Log, Replica};
use crate::kit::*;

type Context<'a> = crate::kit::Context<'a, Node>;

/// A server's current role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// Stores the entries that the primary sends.
    Backup,
    /// Has timed out and is polling the other servers. Holds their replies, indexed by server.
    Asking(Vec<Option<Status>>),
    /// Orders commands and replicates them. Holds each server's progress.
    Primary(Vec<Progress>),
}

/// The primary's view of one server's replication progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Progress {
    /// The next entry to send it.
    pub next: u64,
    /// The highest index known to be on its disk.
    pub matched: u64,
    /// The point where its log matches is unknown, so the primary sends one message at a time.
    pub probing: bool,
    /// The local time at which entries were last sent to it, in µs.
    pub sent_us: u64,
    /// The local time of its last reply, in µs.
    pub heard_us: u64,
    /// Whether the primary believes that it is alive, and so has not excluded it.
    pub counted: bool,
    /// The index that it must reach to be in sync. It has not been excluded since that index.
    pub joined: u64,
}

/// A server's state.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    pub(super) config: Rc<Config>,
    // Persistent state.
    pub(super) epoch: u64,
    pub(super) log: Log,
    // Volatile state.
    pub(super) role: Role,
    /// Whether it has caught up since it started, and so may take over.
    pub(super) in_sync: bool,
    /// The highest index that it knows to be acknowledged.
    pub(super) commit: u64,
    pub(super) replica: Replica,
    /// The server that it believes is the primary.
    pub(super) primary: Option<NodeId>,
    /// The disk write of the current epoch.
    epoch_write: WriteId,
    pub(super) durable: WriteId,
}

impl Server {
    /// Recovers the epoch and the log from disk, and starts as a backup.
    pub fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context,
    ) -> Result<Server, BootError> {
        let mut server = Server {
            config: config.clone(),
            epoch: 0,
            log: Log::default(),
            role: Role::Backup,
            // It may have missed writes while it was down.
            in_sync: !config.rules.is_on(Rule::RejoinFirst),
            commit: 0,
            replica: Replica::default(),
            primary: None,
            epoch_write: WriteId::NONE,
            durable: cx.written(),
        };
        replay(disk, |record, write| match record {
            Record::Epoch(epoch) => server.epoch = *epoch,
            Record::Entry(entry) => server.log.push(entry.clone(), write),
            Record::Truncate(index) => server.log.truncate_from(*index),
        })?;
        // The log can only be ahead of the stored epoch if `PersistEpoch` is off.
        server.epoch = server.epoch.max(server.log.last_epoch());
        server.reset_failover_timer(cx);
        Ok(server)
    }

    pub(super) fn is_on(&self, rule: Rule) -> bool {
        self.config.rules.is_on(rule)
    }

    // ---- All roles ----

    /// Adopts the message's epoch if it is higher, and then dispatches the message.
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        let epoch = message.epoch();
        let stays = self.leads() && !self.is_on(Rule::StepDown);
        if epoch > self.epoch && !stays {
            // A generation clock (Joshi, Patterns of Distributed Systems, 2023): a server adopts
            // any higher epoch that it sees.
            if self.leads() && matches!(message, Message::Append(_)) {
                // The new primary may have acknowledged writes that this server lacks.
                self.in_sync = !self.is_on(Rule::RejoinFirst);
            }
            self.enter_epoch(epoch, cx);
            self.become_backup(None, cx);
        }
        match message {
            Message::Append(append) => self.on_append(from, append, cx),
            Message::Appended(appended) => self.on_appended(from, appended, cx),
            Message::Poll(_) => self.on_poll(from, cx),
            Message::Status(status) => self.on_status(from, *status, cx),
            Message::Appoint(epoch) => self.on_appoint(*epoch, cx),
            Message::Request(id, command) => self.on_client(*id, command, cx),
            Message::Reply(..) => {}
        }
    }

    /// Handles a timer, unless it belongs to a role that the server has left.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (timer, &self.role) {
            (Timer::Patience, Role::Backup) => self.poll_peers(cx),
            (Timer::Answers, Role::Asking(_)) => self.choose_primary(cx),
            (Timer::Heartbeat, Role::Primary(_)) => self.send_heartbeats(cx),
            _ => {}
        }
    }

    /// Whether it acts as the primary.
    pub(super) fn leads(&self) -> bool {
        matches!(self.role, Role::Primary(_))
    }

    /// Whether it is the primary and its epoch is on disk, so that it can announce that epoch.
    pub(super) fn is_announced(&self) -> bool {
        self.leads() && self.epoch_write <= self.durable
    }

    /// Moves to a new epoch and writes it to disk. Later messages wait for that write.
    fn enter_epoch(&mut self, epoch: u64, cx: &mut Context) {
        self.epoch = epoch;
        if self.is_on(Rule::PersistEpoch) {
            self.epoch_write = cx.write(Record::Epoch(epoch));
        }
    }

    /// Becomes a backup of `primary`, which may not be known yet.
    fn become_backup(&mut self, primary: Option<NodeId>, cx: &mut Context) {
        if self.leads() {
            cx.event(Event::StepDown).epoch(self.epoch).emit();
            cx.cancel_timer(Timer::Heartbeat);
        }
        if !matches!(self.role, Role::Backup) {
            cx.cancel_timer(Timer::Answers);
            self.role = Role::Backup;
            self.reset_failover_timer(cx);
        }
        self.primary = primary;
    }

    /// The disk write that a message must wait for: `write` or the epoch's, whichever is later.
    fn required_write(&self, write: WriteId) -> WriteId {
        let sync = self.is_on(Rule::SyncBeforeAck);
        if sync { write.max(self.epoch_write) } else { WriteId::NONE }
    }

    /// Handles a completed disk sync, which may allow the primary to commit more entries.
    pub fn on_durable(&mut self, upto: WriteId, cx: &mut Context) {
        self.durable = upto;
        if self.leads() {
            self.advance_commit(cx);
        }
    }

    /// Applies committed entries to the state machine. The primary also replies to their clients.
    fn apply_committed(&mut self, cx: &mut Context) {
        while self.replica.index < self.commit {
            let Some(entry) = self.log.get(self.replica.index + 1) else { return };
            self.replica.index += 1;
            let command = entry.command.clone();
            cx.applied(self.replica.index, command.as_ref().map(|(id, _)| *id));
            let Some((id, command)) = command else { continue };
            let once = self.is_on(Rule::Deduplicate);
            let Some(answer) = self.replica.apply(id, &command, once) else { continue };
            if self.leads() {
                let reply = Message::Reply(id, ClientReply::Result(answer));
                cx.send(id.client, reply, WriteId::NONE);
            }
        }
    }

    /// Removes the entries from `index` on. If some were already applied, an acknowledged write has
    /// been lost, and the state machine is rebuilt from the remaining log.
    fn truncate_from(&mut self, index: u64, cx: &mut Context) {
        if index > self.log.last_index() {
            return;
        }
        cx.event(Event::Truncate).epoch(self.epoch).index(index).emit();
        self.log.truncate_from(index);
        cx.write(Record::Truncate(index));
        self.commit = self.commit.min(index.max(1) - 1);
        if index <= self.replica.index {
            self.replica = Replica::default();
            self.apply_committed(cx);
        }
    }

    /// Whether the request is already in the log, waiting to be acknowledged.
    fn is_pending(&self, id: RequestId) -> bool {
        self.log.holds(id, self.replica.index + 1)
    }
}
