//! Keyed randomness. Every draw is a pure function of a seed, a purpose and a key, so adding a
//! fault to a run does not change unrelated random choices. Only integer arithmetic is used. The
//! mixing function is the finaliser of SplitMix64 (Steele, Lea and Flood 2014).

use crate::renaming::Tag;
use core::borrow::Borrow;
use core::cell::Cell;
use core::fmt::{self, Debug};
use core::hash::{Hash, Hasher};

/// What a draw is for. Draws of different purposes are independent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u64)]
pub enum Purpose {
    /// What happens to a message in the network. Each decision about it has its own key.
    Message = 1,
    /// A process's own randomness.
    Process = 2,
    /// How long a sync takes.
    Sync = 3,
    /// How many unsynced records survive a power cut.
    Survival = 4,
    /// The `random` selector in a scenario line.
    Selector = 5,
    /// Which operation a client does next.
    Workload = 6,
    /// Generating random scenarios.
    Generate = 7,
    /// The faults of a scenario's `chaos` lines.
    Chaos = 8,
}

/// Scrambles 64 bits so that every input bit affects every output bit.
pub const fn mix(mut z: u64) -> u64 {
    z = z.wrapping_add(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// A pseudorandom number that depends only on the seed, the purpose and the key.
#[inline]
pub fn draw(seed: u64, purpose: Purpose, key: &[u64]) -> u64 {
    key.iter().fold(mix(seed ^ mix(purpose as u64)), |state, part| mix(state ^ part))
}

/// A family of draws whose keys share a prefix. The prefix is hashed once, and each draw is
/// computed on demand.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Draws(u64);

impl Draws {
    /// The draws whose keys begin with `key`.
    pub fn new(seed: u64, purpose: Purpose, key: &[u64]) -> Draws {
        Draws(draw(seed, purpose, key))
    }

    /// Extends the key prefix by one part.
    #[must_use]
    pub fn then(self, part: u64) -> Draws {
        Draws(self.of(part))
    }

    /// The draw whose key is the prefix followed by `rank`.
    pub fn of(self, rank: u64) -> u64 {
        mix(self.0 ^ rank)
    }

    /// Turns the draw for `rank` into a boolean that is true with a probability of `ppm` per
    /// million.
    pub fn chance(self, rank: u64, ppm: u32) -> bool {
        ppm > 0 && chance(self.of(rank), ppm)
    }
}

/// Scales a draw to `0..bound`. `bound` 0 gives 0.
pub const fn below(draw: u64, bound: u64) -> u64 {
    if bound <= u32::MAX as u64 {
        // Use a 32-bit multiplication, because a 128-bit one is slow in WebAssembly.
        ((draw >> 32) * bound) >> 32
    } else {
        ((draw as u128 * bound as u128) >> 64) as u64
    }
}

/// Scales a draw to `low..=high`.
pub const fn between(draw: u64, low: u64, high: u64) -> u64 {
    match high.saturating_sub(low).checked_add(1) {
        Some(count) => low + below(draw, count),
        None => draw,
    }
}

/// Turns a draw into a boolean that is true with a probability of `ppm` per million.
pub const fn chance(draw: u64, ppm: u32) -> bool {
    below(draw, 1_000_000) < ppm as u64
}

/// A hasher that gives the same result on every platform. It widens `usize` and `isize` to 64 bits,
/// and hashes integers by value instead of by their native bytes. Otherwise a derived `Hash` would
/// differ between native code and WebAssembly.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StableHasher(u64);

impl StableHasher {
    /// A hasher that resumes from an earlier state.
    pub const fn with_state(state: u64) -> StableHasher {
        StableHasher(state)
    }
}

impl Hasher for StableHasher {
    fn finish(&self) -> u64 {
        mix(self.0)
    }
    /// Hashes eight bytes at a time. The last word holds the remaining bytes and the length.
    #[inline]
    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.write_u64(u64::from_le_bytes(*word));
        }
        let length = bytes.len() as u64 & 0xff;
        self.write_u64(rest.iter().fold(length, |word, &byte| word << 8 | u64::from(byte)));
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
    fn write_u64(&mut self, value: u64) {
        self.0 = (self.0.rotate_left(23) ^ value).wrapping_mul(0x9fb2_1c65_1e98_df25);
        self.0 ^= self.0 >> 32;
    }
    fn write_u128(&mut self, value: u128) {
        self.write_u64(value as u64);
        self.write_u64((value >> 64) as u64);
    }
    fn write_usize(&mut self, value: usize) {
        self.write_u64(value as u64);
    }
    fn write_i8(&mut self, value: i8) {
        self.write_u64(value as u64);
    }
    fn write_i16(&mut self, value: i16) {
        self.write_u64(value as u64);
    }
    fn write_i32(&mut self, value: i32) {
        self.write_u64(value as u64);
    }
    fn write_i64(&mut self, value: i64) {
        self.write_u64(value as u64);
    }
    #[inline]
    fn write_i128(&mut self, value: i128) {
        match Tag::read(value) {
            Some((_, number)) => self.write_u64(number),
            None => self.write_u128(value as u128),
        }
    }
    fn write_isize(&mut self, value: isize) {
        self.write_u64(value as i64 as u64);
    }
}

/// Captures the hash of a value while it is hashed as part of a larger one. The value is traversed
/// once, and only its hash is fed to the outer hasher.
pub struct Apart<'a, T> {
    content: &'a T,
    hash: Cell<u64>,
}

