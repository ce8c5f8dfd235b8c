//! Load balancers in front of servers that queue, and a controller that scales and deploys them.
//!
//! A request goes from a client to a balancer and on to a server, and its reply returns the same
//! way. The controller is optional. It tells each server which version to run, and tells the
//! balancers which servers are in service.

mod activator;
mod backend;
mod check;
mod client;
mod config;
mod controller;
mod declare;
mod explain;
mod message;
mod picture;
mod proportions;
mod proxy;
mod random;
mod rollout;
mod rules;
mod server;
mod situation;
#[cfg(test)]
mod tests;

use crate::common::checks::remains::nothing_at_stake;
use crate::kit::*;
use config::Config;
use declare::Op;
use message::{Failure, Message, Record};

/// The protocol.
pub struct LoadBalancing;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client starts a request.
    Arrival,
    /// One of the node's alarms is due: a timeout, or the end of a service time.
    Alarm,
    /// A balancer probes its servers.
    Probe,
    /// A server has finished starting up.
    StartUp,
    /// The controller acts on what it has heard, and polls again.
    Sync,
}

nodes! {
    /// A server, a balancer, the controller or a client.
    #[derive(Clone, Debug)]
    pub enum Node {
        Server(server::Server),
        Balancer(proxy::Balancer),
        Controller(controller::Controller),
        Client(client::LoadClient),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = UnitRequest;
        type Response = Done;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for LoadBalancing {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] = &[
        Prerequisite::on_choice(&["load-source"], "policy", &["least-outstanding", "two-choices"]),
        Prerequisite::on_count(&["sync-interval", "drain-timeout", "strategy"], "controllers", 1),
        Prerequisite::on_choice(
            &["target-utilisation", "scale-interval", "stabilisation"],
            "autoscale",
            &["on"],
        ),
        Prerequisite::on_choice(&["max-surge", "max-unavailable"], "strategy", &["rolling"]),
        Prerequisite::on_choice(&["keep-old"], "strategy", &["blue-green"]),
    ];
    const NAMES: Names = Names::aliases(&["load-balancer", "load-balancing"]).related(&[
        "autoscaling",
        "autoscaler",
        "deployment",
    ]);

    hooks! {
        config = Config::new,
        judgement = check::judgement,
        examine_loss = nothing_at_stake,
        explain = explain::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = |view, id, _, history| picture::observe(view, id, history),
        label = picture::label,
        adjust_random_run = random::adjust,
        adjust_live_run = random::allow_progress,
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<UnitRequest> {
        Op::of(call).map(|Op::Request| UnitRequest::parse(call, fresh, false))
    }

    /// The controller does not replace a machine that is down.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn overrules(config: &Config, servers: u16, parameter: &str) -> Option<(u64, &'static str)> {
        const UNMANAGED: &str = "only a controller acts on it, so add “set controllers 1”";
        match parameter {
            "version" if !config.has_controller => Some((1, UNMANAGED)),
            "replicas" | "autoscale" | "idle-timeout" if !config.has_controller => {
                Some((0, UNMANAGED))
            }
            "spares" => Some(((servers - config.initial()).into(), "one server must be running")),
            _ => None,
        }
    }

    fn connection_refused(message: &Message) -> Option<Message> {
        match *message {
            Message::Request(id) => Some(Message::Error(id, Failure::Refused)),
            Message::Probe(probe) => Some(Message::Unhealthy(probe)),
            _ => None,
        }
    }
}
