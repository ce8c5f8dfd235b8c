//! A replicated last-write-wins register, modelled on Cassandra and on figure 8-3 of "Designing
//! Data-Intensive Applications". Every replica accepts writes, timestamps and stores them, and
//! sends them to the others. The write with the later timestamp wins.
//!
//! Timestamps come from a wall clock, a Lamport clock or a hybrid logical clock. Alternatively,
//! dotted version vectors keep concurrent writes as siblings, as in Riak.

mod check;
mod client;
mod declare;
mod explain;
mod message;
mod picture;
mod register;
mod rules;
mod situation;

pub use declare::Config;
pub use message::{Answer, Anything, Message, Record, Taken};
pub use register::{Context, Kind, Outcome, Register, Write};
pub use rules::{Rule, Rules};

use self::client::Client;
use crate::common::checks::remains::nothing_at_stake;
use crate::kit::{Context as Cx, *};
use crate::machine::Command;
use crate::stamps::wall_text;
use alloc::format;
use declare::{Event, Op, State};
use happens_before_primitives::clocks::Hlc;
use litemap::LiteMap;

/// The last-write-wins protocol.
pub struct LastWriteWins;

/// The protocol's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client's retry timeout.
    Retry,
    /// A replica sends all its keys to a random peer.
    AntiEntropy,
}

/// A replica's state.
#[derive(Clone, Debug)]
pub struct Replica {
    config: Rc<Config>,
    id: NodeId,
    clock: Hlc,
    registers: LiteMap<Text, Register>,
    /// The request number of each client's last write here, which deduplicates retries.
    taken: LiteMap<NodeId, u64>,
}

impl core::hash::Hash for Replica {
    fn hash<H: core::hash::Hasher>(&self, state: &mut H) {
        self.clock.hash(state);
        self.registers.iter().for_each(|register| register.hash(state));
        self.taken.iter().for_each(|taken| taken.hash(state));
    }
}

