//! What the protocol declares: parameters, states, events, checks and promises.

use super::message::Kind;
use super::{Rule, Rules};
use crate::kit::Field::{From, Index, Node, Term, To, Value};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

choices! {
    /// Which servers must have a write before the client is answered.
    pub enum Mode {
        /// Every backup that has not been excluded has the write on disk.
        Sync = "sync",
        /// As many backups as `acks` says have it on disk.
        SemiSync = "semi-sync",
        /// The primary has it on disk.
        Async = "async",
    }
}

const fn on_by_default(mut switch: Parameter) -> Parameter {
    switch.default = (1, 1);
    switch
}

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub rules: Rules,
        pub heartbeat_us: u64 = duration(
            "heartbeat", ms(75), ms(1)..=secs(10), Scale::Heartbeat,
            "The time between a primary's heartbeats."),
        pub patience_us: (u64, u64) = duration_range(
            "election-timeout", ms(200)..=ms(300), ms(2)..=secs(60), Scale::TimeoutRange,
            "How long a backup waits for a silent primary. Each timeout is random. A primary \
             waits for a silent backup until the upper end of the range."),
        pub patience: RetryPolicy = client_timeout(ms(250)); client_tries(20),
        pub answers_us: u64 = duration(
            "answer-timeout", ms(100), ms(1)..=secs(60), Scale::RoundTrip,
            "How long a server waits for replies when it polls the others during a failover."),
        pub mode: Mode = choice(
            "mode", Mode::TABLE,
            "Which backups must have a write on disk before the client is answered: all of \
             them, as many as acks says, or none."),
        pub acks: u16 = count(
            "acks", 1, 1..=100, "How many backups must have a write in semi-sync mode."),
        pub epochs: bool = on_by_default(switch(
            "epochs", "Whether each primary has its own epoch, which fences off older primaries.")),
        pub exclude: bool = on_by_default(switch(
            "exclude", "Whether the primary continues without backups that it believes are dead.")),
        pub first_servers: FirstServers,
    }
}

states! {
    pub enum State {
        Backup = state("backup", Family::Follows),
        Asking = state("asking", Family::Seeks).labelled(),
        Primary = state("primary", Family::Leads).labelled(),
        Client = state("client", Family::Client),
        Behind = state("behind", Family::Learns).labelled(),
    }
}

events! {
    pub enum Event {
        Election = event("election", &[Node, Term, Index],
            "A backup times out and polls the others for the length of their logs.", ""),
        Leader = event("leader", &[Node, Term, Index],
            "A server takes over because its log is the most recent that it knows of.", ""),
        StepDown = event("step-down", &[Node, Term],
            "A primary steps down because it has seen a higher epoch.", ""),
        Append = event("append", &[Node, Term, Index],
            "A primary adds a client's command to its log.", ""),
        Truncate = event("truncate", &[Node, Term, Index],
            "A backup truncates entries that conflict with the primary's log.", ""),
        Commit = event("commit", &[Node, Term, Index],
            "A primary acknowledges all entries up to this index.", ""),
        Refuse = event("refuse", &[Node, From, Term, Index],
            "A backup rejects new entries because the preceding entry does not match.", ""),
        Fence = event("fence", &[Node, From, Term, Value],
            "A server rejects a message from the primary of an older epoch.", ""),
        Exclude = event("exclude", &[Node, To, Term, Index],
            "A primary assumes that a silent backup is dead, and continues without it.", ""),
        Admit = event("admit", &[Node, To, Term, Index], "A primary includes a backup again.", ""),
    }
}

checks! {
    pub enum Invariant {
        /// Each epoch has at most one primary, which takes over only once.
        Epochs = invariant("One primary per epoch", "Unique epochs"),
        /// At most one server acts as the primary at any time.
        OnePrimary = invariant("One primary at a time", "Pb1"),
        /// Two logs with an entry of the same index and epoch are identical up to that entry.
        LogMatching = invariant("Same index, same epoch: same log", "Log matching"),
        /// Every acknowledged entry is in the log of every later primary.
        Survives = invariant("Acknowledged writes are not lost", "Acknowledged survives"),
        /// An acknowledged entry is on the disks that the mode requires.
        Durability = invariant("Acknowledged writes are on disk", "Durability"),
        /// A server's epoch never decreases.
        Monotonic = invariant("Epochs never decrease", "Monotonic state"),
        Linearizable = CheckInfo::linearizable("Clients see one copy"),
    }
}

/// The failure detector cannot tell late or lost messages from a crash.
const TAKEN_FOR_DEAD: &str = "A slow or unreachable primary is declared dead, and a backup \
     takes over. No quorum is needed, so both can act as the primary (split brain).";

