//! An application server, which is the client of both the caches and the database. It works on any
//! number of requests at once, each a short sequence of steps.

use super::declare::{Config, Rule, State, Writes};
use super::message::{Message, Record, Value, key_name};
use super::{Node, Timer};
use crate::common::traffic::alarms::{AlarmId, Alarms};
use crate::common::traffic::load::Generator;
use crate::kit::*;
use crate::machine::{Answer, Command};
use alloc::collections::BTreeMap;

/// What a request is waiting for.
#[derive(Clone, Copy, Debug)]
enum Step {
    /// The cache's answer to a get.
    Get,
    /// The time to ask again, while another client fills the key.
    Wait,
    /// The database's row. After a miss it goes into the cache, under the lease if there is one.
    Query { is_miss: bool, lease: Option<u64> },
    /// The acknowledgement of a write.
    Write,
    /// The caches with these bits to confirm a delete. The write has a version once it is done.
    Delete { caches: u8, version: Option<u64> },
}

#[derive(Clone, Debug)]
struct Request {
    id: u64,
    key: Text,
    /// The value to write, unless it is a read.
    text: Option<Text>,
    /// The key's cache.
    cache: NodeId,
    /// The scenario's operation, unless the request is generated.
    operation: Option<RequestId>,
    started_us: u64,
    deadline_us: u64,
}

/// A write that has finished successfully.
#[derive(Clone, Debug)]
pub struct Finished {
    pub id: u64,
    pub key: Text,
    pub value: Value,
}

#[derive(Clone, Debug)]
pub struct Application {
    pub(super) config: Rc<Config>,
    generator: Generator<Timer>,
    open: BTreeMap<u64, (Request, Step, AlarmId)>,
    alarms: Alarms<Timer, u64>,
    /// The checker reads this, because generated requests have no history.
    pub(super) last_write: Option<Finished>,
}

impl Application {
    fn begin(
        &mut self,
        id: u64,
        command: Command,
        operation: Option<RequestId>,
        cx: &mut Context<Node>,
    ) {
        let (config, key) = (&self.config, command.key().clone());
        let text = if let Command::Put(_, text) = command { Some(text) } else { None };
        let cache = if config.is_local {
            config.own_cache(cx.client_index())
        } else {
            config.layout.owner(&key)
        };
        let (started_us, deadline_us) = (cx.now_us(), cx.now_us() + config.timeout_us);
        let request = Request { id, key, text, cache, operation, started_us, deadline_us };
        let step = match request.text {
            None => Step::Get,
            Some(_)
                if config.writes == Writes::LookAside && !config.rules.is_on(Rule::WriteFirst) =>
            {
                Step::Delete { caches: self.holders(&request), version: None }
            }
            Some(_) => Step::Write,
        };
        self.start(request, step, cx);
    }

    /// One bit for each cache that may hold the request's key.
    fn holders(&self, request: &Request) -> u8 {
        if self.config.is_local {
            (1 << self.config.layout.caches) - 1
        } else {
            1 << request.cache.0
        }
    }

    fn send_to(&self, caches: u8, message: &Message, cx: &mut Context<Node>) {
        for cache in (0..self.config.layout.caches).filter(|cache| caches & 1 << cache != 0) {
            cx.send(NodeId(cache), message.clone(), WriteId::NONE);
        }
    }

    /// Sends a step's messages, and waits until the step or the whole request times out.
    fn start(&mut self, request: Request, step: Step, cx: &mut Context<Node>) {
        let (config, id, key) = (&self.config, request.id, request.key.clone());
        let (database, text) = (config.layout.database(), request.text.clone().unwrap_or_default());
        match step {
            Step::Get => cx.send(request.cache, Message::Get { id, key }, WriteId::NONE),
            Step::Wait => {}
            Step::Query { .. } => cx.send(database, Message::Query { id, key }, WriteId::NONE),
            Step::Write if config.writes == Writes::LookAside => {
                cx.send(database, Message::Update { id, key, text }, WriteId::NONE);
            }
            Step::Write => cx.send(request.cache, Message::Put { id, key, text }, WriteId::NONE),
            Step::Delete { caches, .. } => {
                self.send_to(caches, &Message::Delete { id: Some(id), key }, cx)
            }
        }
        let timeout_us = match step {
            Step::Get | Step::Delete { .. } => config.cache_timeout_us,
            Step::Wait => config.retry_us,
            Step::Query { .. } | Step::Write => u64::MAX,
        };
        let left_us = request.deadline_us.saturating_sub(cx.now_us());
        let alarm = self.alarms.set(timeout_us.min(left_us), id, cx);
        self.open.insert(id, (request, step, alarm));
    }

    fn time_out(&mut self, id: u64, cx: &mut Context<Node>) {
        let Some((request, step, _)) = self.open.remove(&id) else { return };
        match step {
            _ if cx.now_us() >= request.deadline_us => self.fail(&request, step, cx),
            Step::Get => self.start(request, Step::Query { is_miss: false, lease: None }, cx),
            Step::Wait => self.start(request, Step::Get, cx),
            _ => self.start(request, step, cx),
        }
    }

