//! The messages, and the records that servers write to disk.

use super::merkle::Place;
use super::object::{Dot, Object, Seen, servers};
use crate::kit::*;
use happens_before_primitives::merkle::Digest;

/// Identifies a coordinator's operation. It is random, so that replies to earlier operations, even
/// from before a restart, do not match it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Op(pub u64);

/// A list of keys and their objects.
pub type Objects = Vec<(Text, Object)>;

/// The size of a message's header on the wire.
const HEADER_BYTES: usize = 64;
/// A key range and an index, as two 16-bit numbers.
const PLACE_BYTES: usize = 4;
/// The number of a round, a depth and a level.
const ROUND_BYTES: usize = 10;

pub fn objects_bytes(objects: &Objects) -> usize {
    objects.iter().map(|(key, object)| key.len() + object.bytes()).sum()
}

messages! {
    /// A message between a client and a coordinator, or between servers.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        /// A client's write, with the versions it has seen (§4.3: `put(key, context, object)`).
        Put(RequestId, Text, Text, Seen) = message("put", Symbol::Request, "put"),
        /// A client's read.
        Get(RequestId, Text) = message("get", Symbol::Request, "get"),
        /// The write's dot, and the object as it was right after the write.
        Written(RequestId, Dot, Object) = message("written", Symbol::Reply, "reply"),
        /// The result of a read.
        Found(RequestId, Object) = message("found", Symbol::Reply, "reply"),
        /// An object to store, on behalf of another server if one is named (§4.6).
        Store(Op, Text, Object, Option<NodeId>) = message("store", Symbol::Carry, "Store"),
        /// The object is on disk.
        Taken(Op) = message("taken", Symbol::Stored, "Ack"),
        /// A coordinator asks a replica for its object.
        Fetch(Op, Text) = message("fetch", Symbol::Ask, "Fetch"),
        /// The replica's object.
        Have(Op, Object) = message("have", Symbol::Grant, "Value"),
        /// Starts anti-entropy with a random round ID and the objects of all shared keys (§4.7).
        Compare(u64, Objects) = message("compare", Symbol::Pulse, "anti-entropy"),
        /// The reply in anti-entropy: the objects of which the sender has a different version.
        Differ(u64, Objects) = message("differ", Symbol::Carry, "Diff"),
        /// One step of the descent through two replicas' Merkle trees.
        Hashes(Hashes) = message("hashes", Symbol::Pulse, "hashes"),
        /// The end of the descent. Its answer is a `Differ`.
        Leaves(Leaves) = message("leaves", Symbol::Carry, "keys of leaves"),
    }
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

/// A record on a server's disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// The complete new state of a key.
    Object(Text, Object),
    /// The key is stored on behalf of this server.
    Hint(NodeId, Text),
    /// The hinted key has been delivered to this server.
    Delivered(NodeId, Text),
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn number(&self) -> u64 {
        match self {
            Message::Put(id, ..)
            | Message::Get(id, _)
            | Message::Written(id, ..)
            | Message::Found(id, _) => id.number,
            Message::Store(_, _, object, _) | Message::Have(_, object) => object.count(),
            Message::Compare(..) | Message::Differ(..) => 0,
            Message::Hashes(_) | Message::Leaves(_) => 0,
            Message::Taken(_) | Message::Fetch(..) => 0,
        }
    }

    fn bytes(&self) -> u32 {
        let body = match self {
            Message::Put(_, key, value, seen) => 16 + key.len() + value.len() + 16 * servers(seen),
            Message::Get(_, key) => 16 + key.len(),
            Message::Written(_, _, object) => 32 + object.bytes(),
            Message::Found(_, object) => 16 + object.bytes(),
            Message::Store(_, key, object, _) => 16 + key.len() + object.bytes(),
            Message::Taken(_) => 8,
            Message::Fetch(_, key) => 8 + key.len(),
            Message::Have(_, object) => 8 + object.bytes(),
            Message::Compare(_, objects) | Message::Differ(_, objects) => {
                8 + objects_bytes(objects)
            }
            Message::Hashes(Hashes { nodes, .. }) => {
                ROUND_BYTES + nodes.len() * (PLACE_BYTES + size_of::<Digest>())
            }
            Message::Leaves(Leaves { places, objects, .. }) => {
                ROUND_BYTES + places.len() * PLACE_BYTES + objects_bytes(objects)
            }
        };
        (HEADER_BYTES + body) as u32
    }
}
