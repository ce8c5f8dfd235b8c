//! A server that hands out unique IDs. It reserves a batch of them on disk and serves the batch
//! from memory, so that most requests need no write.

use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::collections::BTreeSet;
use core::fmt;

/// A client's request for an ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Next;

impl fmt::Display for Next {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("next")
    }
}

/// What clients believe that they talk to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sequence(u64);

impl Machine for Sequence {
    type Command = Next;
    type Answer = u64;

    fn apply(&mut self, _: &Next) -> u64 {
        self.0 += 1;
        self.0
    }

    fn part<'a>(&self, _: &'a Next) -> &'a str {
        "" // Every command concerns the same key.
    }
}

operations! {
    enum Op {
        Next = operation("next", &[], "Asks for an ID that nobody else has."),
    }
}

messages! {
    /// What travels between a client and a server.
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Request { request: RequestId } = message("request", Symbol::Request, "request"),
        Reply { request: RequestId, id: u64 } = message("reply", Symbol::Reply, "reply"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
}

states! {
    enum State {
        Server = state("server", Family::Store),
        Client = state("client", Family::Client),
    }
}

events! {
    enum Event {
        Reserve = event("reserve", &[Field::Node, Field::Index],
            "The server reserves a new batch of IDs.", ""),
    }
}

rules! {
    enum Rule {
        SyncBeforeReply = bug(
            "reply-before-sync",
            "Sync before replying",
            "The server hands out an ID before its reservation is on disk.",
            "",
        ),
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Debug)]
    pub struct Config {
        rules: Rules<Rule>,
        first_servers: FirstServers,
        batch: u64 = count("batch", 10, 1..=1_000, "How many IDs one write reserves."),
        retry: RetryPolicy = client_timeout(ms(150)); client_tries(20),
    }
}

/// The only record on disk: the server may use its numbers below this one.
#[derive(Clone, Debug, Hash)]
pub struct Reserved(u64);

/// A server's memory, which a crash erases.
#[derive(Clone, Debug)]
pub struct Server {
    config: Rc<Config>,
    /// The next number to use. It is never greater than `reserved`.
    next: u64,
    reserved: u64,
}

impl Actor<Node> for Server {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Reserved>,
        _: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut reserved = 0;
        replay(disk, |record, _| reserved = record.0)?;
        // Any number of the last batch may have been used, so skip all of them.
        Ok(Server { config: config.clone(), next: reserved, reserved })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::Request { request } = *message else { return };
        if self.next == self.reserved {
            self.reserved += self.config.batch;
            cx.write(Reserved(self.reserved));
            cx.event(Event::Reserve).index(self.reserved).emit();
        }
        // With three servers, n1 has the IDs 1, 4, 7, ... and n2 has 2, 5, 8, ...
        let id = self.next * u64::from(cx.servers()) + u64::from(cx.id().0) + 1;
        self.next += 1;

        let waits_for_disk = self.config.rules.is_on(Rule::SyncBeforeReply);
        let after = if waits_for_disk { cx.written() } else { WriteId::NONE };
        cx.send(from, Message::Reply { request, id }, after);
    }

    fn status(&self) -> NodeStatus {
        State::Server.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::showing(self.next).field("reserved", self.reserved)
    }
}

/// The protocol's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client has waited too long for a reply.
    Retry,
}

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug)]
    pub enum Node {
        Server(Server),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Reserved;
        type Request = Next;
        type Response = u64;
        type Timer = Timer;
        type Config = Config;
    }
}

impl ClientProtocol for Node {
    const RETRY_TIMER: Timer = Timer::Retry;
    const CLIENT_STATUS: NodeStatus = State::Client.status();

    fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
        Client::new(first_server(cx, &config.first_servers, 0), config.retry)
    }

    fn request(request: RequestId, _: &Next) -> Message {
        Message::Request { request }
    }

    fn reply(message: &Message) -> Option<(RequestId, ClientReply<u64>)> {
        let Message::Reply { request, id } = *message else { return None };
        Some((request, ClientReply::Result(id)))
    }
}

checks! {
    enum Invariant {
        Unique = invariant("No ID is used twice", "Uniqueness"),
    }
}

/// The IDs that clients have received.
#[derive(Clone, Default)]
pub struct Invariants(BTreeSet<u64>);

impl Checker<Node> for Invariants {
    fn new(_servers: u16) -> Self {
        Invariants::default()
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        _: &Node,
        effects: &[EffectOf<Node>],
        _: &Kernel,
        found: &mut Findings,
    ) {
        for effect in effects {
            if let Effect::Reply { request, response: id, .. } = effect
                && !self.0.insert(*id)
            {
                let statement = alloc::format!("ID {id} was handed out twice.");
                let finding = Invariant::Unique.finding(node, statement);
                found.push(finding.value(id).operation(*request));
            }
        }
    }
}

/// The protocol.
pub struct Ids;

impl Protocol for Ids {
    type Process = Node;
    type Machine = Sequence;
    type Check = Invariants;

    const DECLARATION: &'static Declaration = &Declaration {
        title: "Unique IDs",
        nodes: (1, 5),
        states: State::TABLE,
        events: Event::TABLE,
        parameters: Config::TABLE,
        operations: Op::TABLE,
        bugs: Rule::TABLE,
        checks: Invariant::TABLE,
        ..Declaration::minimal("ids", Kind::TABLE)
    };

    fn config(setup: &Setup) -> Config {
        Config::new(setup)
    }

    fn request(call: &OperationCall, _fresh: u64) -> Option<Next> {
        Op::of(call).map(|Op::Next| Next)
    }

    fn judgement(view: &WorldView<Ids>, _check: u8) -> Judgement {
        Judgement::of(view.checker().0.len() as u64, "ID", "IDs")
    }

    fn diagram(view: &WorldView<Ids>, _: &Past) -> Diagram {
        let server = |id| {
            let frame = Part::frame("Server").of(id);
            let Some(Node::Server(server)) = view.process(id) else { return frame };
            let next = Part::cell(Chip::outlined(server.next)).title("next");
            let reserved = Part::cell(Chip::held(server.reserved)).title("reserved");
            frame.with(Part::row().with(next).with(reserved))
        };
        let client = |id| Part::frame("Client").of(id);
        let lead = Part::flow()
            .spaced_for("next ID?")
            .with(Part::across().with_all(view.clients().map(client)))
            .with(Part::across().with_all(view.servers().map(server)));
        let figure = Figure::new("servers", lead).support(Lanes::history(view, |_| 1));
        Diagram::of(figure).link(view.servers(), view.clients())
    }

    fn label(message: &Message) -> Option<Chip> {
        Some(match message {
            Message::Request { .. } => Chip::outlined("next ID?"),
            Message::Reply { id, .. } => Chip::held(format_args!("ID {id}")).colour(1),
        })
    }
}
