//! Zab, ZooKeeper's atomic broadcast. The algorithm is in `server`, with one file for the election
//! and one for each role. The protocol `registry` runs the same server under its data tree.

mod check;
mod database;
mod declare;
mod explain;
mod log;
mod message;
mod picture;
mod rules;
mod server;
mod situation;
#[cfg(test)]
mod tests;
pub(crate) mod tree;

pub(crate) use database::{Change, Txn, Zxid};
pub(crate) use declare::{
    Config, ELECTION_TIMEOUT, Event, FINALIZE_WAIT, HEARTBEAT, SNAPSHOT_EVERY,
};
pub(crate) use log::Record;
pub(crate) use message::{Message, Packet};
pub(crate) use server::Server;

use crate::common::checks::survival::judge_survival;
use crate::kit::*;
use crate::machine::{Answer, Command, KeyValue};
use alloc::format;
use declare::State;

/// The protocol.
pub struct Zab;

/// Zab's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A voter sends its vote again, a follower gives up on its leader, or a prospective leader
    /// gives up on its followers.
    Election,
    /// The wait for a better vote ends.
    Finalize,
    /// A leader pings its followers and checks that it still has a quorum.
    Heartbeat,
    /// A client's retry timeout.
    Retry,
}

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(Box<Server>),
        Client(Client<Node>),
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

impl ClientProtocol for Node {
    stock_client!(Message::Request, Message::Reply, Timer::Retry, State::Client);

    fn client(config: &Config, cx: &Context<Node>) -> Client<Node> {
        Client::new(first_server(cx, &config.first_servers, 0), config.retry)
    }
}

impl Protocol for Zab {
    type Process = Node;
    type Machine = KeyValue;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["zookeeper-atomic-broadcast"]).related(&[
        "consensus",
        "log-replication",
        "state-machine-replication",
    ]);
    const HANGING_DISK: Option<HangingDisk> = Some(HangingDisk::MAJORITY);

    hooks! {
        config = Config::new,
        request = |call, fresh| Command::parse(&call.name, &call.arguments, fresh),
        judgement = |view, check| view.checker().judgement(check),
        explain = explain::explain,
        conclude = conclude,
        examine_loss = check::examine_loss,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Election)
    }

    /// Recovery is brief, so random faults seldom hit it. Some are therefore aimed at its steps.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        const STEPS: &[&str] = &["new-epoch", "accept-epoch", "synced", "leader", "propose"];
        shape_random_run(draft, 240 * latency_us, rng);
        // These faults name two servers.
        if draft.get("nodes") == Some("1") {
            return;
        }
        for _ in 0..rng.between(0, 3) {
            let (step, server) = (rng.pick(STEPS), rng.between(1, 2));
            let fault = rng.pick(&["crash n1", "crash n2", "partition n1 | n2", "crash leader"]);
            let until_us = latency_us * rng.between(30, 180);
            draft.put(format!("when {step} of n{server} by {until_us}us: {fault}"));
            draft.put(format!("at {until_us}us restart all"));
            draft.put(format!("at {until_us}us heal"));
        }
    }
}

fn conclude(view: &WorldView<Zab>, check: u8) -> Result<Judgement, Finding> {
    judge_survival(view, check, declare::Invariant::Durability, || view.checker().find_loss(view))
}

/// Makes a random run end at this time, with faults from the first election until shortly before.
/// Some runs also get an unreliable network, to exercise the connections.
pub(crate) fn shape_random_run(draft: &mut Draft, end_us: u64, rng: &mut Rng) {
    for fault in ["loss 1%", "duplicate 10%", "reorder 10%"] {
        if rng.percent(30) {
            draft.put(format!("at {}us {fault}", end_us / 50));
        }
    }
    let faults = draft.get("chaos").and_then(|line| line.split(" from ").next()).map(String::from);
    if let Some(faults) = faults {
        draft.remove("chaos");
        draft.put(format!("chaos {faults} from {}us until {}us", end_us / 50, end_us / 6 * 5));
    }
    draft.put(format!("end {end_us}us"));
}
