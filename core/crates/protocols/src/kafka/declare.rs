//! What the protocol declares: parameters, states, events, checks and promises.

use super::cluster::{self, Assignor, BATCHES_REMEMBERED, PARTITIONS_MAX, TOPICS_MAX};
use super::message::Kind;
use super::{Config, Rule, Rules};
use crate::kit::Field::{Index, Node, Term, To, Value};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

config! {
    struct Parameters {
        heartbeat_us: u64 = duration(
            "heartbeat", ms(75), ms(1)..=secs(10), Scale::Heartbeat,
            "The time between a broker's heartbeats, and how long a fetch waits for records."),
        session_us: u64 = duration(
            "session-timeout", ms(250), ms(2)..=secs(60), Scale::MaxTimeouts(1),
            "How long a broker may be silent before the controller considers it dead."),
        retry: RetryPolicy = client_timeout(ms(250)); client_tries(20),
        lag_us: u64 = duration(
            "replica-lag", ms(300), ms(2)..=secs(60), Scale::MaxTimeouts(2),
            "How long a follower may lag before it is no longer in sync."),
        checkpoint_us: u64 = duration(
            "checkpoint", ms(500), ms(1)..=secs(60), Scale::MaxTimeouts(1),
            "The time between checkpoints of the high-water mark."),
        acks_leader: bool = choice(
            "acks", &["all", "leader"],
            "Which brokers must have a record before it is acknowledged: all in-sync \
             replicas, or only the leader."),
        min_insync: u32 = count(
            "min-insync", 1, 1..=30,
            "With acks all, how many replicas must be in sync for the leader to accept or \
             acknowledge a record."),
        unclean: bool = switch(
            "unclean",
            "Whether an out-of-sync replica may become the leader when no in-sync replica is up."),
        flush_async: bool = choice(
            "flush", &["sync", "async"],
            "Whether a record counts as stored once it is on disk or, as in Kafka, once it is \
             in memory."),
        topics: u8 = count(
            "topics", 1, 1..=TOPICS_MAX as u64, "How many topics there are, named t0, t1 and so on."),
        partitions: u8 = count(
            "partitions", 1, 1..=PARTITIONS_MAX as u64,
            "How many partitions each topic has. Each is a replicated log with its own leader.")
            .sampled_from(&[1, 1, 1, 2, 3, 3]),
        is_resizable: bool = switch(
            "resizable",
            "Whether an operator may add partitions, which moves keys and can break their order."),
        in_flight: usize = count(
            "in-flight", BATCHES_REMEMBERED as u64, 1..=BATCHES_REMEMBERED as u64,
            "How many unacknowledged batches a producer may have for each partition.")
            .sampled_from(&[1, 2, 5, 5]),
        consumers: u8 = count(
            "consumers", 0, 0..=8, "How many consumers the group has, named k1, k2 and so on."),
        assignor: Assignor = choice(
            "assignor", Assignor::TABLE, "How the partitions are divided among the consumers."),
        work_us: u64 = duration(
            "work", ms(50), ms(1)..=secs(60), Scale::MaxLatencies(1),
            "How long a consumer takes to process one record."),
        consumer_timeout_us: u64 = duration(
            "consumer-timeout", ms(400), ms(2)..=secs(60), Scale::MaxTimeouts(1),
            "How long a consumer may be silent before the coordinator evicts it."),
        rebalance_timeout_us: u64 = duration(
            "rebalance-timeout", secs(1), ms(2)..=secs(60), Scale::MaxTimeouts(2),
            "Kafka's max.poll.interval.ms: a consumer that works for longer on one poll's records \
             leaves the group, and a rebalance waits this long for a consumer to join again."),
    }
}

impl Settings for cluster::Config {
    fn new(setup: &Setup) -> cluster::Config {
        let set = Parameters::new(setup);
        let replication = Config {
            rules: Rules::without(setup.rules_off),
            heartbeat_us: set.heartbeat_us,
            session_us: set.session_us,
            lag_us: set.lag_us,
            checkpoint_us: set.checkpoint_us,
            acks_all: !set.acks_leader,
            min_insync: set.min_insync,
            unclean: set.unclean,
            flush: !set.flush_async,
            patience: set.retry,
            first_servers: setup.first_servers.clone(),
        };
        cluster::Config {
            replication: Rc::new(replication),
            topics: set.topics,
            partitions: set.partitions,
            is_resizable: set.is_resizable,
            in_flight: set.in_flight,
            has_group: set.consumers > 0,
            assignor: set.assignor,
            work_us: set.work_us,
            consumer_timeout_us: set.consumer_timeout_us,
            rebalance_timeout_us: set.rebalance_timeout_us,
        }
    }
}

