//! A message broker with durable queues. Clients publish, the broker routes each message to the
//! queues that are bound to it, and the servers consume.
//!
//! Confirms, acknowledgements, prefetch, length limits and topics follow RabbitMQ's guides. The
//! visibility timeout and the delivery limit follow Amazon SQS.

mod broker;
mod check;
mod consumer;
mod declare;
mod explain;
mod message;
mod picture;
mod producer;
mod routing;
mod situation;
#[cfg(test)]
mod tests;

use crate::common::checks::remains::as_concluded;
use crate::kit::*;
use alloc::format;
use declare::Config;
use message::{Answer, Message, Record, Request};

/// The protocol.
pub struct MessageQueue;

/// The timers of all kinds of node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A producer's next message is due.
    Arrival,
    /// A producer has waited too long for the broker.
    Retry,
    /// The broker's earliest visibility timeout.
    Visibility,
    /// A consumer's next heartbeat is due.
    Heartbeat,
    /// A consumer has finished working on a message.
    Work,
}

nodes! {
    /// A consumer, the broker or a producer.
    #[derive(Clone)]
    pub enum Node {
        Consumer(consumer::Consumer),
        Broker(broker::Broker),
        Producer(producer::Producer),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Request;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

/// The broker is the only service, so it comes right after the consumers.
fn broker_id(consumers: u16) -> NodeId {
    NodeId(consumers)
}

impl Protocol for MessageQueue {
    type Process = Node;
    type Machine = message::Acceptance;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&[
        "queues",
        "message-queue",
        "work-queue",
        "publish-subscribe",
        "publish/subscribe",
        "pub-sub",
        "pub/sub",
        "pubsub",
    ])
    .related(&["rabbitmq", "amqp", "sqs"]);

    hooks! {
        config = Config::new,
        request = |call, _| Request::parse(call),
        judgement = |view, check| view.checker().judgement(check),
        conclude = |view, check| view.checker().conclude(check, view.kernel()),
        examine_loss = |view, check| as_concluded(view, check, &[declare::Invariant::NotLost]),
        explain = explain::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        let chaos = draft.get("chaos").and_then(|it| it.split(" from ").next()).unwrap_or_default();
        draft.put(format!("chaos {chaos} from {}us until {}us", 5 * latency_us, 220 * latency_us));
        draft.put(format!("end {}us", 270 * latency_us));
        draft.put(format!("set work {}us..{}us", latency_us / 2, latency_us * rng.between(1, 12)));
        draft.put(format!("set rate {}", secs(1) / (latency_us * rng.between(3, 30))));
        draft.remove("client");
        let publish = "publish a-b or publish a or publish b-b or publish a-a or publish poison";
        draft.put(format!("client c1 every {}us {publish}", latency_us * rng.between(3, 10)));
        if draft.is_set("exchange", "topic") {
            let bind = "bind q1 hash or bind q1 a-star or bind q2 hash-b or bind q3 star";
            draft.put(format!("client c2 every {}us {bind}", 8 * latency_us));
        }
    }

    /// Each queue may have only one consumer.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn relies_on(node: &Node) -> Vec<NodeId> {
        match node {
            Node::Consumer(consumer) => alloc::vec![consumer.broker],
            _ => Vec::new(),
        }
    }

    fn ignores_command(node: &Node, _: u8, arguments: &[u64]) -> Option<&'static str> {
        match node {
            Node::Broker(broker) => broker.queue_to_subscribe(arguments).err(),
            _ => Some("is not the broker"),
        }
    }
}
