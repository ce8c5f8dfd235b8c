//! A lock service with leases and fencing tokens, built on this project's Raft, together with a
//! storage node and the clients that use both (DDIA, chapter 8, figures 8-4 and 8-5; Kleppmann
//! 2016). This file defines the nodes and parameters. The lock manager is in `server`, the client
//! in `client`, the safety checks in `check`, and the guarantees and their assumptions in
//! `declare`.

mod check;
mod client;
mod declare;
mod explain;
mod message;
mod picture;
mod rules;
mod server;
mod situation;
mod store;
#[cfg(test)]
mod tests;
mod why_not;

pub use self::client::{Client, Held, Phase};
pub use check::Invariants;
pub use message::{Ask, Holding, Message, Record, Told, Turn};
pub use rules::{Rule, Rules};
pub use server::Server;

use crate::common::checks::deferred::judge_so_far;
use crate::common::checks::remains::as_concluded;
use crate::common::files::{Answer, Command, Files, Storage};
use crate::kit::*;
use crate::raft;
use declare::State;

/// The lock service protocol.
pub struct LockService;

/// Parameters and rules of a run.
#[derive(Clone, Debug, Hash)]
pub struct Config {
    /// Which rules are on.
    pub rules: Rules,
    /// The configuration of the embedded Raft servers.
    pub raft: Rc<raft::Config>,
    /// For each client, the server that it contacts first.
    pub first_servers: Vec<Option<NodeId>>,
    /// How long a client waits for a reply before it retries, in µs.
    pub retry_us: u64,
    /// How many times a client tries before it gives up.
    pub tries: u32,
    /// The length of a lease, in µs.
    pub lease_us: u64,
    /// How long a client works on a file, in µs.
    pub work_us: u64,
    /// How much faster one clock may run than another, in parts per million.
    pub drift_ppm: u64,
    /// The token of the first grant.
    pub first_token: u64,
    /// Whether locks expire.
    pub leases: bool,
    /// Whether storage checks file versions instead of fencing tokens.
    pub versions: bool,
    /// Whether clients take locks.
    pub locks: bool,
    /// Whether a client checks its lease before it writes.
    pub look: bool,
    /// Whether a client renews its lease while it works.
    pub keep_alive: bool,
    /// Whether the service detects deadlocks.
    pub deadlocks: bool,
    /// Whether names are registered by compare-and-set.
    pub cas: bool,
}

/// The timers of lock servers and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A timer of the embedded Raft server.
    Raft(raft::Timer),
    /// The next lease expires on the leader.
    Expire,
    /// A client's retry timeout.
    Retry,
    /// A client finishes editing.
    Work,
    /// A client renews its leases.
    KeepAlive,
}

nodes! {
    /// A server of the lock service, the store, or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(Box<Server>),
        Store(Storage),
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

impl Actor<Node> for Server {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Server::boot(config, disk, cx)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Raft(message) => {
                self.drive(cx, |raft, inner| raft.on_message(from, message, inner));
            }
            Message::Ask(ask) => self.on_ask(from, ask, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Raft(timer) => self.drive(cx, |raft, inner| raft.on_timer(timer, inner)),
            Timer::Expire => self.on_expire(cx),
            _ => {}
        }
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<Node>) {
        self.drive(cx, |raft, inner| raft.on_disk(DiskEvent::Durable(upto), inner));
    }

    fn on_sync_failed(&mut self, from: WriteId, cx: &mut Context<Node>) {
        self.drive(cx, |raft, inner| raft.on_disk(DiskEvent::Failed(from), inner));
    }

    /// Raft runs without pre-vote or membership changes here, so it has only these three states.
    fn status(&self) -> NodeStatus {
        let of_raft = self.raft().status();
        let state = match raft::State::at(of_raft.state) {
            Some(raft::State::Candidate) => State::Candidate,
            Some(raft::State::Leader) => State::Leader,
            _ => State::Follower,
        };
        state.in_epoch(of_raft.epoch)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let Inspection { arc, votes, note, fields, .. } = self.raft().inspect();
        Inspection { arc: arc.map(Timer::Raft), votes, note, state: self.holders(), fields }
    }

    fn share_with(&mut self, earlier: &Self) {
        self.raft_mut().share_with(earlier.raft());
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.raft().heap_size(later.map(Server::raft))
    }

    /// Raft's log, with each cell showing the lock's new state, such as "34 c2".
    fn cells(&self, most: usize) -> Cells {
        let mut cells = self.raft().cells(most);
        for cell in &mut cells.cells {
            let to = cell.label.split('→').nth(1).map(|value| Holding::parse(value, 0));
            cell.label = to.map_or_default(|holding| self.label(holding));
        }
        cells
    }
}

