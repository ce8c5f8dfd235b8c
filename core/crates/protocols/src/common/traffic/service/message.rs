//! Requests and replies between services.

use crate::kit::*;

/// The user's request that a call serves: its client, and its number there.
pub type Origin = (NodeId, u64);

/// One attempt at a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// No other attempt of the same caller has this ID.
    pub id: u64,
    pub origin: Origin,
    /// Which of a [`Plan`](super::Plan)'s routes it takes.
    pub route: u8,
    pub key: u64,
    /// A hexadecimal digit for each hop from the client: how many attempts came before this one.
    pub lineage: u32,
    /// How long the server has to answer. As in gRPC it is relative, so clocks need not agree.
    pub deadline_us: u64,
}

impl Request {
    /// Whether it is a retry or a hedge, or was caused by one.
    pub fn is_retry(&self) -> bool {
        self.lineage != 0
    }
}

/// How a request or a call ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    Ok,
    /// An optional part is missing.
    Degraded,
    Error,
    /// The queue is full, the rate limit is reached or the process is not running.
    Refused,
    /// The deadline had passed, so the work was not started.
    Expired,
    Timeout,
    BreakerOpen,
    BulkheadFull,
}

impl Outcome {
    pub fn is_success(self) -> bool {
        matches!(self, Outcome::Ok | Outcome::Degraded)
    }

    pub const fn word(self) -> &'static str {
        [
            "ok",
            "degraded",
            "error",
            "refused",
            "expired",
            "timeout",
            "breaker open",
            "bulkhead full",
        ][self as usize]
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rpc {
    Request(Request),
    Reply { id: u64, outcome: Outcome, value: u64 },
}

message_kinds! {
    pub enum Kind {
        Request = message("request", Symbol::Request, "request"),
        Retry = message("retry", Symbol::Request, "retry"),
        Reply = message("reply", Symbol::Reply, "reply"),
        Error = message("error", Symbol::Refuse, "error"),
    }
}

impl Wire for Rpc {
    fn kind(&self) -> u8 {
        match self {
            Rpc::Request(request) if request.is_retry() => Kind::Retry.index(),
            Rpc::Request(_) => Kind::Request.index(),
            Rpc::Reply { outcome, .. } if outcome.is_success() => Kind::Reply.index(),
            Rpc::Reply { .. } => Kind::Error.index(),
        }
    }
}

impl Rpc {
    /// The reply from a machine whose process is not running.
    pub fn connection_refused(&self) -> Option<Rpc> {
        let Rpc::Request(Request { id, .. }) = *self else { return None };
        Some(Rpc::Reply { id, outcome: Outcome::Refused, value: 0 })
    }
}
