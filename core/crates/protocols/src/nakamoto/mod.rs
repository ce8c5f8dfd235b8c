//! Nakamoto consensus, as in Bitcoin. Miners find blocks at random, and every node follows the
//! valid chain with the most work. A client accepts a payment once enough blocks confirm it.

mod block;
mod check;
mod declare;
mod finality;
mod ledger;
mod message;
mod miner;
mod picture;
mod published;
mod situation;
#[cfg(test)]
mod tests;
mod traitor;

use crate::common::checks::remains::as_concluded;
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;
use alloc::format;
use declare::{Admin, Config, Event, Invariant, Op, State};
use message::{Coins, Deposit, Message, Outcome, Record, Timer};

/// The protocol.
pub struct Nakamoto;

nodes! {
    /// A miner, or a client that is being paid.
    #[derive(Clone, Debug)]
    pub enum Node {
        Miner(Box<miner::Miner>),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Deposit;
        type Response = Outcome;
        type Timer = Timer;
        type Config = Config;
    }
}

impl ClientProtocol for Node {
    const RETRY_TIMER: Timer = Timer::Retry;
    const CLIENT_STATUS: NodeStatus = State::Client.status();

    /// A client trusts only its own node.
    fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
        Client::sticky(first_server(cx, &config.first_servers, 0), config.retries)
    }

    fn request(id: RequestId, deposit: &Deposit) -> Message {
        Message::Request(id, deposit.0)
    }

    fn reply(message: &Message) -> Option<(RequestId, ClientReply<Outcome>)> {
        let Message::Reply(id, _, outcome) = *message else { return None };
        Some((id, ClientReply::Result(outcome)))
    }
}

impl Protocol for Nakamoto {
    type Process = Node;
    type Machine = Coins;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names =
        Names::aliases(&["nakamoto-consensus", "bitcoin", "proof-of-work", "blockchain"]);

    hooks! {
        config = Config::new,
        judgement = |view, check| view.checker().judgement(check),
        conclude = |view, check| view.checker().conclude(check),
        examine_loss = |view, check| as_concluded(view, check, &[declare::Invariant::Final]),
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<Deposit> {
        let Op::Deposit = Op::of(call)?;
        call.arguments.first().map_or(Ok(fresh as u32), |it| it.parse()).ok().map(Deposit)
    }

    /// Clients are sometimes paid with the same coin.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        draft.remove("client");
        for client in 1..=rng.between(1, 3) {
            let every_us = latency_us * rng.between(4, 16);
            draft.put(format!("client c{client} every {every_us}us deposit or deposit 1000"));
        }
        draft.put("set client-tries 40");
        crate::common::random::shorten(draft, latency_us, 400);
    }

    /// Any one miner can extend the chain, but each client needs its own node.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn ignores_command(node: &Node, command: u8, _: &[u64]) -> Option<&'static str> {
        let Node::Miner(miner) = node else { return None };
        (miner.behaviour.map(Admin::index) == Some(command)).then_some("is already such a traitor")
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        let (event, did, rule) = match Invariant::at(violation.check) {
            Some(Invariant::OnlyValid | Invariant::SpentOnce) => (
                Event::Forge,
                "mined an invalid block",
                "Proof of work does not make a block valid, so every node must check it.",
            ),
            Some(Invariant::SameRules) => (
                Event::Reject,
                "rejected a block",
                "Nodes that disagree about what is valid may never follow the same chain again.",
            ),
            Some(Invariant::MostWork) => (
                Event::Publish,
                "published its secret chain",
                "Easy blocks are cheap to make, so nodes must compare work and not length.",
            ),
            Some(Invariant::Final) => (
                Event::Confirm,
                "confirmed a payment",
                "Any block can be replaced. Each further confirmation only makes that less likely.",
            ),
            _ => return Cause::default(),
        };
        cause(PriorEvents::new(violation, trace, names).latest(event, did), rule)
    }
}
