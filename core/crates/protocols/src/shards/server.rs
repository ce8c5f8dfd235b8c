//! A shard: it stores its keys, serves or redirects requests, and takes part in rebalancing.

use super::declare::{Admin, Config, Event, Rule, State};
use super::layout::Key;
use super::map::{Map, Part, Route, Routing};
use super::message::{Entry, Message, Record, Request, Ticket};
use super::migration::Batch;
use super::replication::Primary;
use super::{Node, Timer};
use crate::common::traffic::alarms::Alarms;
use crate::common::traffic::pool::{Pool, Worker};
use crate::kit::*;
use alloc::collections::BTreeMap;

/// What keeps a worker busy.
#[derive(Clone, Debug)]
pub(super) enum Job {
    Request(NodeId, Request),
    Query(NodeId, Ticket),
    /// Reading this many keys for the next batch.
    Copy(u64),
}

/// A server.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) id: NodeId,
    pub(super) config: Rc<Config>,
    pub(super) routing: Routing,
    /// Checkpoints share it until it changes.
    pub(super) store: Rc<BTreeMap<Key, Entry>>,
    pub(super) batch: Batch,
    pub(super) primary: Primary,
    pub(super) pool: Pool<Job>,
    alarms: Alarms<Timer, Worker>,
    /// Whether it wants to join or to leave, until its map shows that it has.
    wants_to_join: Option<bool>,
    refused: u64,
}

pub(super) fn manager(cx: &Context<Node>) -> NodeId {
    NodeId(cx.servers())
}

impl Server {
    /// Writes a record, and applies it. Every message waits until all earlier records are synced.
    pub(super) fn log(&mut self, record: Record, cx: &mut Context<Node>) {
        self.apply(&record);
        cx.write(record);
    }

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Routing(routing) => {
                self.routing = routing.clone();
                if let Some(groups) = &routing.map.groups {
                    let is_kept = |key: &Key| groups.of(key.point).is_kept_by(self.id);
                    if !self.store.keys().all(is_kept) {
                        Rc::make_mut(&mut self.store).retain(|key, _| is_kept(key));
                    }
                }
            }
            Record::Insert(entries) => {
                Rc::make_mut(&mut self.store).extend(entries.iter().cloned())
            }
            Record::Delete(keys) => {
                let store = Rc::make_mut(&mut self.store);
                keys.iter().for_each(|key| drop(store.remove(key)));
            }
            Record::Progress(..) => {}
        }
    }

    /// Queues a job, and says whether there was room for it.
    pub(super) fn offer(&mut self, job: Job, cx: &mut Context<Node>) -> bool {
        let has_room = self.pool.offer(job, &self.config.work).is_ok();
        self.start_jobs(cx);
        has_room
    }

    fn start_jobs(&mut self, cx: &mut Context<Node>) {
        while let Some(worker) = self.pool.start_next(&self.config.work, cx) {
            let busy_us = match self.pool.job(worker) {
                Some(Job::Copy(keys)) => keys * self.config.copy_us,
                _ => self.config.work.draw_us(cx),
            };
            self.alarms.set(busy_us, worker, cx);
        }
    }

    fn admit(&mut self, client: NodeId, ticket: Ticket, job: Job, cx: &mut Context<Node>) {
        if !self.offer(job, cx) {
            self.refused += 1;
            cx.send(client, Message::Refused(ticket), WriteId::NONE);
        }
    }

    fn finish_jobs(&mut self, cx: &mut Context<Node>) {
        while let Some(worker) = self.alarms.take_due(cx) {
            match self.pool.finish(worker) {
                Some(Job::Request(client, request)) => self.answer(client, request, cx),
                Some(Job::Query(client, ticket)) => {
                    cx.measure(Observation::Served);
                    cx.send(client, Message::Rows(ticket), WriteId::NONE);
                }
                Some(Job::Copy(_)) => self.send_batch(cx),
                None => {}
            }
        }
        self.start_jobs(cx);
    }

    pub(super) fn answer(&mut self, client: NodeId, request: Request, cx: &mut Context<Node>) {
        let Request { ticket, key, value, asking, .. } = request.clone();
        let epoch = self.routing.map.epoch;
        let route = self.routing.route(self.id, key.point, self.store.contains_key(&key), asking);
        let (event, peer, reply) = match route {
            // A redirection by an older map than the client's could send it in a circle.
            _ if epoch < request.epoch.0 => (Event::TryAgain, None, Message::Refused(ticket)),
            Route::Moved(to) if self.config.rules.is_on(Rule::CheckOwner) => {
                let map = self.routing.map.clone();
                (Event::Moved, Some(to), Message::Moved { ticket, key, to, map })
            }
            Route::Ask(to) => (Event::Ask, Some(to), Message::Ask { ticket, key, to, epoch }),
            _ if value.is_some() && self.batch.contains(&key) => {
                (Event::TryAgain, None, Message::Refused(ticket))
            }
            _ if self.routing.map.groups.is_some() => return self.replicate(client, request, cx),
            _ => return self.serve(client, ticket, key, value, cx),
        };
        if !ticket.is_load {
            cx.event(event).peer(peer).epoch(epoch).emit();
        }
        cx.send(client, reply, cx.written());
    }

    fn serve(
        &mut self,
        client: NodeId,
        ticket: Ticket,
        key: Key,
        written: Option<Text>,
        cx: &mut Context<Node>,
    ) {
        let id = RequestId { client, number: ticket.number };
        let stored = self.store.get(&key);
        if ticket.is_load {
            cx.measure(Observation::Served);
        } else if let Some(value) = &written {
            let mut entry = stored.cloned().unwrap_or_default();
            if entry.write(id, value) {
                cx.tagged(entry.version, 0, id);
                self.log(Record::Insert([(key.clone(), entry)].into()), cx);
            }
        } else {
            cx.tagged(stored.map_or_default(|entry| entry.version), 0, id);
        }
        let entry = self.store.get(&key);
        let (value, version) = (entry.and_then(|it| it.value.clone()), entry.map(|it| it.version));
        cx.send(client, Message::Reply { ticket, key, value, version }, cx.written());
    }

    /// Asks the manager to let it join or leave, until that has begun.
    pub(super) fn request_change(&mut self, cx: &mut Context<Node>) {
        let map = &self.routing.map;
        self.wants_to_join.take_if(|joins| map.plan.to.obstacle(self.id, *joins).is_some());
        if let Some(joins) = self.wants_to_join {
            cx.send(manager(cx), Message::Change { joins, epoch: map.epoch }, WriteId::NONE);
            cx.set_timer(Timer::Resend, self.config.resend_us);
        }
    }

    pub(super) fn state(&self) -> State {
        let is_catching_up =
            self.routing.map.groups.as_ref().is_some_and(|it| it.catching_up.contains(self.id));
        match self.routing.part {
            Part::Stable if is_catching_up => State::CatchingUp,
            Part::Importing => State::Importing,
            Part::Migrating => State::Migrating,
            Part::Stable if self.routing.map.includes(self.id) => State::Shard,
            Part::Stable => State::Spare,
        }
    }
}

