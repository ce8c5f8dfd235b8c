//! A client routes by its own copy of the map, and follows redirections. It runs the scenario's
//! operations one at a time, and generates open-loop reads beside them.

use super::declare::{Config, State};
use super::layout::{Key, KeySpace};
use super::map::{Map, Routing};
use super::message::{Message, Record, ReplicaEpoch, Request, Ticket};
use super::server::manager;
use super::{Node, Timer};
use crate::common::traffic::alarms::{AlarmId, Alarms};
use crate::common::traffic::load::Generator;
use crate::kit::*;
use crate::machine::{Answer, Command};
use alloc::collections::{BTreeMap, VecDeque};

/// A generated read fails after this many redirections.
const REDIRECTIONS_MAX: u32 = 5;

/// A generated request that has no result yet.
#[derive(Clone, Debug)]
struct Pending {
    started_us: u64,
    /// Where a read was last sent.
    server: Option<NodeId>,
    attempt: u32,
    /// For a query, one bit for each shard that has yet to answer.
    shards: u16,
    timeout: AlarmId,
}

/// A client.
#[derive(Clone, Debug)]
pub struct Router {
    config: Rc<Config>,
    space: Rc<KeySpace>,
    pub(super) map: Map,
    /// The first operation is open, and the others wait for it.
    operations: VecDeque<(RequestId, Command)>,
    attempt: u32,
    /// Where the open operation was last sent.
    server: NodeId,
    timeouts: u16,
    /// When it last reported each server to the manager.
    reported_us: BTreeMap<NodeId, u64>,
    /// The key and the version that the latest operation wrote or read.
    pub(super) seen: Option<(Key, u64)>,
    generator: Generator<Timer>,
    pending: BTreeMap<u64, Pending>,
    alarms: Alarms<Timer, u64>,
}

impl Router {
    fn request(
        &self,
        ticket: Ticket,
        key: Key,
        value: Option<Text>,
        asking: Option<u64>,
    ) -> Message {
        let epoch = ReplicaEpoch(if self.map.groups.is_some() { self.map.epoch } else { 0 });
        Message::Request(Request { ticket, key, value, asking, epoch })
    }

    /// If other replicas could take over, tells the manager that a server does not serve requests.
    fn report(&mut self, server: NodeId, cx: &mut Context<Node>) {
        let is_due = |since_us: &u64| since_us + self.config.resend_us <= cx.now_us();
        if self.map.groups.is_some() && self.reported_us.get(&server).is_none_or(is_due) {
            self.reported_us.insert(server, cx.now_us());
            cx.send(manager(cx), Message::Suspect { server, epoch: self.map.epoch }, WriteId::NONE);
        }
    }

    /// After a failover, the open operation goes to its new primary at once.
    fn on_map(&mut self, map: &Map, cx: &mut Context<Node>) {
        self.map = map.clone();
        let key = self.operations.front().map(|(_, command)| self.space.key(command.key()));
        if key.is_some_and(|key| map.owner(key.point) != self.server)
            && self.attempt < self.config.retries.tries
        {
            self.attempt(None, None, cx);
        }
    }

    /// Sends the open operation to this server, or else to the key's owner.
    fn attempt(&mut self, to: Option<NodeId>, asking: Option<u64>, cx: &mut Context<Node>) {
        let Some((id, command)) = self.operations.front() else { return };
        if self.attempt >= self.config.retries.tries {
            cx.give_up(*id);
            return self.next_operation(cx);
        }
        self.attempt += 1;
        let ticket = Ticket { number: id.number, attempt: self.attempt, is_load: false };
        let key = self.space.key(command.key());
        let value = if let Command::Put(_, value) = command { Some(value.clone()) } else { None };
        let to = to.unwrap_or_else(|| self.map.owner(key.point));
        self.server = to;
        cx.send(to, self.request(ticket, key, value, asking), WriteId::NONE);
        cx.set_timer(Timer::Resend, self.config.retries.retry_us);
    }

    fn next_operation(&mut self, cx: &mut Context<Node>) {
        cx.cancel_timer(Timer::Resend);
        self.operations.pop_front();
        self.attempt = 0;
        self.attempt(None, None, cx);
    }

    /// The owner may have left for good, so every second retry asks another server for the way.
    fn on_timeout(&mut self, cx: &mut Context<Node>) {
        self.report(self.server, cx);
        self.timeouts = self.timeouts.wrapping_add(1);
        let other =
            self.timeouts.is_multiple_of(2).then(|| NodeId(self.timeouts / 2 % cx.servers()));
        self.attempt(other, None, cx);
    }

    fn on_operation_reply(&mut self, ticket: Ticket, message: &Message, cx: &mut Context<Node>) {
        let open = self.operations.front().filter(|(id, _)| id.number == ticket.number);
        let Some((id, command)) = open else { return };
        match message {
            Message::Reply { key, value, version, .. } => {
                let is_read = matches!(command, Command::Get(_));
                let answer = if is_read { Answer::Value(value.clone()) } else { Answer::Done };
                cx.reply(*id, answer, WriteId::NONE);
                self.seen = version.map(|version| (key.clone(), version));
                self.next_operation(cx);
            }
            _ if ticket.attempt != self.attempt => {}
            Message::Moved { to, .. } => self.attempt(Some(*to), None, cx),
            Message::Ask { to, epoch, .. } => self.attempt(Some(*to), Some(*epoch), cx),
            _ => cx.set_timer(Timer::Resend, self.config.retries.pause_us),
        }
    }

