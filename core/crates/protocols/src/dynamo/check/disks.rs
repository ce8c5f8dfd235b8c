//! The checker's record of each server's disk, and of which servers have completed anti-entropy.

use super::super::Config;
use super::super::message::Record;
use super::super::object::{Object, Seen};
use crate::chunks::Chunked;
use crate::machine::Text;
use crate::process::NodeId;
use crate::renaming::Beside;
use alloc::rc::Rc;
use alloc::vec::Vec;
use litemap::LiteMap;

/// The checker's record of one server.
#[derive(Clone, Debug, Default)]
pub struct Known {
    /// Its own settings, once it has run.
    pub config: Option<Rc<Config>>,
    /// The object that it last wrote for each key.
    pub objects: LiteMap<Text, Object>,
    /// How many of its disk records the checker has read.
    pub records: Beside<usize>,
    /// For each key, the context and position of each record, oldest first. The synced ones survive
    /// a crash.
    contexts: LiteMap<Text, Vec<(Seen, u64)>>,
    /// The intended replica, key and record position of each hint that it has written.
    hints: Vec<(NodeId, Text, u64)>,
}

impl Known {
    /// Reads the record at this position.
    pub fn read_record(&mut self, position: u64, record: &Record) {
        match record {
            Record::Object(key, object) => {
                let context = (object.context(), position);
                match self.contexts.get_mut(key) {
                    Some(contexts) => contexts.push(context),
                    None => drop(self.contexts.insert(key.clone(), alloc::vec![context])),
                }
            }
            Record::Hint(whose, key) => {
                let same = |(home, of, _): &(NodeId, Text, u64)| (home, of) == (whose, key);
                if !self.hints.iter().any(same) {
                    self.hints.push((*whose, key.clone(), position));
                }
            }
            // The object stays on disk after delivery, so the hint still counts.
            Record::Delivered(..) => {}
        }
    }

    /// Forgets the records after position `len`, which the disk has lost.
    pub fn forget_beyond(&mut self, len: u64) {
        for (_, contexts) in self.contexts.iter_mut() {
            contexts.retain(|(_, position)| *position <= len);
        }
        self.hints.retain(|(_, _, position)| *position <= len);
        *self.records = len as usize;
    }

    /// Forgets each key's records before the last synced one, which supersedes them.
    pub fn forget_old(&mut self, on_disk: impl Fn(u64) -> bool) {
        for (_, contexts) in self.contexts.iter_mut().filter(|(_, it)| it.len() > 1) {
            let last_synced = contexts.iter().rposition(|(_, record)| on_disk(*record));
            contexts.drain(..last_synced.unwrap_or(0));
        }
    }

    /// Whether a synced record of the key covers all writes in `seen`.
    pub fn has_all(&self, key: &Text, seen: &Seen, on_disk: impl Fn(u64) -> bool) -> bool {
        let knows = |(context, record): &(Seen, u64)| context.descends(seen) && on_disk(*record);
        self.contexts.get(key).is_some_and(|contexts| contexts.iter().any(knows))
    }

    /// Whether a hint for the key is on disk, even one that has since been delivered.
    pub fn has_hint(&self, key: &Text, on_disk: impl Fn(u64) -> bool) -> bool {
        self.hints.iter().any(|(_, of, record)| of == key && on_disk(*record))
    }

    /// Reloads the objects from disk after the process has stopped. A killed process's writes are
    /// still there, but are not synced until it boots again, so older records are kept too.
    pub fn reload(&mut self, records: &Chunked<Record>) {
        let last =
            |contexts: &Vec<(Seen, u64)>| match records.get(contexts.last()?.1 as usize - 1)? {
                Record::Object(key, object) => Some((key.clone(), object.clone())),
                _ => None,
            };
        if let Some(objects) = self.contexts.values().map(last).collect() {
            self.objects = objects;
            return;
        }
        // A key has lost all its tracked records, so read the whole disk for older ones.
        self.objects = LiteMap::new();
        self.contexts.clear();
        self.hints.clear();
        for (position, record) in (1..).zip(records.iter()) {
            self.read_record(position, record);
            if let Record::Object(key, object) = record {
                self.objects.insert(key.clone(), object.clone());
            }
        }
    }

    /// The approximate heap size in bytes.
    pub fn weight(&self) -> usize {
        let of = |(_, object): (&Text, &Object)| size_of::<(Text, Object)>() + 2 * object.bytes();
        self.objects.iter().map(of).sum::<usize>()
            + self
                .contexts
                .iter()
                .map(|(_, it)| size_of::<Text>() + 3 * size_of_val(&**it))
                .sum::<usize>()
            + size_of_val(&*self.hints)
    }
}

/// Which servers have compared their data since each key last changed. Time is counted in changes.
#[derive(Clone, Debug, Default)]
pub struct Rounds {
    changes: u64,
    /// When each key last got a version that only some of its replicas have.
    changed: LiteMap<Text, u64>,
    /// When a server last went down, which may change any key.
    restarted: u64,
    /// For each server and peer: the latest round that the server began, and when.
    open: LiteMap<(NodeId, NodeId), (u64, u64)>,
    /// For each pair of servers: when their latest completed round began.
    done: LiteMap<(NodeId, NodeId), u64>,
}

impl Rounds {
    /// Notes that a key has changed, so earlier rounds no longer count for it.
    pub fn change(&mut self, key: &Text) {
        self.changes += 1;
        self.changed.insert(key.clone(), self.changes);
    }

    /// Notes that a server went down, so earlier rounds no longer count for any key.
    pub fn restart(&mut self) {
        self.changes += 1;
        self.restarted = self.changes;
    }

    /// How many keys have been written.
    pub fn keys(&self) -> usize {
        self.changed.len()
    }

    /// Whether no round has ever begun.
    pub fn is_unused(&self) -> bool {
        self.open.is_empty()
    }

    /// Notes the start of a round.
    pub fn starts(&mut self, node: NodeId, peer: Option<NodeId>, round: u64) {
        if let Some(peer) = peer {
            self.open.insert((node, peer), (round, self.changes));
        }
    }

    /// Notes the end of a round. Both servers now have everything that either had at its start.
    pub fn ends(&mut self, node: NodeId, peer: Option<NodeId>, round: u64) {
        let Some(peer) = peer else { return };
        // A comparison of Merkle trees can end at either of the two.
        let began = [(node, peer), (peer, node)].map(|pair| self.open.get(&pair));
        if let Some(&(_, began)) = began.into_iter().flatten().find(|(open, _)| *open == round) {
            let latest = self.done.entry((node.min(peer), node.max(peer))).or_insert(began);
            *latest = began.max(*latest);
        }
    }

    /// Whether all pairs of these servers have compared since the key last changed.
    pub fn all_among(&self, nodes: &[NodeId], key: &Text) -> bool {
        let since = self.changed.get(key).map_or_default(|it| *it).max(self.restarted);
        let pair = |a: NodeId, b: NodeId| self.done.get(&(a, b)).is_some_and(|it| *it >= since);
        nodes.iter().all(|&a| nodes.iter().all(|&b| a >= b || pair(a, b)))
    }

    /// The approximate heap size in bytes.
    pub fn weight(&self) -> usize {
        self.changed.len() * size_of::<(Text, u64)>()
            + (self.open.len() + self.done.len()) * size_of::<((NodeId, NodeId), (u64, u64))>()
    }
}
