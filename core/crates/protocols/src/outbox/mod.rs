//! A service that changes its database and tells a consumer about each change: with two separate
//! writes, through a transactional outbox, by change data capture, or by event sourcing.
//!
//! The outbox follows Morling, "Reliable Microservices Data Exchange With the Outbox Pattern"
//! (2019). Event sourcing follows the Azure Architecture Center's "Event Sourcing pattern".

mod broker;
mod check;
mod client;
mod consumer;
mod data;
mod database;
mod declare;
mod explain;
mod message;
mod picture;
mod projection;
mod relay;
mod service;
mod situation;
#[cfg(test)]
mod tests;

use crate::kit::*;
use alloc::format;
use data::{Answer, Request};
use declare::{Admin, Config, Mode};
use message::{Message, Record};

/// The protocol.
pub struct Outbox;

/// The timers of all kinds of node. A service has one of each kind for each of its job slots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A reply is overdue.
    Retry(u8),
    /// The gap between two lines of code is over.
    Gap(u8),
    /// The relay or the projection asks the database for the next event.
    Poll,
    /// The database's oldest open transaction times out.
    Rollback,
    /// A client stops waiting.
    GiveUp,
}

nodes! {
    /// Any node of the pipeline.
    #[derive(Clone)]
    pub enum Node {
        Service(service::Service),
        Database(database::Database),
        Relay(relay::Relay),
        Broker(broker::Broker),
        Consumer(consumer::Consumer),
        Client(client::Client),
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

impl Protocol for Outbox {
    type Process = Node;
    type Machine = data::Acceptance;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] = &[Prerequisite::on_choice(
        &["poll-interval"],
        "publish",
        &["outbox", "change-capture", "event-store"],
    )];
    const NAMES: Names = Names::NONE.modes(&[
        crate::declare::Mode::new("outbox", "publish", "outbox", &["transactional-outbox"]),
        crate::declare::Mode::new(
            "outbox",
            "publish",
            "change-capture",
            &["change-data-capture", "cdc"],
        ),
        crate::declare::Mode::new("outbox", "publish", "event-store", &["event-sourcing"]),
    ]);

    hooks! {
        config = Config::new,
        request = Request::parse,
        judgement = |view, check| view.checker().judgement(check),
        conclude = |view, check| view.checker().conclude(check, view.kernel()),
        examine_loss = check::examine_loss,
        explain = explain::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        let time = |latencies: u64| format!("{}us", latencies * latency_us);
        let nodes = rng.between(1, 3);
        draft.put(format!("nodes {nodes}"));
        draft.put(format!("set gap {}", time(rng.between(0, 3))));
        draft.put(format!("set client-timeout {}", time(40)));
        draft.remove("client");
        for client in 1..=rng.between(2, 3) {
            let operations = "save x or save y or add z or add z or read x or register y";
            draft.put(format!("client c{client} every {} {operations}", time(rng.between(3, 12))));
        }
        // No disk is replicated, so a corrupt record would stop the pipeline for good. The other
        // disk faults are added below.
        let (intensity, more) =
            (rng.between(3, 10), rng.pick(&["partition", "pause", "link clock"]));
        draft.put(format!("chaos intensity={intensity} crash {more} until {}", time(350)));
        draft.put(format!("end {}", time(400)));
        let (node, at) = (rng.pick(&["d1", "r1", "b1", "k1"]), rng.between(10, 120));
        let slow = format!("slow by {}", time(2));
        let fault = *rng.pick(&[&slow, "fails", "tears"]);
        draft.put(format!("at {} disk {node} {fault} for {}", time(at), time(15)));
        draft.put(format!("at {} crash {node}", time(at + 12)));
        draft.put(format!("at {} restart {node}", time(at + 16)));
        if draft.is_set("publish", "event-store") {
            for command in ["snapshot", "restore", "rebuild"] {
                draft.put(format!("at {} tell k1 {command}", time(rng.between(10, 130))));
            }
        }
    }

    /// A client never switches to another instance of the service.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn ignores_command(node: &Node, command: u8, _: &[u64]) -> Option<&'static str> {
        match node {
            Node::Consumer(consumer) if consumer.config.mode == Mode::EventStore => {
                let is_restore = Admin::at(command) == Some(Admin::Restore);
                (is_restore && consumer.snapshot.is_none()).then_some("has no snapshot")
            }
            _ => Some("is not a projection of an event store"),
        }
    }

    fn waits(view: &WorldView<Self>) -> Vec<WhyNot> {
        let Some(parameter) = view.config().missing_node() else { return Vec::new() };
        let sentence = format!("This way of publishing needs “set {parameter} 1”.");
        let question = "Why are no events published?".to_string();
        alloc::vec![WhyNot { question, because: alloc::vec![Reason::new(sentence, "")] }]
    }
}
