//! What Redlock declares: parameters, states, messages, events, checks and promises.

use super::{Rule, Rules};
use crate::common::files::Op;
use crate::kit::Field::{From, Node, To};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        /// Which rules are on.
        pub rules: Rules,
        pub retry_us: u64 = client_timeout(ms(250))
            .at_most(secs(600))
            .about("How long a client waits for replies from the instances or from storage."),
        pub tries: u32 = client_tries(20),
        pub ttl_us: u64 = duration("ttl", secs(1), ms(1)..=secs(600), Scale::ClientTimeouts(2),
            "The time to live: how long an instance keeps a key before it expires."),
        pub work_us: u64 = duration("work", ms(50), 0..=secs(60), Scale::MaxLatencies(1),
            "How long a client works on a file between reading and writing it."),
        pub drift_ppm: u64 = count("clock-drift-bound", 1_000, 0..=1_000_000,
            "How much faster one clock may run than another, in parts per million.").parts_per_million(),
        pub monotonic: bool = choice("clock", &["wall", "monotonic"],
            "Which clock expires locks: the wall clock, as in Redis, or a monotonic clock."),
        pub versions: bool = choice("store", &["unchecked", "versions"],
            "What storage checks before it accepts a write: nothing, or that the file has not \
             changed since it was read (compare-and-set)."),
    }
}

states! {
    pub enum State {
        Free = state("free", Family::Follows),
        Locked = state("locked", Family::Follows).labelled(),
        Storage = state("storage", Family::Store).labelled(),
        Client = state("client", Family::Client),
        Asking = state("asking", Family::Client).labelled(),
        Holder = state("holder", Family::Client).labelled(),
    }
}

message_kinds! {
    pub enum Kind {
        Set = message("set", Symbol::Ask, "SET NX"),
        Yes = message("yes", Symbol::Grant, "OK"),
        No = message("no", Symbol::Refuse, "already set"),
        Delete = message("delete", Symbol::Request, "DEL"),
        Fetch = message("fetch", Symbol::Request, "read"),
        Fetched = message("fetched", Symbol::Reply, "contents"),
        Write = message("write", Symbol::Carry, "write"),
        Written = message("written", Symbol::Stored, "written"),
        Conflict = message("conflict", Symbol::Refuse, "conflict"),
        Read = message("read", Symbol::Request, "read"),
        Content = message("content", Symbol::Reply, "contents"),
    }
}

events! {
    pub enum Event {
        Set = event("set", &[Node, To], "An instance sets the key for a client.",
            "Distributed Locks with Redis, steps 1 and 2"),
        Expire = event("expire", &[Node, To], "An instance finds that a key has expired.", ""),
        Hold = event("hold", &[Node],
            "A client has a majority with time to spare, so it holds the lock.",
            "Distributed Locks with Redis, steps 3 and 4"),
        Fail = event("fail", &[Node], "A client fails to get a majority in time.",
            "Distributed Locks with Redis, step 5"),
        Work = event("work", &[Node], "A client has read the file and starts to edit it.", ""),
        Check = event("check", &[Node],
            "A client finds that its lock is still valid, so it writes.", ""),
        Late = event("late", &[Node],
            "A client finds that its lock has expired, so it does not write.", ""),
        Write = event("write", &[Node, From], "Storage accepts a write.", ""),
        Conflict = event("conflict", &[Node, From],
            "Storage rejects a write because the file has changed since it was read.", ""),
        Delete = event("delete", &[Node, To], "An instance deletes the key.", ""),
    }
}

checks! {
    pub enum Invariant {
        OneHolder = invariant("One holder at a time", "One holder"),
        NoLostUpdate = invariant("No update is lost", "No lost update"),
        Linearizable = CheckInfo::linearizable("Clients see one copy"),
    }
}

/// At most one client holds a lock if the clocks behave: drift stays within the bound, no wall
/// clock is adjusted, and no machine is suspended. Even then an update can be lost, because a
/// client may pause between checking its lease and writing. Only compare-and-set at the store
/// prevents that.
const PROMISES: &[Promise] = &[
    Invariant::OneHolder.promised(&[], Synchronous),
    Invariant::NoLostUpdate.promised(&[("store", "versions")], Asynchronous),
    Invariant::Linearizable.promised(&[("store", "versions")], Asynchronous),
    Invariant::Assertions.promised(&[], Asynchronous),
];

const fn clock(fault: &'static str) -> UntoleratedFault {
    untolerated(fault, "Instances and clients must agree on how fast a key's time runs out.")
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Redlock",
    version: 3,
    source: "Redis documentation, Distributed Locks with Redis; Kleppmann, How to do distributed \
             locking, 2016",
    roles: &[NodeKind { prefix: 'n', name: "instance" }, NodeKind { prefix: 'c', name: "client" }],
    services: &[NodeKind { prefix: 's', name: "storage" }],
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: &[*Op::Edit.row(), *Op::Read.row()],
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: PROMISES,
    faults: FaultModel {
        beyond: &[
            untolerated("wipe", "An instance that loses a key grants the lock again."),
            untolerated("disk lies", "An instance that loses a key grants the lock again."),
            UntoleratedFault { given: &[("clock", "wall")], ..clock("step") },
            UntoleratedFault { given: &[("clock", "wall")], ..clock("slew") },
            clock("drift"),
            clock("suspend"),
        ],
        live_while: "Storage and a majority of the instances are up and connected.",
    },
    ..Declaration::minimal("redlock", Kind::TABLE)
};
