//! Distributed mutual exclusion by message passing: Lamport, "Time, Clocks, and the Ordering of
//! Events in a Distributed System", CACM 21(7), 1978, and Ricart and Agrawala, "An Optimal
//! Algorithm for Mutual Exclusion in Computer Networks", CACM 24(1), 1981. `server` implements both
//! algorithms, and `check` the invariants.
//!
//! Like the papers, this assumes that no process fails and no message is lost. Lamport's algorithm
//! also needs FIFO channels, which `channel` provides with sequence numbers.

mod check;
mod declare;
mod explain;
mod message;
mod picture;
mod rules;
mod server;
mod situation;
#[cfg(test)]
mod tests;
mod why_not;

pub use check::Invariants;
pub use declare::{Algorithm, Config};
pub use message::{Message, Started};
pub use rules::{Rule, Rules};
pub use server::{Server, Want};

use crate::common::checks::remains::nothing_at_stake;
use crate::kit::*;
use declare::{Admin, State};

/// The protocol.
pub struct Mutex;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client's retry timeout.
    Retry,
    /// Ends a process's stay in the critical section.
    Leave,
}

nodes! {
    /// A process or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(Server),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Started;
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

impl Protocol for Mutex {
    type Process = Node;
    type Machine = NoMachine;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["mutual-exclusion", "lamport-mutex"])
        .modes(&[Mode::new("mutex", "algorithm", "ricart-agrawala", &["ricart-agrawala"])]);

    hooks! {
        config = Config::new,
        request = |call, fresh| Some(UnitRequest::parse(call, fresh, false)),
        judgement = |view, check| view.checker().judgement(check),
        conclude = |view, check| view.checker().conclude(check),
        examine_loss = nothing_at_stake,
        explain = explain::explain,
        why_not = why_not::why_not,
        waits = why_not::waits,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    fn ignores_command(node: &Node, command: u8, _: &[u64]) -> Option<&'static str> {
        let Node::Server(server) = node else { return None };
        let is_outside = !matches!(server.want, Want::Inside(_));
        (Admin::at(command) == Some(Admin::Leave) && is_outside)
            .then_some("is not in the critical section")
    }

    /// Always true, since this protocol has no log to commit to.
    fn can_commit(_: &Node, _: u16, _: &[(NodeId, &Node)]) -> bool {
        true
    }

    /// Every process must be up, because each one must reply to every request.
    fn suffices(_config: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() == usize::from(servers)
    }
}
