//! Values, messages and disk records.

use crate::kit::*;

/// A value of a key. Of two values of the same key, the later has the higher version.
#[derive(Clone, Debug, Hash)]
pub struct Value {
    pub text: Text,
    pub version: u64,
}

impl Value {
    /// What every key holds before its first write.
    pub fn initial() -> Value {
        Value { text: "0".into(), version: 0 }
    }
}

/// The name of a generated key. `k1` is the most popular.
pub fn key_name(rank: u64) -> Text {
    alloc::format!("k{}", rank + 1).into()
}

#[derive(Clone, Debug, Hash)]
pub enum Record {
    /// The database has applied this write, or a write-behind cache has accepted it.
    Write(Text, Value),
    /// The database has confirmed a cache's writes to this key.
    Flushed(Text),
}

messages! {
    /// An `id` identifies a client's request.
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Get { id: u64, key: Text } = message("get", Symbol::Request, "get"),
        Hit { id: u64, key: Text, value: Value } = message("hit", Symbol::Reply, "hit"),
        Miss { id: u64, key: Text, lease: Option<u64> } = message("miss", Symbol::Refuse, "miss"),
        Wait { id: u64 } = message("wait", Symbol::Pulse, "wait for the fill"),
        CacheDown { id: u64 } = message("cache-down", Symbol::Refuse, "connection refused"),
        Set { key: Text, value: Value, lease: Option<u64> } = message("set", Symbol::Carry, "set"),
        Stored { key: Text, is_stored: bool } = message("stored", Symbol::Stored, "stored or rejected"),
        /// Without an `id` it is not answered.
        Delete { id: Option<u64>, key: Text } = message("delete", Symbol::Carry, "delete"),
        Deleted { id: u64, key: Text } = message("deleted", Symbol::Stored, "deleted"),
        Query { id: u64, key: Text } = message("query", Symbol::Ask, "database query"),
        Row { id: u64, key: Text, value: Value } = message("row", Symbol::Grant, "query result"),
        Update { id: u64, key: Text, text: Text } = message("update", Symbol::Carry, "database write"),
        Put { id: u64, key: Text, text: Text } = message("put", Symbol::Carry, "write to the cache"),
        /// Answers an `Update` or a `Put`.
        Written { id: u64, version: u64 } = message("written", Symbol::Stored, "written"),
        Flush { key: Text, value: Value } = message("flush", Symbol::Carry, "buffered write"),
        Flushed { key: Text, version: u64 } = message("flushed", Symbol::Stored, "write confirmed"),
        Error { id: u64 } = message("error", Symbol::Refuse, "error"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }
}
