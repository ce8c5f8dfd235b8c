//! What the protocol declares: parameters, states, events, checks and promises.

use super::message::Kind;
use super::wire::VALUE_MAX;
use super::{Rule, Rules};
use crate::kit::Field::{From, Index, Node, To};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub struct Config {
        pub(super) rules: Rules,
        pub(super) first_servers: FirstServers,
        pub(super) retries: bool = choice(
            "retry", &["never", "until-answered"], "What a client does when it gets no reply."),
        pub(super) keys: bool = switch("keys", "Whether a request carries an idempotency key."),
        pub(super) timeout_us: u64 = client_timeout(ms(150)),
        pub(super) tries: u32 = client_tries(100).at_most(100_000),
        pub(super) table_size: usize = count(
            "table-size", 1, 1..=1_000, "How many keys a server keeps with the bug evict-early."),
        pub(super) is_encoded: bool = choice("encoding", &["plain", "protobuf"],
            "Whether additions travel as numbered fields, as in Protocol Buffers."),
        pub(super) version: u8 = count("version", 1, 1..=2,
            "With protobuf, the version of the interface that a node runs. Version 2 adds a tip.")
            .live(),
        pub(super) tip: u64 = count("tip", 5, 1..=VALUE_MAX,
            "The tip that a client of version 2 sends with each addition.").live(),
    }
}

states! {
    pub enum State {
        Server = state("server", Family::Store),
        Client = state("client", Family::Client),
    }
}

operations! {
    pub enum Op {
        Add = operation(
            "add", &[Argument::Value], "Adds a number to the server's counter. The default is 1."),
        Read = operation("read", &[], "Reads the server's counter."),
    }
}

const CLIENT_TABLE: &str = "Viewstamped Replication Revisited §4.1";
const ENCODING: &str = "Protocol Buffers, Encoding";

events! {
    pub enum Event {
        Execute = event("execute", &[Node, From, Index],
            "The server executes the request.", "Birrell and Nelson §3"),
        Repeat = event("repeat", &[Node, From, Index],
            "The server recognises the key and repeats its first reply.", CLIENT_TABLE),
        Stale = event("stale", &[Node, From, Index],
            "The key is older than this client's latest, so the server ignores it.", CLIENT_TABLE),
        Timeout = event("timeout", &[Node, To, Index],
            "The client's timeout expires before a reply arrives.", ""),
        Retry = event("retry", &[Node, To, Index], "The client sends the request again.", ""),
        UnknownField = event("unknown-field", &[Node, From],
            "The server skips a field that its version does not have.", ENCODING),
        MissingField = event("missing-field", &[Node, From],
            "A request lacks the tip, so the server uses the default of 0.", ENCODING),
        RejectUnknown = event("reject-unknown", &[Node, From, Index],
            "The server rejects a request that has a field it does not know.", "")
            .only_with("reject-unknown-fields"),
        RejectMissing = event("reject-missing", &[Node, From, Index],
            "The server rejects a request that lacks the tip.", "").only_with("required-field"),
        NewVersion = event("new-version", &[Node, Index],
            "A running node changes to this version of the interface.", ""),
        TooLarge = event("too-large", &[Node],
            "A client gives up an addition whose amount it cannot encode.", ""),
    }
}

checks! {
    pub enum Invariant {
        AtMostOnce = invariant("No operation takes effect twice", "At most once"),
        AtLeastOnce = invariant("Answered operations took effect", "At least once"),
        OwnAnswer = invariant("Each client gets its own reply", "Own answer"),
        Accepted = invariant("Each version accepts the other", "Wire compatibility"),
        SameMeaning = invariant("Both versions read the same amount", "Field identity"),
        FieldsSurvive = invariant("New fields survive an old server", "Unknown field preservation"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Remote procedure call",
    source: "Birrell and Nelson, Implementing Remote Procedure Calls, 1984; Kleppmann, Designing \
         Data-Intensive Applications, 2017, chapter 8",
    rack: "Effects",
    cells: REGISTER_CELLS,
    nodes: (1, 9),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    orders: live_commands!(Config),
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: &[
        // Without keys this also needs a network that never duplicates a request.
        Invariant::AtMostOnce.promised(&[("retry", "never"), ("keys", "off")], Synchronous),
        Invariant::AtMostOnce.promised(&[("keys", "on")], Asynchronous),
        Invariant::AtLeastOnce.promised(&[], Asynchronous),
        Invariant::OwnAnswer.promised(&[], Asynchronous),
        Invariant::Accepted.promised(&[], Asynchronous),
        Invariant::SameMeaning.promised(&[], Asynchronous),
        Invariant::FieldsSurvive.promised(&[], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    conditional: &[
        Invariant::Accepted.only_if("encoding", &["protobuf"]),
        Invariant::SameMeaning.only_if("encoding", &["protobuf"]),
        Invariant::FieldsSurvive.only_if("encoding", &["protobuf"]),
    ],
    faults: FaultModel {
        beyond: &[
            LOST_DISKS[0],
            LOST_DISKS[1],
            UntoleratedFault {
                fault: "duplicate",
                because: "Without a key, a request that arrives twice is executed twice.",
                given: &[("keys", "off")],
            },
        ],
        live_while: "The server that a client uses is up and reachable.",
    },
    ..Declaration::minimal("rpc", Kind::TABLE)
};
