//! What Redlock's nodes send each other and what they write to disk.

use super::declare::Kind;
use crate::common::files;
use crate::machine::Text;
use crate::process::{NodeId, Wire};

/// The unique value that a client stores in a lock's key. Redis clients use a random value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Mine {
    /// The client that requests the lock.
    pub client: NodeId,
    /// The number of the client's operation.
    pub operation: u64,
    /// The number of the attempt within that operation.
    pub attempt: u64,
}

/// A message between a client and an instance or the store.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Requests a lock: `SET lock value NX PX ttl`.
    Set(Text, Mine),
    /// The instance has set the key.
    Yes(Mine),
    /// The key already holds another value.
    No(Mine),
    /// Deletes the lock, if it holds this value.
    Delete(Text, Mine),
    /// A request to the store.
    ToStore(files::Ask),
    /// A reply from the store.
    Stored(files::Told),
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        match self {
            Message::Set(..) => Kind::Set,
            Message::Yes(_) => Kind::Yes,
            Message::No(_) => Kind::No,
            Message::Delete(..) => Kind::Delete,
            Message::ToStore(files::Ask::Fetch { .. }) => Kind::Fetch,
            Message::Stored(files::Told::Fetched { .. }) => Kind::Fetched,
            Message::ToStore(files::Ask::Write { .. }) => Kind::Write,
            Message::Stored(files::Told::Written { .. }) => Kind::Written,
            Message::Stored(files::Told::Refused { .. } | files::Told::Conflict { .. }) => {
                Kind::Conflict
            }
            Message::ToStore(files::Ask::Read { .. }) => Kind::Read,
            Message::Stored(files::Told::Content { .. }) => Kind::Content,
        }
        .index()
    }
}

/// A record on a node's disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// A lock's key was set to this value, and expires at this time in µs.
    Set(Text, Mine, u64),
    /// A lock's key was deleted.
    Deleted(Text),
    /// A record of the file store.
    File(files::Record),
}
