//! What the lock service declares: parameters, states, messages, events, checks and promises.

use super::{Config, Rule, Rules};
use crate::common::files::OPERATIONS;
use crate::kit::Field::{From, Index, Node, Term, To};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;
use crate::raft;

config! {
    struct Parameters {
        heartbeat_us: u64 = duration("heartbeat", ms(75), ms(1)..=secs(10), Scale::Heartbeat,
            "The time between a leader's heartbeats."),
        election_us: (u64, u64) = duration_range(
            "election-timeout", ms(150)..=ms(300), ms(2)..=secs(60), Scale::TimeoutRange,
            "How long a follower waits to hear from a leader before it starts an election. Each \
             timeout is drawn from this range."),
        retries: RetryPolicy =
            client_timeout(ms(250)).at_most(secs(600));
            client_tries(20)
                .about("How many attempts a client makes before it gives up."),
        lease_us: u64 = duration("lease", secs(1), ms(1)..=secs(600), Scale::ClientTimeouts(3),
            "How long a lease lasts."),
        work_us: u64 = duration("work", ms(50), 0..=secs(60), Scale::MaxLatencies(1),
            "How long a client works on a file between reading and writing it."),
        drift_ppm: u64 = count("clock-drift-bound", 1_000, 0..=1_000_000,
            "How much faster one clock may run than another, in parts per million.").parts_per_million(),
        first_token: u64 = count("first-token", 1, 1..=1_000_000,
            "The fencing token of the first grant."),
        leases_off: bool = choice("leases", &["on", "off"], "Whether locks expire."),
        versions: bool = choice("store", &["tokens", "versions"],
            "What storage checks before it accepts a write: the fencing token, or that the file \
             has not changed since it was read (compare-and-set)."),
        locks_off: bool = choice("locks", &["on", "off"],
            "Whether clients lock a file before they edit it."),
        look_off: bool = choice("look", &["on", "off"],
            "Whether a client checks that its lease is still valid just before it writes."),
        keep_alive: bool = switch("keep-alive",
            "Whether a client renews its lease while it works."),
        ignores_deadlocks: bool = choice("deadlocks", &["detect", "ignore"],
            "Whether the service looks for cycles in the wait-for graph."),
        checks_then_puts: bool = choice("claims", &["cas", "check-then-put"],
            "How a name is registered: by compare-and-set, or by reading and then writing."),
    }
}

impl Settings for Config {
    fn new(setup: &Setup) -> Config {
        let parameters = Parameters::new(setup);
        let raft = raft::Config {
            rules: raft::Rules::without(0),
            heartbeat_us: parameters.heartbeat_us,
            election_us: parameters.election_us,
            members: 0,
            no_op: true,
            snapshot_every: 0,
            snapshot_chunk: 1,
            patience: RetryPolicy { tries: 1, ..parameters.retries },
            first_servers: Vec::new(),
            pre_vote: false,
            check_quorum: false,
            reads: raft::ReadMode::Index,
            drift_ppm: 0,
            batch: 64,
            in_flight: 256,
            gather: 1,
        };
        Config {
            rules: Rules::without(setup.rules_off),
            raft: Rc::new(raft),
            first_servers: setup.first_servers.clone(),
            retry_us: parameters.retries.retry_us,
            tries: parameters.retries.tries,
            lease_us: parameters.lease_us,
            work_us: parameters.work_us,
            drift_ppm: parameters.drift_ppm,
            first_token: parameters.first_token,
            leases: !parameters.leases_off,
            versions: parameters.versions,
            locks: !parameters.locks_off,
            look: !parameters.look_off,
            keep_alive: parameters.keep_alive,
            deadlocks: !parameters.ignores_deadlocks,
            cas: !parameters.checks_then_puts,
        }
    }
}

states! {
    pub enum State {
        Follower = state("follower", Family::Follows),
        Candidate = state("candidate", Family::Seeks).labelled(),
        Leader = state("leader", Family::Leads).labelled(),
        Storage = state("storage", Family::Store).labelled(),
        Client = state("client", Family::Client),
        Waiting = state("waiting", Family::Client).labelled(),
        Holder = state("holder", Family::Client).labelled(),
    }
}

