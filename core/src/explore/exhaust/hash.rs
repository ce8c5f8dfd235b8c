//! Hashes the parts of a state under each renaming of the servers.
//!
//! Two states with the same fingerprint can be merged. Except for a collision, whose probability is
//! 2^-64 for each pair, they are equal after some renaming of the servers, and what the hash omits
//! cannot affect their future.
//!
//! It omits three things. The first is the position of a synced record on the disk: a process
//! compares positions only to learn whether something is synced, and all of these are. The second
//! is the history of a synced disk, as far as the protocol's [`disk`](super::Explored::disk)
//! abstracts from it. The third is any value wrapped in `Beside`.
//!
//! Everything else is included: the processes, each unsynced record, the effects that wait for the
//! disk, armed timers, messages in flight, the checker's state, and how much of each bound has been
//! used.

use crate::draw::{StableHasher, mix};
use crate::renaming::Tag;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

/// All permutations of the `symmetric` servers' names, starting with the identity. Other servers
/// and the clients keep their names.
pub(super) fn renamings(servers: u16, symmetric: &[u16]) -> Vec<Vec<u16>> {
    let identity: Vec<u16> = (0..servers).collect();
    let mut all = alloc::vec![identity];
    // Every permutation is a product of at most one swap for each position.
    for (k, &index) in symmetric.iter().enumerate() {
        let count = all.len();
        for &other in &symmetric[..k] {
            for earlier in 0..count {
                let mut renamed = all[earlier].clone();
                renamed.swap(usize::from(index), usize::from(other));
                all.push(renamed);
            }
        }
    }
    all
}

/// Hashes a value as if the servers were renamed and synced records had no positions.
pub(super) struct RenamingHasher<'a> {
    state: u64,
    names: &'a [u16],
    /// The position of the last synced record.
    durable: u64,
    /// For each unordered set being hashed, the hash before it and the sum of its elements' hashes.
    open_sets: Vec<(u64, u64)>,
    /// How many `Beside` wrappers enclose the current value. It is ignored unless this is 0.
    ignored_depth: u32,
}

impl RenamingHasher<'_> {
    /// `kind` seeds the hash, so that servers, packets and checker states hash differently.
    pub(super) fn new(kind: u64, names: &[u16], durable: u64) -> RenamingHasher<'_> {
        RenamingHasher { state: mix(kind), names, durable, open_sets: Vec::new(), ignored_depth: 0 }
    }

    fn write_tag(&mut self, tag: Tag, number: u64) {
        match tag {
            Tag::Aside => self.ignored_depth += 1,
            Tag::Back => self.ignored_depth -= 1,
            _ if self.ignored_depth > 0 => {}
            Tag::Node => {
                let name = self.names.get(number as usize);
                self.write_u64(name.map_or(number, |&name| u64::from(name)));
            }
            Tag::Write => self.write_u64(number.saturating_sub(self.durable)),
            Tag::Open => {
                self.write_u64(number);
                self.open_sets.push((self.state, 0));
            }
            Tag::Next => {
                if let Some((before, sum)) = self.open_sets.last_mut() {
                    *sum = sum.wrapping_add(mix(self.state));
                    self.state = *before;
                }
            }
            Tag::Close => {
                if let Some((before, sum)) = self.open_sets.pop() {
                    self.state = before;
                    self.write_u64(sum);
                }
            }
        }
    }
}

