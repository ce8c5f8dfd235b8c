//! Parameters, operations, events, checks and promises.

use super::data::{INITIAL, Version};
use super::message::Kind;
use super::rules::{Rule, Rules};
use crate::kit::Field::{From, Index, Node, To, Value};
use crate::kit::Synchrony::Asynchronous;
use crate::kit::*;

choices! {
    /// The method of concurrency control.
    pub enum Control {
        Locking = "locking",
        Optimistic = "optimistic",
        Timestamps = "timestamps",
        ReadUncommitted = "read-uncommitted",
        ReadCommitted = "read-committed",
        Snapshot = "snapshot",
        SerializableSnapshot = "serializable-snapshot",
    }
}

impl Control {
    /// Whether a transaction reads the database as it was at `begin`.
    pub fn reads_snapshot(self) -> bool {
        matches!(self, Control::Optimistic | Control::Snapshot | Control::SerializableSnapshot)
    }

    /// Optimistic transactions wait only for prepared ones, and under timestamp ordering they wait
    /// only for older ones. Neither kind of wait can form a cycle.
    pub fn can_deadlock(self) -> bool {
        !matches!(self, Control::Optimistic | Control::Timestamps)
    }
}

choices! {
    /// How deadlocks are handled.
    pub enum Strategy {
        Central = "central",
        Probes = "probes",
        Timeout = "timeout",
        WaitDie = "wait-die",
        WoundWait = "wound-wait",
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub struct Config {
        pub(super) rules: Rules,
        pub(super) control: Control = choice(
            "control", Control::TABLE, "The concurrency control, which decides the isolation level."),
        pub(super) strategy: Strategy = choice(
            "deadlock", Strategy::TABLE, "How deadlocks are detected or prevented."),
        pub(super) accounts: u8 = count(
            "accounts", 2, 0..=3, "How many of the rows x, y and z exist at the start, each with 100."),
        pub(super) doctors: u8 = count(
            "doctors", 0, 0..=3,
            "How many of the rows alice, bob and carol exist at the start, each with the value on."),
        pub(super) deadlock_timeout_us: u64 = duration(
            "deadlock-timeout", ms(200), ms(1)..=secs(60), Scale::MaxLatencies(6),
            "How long a statement waits before its shard looks for a deadlock, or aborts it under the timeout strategy."),
        pub(super) time_limit_us: u64 = duration(
            "time-limit", secs(5), ms(1)..=secs(3_600), Scale::MaxLatencies(100),
            "How long a transaction may run before the coordinator aborts it."),
        pub(super) back_off_us: (u64, u64) = duration_range(
            "back-off", ms(20)..=ms(200), ms(1)..=secs(60), Scale::TimeoutRange,
            "How long a client waits before it retries an aborted transaction."),
        pub(super) server_timeout_us: u64 = duration(
            "server-timeout", ms(500), ms(1)..=secs(60), Scale::ClientTimeouts(1),
            "How often a server repeats an unanswered message or asks about an idle transaction."),
        pub(super) client_timeout_us: u64 = client_timeout(ms(500)),
        pub(super) client_tries: u32 = client_tries(20),
    }
}

impl Config {
    /// The rows that exist at the start, ordered by key.
    pub(super) fn initial_rows(&self) -> Vec<Version> {
        let doctors = ["alice", "bob", "carol"].map(|key| (key, "on"));
        let accounts = ["x", "y", "z"].map(|key| (key, "100"));
        let rows = doctors.iter().take(self.doctors.into());
        let rows = rows.chain(accounts.iter().take(self.accounts.into()));
        let version = |&(key, value): &(&str, &str)| Version {
            key: key.into(),
            value: value.into(),
            writer: INITIAL,
            commit: 0,
        };
        rows.map(version).collect()
    }
}

states! {
    pub enum State {
        Shard = state("shard", Family::Store),
        Client = state("client", Family::Client),
    }
}

operations! {
    pub enum Op {
        Transfer = operation("transfer", &[Argument::Key, Argument::Key, Argument::Value],
            "Moves an amount, by default 10, between two rows in a transaction that retries."),
        Audit = operation("audit", &[], "Adds up all rows in a transaction that retries."),
        Begin = operation("begin", &[],
            "Starts a transaction that lasts until commit or abort, and is not retried."),
        Read = operation("read", &[Argument::Key], "Reads a row."),
        Scan = operation("scan", &[Argument::Value],
            "Reads all rows whose keys start with a prefix, or all rows if it is left out."),
        Write = operation("write", &[Argument::Key, Argument::Value], "Updates or inserts a row."),
        Commit = operation("commit", &[], "Commits the open transaction."),
        Abort = operation("abort", &[], "Rolls the open transaction back, even if it is blocked."),
        Delete = operation("delete", &[Argument::Key], "Deletes a row, if it exists."),
        DeleteWhere = operation("delete-where", &[Argument::Key],
            "Deletes every row that has this value."),
        UpdateWhere = operation("update-where", &[Argument::Key, Argument::Value],
            "Gives the second value to every row that has the first."),
        AddAll = operation("add-all", &[Argument::Value],
            "Adds an amount, by default 10, to every row."),
    }
}

// The value of an event is the number of its transaction, and the index that of the winner.
events! {
    pub enum Event {
        Begin = event("begin", &[Node, Value], "A client's transaction begins.", ""),
        Block = event("block", &[Node, From, Value],
            "A statement has to wait for another transaction.", ""),
        Reject = event("reject", &[Node, To, Value],
            "Concurrency control aborts a transaction because of a conflict.", ""),
        Prepare = event("prepare", &[Node, Value],
            "A shard votes yes, and can no longer abort the transaction by itself.", ""),
        Commit = event("commit", &[Node, To, Value],
            "The decision to commit is on the coordinator's disk.", ""),
        Abort = event("abort", &[Node, Value],
            "A client learns that its transaction is aborted.", ""),
        Retry = event("retry", &[Node, Value], "A client runs an aborted transaction again.", ""),
        Expire = event("expire", &[Node, To, Value],
            "The coordinator aborts a transaction that has reached the time limit.", ""),
        Recover = event("recover", &[Node, Value],
            "A restarted shard finds a prepared transaction in its log and restores its locks.", ""),
        Collect = event("collect", &[Node, Value],
            "A commit lets a shard discard old versions.", ""),
        Probe = event("probe", &[Node, Value],
            "A shard sends a probe along an edge of the wait-for graph.", ""),
        Suspect = event("suspect", &[Node, Value],
            "A cycle is found in edges that may be out of date.", ""),
        Dismiss = event("dismiss", &[Node, Value],
            "An edge of a suspected cycle no longer exists, so nothing is aborted.", ""),
        Victim = event("victim", &[Node, To, Value, Index],
            "A transaction is aborted to break a deadlock.", ""),
        LockTimeout = event("lock-timeout", &[Node, To, Value],
            "A transaction is aborted because it has waited too long.", ""),
        Die = event("die", &[Node, To, Value, Index],
            "A transaction aborts instead of waiting for an older one.", ""),
        Wound = event("wound", &[Node, To, Value, Index],
            "A transaction is aborted because an older one needs its lock.", ""),
    }
}

checks! {
    pub enum Invariant {
        DirtyRead = invariant("No dirty reads", "No G0 or G1"),
        LostUpdate = invariant("No lost updates", "No P4"),
        ReadSkew = invariant("No read skew", "No G-single or PMP"),
        WriteSkew = invariant("No write skew", "No G2"),
        Total = invariant("Transfers keep the total", "Conservation"),
        Atomicity = invariant("Transactions are all or nothing", "Atomicity"),
        Durability = invariant("Reads see earlier commits", "Durability"),
        Versions = invariant("Snapshots keep their versions", "Safe garbage collection"),
        RealDeadlock = invariant("Only real deadlocks are broken", "No phantom deadlock"),
        OneVictim = invariant("One victim per cycle", "Single victim"),
        DeadlockEnds = invariant("No deadlock lasts", "Deadlock resolution"),
        NoStarvation = invariant("The older transaction wins", "No starvation"),
    }
}

const LOCKING: Given = &[("control", "locking")];
const OPTIMISTIC: Given = &[("control", "optimistic")];
const TIMESTAMPS: Given = &[("control", "timestamps")];
const READ_COMMITTED: Given = &[("control", "read-committed")];
const SNAPSHOT: Given = &[("control", "snapshot")];
const SSI: Given = &[("control", "serializable-snapshot")];

/// Lists each check with the settings under which it holds, whatever the timing.
macro_rules! promises {
    ($($check:ident: $($given:expr),+;)*) => {
        &[$($(Invariant::$check.promised($given, Asynchronous),)+)*]
    };
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Transactions",
    source: "Kleppmann, Hermitage: Testing transaction isolation levels; PostgreSQL, README-SSI",
    epoch: "transaction",
    nodes: (1, 9),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    conditional: &[
        Invariant::RealDeadlock.only_if("deadlock", &["central", "probes"]),
        Invariant::OneVictim.only_if("deadlock", &["central", "probes"]),
        Invariant::NoStarvation
            .only_if("deadlock", &["central", "probes", "wait-die", "wound-wait"]),
    ],
    // `DeadlockEnds` is not promised, because any fault between the shards can delay detection.
    promises: promises! {
        DirtyRead: LOCKING, OPTIMISTIC, TIMESTAMPS, SSI, SNAPSHOT, READ_COMMITTED;
        LostUpdate: LOCKING, OPTIMISTIC, TIMESTAMPS, SSI, SNAPSHOT;
        ReadSkew: LOCKING, OPTIMISTIC, TIMESTAMPS, SSI, SNAPSHOT;
        Total: LOCKING, OPTIMISTIC, TIMESTAMPS, SSI, SNAPSHOT;
        WriteSkew: LOCKING, OPTIMISTIC, TIMESTAMPS, SSI;
        Atomicity: &[];
        Durability: &[];
        Versions: &[];
        RealDeadlock: &[];
        OneVictim: &[];
        NoStarvation: &[];
        Assertions: &[];
    },
    faults: FaultModel {
        beyond: LOST_DISKS,
        live_while: "The coordinator and the shards that a transaction uses are up and connected.",
    },
    ..Declaration::minimal("transactions", Kind::TABLE)
};
