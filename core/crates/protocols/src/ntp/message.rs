//! The messages and client operations. This protocol stores nothing on disk.

use super::strata::Root;
use crate::kit::*;
use crate::language::Span;
use crate::stamps::wall_text;
use core::fmt::{self, Display};

/// A client operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    /// Reads the node's wall clock.
    Time,
    /// Runs a task of this length in µs, and reports how long it took. Without a length, the `task`
    /// parameter applies.
    Task(Option<u64>),
}

impl Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Call::Time => f.write_str("time"),
            Call::Task(None) => f.write_str("task"),
            Call::Task(Some(us)) => write!(f, "task {}", Span(*us)),
        }
    }
}

/// The response to a client operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The node's wall clock, µs since midnight.
    Time(u64),
    /// The task's duration as the node measured it, in µs.
    Took(i64),
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Time(wall_us) => f.write_str(&wall_text(*wall_us)),
            Answer::Took(us) => duration(*us).fmt(f),
        }
    }
}

/// Formats a signed duration, such as `50ms` or `-4950ms`.
pub fn duration(us: i64) -> impl Display {
    struct Signed(i64);
    impl Display for Signed {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            let sign = if self.0 < 0 { "-" } else { "" };
            write!(f, "{sign}{}", Span(self.0.unsigned_abs()))
        }
    }
    Signed(us)
}

/// A placeholder state machine that always answers midnight. Clocks are not replicas of one object,
/// so replies are judged by this protocol's own checks instead.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Midnight;

impl Machine for Midnight {
    type Command = Call;
    type Answer = Answer;
    fn apply(&mut self, _call: &Call) -> Answer {
        Answer::Time(0)
    }
    fn part<'a>(&self, _call: &'a Call) -> &'a str {
        ""
    }
}

/// The reply to a poll: the fields of an NTP packet in mode 4 (RFC 5905, section 7.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reply {
    /// The poll's number.
    pub number: u64,
    /// t1, copied from the poll.
    pub origin: u64,
    /// t2: the sender's clock when the poll arrived.
    pub received: u64,
    /// t3: the sender's clock when the reply left.
    pub transmitted: u64,
    /// The sender's stratum, which is 1 for a source.
    pub stratum: u16,
    /// The sender's root delay and root dispersion, which are zero for a source.
    pub root: Root,
}

messages! {
    /// A network message. Timestamps are wall clock readings, in µs since midnight.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        /// A host asks a source for the time (NTP mode 3). `number` models the random low bits of
        /// NTP's origin timestamp, which distinguish two polls sent at the same clock reading.
        Poll {
            /// The host's count of its polls to this source.
            number: u64,
            /// t1: the host's clock when it sent the poll.
            origin: u64,
        } = message("poll", Symbol::Ask, "poll"),
        /// A source, or a host that serves time, answers a poll.
        Stamps(Reply) = message("stamps", Symbol::Carry, "reply with t1 to t3"),
        /// A client's request.
        Ask(RequestId, Call) = message("ask", Symbol::Request, "request"),
        /// The reply to a client's request.
        Told(RequestId, Answer) = message("told", Symbol::Reply, "reply"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
    fn number(&self) -> u64 {
        match self {
            Message::Poll { number, .. } => *number,
            Message::Stamps(reply) => reply.number,
            Message::Ask(id, _) | Message::Told(id, _) => id.number,
        }
    }
    fn bytes(&self) -> u32 {
        // An NTP packet of 48 bytes, and headers.
        76
    }
}
