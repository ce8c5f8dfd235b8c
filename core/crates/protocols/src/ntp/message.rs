//! The messages and client operations. This protocol stores nothing on disk.

use super::reply::Reply;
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

messages! {
    /// A network message. Timestamps are wall clock readings, in µs since midnight.
    #[derive(Clone, Copy, PartialEq, Eq, Hash)]
    pub enum Message {
        /// A host asks a source for the time (NTP mode 3). `number` models the random low bits of
        /// NTP's origin timestamp, which distinguish two polls sent at the same clock reading.
        Poll {
            /// The host's count of its polls to this source.
            number: u64,
            /// t1: the host's clock when it sent the poll.
            origin: u64,
        } = message("poll", Symbol::Ask, "poll"),
        /// The source answers (mode 4). A host that serves time puts its stratum, root delay and
        /// root dispersion into the high bits of `number` and `origin`.
        Stamps {
            /// The poll's number.
            number: u64,
            /// t1, copied from the poll.
            origin: u64,
            /// t2: the source's clock when the poll arrived.
            received: u64,
            /// t3: the source's clock when it sent the reply.
            transmitted: u64,
        } = message("stamps", Symbol::Carry, "reply with t1 to t3"),
        /// A client's request.
        Ask(RequestId, Call) = message("ask", Symbol::Request, "request"),
        /// The reply to a client's request.
        Told(RequestId, Answer) = message("told", Symbol::Reply, "reply"),
    }
}

/// Counterexamples print messages, so this unpacks the stratum and root values of a host's reply.
impl fmt::Debug for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Poll { number, origin } => {
                f.debug_struct("Poll").field("number", number).field("origin", origin).finish()
            }
            Message::Stamps { .. } => {
                let reply = Reply::of(self).ok_or(fmt::Error)?;
                let mut fields = f.debug_struct("Stamps");
                fields
                    .field("number", &reply.number)
                    .field("origin", &reply.origin)
                    .field("received", &reply.received)
                    .field("transmitted", &reply.transmitted);
                if reply.stratum > 1 {
                    fields.field("stratum", &reply.stratum).field("root", &reply.root);
                }
                fields.finish()
            }
            Message::Ask(id, call) => f.debug_tuple("Ask").field(id).field(call).finish(),
            Message::Told(id, answer) => f.debug_tuple("Told").field(id).field(answer).finish(),
        }
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
    fn number(&self) -> u64 {
        match self {
            Message::Poll { number, .. } => *number,
            Message::Stamps { .. } => Reply::of(self).map_or(0, |reply| reply.number),
            Message::Ask(id, _) | Message::Told(id, _) => id.number,
        }
    }
    fn bytes(&self) -> u32 {
        // An NTP packet of 48 bytes, and headers.
        76
    }
}
