//! A causally consistent store across sites, after COPS-GT (Lloyd, Freedman, Kaminsky and
//! Andersen, "Don't Settle for Eventual", 2011). Each site divides the keys among its shards and
//! answers its clients alone. A write from another site stays hidden until its causes are visible.

mod check;
mod client;
mod declare;
mod explain;
mod machine;
mod message;
mod picture;
mod shard;
mod situation;
#[cfg(test)]
mod tests;
mod topology;

use crate::common::checks::remains::nothing_at_stake;
use crate::kit::*;
use alloc::format;
use declare::{Config, Op};
use machine::{Call, Store, Values};
use message::{Message, Record};

/// The protocol.
pub struct CausalStore;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A shard sends again the writes that other sites have not confirmed.
    Resend,
    /// A client has waited too long for a reply.
    Retry,
}

nodes! {
    /// A shard or a client.
    #[derive(Clone, Debug)]
    pub enum Node {
        Shard(shard::Shard),
        Client(client::Client),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Call;
        type Response = Values;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for CausalStore {
    type Process = Node;
    type Machine = Store;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["causal-consistency", "cops", "causalstore"]);

    hooks! {
        config = Config::new,
        judgement = |view, check| view.checker().judgement(check),
        conclude = |view, check| view.checker().conclude(view, check),
        examine_loss = nothing_at_stake,
        explain = explain::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        label = picture::label,
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<Call> {
        let argument = |place: usize| call.arguments.get(place).map(|it| Text::from(it.as_str()));
        let key = argument(0)?;
        Some(match Op::of(call)? {
            Op::Put => Call::Put(key, argument(1).unwrap_or_else(|| fresh.to_string().into())),
            Op::Get => Call::Get(alloc::vec![key]),
            Op::MultiGet => Call::Get(alloc::vec![key, argument(1)?]),
        })
    }

    /// Short runs with busy clients. Slow links make writes overtake their dependencies, and make
    /// reads need their second round.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        let (nodes, sites) = *rng.pick(&[(4, 2), (4, 2), (5, 2), (6, 2), (6, 3)]);
        draft.put(format!("nodes {nodes}"));
        draft.put(format!("set sites {sites}"));
        draft.remove("client");
        for client in 1..=rng.between(3, 4) {
            let operations = rng.pick(&[
                "put x or put y",
                "put x or put y or get x or get y or mget x y",
                "put y or put z or get z or mget y x",
            ]);
            let every_us = latency_us * rng.between(2, 5);
            draft.put(format!("client c{client} every {every_us}us {operations}"));
        }
        draft.put(format!("latency c1->n{} {}us", rng.between(1, 2), latency_us * 3));
        for (from, to) in [(rng.between(1, 2), nodes), (nodes, rng.between(1, 2))] {
            draft.put(format!("latency n{from}->n{to} {}us", latency_us * rng.between(2, 6)));
        }
        draft.put(format!("set client-tries {}", rng.pick(&[2, 3, 10])));
        let faults = rng.pick(&["link", "partition link", "crash pause", "crash disk link", ""]);
        let (intensity, until_us) = (rng.between(4, 10), latency_us * 80);
        draft.put(format!("chaos intensity={intensity} {faults} until {until_us}us"));
        draft.put(format!("end {}us", latency_us * 110));
    }

    /// No shard can stand in for another.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn overrules(config: &Config, _: u16, parameter: &str) -> Option<(u64, &'static str)> {
        let sites = u64::from(config.topology.sites);
        (parameter == "sites").then_some((sites, "each site needs at least two shards"))
    }
}
