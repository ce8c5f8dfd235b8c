//! Requests and replies, and the telemetry that goes to the collector over the same network.

use super::histogram::Histogram;
use super::spans::Span;
use crate::common::traffic::service::{self, Rpc};
use crate::kit::*;

#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// Only a request has a `traceparent` header.
    Rpc {
        rpc: Rpc,
        traceparent: String,
    },
    Spans(Vec<Span>),
    /// A web server's latencies since it started, as of a time on its monotonic clock.
    Histogram {
        at_us: u64,
        histogram: Histogram,
    },
}

message_kinds! {
    /// The first four are in the places that [`Rpc`] gives them.
    pub enum Kind {
        Request = *service::Kind::Request.row(),
        Retry = *service::Kind::Retry.row(),
        Reply = *service::Kind::Reply.row(),
        Error = *service::Kind::Error.row(),
        Spans = message("spans", Symbol::Carry, "spans"),
        Histogram = message("histogram", Symbol::Pulse, "histogram"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        match self {
            Message::Rpc { rpc, .. } => rpc.kind(),
            Message::Spans(_) => Kind::Spans.index(),
            Message::Histogram { .. } => Kind::Histogram.index(),
        }
    }
}