message_kinds! {
    /// The service's own message kinds. In the declaration they follow Raft's.
    pub enum Kind {
        Acquire = message("acquire", Symbol::Ask, "acquire"),
        Grant = message("grant", Symbol::Grant, "grant"),
        Wait = message("wait", Symbol::Refuse, "wait"),
        Deadlock = message("deadlock", Symbol::Refuse, "deadlock"),
        Renew = message("renew", Symbol::Pulse, "renew"),
        Renewed = message("renewed", Symbol::Pulse, "renew"),
        Gone = message("gone", Symbol::Refuse, "expired"),
        Release = message("release", Symbol::Request, "release"),
        Released = message("released", Symbol::Reply, "reply"),
        Elsewhere = message("elsewhere", Symbol::Refuse, "redirect"),
        Claim = message("claim", Symbol::Request, "claim"),
        Claimed = message("claimed", Symbol::Reply, "reply"),
        Fetch = message("fetch", Symbol::Request, "read"),
        Fetched = message("fetched", Symbol::Reply, "reply"),
        Write = message("write", Symbol::Carry, "write"),
        Written = message("written", Symbol::Stored, "written"),
        Rejected = message("rejected", Symbol::Refuse, "rejected"),
        Conflict = message("conflict", Symbol::Refuse, "conflict"),
        Read = message("read", Symbol::Request, "read"),
        Content = message("content", Symbol::Reply, "reply"),
    }
}

const RAFT_KINDS: usize = raft::Kind::TABLE.len();

impl Kind {
    /// The kind's position in the declaration.
    pub const fn index_after_raft(self) -> u8 {
        RAFT_KINDS as u8 + self.index()
    }
}

const MESSAGES: &[MessageKind] = &{
    let mut all = [Kind::TABLE[0]; RAFT_KINDS + Kind::TABLE.len()];
    let (of_raft, own) = all.split_at_mut(RAFT_KINDS);
    of_raft.copy_from_slice(raft::Kind::TABLE);
    own.copy_from_slice(Kind::TABLE);
    all
};

commands! {
    pub enum Admin {
        InventToken = command("invent-token", &[], "Invent a higher token",
            "The client lies in its next write: it ignores its lease, and adds 100 to its token."),
    }
}

events! {
    pub enum Event {
        Election = event("election", &[Node, Term],
            "A server has not heard from a leader, so it asks for votes.", "Raft §5.2"),
        Leader = event("leader", &[Node, Term, Index],
            "A candidate has a majority of the votes and becomes leader.", "Raft §5.2"),
        StepDown = event("step-down", &[Node, Term],
            "A leader has seen a higher term and steps down.", "Raft §5.1"),
        Append = event("append", &[Node, Term, Index],
            "The leader appends a command to its log.", "Raft §5.3"),
        Commit = event("commit", &[Node, Term, Index],
            "A majority has stored a command, so it is committed.", "Raft §5.3"),
        Grant = event("grant", &[Node, To, Index],
            "The service grants a lock with a new fencing token.",
            "Designing Data-Intensive Applications, figure 8-5"),
        Expire = event("expire", &[Node, To, Index],
            "A lease expires by the leader's clock, so the service frees the lock.",
            "Gray and Cheriton, Leases, 1989"),
        Release = event("release", &[Node, To, Index], "A client releases a lock.", ""),
        Renew = event("renew", &[Node, To, Index],
            "The service renews a lease.", "Gray and Cheriton, Leases, 1989"),
        Queue = event("queue", &[Node, To],
            "Another client holds the lock, so this client waits.", ""),
        Deadlock = event("deadlock", &[Node, To],
            "Waiting would close a cycle in the wait-for graph, so the client is refused.", ""),
        Hold = event("hold", &[Node, Index],
            "A client receives a lock and its fencing token.", ""),
        Work = event("work", &[Node, Index],
            "A client has read the file and starts to edit it.", ""),
        Check = event("check", &[Node, Index],
            "A client is about to write. If it checks its lease, it has just found it valid.",
            "Kleppmann, How to do distributed locking, 2016"),
        Late = event("late", &[Node, Index],
            "A client finds that its lease has expired, so it does not write.", ""),
        Rejected = event("rejected", &[Node, Index],
            "A client learns that storage has rejected its request.", ""),
        Write = event("write", &[Node, From, Index], "Storage accepts a write.", ""),
        Fence = event("fence", &[Node, From, Index],
            "Storage rejects a request because of its fencing token.",
            "Designing Data-Intensive Applications, figure 8-5"),
        Conflict = event("conflict", &[Node, From],
            "Storage rejects a write because the file has changed since it was read.", ""),
        Claim = event("claim", &[Node, To], "The service registers a name for a client.",
            "Designing Data-Intensive Applications, chapter 9"),
        Invent = event("invent", &[Node, Index],
            "A lying client writes with a token that the service has not given it.", ""),
        Unsigned = event("unsigned", &[Node, From, Index],
            "Storage rejects a token that lacks the service's signature.", ""),
    }
}