const EPOCHS: Given = &[("epochs", "on")];
const SYNC: Given = &[("mode", "sync")];
const SYNC_EPOCHS: Given = &[("mode", "sync"), ("epochs", "on")];
const WRITE_ALL: Given = &[("mode", "sync"), ("epochs", "on"), ("exclude", "off")];
const ASYNC: Given = &[("mode", "async")];

/// The guarantees for each mode and timing model. Nothing else is guaranteed.
///
/// - Epochs are unique and kept on disk, so no two primaries share one, and an index and an epoch
///   identify an entry. Epochs make an old primary's writes recognisable, but do not stop it from
///   acknowledging them.
/// - In `sync`, the primary waits for every backup that it believes is alive. With a perfect
///   failure detector (a synchronous system), no acknowledged write is lost and the history is
///   linearizable. Without epochs, that holds only if no server restarts.
/// - In `sync` with `exclude off`, it waits for every backup, dead or alive. Any new primary then
///   has every acknowledged write, even in an asynchronous system, but one crash blocks all writes.
/// - In `semi-sync` with K acks, an acknowledged write survives in a synchronous system if at most
///   K servers, including the primary, fail before it is copied again. This table cannot express a
///   limit on the number of failures, so it omits that guarantee.
/// - In `async`, a single crash can lose acknowledged writes.
const PROMISES: &[Promise] = &[
    Invariant::Epochs.promised(EPOCHS, Asynchronous),
    Invariant::LogMatching.promised(EPOCHS, Asynchronous),
    Invariant::LogMatching.promised(&[], Synchronous).crash_stop(),
    Invariant::Monotonic.promised(&[], Asynchronous),
    Invariant::Assertions.promised(&[], Asynchronous),
    // A server that restarts during a failover may also take over. Epochs resolve the conflict, but
    // for a moment there are two primaries.
    Invariant::OnePrimary.promised(&[], Synchronous).crash_stop(),
    Invariant::Survives.promised(SYNC, Synchronous).crash_stop(),
    Invariant::Survives.promised(SYNC_EPOCHS, Synchronous),
    Invariant::Survives.promised(WRITE_ALL, Asynchronous),
    Invariant::Durability.promised(SYNC, Synchronous).crash_stop(),
    Invariant::Durability.promised(SYNC_EPOCHS, Synchronous),
    Invariant::Durability.promised(WRITE_ALL, Asynchronous),
    Invariant::Durability.promised(ASYNC, Asynchronous),
    Invariant::Linearizable.promised(SYNC, Synchronous).crash_stop(),
    Invariant::Linearizable.promised(SYNC_EPOCHS, Synchronous),
    Invariant::Linearizable.promised(WRITE_ALL, Asynchronous),
];

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Primary-backup",
    source: "Budhiraja, Marzullo, Schneider and Toueg, The Primary-Backup Approach, 1993; \
         Kleppmann, Designing Data-Intensive Applications, 2017, chapter 5",
    epoch: "epoch",
    counted: EPOCHS,
    rack: "Logs",
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    conditional: &[Invariant::Epochs.only_if("epochs", &["on"])],
    promises: PROMISES,
    starting_log: true,
    faults: FaultModel {
        beyond: &[
            untolerated("wipe", "A server that has lost acknowledged writes may take over."),
            untolerated("disk lies", "An acknowledged write must really be on disk."),
            untolerated("disk slow", TAKEN_FOR_DEAD),
            untolerated("pause", TAKEN_FOR_DEAD),
            untolerated("suspend", TAKEN_FOR_DEAD),
            untolerated("slow", TAKEN_FOR_DEAD),
            untolerated("drift", TAKEN_FOR_DEAD),
            untolerated("partition", TAKEN_FOR_DEAD),
            untolerated("cut", TAKEN_FOR_DEAD),
            untolerated("clog", TAKEN_FOR_DEAD),
            untolerated("latency", TAKEN_FOR_DEAD),
            untolerated("loss", TAKEN_FOR_DEAD),
            untolerated("reorder", TAKEN_FOR_DEAD),
            untolerated("bandwidth", TAKEN_FOR_DEAD),
            untolerated("drop", TAKEN_FOR_DEAD),
            untolerated("hold", TAKEN_FOR_DEAD),
            untolerated("delay", TAKEN_FOR_DEAD),
        ],
        live_while: "An in-sync server is up and reachable, or all servers are. With exclude off, \
             all servers must be up and connected, and without epochs there must have been no \
             split brain.",
    },
    ..Declaration::minimal("primary-backup", Kind::TABLE)
};