states! {
    pub enum State {
        Controller = state("controller", Family::Store).labelled(),
        Following = state("following", Family::Follows),
        Truncating = state("truncating", Family::Seeks).labelled(),
        Leader = state("leader", Family::Leads).labelled(),
        Waiting = state("waiting", Family::Learns).labelled(),
        Client = state("client", Family::Client),
        Idle = state("idle", Family::Learns).labelled(),
        Joining = state("joining", Family::Seeks).labelled(),
        Consuming = state("consuming", Family::Follows),
        Stalled = state("stalled", Family::Learns).labelled(),
    }
}

operations! {
    pub enum Op {
        Put = KEY_VALUE_OPERATIONS[0],
        Get = KEY_VALUE_OPERATIONS[1],
        Cas = KEY_VALUE_OPERATIONS[2],
        Append = KEY_VALUE_OPERATIONS[3],
        Send = operation("send", &[Argument::Key, Argument::Value],
            "Sends a record with a key and a value to the first topic."),
        SendTo = operation("send-to", &[Argument::Key, Argument::Key, Argument::Value],
            "Sends a record to the topic that is named first, such as t1."),
    }
}

commands! {
    pub enum Admin {
        AddPartition = command("add-partition", &[], "Add a partition",
            "Tells the controller to add a partition to each topic, if they are resizable."),
        Join = command("join", &[], "Join the group", "Tells a consumer to join the group."),
        Leave = command("leave", &[], "Leave the group",
            "Tells a consumer to finish and commit its work, and then to leave the group."),
    }
}

events! {
    pub enum Event {
        Leader = event("leader", &[Node, Term, Index],
            "A broker learns that the controller has made it the leader.", ""),
        StepDown = event("step-down", &[Node, Term],
            "A leader learns that its leader epoch is over.", ""),
        Append = event("append", &[Node, Term, Index],
            "A leader appends a producer's record to its log.", ""),
        Truncate = event("truncate", &[Node, Term, Index],
            "A follower truncates its log.", "KIP-101, KIP-279"),
        Commit = event("commit", &[Node, Term, Index],
            "All in-sync replicas have a record, so the high-water mark moves.", ""),
        Isr = event("isr", &[Node, Term, Value], "The in-sync replicas have changed.", "KIP-497"),
        Gone = event("gone", &[Node, To, Term],
            "The controller considers a silent broker dead.", ""),
        Unclean = event("unclean", &[Node, To, Term],
            "The controller elects a replica that was not in sync.", ""),
        Create = event("create", &[Node], "The controller creates one of several logs.", ""),
        Resend = event("resend", &[Node],
            "A producer retries the batches that have not been acknowledged.", ""),
        Deduplicate = event("deduplicate", &[Node, To, Index],
            "A leader recognises a batch that it has already appended.", "KIP-98"),
        OutOfOrder = event("out-of-order", &[Node, To, Index],
            "A leader rejects a batch that does not have the next sequence number.", "KIP-98"),
        Rebalance = event("rebalance", &[Node, Value],
            "The coordinator starts a rebalance, in which every consumer must join again.", ""),
        Generation = event("generation", &[Node, Value],
            "Every member has joined, so the group's next generation forms.", ""),
        Assign = event("assign", &[Node, Value], "A consumer receives its partitions.", ""),
        Process = event("process", &[Node, Value, Index],
            "A consumer finishes processing the record at an offset.", ""),
        CommitOffset = event("commit-offset", &[Node, To, Value, Index],
            "The coordinator appends a consumer's offset to its log.", ""),
        Evict = event("evict", &[Node, To, Value],
            "The coordinator removes a consumer that has timed out.", ""),
        Fence = event("fence", &[Node, To, Value, Index],
            "The coordinator rejects a commit from outside the current generation.", ""),
    }
}

checks! {
    pub enum Invariant {
        /// No epoch has two leaders.
        Epochs = invariant("One leader per epoch", "Unique epochs"),
        /// Two logs with a record of the same index and epoch are identical up to that record.
        LogMatching = invariant("Same index, same epoch: same log", "Log matching"),
        /// Replicas agree below the high-water mark.
        Consistency = invariant("Replicas agree on committed records", "Replica consistency"),
        /// Every acknowledged record is in the log of every later leader.
        Survives = invariant("Acknowledged writes are not lost", "Acknowledged survives"),
        /// Every committed record is on the disks of the in-sync replicas.
        Durability = invariant("In-sync replicas have every commit", "Durability"),
        /// The high-water mark of a broker never goes back.
        Monotonic = invariant("The high-water mark never decreases", "Monotonic state"),
        Linearizable = CheckInfo::linearizable("Clients see one copy"),
        /// A key's records are stored in the order in which their producer sent them, and are
        /// first processed in the order in which they were committed.
        KeyOrder = invariant("Records with one key stay in order", "Order per key"),
        /// A batch is committed at most once, however often it is sent.
        NoDuplicates = invariant("No send is stored twice", "Idempotent producer"),
        /// No two consumers are given the same partition in the same generation.
        OneOwner = invariant("One owner per partition and generation", "Exclusive assignment"),
        /// No consumer gets past a record that nobody has processed.
        NoSkips = invariant("No record is skipped", "At-least-once processing"),
        /// The group's offset in a partition only moves forward.
        OffsetsAdvance = invariant("Committed offsets never go back", "Monotonic offsets"),
        /// A coordinator does not wait for joins far beyond the rebalance timeout.
        RebalanceEnds = invariant("No rebalance gets stuck", "Bounded rebalance"),
    }
}

