//! Gossip: in every round, each node exchanges updates with one random partner (Demers et al.,
//! "Epidemic Algorithms for Replicated Database Maintenance", 1987). This module implements push,
//! pull and push-pull rumour mongering, anti-entropy, which compares all the data of two nodes, and
//! tombstones (death certificates) for deletions.
//!
//! For the number of rounds needed to reach every node, see Pittel, "On Spreading a Rumor", 1987
//! (push) and Karp, Schindelhauer, Shenker and Vöcking, "Randomized Rumor Spreading", 2000
//! (push-pull).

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

pub use declare::{Config, Exchange, Stop};
pub use message::{Call, Heard, Message, Record, Stamp, Town, Update};
pub use rules::{Rule, Rules};

use crate::common::checks::remains::nothing_at_stake;
use crate::kit::*;
use declare::{Op, State};
use server::Server;

/// The protocol.
pub struct Gossip;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// Starts a server's next round.
    Round,
    /// A client's retry timeout.
    Retry,
}

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(Server),
        Client(Client<Node>),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Call;
        type Response = Heard;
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

impl Protocol for Gossip {
    type Process = Node;
    type Machine = Town;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] =
        &[Prerequisite::on_choice(&["feedback", "stop-after"], "stop", &["counter", "coin"])];
    const NAMES: Names = Names::aliases(&["epidemic", "gossip-protocol"]);

    hooks! {
        config = Config::new,
        judgement = |view, check| view.checker().judgement(check),
        examine_loss = nothing_at_stake,
        waits = why_not::waits,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = |view, _, events, history| picture::observe(view, events, history),
        label = picture::label,
    }

    fn request(call: &OperationCall, fresh: u64) -> Option<Call> {
        let key = call.arguments.first()?.as_str().into();
        match Op::of(call)? {
            Op::Tell => {
                let value = call.arguments.get(1).cloned().unwrap_or_else(|| fresh.to_string());
                Some(Call::Tell(key, value.as_str().into()))
            }
            Op::Delete => Some(Call::Delete(key)),
            Op::Read => Some(Call::Read(key)),
        }
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        explain::explain(violation, trace, names).unwrap_or_default()
    }
}