nodes! {
    /// A replica or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Replica(Replica),
        Client(Client),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Command;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Actor<Node> for Replica {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Cx<Node>,
    ) -> Result<Replica, BootError> {
        let empty = Replica {
            config: config.clone(),
            id: cx.id(),
            clock: Hlc::default(),
            registers: LiteMap::new(),
            taken: LiteMap::new(),
        };
        let replica = cx.recover(disk, empty, |replica, record| {
            // Restore the clock from the records, which include every timestamp that it issued.
            for write in record.register.writes() {
                replica.clock = replica.clock.max(write.time);
            }
            if let Some(taken) = &record.taken {
                replica.clock = replica.clock.max(taken.time);
                replica.taken.insert(taken.request.client, taken.request.number);
            }
            replica.registers.insert(record.key.clone(), record.register.clone());
        })?;
        replica.schedule_anti_entropy(cx);
        Ok(replica)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<Node>) {
        match message {
            Message::Put(id, key, value, seen, time) => {
                self.observe(*time, cx);
                self.put(*id, key, value, seen, cx);
            }
            Message::Get(id, key, time) => {
                self.observe(*time, cx);
                let register = self.registers.get(key);
                let value = register.map(Register::text).filter(|text| !text.is_empty());
                let seen = register.map_or_else(Context::new, Register::context);
                let value = value.map(|text| text.as_str().into());
                let answer = Message::Value(*id, key.clone(), value, seen, self.clock);
                cx.send(from, answer, cx.written());
            }
            Message::State(key, register, time) => {
                self.observe(*time, cx);
                self.merge(from, key, register, cx);
            }
            Message::Done(..) | Message::Value(..) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<Node>) {
        if timer == Timer::AntiEntropy {
            self.run_anti_entropy(cx);
        }
    }

    fn status(&self) -> NodeStatus {
        State::Replica.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let pairs = self.registers.iter().map(|(key, register)| (key, register.text()));
        let mut fields: Vec<_> = pairs.map(|(key, text)| (key.to_string(), text)).collect();
        let state: Vec<String> =
            fields.iter().map(|(key, text)| format!("{key} = {text}")).collect();
        for (key, register) in &self.registers {
            for write in register.writes() {
                fields.push((format!("time of {key}"), self.time_text(write.time)));
            }
        }
        Inspection { state: state.join(", "), fields, ..Inspection::default() }
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        Some(self.registers.get(key)?.text().into())
    }

    fn cells(&self, most: usize) -> Cells {
        let label = |(key, register): (&Text, &Register)| match register.writes().first() {
            Some(write) if matches!(self.config.kind, Kind::Wall | Kind::Hlc) => {
                let ms = write.time.wall() / 1_000 % 60_000;
                format!("{key} = {} @{}.{:03}", register.text(), ms / 1_000, ms % 1_000)
            }
            Some(write) if self.config.kind == Kind::Lamport => {
                format!("{key} = {} @{}", register.text(), write.time.wall())
            }
            _ => format!("{key} = {}", register.text()),
        };
        let cell = |pair| Cell { epoch: 0, safety: Safety::Written, label: label(pair) };
        Cells { first: 1, cells: self.registers.iter().take(most).map(cell).collect() }
    }
}

impl Replica {
    fn schedule_anti_entropy(&self, cx: &mut Cx<Node>) {
        if self.config.anti_entropy_us > 0 && cx.servers() > 1 {
            cx.set_timer(Timer::AntiEntropy, self.config.anti_entropy_us);
        }
    }

    /// Advances the clock and returns the timestamp for a new write.
    fn stamp(&mut self, cx: &Cx<Node>) -> Hlc {
        match self.config.kind {
            Kind::Wall => self.clock = Hlc::at(cx.wall_us(), 0),
            Kind::Lamport => self.clock = Hlc::at(self.clock.wall() + 1, 0),
            Kind::Hlc => {
                self.clock.tick(cx.wall_us());
            }
            Kind::Vector => {}
        }
        self.clock
    }

    /// Advances a logical clock with a received timestamp (Lamport's IR2; figure 5 of Kulkarni et
    /// al.).
    fn observe(&mut self, time: Hlc, cx: &Cx<Node>) {
        if !self.config.rules.is_on(Rule::Observe) {
            return;
        }
        match self.config.kind {
            Kind::Lamport => self.clock = self.clock.max(time),
            Kind::Hlc => {
                self.clock.receive(time, cx.wall_us());
            }
            Kind::Wall | Kind::Vector => {}
        }
    }

    fn register(&mut self, key: &Text) -> Register {
        self.registers.get(key).cloned().unwrap_or_else(|| Register::new(self.config.kind))
    }

    /// Timestamps a client's write, stores it, and sends it to all other replicas.
    fn put(&mut self, id: RequestId, key: &Text, value: &Text, seen: &Context, cx: &mut Cx<Node>) {
        let mut register = self.register(key);
        if self.taken.get(&id.client).is_none_or(|last| id.number > *last) {
            let (time, at) = (self.stamp(cx), self.id);
            let write = Write { value: value.clone(), time, at, count: 0, request: id };
            let (count, outcome) = register.write(seen, write, self.config.rules);
            let what = match outcome {
                Outcome::Beside => Event::Beside,
                Outcome::Dropped => Event::Drop,
                _ => Event::Write,
            };
            cx.event(what).peer(id.client).index(count).emit();
            self.taken.insert(id.client, id.number);
            self.registers.insert(key.clone(), register.clone());
            let taken = Some(Taken { request: id, time, count, seen: seen.clone() });
            cx.write(Record { key: key.clone(), register: register.clone(), taken });
            let state = Message::State(key.clone(), register.clone(), self.clock);
            for peer in cx.peers() {
                cx.send(peer, state.clone(), cx.written());
            }
        }
        let done = Message::Done(id, key.clone(), register.context(), self.clock);
        cx.send(id.client, done, cx.written());
    }

    /// Merges another replica's state of a key into this one's.
    fn merge(&mut self, from: NodeId, key: &Text, theirs: &Register, cx: &mut Cx<Node>) {
        let mut register = self.register(key);
        let before = register.clone();
        let outcome = register.merge(theirs, self.config.rules);
        if register == before {
            return;
        }
        match outcome {
            Outcome::Taken => cx.event(Event::Take).peer(from).emit(),
            Outcome::Dropped => cx.event(Event::Drop).peer(from).emit(),
            Outcome::Beside => cx.event(Event::Beside).peer(from).emit(),
            Outcome::Known => {}
        }
        self.registers.insert(key.clone(), register.clone());
        cx.write(Record { key: key.clone(), register, taken: None });
    }

    /// Anti-entropy: sends every key to a random peer, which makes up for lost messages.
    fn run_anti_entropy(&mut self, cx: &mut Cx<Node>) {
        let others = u64::from(cx.servers()) - 1;
        let index = cx.random(0, others.saturating_sub(1)) as u16;
        let peer = NodeId(if index >= self.id.0 { index + 1 } else { index });
        for (key, register) in &self.registers {
            let state = Message::State(key.clone(), register.clone(), self.clock);
            cx.send(peer, state, cx.written());
        }
        self.schedule_anti_entropy(cx);
    }

    fn time_text(&self, time: Hlc) -> String {
        match self.config.kind {
            Kind::Wall => wall_text(time.wall()),
            Kind::Hlc => format!("{} +{}", wall_text(time.wall()), time.count()),
            Kind::Lamport => time.wall().to_string(),
            Kind::Vector => "none".to_string(),
        }
    }
}

impl Protocol for LastWriteWins {
    type Process = Node;
    type Machine = Anything;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["last-write-wins", "last-writer-wins"]);

    hooks! {
        config = Config::new,
        request = |call, fresh| Command::parse(Op::of(call)?.row().name, &call.arguments, fresh),
        judgement = |view, check| view.checker().judgement(check),
        examine_loss = nothing_at_stake,
        explain = explain::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    fn suffices(_config: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() == usize::from(servers)
    }
}
