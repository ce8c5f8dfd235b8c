//! The protocol `registry`: ZooKeeper's sessions, ephemeral sequential znodes and watches, on an
//! ensemble that runs Zab, with recipes for service discovery, election and semaphores.

mod check;
mod client;
mod declare;
mod explain;
mod history;
mod message;
mod picture;
mod rules;
mod server;
mod services;
mod session;
mod situation;
#[cfg(test)]
mod tests;

use crate::common::checks::remains::nothing_at_stake;
use crate::kit::*;
use crate::zab;
use alloc::format;
use declare::{Config, Invariant, Op, STORE};
use message::{Message, Record};

/// The protocol.
pub struct Registry;

/// The registry's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// One of the timers of a server's Zab.
    Zab(zab::Timer),
    /// A follower reports the sessions that it has heard from, or the leader expires sessions.
    Tick,
    /// A session sends its next ping.
    Ping,
    /// A session moves to the next server.
    Reconnect,
    /// A holder has finished a piece of work.
    Work,
    /// A call to a worker has timed out.
    Retry,
}

nodes! {
    /// A server of the ensemble, a worker, the store or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(Box<server::Server>),
        Worker(Box<services::Worker>),
        Store(services::Store),
        Client(Box<client::Client>),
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

impl Protocol for Registry {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names = Names::aliases(&["zookeeper", "service-registry", "service-discovery"]);
    const HANGING_DISK: Option<HangingDisk> = Some(HangingDisk::MAJORITY);

    hooks! {
        config = Config::new,
        explain = explain::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
        examine_loss = nothing_at_stake,
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<UnitRequest> {
        let has_key = !Op::of(call)?.row().arguments.is_empty();
        (!has_key || !call.arguments.is_empty()).then(|| UnitRequest::parse(call, fresh, has_key))
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Zab(zab::Timer::Election))
    }

    /// Three clients contend, and one of them pauses for long enough to lose its session.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        const WORK: &[&str] = &["acquire x", "acquire x or call", "elect x or call or resign"];
        zab::shape_random_run(draft, 170 * latency_us, rng);
        for client in 1..=3 {
            let every_us = latency_us * rng.between(2, 20);
            draft.put(format!("client c{client} every {every_us}us {}", rng.pick(WORK)));
        }
        for node in ["c1", "w1"] {
            let [at_us, for_us] = [70, 80].map(|most| latency_us * rng.between(20, most));
            draft.put(format!("at {at_us}us pause {node} for {for_us}us"));
        }
    }

    fn judgement(view: &WorldView<Registry>, check: u8) -> Judgement {
        let has_store = view.config().services.all(STORE).next().is_some();
        if check == Invariant::Fencing.index() && !has_store {
            return Judgement::not_judged("there is no store; add “set stores 1”");
        }
        view.checker().judgement(check)
    }
}
