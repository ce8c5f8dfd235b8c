//! The [`Vocabulary`] of a bare declaration. The released functions are given only declarations, so
//! they know the other names that the built-in protocols had in 0.2.0, and find a count's unit in
//! its description. These tables are frozen: a protocol declares its names in its own folder.

use crate::declare::{Declaration, Mode, Names, Parameter, Suffix, Unit, Vocabulary};

#[rustfmt::skip]
const ALIASES: &[(&str, &[&str])] = &[
    ("abd", &["abd-register", "attiya-bar-noy-dolev", "atomic-register"]),
    ("access", &["access-control", "rbac", "jwt", "access-tokens", "authorization"]),
    ("balancer", &["load-balancer", "load-balancing"]),
    ("breaker", &["circuit-breaker", "circuit-breakers"]),
    ("broadcast", &["reliable-broadcast", "multicast"]),
    ("bully", &["bully-election", "bully-algorithm"]),
    ("byzantine-generals", &["byzantine"]),
    ("cache", &["caches", "caching", "look-aside-cache", "cache-aside"]),
    ("causal-store", &["causal-consistency", "cops", "causalstore"]),
    ("cdn", &["content-delivery", "content-delivery-network", "edge-cache", "http-cache", "dns"]),
    ("chord", &["dht", "distributed-hash-table"]),
    ("clocks", &["logical-clocks", "logical-clock", "lamport-clocks", "lamport-clock", "lamport-timestamps"]),
    ("commit", &["2pc", "two-phase-commit", "2-phase-commit", "atomic-commit"]),
    ("commit-wait", &["truetime", "commitwait"]),
    ("crdt", &["crdts"]),
    ("detector", &["failure-detector", "failure-detectors", "failure-detection", "heartbeat", "heartbeats"]),
    ("dynamo", &["leaderless-replication", "quorum-replication"]),
    ("gossip", &["epidemic", "gossip-protocol"]),
    ("handshake", &["secure-channels", "key-exchange", "diffie-hellman"]),
    ("hdfs", &["distributed-file-system", "hadoop-distributed-file-system", "dfs"]),
    ("kafka", &["apache-kafka"]),
    ("limiter", &["rate-limiter", "rate-limiting", "rate-limit", "rate-limits", "token-bucket"]),
    ("lock", &["lock-service", "distributed-lock", "locks", "lease", "leases", "fencing", "fencing-tokens"]),
    ("lww", &["last-write-wins", "last-writer-wins"]),
    ("multipaxos", &["multi-paxos"]),
    ("mutex", &["mutual-exclusion", "lamport-mutex"]),
    ("nakamoto", &["nakamoto-consensus", "bitcoin", "proof-of-work", "blockchain"]),
    ("ntp", &["clock-synchronization", "clock-synchronisation", "clock-sync", "network-time"]),
    ("orchestrator", &["orchestration", "container-orchestration", "cluster-scheduler", "reconciliation"]),
    ("paxos", &["single-decree-paxos", "basic-paxos", "synod"]),
    ("pbft", &["practical-byzantine-fault-tolerance"]),
    ("primary-backup", &["primary-replica", "leader-follower", "backup"]),
    ("queue", &["queues", "message-queue", "work-queue", "publish-subscribe", "publish/subscribe", "pub-sub", "pub/sub", "pubsub"]),
    ("registry", &["zookeeper", "service-registry", "service-discovery"]),
    ("replicas", &["session-guarantees", "replica-set"]),
    ("retries", &["retry", "backoff"]),
    ("ring", &["ring-election", "chang-roberts"]),
    ("rpc", &["remote-procedure-call"]),
    ("saga", &["sagas"]),
    ("shards", &["sharding", "partitioning", "consistent-hashing", "rebalancing"]),
    ("shop", &["microservices"]),
    ("snapshot", &["snapshots", "distributed-snapshot", "chandy-lamport"]),
    ("streams", &["stream-processing", "event-time", "watermarks", "windowing", "dataflow"]),
    ("swarm", &["bittorrent", "torrent", "p2p", "peer-to-peer", "file-sharing"]),
    ("transactions", &["transaction", "isolation", "isolation-levels", "concurrency-control", "2pl", "two-phase-locking"]),
    ("two-generals", &["two-generals-problem"]),
    ("wal", &["write-ahead-log", "write-ahead-logging"]),
    ("zab", &["zookeeper-atomic-broadcast"]),
];

