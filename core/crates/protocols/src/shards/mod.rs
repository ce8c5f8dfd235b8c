//! A sharded key-value store that rebalances while it serves requests.
//!
//! Each key lives on one server. Clients route by a map that may be out of date, and servers
//! redirect them. When a server joins or leaves, the manager has the keys moved as Redis Cluster does.
//! With replicas, that server is the key's primary: see `groups`, `replication`, `catch_up` and `failover`.

mod catch_up;
mod check;
mod client;
mod declare;
mod explain;
mod failover;
mod groups;
mod layout;
mod manager;
mod map;
mod message;
mod migration;
mod picture;
mod replication;
mod server;
mod situation;
#[cfg(test)]
mod tests;

use crate::common::checks::survival::judge_survival;
use crate::kit::*;
use crate::machine::{Answer, Command, KeyValue};
use alloc::format;
use declare::{Admin, Config};
use message::{Message, Record};

/// The protocol.
pub struct Shards;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A node has waited too long for an answer.
    Resend,
    /// A worker finishes, or a generated request times out.
    Work,
    /// A source's pause ends, or its batch has not been acknowledged in time. A primary uses it for
    /// all that it sends to its backups.
    Batch,
    /// A client starts a generated request.
    Arrival,
}

nodes! {
    /// A shard, the manager or a client.
    #[derive(Clone, Debug)]
    pub enum Node {
        Server(server::Server),
        Manager(manager::Manager),
        Client(client::Router),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Command;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for Shards {
    type Process = Node;
    type Machine = KeyValue;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] =
        &[Prerequisite::on_choice(&["virtual-nodes"], "placement", &["ring"])];
    const NAMES: Names =
        Names::aliases(&["sharding", "partitioning", "consistent-hashing", "rebalancing"]).modes(
            &[
                Mode::new("shards", "placement", "ranges", &["range-sharding"]),
                Mode::new("shards", "placement", "slots", &["hash-slots"]),
            ],
        );

    hooks! {
        config = Config::new,
        request = |call, fresh| Command::parse(&call.name, &call.arguments, fresh),
        judgement = |view, check| view.checker().judgement(view.config(), check),
        explain = explain::explain,
        conclude = conclude,
        examine_loss = check::examine_loss,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        label = picture::label,
    }

    /// Nodes join and leave while clients use a few keys, and load comes and goes.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        const LATENCIES: u64 = 240;
        let servers = draft.get("nodes").and_then(|it| it.parse().ok()).unwrap_or(3);
        let spares = rng.between(0, servers / 2);
        draft.put(format!("set spares {spares}"));
        draft.put(format!("set keys {}", rng.pick(&[1, 6, 6, 16])));
        draft.remove("client");
        for client in 1..=rng.between(1, 3) {
            let [a, b] = [(); 2].map(|()| rng.between(0, 6));
            let every_us = latency_us * rng.between(3, 8);
            draft.put(format!(
                "client c{client} every {every_us}us put user{a} or get user{a} or put user{b} \
                 or get user{b} or put x or get x"
            ));
        }
        let mut is_member: Vec<bool> = (0..servers).map(|it| it < servers - spares).collect();
        for turn in 0..4 {
            let at_us = latency_us * (turn * 50 + rng.between(1, 50));
            let server = rng.between(1, servers + 1).min(servers);
            let is_member = &mut is_member[server as usize - 1];
            let command = if *is_member { "leave" } else { "join" };
            *is_member ^= true;
            draft.put(format!("at {at_us}us tell n{server} {command}"));
            let change = match rng.between(0, 7) {
                0 | 1 => format!("rate {}", rng.between(0, secs(1) / latency_us / 3)),
                2 => format!("queue {}", rng.between(0, 3)),
                3 => format!("service-time {}us", rng.between(1, latency_us)),
                4 => format!("scatter-percent {}", rng.between(0, 50)),
                5 => format!("workers {}", rng.between(1, 3)),
                6 => format!("batch {}", rng.between(1, 5)),
                _ => format!("batch-pause {}us", rng.between(0, 3 * latency_us)),
            };
            draft.put(format!("at {}us set {change}", latency_us * rng.between(1, LATENCIES - 1)));
        }
        crate::common::random::shorten(draft, latency_us, LATENCIES);
    }

    /// Without replicas no shard can stand in for another. With them, any may be the last in sync.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn ignores_command(node: &Node, command: u8, _: &[u64]) -> Option<&'static str> {
        let Node::Server(server) = node else { return Some("is not a shard") };
        server.routing.map.plan.to.obstacle(server.id, Admin::at(command)? == Admin::Join)
    }

    fn overrules(config: &Config, servers: u16, parameter: &str) -> Option<(u64, &'static str)> {
        match parameter {
            "spares" => Some((config.spares(servers).into(), "at least one node must be a member")),
            "replicas" => Some((config.replicas() as u64, "only the ring places replicas")),
            _ => None,
        }
    }

    fn connection_refused(message: &Message) -> Option<Message> {
        match message {
            Message::Request(request) => Some(Message::Refused(request.ticket)),
            Message::Query(ticket) => Some(Message::Refused(*ticket)),
            _ => None,
        }
    }
}

fn conclude(view: &WorldView<Shards>, check: u8) -> Result<Judgement, Finding> {
    judge_survival(view, check, declare::Invariant::NotLost, || view.checker().find_loss(view))
}
