//! A lock service on this project's own Raft, a store, and clients that need both: locks with
//! leases and fencing tokens (DDIA, chapter 8, figures 8-4 and 8-5; Kleppmann 2016). Here: the
//! nodes behind one process, parameters, operations. The keeper of the locks stands in `server`,
//! what clients do in `client`, what must hold in `check`, and which promise holds under which
//! assumptions in `declare`.

mod check;
mod client;
mod declare;
mod explain;
mod message;
mod picture;
mod rules;
mod server;
mod signature;
mod situation;
mod store;
#[cfg(test)]
mod tests;
mod why_not;

pub use self::client::{Client, Held, Phase};
pub use crate::released::lock_kind as kind;
pub use check::Invariants;
pub use message::{Ask, Holding, Message, Record, Told, Turn};
pub use rules::{Rule, Rules};
pub use server::{Server, Waiter};

use crate::common::checks::deferred::judge_so_far;
use crate::common::checks::remains::as_concluded;
use crate::common::files::{Answer, Command, Files, Storage};
use crate::kit::*;
use crate::raft;
use declare::State;

/// The protocol.
pub struct LockService;

/// Parameters and rules of a run.
#[derive(Clone, Debug, Hash)]
pub struct Config {
    /// Which rules are on.
    pub rules: Rules,
    /// Raft's own.
    pub raft: Rc<raft::Config>,
    /// For each client the server it speaks to first.
    pub first_servers: Vec<Option<NodeId>>,
    /// How long a client waits for one attempt, µs.
    pub retry_us: u64,
    /// Its tries.
    pub tries: u32,
    /// How long a lease is, µs.
    pub lease_us: u64,
    /// How long a client works on a file, µs.
    pub work_us: u64,
    /// How much faster one clock may run than another, millionths.
    pub drift_ppm: u64,
    /// The token of the first grant.
    pub first_token: u64,
    /// Whether a lock ends by itself.
    pub leases: bool,
    /// Whether the store compares versions, not tokens.
    pub versions: bool,
    /// Whether clients take locks.
    pub locks: bool,
    /// Whether a client looks at its lease before it writes.
    pub look: bool,
    /// Whether a client keeps its lease alive.
    pub keep_alive: bool,
    /// Whether the service looks for deadlocks.
    pub deadlocks: bool,
    /// Whether names are registered by compare-and-set.
    pub cas: bool,
}

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// Raft's.
    Raft(raft::Timer),
    /// A leader's: the next lease ends.
    Expire,
    /// A client's retry timeout.
    Retry,
    /// A client has worked long enough.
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

    /// Raft's log, its cells saying what a lock's key becomes: "34 c2".
    fn cells(&self, most: usize) -> Cells {
        let mut cells = self.raft().cells(most);
        for cell in &mut cells.cells {
            let to = cell.label.split('→').nth(1).map(|value| Holding::parse(value, 0));
            cell.label = to.map_or(String::new(), |holding| self.label(holding));
        }
        cells
    }
}

impl Server {
    /// "file c1, b free, ann = first": who has each lock, and what stands at each name.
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

    /// A client's epoch is the token of its latest lock.
    fn status(&self) -> NodeStatus {
        let state = if !self.relies_on().is_empty() {
            State::Holder
        } else if self.asks_for().is_some() {
            State::Waiting
        } else {
            State::Client
        };
        state.in_epoch(self.held().last().map_or(0, |held| held.token.0))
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

    /// Without leases, a dead client holds its lock for ever. So does a deadlocked one that renews.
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
