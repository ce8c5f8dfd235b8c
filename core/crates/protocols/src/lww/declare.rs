//! What the protocol declares: parameters, states, events, checks and its fault model.

use super::message::Kind;
use super::{Rule, Rules, register};
use crate::kit::Field::{From, Index, Node};
use crate::kit::Synchrony::Asynchronous;
use crate::kit::*;

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub(super) kind: register::Kind = choice("stamps", register::Kind::TABLE,
            "Which kind of timestamp decides between two writes."),
        pub(super) anti_entropy_us: u64 = duration(
            "anti-entropy", 0, 0..=secs(60), Scale::Heartbeat,
            "How often a replica sends all its keys to a random peer; 0 turns this off."),
        pub(super) retry: RetryPolicy = client_timeout(ms(150)); client_tries(20),
        pub(super) first_servers: FirstServers,
        pub(super) rules: Rules,
    }
}

states! {
    pub enum State {
        Replica = state("replica", Family::Store),
        Client = state("client", Family::Client),
    }
}

operations! {
    pub enum Op {
        Put = operation("put", &[Argument::Key, Argument::Value],
            "Sets a key. The request says which versions of it the client has seen."),
        Get = operation("get", &[Argument::Key], "Reads a key."),
    }
}

events! {
    pub enum Event {
        Write = event("write", &[Node, From, Index], "A replica accepts a client's write.", ""),
        Drop = event("drop", &[Node, From],
            "A replica drops a value in favour of one with a later timestamp.", ""),
        Take = event("take", &[Node, From], "A replica adopts another replica's value.", ""),
        Beside = event("beside", &[Node, From],
            "A replica keeps concurrent values as siblings.", ""),
    }
}

checks! {
    pub enum Invariant {
        Causal = invariant("A write beats what its client read", "Causal order"),
        RealTime = invariant("A later write is not dropped", "Real-time order"),
        NoLostUpdate = invariant("Unseen writes are not overwritten", "No lost update"),
        Convergence = invariant("Same updates, same value", "Strong convergence"),
    }
}

/// Logical clocks respect causality but not real time, so of two concurrent writes the earlier one
/// may win. Only siblings keep both. They use no timestamps, so the checks on timestamp order do
/// not apply to them.
const PROMISES: &[Promise] = &[
    Invariant::Causal.promised(&[("stamps", "lamport")], Asynchronous),
    Invariant::Causal.promised(&[("stamps", "hlc")], Asynchronous),
    Invariant::NoLostUpdate.promised(&[("stamps", "vector")], Asynchronous),
    Invariant::Convergence.promised(&[], Asynchronous),
    Invariant::Assertions.promised(&[], Asynchronous),
];

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Write conflicts",
    source: "Kleppmann, Designing Data-Intensive Applications, chapter 8, figure 8-3; Kulkarni \
             and others 2014; Preguiça and others, Dotted Version Vectors, 2010",
    rack: "Registers",
    cells: REGISTER_CELLS,
    roles: &[NodeKind { prefix: 'n', name: "replica" }, NodeKind { prefix: 'c', name: "client" }],
    nodes: (1, 9),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    conditional: &[
        Invariant::Causal.only_if("stamps", &["wall", "lamport", "hlc"]),
        Invariant::RealTime.only_if("stamps", &["wall", "lamport", "hlc"]),
        Invariant::NoLostUpdate.only_if("stamps", &["vector"]),
    ],
    promises: PROMISES,
    faults: FaultModel {
        beyond: &[
            untolerated("wipe", "A replica that loses its disk reuses its version numbers."),
            untolerated("disk lies", "An acknowledged write must really be on disk."),
        ],
        live_while: "The replica that a client asks is up and connected.",
    },
    ..Declaration::minimal("lww", Kind::TABLE)
};
