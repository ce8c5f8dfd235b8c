//! Stream processing in event time: fixed windows, watermarks, late data and checkpoints.
//!
//! The clients are sensors. n1 is the aggregator, and the other servers are gateways, which store
//! their sensors' readings and forward them to it.

mod aggregator;
mod check;
mod declare;
mod gateway;
mod message;
mod picture;
mod random;
mod request;
mod rules;
mod sensor;
mod situation;
#[cfg(test)]
mod tests;
mod time;
mod total;
mod window_map;

use crate::kit::*;
use declare::Config;
use message::{Message, Record};
use request::{Intake, Request};

/// The protocol.
pub struct Streams;

const AGGREGATOR: NodeId = NodeId(0);

/// A gateway's position among the aggregator's inputs.
fn input_of(gateway: NodeId) -> usize {
    gateway.index() - 1
}

fn gateway_of(input: usize) -> NodeId {
    NodeId(input as u16 + 1)
}

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Timer {
    /// A sensor or a gateway sends again what has not been acknowledged.
    Retry,
    /// A gateway forwards its partial sums, although their windows are not complete.
    Flush,
    /// The aggregator processes the next entry that it has received.
    Process,
    /// The aggregator takes a checkpoint.
    Checkpoint,
    /// Nothing new has come from this gateway for the idle timeout.
    Idle(NodeId),
}

nodes! {
    /// The aggregator, a gateway or a sensor.
    #[derive(Clone, Debug)]
    #[non_exhaustive]
    pub enum Node {
        Aggregator(aggregator::Aggregator),
        Gateway(gateway::Gateway),
        Sensor(sensor::Sensor),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Request;
        type Response = Done;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for Streams {
    type Process = Node;
    type Machine = Intake;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] = &[
        Prerequisite::on_choice(&["flush-interval"], "forward", &["partials"]),
        Prerequisite::on_choice(&["out-of-orderness"], "watermarks", &["bounded", "capped"]),
    ];
    const NAMES: Names =
        Names::aliases(&["stream-processing", "event-time", "watermarks", "windowing", "dataflow"])
            .related(&[
                "flink",
                "apache-flink",
                "beam",
                "apache-beam",
                "kafka-streams",
                "spark-streaming",
            ]);

    hooks! {
        config = Config::new,
        request = |call, _| Request::parse(call),
        judgement = |view, check| view.checker().judgement(check),
        conclude = check::conclude,
        examine_loss = check::examine_loss,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = |view, _| picture::diagram(view),
        label = picture::label,
        adjust_random_run = random::adjust,
    }

    /// No server can stand in for another.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn overrules(config: &Config, _: u16, parameter: &str) -> Option<(u64, &'static str)> {
        let set_us = match parameter {
            "window" => config.window_us,
            "out-of-orderness" => config.out_of_orderness_us,
            "allowed-lateness" => config.lateness_us,
            _ => return None,
        };
        Some((set_us / 1_000 * 1_000, "event time counts whole milliseconds"))
    }
}