impl Hasher for RenamingHasher<'_> {
    fn finish(&self) -> u64 {
        mix(self.state)
    }
    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let mut word = [0u8; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.write_u64(u64::from_le_bytes(word));
        }
        self.write_u64(bytes.len() as u64);
    }
    fn write_u64(&mut self, value: u64) {
        if self.ignored_depth == 0 {
            self.state = (self.state.rotate_left(23) ^ value).wrapping_mul(0x9fb2_1c65_1e98_df25);
            self.state ^= self.state >> 32;
        }
    }
    fn write_u8(&mut self, value: u8) {
        self.write_u64(u64::from(value));
    }
    fn write_u16(&mut self, value: u16) {
        self.write_u64(u64::from(value));
    }
    fn write_u32(&mut self, value: u32) {
        self.write_u64(u64::from(value));
    }
    fn write_usize(&mut self, value: usize) {
        self.write_u64(value as u64);
    }
    fn write_isize(&mut self, value: isize) {
        self.write_u64(value as u64);
    }
    fn write_u128(&mut self, value: u128) {
        self.write_u64(value as u64);
        self.write_u64((value >> 64) as u64);
    }
    fn write_i128(&mut self, value: i128) {
        match Tag::read(value) {
            Some((tag, number)) => self.write_tag(tag, number),
            None => self.write_u128(value as u128),
        }
    }
}

/// The initial state of an exact hash. It is not 0, because hashing a zero would leave that
/// unchanged. Server n1 has index 0, so its packets would collide with other packets that are one
/// word shorter.
pub(super) const EXACT_HASHER: StableHasher = StableHasher::with_state(mix(0));

/// A hash of the whole value, without renaming or omissions. It is used for interning.
pub(super) fn exact_hash(value: &impl Hash) -> u64 {
    let mut hasher = EXACT_HASHER;
    value.hash(&mut hasher);
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::process::{NodeId, WriteId};
    use crate::renaming::{Beside, PerNode};

    fn renamed(value: &impl Hash, names: &[u16]) -> u64 {
        let mut hasher = RenamingHasher::new(1, names, 5);
        value.hash(&mut hasher);
        hasher.finish()
    }

    #[test]
    fn renamings_are_all_the_distinct_permutations() {
        for (symmetric, count) in
            [(&[0u16, 1, 2][..], 6), (&[1, 3], 2), (&[], 1), (&[0, 1, 2, 3, 4], 120)]
        {
            let mut all = renamings(5, symmetric);
            assert_eq!(all[0], [0, 1, 2, 3, 4]);
            assert_eq!(all.len(), count);
            all.sort();
            all.dedup();
            assert_eq!(all.len(), count);
        }
    }

    #[test]
    fn hashing_under_a_renaming_equals_hashing_the_renamed_state() {
        let state = (PerNode(alloc::vec!['a', 'b', 'c']), Some(NodeId(1)), 1u16);
        // n1 becomes n2, n2 becomes n3, n3 becomes n1.
        let other = (PerNode(alloc::vec!['c', 'a', 'b']), Some(NodeId(2)), 1u16);
        assert_eq!(renamed(&state, &[1, 2, 0]), renamed(&other, &[0, 1, 2]));
        assert_ne!(renamed(&state, &[0, 1, 2]), renamed(&other, &[0, 1, 2]));
        let wrong = (PerNode(alloc::vec!['c', 'a', 'b']), Some(NodeId(2)), 2u16);
        assert_ne!(renamed(&state, &[1, 2, 0]), renamed(&wrong, &[0, 1, 2]), "a plain number");
    }

    #[test]
    fn a_packet_of_the_first_server_is_not_taken_for_a_shorter_one() {
        let (first, second) = (NodeId(0), NodeId(1));
        assert_ne!(
            exact_hash(&(first, second, Some(0))),
            exact_hash(&(second, second, None::<i32>))
        );
    }

    #[test]
    fn synced_positions_hash_alike_and_beside_is_ignored() {
        let same = [0, 1, 2];
        assert_eq!(renamed(&WriteId(3), &same), renamed(&WriteId(5), &same));
        assert_ne!(renamed(&WriteId(5), &same), renamed(&WriteId(6), &same));
        assert_eq!(renamed(&(Beside(1), 7), &same), renamed(&(Beside(2), 7), &same));
        assert_ne!(exact_hash(&(Beside(1), 7)), exact_hash(&(Beside(2), 7)));
    }
}
