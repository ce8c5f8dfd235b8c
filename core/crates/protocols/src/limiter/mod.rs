//! Rate limiting and load shedding. Gateways limit each client's requests before they reach a
//! backend, which sheds what it still cannot take.
//!
//! The servers are the gateways. b1 is the backend, and r1 is the counter that gateways can share.

mod allowance;
mod backend;
mod check;
mod client;
mod counter;
mod declare;
mod gateway;
mod leases;
mod message;
mod picture;
mod random;
mod situation;
#[cfg(test)]
mod tests;

use crate::kit::*;
use declare::{Config, Op, Sharing};
use message::{Api, Call, Message, Outcome};

/// The protocol.
pub struct Limiter;

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A client starts its next request.
    Arrival,
    /// One of a node's alarms is due.
    Alarm,
    /// A gateway renews its lease.
    Renew,
}

nodes! {
    /// A gateway, the backend, the counter or a client.
    #[derive(Clone, Debug)]
    pub enum Node {
        Gateway(gateway::Gateway),
        Backend(backend::Backend),
        Counter(counter::Counter),
        Client(client::Caller),
    }
    impl Process for Node {
        type Message = Message;
        type Record = ();
        type Request = Call;
        type Response = Outcome;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Protocol for Limiter {
    type Process = Node;
    type Machine = Api;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] = &[
        Prerequisite::on_choice(&["fallback"], "sharing", &["counter", "leases"]),
        Prerequisite::on_choice(&["counter-timeout"], "sharing", &["counter"]),
        Prerequisite::on_choice(&["lease"], "sharing", &["leases"]),
    ];
    const NAMES: Names = Names::aliases(&[
        "rate-limiter",
        "rate-limiting",
        "rate-limit",
        "rate-limits",
        "token-bucket",
    ]);

    hooks! {
        request = |call, _| Op::of(call).map(|Op::Call| Call),
        judgement = check::judgement,
        explain = check::explain,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = |message| Some(picture::label(message)),
        adjust_random_run = random::adjust,
    }

    fn config(setup: &Setup) -> Config {
        let mut config = Config::new(setup);
        let (quota, gateways) = (&mut config.quota, u64::from(setup.servers));
        if config.sharing != Sharing::Counter {
            quota.burst = quota.burst.max(gateways);
        }
        if config.sharing == Sharing::Split {
            quota.per_second = quota.per_second.max(gateways);
        }
        config
    }

    fn overrules(config: &Config, gateways: u16, parameter: &str) -> Option<(u64, &'static str)> {
        let value = match parameter {
            "limit" => config.quota.per_second,
            "burst" => config.quota.burst,
            _ => return None,
        };
        let is_raised = gateways > 1 && value == u64::from(gateways);
        is_raised.then_some((value, "each gateway needs a share of at least 1"))
    }

    /// Clients do not fail over, so every gateway is needed.
    fn suffices(_: &Config, servers: u16, up: &[NodeId]) -> bool {
        up.len() >= usize::from(servers)
    }

    fn connection_refused(message: &Message) -> Option<Message> {
        let outcome = Outcome::Unavailable;
        match *message {
            Message::Request(request) => Some(Message::Refusal { id: request.id, outcome }),
            Message::Forward { request, .. } => Some(Message::Result { request, outcome }),
            Message::Take { ticket, .. } | Message::Read { ticket, .. } => {
                Some(Message::CounterDown { ticket })
            }
            _ => None,
        }
    }
}
