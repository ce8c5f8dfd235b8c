//! What the protocol declares: parameters, states, operations, events and checks.

use super::message::Kind;
use super::rules::Rule;
use crate::kit::Field::{From, Index, Node, Term, To};
use crate::kit::Synchrony::Asynchronous;
use crate::kit::*;
use crate::zab;

pub const WORKER: char = 'w';
pub const STORE: char = 's';

/// The parent of the workers' znodes.
pub const WORKERS: &str = "/workers";
/// The paths of locks and of elections begin like this, and end with the operation's key.
pub const LOCKS: &str = "/lock-";
pub const ELECTIONS: &str = "/leader-";

config! {
    #[derive(Clone, Debug, Hash)]
    pub struct Parameters {
        pub rules: Rules<Rule>,
        pub first_servers: FirstServers,
        pub session_us: u64 = duration(
            "session-timeout", secs(1), ms(10)..=secs(600), Scale::ClientTimeouts(4),
            "The leader expires a session when no server has heard from it for this long."),
        pub permits: u16 = count(
            "permits", 1, 1..=100, "How many clients may hold a semaphore. With 1 it is a lock.")
            .sampled_from(&[1, 1, 2]),
        pub work_us: u64 = duration(
            "work", ms(200), ms(1)..=secs(60), Scale::MaxLatencies(3),
            "How long a holder works before it writes to the store or releases its permit."),
        _workers: u16 = count(
            "workers", 2, 0..=9, "How many workers register themselves and serve calls."),
        _stores: u16 = count(
            "stores", 1, 0..=1, "Whether there is a store that leaders and lock holders write to."),
        pub retry: RetryPolicy = client_timeout(ms(250)); client_tries(20),
        heartbeat_us: u64 = zab::HEARTBEAT,
        election_us: (u64, u64) = zab::ELECTION_TIMEOUT,
        finalize_us: u64 = zab::FINALIZE_WAIT,
        snapshot_every: u64 = zab::SNAPSHOT_EVERY,
    }
}

/// The configuration of a run.
#[derive(Clone, Debug, Hash)]
pub struct Config {
    pub set: Parameters,
    pub services: Services,
    pub zab: Rc<zab::Config>,
}

impl Settings for Config {
    fn new(setup: &Setup) -> Config {
        let set = Parameters::new(setup);
        let zab = Rc::new(zab::Config {
            rules: Rules::without(0),
            first_servers: Vec::new(),
            heartbeat_us: set.heartbeat_us,
            election_us: set.election_us,
            finalize_us: set.finalize_us,
            retry: set.retry,
            syncs_reads: false,
            snapshot_every: set.snapshot_every,
            counter_bits: 32,
        });
        Config { set, services: Services::new(setup, &DECLARATION), zab }
    }
}

impl Config {
    /// How many of a parent's children are holders.
    pub fn permits(&self, path: &str) -> usize {
        if path.starts_with(LOCKS) { usize::from(self.set.permits) } else { 1 }
    }
}

states! {
    pub enum State {
        Follower = state("follower", Family::Follows),
        Recovering = state("recovering", Family::Seeks).labelled(),
        Leader = state("leader", Family::Leads).labelled(),
        Worker = state("worker", Family::Store),
        Store = state("store", Family::Store),
        Client = state("client", Family::Client),
    }
}

operations! {
    pub enum Op {
        Acquire = operation("acquire", &[Argument::Key],
            "Waits for a lock or a semaphore's permit, works, and releases it."),
        Elect = operation("elect", &[Argument::Key],
            "Waits to become the leader of a group. The client leads until its next operation."),
        Resign = operation("resign", &[], "Gives up the leadership of a group."),
        Call = operation("call", &[], "Calls one of the registered workers."),
    }
}

const SESSIONS: &str = "Hunt et al. 2010, §2.1";
const RECIPES: &str = "Hunt et al. 2010, §2.4";

events! {
    pub enum Event {
        Leader = event("leader", &[Node, Term],
            "A server becomes Zab's leader, and gives every session a full timeout.", ""),
        Connect = event("connect", &[Node, To], "A session is connected to a server.", SESSIONS),
        Reconnect = event("reconnect", &[Node, To],
            "A session has lost its server, and tries the next one.", SESSIONS),
        Expire = event("expire", &[Node, From],
            "The leader proposes to close a session that has been silent for too long.", SESSIONS),
        Expired = event("expired", &[Node],
            "A node learns that its session has expired, or has been without a server for 4/3 of \
             the session timeout. It opens a new session.", SESSIONS),
        Created = event("created", &[Node, Index],
            "A node learns the sequence number of its new znode.", SESSIONS),
        Notify = event("notify", &[Node, To], "A watch fires, and is removed.", SESSIONS),
        Wait = event("wait", &[Node, Index],
            "A client watches the znode with this sequence number, and waits.", RECIPES),
        Wake = event("wake", &[Node, Index],
            "A waiting client learns that the znode it watches has been deleted.", RECIPES),
        Acquire = event("acquire", &[Node, Term, Index],
            "A client is at the front of the queue. Its token is its znode's zxid.", RECIPES),
        Release = event("release", &[Node, Index], "A client asks to delete its znode.", RECIPES),
        Discover = event("discover", &[Node, Index],
            "A client caches the list of workers. The index counts them.", RECIPES),
        Serve = event("serve", &[Node, From], "A worker serves a call.", ""),
        Write = event("write", &[Node, From, Term, Index], "The store accepts a write.", ""),
        Fence = event("fence", &[Node, From, Term, Index],
            "The store rejects a write, because it has seen a higher zxid.", ""),
        Disconnect = event("disconnect", &[Node, From],
            "A session loses its server. A holder stops acting as one until it is connected again.",
            "ZooKeeper's ClientCnxn"),
    }
}

checks! {
    pub enum Invariant {
        Ephemeral = invariant("No znode outlives its session", "Ephemeral znodes"),
        WatchOrder = invariant("Watches fire before newer data", "Watch ordering"),
        Holders = invariant("No more holders than permits", "Bounded holders"),
        OneZnode = invariant("One znode per session and queue", "No orphaned znodes"),
        NoHerd = invariant("A release wakes only the next in line", "No herd effect"),
        Fencing = invariant("Stale holders cannot write", "Fencing"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "ZooKeeper-style registry",
    version: 2,
    source: "Hunt, Konar, Junqueira and Reed, ZooKeeper: Wait-free coordination for Internet-scale \
         systems, 2010, section 2",
    epoch: "epoch",
    nodes: (1, 9),
    services: &[
        NodeKind { prefix: WORKER, name: "worker" },
        NodeKind { prefix: STORE, name: "store" },
    ],
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Parameters::TABLE,
    operations: Op::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: &[
        Invariant::Ephemeral.promised(&[], Asynchronous),
        Invariant::WatchOrder.promised(&[], Asynchronous),
        Invariant::Holders.promised(&[], Asynchronous),
        Invariant::OneZnode.promised(&[], Asynchronous),
        Invariant::NoHerd.promised(&[], Asynchronous),
        Invariant::Fencing.promised(&[], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FaultModel {
        beyond: LOST_DISKS,
        live_while: "Zab's condition for progress holds, and clients reach the servers, the store \
                     and a worker well within the session timeout.",
    },
    ..Declaration::minimal("registry", Kind::TABLE)
};
