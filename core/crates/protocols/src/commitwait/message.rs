//! The messages, the disk records, and the clients' transactions and results.

use super::declare::Op;
use crate::kit::*;
use crate::machine::OperationData;
use crate::world::WALL_START_US;
use core::fmt::{self, Display};
use core::hash::{Hash, Hasher};
use happens_before_primitives::clocks::Interval;

/// A version of a key: its timestamp in µs of wall-clock time, and its value.
pub type Version = (u64, Text);

/// A key and its version at some timestamp, or `None` if it had not been written yet.
pub type Found = (Text, Option<Version>);

messages! {
    /// A message between a client and a server. Timestamps are wall-clock time in µs.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        /// Writes a value to a key.
        Write(RequestId, Text, Text) = message("write", Symbol::Request, "write"),
        /// The write has committed with this timestamp.
        Done(RequestId, u64) = message("done", Symbol::Reply, "reply"),
        /// Reads these keys as of this timestamp.
        Read(RequestId, Vec<Text>, u64) = message("read", Symbol::Ask, "read"),
        /// The result of a read.
        Values(RequestId, Vec<Found>) = message("values", Symbol::Reply, "reply"),
    }
}

impl Message {
    /// The request that this message belongs to.
    pub fn request(&self) -> RequestId {
        match self {
            Message::Write(id, ..)
            | Message::Done(id, _)
            | Message::Read(id, ..)
            | Message::Values(id, _) => *id,
        }
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
    fn number(&self) -> u64 {
        self.request().number
    }
}

/// A record on a server's disk: a write with its timestamp. The last record has the highest
/// timestamp that the server has issued.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    /// The ID of the request.
    pub request: RequestId,
    /// The write's timestamp, in µs.
    pub stamp: u64,
    /// The key.
    pub key: Text,
    /// Its new value.
    pub value: Text,
}

/// What a transaction does.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Wish {
    /// Sets a key.
    Put(Text, Text),
    /// Reads keys, all at one timestamp.
    Read(Vec<Text>),
}

/// A transaction for a client to run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Transaction {
    /// The write or read to perform.
    pub wish: Wish,
    /// A unique serial number.
    serial: Text,
}

impl Transaction {
    /// Parses one of the declared operations. `fresh` is used if the value is omitted.
    pub fn parse(call: &OperationCall, fresh: u64) -> Option<Transaction> {
        let argument = |index: usize| -> Option<Text> {
            call.arguments.get(index).map(|text| text.as_str().into())
        };
        let serial: Text = fresh.to_string().as_str().into();
        let key = argument(0)?;
        let wish = match Op::of(call)? {
            Op::Put => Wish::Put(key, argument(1).unwrap_or_else(|| serial.clone())),
            Op::Get => Wish::Read(alloc::vec![key]),
            Op::Snapshot => {
                let other = argument(1)?;
                let same = other == key;
                Wish::Read(if same { alloc::vec![key] } else { alloc::vec![key, other] })
            }
        };
        Some(Transaction { wish, serial })
    }
}

impl Display for Transaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.wish {
            Wish::Put(key, value) => write!(f, "put {key} {value}"),
            Wish::Read(keys) => {
                f.write_str(if keys.len() == 1 { "get" } else { "snapshot" })?;
                keys.iter().try_for_each(|key| write!(f, " {key}"))
            }
        }
    }
}

/// The result of a transaction. This protocol's own checks judge the results, so all answers
/// compare equal and the linearizability checker accepts any of them.
#[derive(Clone, Debug)]
pub enum Answer {
    /// The write has committed with this timestamp.
    Done(u64),
    /// The keys' versions as of this timestamp.
    Values(u64, Vec<Found>),
}

impl PartialEq for Answer {
    fn eq(&self, _other: &Answer) -> bool {
        true
    }
}

impl Eq for Answer {}

impl Hash for Answer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // Although all answers compare equal, the digest must still distinguish them.
        match self {
            Answer::Done(stamp) => stamp.hash(state),
            Answer::Values(at, found) => (at, found).hash(state),
        }
    }
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Done(stamp) => write!(f, "ok at {}", shown(*stamp)),
            Answer::Values(at, found) => {
                for (index, (key, version)) in found.iter().enumerate() {
                    let value = version.as_ref().map_or("nothing", |(_, value)| value);
                    write!(f, "{}{key} = {value}", if index > 0 { ", " } else { "" })?;
                }
                write!(f, " at {}", shown(*at))
            }
        }
    }
}

/// A specification that accepts any answer. Each transaction is checked as a separate history.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Anything;

impl Machine for Anything {
    type Command = Transaction;
    type Answer = Answer;
    fn apply(&mut self, _command: &Transaction) -> Answer {
        Answer::Done(0)
    }
    fn part<'a>(&self, command: &'a Transaction) -> &'a str {
        &command.serial
    }

    fn operation_data(command: &Transaction, answer: Option<&Answer>) -> Option<OperationData> {
        match (&command.wish, answer) {
            (Wish::Put(key, value), _) => Some(OperationData::put(key, value, answer.is_some())),
            (Wish::Read(keys), _) if keys.len() != 1 => None,
            (Wish::Read(keys), Some(Answer::Values(_, found))) => {
                let value = found.first().map(|(_, version)| Some(version.as_ref()?.1.clone()));
                Some(OperationData::get(&keys[0], value))
            }
            (Wish::Read(keys), _) => Some(OperationData::get(&keys[0], None)),
        }
    }
}

/// Converts a timestamp to µs since the start of the run, which is the scale of simulated time.
pub fn since_start_us(stamp: u64) -> u64 {
    stamp.saturating_sub(WALL_START_US)
}

/// Formats a duration, such as "12.200ms".
pub fn span(us: u64) -> String {
    alloc::format!("{}.{:03}ms", us / 1_000, us % 1_000)
}

/// Formats a timestamp relative to the start of the run, such as "12.200ms".
pub fn shown(stamp: u64) -> String {
    let minus = if stamp < WALL_START_US { "-" } else { "" };
    minus.to_string() + &span(stamp.abs_diff(WALL_START_US))
}

/// A timestamp on the scale of the true time. It is exact, because two can be 1 µs apart.
pub(super) fn stamp_text(stamp: u64) -> String {
    alloc::format!("{} ms", (stamp as i64 - WALL_START_US as i64) as f64 / 1_000.0)
}

/// The interval that should contain the true time: `TT.now()` (Corbett et al. 2012, table 1).
pub fn now(wall_us: u64, uncertainty_us: u64) -> Interval {
    Interval::around(wall_us, uncertainty_us)
}
