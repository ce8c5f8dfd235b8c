//! Reliable broadcast with a choice of delivery order: none, FIFO, causal (Birman, Schiper and
//! Stephenson 1991) or total (Lamport 1978). The network may lose, duplicate and reorder messages,
//! and processes may crash and recover from disk. `group` implements the orders, `server` the
//! reliable links and storage, and `check` the invariants.

mod check;
mod declare;
mod explain;
mod group;
mod message;
mod picture;
mod rules;
mod server;
mod situation;
#[cfg(test)]
mod tests;
mod why_not;

pub use check::Invariants;
pub use declare::{Config, Order};
pub use group::Delivered;
pub use message::{Message, Record};
pub use rules::{Rule, Rules};
pub use server::Server;

use crate::kit::*;
use declare::State;

/// The protocol.
pub struct Broadcast;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client's retry timeout.
    Retry,
    /// Resends unacknowledged items.
    Resend,
}

nodes! {
    /// A process or a client.
    #[derive(Clone, Debug)]
    pub enum Node {
        Server(Box<Server>),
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
    stock_client!(Message::Ask, Message::Answer, Timer::Retry, State::Client);

    fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
        Client::sticky(first_server(cx, &config.first_servers, 0), config.patience)
    }
}

impl Protocol for Broadcast {
    type Process = Node;
    type Machine = NoMachine;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["reliable-broadcast", "multicast"])
        .modes(&[
            Mode::new("broadcast", "order", "fifo", &["fifo-broadcast"]),
            Mode::new("broadcast", "order", "causal", &["causal-broadcast"]),
            Mode::new(
                "broadcast",
                "order",
                "total",
                &["total-order-broadcast", "atomic-broadcast"],
            ),
        ])
        .related(&["ordered-broadcast"]);

    hooks! {
        config = Config::new,
        request = |call, fresh| Some(UnitRequest::parse(call, fresh, true)),
        judgement = |view, check| view.checker().judgement(view, check),
        conclude = |view, check| view.checker().conclude(view, check),
        examine_loss = check::examine_loss,
        explain = explain::explain,
        why_not = why_not::why_not,
        waits = why_not::waits,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    /// Total order needs every process to be up. The other orders only need each client's own
    /// process, because clients never fail over.
    fn suffices(config: &Config, servers: u16, up: &[NodeId]) -> bool {
        let is_served = |(index, named): (u16, &Option<NodeId>)| {
            up.contains(&named.unwrap_or(NodeId(index % servers)))
        };
        let serves_all = !up.is_empty() && (0..).zip(&config.first_servers).all(is_served);
        config.order != Order::Total && serves_all || up.len() == usize::from(servers)
    }
}
