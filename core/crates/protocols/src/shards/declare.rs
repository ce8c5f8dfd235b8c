//! What the protocol declares: parameters, states, events, commands, bugs and checks.

use super::layout::{KeySpace, Placement};
use super::message::Kind;
use crate::common::traffic::load::{Keys, Load, arrivals, keys, popularity, rate};
use crate::common::traffic::pool::{Work, queue, service_time, service_times, workers};
use crate::kit::Field::{From, Index, Node, Term, To};
use crate::kit::*;
use core::cell::OnceCell;

config! {
    /// The parameters and rules of a run.
    #[derive(Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        space: LazyKeySpace,
        pub(super) placement: Placement = choice("placement", Placement::TABLE,
            "How keys are assigned to nodes: a consistent hash ring, hash modulo N, ranges of keys, \
             Redis Cluster's hash slots, or jump hash."),
        pub(super) virtual_nodes: usize = count("virtual-nodes", 6, 1..=200,
            "How many positions each node has on the ring.").sampled_from(&[1, 3, 8]),
        replicas: usize = count("replicas", 1, 1..=5,
            "How many nodes on the ring store each key. The first serves it, and another takes over \
             if that one fails.")
            .sampled_from(&[1, 2, 3]),
        spares: u16 = count("spares", 0, 0..=11,
            "How many of the last nodes start outside the cluster, ready to join."),
        pub(super) keys: Keys = keys(1_000).about(
            "How many keys exist at the start. They are called user0, user1 and so on."); popularity(),
        pub(super) reads_newest: bool = choice("reads", &["all-keys", "newest-keys"],
            "Whether the load reads all keys, or only the newest tenth, as with keys that begin \
             with a timestamp.").live(),
        pub(super) scatter_percent: u64 = count("scatter-percent", 0, 0..=100,
            "The percentage of the load that consists of queries to every shard.").percent().live(),
        pub(super) load: Load = rate(0); arrivals(),
        pub(super) work: Work = workers(1); queue(50); service_time(ms(2)); service_times(),
        pub(super) batch: usize = count("batch", 100, 1..=10_000,
            "How many keys a source copies at a time.").live().sampled_from(&[1, 2, 10]),
        pub(super) batch_pause_us: u64 = duration(
            "batch-pause", 0, 0..=secs(60), Scale::Fixed,
            "How long a source waits between batches, which throttles a rebalance.").live(),
        pub(super) copy_us: u64 = duration(
            "copy-time", 20, 1..=secs(1), Scale::Fixed,
            "How long one of the source's workers needs for each key that it copies.").live(),
        pub(super) resend_us: u64 = duration(
            "resend", ms(400), ms(1)..=secs(60), Scale::MaxLatencies(5),
            "How long the manager and the servers wait for each other before they ask again. \
             With replicas, a server that stays silent for twice as long has failed."),
        pub(super) retries: RetryPolicy = client_timeout(secs(1)); client_tries(20),
    }
}

/// Hashing the keys takes a while, so a configuration does it only when they are needed.
#[derive(Debug, Default)]
pub struct LazyKeySpace(OnceCell<Rc<KeySpace>>);

impl Setting for LazyKeySpace {
    const PARAMETERS: usize = 0;
    fn read(_: &[(u64, u64)], _: &Setup) -> Self {
        LazyKeySpace::default()
    }
}

impl Config {
    pub(super) fn space(&self) -> &Rc<KeySpace> {
        self.space.0.get_or_init(|| Rc::new(KeySpace::new(self.placement, self.keys.count as u32)))
    }

    /// Only the ring places replicas.
    pub(super) fn replicas(&self) -> usize {
        if self.placement == Placement::Ring { self.replicas } else { 1 }
    }

    pub(super) fn spares(&self, servers: u16) -> u16 {
        self.spares.min(servers - 1)
    }
}

states! {
    pub enum State {
        Shard = state("shard", Family::Follows),
        Spare = state("spare", Family::Learns).labelled(),
        Importing = state("importing", Family::Seeks).labelled(),
        Migrating = state("migrating", Family::Seeks).labelled(),
        Manager = state("manager", Family::Store),
        Client = state("client", Family::Client),
        CatchingUp = state("catching up", Family::Seeks).labelled(),
    }
}

commands! {
    pub enum Admin {
        Join = command("join", &[], "Join the cluster",
            "The node asks the manager for a share of the keys."),
        Leave = command("leave", &[], "Leave the cluster",
            "The node asks the manager to move its keys to the others."),
    }
}

const SETSLOT: &str = "Redis, CLUSTER SETSLOT";

