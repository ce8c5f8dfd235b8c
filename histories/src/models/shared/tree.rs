//! A persistent ordered map whose hash is kept up to date. A search holds one state for each
//! operation, so copying, hashing and comparing a state must not cost as much as its size.
//!
//! It is a treap whose priorities are hashes of the keys. Equal maps therefore have the same shape,
//! and a comparison skips every subtree that they share.

use std::cmp::Ordering;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

/// The estimated bytes that an update allocates for each level of the tree.
const BYTES_PER_LEVEL: usize = 240;

/// The map. Cloning it takes constant time, and changing it logarithmic time.
#[derive(Debug)]
pub struct Tree<K, V>(Option<Rc<Node<K, V>>>);

#[derive(Debug)]
struct Node<K, V> {
    entry: Rc<Entry<K, V>>,
    left: Tree<K, V>,
    right: Tree<K, V>,
    len: usize,
    /// The sum of the hashes of all entries in this subtree.
    hash: u64,
}

#[derive(Debug, PartialEq, Eq)]
struct Entry<K, V> {
    priority: u64,
    hash: u64,
    key: K,
    value: V,
}

fn hash(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

impl<K, V> Tree<K, V> {
    pub fn len(&self) -> usize {
        self.0.as_ref().map_or_default(|node| node.len)
    }

    /// The estimated number of bytes that this map does not share with the one it was derived from.
    pub fn weight(&self) -> usize {
        BYTES_PER_LEVEL * (self.len() + 1).ilog2() as usize
    }

    /// The entries in the order of their keys.
    pub fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.iter_from(0)
    }

    /// The entries in key order, without the first `skipped` of them.
    pub fn iter_from(&self, mut skipped: usize) -> impl Iterator<Item = (&K, &V)> {
        let (mut waiting, mut tree) = (Vec::new(), self);
        std::iter::from_fn(move || {
            while let Some(node) = &tree.0 {
                if let Some(rest) = skipped.checked_sub(node.left.len() + 1) {
                    (skipped, tree) = (rest, &node.right);
                } else {
                    waiting.push(node);
                    tree = &node.left;
                }
            }
            let node = waiting.pop()?;
            (skipped, tree) = (0, &node.right);
            Some((&node.entry.key, &node.entry.value))
        })
    }

    fn hash(&self) -> u64 {
        self.0.as_ref().map_or_default(|node| node.hash)
    }

    fn node(left: Self, entry: &Rc<Entry<K, V>>, right: Self) -> Self {
        let len = left.len() + 1 + right.len();
        let hash = entry.hash.wrapping_add(Tree::hash(&left)).wrapping_add(Tree::hash(&right));
        Tree(Some(Rc::new(Node { entry: Rc::clone(entry), left, right, len, hash })))
    }

    /// Joins two trees; all keys of the first are smaller than those of the second.
    fn join(&self, later: &Self) -> Self {
        match (&self.0, &later.0) {
            (None, _) => later.clone(),
            (_, None) => self.clone(),
            (Some(one), Some(other)) if one.entry.priority > other.entry.priority => {
                Tree::node(one.left.clone(), &one.entry, one.right.join(later))
            }
            (_, Some(other)) => {
                Tree::node(self.join(&other.left), &other.entry, other.right.clone())
            }
        }
    }
}

impl<K: Ord + Hash, V: Hash> Tree<K, V> {
    pub fn get(&self, key: &K) -> Option<&V> {
        let node = self.0.as_ref()?;
        match key.cmp(&node.entry.key) {
            Ordering::Less => node.left.get(key),
            Ordering::Equal => Some(&node.entry.value),
            Ordering::Greater => node.right.get(key),
        }
    }

    /// How many keys are smaller than this one.
    pub fn rank(&self, key: &K) -> usize {
        match &self.0 {
            None => 0,
            Some(node) if *key <= node.entry.key => node.left.rank(key),
            Some(node) => node.left.len() + 1 + node.right.rank(key),
        }
    }

    /// A copy in which the key has this value.
    pub fn with(&self, key: K, value: V) -> Self {
        let priority = hash(&key);
        self.insert(&Rc::new(Entry { priority, hash: hash(&(priority, &value)), key, value }))
    }

    /// A copy without the key.
    pub fn without(&self, key: &K) -> Self {
        let Some(node) = &self.0 else { return Tree(None) };
        let Node { entry, left, right, .. } = &**node;
        match key.cmp(&entry.key) {
            Ordering::Less => Tree::node(left.without(key), entry, right.clone()),
            Ordering::Equal => left.join(right),
            Ordering::Greater => Tree::node(left.clone(), entry, right.without(key)),
        }
    }

    fn insert(&self, new: &Rc<Entry<K, V>>) -> Self {
        let Some(node) = self.0.as_ref().filter(|it| it.entry.priority >= new.priority) else {
            let (left, right) = self.split(&new.key);
            return Tree::node(left, new, right);
        };
        let Node { entry, left, right, .. } = &**node;
        match new.key.cmp(&entry.key) {
            Ordering::Less => Tree::node(left.insert(new), entry, right.clone()),
            Ordering::Equal => Tree::node(left.clone(), new, right.clone()),
            Ordering::Greater => Tree::node(left.clone(), entry, right.insert(new)),
        }
    }

    /// Splits the tree into the entries before and after a key that is not in it.
    fn split(&self, key: &K) -> (Self, Self) {
        let Some(node) = &self.0 else { return (Tree(None), Tree(None)) };
        if *key < node.entry.key {
            let (before, between) = node.left.split(key);
            (before, Tree::node(between, &node.entry, node.right.clone()))
        } else {
            let (between, after) = node.right.split(key);
            (Tree::node(node.left.clone(), &node.entry, between), after)
        }
    }
}

impl<K, V> Default for Tree<K, V> {
    fn default() -> Self {
        Tree(None)
    }
}

impl<K, V> Clone for Tree<K, V> {
    fn clone(&self) -> Self {
        Tree(self.0.clone())
    }
}

impl<K: Eq, V: Eq> PartialEq for Tree<K, V> {
    fn eq(&self, other: &Self) -> bool {
        match (&self.0, &other.0) {
            (Some(one), Some(other)) => {
                Rc::ptr_eq(one, other)
                    || one.hash == other.hash
                        && one.entry == other.entry
                        && one.left == other.left
                        && one.right == other.right
            }
            (one, other) => one.is_none() && other.is_none(),
        }
    }
}

impl<K: Eq, V: Eq> Eq for Tree<K, V> {}

impl<K, V> Hash for Tree<K, V> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(Tree::hash(self));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    #[test]
    fn behaves_like_a_btree_map_whatever_the_order_of_changes() {
        let (mut tree, mut map) = (Tree::default(), BTreeMap::new());
        for step in 0..600u64 {
            let (key, value) = (hash(&step) % 40, hash(&!step) % 3);
            let (before, map_before) = (tree.clone(), map.clone());
            if value == 0 {
                map.remove(&key);
                tree = tree.without(&key);
            } else {
                map.insert(key, value);
                tree = tree.with(key, value);
            }
            assert_eq!(tree == before, map == map_before);
            assert_eq!((tree.get(&key), tree.len()), (map.get(&key), map.len()));
            assert!(tree.iter_from(tree.rank(&key)).eq(map.range(key..)));
            let rebuilt =
                map.iter().fold(Tree::default(), |it, (key, value)| it.with(*key, *value));
            assert!(rebuilt == tree && hash(&rebuilt) == hash(&tree));
        }
    }
}
