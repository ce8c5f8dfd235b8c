//! A broker's replica of the partition (Kafka's documentation, "Replication"; KIP-101, KIP-279).
//! This file has its state, handles metadata from the controller, and applies the log to the state
//! machine. See `leader` and `follower` for the two roles.

mod actor;
mod follower;
mod leader;

use super::declare::Event;
use super::message::{Message, Partition, Record};
use super::{CONTROLLER, Config, Node, Rule, Timer};
use crate::common::parts::epoch_log::{Log, Replica};
use crate::kit::*;
use crate::machine::Command;
pub use leader::Leading;

type Context<'a> = crate::kit::Context<'a, Node>;

/// A broker's current role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// Does not know of a leader.
    Waiting,
    /// Is asking the leader where this epoch ends, in order to truncate its own log.
    Truncating(u64),
    /// Fetches from the leader.
    Following,
    /// Accepts the clients' requests.
    Leader(Leading),
}

/// A broker's state.
#[derive(Clone, Debug, Hash)]
pub struct Broker {
    pub(super) config: Rc<Config>,
    // Persistent state.
    pub(super) log: Log,
    // Kept in memory, and checkpointed to disk periodically.
    /// The high-water mark: the highest index known to be on all in-sync replicas.
    pub(super) mark: u64,
    checkpoint: u64,
    // Volatile state.
    pub(super) role: Role,
    pub(super) partition: Partition,
    pub(super) replica: Replica,
    session: u64,
    last_write: WriteId,
    pub(super) durable: WriteId,
}

