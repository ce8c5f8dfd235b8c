//! A member of the consumer group. It polls its partitions, processes the records one at a time,
//! and then commits their offsets. It keeps nothing on disk.

use super::log::Assignment;
use super::message::{Api, Route, Subscription};
use super::routes::Routes;
use super::{Config, Context, LogId, Message, Node, Record, Timer, words};
use crate::common::parts::epoch_log::Entry;
use crate::kafka::Rule;
use crate::kafka::declare::{Admin, Event, State};
use crate::kit::*;

#[derive(Clone, Debug)]
pub struct Consumer {
    pub(super) config: Rc<Config>,
    routes: Routes,
    /// Whether it wants to be in the group. The commands `join` and `leave` change that.
    pub(super) is_subscribed: bool,
    pub(super) phase: Phase,
    /// Its latest assignment, which it remembers during a rebalance for the sticky assignor.
    pub(super) subscription: Subscription,
    is_group_leader: bool,
    /// How many partitions each topic had when its assignment was made.
    assigned_partitions: u8,
    /// One for each of its partitions. There are none while it is outside or joining.
    pub(super) cursors: Vec<Cursor>,
    /// The records that it has fetched and not yet processed. It is working on the first.
    pub(super) backlog: Vec<(LogId, Entry)>,
    /// The partition of the record that it processed last.
    pub(super) last_processed: Option<LogId>,
    processed: u64,
    /// When it began to work on the records of its current poll.
    polled_us: u64,
    /// When its heartbeat timer last fired.
    heartbeat_us: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Outside,
    /// It waits for the next generation to form.
    Joining,
    /// It waits for its partitions. Only the group's leader has an assignment to propose.
    Syncing {
        generation: u64,
        assignment: Assignment,
    },
    Consuming,
    /// It finishes and commits what it has fetched, and then gives up its partitions.
    Revoking,
    /// It has left the group because it did not poll in time. The application does not know that
    /// yet, and finishes the records that it has.
    Stalled,
}

/// A consumer's progress in one partition, as offsets. `position` is at most `fetched`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Cursor {
    pub log: LogId,
    /// The next record to process.
    pub position: u64,
    /// The next record to fetch.
    fetched: u64,
    /// The offset that it has asked the coordinator to commit.
    requested: u64,
    /// The offset that the coordinator has confirmed. It is at most `requested`.
    committed: u64,
}

impl Actor<Node> for Consumer {
    const ROLE: Role = Role::Service;

    fn boot(config: &Rc<Config>, _: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        let mut consumer = Consumer {
            config: config.clone(),
            routes: Routes::new(config),
            is_subscribed: true,
            phase: Phase::Outside,
            subscription: Subscription { consumer: cx.id(), generation: 0, owned: Vec::new() },
            is_group_leader: false,
            assigned_partitions: 0,
            cursors: Vec::new(),
            backlog: Vec::new(),
            last_processed: None,
            processed: 0,
            polled_us: cx.now_us(),
            heartbeat_us: cx.now_us(),
        };
        consumer.start(cx);
        Ok(consumer)
    }

    fn on_command(&mut self, command: u8, _: &[u64], cx: &mut Context) {
        match Admin::at(command) {
            Some(Admin::Join) => {
                self.is_subscribed = true;
                if self.phase == Phase::Outside {
                    self.start(cx);
                }
            }
            Some(Admin::Leave) if self.is_subscribed => {
                self.is_subscribed = false;
                self.revoke(cx);
            }
            _ => {}
        }
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        let Message::Api(message) = message else { return };
        match message {
            Api::Leaders(routes) => self.on_leaders(from, routes, cx),
            Api::Joined { generation, members } => self.on_joined(*generation, members, cx),
            Api::Assigned { generation, offsets, partitions } => {
                self.on_assigned(*generation, offsets, *partitions, cx);
            }
            Api::Rejoin { generation, is_fenced } => self.on_rejoin(*generation, *is_fenced, cx),
            Api::Polled { log, offset, records } => self.on_polled(*log, *offset, records, cx),
            Api::Committed { generation, log, offset } => {
                self.on_committed(*generation, *log, *offset, cx);
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Heartbeat => self.on_heartbeat(cx),
            Timer::Refresh => self.on_refresh(cx),
            Timer::Work => self.on_processed(cx),
            _ => {}
        }
    }

    fn status(&self) -> NodeStatus {
        self.state().status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let owned = words(&mut self.cursors.iter().map(|cursor| cursor.log.to_string()));
        let shown = Inspection::showing(&owned)
            .field("state", self.state().row().name)
            .field("generation", self.subscription.generation)
            .field("partitions", if owned.is_empty() { "none" } else { &owned })
            .field("processed", self.processed);
        let position = |shown: Inspection<Timer>, cursor: &Cursor| {
            shown.field(&alloc::format!("{}-position", cursor.log), cursor.position)
        };
        self.cursors.iter().fold(shown, position)
    }
}

/// Membership in the group.
impl Consumer {
    pub(super) fn state(&self) -> State {
        match self.phase {
            Phase::Outside => State::Idle,
            Phase::Joining | Phase::Syncing { .. } => State::Joining,
            Phase::Consuming | Phase::Revoking => State::Consuming,
            Phase::Stalled => State::Stalled,
        }
    }