    fn generate(&mut self, cx: &mut Context<Node>) {
        let number = self.generator.arrive(cx);
        let ticket = Ticket { number, attempt: 1, is_load: true };
        let (mut shards, mut server) = (0, None);
        if self.config.scatter_percent > 0 && cx.random(1, 100) <= self.config.scatter_percent {
            for server in (0..cx.servers()).filter(|&it| self.map.is_queried(NodeId(it))) {
                shards |= 1 << server;
                cx.send(NodeId(server), Message::Query(ticket), WriteId::NONE);
            }
        } else {
            let (count, mut rank) = (self.space.initial.len(), self.config.keys.draw(cx) as usize);
            if self.config.reads_newest {
                rank = count - 1 - rank % count.div_ceil(10);
            }
            let key = self.space.initial[rank].clone();
            let owner = *server.insert(self.map.owner(key.point));
            cx.send(owner, self.request(ticket, key, None, None), WriteId::NONE);
        }
        let timeout = self.alarms.set(self.config.retries.retry_us, number, cx);
        self.pending.insert(
            number,
            Pending { started_us: cx.now_us(), server, attempt: 1, shards, timeout },
        );
    }

    fn on_load_reply(
        &mut self,
        from: NodeId,
        ticket: Ticket,
        message: &Message,
        cx: &mut Context<Node>,
    ) {
        let pending = self.pending.get_mut(&ticket.number);
        let Some(pending) = pending.filter(|it| it.attempt == ticket.attempt) else { return };
        let (key, to, asking) = match message {
            Message::Moved { key, to, .. } if ticket.attempt <= REDIRECTIONS_MAX => (key, to, None),
            Message::Ask { key, to, epoch, .. } if ticket.attempt <= REDIRECTIONS_MAX => {
                (key, to, Some(*epoch))
            }
            Message::Rows(_) => {
                pending.shards &= !(1 << from.0);
                if pending.shards == 0 {
                    self.finish(ticket.number, true, cx);
                }
                return;
            }
            _ => {
                let is_found = matches!(message, Message::Reply { version: Some(_), .. });
                return self.finish(ticket.number, is_found, cx);
            }
        };
        (pending.attempt, pending.server) = (pending.attempt + 1, Some(*to));
        let ticket = Ticket { attempt: pending.attempt, ..ticket };
        cx.send(*to, self.request(ticket, key.clone(), None, asking), WriteId::NONE);
    }

    fn finish(&mut self, number: u64, is_success: bool, cx: &mut Context<Node>) {
        let Some(pending) = self.pending.remove(&number) else { return };
        self.alarms.cancel(pending.timeout);
        if is_success {
            cx.measure(Observation::Latency(cx.now_us() - pending.started_us));
        } else if let Some(server) = pending.server {
            self.report(server, cx);
        }
        cx.measure(if is_success { Observation::Success } else { Observation::Failure });
    }
}

impl Actor<Node> for Router {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Ok(Router {
            config: config.clone(),
            space: config.space().clone(),
            map: Map::initial(config, cx.servers()),
            operations: VecDeque::new(),
            attempt: 0,
            server: NodeId(0),
            timeouts: 0,
            reported_us: BTreeMap::new(),
            seen: None,
            generator: Generator::start(Timer::Arrival, config.load, cx),
            pending: BTreeMap::new(),
            alarms: Alarms::new(Timer::Work),
        })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        if let Message::Moved { map, .. } = message
            && map.epoch > self.map.epoch
        {
            self.map = map.clone();
        }
        match *message {
            Message::Configure(Routing { ref map, .. }) if map.epoch > self.map.epoch => {
                self.on_map(map, cx)
            }
            Message::Reply { ticket, .. }
            | Message::Rows(ticket)
            | Message::Moved { ticket, .. }
            | Message::Ask { ticket, .. }
            | Message::Refused(ticket) => {
                if ticket.is_load {
                    self.on_load_reply(from, ticket, message, cx);
                } else {
                    self.on_operation_reply(ticket, message, cx);
                }
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Arrival => self.generate(cx),
            Timer::Work => {
                while let Some(number) = self.alarms.take_due(cx) {
                    self.finish(number, false, cx);
                }
            }
            _ => self.on_timeout(cx),
        }
    }

    fn on_request(&mut self, id: RequestId, command: &Command, cx: &mut Context<Node>) {
        self.operations.push_back((id, command.clone()));
        if self.operations.len() == 1 {
            self.attempt(None, None, cx);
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
        Inspection::default().field("epoch", self.map.epoch).field("pending", self.pending.len())
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.pending.len() * size_of::<(u64, Pending)>() * 3 / 2
            + self.alarms.heap_size()
            + self.operations.len() * size_of::<(RequestId, Command)>()
    }
}