impl Event {
    /// The service's event that corresponds to a Raft event, if the service reports it.
    pub fn of_raft(event: raft::Event) -> Option<Event> {
        match event {
            raft::Event::Election => Some(Event::Election),
            raft::Event::Leader => Some(Event::Leader),
            raft::Event::StepDown => Some(Event::StepDown),
            raft::Event::Append => Some(Event::Append),
            raft::Event::Commit => Some(Event::Commit),
            _ => None,
        }
    }
}

checks! {
    pub enum Invariant {
        OneHolder = invariant("One holder at a time", "One holder"),
        Unique = invariant("Fencing tokens are unique", "Unique tokens"),
        Monotonic = invariant("Fencing tokens increase", "Monotonic tokens"),
        Fenced = invariant("Stale lock holders cannot write", "Fenced"),
        NoLostUpdate = invariant("No update is lost", "No lost update"),
        Highest = invariant("The store keeps its highest token", "Monotonic store"),
        Newest = invariant("The highest token is not refused", "Newest is welcome"),
        RealDeadlock = invariant("Only real deadlocks are broken", "Real deadlocks"),
        Linearizable = CheckInfo::linearizable("Clients see one copy"),
    }
}

const LEASES: Given = &[("leases", "on")];
const BY_TOKENS: Given = &[("store", "tokens"), ("locks", "on")];
const BY_TOKENS_CLAIMS: Given = &[("store", "tokens"), ("locks", "on"), ("claims", "cas")];
const BY_VERSIONS: Given = &[("store", "versions")];
const BY_VERSIONS_CLAIMS: Given = &[("store", "versions"), ("claims", "cas")];

/// The guarantees and their assumptions. Fencing tokens do not depend on timing, but leases do.
///
/// - Tokens come from Raft's log, so they are unique and increasing even in an asynchronous system.
///   Issuing one needs a majority that is up and connected.
/// - At most one client relies on a lease, provided that clock drift stays within its bound and no
///   machine is suspended. Pauses, crashes and network faults do not break this.
/// - If storage checks tokens, no update is lost even when leases overlap. The same is true of
///   compare-and-set, with or without locks.
const PROMISES: &[Promise] = &[
    Invariant::OneHolder.promised(LEASES, Synchronous),
    Invariant::Unique.promised(&[], Asynchronous),
    Invariant::Monotonic.promised(&[], Asynchronous),
    Invariant::Fenced.promised(BY_TOKENS, Asynchronous),
    Invariant::NoLostUpdate.promised(BY_TOKENS, Asynchronous),
    Invariant::NoLostUpdate.promised(BY_VERSIONS, Asynchronous),
    Invariant::Highest.promised(&[], Asynchronous),
    Invariant::Newest.promised(&[], Asynchronous),
    Invariant::Linearizable.promised(BY_TOKENS_CLAIMS, Asynchronous),
    Invariant::Linearizable.promised(BY_VERSIONS_CLAIMS, Asynchronous),
    Invariant::Assertions.promised(&[], Asynchronous),
];

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Lock service",
    version: 3,
    source: "Kleppmann, Designing Data-Intensive Applications, 2017, chapter 8, figures 8-4 and \
             8-5; How to do distributed locking, 2016; Gray and Cheriton, Leases, 1989",
    epoch: "term",
    service_epoch: "token",
    rack: "Logs",
    services: &[NodeKind { prefix: 's', name: "storage" }],
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Parameters::TABLE,
    operations: OPERATIONS,
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: PROMISES,
    faults: FaultModel {
        beyond: &[
            untolerated("wipe", "Votes, grants and the highest fencing token must stay on disk."),
            untolerated("disk lies", "A node must really have stored what it acknowledges."),
            UntoleratedFault {
                fault: "drift",
                because: "Leases are only safe while clock drift stays within the configured bound.",
                given: LEASES,
            },
            UntoleratedFault {
                fault: "suspend",
                because: "A suspended machine's clock stops, so it misses the end of its lease.",
                given: LEASES,
            },
        ],
        live_while: "Storage and a majority of the lock servers are up and connected, and any \
                     leader that can reach those servers can also hear their replies. Leases are on, \
                     and deadlocked clients are detected or stop renewing theirs.",
    },
    ..Declaration::minimal("lock", MESSAGES)
};