    fn start(&mut self, cx: &mut Context) {
        self.on_refresh(cx);
        self.rejoin_or_leave(cx);
    }

    /// Like the heartbeat thread in Kafka's `AbstractCoordinator`, it leaves the group if the
    /// application has not polled in time. That thread looks at the session first, so after a long
    /// pause of the whole process it begins by contacting the coordinator.
    fn on_heartbeat(&mut self, cx: &mut Context) {
        let silence_us = cx.now_us() - core::mem::replace(&mut self.heartbeat_us, cx.now_us());
        let Config { consumer_timeout_us, rebalance_timeout_us, .. } = *self.config;
        let was_paused = silence_us > self.config.replication.heartbeat_us + consumer_timeout_us;
        match self.backlog.first() {
            Some(&(log, _))
                if !was_paused && cx.now_us() - self.polled_us > rebalance_timeout_us =>
            {
                // The records fetched from other partitions never reached the application.
                self.backlog.retain(|(other, _)| *other == log);
                self.phase = Phase::Stalled;
                self.routes.send(LogId::OFFSETS, Api::Leave, cx);
            }
            _ => self.contact_coordinator(cx),
        }
    }

    /// Sends a heartbeat, or during a rebalance the request that still waits for its response.
    fn contact_coordinator(&self, cx: &mut Context) {
        let request = match &self.phase {
            Phase::Outside | Phase::Stalled => return,
            Phase::Joining => Api::Join(self.subscription.clone()),
            Phase::Syncing { generation, assignment } => {
                Api::Sync { generation: *generation, assignment: assignment.clone() }
            }
            Phase::Consuming | Phase::Revoking => {
                Api::Heartbeat { generation: self.subscription.generation }
            }
        };
        self.routes.send(LogId::OFFSETS, request, cx);
        cx.set_timer(Timer::Heartbeat, self.config.replication.heartbeat_us);
    }

    /// Looks up the leaders, and repeats the polls and commits that may have been lost.
    fn on_refresh(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Refresh, self.config.replication.patience.retry_us);
        self.routes.look_up(cx);
        for cursor in &self.cursors {
            self.poll(cursor, cx);
            self.commit(cursor, cx);
        }
    }

    fn on_leaders(&mut self, from: NodeId, routes: &[Route], cx: &mut Context) {
        let changed = self.routes.update(from, routes);
        if changed.contains(&LogId::OFFSETS) {
            self.contact_coordinator(cx);
            self.cursors.iter().for_each(|cursor| self.commit(cursor, cx));
        }
        for cursor in self.cursors.iter().filter(|cursor| changed.contains(&cursor.log)) {
            self.poll(cursor, cx);
        }
        // The group's leader starts a rebalance when it sees that partitions have been added.
        let has_grown = self.routes.partitions > self.assigned_partitions;
        if self.phase == Phase::Consuming && self.is_group_leader && has_grown {
            self.revoke(cx);
        }
    }

    fn on_joined(&mut self, generation: u64, members: &[Subscription], cx: &mut Context) {
        if self.phase != Phase::Joining || generation <= self.subscription.generation {
            return;
        }
        self.is_group_leader = !members.is_empty();
        let mut assignment = Assignment::new();
        if self.is_group_leader {
            let logs: Vec<_> = self.config.partitions_of_topics(self.routes.partitions).collect();
            assignment = self.config.assignor.assign(&logs, members);
        }
        self.phase = Phase::Syncing { generation, assignment };
        self.contact_coordinator(cx);
    }

    /// It resumes each of its partitions at the group's committed offset.
    fn on_assigned(
        &mut self,
        generation: u64,
        offsets: &[(LogId, u64)],
        partitions: u8,
        cx: &mut Context,
    ) {
        if !matches!(self.phase, Phase::Syncing { generation: own, .. } if own == generation) {
            return;
        }
        let at = |&(log, offset): &(LogId, u64)| Cursor {
            log,
            position: offset,
            fetched: offset,
            requested: offset,
            committed: offset,
        };
        (self.phase, self.assigned_partitions) = (Phase::Consuming, partitions);
        self.cursors = offsets.iter().map(at).collect();
        self.subscription.generation = generation;
        self.subscription.owned = offsets.iter().map(|(log, _)| *log).collect();
        cx.event(Event::Assign).epoch(generation).emit();
        self.cursors.iter().for_each(|cursor| self.poll(cursor, cx));
    }

