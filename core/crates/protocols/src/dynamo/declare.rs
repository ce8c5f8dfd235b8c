//! What the protocol declares: parameters, states, events, checks and promises.
//! Section numbers refer to the Dynamo paper.

use super::message::Kind;
use super::{Rule, Rules};
use crate::kit::Field::{Index, Node, To, Value};
use crate::kit::Scale::Fixed;
use crate::kit::Synchrony::Asynchronous;
use crate::kit::*;

choices! {
    /// Whose replies count towards a quorum.
    pub enum Quorum {
        /// Only the key's N replicas count, and R is raised until R + W > N.
        Strict = "strict",
        /// Only the key's N replicas count, and R and W stay as set even if reads can miss writes.
        AsSet = "as-set",
        /// The first N servers that reply count (§4.6).
        Sloppy = "sloppy",
    }
}

choices! {
    /// How replicas compare their data in the background.
    pub enum AntiEntropy {
        /// Two replicas exchange all keys that both of them store.
        AllKeys = "on",
        /// Anti-entropy is off.
        Off = "off",
        /// They compare Merkle trees, and send only the leaves that differ (§4.7).
        Merkle = "merkle",
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub(super) rules: Rules,
        pub(super) replicas: u16 = count("n", 3, 1..=100, "How many servers store each key."),
        pub(super) read_quorum: u16 = count("r", 0, 0..=100,
            "How many replicas must answer a read; 0 means a majority of N."),
        pub(super) write_quorum: u16 = count("w", 0, 0..=100,
            "How many replicas must store a write; 0 means a majority of N."),
        pub(super) quorum: Quorum = choice("quorum", Quorum::TABLE,
            "Whose replies count: the key's N replicas, with R raised until R + W > N; the same \
             replicas, with R and W as set; or the first N servers that reply."),
        pub(super) last_write_wins: bool = choice("conflicts", &["siblings", "last-write-wins"],
            "What happens to concurrent versions of a key."),
        pub(super) no_read_repair: bool = choice("read-repair", &["on", "off"],
            "Whether a read brings stale replicas up to date."),
        pub(super) anti_entropy: AntiEntropy = choice("anti-entropy", AntiEntropy::TABLE,
            "How replicas compare their data in the background: by sending all keys, not at all, \
             or by Merkle trees."),
        pub(super) silence_us: u64 = duration("silence", ms(100), ms(1)..=secs(60), Fixed,
            "How long a coordinator waits for a replica before it tries a fallback server. It \
             waits at least four times as long for the whole request."),
        pub(super) handoff_us: u64 = duration("hand-off", ms(200), ms(1)..=secs(60), Fixed,
            "The interval between attempts at hinted handoff."),
        pub(super) compare_us: u64 = duration("compare", ms(500), ms(1)..=secs(60), Fixed,
            "The interval between a server's rounds of anti-entropy."),
        pub(super) retry_us: u64 = client_timeout(ms(500)).at_most(secs(600))
            .about("How long a client waits for a reply."),
        pub(super) tries: u32 = client_tries(1).about(
            "How many attempts a client makes, each at another server. A retry may write twice."),
        pub(super) resolution_us: u64 = duration("resolution", 1, 1..=secs(60), Fixed,
            "The resolution of timestamps: times within one such step are equal."),
        pub(super) tree_depth: u8 = count("tree-depth", 4, 0..=10,
            "The number of levels below the root of a Merkle tree. Depth 10 gives 1,024 leaves."),
        pub(super) first_servers: FirstServers,
    }
}

states! {
    pub enum State {
        Server = state("server", Family::Follows),
        HoldsHints = state("holds hints", Family::Learns).labelled(),
        Client = state("client", Family::Client),
    }
}

pub(super) const DELETE: Operation = operation(
    "delete",
    &[Argument::Key],
    "Writes a tombstone, the value “deleted”, which is replicated like any other.",
);

commands! {
    pub enum Admin {
        Load = command("load", &[CommandArgument::Number], "Load keys",
            "Stores this server's share of so many keys, up to 2,000. Clients never use them."),
    }
}

