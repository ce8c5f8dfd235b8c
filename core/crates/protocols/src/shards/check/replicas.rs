//! Checks that every in-sync replica stores each version that a client has seen. It follows the
//! servers that are down as well, because the manager may promote those too.

use crate::kit::*;
use crate::shards::declare::Invariant;
use crate::shards::groups::Group;
use crate::shards::layout::Key;
use crate::shards::message::Record;
use crate::shards::server::Server;
use alloc::collections::BTreeMap;
use alloc::format;

/// The version of each key on each server.
#[derive(Clone, Default)]
pub struct Replicas(BTreeMap<NodeId, Rc<BTreeMap<Key, u64>>>);

impl Replicas {
    /// Reads a server's whole store.
    pub fn read(&mut self, server: &Server) {
        let versions = server.store.iter().map(|(key, entry)| (key.clone(), entry.version));
        self.0.insert(server.id, Rc::new(versions.collect()));
    }

    pub fn has_dropped_keys(&self, server: &Server) -> bool {
        self.0.get(&server.id).is_some_and(|versions| versions.len() > server.store.len())
    }

    pub fn note(&mut self, node: NodeId, record: &Record) {
        if let (Record::Insert(entries), Some(versions)) = (record, self.0.get_mut(&node)) {
            Rc::make_mut(versions)
                .extend(entries.iter().map(|(key, it)| (key.clone(), it.version)));
        }
    }

    /// `seen` is the highest version of the key that a client has seen, or 0 for an initial key.
    pub fn judge(&self, key: &Key, seen: u64, group: &Group) -> impl Iterator<Item = Finding> {
        let lacks =
            move |node: &NodeId| self.0.get(node).is_some_and(|it| it.get(key) < Some(&seen));
        let fault = if seen == 0 { "does not have it" } else { "lacks its latest write" };
        let violation = move |check: Invariant, node: NodeId, role: &str| {
            let statement = format!("{} is {role} {}, but {fault}.", server_name(node), key.name);
            check.finding(node, statement).key(&key.name)
        };
        let stale = group.in_sync.iter().find(lacks);
        let stale = stale.map(|node| violation(Invariant::InSync, node, "in sync for"));
        let lost = Some(group.primary).filter(lacks);
        stale
            .into_iter()
            .chain(lost.map(|node| violation(Invariant::NotLost, node, "the primary of")))
    }

    /// Roughly how many heap bytes a `later` copy does not share.
    pub fn weight(&self, later: Option<&Replicas>) -> usize {
        let is_shared =
            |node, own| later.and_then(|it| it.0.get(node)).is_some_and(|it| Rc::ptr_eq(it, own));
        let own = self.0.iter().filter(|(node, own)| !is_shared(*node, *own));
        own.map(|(_, versions)| versions.len() * size_of::<(Key, u64)>() * 3 / 2).sum()
    }
}