impl Broker {
    /// Recovers the log and the checkpointed high-water mark, and registers with the controller.
    pub fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context,
    ) -> Result<Broker, BootError> {
        let mut broker = Broker {
            config: config.clone(),
            log: Log::default(),
            mark: 0,
            checkpoint: 0,
            role: Role::Waiting,
            partition: Partition::default(),
            replica: Replica::default(),
            session: cx.random(1, u64::MAX - 1),
            last_write: WriteId::NONE,
            durable: cx.written(),
        };
        replay(disk, |record, write| match record {
            Record::Entry(entry) => broker.log.push(entry.clone(), write),
            Record::Truncate(index) => broker.log.truncate_from(*index),
            Record::Mark(mark) => broker.mark = *mark,
            Record::Partition(_) => {}
        })?;
        broker.mark = broker.mark.min(broker.log.last_index());
        broker.checkpoint = broker.mark;
        broker.apply(cx);
        cx.send(CONTROLLER, Message::Alive(broker.session), WriteId::NONE);
        cx.set_timer(Timer::Tick, config.heartbeat_us);
        cx.set_timer(Timer::Checkpoint, config.checkpoint_us);
        Ok(broker)
    }

    pub(super) fn is_on(&self, rule: Rule) -> bool {
        self.config.rules.is_on(rule)
    }

    /// Whether it acts as the leader.
    pub(super) fn leads(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Dispatches a message. Metadata for an earlier session is ignored.
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Metadata(session, partition) if *session == self.session => {
                self.on_metadata(*partition, cx);
            }
            Message::EpochRequest(request) => self.on_epoch_request(from, request, cx),
            Message::EpochEnd(end) => self.on_epoch_end(end, cx),
            Message::Fetch(fetch) => self.on_fetch(from, fetch, cx),
            Message::Fetched(fetched) => self.on_fetched(fetched, cx),
            Message::Request(id, command) => self.on_client(*id, command, cx),
            _ => {}
        }
    }

    /// Dispatches a timer.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Tick => {
                cx.set_timer(Timer::Tick, self.config.heartbeat_us);
                cx.send(CONTROLLER, Message::Alive(self.session), WriteId::NONE);
                self.leader_tick(cx);
            }
            Timer::Fetch => self.ask_leader(cx),
            Timer::Checkpoint => {
                // Kafka calls this interval `replica.high.watermark.checkpoint.interval.ms`.
                cx.set_timer(Timer::Checkpoint, self.config.checkpoint_us);
                if self.mark > self.checkpoint {
                    self.checkpoint = self.mark;
                    cx.write(Record::Mark(self.mark));
                }
            }
            Timer::Retry => {}
        }
    }

    /// Handles a completed disk sync, which may allow the leader to advance the high-water mark.
    pub fn on_durable(&mut self, upto: WriteId, cx: &mut Context) {
        self.durable = upto;
        self.advance_mark(cx);
    }

    /// Adopts the leader and in-sync replicas that the controller has chosen (LeaderAndIsr).
    fn on_metadata(&mut self, partition: Partition, cx: &mut Context) {
        if partition.version <= self.partition.version && self.partition.version > 0 {
            return;
        }
        // A controller that has itself restarted does not know our previous session, so it may
        // still count on records that we have lost. Version 1 is the start of the cluster.
        let restarted = self.partition.version == 0 && partition.version > 1;
        if restarted
            && !self.config.flush
            && self.config.leaves_isr_on_restart(cx.id(), partition.isr)
        {
            let wanted = Partition { isr: partition.isr.without(cx.id()), ..partition };
            cx.send(CONTROLLER, Message::AlterIsr(wanted), WriteId::NONE);
            return;
        }
        let same_epoch = partition.epoch == self.partition.epoch;
        let before = core::mem::replace(&mut self.partition, partition);
        if same_epoch {
            self.on_isr(before.isr, cx);
            return;
        }
        if self.leads() {
            cx.event(Event::StepDown).epoch(partition.epoch).emit();
        }
        match partition.leader {
            Some(leader) if leader == cx.id() => self.become_leader(cx),
            Some(_) => self.become_follower(cx),
            None => self.role = Role::Waiting,
        }
    }

    /// The last index that counts as stored here: the last synced one, or with `flush async` the
    /// last one in memory, as in Kafka.
    pub(super) fn own_end(&self) -> u64 {
        let synced = self.log.durable_index(self.durable);
        if self.config.flush { synced } else { self.log.last_index() }
    }

    /// Whether too few replicas are in sync for a producer that waits for all of them.
    pub(super) fn lacks_replicas(&self) -> bool {
        self.config.acks_all && self.partition.isr.count() < self.config.min_insync
    }

    /// The disk write that a message must wait for. With `flush async`, there is none.
    pub(super) fn after(&self, write: WriteId) -> WriteId {
        if self.config.flush { write } else { WriteId::NONE }
    }

    /// Applies the records up to the high-water mark. The leader also replies to their clients.
    fn apply(&mut self, cx: &mut Context) {
        while self.replica.index < self.mark {
            let Some(entry) = self.log.get(self.replica.index + 1) else { return };
            self.replica.index += 1;
            let command = entry.command.clone().filter(|(id, _)| super::cluster::is_command(*id));
            cx.applied(self.replica.index, command.as_ref().map(|(id, _)| *id));
            let Some((id, command)) = command else { continue };
            let once = self.is_on(Rule::Deduplicate);
            let Some(answer) = self.replica.apply(id, &command, once) else { continue };
            if self.leads() {
                // NotEnoughReplicasAfterAppend: the record is in the log, but on too few replicas.
                // The producer retries, and succeeds once enough are back in sync.
                let reply = if self.lacks_replicas() {
                    ClientReply::Elsewhere(None)
                } else {
                    ClientReply::Result(answer)
                };
                cx.send(id.client, Message::Reply(id, reply), WriteId::NONE);
            }
        }
    }

    /// Removes all records after `end`. Without bugs or unclean elections, this never removes a
    /// committed record.
    fn truncate_to(&mut self, end: u64, cx: &mut Context) {
        if end >= self.log.last_index() {
            return;
        }
        cx.event(Event::Truncate).epoch(self.partition.epoch).index(end + 1).emit();
        self.log.truncate_from(end + 1);
        self.last_write = cx.write(Record::Truncate(end + 1));
        if end < self.mark {
            self.mark = end;
            self.checkpoint = self.checkpoint.min(end);
            cx.write(Record::Mark(end));
        }
        if end < self.replica.index {
            self.replica = Replica::default();
            self.apply(cx);
        }
    }

    /// Handles a client's request. A broker that cannot serve it redirects the client.
    fn on_client(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        if !self.leads() || (self.lacks_replicas() && !matches!(command, Command::Get(_))) {
            let hint = self.partition.leader.filter(|leader| *leader != cx.id());
            let reply = ClientReply::Elsewhere(hint);
            cx.send(id.client, Message::Reply(id, reply), WriteId::NONE);
        } else if matches!(command, Command::Get(_)) {
            self.on_read(id, command, cx);
        } else {
            self.on_produce(id, command, cx);
        }
    }
}
