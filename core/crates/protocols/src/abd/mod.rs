//! The ABD register (Attiya, Bar-Noy and Dolev 1995): an atomic register emulated by message
//! passing, which tolerates the failure of a minority of its replicas. Clients run both phases of
//! an operation, and replicas only reply. The invariants are in `check`.

mod check;
mod client;
mod declare;
mod explain;
mod message;
mod picture;
mod random;
mod replica;
mod rules;
mod situation;
#[cfg(test)]
mod tests;
mod why_not;

pub use self::client::Client;
pub use check::Invariants;
pub use declare::Config;
pub use message::{Content, Message, Record};
pub use replica::Replica;
pub use rules::{Rule, Rules};

use crate::kit::*;
use crate::machine::{Answer, Command, KeyValue};

/// The ABD register protocol.
pub struct Abd;

impl Config {
    /// The quorum size for this number of replicas.
    fn quorum(&self, servers: u16) -> u16 {
        if self.rules.is_on(Rule::Majority) { majority(servers) } else { servers.div_ceil(2) }
    }
}

/// The protocol's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client's retry timeout.
    Retry,
}

nodes! {
    /// A replica or a client.
    #[derive(Clone, Debug, Hash)]
    pub enum Node {
        Replica(Replica),
        Client(Client),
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

fn content_text(content: &Content) -> String {
    content.as_ref().map_or("nothing".to_string(), ToString::to_string)
}

impl Protocol for Abd {
    type Process = Node;
    type Machine = KeyValue;
    type Check = Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const NAMES: Names =
        Names::aliases(&["abd-register", "attiya-bar-noy-dolev", "atomic-register"]);
    const HANGING_DISK: Option<HangingDisk> = Some(HangingDisk::MAJORITY.leaderless());
    const RANDOM_RUNS: Option<&'static crate::world::RandomRuns> = Some(&random::RANDOM_RUNS);

    hooks! {
        config = Config::new,
        request = |call, fresh| Command::parse(&call.name, &call.arguments, fresh),
        judgement = |view, check| view.checker().judgement(check),
        explain = explain::explain,
        conclude = |view, check| view.checker().conclude(view, check),
        examine_loss = check::examine_loss,
        why_not = why_not::why_not,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = picture::label,
    }
}
