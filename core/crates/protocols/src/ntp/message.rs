//! What travels, what clients ask and hear. Nothing is stored: a clock does not need a disk.

use super::reply::Reply;
use crate::kit::*;
use crate::language::Span;
use crate::stamps::wall_text;
use core::fmt::{self, Display};

/// What a client asks of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    /// What time it is.
    Time,
    /// To do something that takes so long, µs, and to say how long it took. Without a length:
    /// as long as the text sets.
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

/// What it hears.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The node's wall clock, µs since midnight.
    Time(u64),
    /// So long the task took, says the node, µs.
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

/// A duration as people write it: `50ms`, `-4950ms`.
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

/// Clocks are no copies of one object: what a client hears is judged by the room's own checks,
/// and this machine explains no answer but that at midnight.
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
    /// Between nodes, and between nodes and clients. Times are wall clocks', µs since midnight.
    #[derive(Clone, Copy, PartialEq, Eq, Hash)]
    pub enum Message {
        /// A node asks a source for the time (NTP's mode 3). The number stands for what NTP puts
        /// into the low bits of the origin timestamp: it tells two polls from each other that left
        /// at the same time by the clock.
        Poll {
            /// Counts the node's polls of this source.
            number: u64,
            /// t1: the node's clock.
            origin: u64,
        } = message("poll", Symbol::Ask, "poll"),
        /// The source answers (mode 4). A host that serves time puts its stratum, root delay and
        /// root dispersion into the high bits of `number` and `origin`.
        Stamps {
            /// Of the poll.
            number: u64,
            /// t1, as the poll has it.
            origin: u64,
            /// t2: the source's clock when the poll came.
            received: u64,
            /// t3: the source's clock now.
            transmitted: u64,
        } = message("stamps", Symbol::Carry, "reply with t1 to t3"),
        /// A client asks.
        Ask(RequestId, Call) = message("ask", Symbol::Request, "request"),
        /// It is answered.
        Told(RequestId, Answer) = message("told", Symbol::Reply, "reply"),
    }
}

/// Counterexamples print messages, so a host's reply shows its header apart from the other fields.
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
