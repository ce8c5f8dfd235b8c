//! The protocol's parameters, bugs, events, checks and promises.

use super::message::Kind;
use crate::kit::Field::{From, Index, Node, To, Value};
use crate::kit::Synchrony::Asynchronous;
use crate::kit::*;

pub(super) const QUEUES_MAX: usize = 4;
pub(super) const RATE_MAX: u64 = 1_000;

/// The number of clients in the run.
#[derive(Clone, Copy, Debug)]
pub(super) struct Producers(pub u16);

impl Setting for Producers {
    const PARAMETERS: usize = 0;
    fn read(_: &[(u64, u64)], setup: &Setup) -> Self {
        Producers(setup.clients)
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) producers: Producers,
        pub(super) is_at_most_once: bool = choice(
            "guarantee", &["at-least-once", "at-most-once"],
            "Whether the broker deletes a message when it is acknowledged, or before delivering it."),
        pub(super) queues: u8 = count(
            "queues", 1, 1..=QUEUES_MAX as u64,
            "How many queues there are. Consumers are assigned to them in turn: n1 to q1, n2 to q2.")
            .sampled_from(&[1, 1, 2, 3]),
        pub(super) has_topics: bool = choice(
            "exchange", &["fanout", "topic"],
            "Whether a message goes to every queue, or only to those with a matching binding."),
        pub(super) prefetch: u16 = count(
            "prefetch", 1, 1..=100, "How many unacknowledged messages a consumer may have.")
            .sampled_from(&[1, 1, 2, 5]),
        pub(super) work_us: (u64, u64) = duration_range(
            "work", ms(100)..=ms(200), 1..=secs(60), Scale::Fixed,
            "How long a consumer works on a message."),
        pub(super) is_work_exponential: bool = choice(
            "work-distribution", &["uniform", "exponential"],
            "Whether work times are uniform in their range, or exponential with the same mean."),
        pub(super) visibility_us: u64 = duration(
            "visibility-timeout", ms(600), ms(3)..=secs(600), Scale::MaxLatencies(12),
            "How long the broker waits for an acknowledgement or a heartbeat before it redelivers."),
        pub(super) delivery_limit: u8 = count(
            "delivery-limit", 3, 1..=100,
            "After so many deliveries without an acknowledgement, a message is dead-lettered.")
            .sampled_from(&[1, 3, 3, 10]),
        pub(super) max_length: usize = count(
            "max-length", 100, 1..=10_000,
            "How many messages a queue may hold, including unacknowledged ones.")
            .sampled_from(&[3, 10, 100]),
        pub(super) drops_oldest: bool = choice(
            "overflow", &["reject", "drop-oldest"],
            "Whether a full queue rejects a new message, or drops its oldest ready one."),
        pub(super) rate: u64 = count(
            "rate", 0, 0..=RATE_MAX,
            "How many messages each client publishes per second by itself, at random times.").per_second(),
        pub(super) retry: RetryPolicy = client_timeout(ms(300)); client_tries(20),
    }
}

impl Config {
    /// The position of a consumer's queue.
    pub(super) fn queue_of(&self, consumer: NodeId) -> u8 {
        (consumer.0 % u16::from(self.queues)) as u8
    }
}

const CONFIRMS: &str = "RabbitMQ, Consumer Acknowledgements and Publisher Confirms";
const LENGTH: &str = "RabbitMQ, Queue Length Limit";
const TOPICS: &str = "RabbitMQ, tutorial 5: Topics";
const VISIBILITY: &str = "Amazon SQS Developer Guide, Visibility Timeout";
const DEAD_LETTERS: &str = "Amazon SQS Developer Guide, Dead-Letter Queues";

rules! {
    pub(super) enum Rule {
        AckAfterWork = bug(
            "ack-before-work",
            "Acknowledge after the work",
            "A consumer acknowledges a message when it starts working, so a crash loses the message.",
            CONFIRMS,
        ),
        ConfirmAfterSync = bug(
            "confirm-before-sync",
            "Sync before confirming",
            "The broker confirms a message that is not yet on disk, so a power cut can lose it.",
            CONFIRMS,
        ),
        ExtendTimeout = bug(
            "timeout-shorter-than-work",
            "Extend the timeout while working",
            "Consumers never extend the visibility timeout, so slow work is handed out again.",
            VISIBILITY,
        ),
        DeadLetters = bug(
            "no-dead-letters",
            "Use a dead-letter queue",
            "A message that always fails is redelivered forever, and blocks the messages behind it.",
            DEAD_LETTERS,
        ),
        Bound = bug(
            "no-bound",
            "Limit the queue's length",
            "The broker ignores max-length, so an overloaded queue grows without limit.",
            LENGTH,
        ),
        Prefetch = bug(
            "no-prefetch-limit",
            "Respect the prefetch limit",
            "The broker hands out every message at once, however many a consumer already has.",
            CONFIRMS,
        ),
        CopyPerQueue = bug(
            "first-match-only",
            "Copy to every matching queue",
            "The broker routes a message to the first matching queue, so other subscribers miss it.",
            TOPICS,
        ),
        Checksums = bug(
            "no-checksums",
            "Verify each record's checksum",
            "After a power cut, the broker takes a half-written record for a message and delivers it.",
            "",
        ),
    }
}