/// The modes of one protocol are adjacent.
#[rustfmt::skip]
const MODES: &[Mode] = &[
    Mode::new("broadcast", "order", "fifo", &["fifo-broadcast"]),
    Mode::new("broadcast", "order", "causal", &["causal-broadcast"]),
    Mode::new("broadcast", "order", "total", &["total-order-broadcast", "atomic-broadcast"]),
    Mode::new("clocks", "clock", "vector", &["vector-clocks", "vector-clock"]),
    Mode::new("clocks", "clock", "hlc", &["hybrid-logical-clocks", "hlc"]),
    Mode::new("commit", "variant", "three-phase", &["three-phase-commit", "3pc", "3-phase-commit"]),
    Mode::new("detector", "detector", "phi", &["phi-accrual"]),
    Mode::new("handshake", "handshake", "needham-schroeder", &["needham-schroeder"]),
    Mode::new("mutex", "algorithm", "ricart-agrawala", &["ricart-agrawala"]),
    Mode::new("outbox", "publish", "outbox", &["transactional-outbox"]),
    Mode::new("outbox", "publish", "change-capture", &["change-data-capture", "cdc"]),
    Mode::new("outbox", "publish", "event-store", &["event-sourcing"]),
    Mode::new("shards", "placement", "ranges", &["range-sharding"]),
    Mode::new("shards", "placement", "slots", &["hash-slots"]),
    Mode::new("shop", "picture", "traces", &["tracing", "distributed-tracing"]),
    Mode::new("transactions", "control", "optimistic", &["optimistic-concurrency-control", "occ"]),
    Mode::new("transactions", "control", "read-committed", &["read-committed"]),
    Mode::new("transactions", "control", "snapshot", &["snapshot-isolation", "mvcc"]),
    Mode::new("transactions", "control", "serializable-snapshot", &["serializable-snapshot-isolation", "ssi"]),
];

fn names_of(protocol: &str) -> Names {
    let aliases = ALIASES.iter().find(|(name, _)| *name == protocol);
    let mut modes = MODES.chunk_by(|a, b| a.protocol == b.protocol);
    Names::aliases(aliases.map_or(&[], |(_, aliases)| aliases))
        .modes(modes.find(|modes| modes[0].protocol == protocol).unwrap_or_default())
}

/// The first sentence of the description decides, as it does for a reader.
fn described_suffix(parameter: &Parameter) -> Option<Suffix> {
    let sentence = parameter.about.split(". ").next().unwrap_or_default();
    if parameter.unit != Unit::Count {
        None
    } else if sentence.contains("parts per million") {
        Some(Suffix::PartsPerMillion)
    } else if sentence.contains("per second") {
        Some(Suffix::PerSecond)
    } else {
        (sentence.contains("percent") || parameter.name.contains("percent"))
            .then_some(Suffix::Percent)
    }
}

impl<'a> From<&'a Declaration> for Vocabulary<'a> {
    fn from(declaration: &'a Declaration) -> Self {
        Vocabulary::new(declaration, names_of(declaration.name), described_suffix)
    }
}

impl Mode {
    /// The built-in protocols' mode of this name, such as `3pc`.
    pub fn named(name: &str) -> Option<Mode> {
        Names::NONE.modes(MODES).mode(name)
    }
}

/// The canonical name of the built-in protocol with this alias: `commit` for `2pc`. The name of
/// a [`Mode`] is not an alias.
pub fn protocol_of_alias(alias: &str) -> Option<&'static str> {
    ALIASES.iter().find(|(_, aliases)| aliases.contains(&alias)).map(|(name, _)| *name)
}

/// Every other name that a `protocol` line accepts for this built-in protocol, including those of
/// its modes.
pub fn other_names(protocol: &str) -> impl Iterator<Item = &'static str> {
    names_of(protocol).all()
}
