//! The keys that two replicas share, sorted so that a frame need not read all of them.

use super::super::merkle::Place;
use super::super::server::is_loaded;
use super::{View, server};
use crate::kit::*;
use core::cell::RefCell;
use core::ops::RangeInclusive;
use happens_before_primitives::order::CompactSort;

/// Without a tree, the keys are drawn as roughly this many squares.
const BLOCK_MAX: usize = 100;

#[derive(Clone, Debug)]
pub(super) struct Key {
    pub name: Text,
    /// Its leaf.
    pub place: Place,
    /// Which of the two replicas have it.
    pub is_at: [bool; 2],
    pub differs: bool,
}

/// The keys that one of the two replicas has.
#[derive(Debug)]
pub(super) struct Replica {
    pub keys: Vec<Key>,
    /// The leaf and the position of each key, in order.
    leaves: Vec<(Place, usize)>,
    /// For each square of the block, whether any of its keys differs.
    pub block: Vec<bool>,
}

impl Replica {
    fn new(keys: Vec<Key>, keys_per_square: usize) -> Replica {
        let mut leaves: Vec<_> = keys.iter().map(|it| it.place).zip(0..).collect();
        leaves.order();
        let squares = keys.chunks(keys_per_square);
        let block = squares.map(|keys| keys.iter().any(|it| it.differs)).collect();
        Replica { keys, leaves, block }
    }

    pub(super) fn in_leaves(
        &self,
        leaves: RangeInclusive<Place>,
    ) -> impl ExactSizeIterator<Item = &Key> {
        let start = self.leaves.partition_point(|it| it.0 < *leaves.start());
        let end = self.leaves.partition_point(|it| it.0 <= *leaves.end());
        self.leaves[start..end].iter().map(|it| &self.keys[it.1])
    }
}

#[derive(Debug)]
pub(super) struct Keys {
    pub servers: [NodeId; 2],
    pub replicas: [Replica; 2],
    /// The key that the figure is about: one that differs, or else one that a client has written.
    pub subject: Option<Key>,
    /// How many keys differ.
    pub differing: usize,
    pub keys_per_square: usize,
    /// The size of these keys at whichever replica has more.
    pub bytes: u64,
}

impl Keys {
    /// Reads the replicas' stores, unless nothing has happened since an earlier frame read them.
    pub(super) fn of(view: &View, servers: [NodeId; 2]) -> Rc<Keys> {
        let source = (servers.map(|id| server(view, id).map(|_| id)), view.config().tree_depth);
        let mut cached = view.checker().comparisons.key_cache.0.borrow_mut();
        cached.take_if(|(known, keys)| *known != source || keys.servers != servers);
        cached.get_or_insert_with(|| (source, Rc::new(Keys::read(view, servers)))).1.clone()
    }

    fn read(view: &View, servers: [NodeId; 2]) -> Keys {
        let (running, depth) = (servers.map(|id| server(view, id)), view.config().tree_depth);
        let (mut all, mut bytes) = (Vec::new(), [0; 2]);
        for (side, own) in running.iter().enumerate() {
            let Some(own) = own else { continue };
            let roots = own.trees.shared_roots(servers);
            for (name, kept) in own.store.iter() {
                let other = running[1 - side].and_then(|other| other.store.get(name));
                if side == 1 && other.is_some() {
                    bytes[side] += (name.len() + kept.object.bytes()) as u64;
                    continue;
                }
                let place = own.trees.place_of(name, depth);
                if roots.iter().any(|root| root.range == place.range) {
                    bytes[side] += (name.len() + kept.object.bytes()) as u64;
                    let is_at = [side == 0, side == 1 || other.is_some()];
                    let differs = other.is_none_or(|other| other.object != kept.object);
                    all.push(Key { name: name.clone(), place, is_at, differs });
                }
            }
        }
        let keys_per_square = (all.len() / BLOCK_MAX).max(1);
        let own = |side: usize| all.iter().filter(|it| it.is_at[side]).cloned().collect();
        Keys {
            servers,
            replicas: [0, 1].map(|side| Replica::new(own(side), keys_per_square)),
            subject: all.iter().min_by_key(|it| (!it.differs, is_loaded(&it.name))).cloned(),
            differing: all.iter().filter(|it| it.differs).count(),
            keys_per_square,
            bytes: bytes[0].max(bytes[1]),
        }
    }
}

/// The replicas that were running, and the depth of the trees.
type Source = ([Option<NodeId>; 2], u8);

/// The keys as the latest frame read them. It must be cleared whenever a store may have changed.
#[derive(Debug, Default)]
pub struct KeyCache(RefCell<Option<(Source, Rc<Keys>)>>);

// The checker is publicly `RefUnwindSafe`. That still holds, because a panic cannot leave half an
// entry in the cache.
impl core::panic::RefUnwindSafe for KeyCache {}

impl KeyCache {
    pub fn clear(&mut self) {
        *self.0.get_mut() = None;
    }
}

/// A copy is empty, so that the saved states of a run do not keep an index each.
impl Clone for KeyCache {
    fn clone(&self) -> KeyCache {
        KeyCache::default()
    }
}
