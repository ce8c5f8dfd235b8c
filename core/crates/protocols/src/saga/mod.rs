//! An order as a saga of three local transactions: reserve an item, charge the card and ship the
//! parcel. If a step fails, the earlier ones are compensated in reverse order.
//!
//! n1 takes the orders, and n2, n3 and n4 are the services. In orchestration n1 tells each service
//! what to do. In choreography each service reacts to the events of its neighbours.

mod check;
mod declare;
mod explain;
mod message;
mod orders;
mod picture;
mod rules;
mod service;
mod situation;
mod steps;
#[cfg(test)]
mod tests;

use crate::kit::*;
use alloc::format;
use declare::{Admin, Config, Op, State};
use message::{Answer, Message, Purchase, Record, Shop};

/// The protocol.
pub struct Saga;

/// The server that takes the orders.
const ORDERS: NodeId = NodeId(0);
const DEFAULT_PRICE: u32 = 10;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A server has waited too long for a result or an acknowledgement.
    Timeout,
    /// A client's retry timeout.
    Retry,
}

nodes! {
    /// The order service, one of the three other services, or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Orders(orders::Orders),
        Service(service::Service),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Purchase;
        type Response = Answer;
        type Timer = Timer;
        type Config = Config;
    }
}

impl ClientProtocol for Node {
    stock_client!(Message::Request, Message::Reply, Timer::Retry, State::Client);

    fn client(config: &Config, _: &Context<Node>) -> Client<Node> {
        Client::sticky(ORDERS, config.retries)
    }
}

impl Protocol for Saga {
    type Process = Node;
    type Machine = Shop;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["sagas"]);

    hooks! {
        config = Config::new,
        judgement = |view, check| view.checker().judgement(check),
        examine_loss = check::examine_loss,
        explain = explain::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = |message| Some(picture::label(message)),
    }

    fn request(call: &OperationCall, _fresh: u64) -> Option<Purchase> {
        let Op::Order = Op::of(call)?;
        call.arguments.first().map_or(Ok(DEFAULT_PRICE), |it| it.parse()).ok().map(Purchase)
    }

    /// Some orders are too expensive, and services fail for a while.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        const LATENCIES: u64 = 400;
        draft.remove("client");
        for client in 1..=rng.between(1, 3) {
            let every_us = latency_us * rng.between(4, 16);
            draft.put(format!(
                "client c{client} every {every_us}us order or order 20 or order 5000"
            ));
        }
        for _ in 0..rng.between(0, 4) {
            // A service that never recovered would block compensations, and so all progress.
            let (service, from) = (rng.between(2, 4), rng.between(0, LATENCIES * 2 / 5));
            let until = from + rng.between(5, LATENCIES / 10);
            draft.put(format!("at {}us tell n{service} fail", from * latency_us));
            draft.put(format!("at {}us tell n{service} recover", until * latency_us));
        }
        crate::common::random::shorten(draft, latency_us, LATENCIES);
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Timeout)
    }

    /// No service can stand in for another.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn ignores_command(node: &Node, command: u8, _: &[u64]) -> Option<&'static str> {
        match (node, Admin::at(command)?) {
            (Node::Service(service), Admin::Fail) => {
                service.is_failing.then_some("is already failing")
            }
            (Node::Service(service), Admin::Recover) => {
                (!service.is_failing).then_some("is not failing")
            }
            _ => Some("only takes orders, and has no step that could fail"),
        }
    }
}

/// The services all differ, and their states are few enough to need no reduction.
impl Explored for Saga {}
