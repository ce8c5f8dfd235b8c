//! The host code that both libraries share: a server that applies each decided operation once to a
//! key-value state machine and replies to its clients, and a check that all servers apply the same
//! operations. It depends on neither library.

use happens_before::check::{Checker, Violation};
use happens_before::chunks::Chunked;
use happens_before::declare::{
    self, Declaration, Family, MessageKind, Parameter, StateKind, Symbol, Unit,
};
use happens_before::machine::{Answer, Command, KeyValue, Machine};
use happens_before::process::{
    BootError, Cells, Context, DiskEvent, Effect, EffectOf, Inspection, NodeId, NodeStatus,
    Process, RequestId, Role, Stored, Wire, WriteId,
};
use happens_before::protocols::client::{Client, Patience, Said, Served};
use happens_before::view::Cell;
use happens_before::world::{Kernel, Setup};
use happens_before_test::library::{self, Hosted, Io, Packet, Record};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

/// How often a guest's clock ticks.
pub const TICK: Duration = Duration::from_millis(10);

/// A client's command, as an entry in a guest's log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub id: RequestId,
    pub command: Command,
}

/// A consensus library. [`library::Node`] gives it the network, the disk and its timers.
pub trait Guest: library::Node {
    /// Its state, as an index into [`STATES`], and its term or ballot.
    fn status(&self) -> NodeStatus;
    /// Appends an entry to its log, or else names the leader if it knows one.
    fn propose(&mut self, entry: Entry, io: &mut Io<Self>) -> Result<(), Option<NodeId>>;
    /// Writes and sends what is pending. Returns the entries decided since the last call, by index.
    fn settle(&mut self, io: &mut Io<Self>) -> Vec<(u64, Option<Entry>)>;
    /// Its log, for the log table.
    fn cells(&self) -> Vec<Cell>;
}

#[derive(Clone, Debug, Hash)]
pub enum Message<K> {
    Ask(RequestId, Command),
    Tell(RequestId, Said<Answer>),
    Guest(K),
}

const MESSAGES: &[MessageKind] = &[
    MessageKind { name: "request", sign: Symbol::Request, label: "request" },
    MessageKind { name: "reply", sign: Symbol::Reply, label: "reply" },
    MessageKind { name: "redirect", sign: Symbol::Refuse, label: "refused" },
    MessageKind { name: "message", sign: Symbol::Carry, label: "message" },
];

impl<K: Wire> Wire for Message<K> {
    fn kind(&self) -> u8 {
        match self {
            Message::Ask(..) => 0,
            Message::Tell(_, Said::Result(_)) => 1,
            Message::Tell(_, Said::Elsewhere(_)) => 2,
            Message::Guest(_) => 3,
        }
    }