    /// Takes the next step after an answer, or gives the request back if it has to wait on.
    fn advance(
        &mut self,
        request: Request,
        step: &mut Step,
        from: NodeId,
        answer: &Message,
        cx: &mut Context<Node>,
    ) -> Option<Request> {
        match (&mut *step, answer) {
            (Step::Get | Step::Wait, Message::Hit { value, .. }) => {
                succeed(&request, Answer::Value(Some(value.text.clone())), cx);
            }
            (Step::Get | Step::Wait, &Message::Miss { lease, .. }) => {
                self.start(request, Step::Query { is_miss: true, lease }, cx);
            }
            (Step::Get, Message::Wait { .. }) => self.start(request, Step::Wait, cx),
            (Step::Get, Message::CacheDown { .. }) => {
                self.start(request, Step::Query { is_miss: false, lease: None }, cx);
            }
            (&mut Step::Query { is_miss, lease }, Message::Row { key, value, .. }) => {
                if is_miss {
                    let set = Message::Set { key: key.clone(), value: value.clone(), lease };
                    cx.send(request.cache, set, WriteId::NONE);
                }
                succeed(&request, Answer::Value(Some(value.text.clone())), cx);
            }
            (Step::Write, &Message::Written { version, .. }) => {
                self.after_write(request, version, cx)
            }
            (Step::Delete { caches, version }, Message::Deleted { .. }) => {
                *caches &= !(1 << from.0);
                match *version {
                    _ if *caches != 0 => return Some(request),
                    Some(version) => self.finish_write(request, version, cx),
                    None => self.start(request, Step::Write, cx),
                }
            }
            (Step::Query { .. } | Step::Write, Message::Error { .. }) => {
                self.fail(&request, *step, cx)
            }
            _ => return Some(request),
        }
        None
    }

    /// A look-aside write is finished only when no cache can hold an older value.
    fn after_write(&mut self, request: Request, version: u64, cx: &mut Context<Node>) {
        let (rules, caches) = (self.config.rules, self.holders(&request));
        if self.config.writes != Writes::LookAside || !rules.is_on(Rule::WriteFirst) {
            self.finish_write(request, version, cx);
        } else if rules.is_on(Rule::Invalidate) {
            self.start(request, Step::Delete { caches, version: Some(version) }, cx);
        } else {
            let value = Value { text: request.text.clone().unwrap_or_default(), version };
            self.send_to(
                caches,
                &Message::Set { key: request.key.clone(), value, lease: None },
                cx,
            );
            self.finish_write(request, version, cx);
        }
    }

    fn finish_write(&mut self, request: Request, version: u64, cx: &mut Context<Node>) {
        succeed(&request, Answer::Done, cx);
        let value = Value { text: request.text.unwrap_or_default(), version };
        self.last_write = Some(Finished { id: request.id, key: request.key, value });
    }

    /// A reader that fails keeps its lease until that ends, which gives the database a rest.
    fn fail(&self, request: &Request, step: Step, cx: &mut Context<Node>) {
        if matches!(step, Step::Query { .. }) && !self.config.rules.is_on(Rule::KeepOnError) {
            let delete = Message::Delete { id: None, key: request.key.clone() };
            cx.send(request.cache, delete, WriteId::NONE);
        }
        cx.measure(Observation::Failure);
        if let Some(operation) = request.operation {
            cx.give_up(operation);
        }
    }
}

fn succeed(request: &Request, answer: Answer, cx: &mut Context<Node>) {
    cx.measure(Observation::Success);
    cx.measure(Observation::Latency(cx.now_us() - request.started_us));
    if let Some(operation) = request.operation {
        cx.reply(operation, answer, WriteId::NONE);
    }
}

impl Actor<Node> for Application {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Ok(Application {
            config: config.clone(),
            generator: Generator::start(Timer::Arrival, config.load, cx),
            open: BTreeMap::new(),
            alarms: Alarms::new(Timer::Alarm),
            last_write: None,
        })
    }

    fn on_request(&mut self, operation: RequestId, command: &Command, cx: &mut Context<Node>) {
        let id = self.generator.start_one(cx);
        self.begin(id, command.clone(), Some(operation), cx);
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        if let Message::Stored { .. } = message {
            return; // A read has its value already, whether or not the cache took the fill.
        }
        let (Message::Hit { id, .. }
        | Message::Miss { id, .. }
        | Message::Wait { id }
        | Message::CacheDown { id }
        | Message::Deleted { id, .. }
        | Message::Row { id, .. }
        | Message::Written { id, .. }
        | Message::Error { id }) = *message
        else {
            return;
        };
        let Some((request, mut step, alarm)) = self.open.remove(&id) else { return };
        if let Some(request) = self.advance(request, &mut step, from, message, cx) {
            self.open.insert(id, (request, step, alarm));
        } else {
            self.alarms.cancel(alarm);
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        if timer == Timer::Arrival {
            let (id, key) = (self.generator.arrive(cx), key_name(self.config.keys.draw(cx)));
            let is_write = cx.random(1, 100) <= self.config.write_percent;
            let command =
                if is_write { Command::Put(key, id.to_string().into()) } else { Command::Get(key) };
            return self.begin(id, command, None, cx);
        }
        while let Some(id) = self.alarms.take_due(cx) {
            self.time_out(id, cx);
        }
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        self.config = config.clone();
        self.generator.reconfigure(config.load, cx);
    }

    fn status(&self) -> NodeStatus {
        State::Client.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default().field("open-requests", self.open.len())
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.open.len() * size_of::<(u64, Request, Step, AlarmId)>() + self.alarms.heap_size()
    }
}
