//! All messages on the wire: the register's own, and those that compare Merkle trees.

use super::merkle::Place;
use super::message::{self as register, HEADER_BYTES, Objects, objects_bytes};
use crate::kit::*;
use core::hash::{Hash, Hasher};
use happens_before_primitives::merkle::Digest;

/// A key range and an index, as two 16-bit numbers.
const PLACE_BYTES: usize = 4;
/// The number of a round, a depth and a level.
const ROUND_BYTES: usize = 10;

message_kinds! {
    pub enum Kind {
        Put = message("put", Symbol::Request, "put"),
        Get = message("get", Symbol::Request, "get"),
        Written = message("written", Symbol::Reply, "reply"),
        Found = message("found", Symbol::Reply, "reply"),
        Store = message("store", Symbol::Carry, "Store"),
        Taken = message("taken", Symbol::Stored, "Ack"),
        Fetch = message("fetch", Symbol::Ask, "Fetch"),
        Have = message("have", Symbol::Grant, "Value"),
        Compare = message("compare", Symbol::Pulse, "anti-entropy"),
        Differ = message("differ", Symbol::Carry, "Diff"),
        Hashes = message("hashes", Symbol::Pulse, "hashes"),
        Leaves = message("leaves", Symbol::Carry, "keys of leaves"),
    }
}

/// Any message between two nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Message {
    /// A message that does not concern Merkle trees.
    Register(register::Message),
    /// One step of the descent through two replicas' trees.
    Hashes(Hashes),
    /// The end of the descent. Its answer is a `Differ`.
    Leaves(Leaves),
}

/// Some hashes from one level of the sender's trees, sorted by position.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Hashes {
    pub(super) round: u64,
    pub(super) depth: u8,
    pub(super) level: u8,
    pub(super) nodes: Vec<(Place, Digest)>,
}

/// The leaves that differ, in order, and all that the sender stores in them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leaves {
    pub(super) round: u64,
    pub(super) places: Vec<Place>,
    pub(super) objects: Objects,
}

impl Message {
    /// The register's message in it, if it has one.
    pub fn register(&self) -> Option<&register::Message> {
        match self {
            Message::Register(message) => Some(message),
            _ => None,
        }
    }
}

impl From<register::Message> for Message {
    fn from(message: register::Message) -> Message {
        Message::Register(message)
    }
}

/// Wrapping a register's message must not change its hash, because digests depend on it.
impl Hash for Message {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Message::Register(message) => message.hash(state),
            Message::Hashes(hashes) => (Kind::Hashes, hashes).hash(state),
            Message::Leaves(leaves) => (Kind::Leaves, leaves).hash(state),
        }
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        match self {
            Self::Register(register::Message::Put(..)) => Kind::Put,
            Self::Register(register::Message::Get(..)) => Kind::Get,
            Self::Register(register::Message::Written(..)) => Kind::Written,
            Self::Register(register::Message::Found(..)) => Kind::Found,
            Self::Register(register::Message::Store(..)) => Kind::Store,
            Self::Register(register::Message::Taken(..)) => Kind::Taken,
            Self::Register(register::Message::Fetch(..)) => Kind::Fetch,
            Self::Register(register::Message::Have(..)) => Kind::Have,
            Self::Register(register::Message::Compare(..)) => Kind::Compare,
            Self::Register(register::Message::Differ(..)) => Kind::Differ,
            Message::Hashes(_) => Kind::Hashes,
            Message::Leaves(_) => Kind::Leaves,
        }
        .index()
    }

    fn number(&self) -> u64 {
        self.register().map_or(0, Wire::number)
    }

    fn bytes(&self) -> u32 {
        let body = match self {
            Message::Register(message) => return message.bytes(),
            Message::Hashes(hashes) => hashes.nodes.len() * (PLACE_BYTES + size_of::<Digest>()),
            Message::Leaves(it) => it.places.len() * PLACE_BYTES + objects_bytes(&it.objects),
        };
        (HEADER_BYTES + ROUND_BYTES + body) as u32
    }
}