    fn number(&self) -> u64 {
        match self {
            Message::Ask(id, _) | Message::Tell(id, _) => id.number,
            Message::Guest(_) => 0,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    Guest,
    Retry,
}

/// Runs the guest's code, and forwards its effects as the server's own.
fn nested<G: Guest, T>(
    cx: &mut Context<Node<G>>,
    code: impl FnOnce(&mut Context<Hosted<G>>) -> T,
) -> T {
    let (mut effects, mut result) = (Vec::new(), None);
    cx.run_nested(&mut effects, |cx| result = Some(code(cx)));
    for effect in effects {
        match effect {
            Effect::Send { to, message, after } => cx.send(to, Message::Guest(message), after),
            Effect::Write(record) => _ = cx.write(record),
            Effect::SetTimer((), due_us) => cx.set_timer(Timer::Guest, due_us - cx.now_us()),
            Effect::CancelTimer(()) => cx.cancel_timer(Timer::Guest),
            Effect::Exit(reason) => cx.exit(reason),
            effect => unreachable!("a library cannot ask for {effect:?}"),
        }
    }
    result.expect("the code has run")
}

pub struct Server<G: Guest> {
    guest: Hosted<G>,
    store: KeyValue,
    /// The last operation of each client and its answer.
    sessions: BTreeMap<NodeId, (u64, Answer)>,
    /// The operations for which a client is waiting on this server.
    waiting: Vec<RequestId>,
    applied: u64,
}

pub enum Node<G: Guest> {
    Server(Box<Server<G>>),
    Client(Client<Node<G>>),
}

impl<G: Guest> Served for Node<G> {
    const RETRY: Timer = Timer::Retry;
    fn ask(id: RequestId, request: &Command) -> Message<Packet<G>> {
        Message::Ask(id, request.clone())
    }
}

impl<G: Guest> Server<G> {
    fn call<T>(
        &mut self,
        cx: &mut Context<Node<G>>,
        code: impl FnOnce(&mut G, &mut Io<G>) -> T,
    ) -> T {
        nested(cx, |cx| self.guest.call(cx, code))
    }

    fn ask(&mut self, id: RequestId, command: &Command, cx: &mut Context<Node<G>>) {
        match self.sessions.get(&id.client) {
            Some((last, answer)) if *last == id.number => {
                let told = Message::Tell(id, Said::Result(answer.clone()));
                cx.send(id.client, told, WriteId::NONE);
            }
            Some((last, _)) if *last > id.number => {} // an old copy
            _ => match self
                .call(cx, |it, io| it.propose(Entry { id, command: command.clone() }, io))
            {
                Ok(()) if self.waiting.contains(&id) => {}
                Ok(()) => self.waiting.push(id),
                Err(hint) => {
                    cx.send(id.client, Message::Tell(id, Said::Elsewhere(hint)), WriteId::NONE);
                }
            },
        }
    }

    fn settle(&mut self, cx: &mut Context<Node<G>>) {
        for (index, entry) in self.call(cx, G::settle) {
            cx.ensure(index == self.applied + 1, "what is decided comes in order");
            self.applied = index;
            cx.applied(index, entry.as_ref().map(|entry| entry.id));
            let Some(Entry { id, command }) = entry else { continue };
            let last = self.sessions.get(&id.client);
            if last.is_some_and(|(last, _)| *last >= id.number) {
                continue;
            }
            let answer = self.store.apply(&command);
            self.sessions.insert(id.client, (id.number, answer.clone()));
            if self.waiting.contains(&id) {
                self.waiting.retain(|waits| *waits != id);
                cx.send(id.client, Message::Tell(id, Said::Result(answer)), WriteId::NONE);
            }
        }
    }
}

impl<G: Guest> Process for Node<G> {
    type Message = Message<Packet<G>>;
    type Record = Record;
    type Request = Command;
    type Response = Answer;
    type Timer = Timer;
    type Config = Patience;

    fn boot(
        cx: &mut Context<Self>,
        patience: &Rc<Patience>,
        disk: &mut dyn Iterator<Item = Stored<'_, Record>>,
    ) -> Result<Self, BootError> {
        if cx.role() == Role::Client {
            let first = u64::from(cx.servers()) - 1;
            let target = NodeId(cx.random(0, first) as u16);
            return Ok(Node::Client(Client::new(target, **patience)));
        }
        let guest = nested(cx, |cx| Hosted::boot(cx, &Rc::new(()), disk))?;
        let (store, sessions) = (KeyValue::default(), BTreeMap::new());
        let waiting = Vec::new();
        let mut server = Box::new(Server { guest, store, sessions, waiting, applied: 0 });
        server.settle(cx);
        Ok(Node::Server(server))
    }

    fn on_message(&mut self, from: NodeId, message: &Message<Packet<G>>, cx: &mut Context<Self>) {
        match (self, message) {
            (Node::Client(client), Message::Tell(id, said)) => client.on_reply(from, *id, said, cx),
            (Node::Server(server), Message::Ask(id, command)) => {
                server.ask(*id, command, cx);
                server.settle(cx);
            }
            (Node::Server(server), Message::Guest(packet)) => {
                nested(cx, |cx| server.guest.on_message(from, packet, cx));
                server.settle(cx);
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Self>) {
        match (self, timer) {
            (Node::Client(client), Timer::Retry) => client.on_retry(cx),
            (Node::Server(server), Timer::Guest) => {
                nested(cx, |cx| server.guest.on_timer((), cx));
                server.settle(cx);
            }
            _ => {}
        }
    }

    fn on_request(&mut self, id: RequestId, request: &Command, cx: &mut Context<Self>) {
        if let Node::Client(client) = self {
            client.on_request(id, request, cx);
        }
    }

    fn on_disk(&mut self, event: DiskEvent, cx: &mut Context<Self>) {
        let Node::Server(server) = self else { return };
        nested(cx, |cx| server.guest.on_disk(event, cx));
        server.settle(cx);
    }

    fn status(&self) -> NodeStatus {
        match self {
            Node::Server(server) => G::status(&server.guest),
            Node::Client(_) => NodeStatus { state: 0, epoch: 0 },
        }
    }

    fn inspect(&self) -> Inspection<Timer> {
        match self {
            Node::Server(server) => Inspection {
                state: server.store.short(),
                fields: vec![("applied".to_string(), server.applied.to_string())],
                ..Inspection::default()
            },
            Node::Client(_) => Inspection::default(),
        }
    }

    fn cells(&self, most: usize) -> Cells {
        let Node::Server(server) = self else { return Cells::default() };
        let mut cells = G::cells(&server.guest);
        let before = cells.len().saturating_sub(most);
        Cells { first: before as u64 + 1, cells: cells.split_off(before) }
    }
}

/// Checks that all servers apply the same entries and, if promised, that each term has one leader.
#[derive(Clone, Debug)]
pub struct Agreement {
    history: Vec<Option<RequestId>>,
    leaders: BTreeMap<u64, NodeId>,
    servers: u16,
}

/// The index of the leader state in [`STATES`].
pub const LEADS: u8 = 2;

pub const STATES: &[StateKind] = &[
    StateKind { name: "follower", family: Family::Follows, shown: false },
    StateKind { name: "candidate", family: Family::Seeks, shown: true },
    StateKind { name: "leader", family: Family::Leads, shown: true },
];

pub const CHECKS: &[declare::CheckInfo] = &[
    declare::CheckInfo { plain: "One leader per term", formal: "Election safety" },
    declare::CheckInfo {
        plain: "All servers apply the same commands",
        formal: "State machine safety",
    },
    declare::CheckInfo { plain: "Clients see one copy", formal: "Linearizable" },
    declare::CheckInfo { plain: "Assumptions hold", formal: "Assertions" },
];

impl<G: Guest> Checker<Node<G>> for Agreement {
    fn new(servers: u16) -> Agreement {
        Agreement { history: Vec::new(), leaders: BTreeMap::new(), servers }
    }

    fn handled(
        &mut self,
        node: NodeId,
        process: &Node<G>,
        fresh: &[EffectOf<Node<G>>],
        _kernel: &Kernel,
        found: &mut Vec<Violation>,
    ) {
        let face = process.status();
        if node.0 < self.servers && face.state == LEADS {
            let first = *self.leaders.entry(face.epoch).or_insert(node);
            if first != node {
                let said =
                    format!("Two leaders in {}: n{} and n{}.", face.epoch, first.0 + 1, node.0 + 1);
                found.push(Violation {
                    nodes: vec![first, node],
                    ..Violation::at_node(0, node, said)
                });
            }
        }
        for effect in fresh {
            let Effect::Applied { index, request } = effect else { continue };
            let place = *index as usize - 1;
            match self.history.get(place) {
                Some(known) if known != request => {
                    let said = format!(
                        "n{} applies {request:?} at {index}, where {known:?} was applied.",
                        node.0 + 1
                    );
                    found.push(Violation::at_node(1, node, said));
                }
                Some(_) => {}
                None => self.history.push(*request),
            }
        }
    }

    fn released(&mut self, _: NodeId, _: &Chunked<Record>, _: &Kernel, _: &mut Vec<Violation>) {}

    fn committed(&self) -> u64 {
        self.history.len() as u64
    }
}

pub const PARAMETERS: &[Parameter] = &[
    Parameter {
        name: "client-timeout",
        unit: Unit::Duration,
        default: (250_000, 250_000),
        range: (1_000, 60_000_000),
        about: "How long a client waits before it asks the next server.",
    },
    Parameter {
        name: "client-tries",
        unit: Unit::Count,
        default: (20, 20),
        range: (1, 1_000),
        about: "How often a client asks before it gives an operation up.",
    },
];

pub fn patience(setup: &Setup) -> Patience {
    let retry_us = setup.parameters[0].0;
    Patience { retry_us, pause_us: retry_us / 4, tries: setup.parameters[1].0 as u32 }
}

pub const fn declared(name: &'static str) -> Declaration {
    Declaration {
        states: STATES,
        checks: CHECKS,
        parameters: PARAMETERS,
        rack: "Logs",
        cells: happens_before::declare::LOG_CELLS,
        ..Declaration::minimal(name, MESSAGES)
    }
}
