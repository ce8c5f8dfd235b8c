//! What the protocol declares: parameters, states, events, checks and promises.

use super::message::Kind;
use super::rules::Rule;
use crate::kit::Field::{From, Index, Node, Term, To};
use crate::kit::Synchrony::Asynchronous;
use crate::kit::*;

pub const HEARTBEAT: Parameter = duration(
    "heartbeat",
    ms(75),
    ms(1)..=secs(10),
    Scale::Heartbeat,
    "The time between a leader's heartbeats.",
);

pub const ELECTION_TIMEOUT: Parameter = duration_range(
    "election-timeout",
    ms(150)..=ms(300),
    ms(2)..=secs(60),
    Scale::TimeoutRange,
    "How long a follower waits to hear from its leader. Each timeout is random. A leader waits for \
     the longest one, and both wait twice as long during recovery.",
);

pub const FINALIZE_WAIT: Parameter = duration(
    "finalize-wait",
    ms(50),
    0..=secs(10),
    Scale::MaxLatencies(1),
    "How long a server waits for a better vote once a majority shares its vote.",
);

pub const SNAPSHOT_EVERY: Parameter = count(
    "snapshot-every",
    0,
    0..=1_000_000,
    "A server takes a snapshot and discards its log after delivering this many transactions. With \
     0, it keeps the whole log.",
)
.sampled_from(&[0, 2, 10]);

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub rules: Rules<Rule>,
        pub first_servers: FirstServers,
        pub heartbeat_us: u64 = HEARTBEAT,
        pub election_us: (u64, u64) = ELECTION_TIMEOUT,
        pub finalize_us: u64 = FINALIZE_WAIT,
        pub retry: RetryPolicy = client_timeout(ms(250)); client_tries(20),
        pub syncs_reads: bool = choice(
            "reads", &["local", "sync"],
            "Whether a server answers a read from its own copy, which may be stale, or first \
             orders it through the leader like a write."),
        pub snapshot_every: u64 = SNAPSHOT_EVERY,
        pub counter_bits: u32 = count(
            "counter-bits", 32, 2..=32,
            "How many bits the counter of a zxid has. A leader steps down when it is full.")
            .sampled_from(&[32, 32, 32, 4]),
    }
}

states! {
    pub enum State {
        Looking = state("looking", Family::Seeks).labelled(),
        Joining = state("joining", Family::Follows).labelled(),
        Follower = state("follower", Family::Follows),
        Prospective = state("prospective", Family::Seeks).labelled(),
        Leader = state("leader", Family::Leads).labelled(),
        Client = state("client", Family::Client),
        Blocked = state("blocked", Family::Seeks).labelled(),
    }
}

events! {
    pub enum Event {
        Election = event("election", &[Node, Term],
            "A server has no leader, so it starts a round of the election and votes for itself.",
            "FastLeaderElection.lookForLeader"),
        Vote = event("vote", &[Node, To, Term],
            "A server changes its vote to a candidate with a higher epoch, zxid or number.",
            "FastLeaderElection.totalOrderPredicate"),
        Elected = event("elected", &[Node, Term],
            "A majority votes for this server, which becomes the prospective leader.",
            "FastLeaderElection.lookForLeader"),
        Follow = event("follow", &[Node, To, Term],
            "A server connects to the winner of the election.",
            "Zab.tla, ConnectAndFollowerSendCEPOCH"),
        NewEpoch = event("new-epoch", &[Node, Term],
            "A prospective leader proposes an epoch above those that a majority has accepted.",
            "Zab.tla, LeaderProcessCEPOCH"),
        AcceptEpoch = event("accept-epoch", &[Node, From, Term],
            "A follower promises not to follow a leader of a lower epoch.",
            "Zab.tla, FollowerProcessNEWEPOCH"),
        Diff = event("diff", &[Node, To, Term, Index],
            "The leader sends a follower the transactions that it lacks. The index counts them.",
            "LearnerHandler.syncFollower"),
        Trunc = event("trunc", &[Node, To, Term, Index],
            "The leader tells a follower to discard transactions that are not in its history.",
            "LearnerHandler.syncFollower"),
        Snap = event("snap", &[Node, To, Term, Index],
            "A follower is too far behind for the leader's log, so it gets a snapshot.",
            "LearnerHandler.syncFollower"),
        Synced = event("synced", &[Node, From, Term],
            "A follower writes the leader's history and epoch in one record.",
            "Zab.tla, FollowerProcessNEWLEADER"),
        Leader = event("leader", &[Node, Term],
            "A majority has stored the new leader's history, so it is committed and the leader \
             starts to broadcast.",
            "Zab.tla, LeaderProcessACKLD"),
        Serve = event("serve", &[Node, From, Term],
            "A follower learns that it is up to date, and starts to serve clients.",
            "Zab.tla, FollowerProcessCOMMITLD"),
        Propose = event("propose", &[Node, Term, Index],
            "The leader gives a write the next zxid. The index is its counter.",
            "Zab.tla, LeaderProcessRequest"),
        Commit = event("commit", &[Node, Term, Index],
            "A majority has stored a proposal, so the leader commits it.",
            "Zab.tla, LeaderProcessACK"),
        LocalRead = event("local-read", &[Node, Term, Index],
            "A server answers a read from its own copy.", "Hunt et al. 2010, §2.3"),
        StepDown = event("step-down", &[Node, Term],
            "A leader or a prospective leader gives up and returns to the election.",
            "Zab.tla, Timeout"),
        Rollover = event("rollover", &[Node, Term],
            "The leader has used up the counter of its epoch.", "Leader.propose"),
        Snapshot = event("snapshot", &[Node, Term, Index],
            "A server saves its database and discards the log up to that index.", ""),
        Blocked = event("blocked", &[Node, Term],
            "A server stays out of the election, because its disk is too slow to store an epoch.",
            "QuorumPeer.setAcceptedEpoch"),
    }
}

checks! {
    pub enum Invariant {
        OneLeader = invariant("One leader per epoch", "Leadership"),
        Prefix = invariant("All servers deliver the same history", "Prefix consistency"),
        LocalOrder = invariant("Each leader's order is kept", "Local primary order"),
        GlobalOrder = invariant("Earlier epochs are delivered first", "Global primary order"),
        Integrity = invariant("New leaders deliver the past first", "Primary integrity"),
        Durability = invariant("Committed writes are on disk", "Durability"),
        Writes = invariant("Writes are linearizable", "Linearizable writes"),
        Linearizable = CheckInfo::linearizable("Clients see one copy"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Zab",
    version: 2,
    source: "Junqueira, Reed and Serafini, Zab: High-performance broadcast for primary-backup \
         systems, 2011; Apache ZooKeeper's source and its specification Zab.tla",
    epoch: "epoch",
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: &[
        Invariant::OneLeader.promised(&[], Asynchronous),
        Invariant::Prefix.promised(&[], Asynchronous),
        Invariant::LocalOrder.promised(&[], Asynchronous),
        Invariant::GlobalOrder.promised(&[], Asynchronous),
        Invariant::Integrity.promised(&[], Asynchronous),
        Invariant::Durability.promised(&[], Asynchronous),
        Invariant::Writes.promised(&[], Asynchronous),
        Invariant::Linearizable.promised(&[("reads", "sync")], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FaultModel {
        beyond: LOST_DISKS,
        live_while: "A majority with working disks stays up and connected, without losing \
                     messages, for longer than an election and recovery take. Every other server \
                     whose votes reach that majority, directly or through others, is connected to \
                     all of it.",
    },
    ..Declaration::minimal("zab", Kind::TABLE)
};
