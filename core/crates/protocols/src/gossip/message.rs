//! The messages, disk records and client operations.

use crate::kit::*;
use core::fmt::{self, Display};
use litemap::LiteMap;

/// A Lamport timestamp (Lamport 1978) that orders the updates of a key. The node ID breaks ties.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    /// One more than the highest count that the issuing node had seen.
    pub count: u64,
    /// The node that issued it.
    pub node: NodeId,
}

/// A timestamped write to a key. A deletion has no value; this is a tombstone, or death
/// certificate.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    /// The key.
    pub key: Text,
    /// The update's logical timestamp.
    pub stamp: Stamp,
    /// The new value, or `None` for a deletion.
    pub value: Option<Text>,
    /// The issuing node's wall clock at the time of the update, in µs. Used only to expire
    /// tombstones.
    pub at_us: u64,
}

impl Update {
    fn bytes(&self) -> u32 {
        32 + self.key.len() as u32 + self.value.as_ref().map_or_default(|value| value.len() as u32)
    }
}

/// Several updates, shared by all copies of a message.
pub type Updates = Rc<[Update]>;

messages! {
    /// A message between two servers, or between a client and a server.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        /// Hot rumours for a partner. With `pull`, the partner replies with its own.
        Push { updates: Updates, pull: bool } = message("push", Symbol::Carry, "push"),
        /// Asks a partner for its hot rumours.
        Pull = message("pull", Symbol::Ask, "pull"),
        Tell(Updates) = message("tell", Symbol::Carry, "pull reply"),
        /// For each rumour received, whether it was new to the receiver.
        Feedback(Rc<[(Stamp, bool)]>) = message("feedback", Symbol::Stored, "feedback"),
        /// Starts anti-entropy with all the updates that the sender has.
        Compare(Updates) = message("compare", Symbol::Ask, "anti-entropy"),
        Differ(Updates) = message("differ", Symbol::Carry, "anti-entropy reply"),
        Request(RequestId, Call) = message("request", Symbol::Request, "request"),
        Reply(RequestId, Heard) = message("reply", Symbol::Reply, "reply"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
    fn epoch(&self) -> u64 {
        match self {
            Message::Push { updates, .. }
            | Message::Tell(updates)
            | Message::Compare(updates)
            | Message::Differ(updates) => {
                updates.iter().map(|update| update.stamp.count).max().unwrap_or(0)
            }
            _ => 0,
        }
    }
    fn number(&self) -> u64 {
        match self {
            Message::Request(id, _) | Message::Reply(id, _) => id.number,
            _ => 0,
        }
    }
    fn bytes(&self) -> u32 {
        40 + match self {
            Message::Push { updates, .. }
            | Message::Tell(updates)
            | Message::Compare(updates)
            | Message::Differ(updates) => updates.iter().map(Update::bytes).sum(),
            Message::Feedback(known) => known.len() as u32 * 16,
            _ => 24,
        }
    }
}

/// A disk record.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// The node has stored this update.
    Update(Update),
    /// The node has removed this key, leaving no tombstone.
    Forgotten(Text),
}

/// A client operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    /// Sets a key at one node, from where it spreads.
    Tell(Text, Text),
    /// Deletes a key at one node, from where that spreads.
    Delete(Text),
    /// Reads one node's value of a key.
    Read(Text),
}

impl Call {
    /// The key.
    pub fn key(&self) -> &Text {
        match self {
            Call::Tell(key, _) | Call::Delete(key) | Call::Read(key) => key,
        }
    }
}

impl Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Call::Tell(key, value) => write!(f, "tell {key} {value}"),
            Call::Delete(key) => write!(f, "delete {key}"),
            Call::Read(key) => write!(f, "read {key}"),
        }
    }
}

/// The response to a client operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Heard {
    /// The node has accepted the write and will spread it.
    Taken,
    /// The node's value for the key, if it has one.
    Value(Option<Text>),
}

impl Display for Heard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Heard::Taken => f.write_str("ok"),
            Heard::Value(None) => f.write_str("nothing"),
            Heard::Value(Some(value)) => f.write_str(value),
        }
    }
}

/// The sequential specification: a single key-value map. Gossip does not promise to behave like it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Town(LiteMap<Text, Text>);

impl Machine for Town {
    type Command = Call;
    type Answer = Heard;
    fn apply(&mut self, call: &Call) -> Heard {
        match call {
            Call::Tell(key, value) => drop(self.0.insert(key.clone(), value.clone())),
            Call::Delete(key) => drop(self.0.remove(key)),
            Call::Read(key) => return Heard::Value(self.0.get(key).cloned()),
        }
        Heard::Taken
    }
    fn part<'a>(&self, call: &'a Call) -> &'a str {
        call.key()
    }
}

/// Collects the updates that satisfy a predicate.
pub(super) fn matching<'a>(
    updates: impl Iterator<Item = &'a Update>,
    holds: impl Fn(&Update) -> bool,
) -> Updates {
    updates.filter(|update| holds(update)).cloned().collect::<Vec<_>>().into()
}