events! {
    pub enum Event {
        Rebalance = event("rebalance", &[Node, From, Index],
            "The manager starts a rebalance. The index is how many of the initial keys move.", ""),
        Importing = event("importing", &[Node, From],
            "A target gets ready to import keys.", SETSLOT),
        Migrating = event("migrating", &[Node], "A source starts to move its keys.", SETSLOT),
        Copy = event("copy", &[Node, To, Index], "A source sends a batch of keys.", SETSLOT),
        Delete = event("delete", &[Node, To, Index],
            "A source deletes the keys that it has handed over.", SETSLOT),
        CopyTimeout = event("copy-timeout", &[Node, To],
            "A target has not acknowledged a batch in time.", ""),
        Drained = event("drained", &[Node], "A source reports that its keys have moved.", ""),
        NewMap = event("new-map", &[Node, Term],
            "A source or a target gets the map in which the keys have their new owner.", SETSLOT),
        Balanced = event("balanced", &[Node, Term], "The rebalance is finished.", ""),
        Moved = event("moved", &[Node, To],
            "A server redirects an operation to the key's owner, and sends its map along.", SETSLOT),
        Ask = event("ask", &[Node, To],
            "A source does not have the key, and redirects this one operation to the target.", SETSLOT),
        TryAgain = event("try-again", &[Node],
            "A server refuses an operation because its key is being copied, or because the client \
             has a newer map.", ""),
        Suspect = event("suspect", &[Node, To],
            "The manager hears that a server does not answer, and probes it.", ""),
        Failover = event("failover", &[Node, To, Term],
            "The manager declares a server failed, and its other replicas go on without it.", ""),
        TakeOver = event("take-over", &[Node, From, Term],
            "A backup learns that it is now the primary of some keys.", ""),
        Rejoin = event("rejoin", &[Node, From, Term],
            "A failed server answers the manager again, and starts to catch up.", ""),
        CaughtUp = event("caught-up", &[Node, To, Term],
            "A replica has received all keys from one primary, and is in sync for them.", ""),
    }
}

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        TargetFirst = bug(
            "source-first",
            "Tell the target first",
            "The manager gives the new map to the source before the target, so each redirects \
             clients to the other.",
            SETSLOT,
        ),
        PartOnDisk = bug(
            "migration-in-memory",
            "Keep the migration state on disk",
            "A server that restarts forgets that it was migrating or importing, so the keys that \
             have already moved cannot be found.",
            "",
        ),
        RetryCopy = bug(
            "finish-despite-error",
            "Retry a copy that fails",
            "When a copy times out, the source reports that it has finished, and its remaining keys \
             are stranded.",
            "",
        ),
        DeleteAfterAck = bug(
            "delete-before-ack",
            "Delete after the acknowledgement",
            "The source deletes keys as it sends them, so they are gone if they never arrive.",
            "",
        ),
        CheckOwner = bug(
            "serve-when-moved",
            "Redirect clients with old maps",
            "A server trusts the client's map, and serves keys that it no longer owns.",
            "",
        ),
        HashNames = bug(
            "tokens-by-position",
            "Hash the nodes' names",
            "A node's place on the ring depends on its position in the list of members, so all \
             later nodes move when one leaves.",
            "",
        ),
        SkipSameMachine = bug(
            "same-machine-twice",
            "Skip machines that have a replica",
            "A key's replicas go to the next virtual nodes on the ring, even if those belong to \
             the same machine.",
            "Apache Cassandra, SimpleStrategy",
        ),
        ReplicateFirst = bug(
            "reply-before-replication",
            "Wait for the backups",
            "The primary replies before its backups have the write, so a failover can lose it.",
            "Redis Cluster replicates asynchronously",
        ),
        CatchUpFirst = bug(
            "promote-stale-replica",
            "Catch up before taking over",
            "A new or returning replica counts as in sync at once, so it can become primary \
             without the writes that it has missed.",
            "",
        ),
    }
}

checks! {
    pub enum Invariant {
        OneOwner = invariant("Only the owner serves a key", "Single ownership"),
        NotLost = invariant("No key goes missing", "Durability"),
        NotStranded = invariant("No key is stranded", "No stranded keys"),
        RedirectionsEnd = invariant("Redirections end", "No redirection loop"),
        Monotone = invariant("Keys move only if they must", "Monotonicity"),
        ReplicasApart = invariant("Replicas are on different machines", "Distinct replicas"),
        OneCopy = CheckInfo::linearizable("Clients see one copy"),
        InSync = invariant("In-sync replicas have every write", "Replica completeness"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Sharding",
    source: "Redis Cluster's live resharding, libketama, and Lamping and Veach's jump hash",
    version: 2,
    epoch: "epoch",
    nodes: (1, 12),
    services: &[NodeKind { prefix: 'm', name: "manager" }],
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: REGISTER_OPERATIONS,
    orders: live_commands!(Config, Admin::TABLE),
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    conditional: &[Invariant::Monotone.only_if("placement", &["ring", "ranges", "slots", "jump"])],
    faults: FaultModel {
        beyond: LOST_DISKS,
        live_while: "A key is available while its owner is up, and its next owner too while it \
                     moves. With replicas, one that is in sync is enough. A rebalance and a \
                     failover also need the manager.",
    },
    ..Declaration::minimal("shards", Kind::TABLE)
};
