//! A server's Merkle trees, one for each key range (§4.7). A key range holds the keys that have the
//! same replicas, and a hash of the key decides its leaf, so all servers agree on the borders.

use super::object::Version;
use super::{Config, Kept, Rule, TOMBSTONE};
use crate::draw::{StableHasher, below};
use crate::kit::*;
use core::hash::Hasher;
use happens_before_primitives::merkle::{Digest, MerkleTree};
use litemap::LiteMap;

/// A node on some level of some key range's tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    /// The position on the ring of the range's first replica.
    pub range: u16,
    pub index: u16,
}

/// The trees are kept only in memory. They are built when they are first compared, and from then on
/// a write only marks its leaf, which is hashed again before the next comparison.
#[derive(Clone, Debug, Hash)]
pub struct Trees {
    config: Rc<Config>,
    servers: u16,
    pub depth: u8,
    /// Empty, or one tree for each range. The ranges without keys share one.
    trees: Vec<Rc<MerkleTree>>,
    /// The leaves whose hashes are out of date, in order.
    stale: Vec<Place>,
}

impl Trees {
    pub fn new(config: &Rc<Config>, servers: u16) -> Trees {
        let (config, depth) = (config.clone(), config.tree_depth);
        Trees { config, servers, depth, trees: Vec::new(), stale: Vec::new() }
    }

    /// If every server stores every key, there is only one range.
    fn ranges(&self) -> u16 {
        if self.config.n(self.servers) == self.servers { 1 } else { self.servers }
    }

    /// The roots of the ranges that both servers store.
    pub fn shared_roots(&self, servers: [NodeId; 2]) -> Vec<Place> {
        let n = self.config.n(self.servers);
        let stores = |range, server: &NodeId| (server.0 + self.servers - range) % self.servers < n;
        let shared = (0..self.ranges()).filter(|&range| servers.iter().all(|it| stores(range, it)));
        shared.map(|range| Place { range, index: 0 }).collect()
    }

    /// The tree node on this level that covers a key.
    pub fn place_of(&self, key: &Text, level: u8) -> Place {
        let first = self.config.ring(key, self.servers).next().map_or_default(|server| server.0);
        let mut hasher = StableHasher::default();
        hasher.write(key.as_bytes());
        Place { range: first % self.ranges(), index: below(hasher.finish(), 1 << level) as u16 }
    }

    /// The hash of a node as of the last refresh.
    pub fn hash_at(&self, level: u8, place: Place) -> Option<Digest> {
        let tree = self.trees.get(usize::from(place.range))?;
        tree.level(level.into()).get(usize::from(place.index)).copied()
    }

    /// Notes that a key has changed.
    pub fn invalidate(&mut self, key: &Text) {
        if !self.trees.is_empty() && self.config.rules.is_on(Rule::Rehash) {
            self.mark_stale(key);
        }
    }

    fn mark_stale(&mut self, key: &Text) {
        let leaf = self.place_of(key, self.depth);
        if let Err(position) = self.stale.binary_search(&leaf) {
            self.stale.insert(position, leaf);
        }
    }

    /// Brings all hashes up to date, and says whether every stale leaf was in its tree.
    pub fn refresh(&mut self, store: &LiteMap<Text, Kept>) -> bool {
        if self.trees.is_empty() {
            let blank = Rc::new(MerkleTree::blank(1 << self.depth));
            self.trees = alloc::vec![blank; self.ranges().into()];
            store.iter().for_each(|(key, _)| self.mark_stale(key));
        }
        if self.stale.is_empty() {
            return true;
        }
        let mut leaves: Vec<(Place, Vec<u8>)> =
            self.stale.drain(..).map(|leaf| (leaf, Vec::new())).collect();
        for (key, kept) in store.iter() {
            let leaf = self.place_of(key, self.depth);
            if let Ok(position) = leaves.binary_search_by_key(&leaf, |(place, _)| *place) {
                self.encode(key, kept, &mut leaves[position].1);
            }
        }
        leaves.chunk_by(|a, b| a.0.range == b.0.range).all(|leaves| {
            let tree = Rc::make_mut(&mut self.trees[usize::from(leaves[0].0.range)]);
            tree.update(leaves.iter().map(|(leaf, data)| (leaf.index.into(), data))).is_ok()
        })
    }

    /// Appends a key to its leaf's data: its name, its version vector, and each version's dot and
    /// value. Everything of variable size comes after its length.
    fn encode(&self, key: &Text, kept: &Kept, data: &mut Vec<u8>) {
        let (rules, object) = (self.config.rules, &kept.object);
        let is_tombstone = |version: &Version| &*version.text == TOMBSTONE;
        if object.versions().all(is_tombstone) && !rules.is_on(Rule::HashTombstones) {
            return;
        }
        let mut put = |numbers: &[u64], text: &str| {
            let numbers = numbers.iter().copied().chain([text.len() as u64]);
            numbers.for_each(|number| data.extend_from_slice(&number.to_le_bytes()));
            data.extend_from_slice(text.as_bytes());
        };
        put(&[], key);
        if rules.is_on(Rule::HashVersions) {
            let context = object.context();
            put(&[context.iter().count() as u64, object.count()], "");
            context.iter().for_each(|(server, count)| put(&[server.0.into(), count], ""));
            for version in object.versions() {
                put(&[version.dot().replica.0.into(), version.dot().count], &version.text);
            }
        }
        if !rules.is_on(Rule::HashOnlyData) {
            put(&[kept.write], "");
        }
    }

    /// Roughly the heap bytes of the trees that a later state does not share.
    pub fn heap_size(&self, later: Option<&Trees>) -> usize {
        let is_own = |(range, tree): &(usize, &Rc<MerkleTree>)| {
            let later = later.and_then(|later| later.trees.get(*range));
            later.is_none_or(|later| !Rc::ptr_eq(later, tree))
        };
        let own = self.trees.iter().enumerate().filter(is_own);
        own.map(|(_, tree)| 2 * tree.leaves() * size_of::<Digest>()).sum()
    }
}