impl Server {
    /// Lists the holder of each lock and the owner of each name: "file c1, b free, ann = first".
    fn holders(&self) -> String {
        let Some(raft) = self.server() else { return String::new() };
        let pairs = raft.machine().pairs().filter(|(_, value)| !value.is_empty());
        let words = pairs.map(|(name, value)| match name.strip_prefix('@') {
            Some(name) => {
                alloc::format!("{name} = {}", value.split(' ').next().unwrap_or_default())
            }
            None => {
                let held = self.label(Holding::parse(value, 0));
                alloc::format!("{name} {}", held.split(' ').next_back().unwrap_or_default())
            }
        });
        words.collect::<Vec<String>>().join(", ")
    }
}

impl Actor<Node> for Client {
    const ROLE: Role = Role::Client;

    fn boot(
        config: &Rc<Config>,
        _: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        Ok(Client::new(config, first_server(cx, &config.first_servers, 0)))
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Told(told) => self.on_told(from, told, cx),
            Message::Stored(told) => self.on_stored(told, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Retry => self.on_retry(cx),
            Timer::Work => self.on_worked(cx),
            Timer::KeepAlive => self.on_keep_alive(cx),
            _ => {}
        }
    }

    fn on_request(&mut self, id: RequestId, request: &Command, cx: &mut Context<Node>) {
        Client::on_request(self, id, request, cx);
    }

    fn on_command(&mut self, _: u8, _: &[u64], _: &mut Context<Node>) {
        self.will_lie = true;
    }

    /// Reports the token of the client's latest lock as its epoch, which the diagrams display.
    fn status(&self) -> NodeStatus {
        let state = if !self.relies_on().is_empty() {
            State::Holder
        } else if self.asks_for().is_some() {
            State::Waiting
        } else {
            State::Client
        };
        state.in_epoch(self.held().last().map_or_default(|held| held.token.0))
    }

    fn inspect(&self) -> Inspection<Timer> {
        let phase = match self.phase() {
            None => "idle",
            Some(Phase::Acquiring) => "asks for a lock",
            Some(Phase::Fetching) => "reads",
            Some(Phase::Working) => "works",
            Some(Phase::Writing) => "writes",
            Some(Phase::Done | Phase::Again) => "gives back",
            Some(Phase::Resting) => "rests",
            Some(Phase::Reading) => "only reads",
            Some(Phase::Claiming | Phase::Looking | Phase::Putting) => "claims",
        };
        let held = |held: &Held| match held.lease {
            Some(lease) => alloc::format!("{} until {} ms", held.token, lease.end_us() / 1_000),
            None => held.token.to_string(),
        };
        let tokens: Vec<String> = self.held().iter().map(|held| held.token.to_string()).collect();
        let inspection = Inspection::showing(tokens.join(", "))
            .field("does", phase)
            .field("speaks to", server_name(self.target()));
        self.held()
            .iter()
            .fold(inspection, |inspection, one| inspection.field(&one.lock, held(one)))
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        64
    }
}

impl Protocol for LockService {
    type Process = Node;
    type Machine = Files;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&[
        "lock-service",
        "distributed-lock",
        "locks",
        "lease",
        "leases",
        "fencing",
        "fencing-tokens",
    ])
    .related(&["chubby"]);

    hooks! {
        config = Config::new,
        request = Command::parse,
        judgement = judge_so_far,
        conclude = |view, check| view.checker().judgement(view.config(), check),
        examine_loss = |view, check| as_concluded(view, check, &[declare::Invariant::NoLostUpdate, declare::Invariant::Highest]),
        why_not = why_not::why_not,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Raft(raft::Timer::Election))
    }

    /// A live run needs leases, or a dead client holds its lock forever. With renewals it also
    /// needs deadlock detection, or deadlocked clients do the same.
    fn adjust_live_run(draft: &mut Draft, _: u64, _: u64) {
        draft.put("set leases on");
        if draft.is_set("keep-alive", "on") {
            draft.put("set deadlocks detect");
        }
    }

    fn ignores_command(node: &Node, _: u8, _: &[u64]) -> Option<&'static str> {
        match node {
            Node::Client(client) => client.will_lie.then_some("is already going to lie"),
            _ => Some("is not a client"),
        }
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        explain::explain(violation, trace, names).unwrap_or_default()
    }
}
