//! What the protocol declares: parameters, states, events, checks and promises.

use super::message::Kind;
use super::{Rule, Rules};
use crate::kit::Field::{From, Index, Node, Term, To, Value};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

choices! {
    /// When a client is answered.
    pub enum Mode {
        /// All backups that count have the write on disk.
        Sync = "sync",
        /// As many backups as `acks` says have it on disk.
        SemiSync = "semi-sync",
        /// The primary has it on disk.
        Async = "async",
    }
}

const fn on_by_default(mut switch: Param) -> Param {
    switch.declared.default = (1, 1);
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
        /// No two servers, and no server twice, lead in one epoch.
        Epochs = invariant("One primary per epoch", "Unique epochs"),
        /// At most one server acts as the primary at any time.
        OnePrimary = invariant("One primary at a time", "Pb1"),
        /// Logs agree.
        LogMatching = invariant("Same index, same epoch: same log", "Log matching"),
        /// What was acknowledged is in every later primary's log.
        Survives = invariant("Acknowledged writes are not lost", "Acknowledged survives"),
        /// Acknowledged means on the disks that the mode asks for.
        Durability = invariant("Acknowledged writes are on disk", "Durability"),
        /// Epochs never go back.
        Monotonic = invariant("Epochs never decrease", "Monotonic state"),
        Linearizable = CheckInfo::linearizable("Clients see one copy"),
    }
}

/// Late or lost is what the failure detector takes for dead.
const TAKEN_FOR_DEAD: &str = "A slow or unreachable primary is declared dead, and a backup \
     takes over. No quorum is needed, so both can act as the primary (split brain).";

const EPOCHS: Given = &[("epochs", "on")];
const SYNC: Given = &[("mode", "sync")];
const SYNC_EPOCHS: Given = &[("mode", "sync"), ("epochs", "on")];
const WRITE_ALL: Given = &[("mode", "sync"), ("epochs", "on"), ("exclude", "off")];
const ASYNC: Given = &[("mode", "async")];

/// What holds when. Everything that is not here is a hope.
///
/// - Epochs are unique and on disk, so whatever happens no two servers lead in the same one, and
///   an entry is known by its index and epoch. That is all that epochs give: they make the old
///   primary's writes recognisable, they do not keep it from acknowledging some.
/// - In `sync` the primary waits for every backup that it does not take for dead. Where the
///   failure detector never errs (a synchronous system) nothing acknowledged is lost and clients
///   see one copy; without epochs only as long as nobody comes back.
/// - In `sync` with `exclude off` it waits for every backup, dead or not. Then whoever takes over
///   has everything, also in an asynchronous system; and one crash stops all writes. A quorum of
///   all, as it were.
/// - In `semi-sync` with K acks an acknowledged write survives in a synchronous system as long as
///   at most K servers, the primary included, are down before it has been copied again. That is
///   a count of failures and not of their kind, so it is not in this table.
/// - In `async` nothing that was acknowledged is safe from the first crash.
const PROMISES: &[Promise] = &[
    Invariant::Epochs.promised(EPOCHS, Asynchronous),
    Invariant::LogMatching.promised(EPOCHS, Asynchronous),
    Invariant::LogMatching.promised(&[], Synchronous).crash_stop(),
    Invariant::Monotonic.promised(&[], Asynchronous),
    Invariant::Assertions.promised(&[], Asynchronous),
    // One that restarts while another is already taking over may take over as well: the epochs
    // then decide, but for a moment there are two.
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
