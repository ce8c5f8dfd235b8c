//! Chandy and Lamport, "Distributed Snapshots: Determining Global States of Distributed Systems",
//! TOCS 3(1), 1985. The branches of a bank send each other money, and a consistent snapshot is
//! taken without stopping them. `branch` implements the algorithm, and `check` the invariants.
//!
//! Like the paper, this assumes that no process fails and no message is lost. It also needs FIFO
//! channels, which `channel` provides with sequence numbers.
//!
//! `recovery` goes beyond the paper: it saves snapshots as checkpoints, and rolls back to them.

mod branch;
mod check;
mod checkpoint;
mod declare;
mod digest;
mod explain;
mod message;
mod picture;
mod recovery;
mod recovery_check;
mod rules;
mod situation;
#[cfg(test)]
mod tests;
mod why_not;

pub use branch::{Branch, Channel, Recording};
pub use check::Invariants;
pub use checkpoint::Record;
pub use declare::Config;
pub use message::{Body, Message};
pub use rules::{Rule, Rules};

use crate::kit::*;
use alloc::format;
use declare::{Admin, State};

/// The protocol.
pub struct Snapshot;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client's retry timeout.
    Retry,
    /// Sends or handles the markers that a bug has delayed.
    PutOff,
    /// The agreed time to record has come. Used only when the rule `Markers` is off.
    Appointed,
}

nodes! {
    /// A branch or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Branch(Branch),
        Client(Client<Node>),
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

impl ClientProtocol for Node {
    const RETRY_TIMER: Timer = Timer::Retry;
    const CLIENT_STATUS: NodeStatus = State::Client.status();

    fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
        Client::new(first_server(cx, &config.first_servers, 0), config.patience)
    }

    fn request(id: RequestId, request: &UnitRequest) -> Message {
        Message::Request(id, request.clone())
    }

    fn reply(message: &Message) -> Option<(RequestId, ClientReply<Done>)> {
        let Message::Reply(id, reply) = message else { return None };
        Some((*id, reply.clone()))
    }
}

impl Protocol for Snapshot {
    type Process = Node;
    type Machine = NoMachine;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["snapshots", "distributed-snapshot", "chandy-lamport"]);

    hooks! {
        config = Config::new,
        request = |call, fresh| Some(UnitRequest::parse(call, fresh, false)),
        judgement = check::judgement,
        examine_loss = check::examine_loss,
        explain = explain::explain,
        waits = why_not::waits,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    /// Two runs in three have checkpoints and rollbacks, and half of those also have crashes.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        let nodes = draft.get("nodes").and_then(|it| it.parse().ok()).unwrap_or(2);
        let mut at = |latencies: u64, action: String| {
            draft.put(format!("at {}us {action}", latencies * latency_us));
        };
        let kind = rng.between(0, 2);
        if kind == 0 {
            return;
        }
        if kind == 2 {
            // A branch cannot restart unless it has taken part in a checkpoint or a rollback.
            at(1, "tell all rollback".into());
        }
        for _ in 0..rng.between(1, 4) {
            // Steps that are close together interrupt each other.
            let (mut time, gap) = (rng.between(10, 300), *rng.pick(&[1, 4, 15]));
            for _ in 0..rng.between(3, 8) {
                time += rng.between(0, gap);
                let node = rng.between(1, nodes);
                match rng.between(0, 2 + kind) {
                    0..=2 => {
                        // This transfer is in flight across the checkpoint.
                        at(time, format!("tell n{} transfer n{node} 5", node % nodes + 1));
                        at(time, format!("tell n{node} checkpoint"));
                    }
                    3 => at(time, format!("tell n{node} rollback")),
                    _ => {
                        at(time, format!("crash n{node}"));
                        at(time + rng.between(1, 6), format!("restart n{node}"));
                    }
                }
            }
        }
    }

    fn ignores_command(node: &Node, command: u8, arguments: &[u64]) -> Option<&'static str> {
        match (node, Admin::at(command), arguments) {
            (_, Some(Admin::Rollback), _) => None,
            (Node::Branch(branch), ..) if branch.recovery.is_stopped() => Some("is rolling back"),
            (Node::Branch(branch), Some(Admin::Transfer), &[to, amount]) => {
                branch.refusal(NodeId(to as u16), amount)
            }
            _ => None,
        }
    }

    /// A snapshot needs every process.
    fn suffices(_config: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() == usize::from(servers)
    }
}