states! {
    pub(super) enum State {
        Consumer = state("consumer", Family::Follows),
        Broker = state("broker", Family::Store),
        Producer = state("producer", Family::Client),
    }
}

operations! {
    pub(super) enum Op {
        Publish = operation(
            "publish", &[Argument::Key],
            "Publishes a message with this routing key. Consumers always fail on the key poison."),
        Bind = operation(
            "bind", &[Argument::Key, Argument::Key],
            "Binds a queue to a pattern, as in bind q1 \"*.orange.#\"."),
        Rate = operation(
            "rate", &[Argument::Value], "Changes how many messages this client publishes per second."),
    }
}

commands! {
    pub(super) enum Admin {
        Subscribe = command(
            "subscribe", &[CommandArgument::Node], "Subscribe {n} to every topic",
            "Makes the broker bind this consumer's queue to the pattern #."),
    }
}

// In every event, the index is the message's number and the value is the queue's.
events! {
    pub(super) enum Event {
        Publish = event("publish", &[Node, Index], "A producer publishes a message.", ""),
        Retry = event("retry", &[Node, Index], "A producer got no reply, and sends again.", CONFIRMS),
        Confirm = event("confirm", &[Node, Index],
            "A producer learns that the broker has stored its message.", CONFIRMS),
        Bind = event("bind", &[Node, Value], "The broker binds a queue to a pattern.", TOPICS),
        Enqueue = event("enqueue", &[Node, Index],
            "The broker adds a message to every queue that is bound to it.", TOPICS),
        Unroutable = event("unroutable", &[Node, Index],
            "No queue is bound to the message, so the broker discards it.", TOPICS),
        Reject = event("reject", &[Node, Index], "A full queue rejects a message.", LENGTH),
        Overflow = event("overflow", &[Node, Index, Value],
            "A full queue drops its oldest ready message.", LENGTH),
        Deliver = event("deliver", &[Node, To, Index, Value],
            "The broker hands a message to a consumer for the first time.", CONFIRMS),
        Redeliver = event("redeliver", &[Node, To, Index, Value],
            "The broker hands out a message again.", CONFIRMS),
        Work = event("work", &[Node, Index, Value], "A consumer starts working on a message.", ""),
        Done = event("done", &[Node, Index, Value], "A consumer has processed a message.", ""),
        Fail = event("fail", &[Node, Index, Value], "A consumer has failed on a message.", ""),
        Ack = event("ack", &[Node, From, Index, Value],
            "The broker receives an acknowledgement in time.", CONFIRMS),
        Nack = event("nack", &[Node, From, Index, Value],
            "The broker learns that a consumer has failed on a message.", CONFIRMS),
        Expire = event("expire", &[Node, To, Index, Value],
            "A delivery's visibility timeout expires.", VISIBILITY),
        DeadLetter = event("dead-letter", &[Node, Index, Value],
            "The broker moves a message to the dead-letter queue.", DEAD_LETTERS),
    }
}

checks! {
    pub(super) enum Invariant {
        NotLost = invariant("No confirmed message is lost", "At least once"),
        NotRepeated = invariant("No message is processed twice", "At most once"),
        NotInvented = invariant("Only published messages are processed", "No creation"),
        Routing = invariant("Each bound queue gets one copy", "Routing"),
        Prefetch = invariant("No consumer exceeds its prefetch", "Prefetch limit"),
        DeliveryLimit = invariant("No message exceeds the delivery limit", "Delivery limit"),
        Length = invariant("No queue exceeds its length limit", "Bounded queue"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Message queue",
    source: "RabbitMQ's guides to acknowledgements, length limits and topics; the Amazon SQS \
             Developer Guide",
    roles: &[NodeKind { prefix: 'n', name: "consumer" }, NodeKind { prefix: 'c', name: "client" }],
    services: &[NodeKind { prefix: 'b', name: "broker" }],
    nodes: (1, 6),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    orders: Admin::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: &[
        Invariant::NotLost
            .promised(&[("guarantee", "at-least-once"), ("overflow", "reject")], Asynchronous),
        Invariant::NotRepeated.promised(&[("guarantee", "at-most-once")], Asynchronous),
        Invariant::NotInvented.promised(&[], Asynchronous),
        Invariant::Routing.promised(&[], Asynchronous),
        Invariant::Prefetch.promised(&[], Asynchronous),
        Invariant::DeliveryLimit.promised(&[], Asynchronous),
        Invariant::Length.promised(&[], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FaultModel {
        beyond: LOST_DISKS,
        live_while: "The broker and one consumer of each queue are up and connected.",
    },
    ..Declaration::minimal("queue", Kind::TABLE)
};