impl<'a, T> Apart<'a, T> {
    /// Wraps a value without hashing it yet.
    pub fn new(content: &'a T) -> Apart<'a, T> {
        Apart { content, hash: Cell::new(0) }
    }

    /// The value's own [`StableHasher`] hash, or 0 if it has not been hashed yet.
    pub fn hash_value(&self) -> u64 {
        self.hash.get()
    }
}

impl<T: Hash> Hash for Apart<'_, T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.hash.set(hash_of(self.content));
        state.write_u64(self.hash.get());
    }
}

/// An immutable value that caches its hash, for data that is hashed every time it is stored, sent
/// or checked. It must not contain node IDs, because exhaustive exploration hashes states with
/// their nodes renamed, and a cached hash would ignore the renaming.
#[derive(Clone)]
pub struct HashedOnce<T> {
    content: T,
    /// The cached hash, or 0 if it has not been computed yet.
    hash: Cell<u64>,
}

impl<T> From<T> for HashedOnce<T> {
    fn from(content: T) -> HashedOnce<T> {
        HashedOnce { content, hash: Cell::new(0) }
    }
}

/// The wrapper hashes differently from its content, so do not use it as a key in a hash map.
impl<T> Borrow<T> for HashedOnce<T> {
    fn borrow(&self) -> &T {
        &self.content
    }
}

impl<T: Hash> Hash for HashedOnce<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if self.hash.get() == 0 {
            self.hash.set(hash_of(&self.content));
        }
        state.write_u64(self.hash.get());
    }
}

impl<T: PartialEq> PartialEq for HashedOnce<T> {
    fn eq(&self, other: &Self) -> bool {
        self.content == other.content
    }
}

impl<T: Eq> Eq for HashedOnce<T> {}

impl<T: Debug> Debug for HashedOnce<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.content.fmt(f)
    }
}

/// Hashes a value with [`StableHasher`].
#[inline]
pub fn hash_of(content: &impl Hash) -> u64 {
    let mut hasher = StableHasher::default();
    content.hash(&mut hasher);
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mixer_and_the_hasher_give_known_values_on_every_platform() {
        assert_eq!(mix(0), 0xe220_a839_7b1d_cdaf, "first output of SplitMix64 from seed 0");
        assert_eq!(hash_of(&("x", 3usize, -1i32)), hash_of(&("x", 3u64, -1i64)));
        assert_ne!(hash_of(&1u8), hash_of(&2u8));
    }

    #[test]
    fn wrapped_values_contribute_their_own_hash() {
        let part = ("x", alloc::vec![1u8, 2], 3usize, -4i128);
        let (apart, once) = (Apart::new(&part), HashedOnce::from(part.clone()));
        let whole = hash_of(&(1u16, hash_of(&part), 2u16));
        assert_eq!(hash_of(&(1u16, &apart, 2u16)), whole);
        assert_eq!(apart.hash_value(), hash_of(&part));
        assert_eq!([hash_of(&(1u16, &once, 2u16)), hash_of(&(1u16, &once, 2u16))], [whole; 2]);
    }

    #[test]
    fn strings_of_different_lengths_hash_differently() {
        let texts = (0..40).flat_map(|len| ["a", "b", "\0"].map(|letter| letter.repeat(len)));
        let mut hashes: alloc::vec::Vec<u64> = texts.map(|text| hash_of(&text)).collect();
        hashes.sort_unstable();
        hashes.dedup();
        assert_eq!(hashes.len(), 40 * 3 - 2, "only the empty one comes three times");
    }

    #[test]
    fn draws_stay_in_range_and_reach_its_ends() {
        let (mut low, mut high) = (0, 0);
        for k in 0..20_000 {
            let value = between(draw(7, Purpose::Message, &[k]), 20, 40);
            assert!((20..=40).contains(&value));
            low += u32::from(value == 20);
            high += u32::from(value == 40);
        }
        assert!((700..1300).contains(&low) && (700..1300).contains(&high), "{low} {high}");
        assert_eq!(between(u64::MAX, 5, 5), 5);
        assert!(between(u64::MAX, 0, 10_000_000_000) <= 10_000_000_000);
        for drawn in [0, 1, 1 << 63, u64::MAX] {
            assert_eq!(between(drawn, 0, u64::MAX), drawn);
            assert!(between(drawn, 1, u64::MAX) >= 1);
        }
    }

    #[test]
    fn a_draw_depends_on_every_part_of_its_key() {
        let base = draw(1, Purpose::Message, &[1, 2, 3]);
        assert_ne!(base, draw(2, Purpose::Message, &[1, 2, 3]));
        assert_ne!(base, draw(1, Purpose::Process, &[1, 2, 3]));
        assert_ne!(base, draw(1, Purpose::Message, &[1, 2, 4]));
        assert_eq!(base, draw(1, Purpose::Message, &[1, 2, 3]));
    }
}
