//! What the protocol declares: parameters, states, events, checks and its fault model.

use super::message::Kind;
use super::{Rule, Rules};
use crate::kit::Field::{From, Index, Node, Value};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub rules: Rules,
        pub uncertainty_us: u64 = duration("uncertainty", ms(4), 0..=secs(60), Scale::Fixed,
            "The most by which a clock may differ from the true time, in either direction."),
        pub staleness_us: u64 = duration("staleness", 0, 0..=secs(60), Scale::Fixed,
            "How far in the past a read's timestamp lies. With 0, it sees every completed write."),
        pub patience_us: u64 = client_timeout(ms(150)),
        pub tries: u32 = client_tries(20),
    }
}

states! {
    pub enum State {
        Server = state("server", Family::Store),
        Waiting = state("waits", Family::Store).labelled(),
        Client = state("client", Family::Client),
    }
}

operations! {
    pub enum Op {
        Put = operation("put", &[Argument::Key, Argument::Value],
            "Sets a key, at the server that owns it."),
        Get = operation("get", &[Argument::Key], "Reads a key at a timestamp."),
        Snapshot = operation("snapshot", &[Argument::Key, Argument::Key],
            "Reads two keys, wherever they are, at one timestamp."),
    }
}

events! {
    pub enum Event {
        Stamp = event("stamp", &[Node, From, Index],
            "A write gets the latest possible time as its timestamp, in µs since the run began.",
            "Spanner paper, 2012, section 4.1.2: Start"),
        Commit = event("commit", &[Node, From, Index, Value],
            "A write's timestamp has certainly passed. The value is its wait in µs.",
            "Spanner paper, 2012, section 4.1.2: Commit Wait"),
        Choose = event("choose", &[Node, Index],
            "A client chooses the timestamp of its read.",
            "Spanner paper, 2012, section 4.2.2"),
        Hold = event("hold", &[Node, From, Index],
            "A read waits, because a write could still get its timestamp or an earlier one.",
            "Spanner paper, 2012, section 4.1.3"),
        Serve = event("serve", &[Node, From, Index, Value],
            "A server answers a read as of its timestamp. The value is its wait in µs.",
            "Spanner paper, 2012, section 4.1.3"),
    }
}

checks! {
    pub enum Invariant {
        RealTime = invariant("Timestamps follow real time", "External consistency"),
        Monotonic = invariant("A server's timestamps increase", "Monotonic timestamps"),
        Snapshot = invariant("A snapshot is exact", "Consistent snapshot"),
        Clock = invariant("The interval contains the true time", "Clock uncertainty"),
        Durability = invariant("Acknowledged writes survive", "Durability"),
        Once = invariant("Each write is applied once", "At most once"),
    }
}

/// The guarantees that depend on clocks hold only while every uncertainty interval contains the
/// true time. Those that depend only on the disk hold whatever the clocks do.
const PROMISES: &[Promise] = &[
    Invariant::RealTime.promised(&[], Synchronous),
    Invariant::Snapshot.promised(&[], Synchronous),
    Invariant::Clock.promised(&[], Synchronous),
    Invariant::Monotonic.promised(&[], Asynchronous),
    Invariant::Durability.promised(&[], Asynchronous),
    Invariant::Once.promised(&[], Asynchronous),
    Invariant::Assertions.promised(&[], Asynchronous),
];

const fn clock(fault: &'static str) -> UntoleratedFault {
    untolerated(fault, "Every clock must stay within the uncertainty bound of the true time.")
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Commit wait",
    source: "Corbett and others, Spanner: Google's Globally-Distributed Database, 2012, sections \
             3 and 4; here each server owns its keys alone and a transaction writes one of them",
    rack: "Versions",
    nodes: (1, 9),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: PROMISES,
    faults: FaultModel {
        beyond: &[
            untolerated("wipe", "A server's disk has the only copy of its writes."),
            untolerated("disk lies", "An acknowledged write must really be on disk."),
            clock("drift"),
            clock("step"),
            clock("slew"),
            clock("suspend"),
        ],
        live_while: "The servers that own the keys are up and connected, and no clock is further \
                     off than a client waits.",
    },
    ..Declaration::minimal("commit-wait", Kind::TABLE)
};