    fn on_rejoin(&mut self, generation: u64, is_fenced: bool, cx: &mut Context) {
        let own = match self.phase {
            Phase::Outside | Phase::Joining | Phase::Stalled => return,
            Phase::Syncing { generation, .. } => generation,
            Phase::Consuming | Phase::Revoking => self.subscription.generation,
        };
        if generation != own {
            return;
        }
        if is_fenced { self.rejoin_or_leave(cx) } else { self.revoke(cx) }
    }

    /// Stops polling, and gives up its partitions once all that it has fetched is committed.
    fn revoke(&mut self, cx: &mut Context) {
        let is_done = |it: &Cursor| it.position == it.fetched && it.committed == it.fetched;
        if self.cursors.iter().all(is_done) {
            self.rejoin_or_leave(cx);
        } else if self.phase != Phase::Stalled {
            self.phase = Phase::Revoking;
        }
    }

    fn rejoin_or_leave(&mut self, cx: &mut Context) {
        self.cursors.clear();
        self.backlog.clear();
        cx.cancel_timer(Timer::Work);
        if self.is_subscribed {
            self.phase = Phase::Joining;
            self.contact_coordinator(cx);
        } else {
            // If this message is lost, the coordinator notices the missing heartbeats.
            self.phase = Phase::Outside;
            self.routes.send(LogId::OFFSETS, Api::Leave, cx);
            cx.cancel_timer(Timer::Refresh);
        }
    }
}

/// The loop of polling, processing and committing.
impl Consumer {
    fn poll(&self, cursor: &Cursor, cx: &mut Context) {
        let Cursor { log, position, fetched, .. } = *cursor;
        if self.phase == Phase::Consuming && position == fetched {
            self.routes.send(log, Api::Poll { log, offset: fetched }, cx);
        }
    }

    fn commit(&self, cursor: &Cursor, cx: &mut Context) {
        let Cursor { log, requested: offset, committed, .. } = *cursor;
        if offset > committed && self.phase != Phase::Stalled {
            let generation = self.subscription.generation;
            self.routes.send(LogId::OFFSETS, Api::Commit { generation, log, offset }, cx);
        }
    }

    fn on_polled(&mut self, log: LogId, offset: u64, records: &[Entry], cx: &mut Context) {
        let is_awaited =
            |it: &&mut Cursor| (it.log, it.position, it.fetched) == (log, offset, offset);
        let Some(cursor) = self.cursors.iter_mut().find(is_awaited) else { return };
        if self.phase != Phase::Consuming {
            return;
        }
        cursor.fetched += records.len() as u64;
        if !self.config.is_on(Rule::CommitAfterWork) {
            cursor.requested = cursor.fetched;
            let cursor = *cursor;
            self.commit(&cursor, cx);
        }
        if self.backlog.is_empty() {
            self.polled_us = cx.now_us();
            cx.set_timer(Timer::Work, self.config.work_us);
        }
        self.backlog.extend(records.iter().map(|record| (log, record.clone())));
    }

    /// Finishes processing a record. After the last record of a poll, it commits and polls that
    /// partition again.
    fn on_processed(&mut self, cx: &mut Context) {
        let log = self.backlog.first().map(|(log, _)| *log);
        let Some(cursor) = self.cursors.iter_mut().find(|cursor| Some(cursor.log) == log) else {
            cx.ensure(false, "a consumer works only on its own partitions");
            return;
        };
        self.backlog.remove(0);
        cx.event(Event::Process).epoch(self.subscription.generation).index(cursor.position).emit();
        cursor.position += 1;
        (self.last_processed, self.processed) = (log, self.processed + 1);
        if !self.backlog.is_empty() {
            cx.set_timer(Timer::Work, self.config.work_us);
        }
        if cursor.position == cursor.fetched {
            if self.phase == Phase::Stalled {
                // It cannot commit outside the group, and its next poll joins again.
                return self.rejoin_or_leave(cx);
            }
            self.polled_us = cx.now_us();
            cursor.requested = cursor.position;
            let cursor = *cursor;
            self.commit(&cursor, cx);
            self.poll(&cursor, cx);
        }
        if self.phase == Phase::Revoking {
            self.revoke(cx);
        }
    }

    fn on_committed(&mut self, generation: u64, log: LogId, offset: u64, cx: &mut Context) {
        let Some(cursor) = self.cursors.iter_mut().find(|cursor| cursor.log == log) else { return };
        // A higher offset was committed by this node before it restarted.
        if generation == self.subscription.generation && offset <= cursor.requested {
            cursor.committed = cursor.committed.max(offset);
        }
        if self.phase == Phase::Revoking {
            self.revoke(cx);
        }
    }
}
