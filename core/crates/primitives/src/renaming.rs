//! Hashing for symmetry reduction. A state tags its node IDs and disk positions when it is hashed,
//! so that exhaustive exploration can recognise states that differ only in the names of servers or
//! in absolute disk positions. Other hashers treat a tagged value as a plain number.

use crate::node::NodeId;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};
use core::ops::{Deref, DerefMut};

/// The kind of a tagged number. The tag is hashed as the upper half of an `i128`, a type that no
/// state uses otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u64)]
#[doc(hidden)]
pub enum Tag {
    /// A node's index.
    Node = 0x6e6f_6465_b3a1_59c7,
    /// A position in this node's record log.
    Write = 0x7772_6974_e51d_8f25,
    /// The start of an unordered collection.
    Open = 0x6f70_656e_94c6_2b71,
    /// The end of one element of the collection.
    Next = 0x6e65_7874_47da_1e93,
    /// The end of the collection.
    Close = 0x636c_6f73_d870_3ba9,
    /// The start of data that is ignored when states are compared.
    Aside = 0x6173_6964_2c8b_e647,
    /// The end of the ignored data.
    Back = 0x6261_636b_715f_d20b,
}

impl Tag {
    /// Decodes a tag and its number, or returns `None` if the value is not tagged.
    #[inline]
    #[doc(hidden)]
    pub fn read(value: i128) -> Option<(Tag, u64)> {
        let all = [Tag::Node, Tag::Write, Tag::Open, Tag::Next, Tag::Close, Tag::Aside, Tag::Back];
        let high = (value >> 64) as u64;
        all.into_iter().find(|&tag| tag as u64 == high).map(|tag| (tag, value as u64))
    }

    /// Writes a tagged number to a hasher.
    #[doc(hidden)]
    pub fn mark<H: Hasher>(self, value: u64, state: &mut H) {
        state.write_i128(((self as u128) << 64 | u128::from(value)) as i128);
    }
}

/// A vector with one item per server, indexed by node. Unlike a plain vector, its hash follows a
/// renaming of the nodes. With a plain vector, exploration could mistake two different states for
/// the same one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PerNode<T>(pub Vec<T>);

impl<T> Deref for PerNode<T> {
    type Target = Vec<T>;
    fn deref(&self) -> &Vec<T> {
        &self.0
    }
}

impl<T> DerefMut for PerNode<T> {
    fn deref_mut(&mut self) -> &mut Vec<T> {
        &mut self.0
    }
}

impl<T: Hash> Hash for PerNode<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let of = |(index, item)| (NodeId(index as u16), item);
        hash_set(self.0.iter().enumerate().map(of), state);
    }
}

/// Hashes items as an unordered set. Use it for a list that is sorted by node ID, because renaming
/// the nodes would change the order of such a list.
pub fn hash_set<H: Hasher>(parts: impl ExactSizeIterator<Item: Hash>, state: &mut H) {
    Tag::Open.mark(parts.len() as u64, state);
    for part in parts {
        part.hash(state);
        Tag::Next.mark(0, state);
    }
    Tag::Close.mark(0, state);
}

/// Data that exploration ignores when it compares states, because it is derived from the rest of
/// the state or only affects wording. States that differ only in such data must behave alike.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Beside<T>(pub T);

impl<T> Deref for Beside<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for Beside<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}

impl<T: Hash> Hash for Beside<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        Tag::Aside.mark(0, state);
        self.0.hash(state);
        Tag::Back.mark(0, state);
    }
}
