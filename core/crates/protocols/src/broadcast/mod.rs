//! Broadcast in a group, with the order as a choice: none, FIFO, causal (Birman, Schiper and
//! Stephenson 1991), total (Lamport's stamps, 1978). The network may lose, double and reorder;
//! processes may crash and come back with their disks. The orders stand in `group`, links and
//! disk in `server`, what must hold in `check`.

mod check;
mod declare;
mod explain;
mod group;
mod message;
mod picture;
mod rules;
mod server;
#[cfg(test)]
mod tests;
mod why_not;

pub use check::Invariants;
pub use declare::{Config, Order};
pub use group::{Delivered, Group};
pub use message::{Item, Message, Post, Record};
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
    /// What others don't have is sent again.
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

    fn config(setup: &Setup) -> Config {
        Config::new(setup)
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<UnitRequest> {
        Some(UnitRequest::parse(call, fresh, true))
    }

    /// With total order everybody must be heard. Otherwise a process needs nobody, but a client
    /// needs its own process, because it never turns to another.
    fn suffices(config: &Config, servers: u16, up: &[NodeId]) -> bool {
        let is_served = |(place, named): (u16, &Option<NodeId>)| {
            up.contains(&named.unwrap_or(NodeId(place % servers)))
        };
        let serves_all = !up.is_empty() && (0..).zip(&config.first_servers).all(is_served);
        config.order != Order::Total && serves_all || up.len() == usize::from(servers)
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        explain::explain(violation, trace, names)
    }

    fn judgement(view: &WorldView<Broadcast>, check: u8) -> Judgement {
        view.checker().judgement(view, check)
    }

    fn final_judgement(view: &WorldView<Broadcast>, check: u8) -> Result<Judgement, Violation> {
        view.checker().final_judgement(view, check)
    }

    fn diagram(view: &WorldView<Broadcast>, past: &Past) -> Diagram {
        picture::diagram(view, past)
    }

    fn observe(
        view: &WorldView<Broadcast>,
        id: NodeId,
        events: &[TraceEvent],
        history: &mut History,
    ) {
        picture::observe(view, id, events, history);
    }

    fn label(message: &Message) -> Option<Chip> {
        picture::label(message)
    }

    fn why_not(view: &WorldView<Broadcast>, question: Question) -> Vec<Reason> {
        why_not::why_not(view, question)
    }

    fn waits(view: &WorldView<Broadcast>) -> Vec<WhyNot> {
        why_not::waits(view)
    }

    fn narration() -> &'static str {
        include_str!("narration.txt")
    }
}
