//! A store of conflict-free replicated data types (Shapiro, Preguiça, Baquero and Zawirski, "A
//! comprehensive study of Convergent and Commutative Replicated Data Types", 2011). Each replica
//! answers its clients by itself, and sends the others its state or its operations afterwards.

mod check;
mod declare;
mod explain;
mod machine;
mod merge;
mod message;
mod picture;
mod random;
mod rules;
mod server;
mod situation;
mod store;
#[cfg(test)]
mod tests;

use crate::common::checks::remains::as_concluded;
use crate::kit::*;
use declare::{Config, State};
use machine::{Call, Reply, SingleCopy};
use message::{Message, Record};

/// The protocol.
pub struct Crdt;

/// The protocol's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A replica starts its next round of anti-entropy.
    Compare,
    /// A client has waited too long for a reply.
    Retry,
}

nodes! {
    /// A replica or a client.
    #[derive(Clone, Debug)]
    pub enum Node {
        Server(server::Server),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Call;
        type Response = Reply;
        type Timer = Timer;
        type Config = Config;
    }
}

impl ClientProtocol for Node {
    stock_client!(Message::Request, Message::Reply, Timer::Retry, State::Client);

    /// A client stays with its replica, because no other one could recognise its retries.
    fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
        Client::sticky(first_server(cx, &config.first_servers, 0), config.retry)
    }
}

impl Protocol for Crdt {
    type Process = Node;
    type Machine = SingleCopy;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["crdts"]);

    hooks! {
        config = Config::new,
        request = Call::parse,
        judgement = |view, check| view.checker().judgement(view, check),
        conclude = |view, check| view.checker().conclude(view, check),
        examine_loss = |view, check| as_concluded(view, check, &[declare::Invariant::Durability]),
        explain = |violation, _, _| explain::explain(violation),
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
        adjust_random_run = random::adjust,
    }

    /// Each client depends on its own replica, so all clients make progress only if all are up.
    fn suffices(_config: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Compare)
    }
}
