//! The controller, which chooses the partition's leader and in-sync replicas. Kafka keeps these
//! decisions in ZooKeeper or in KRaft's replicated log. Here the controller is a single node, n1,
//! with a disk: while it is down no decisions are made, but none are lost.

use super::declare::{Event, State};
use super::message::{Brokers, Message, Partition, Record};
use super::{CONTROLLER, Config, Node, Timer};
use crate::kit::*;

type Context<'a> = crate::kit::Context<'a, Node>;

/// A broker's session at the controller, with the time of its last heartbeat in µs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Session {
    id: Option<u64>,
    heard_us: u64,
    alive: bool,
}

/// The controller's state.
#[derive(Clone, Debug, Hash)]
pub struct Controller {
    config: Rc<Config>,
    /// The partition's metadata, which is kept on disk.
    pub(super) partition: Partition,
    sessions: Vec<Session>,
    write: WriteId,
    /// The broker that is first in line to lead. The others follow in the order of their IDs.
    preferred: NodeId,
}

impl Actor<Node> for Controller {
    fn runs_on(_: &super::Config, cx: &Context) -> bool {
        cx.id() == CONTROLLER
    }

    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        Controller::boot(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        Controller::on_message(self, from, message, cx);
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context) {
        self.on_tick(cx);
    }

    fn status(&self) -> NodeStatus {
        State::Controller.in_epoch(self.partition.epoch)
    }

    fn inspect(&self) -> Inspection<Timer> {
        self.partition.inspect(self.partition.isr_names())
    }

    fn stored_value(&self, _: &str) -> Option<Text> {
        None
    }
}