const CLEAN: Given = &[("unclean", "off"), ("flush", "sync")];
const ALL: Given = &[("acks", "all"), ("unclean", "off"), ("flush", "sync")];
const CLEAN_FIXED_SIZE: Given = &[("unclean", "off"), ("flush", "sync"), ("resizable", "off")];
const ALL_FIXED_SIZE: Given =
    &[("acks", "all"), ("unclean", "off"), ("flush", "sync"), ("resizable", "off")];

/// The guarantees for each configuration. Only linearizability depends on timing, because there is
/// a single controller that never loses its state. A broker that is wrongly declared dead is fenced
/// by its epoch, since the high-water mark needs all in-sync replicas that the controller knows of.
///
/// - After an unclean election, replicas truncate records that the deposed leader may still count
///   on when it resumes. Its high-water mark then says nothing about their disks.
/// - With `acks all`, clean elections and `flush sync`, acknowledged records are never lost. With
///   `flush async`, as Kafka normally runs, that holds only while the machines keep power.
/// - Reads are linearizable only in a synchronous system, because a deposed leader serves reads
///   from its own log until it learns of its successor. Kafka promises no more.
/// - Producers and consumers rely on committed records staying committed. Adding a partition moves
///   keys, but not their records.
const PROMISES: &[Promise] = &[
    Invariant::Epochs.promised(&[], Asynchronous),
    Invariant::LogMatching.promised(&[], Asynchronous),
    Invariant::Consistency.promised(CLEAN, Asynchronous),
    Invariant::Survives.promised(ALL, Asynchronous),
    Invariant::Durability.promised(CLEAN, Asynchronous),
    Invariant::Monotonic.promised(CLEAN, Asynchronous),
    Invariant::Assertions.promised(&[], Asynchronous),
    Invariant::KeyOrder.promised(CLEAN_FIXED_SIZE, Asynchronous),
    Invariant::NoDuplicates.promised(CLEAN, Asynchronous),
    Invariant::OneOwner.promised(CLEAN, Asynchronous),
    Invariant::NoSkips.promised(CLEAN, Asynchronous),
    Invariant::OffsetsAdvance.promised(CLEAN, Asynchronous),
    Invariant::RebalanceEnds.promised(&[], Asynchronous),
    Invariant::Linearizable.promised(ALL_FIXED_SIZE, Synchronous),
];

/// Why timing faults can violate linearizability.
const STALE: &str =
    "A leader that is wrongly declared dead serves stale reads until it learns of its successor.";

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Kafka",
    version: 4,
    source: "Apache Kafka's replication of a partition: Wang and others, Building a Replicated \
         Logging System with Apache Kafka, 2015; KIP-101; KIP-279; KIP-380; KIP-497. Its \
         idempotent producer (KIP-98) and classic consumer group protocol",
    epoch: "epoch",
    rack: "Partition",
    nodes: (2, 30),
    services: &[NodeKind { prefix: 'k', name: "consumer" }],
    operations: Op::TABLE,
    orders: Admin::TABLE,
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Parameters::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    conditional: &[Invariant::Durability.only_if("flush", &["sync"])],
    promises: PROMISES,
    faults: FaultModel {
        beyond: &[
            untolerated("wipe", "An in-sync replica that has lost its log may become the leader."),
            untolerated("disk lies", "A committed record must really be on disk."),
            untolerated("disk slow", STALE),
            untolerated("pause", STALE),
            untolerated("suspend", STALE),
            untolerated("slow", STALE),
            untolerated("drift", STALE),
            untolerated("partition", STALE),
            untolerated("cut", STALE),
            untolerated("clog", STALE),
            untolerated("latency", STALE),
            untolerated("loss", STALE),
            untolerated("reorder", STALE),
            untolerated("bandwidth", STALE),
            untolerated("drop", STALE),
            untolerated("hold", STALE),
            untolerated("delay", STALE),
        ],
        live_while: "The controller and an in-sync replica are up and connected to each other and \
             to the client.",
    },
    ..Declaration::minimal("kafka", Kind::TABLE)
};
