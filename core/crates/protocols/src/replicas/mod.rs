//! A replica set in the style of MongoDB: a primary takes the writes, and any replica serves
//! reads, however far it lags. Clients carry tokens to get the four session guarantees (Terry et
//! al., "Session Guarantees for Weakly Consistent Replicated Data", 1994).

mod check;
mod client;
mod declare;
mod explain;
mod message;
mod picture;
mod server;
mod situation;
#[cfg(test)]
mod tests;

use crate::kit::*;
use crate::machine::{Answer, Command, KeyValue};
use alloc::format;
use declare::Config;
use message::{Message, Record};

/// The protocol.
pub struct Replicas;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A secondary has not heard from a primary in time.
    Election,
    /// A primary's next heartbeat.
    Heartbeat,
    /// A client has waited too long for a reply.
    Retry,
}

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug)]
    pub enum Node {
        Server(server::Server),
        Client(client::Client),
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

impl Protocol for Replicas {
    type Process = Node;
    type Machine = KeyValue;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names =
        Names::aliases(&["session-guarantees", "replica-set"]).related(&["mongodb"]);

    hooks! {
        config = Config::new,
        request = |call, fresh| Command::parse(&call.name, &call.arguments, fresh),
        judgement = |view, check| view.checker().judgement(check),
        explain = explain::explain,
        conclude = |view, check| view.checker().conclude(view, check),
        examine_loss = check::examine_loss,
        why_not = explain::why_not,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }

    /// Short runs in which clients both read and write, with partitions that cause failovers.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        if rng.percent(40) {
            draft.put("set guarantees all");
        }
        draft.put(format!("nodes {}", rng.pick(&[2, 3, 3, 3, 3, 4, 5])));
        draft.remove("client");
        for client in 1..=rng.between(2, 3) {
            let every_us = latency_us * rng.between(3, 8);
            draft.put(format!(
                "client c{client} every {every_us}us put x or get x or put y or get y"
            ));
        }
        let others = rng.pick(&["", "crash", "pause link", "crash disk", "crash pause clock link"]);
        let (intensity, until_us) = (rng.between(6, 10), latency_us * 140);
        draft.put(format!("chaos intensity={intensity} partition {others} until {until_us}us"));
        // Two primaries at once, for long enough that clients use both.
        for start in [20, 85].into_iter().filter(|_| rng.percent(50)) {
            draft.put(format!("at {}us partition leader | follower", latency_us * start));
            draft.put(format!("at {}us heal", latency_us * (start + 50)));
        }
        draft.put(format!("end {}us", latency_us * 170));
    }

    fn election_timer() -> Option<Timer> {
        Some(Timer::Election)
    }
}
