//! A server: one shard and, on n1, the coordinator. This file routes their messages.

use super::coordinator::Coordinator;
use super::declare::State;
use super::shard::Shard;
use super::{COORDINATOR, Config, Message, Node, Record, Timer};
use crate::kit::*;

/// Messages that a shard or the coordinator wants to send, each with its receiver.
pub type Outbox = Vec<(NodeId, Message)>;

/// A server's state.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    pub(super) config: Rc<Config>,
    pub(super) shard: Shard,
    /// It stays empty except on n1.
    pub(super) coordinator: Coordinator,
    is_ticking: bool,
}

impl Actor<Node> for Server {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let (mut shard, mut coordinator) = (Shard::new(config, cx), Coordinator::new(config));
        replay(disk, |record, _| {
            shard.replay(record);
            coordinator.replay(record);
        })?;
        shard.recover(cx);
        coordinator.recover();
        let mut server = Server { config: config.clone(), shard, coordinator, is_ticking: false };
        server.flush(cx);
        Ok(server)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        self.route(from, message, cx);
        self.flush(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Tick => self.on_tick(cx),
            Timer::Deadlock => self.shard.on_deadlock_timeout(cx),
            _ => {}
        }
        self.flush(cx);
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<Node>) {
        self.coordinator.on_synced(upto, cx);
        self.flush(cx);
    }

    fn status(&self) -> NodeStatus {
        State::Shard.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let Shard { store, participants, .. } = &self.shard;
        let own = Inspection::default()
            .field("transactions", participants.len())
            .field("waiting", participants.iter().filter(|it| it.wait.is_some()).count())
            .field("prepared", participants.iter().filter(|it| it.is_prepared).count())
            .field("versions", store.version_count());
        store.latest().fold(own, |fields, row| fields.field(&row.key, row.shown()))
    }

    fn summary(&self) -> Inspection<Timer> {
        Inspection::default()
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.shard.store.heap_size(later.map(|later| &later.shard.store))
            + size_of_val(&*self.shard.participants)
    }
}

impl Server {
    fn route(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Server { shard, coordinator, .. } = self;
        match message {
            Message::Begin(attempt) => coordinator.on_begin(from, *attempt),
            Message::Commit { id, visits, is_read_only } => {
                coordinator.on_commit(from, *id, visits, *is_read_only, cx)
            }
            Message::Rollback { id, shards } => coordinator.on_rollback(from, *id, shards),
            Message::Vote { id, vote } => coordinator.on_vote(from, *id, vote, cx),
            Message::Ack { id } => coordinator.on_ack(from, *id, cx),
            Message::Inquiry(ids) => coordinator.on_inquiry(from, ids),
            Message::Statement(statement) => shard.on_statement(statement, cx),
            Message::Prepare { id, boots, is_read_only } => {
                shard.on_prepare(*id, *boots, *is_read_only, cx)
            }
            Message::Decision { id, commit } => shard.on_decision(*id, *commit, cx),
            Message::Report(edges) => shard.on_report(from, edges, cx),
            Message::Probe { round, path } => shard.on_probe(*round, path, cx),
            Message::Confirm { cycle, confirmed } => shard.on_confirm(cycle, confirmed, cx),
            _ => {}
        }
    }

    fn on_tick(&mut self, cx: &mut Context<Node>) {
        self.is_ticking = false;
        self.coordinator.on_tick(cx);
        self.shard.inquire(cx);
    }

    /// Sends what is in the outboxes. A message leaves only when the whole log is on disk, so no
    /// other node learns anything that a crash could take back. Between n1's shard and the
    /// coordinator it is handled at once: they share a log, which keeps their records in order.
    fn flush(&mut self, cx: &mut Context<Node>) {
        loop {
            self.coordinator.admit(cx);
            let mut outbox = core::mem::take(&mut self.shard.outbox);
            outbox.append(&mut self.coordinator.outbox);
            if outbox.is_empty() {
                break;
            }
            for (to, message) in outbox {
                if to == cx.id() {
                    self.route(to, &message, cx);
                } else {
                    cx.send(to, message, cx.written());
                }
            }
        }
        let is_busy = self.coordinator.is_busy();
        cx.ensure(!is_busy || cx.id() == COORDINATOR, "only n1 coordinates transactions");
        if !self.is_ticking && (is_busy || !self.shard.participants.is_empty()) {
            self.is_ticking = true;
            cx.set_timer(Timer::Tick, self.config.server_timeout_us);
        }
    }
}
