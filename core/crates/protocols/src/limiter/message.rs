//! Requests, their outcomes, and the messages that carry them.

use super::allowance::Allowance;
use crate::common::traffic::picture::rounded;
use crate::common::traffic::rate_limit::Decision;
use crate::kit::*;
use core::fmt;

/// A scenario's operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Call;

impl fmt::Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("call")
    }
}

/// How a request ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    Served,
    /// The client is over its limit, as with HTTP status 429.
    Limited {
        retry_after_us: u64,
    },
    /// The backend is overloaded, as with HTTP status 503.
    Shed,
    /// A node that the request needs is down or out of reach.
    Unavailable,
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Outcome::Served => f.write_str("ok"),
            Outcome::Limited { retry_after_us } => {
                write!(f, "retry in {}", rounded(retry_after_us))
            }
            Outcome::Shed => f.write_str("overloaded"),
            Outcome::Unavailable => f.write_str("unavailable"),
        }
    }
}

/// What clients believe that they talk to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Api;

impl Machine for Api {
    type Command = Call;
    type Answer = Outcome;

    fn apply(&mut self, _: &Call) -> Outcome {
        Outcome::Served
    }

    fn part<'a>(&self, _: &'a Call) -> &'a str {
        ""
    }

    fn is_refusal(outcome: &Outcome) -> bool {
        *outcome != Outcome::Served
    }
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Request {
    /// The client's place among the clients.
    pub client: u16,
    pub id: u64,
    pub is_low_priority: bool,
}

messages! {
    /// A `ticket` identifies a gateway's question to the counter. Lists have one item per client.
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Request(Request) = message("request", Symbol::Request, "request"),
        Reply { id: u64, outcome: Outcome } = message("reply", Symbol::Reply, "reply"),
        Refusal { id: u64, outcome: Outcome } = message("refusal", Symbol::Refuse, "refusal"),
        /// `waited_us` is how long the gateway held the request.
        Forward { request: Request, waited_us: u64 } =
            message("forward", Symbol::Carry, "passed request"),
        Result { request: Request, outcome: Outcome } = message("result", Symbol::Stored, "result"),
        Take { ticket: u64, client: u16 } = message("take", Symbol::Ask, "take a token"),
        Decision { ticket: u64, client: u16, decision: Decision } =
            message("decision", Symbol::Grant, "decision"),
        CounterDown { ticket: u64 } = message("counter-down", Symbol::Refuse, "connection refused"),
        Read { ticket: u64, client: u16 } = message("read", Symbol::Ask, "read the count"),
        Count { ticket: u64, allowance: Allowance, now_us: u64 } =
            message("count", Symbol::Grant, "count"),
        Write { client: u16, allowance: Allowance } =
            message("write", Symbol::Carry, "write the count"),
        /// `round` is the time of sending on the gateway's clock.
        Renew { round: u64, held: Vec<u64>, demand: Vec<u64> } =
            message("renew", Symbol::Ask, "lease renewal"),
        Lease { round: u64, rates: Vec<u64>, lasts_us: u64 } = message("lease", Symbol::Grant, "lease"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
}
