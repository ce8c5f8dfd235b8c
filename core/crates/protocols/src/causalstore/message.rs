//! What travels between nodes, and what is stored.

use super::topology::site_name;
use crate::kit::*;
use core::fmt::{self, Display};

/// A write's Lamport timestamp, which also identifies it. It is higher than those of the write's
/// dependencies, and of two writes to a key the higher one wins (§4.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    pub time: u64,
    /// The shard that accepted the write, and its site.
    pub origin: NodeId,
    pub site: u16,
    /// How many writes that shard had accepted before.
    pub sequence: u64,
}

/// One version of one key, shown as `photo@3A`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Dependency {
    pub key: Text,
    pub version: Version,
}

impl Display for Dependency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}{}", self.key, self.version.time, site_name(self.version.site))
    }
}

/// A write as a client asks for it: the paper's `put_after`.
#[derive(Clone, Debug, Hash)]
pub struct Put {
    pub id: RequestId,
    pub key: Text,
    pub value: Text,
    /// The highest version of each key that happens before it, in the order of the keys.
    pub dependencies: Rc<[Dependency]>,
    /// Those of them that the others do not imply. Only these need to be checked.
    pub nearest: Vec<Dependency>,
}

/// A write with the version that its first shard gave it.
#[derive(Clone, Debug, Hash)]
pub struct Write {
    pub put: Put,
    pub version: Version,
}

impl Write {
    pub fn name(&self) -> Dependency {
        Dependency { key: self.put.key.clone(), version: self.version }
    }
}

messages! {
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Put(Put) = message("put", Symbol::Request, "put"),
        Stored(Rc<Write>) = message("stored", Symbol::Reply, "stored"),
        /// The paper's `get_by_version`. The first round of a read asks for no particular version.
        Get { id: RequestId, key: Text, version: Option<Version> } =
            message("get", Symbol::Request, "get"),
        Value { id: RequestId, key: Text, is_latest: bool, write: Option<Rc<Write>> } =
            message("value", Symbol::Reply, "value"),
        Replicate(Rc<Write>) = message("replicate", Symbol::Carry, "write for another site"),
        Confirm(Version) = message("confirm", Symbol::Stored, "confirmation"),
        DepCheck(Dependency) = message("dep-check", Symbol::Ask, "dependency check"),
        DepMet(Version) = message("dep-met", Symbol::Grant, "dependency met"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn number(&self) -> u64 {
        match self {
            Message::Put(Put { id, .. }) | Message::Get { id, .. } | Message::Value { id, .. } => {
                id.number
            }
            Message::Stored(write) => write.put.id.number,
            Message::Replicate(write) => write.version.time,
            _ => 0,
        }
    }

    fn bytes(&self) -> u32 {
        let put = match self {
            Message::Put(put) => put,
            Message::Replicate(write) | Message::Value { write: Some(write), .. } => &write.put,
            _ => return 64,
        };
        let dependencies: usize = put.dependencies.iter().map(|it| it.key.len() + 16).sum();
        (64 + put.key.len() + put.value.len() + dependencies) as u32
    }
}

/// On a shard's disk.
#[derive(Clone, Debug, Hash)]
pub enum Record {
    /// A write has become visible here.
    Write(Rc<Write>),
    /// A shard of another site has confirmed one of this shard's writes.
    Confirmed(NodeId, Version),
}
