//! Looks for each acknowledged write in the nodes themselves, without waiting for a read.

use super::{Caching, Invariant, Message, Node, Record, Value};
use crate::kit::*;
use alloc::collections::BTreeMap;
use alloc::format;

pub(super) fn lost_write(node: NodeId, key: &str, value: &Value) -> Finding {
    let statement = format!(
        "The acknowledged write {key} = {} is neither in the database nor on its way.",
        value.text
    );
    Invariant::Durability.finding(node, statement).key(key).value(&value.text)
}

/// The version of each key that a restart would find on this disk.
pub(super) fn versions_on_disk(records: &Chunked<Record>) -> BTreeMap<Text, u64> {
    let mut versions = BTreeMap::new();
    for record in records.iter() {
        match record {
            Record::Write(key, value) => versions.insert(key.clone(), value.version),
            Record::Flushed(key) => versions.remove(key),
        };
    }
    versions
}

/// The latest acknowledged writes that are neither in the database nor in a cache's write buffer.
/// Only a node that stops can lose one.
pub(super) fn missing_writes<'a>(
    view: &'a WorldView<Caching>,
) -> impl Iterator<Item = (&'a Text, &'a Value)> {
    let audit = view.checker();
    let version_at = move |node: NodeId, key: &Text| match view.process(node) {
        Some(Node::Database(database)) => Some(database.row(key).version),
        Some(Node::Server(cache)) => cache.buffer.dirty.get(key).map(|it| it.value.version),
        _ => audit.remains.get(&node)?.get(key).copied(),
    };
    let keys = audit.keys.iter().take_while(|_| !audit.remains.is_empty());
    let acknowledged = keys.filter_map(|(key, known)| Some((key, known.acknowledged.as_ref()?)));
    acknowledged.filter(move |(key, value)| {
        (0..=audit.caches).all(|node| version_at(NodeId(node), key) < Some(value.version))
    })
}

/// Whether a flush that is under way could still bring this write to the database.
pub(super) fn may_arrive(view: &WorldView<Caching>, key: &Text, value: &Value) -> bool {
    let carries_it = |message: &Message| matches!(message, Message::Flush { key: of, value: it } if of == key && it.version >= value.version);
    let id = view.config().layout.database();
    let is_at_database = match view.process(id) {
        // A paused database may have it among the messages that it has not read.
        Some(Node::Database(database)) => {
            !view.is_running(id) || database.pool.jobs().any(|(_, message)| carries_it(message))
        }
        _ => false,
    };
    is_at_database
        || view.servers().any(|cache| view.in_transit_if(cache, id, &carries_it).is_some())
}