events! {
    pub enum Event {
        Put = event("put", &[Node, Index],
            "A coordinator gives a write its version.", "Dynamo paper, §4.5"),
        Written = event("written", &[Node, To, Index],
            "W replicas have stored a write.", "Dynamo paper, §4.5"),
        Read = event("read", &[Node, To, Index],
            "R replicas have answered a read.", "Dynamo paper, §4.5"),
        TooFew = event("too-few", &[Node, To, Index],
            "Too few replicas replied in time to form a quorum.", "Dynamo paper, §4.5"),
        Siblings = event("siblings", &[Node, Index],
            "A server keeps concurrent versions side by side.", "Dynamo paper, §4.4"),
        Repair = event("repair", &[Node, To, Index],
            "A read brings a stale replica up to date.", "Dynamo paper, §5"),
        Hint = event("hint", &[Node, To],
            "A server stores a write on behalf of a replica that is not responding.",
            "Dynamo paper, §4.6"),
        HandOff = event("hand-off", &[Node, To, Index],
            "A server tries to deliver a hinted write to its replica.", "Dynamo paper, §4.6"),
        Delivered = event("delivered", &[Node, To, Index],
            "The replica has the write, so the server deletes the hint.", "Dynamo paper, §4.6"),
        Compare = event("compare", &[Node, To, Index],
            "A replica starts anti-entropy by sending its data, or its root hashes, to another.",
            "Dynamo paper, §4.7"),
        Compared = event("compared", &[Node, To, Index],
            "The replica has received the versions that it lacked.", "Dynamo paper, §4.7"),
        Descend = event("descend", &[Node, To, Value, Index],
            "Hashes on one level of a Merkle tree differ, so a replica sends their children.",
            "Dynamo paper, §4.7"),
        HashesMatch = event("hashes-match", &[Node, To, Value],
            "All hashes that a replica received equal its own, so no keys need to be sent.",
            "Dynamo paper, §4.7"),
        SendLeaves = event("send-leaves", &[Node, To, Value, Index],
            "A replica sends the keys in the leaves whose hashes differ.", "Dynamo paper, §4.7"),
    }
}

checks! {
    pub enum Invariant {
        Dots = invariant("One version per dot", "Distinct dots"),
        Monotonic = invariant("Replicas never forget a write", "Monotonic replicas"),
        Durability = invariant("Acknowledged writes are on W disks", "Durability"),
        Survives = invariant("Acknowledged writes are not lost", "Acknowledged survives"),
        Regular = invariant("Reads see acknowledged writes", "Regularity"),
        Handoff = invariant("Hints are kept until delivered", "Handoff"),
        Convergence = invariant("Replicas converge through anti-entropy", "Convergence"),
        Linearizable = CheckInfo::linearizable("Clients see one copy"),
        EqualHashes = invariant("Equal hashes mean equal data", "Hash soundness"),
        OnlyDifferences = invariant("Only leaves that differ are sent", "Minimal transfer"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Dynamo register",
    version: 2,
    source: "DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, 2007",
    rack: "Registers",
    cells: REGISTER_CELLS,
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: &[REGISTER_OPERATIONS[0], REGISTER_OPERATIONS[1], DELETE],
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    conditional: &[
        Invariant::EqualHashes.only_if("anti-entropy", &["merkle"]),
        Invariant::OnlyDifferences.only_if("anti-entropy", &["merkle"]),
    ],
    // Linearizability is never promised, even if R + W > N (Kleppmann, "Designing Data-Intensive
    // Applications", figure 9-6).
    promises: &[
        Invariant::Dots.promised(&[], Asynchronous),
        Invariant::Monotonic.promised(&[], Asynchronous),
        Invariant::Durability.promised(&[], Asynchronous),
        Invariant::Survives.promised(&[("conflicts", "siblings")], Asynchronous),
        Invariant::Regular
            .promised(&[("quorum", "strict"), ("conflicts", "siblings")], Asynchronous),
        Invariant::Handoff.promised(&[], Asynchronous),
        Invariant::Convergence.promised(&[], Asynchronous),
        Invariant::EqualHashes.promised(&[("anti-entropy", "merkle")], Asynchronous),
        Invariant::OnlyDifferences.promised(&[("anti-entropy", "merkle")], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FaultModel {
        beyond: LOST_DISKS,
        live_while: "The coordinator can reach R of the key's replicas for a read, or W for a \
             write. With a sloppy quorum, any servers will do.",
    },
    ..Declaration::minimal("dynamo", Kind::TABLE)
};
