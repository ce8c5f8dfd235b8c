//! A Merkle tree: a binary tree in which each leaf is the hash of some data, and every other node is
//! the hash of its children. Equal hashes mean equal data below them, so two replicas can find their
//! differences by comparing a few hashes. Shape and hashing follow RFC 6962, §2.1.
//!
//! ```
//! # use happens_before_primitives as happens_before;
//! use happens_before::merkle::MerkleTree;
//!
//! let ours = MerkleTree::blank(1_024);
//! let mut theirs = ours.clone();
//! theirs.update([(700, "x = 1")])?;
//! assert_ne!(ours.root(), theirs.root());
//!
//! let found = ours.differences(&theirs).expect("both have 1,024 leaves");
//! assert_eq!(found.leaves, [700]);
//! assert_eq!(found.compared, 21); // The root, and two hashes on each of ten levels.
//! # Ok::<(), happens_before_primitives::merkle::NoSuchLeaf>(())
//! ```
//!
//! [`MerkleTree::differences`] needs both trees in one place. To compare them over a network, send
//! the hashes of a [`level`](MerkleTree::level), and follow the [`children`](MerkleTree::children) of
//! those that differ.
//!
//! The tree uses SHA-256, and takes about 64 bytes for each leaf. It has no inclusion or consistency
//! proofs.

#[cfg(test)]
mod tests;

use alloc::vec::Vec;
use core::fmt;
use core::ops::Range;
use sha2::{Digest as _, Sha256};

/// A SHA-256 hash.
pub type Digest = [u8; 32];

// The two prefixes keep a leaf's data from being passed off as a pair of children.
fn leaf_hash(data: &[u8]) -> Digest {
    Sha256::new_with_prefix([0]).chain_update(data).finalize().into()
}

fn parent_hash(children: &[Digest]) -> Digest {
    match children {
        [only] => *only,
        _ => Sha256::new_with_prefix([1]).chain_update(children.as_flattened()).finalize().into(),
    }
}

/// A Merkle tree with a fixed number of leaves. It keeps the hashes, but not the data.
///
/// A node is named by its level, from 0 at the root, and its index within that level. If a level has
/// an odd number of nodes, the last one's parent has the same hash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MerkleTree {
    /// From the leaves up. There is at least one level, and the last has at most one node.
    levels: Vec<Vec<Digest>>,
}

/// The result of [`MerkleTree::differences`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Differences {
    /// The indexes of the leaves that differ, in order.
    pub leaves: Vec<usize>,
    /// How many pairs of hashes were compared to find them.
    pub compared: usize,
}

/// The error for an index that is not below the number of leaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct NoSuchLeaf {
    /// The index.
    pub index: usize,
    /// The number of leaves.
    pub leaves: usize,
}

impl fmt::Display for NoSuchLeaf {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "there is no leaf {} in a tree with {} leaves", self.index, self.leaves)
    }
}

impl core::error::Error for NoSuchLeaf {}

impl MerkleTree {
    /// A tree with one leaf for each item.
    pub fn new(leaves: impl IntoIterator<Item: AsRef<[u8]>>) -> MerkleTree {
        MerkleTree::above(leaves.into_iter().map(|data| leaf_hash(data.as_ref())).collect())
    }

    /// A tree with this many leaves, each of which holds no bytes.
    pub fn blank(leaves: usize) -> MerkleTree {
        MerkleTree::above(alloc::vec![leaf_hash(&[]); leaves])
    }

    fn above(leaves: Vec<Digest>) -> MerkleTree {
        let mut levels = alloc::vec![leaves];
        while let Some(level) = levels.last().filter(|level| level.len() > 1) {
            // Empty parts of a tree repeat the same children, which need to be hashed only once.
            let mut last: (&[Digest], Digest) = (&[], Digest::default());
            let parents = level.chunks(2).map(|children| {
                if children != last.0 {
                    last = (children, parent_hash(children));
                }
                last.1
            });
            levels.push(parents.collect());
        }
        MerkleTree { levels }
    }

    /// The number of leaves.
    pub fn leaves(&self) -> usize {
        self.levels[0].len()
    }

    /// The level of the leaves: 10 for a tree with 1,024 of them.
    pub fn depth(&self) -> usize {
        self.levels.len() - 1
    }

    /// The hash that covers all leaves. Without any, it is the hash of the empty string.
    pub fn root(&self) -> Digest {
        self.level(0).first().copied().unwrap_or_else(|| Sha256::digest([]).into())
    }

    /// The hashes of one level, from left to right. There are none below the leaves.
    pub fn level(&self, level: usize) -> &[Digest] {
        self.depth().checked_sub(level).map_or(&[], |height| &self.levels[height])
    }

    /// The indexes of a node's children, which are on the next level. A leaf has none.
    pub fn children(&self, level: usize, index: usize) -> Range<usize> {
        let count = self.level(level.saturating_add(1)).len();
        let first = index.saturating_mul(2).min(count);
        first..(first + 2).min(count)
    }

    /// Replaces the data of some leaves, and rehashes only the paths from them to the root. If the
    /// leaves are in order, a node that several paths share is hashed once.
    ///
    /// # Errors
    /// An index is out of range. The tree is then unchanged.
    pub fn update<D: AsRef<[u8]>>(
        &mut self,
        changes: impl IntoIterator<Item = (usize, D)>,
    ) -> Result<(), NoSuchLeaf> {
        let (leaves, mut hashes) = (self.leaves(), Vec::new());
        for (index, data) in changes {
            if index >= leaves {
                return Err(NoSuchLeaf { index, leaves });
            }
            hashes.push((index, leaf_hash(data.as_ref())));
        }
        for level in &mut self.levels {
            for &(index, hash) in &hashes {
                level[index] = hash;
            }
            hashes.dedup_by_key(|(index, _)| *index / 2);
            for (index, hash) in &mut hashes {
                *index /= 2;
                *hash = parent_hash(&level[2 * *index..level.len().min(2 * *index + 2)]);
            }
        }
        Ok(())
    }

    /// Finds the leaves in which two trees differ, by descending only into nodes whose hashes differ.
    /// Trees with different numbers of leaves cannot be compared.
    pub fn differences(&self, other: &MerkleTree) -> Option<Differences> {
        if self.leaves() != other.leaves() {
            return None;
        }
        let mut nodes: Vec<usize> = (0..self.level(0).len()).collect();
        let mut compared = 0;
        for level in 0..=self.depth() {
            compared += nodes.len();
            nodes.retain(|&index| self.level(level)[index] != other.level(level)[index]);
            if level < self.depth() {
                nodes = nodes.into_iter().flat_map(|index| self.children(level, index)).collect();
            }
        }
        Some(Differences { leaves: nodes, compared })
    }
}
