//! Remote procedure calls with retries. A client asks a server to add to a counter, and gets either
//! a reply or a timeout. Depending on the settings, the call has at-most-once, at-least-once or
//! exactly-once semantics (Birrell and Nelson, "Implementing Remote Procedure Calls", 1984, §3;
//! Spector, "Performing Remote Operations Efficiently", 1982). For why a timeout does not reveal
//! what happened, see Kleppmann, "Designing Data-Intensive Applications" (2017), chapter 8,
//! "Unreliable Networks".
//!
//! - `retry never`, `keys off`: the client asks once. The effect is had once or not at all.
//! - `retry until-answered`, `keys off`: it asks again. The effect is had once or more often.
//! - `keys on`: the server knows a retry by its key. With retries the effect is had exactly once.

mod check;
mod client;
mod compatibility;
mod declare;
mod digest;
mod explain;
mod message;
mod picture;
mod random;
mod rules;
mod schema;
mod server;
mod situation;
#[cfg(test)]
mod tests;
mod wire;

pub use declare::Config;
pub use message::{Call, Counter, Key, Message, Method, Payload, Record, Total};
pub use rules::{Rule, Rules};

use crate::common::checks::deferred::judge_so_far;
use crate::common::checks::remains::as_concluded;
use crate::kit::*;
use declare::Op;

/// The protocol.
pub struct Rpc;

/// The client's only timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// The timeout of a request.
    Patience,
}

nodes! {
    /// A server or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Server(server::Server),
        Client(client::Client),
    }
    impl Process for Node {
        type Message = Message;
        type Record = Record;
        type Request = Call;
        type Response = Total;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for Rpc {
    type Process = Node;
    type Machine = Counter;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] =
        &[Prerequisite::on_choice(&["tip"], "encoding", &["protobuf"])];
    const NAMES: Names = Names::aliases(&["remote-procedure-call"]);

    hooks! {
        config = Config::new,
        judgement = judge_so_far,
        conclude = |view, check| view.checker().judgement(check),
        examine_loss = |view, check| as_concluded(view, check, &[declare::Invariant::AtLeastOnce]),
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = |message| Some(picture::label(message)),
        adjust_random_run = random::adjust,
    }

    fn request(call: &OperationCall, _fresh: u64) -> Option<Call> {
        match Op::of(call)? {
            Op::Add => call.arguments.first().map_or(Ok(1), |it| it.parse()).ok().map(Call::Add),
            Op::Read => Some(Call::Read),
        }
    }

    fn overrules(config: &Config, _: u16, parameter: &str) -> Option<(u64, &'static str)> {
        (parameter == "version" && !config.is_encoded)
            .then_some((1, "plain requests have no versions, so add “set encoding protobuf”"))
    }

    fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        explain::explain(violation, trace, names).unwrap_or_default()
    }

    /// No server can replace another, so all of them must be up.
    fn suffices(_config: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }
}
