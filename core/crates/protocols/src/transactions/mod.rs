//! A sharded database with a choice of concurrency control and deadlock handling.
//!
//! A client gets a transaction's number and snapshot from the coordinator, sends each statement to
//! the shard that has its row, and asks the coordinator to commit. The coordinator then runs
//! two-phase commit. Every server is a shard, and n1 is also the coordinator.

mod certifier;
mod check;
mod client;
mod coordinator;
mod data;
mod declare;
mod message;
mod picture;
mod queue;
mod random;
mod request;
mod rules;
mod server;
mod shard;
#[cfg(test)]
mod tests;
mod waits;
mod why_not;

use crate::kit::*;
use declare::Config;
use message::{Message, Record};
use request::{Answer, Request};

/// The protocol.
pub struct Transactions;

/// The server that coordinates all transactions and hosts the central deadlock detector.
const COORDINATOR: NodeId = NodeId(0);

/// The timers of servers and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client has had no reply.
    Resend,
    /// A client may retry its aborted transaction.
    BackOff,
    /// A server repeats its unanswered messages and ends abandoned transactions.
    Tick,
    /// A statement has waited long enough to suspect a deadlock.
    Deadlock,
}

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(Box<server::Server>),
        Client(Box<client::Client>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Request;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

type View<'a> = WorldView<'a, Transactions>;

impl Node {
    fn server(&self) -> Option<&server::Server> {
        match self {
            Node::Server(server) => Some(server),
            Node::Client(_) => None,
        }
    }

    fn client(&self) -> Option<&client::Client> {
        match self {
            Node::Client(client) => Some(client),
            Node::Server(_) => None,
        }
    }
}

impl Protocol for Transactions {
    type Process = Node;
    type Machine = request::Database;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;

    fn config(setup: &Setup) -> Config {
        Config::new(setup)
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<Request> {
        Request::parse(call, fresh)
    }

    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        random::adjust(draft, latency_us, rng);
    }

    /// Shards are not replicated, so all of them must be up.
    fn suffices(_config: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn judgement(view: &View, check: u8) -> Judgement {
        view.checker().judgement(view.config(), check)
    }

    fn final_judgement(view: &View, check: u8) -> Result<Judgement, Violation> {
        if check == declare::Invariant::DeadlockEnds.index()
            && let Some(violation) = view.checker().deadlocks.overdue(view.kernel(), view.now_us())
        {
            return Err(violation);
        }
        Ok(Self::judgement(view, check))
    }

    fn why_not(view: &View, question: Question) -> Vec<Reason> {
        match question {
            Question::Answer(id) => why_not::answer(view, id),
            Question::Leader => Vec::new(),
        }
    }

    fn diagram(view: &View, past: &Past) -> Diagram {
        picture::diagram(view, past)
    }

    fn observe(view: &View, _: NodeId, _: &[TraceEvent], history: &mut History) {
        picture::observe(view, history);
    }

    fn label(message: &Message) -> Option<Chip> {
        picture::label(message)
    }

    fn narration() -> &'static str {
        include_str!("narration.txt")
    }
}
