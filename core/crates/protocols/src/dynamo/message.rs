//! What travels and what is written to disk: two types that never mix with volatile state.

use super::object::{Dot, Object, Seen, servers};
use crate::kit::*;

/// A coordinator's operation: a drawn number, so that no answer to an earlier one counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Op(pub u64);

/// Keys with what is kept of them.
pub type Objects = Vec<(Text, Object)>;

messages! {
    /// Between clients and coordinators, and between servers.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        /// A client's write, with the versions it has seen (§4.3: `put(key, context, object)`).
        Put(RequestId, Text, Text, Seen) = message("put", Sign::Request, "write"),
        Get(RequestId, Text) = message("get", Sign::Request, "read"),
        /// The write's dot, and the object as it was right after the write.
        Written(RequestId, Dot, Object) = message("written", Sign::Reply, "written"),
        Found(RequestId, Object) = message("found", Sign::Reply, "found"),
        /// An object to store, on behalf of another server if one is named (§4.6).
        Store(Op, Text, Object, Option<NodeId>) = message("store", Sign::Carry, "take this"),
        /// The object is on disk.
        Taken(Op) = message("taken", Sign::Stored, "taken"),
        Fetch(Op, Text) = message("fetch", Sign::Ask, "what do you have?"),
        Have(Op, Object) = message("have", Sign::Grant, "this"),
        /// A random number for the round, and the objects of all keys that both store (§4.7).
        Compare(u64, Objects) = message("compare", Sign::Pulse, "compare"),
        /// The objects of which the sender has a different version.
        Differ(u64, Objects) = message("differ", Sign::Carry, "where I have more"),
    }
}

/// What must survive a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// All that is kept of a key.
    Object(Text, Object),
    /// It is kept on behalf of this server.
    Hint(NodeId, Text),
    /// That server has it.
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
            Message::Taken(_) | Message::Fetch(..) => 0,
        }
    }

    fn bytes(&self) -> u32 {
        const HEADER: usize = 64;
        let all = |objects: &Objects| {
            objects.iter().map(|(key, object)| key.len() + object.bytes()).sum::<usize>()
        };
        let body = match self {
            Message::Put(_, key, value, seen) => 16 + key.len() + value.len() + 16 * servers(seen),
            Message::Get(_, key) => 16 + key.len(),
            Message::Written(_, _, object) => 32 + object.bytes(),
            Message::Found(_, object) => 16 + object.bytes(),
            Message::Store(_, key, object, _) => 16 + key.len() + object.bytes(),
            Message::Taken(_) => 8,
            Message::Fetch(_, key) => 8 + key.len(),
            Message::Have(_, object) => 8 + object.bytes(),
            Message::Compare(_, objects) | Message::Differ(_, objects) => 8 + all(objects),
        };
        (HEADER + body) as u32
    }
}