impl Controller {
    /// Recovers the partition's metadata. Every broker counts as alive until its session times out.
    pub fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context,
    ) -> Result<Controller, BootError> {
        Controller::boot_preferring(NodeId(1), config, disk, cx)
    }

    /// Like `boot`, but with `preferred` first in line to lead.
    pub(super) fn boot_preferring(
        preferred: NodeId,
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context,
    ) -> Result<Controller, BootError> {
        let all = (1..cx.servers()).map(NodeId).fold(Brokers::default(), Brokers::with);
        let mut partition = Partition { isr: all, ..Partition::default() };
        replay(disk, |record, _| {
            if let Record::Partition(known) = record {
                partition = *known;
            }
        })?;
        let session = Session { id: None, heard_us: cx.now_us(), alive: true };
        let sessions = alloc::vec![session; usize::from(cx.servers())];
        let write = WriteId::NONE;
        let mut controller =
            Controller { config: config.clone(), partition, sessions, write, preferred };
        cx.set_timer(Timer::Tick, config.heartbeat_us);
        // Start a new epoch, because the leader may have restarted while the controller was down.
        match controller.partition.leader {
            None => controller.elect(None, cx),
            Some(_) => {
                let epoch = controller.partition.epoch + 1;
                controller.publish(Partition { epoch, ..controller.partition }, cx);
            }
        }
        Ok(controller)
    }

    /// Handles heartbeats and ISR changes, and redirects clients to the leader.
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Alive(session) => self.on_alive(from, *session, cx),
            Message::AlterIsr(wanted) => self.on_alter_isr(from, *wanted, cx),
            Message::Request(id, _) => {
                let reply = ClientReply::Elsewhere(self.partition.leader);
                cx.send(id.client, Message::Reply(*id, reply), WriteId::NONE);
            }
            _ => {}
        }
    }

    /// Declares brokers dead when their sessions time out.
    pub fn on_tick(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Tick, self.config.heartbeat_us);
        for index in 1..self.sessions.len() {
            let session = &mut self.sessions[index];
            if session.alive && cx.now_us() - session.heard_us > self.config.session_us {
                session.alive = false;
                self.on_gone(NodeId(index as u16), cx);
            }
        }
    }

    fn on_alive(&mut self, from: NodeId, id: u64, cx: &mut Context) {
        let now_us = cx.now_us();
        let Some(session) = self.sessions.get_mut(from.index()) else { return };
        let restarted = session.id.is_some_and(|known| known != id);
        let was_alive = session.alive;
        *session = Session { id: Some(id), heard_us: now_us, alive: true };
        if restarted {
            self.on_restart(from, was_alive, cx);
        }
        if self.partition.leader.is_none() {
            self.elect(None, cx);
        }
        self.send_metadata(from, cx);
    }

    /// A restarted broker is treated as one that failed and came back (KIP-380): it loses its
    /// leadership and has to catch up before it is in sync again. `bounced` means that its session
    /// had not timed out in between.
    fn on_restart(&mut self, broker: NodeId, bounced: bool, cx: &mut Context) {
        let leaves = self.config.leaves_isr_on_restart(broker, self.partition.isr);
        if leaves {
            self.partition.isr = self.partition.isr.without(broker);
        }
        // The leader may be about to readmit the broker for records that it has since lost.
        let may_rejoin = bounced && !self.partition.isr.has(broker) && !self.config.flush;
        if self.partition.leader == Some(broker) {
            self.elect(Some(broker), cx);
        } else if leaves || may_rejoin {
            // A new epoch makes the leader forget, and from now on ignore, the old process's fetches.
            self.publish(Partition { epoch: self.partition.epoch + 1, ..self.partition }, cx);
        }
    }

    fn on_gone(&mut self, broker: NodeId, cx: &mut Context) {
        cx.event(Event::Gone).peer(broker).epoch(self.partition.epoch).emit();
        if self.partition.leader == Some(broker) {
            self.elect(Some(broker), cx);
        } else if self.partition.isr.has(broker) && self.partition.isr.count() > 1 {
            self.publish(
                Partition { isr: self.partition.isr.without(broker), ..self.partition },
                cx,
            );
        }
    }

    /// Elects the first live in-sync replica in order of preference, choosing `without` only if
    /// there is no other. If there is none, it holds an unclean election if that is allowed.
    fn elect(&mut self, without: Option<NodeId>, cx: &mut Context) {
        let Partition { epoch, leader, isr, .. } = self.partition;
        let alive = |node: &NodeId| self.sessions[node.index()].alive;
        let first = self.preferred.0;
        let brokers = (first..self.sessions.len() as u16).chain(1..first).map(NodeId);
        let mut in_sync = brokers.clone().filter(|node| isr.has(*node) && alive(node));
        let other = in_sync.find(|node| Some(*node) != without);
        let same = without.filter(|node| isr.has(*node) && alive(node));
        let elected = other.or(same);
        let unclean = brokers.filter(|_| self.config.unclean).find(alive);
        let next = match (elected, unclean) {
            // A dead leader leaves the in-sync replicas once it has a successor.
            (Some(node), _) => {
                let gone = without.filter(|gone| *gone != node && !alive(gone));
                let isr = gone.map_or(isr, |gone| isr.without(gone));
                Partition { leader: Some(node), isr, ..self.partition }
            }
            (None, Some(node)) => {
                cx.event(Event::Unclean).peer(node).epoch(epoch + 1).emit();
                let isr = Brokers::default().with(node);
                Partition { leader: Some(node), isr, ..self.partition }
            }
            (None, None) => Partition { leader: None, ..self.partition },
        };
        if next.leader.is_some() || leader.is_some() {
            self.publish(Partition { epoch: epoch + 1, ..next }, cx);
        }
    }

    /// Applies a leader's request to change the in-sync replicas, if it comes from the current
    /// leader and is based on the current version (KIP-497). A broker that asks for its own removal
    /// is reporting a restart.
    fn on_alter_isr(&mut self, from: NodeId, wanted: Partition, cx: &mut Context) {
        let known = &self.partition;
        let current = wanted.epoch == known.epoch && known.leader == Some(from);
        if current && wanted.version == known.version && wanted.isr.has(from) {
            self.publish(Partition { isr: wanted.isr, ..self.partition }, cx);
        } else if wanted.version == known.version && !wanted.isr.has(from) {
            self.on_restart(from, true, cx);
        }
        self.send_metadata(from, cx);
    }

    fn publish(&mut self, next: Partition, cx: &mut Context) {
        self.partition = Partition { version: self.partition.version + 1, ..next };
        self.write = cx.write(Record::Partition(self.partition));
        for broker in cx.peers() {
            self.send_metadata(broker, cx);
        }
    }

    /// Sends the metadata to a broker's current session, so that no other incarnation accepts it
    /// (KIP-380).
    fn send_metadata(&self, broker: NodeId, cx: &mut Context) {
        if let Some(Session { id: Some(id), .. }) = self.sessions.get(broker.index()) {
            cx.send(broker, Message::Metadata(*id, self.partition), self.write);
        }
    }
}
