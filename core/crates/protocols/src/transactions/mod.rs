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
mod situation;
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
    const PREREQUISITES: &'static [Prerequisite] = &[Prerequisite::on_choice(
        &["deadlock-timeout"],
        "deadlock",
        &["central", "probes", "timeout"],
    )];
    const NAMES: Names = Names::aliases(&[
        "transaction",
        "isolation",
        "isolation-levels",
        "concurrency-control",
        "2pl",
        "two-phase-locking",
    ])
    .modes(&[
        Mode::new(
            "transactions",
            "control",
            "optimistic",
            &["optimistic-concurrency-control", "occ"],
        ),
        Mode::new("transactions", "control", "read-committed", &["read-committed"]),
        Mode::new("transactions", "control", "snapshot", &["snapshot-isolation", "mvcc"]),
        Mode::new(
            "transactions",
            "control",
            "serializable-snapshot",
            &["serializable-snapshot-isolation", "ssi"],
        ),
    ]);

    hooks! {
        config = Config::new,
        request = Request::parse,
        judgement = |view, check| view.checker().judgement(view.config(), check),
        conclude = conclude,
        examine_loss = check::examine_loss,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = |view, _, _, history| picture::observe(view, history),
        label = picture::label,
        adjust_random_run = random::adjust,
    }

    /// Shards are not replicated, so all of them must be up.
    fn suffices(_config: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn why_not(view: &View, question: Question) -> Vec<Reason> {
        match question {
            Question::Answer(id) => why_not::answer(view, id),
            Question::Leader => Vec::new(),
        }
    }
}

fn conclude(view: &View, check: u8) -> Result<Judgement, Finding> {
    if check == declare::Invariant::DeadlockEnds.index()
        && let Some(violation) = view.checker().deadlocks.overdue(view.kernel(), view.now_us())
    {
        return Err(violation);
    }
    Ok(Transactions::judgement(view, check))
}