impl Actor<Node> for Server {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let (id, map) = (cx.id(), Map::initial(config, cx.servers()));
        let mut store = BTreeMap::new();
        let keys = config.space().initial.iter().filter(|key| match map.group(key.point) {
            Some(group) => group.is_kept_by(id),
            None => map.owner(key.point) == id,
        });
        store.extend(keys.map(|key| (key.clone(), Entry::default())));
        let mut server = Server {
            id,
            config: config.clone(),
            routing: Routing { map, part: Part::Stable },
            store: Rc::new(store),
            batch: Batch::None,
            primary: Primary::default(),
            pool: Pool::default(),
            alarms: Alarms::new(Timer::Work),
            wants_to_join: None,
            refused: 0,
        };
        replay(disk, |record, _| server.apply(record))?;
        if !config.rules.is_on(Rule::PartOnDisk) {
            server.routing.part = Part::Stable;
        }
        server.prepare_batch(cx);
        server.plan_transfers(cx);
        Ok(server)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Request(request) => {
                self.admit(from, request.ticket, Job::Request(from, request.clone()), cx);
            }
            Message::Query(ticket) => self.admit(from, *ticket, Job::Query(from, *ticket), cx),
            Message::Configure(Routing { map, .. }) if map.groups.is_some() => {
                self.adopt(map, cx);
                self.report_done(cx);
            }
            Message::Configure(routing) => self.configure(routing, cx),
            Message::Copy { epoch, entries } => self.import(from, *epoch, entries, cx),
            Message::Stored { epoch, entries } => self.on_stored(from, *epoch, entries, cx),
            Message::Replicate { map, round, key, entry } => {
                let entry = entry.clone().map(|entry| (key.clone(), entry));
                self.on_replicate(from, map, *round, entry, cx);
            }
            &Message::Replicated { epoch, round, stamp } => {
                self.on_replicated(from, epoch, round, stamp, cx)
            }
            Message::CatchUp { map, since, entries } => {
                self.on_catch_up(from, map, *since, entries, cx)
            }
            Message::Received { since, last } => self.on_received(from, *since, last, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Work => self.finish_jobs(cx),
            Timer::Batch if self.routing.map.groups.is_some() => self.on_replication_timer(cx),
            Timer::Batch => self.on_batch_timer(cx),
            _ => self.request_change(cx),
        }
    }

    fn on_command(&mut self, command: u8, _: &[u64], cx: &mut Context<Node>) {
        self.wants_to_join = Admin::at(command).map(|command| command == Admin::Join);
        self.request_change(cx);
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        self.config = config.clone();
        self.start_jobs(cx);
    }

    fn status(&self) -> NodeStatus {
        self.state().in_epoch(self.routing.map.epoch)
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::showing(self.store.len())
            .field("state", self.state().row().name)
            .field("epoch", self.routing.map.epoch)
            .field("keys", self.store.len())
            .field("waiting", self.pool.waiting().len())
            .field("refused", self.refused)
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.store.iter().find(|(stored, _)| *stored.name == *key)?.1.value.clone()
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let is_shared = later.is_some_and(|later| Rc::ptr_eq(&later.store, &self.store));
        let entries = if is_shared { 0 } else { self.store.len() };
        entries * size_of::<(Key, Entry)>() * 3 / 2
            + self.pool.heap_size()
            + self.primary.heap_size()
            + self.alarms.heap_size()
    }
}
