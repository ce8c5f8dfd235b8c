//! Ways to decide which node owns a key: hash modulo N, ranges, the ketama ring, Redis Cluster's
//! hash slots and jump hash. Each gives the same answers as the system that it comes from.

use alloc::vec::Vec;
use core::fmt::Display;
use md5::{Digest, Md5};

/// A node, by whatever number its protocol gives it.
pub type Owner = u16;

/// The four little-endian words of an MD5 digest.
fn md5_words(text: &str) -> [u32; 4] {
    let digest = u128::from_le_bytes(Md5::digest(text.as_bytes()).into());
    [0, 32, 64, 96].map(|shift| (digest >> shift) as u32)
}

/// Ketama's hash of a key: the first word of its MD5 digest.
pub fn hash(key: &str) -> u32 {
    md5_words(key)[0]
}

/// The bucket of a hash under "hash modulo N".
pub fn modulo(hash: u32, buckets: usize) -> usize {
    (u64::from(hash) % buckets.max(1) as u64) as usize
}

/// The bucket of a key under Lamping and Veach's jump consistent hash.
pub fn jump(mut key: u64, buckets: usize) -> usize {
    let (mut bucket, mut next) = (0, 0);
    while next < buckets as u64 {
        bucket = next;
        key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
        next = ((bucket + 1) << 31) / ((key >> 33) + 1);
    }
    bucket as usize
}

/// How many hash slots Redis Cluster has.
pub const SLOTS: u32 = 16_384;

static CRC_16: crc::Crc<u16, crc::NoTable> =
    crc::Crc::<u16, crc::NoTable>::new(&crc::CRC_16_XMODEM);

/// A key's hash slot in Redis Cluster. If the key has a hash tag in braces, only the tag is hashed.
pub fn slot(key: &str) -> u32 {
    let tag = key.split_once('{').and_then(|(_, rest)| rest.split_once('}')).map(|(tag, _)| tag);
    let hashed = tag.filter(|tag| !tag.is_empty()).unwrap_or(key);
    u32::from(CRC_16.checksum(hashed.as_bytes())) % SLOTS
}

/// A consistent hash ring as in ketama. A hash belongs to the first token at or after it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ring {
    /// Sorted by position.
    tokens: Vec<(u32, Owner)>,
}

impl Ring {
    /// Adds a node's virtual nodes. The digest of `name-0` gives the first four, that of `name-1`
    /// the next four, and so on.
    pub fn add(&mut self, owner: Owner, name: impl Display, virtual_nodes: usize) {
        let positions = (0_u32..).flat_map(|index| md5_words(&alloc::format!("{name}-{index}")));
        for token in positions.take(virtual_nodes).map(|position| (position, owner)) {
            self.tokens.insert(self.tokens.partition_point(|other| *other < token), token);
        }
    }

    pub fn tokens(&self) -> &[(u32, Owner)] {
        &self.tokens
    }

    /// The owner of a hash, unless the ring is empty.
    pub fn owner(&self, hash: u32) -> Option<Owner> {
        let next = self.tokens.get(self.tokens.partition_point(|token| token.0 < hash));
        next.or(self.tokens.first()).map(|token| token.1)
    }

    /// The owner of each token, once round the ring, beginning with the owner of a hash.
    pub fn clockwise(&self, hash: u32) -> impl Iterator<Item = Owner> {
        let (before, after) = self.tokens.split_at(self.tokens.partition_point(|it| it.0 < hash));
        after.iter().chain(before).map(|token| token.1)
    }
}

/// The numbers from 0 up to some size, cut into ranges. They may be hash slots, or keys in their
/// sort order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ranges {
    /// Each range's end, which is exclusive, and its owner. Neighbours have different owners.
    ends: Vec<(u32, Owner)>,
}

impl Ranges {
    /// One range for each owner, with the boundaries rounded to the nearest number.
    pub fn even(size: u32, owners: &[Owner]) -> Ranges {
        let count = owners.len() as u64;
        let end = |index: u64| ((u64::from(size) * index + count / 2) / count) as u32;
        Ranges::joined((1..).zip(owners).map(|(index, &owner)| (end(index), owner)))
    }

    /// Drops empty ranges, and merges neighbours that have the same owner.
    fn joined(pieces: impl Iterator<Item = (u32, Owner)>) -> Ranges {
        let mut ends: Vec<(u32, Owner)> = Vec::new();
        for (end, owner) in pieces {
            match ends.last_mut() {
                Some(last) if end <= last.0 => {}
                Some(last) if last.1 == owner => last.0 = end,
                None if end == 0 => {}
                _ => ends.push((end, owner)),
            }
        }
        Ranges { ends }
    }

    /// The owner of a number, unless it lies beyond the last range.
    pub fn owner(&self, number: u32) -> Option<Owner> {
        self.ends.get(self.ends.partition_point(|range| range.0 <= number)).map(|range| range.1)
    }

    /// The ranges in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = (core::ops::Range<u32>, Owner)> {
        let starts = core::iter::once(0).chain(self.ends.iter().map(|range| range.0));
        starts.zip(&self.ends).map(|(start, &(end, owner))| (start..end, owner))
    }

    /// How many numbers a node owns.
    pub fn share(&self, owner: Owner) -> u32 {
        self.iter().filter(|range| range.1 == owner).map(|(range, _)| range.end - range.start).sum()
    }

    /// Hands the lowest `count` numbers of one node to another.
    pub fn transfer(&mut self, from: Owner, to: Owner, mut count: u32) {
        *self = Ranges::joined(self.iter().flat_map(|(range, owner)| {
            let taken = if owner == from { count.min(range.end - range.start) } else { 0 };
            count -= taken;
            [(range.start + taken, to), (range.end, owner)]
        }));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::format;

    fn ring(nodes: Owner, virtual_nodes: usize, prefix: &str) -> Ring {
        let mut ring = Ring::default();
        (0..nodes).for_each(|node| ring.add(node, format!("{prefix}{node}"), virtual_nodes));
        ring
    }

    #[test]
    fn slots_are_those_of_redis() {
        assert_eq!(CRC_16.checksum(b"123456789"), 0x31C3);
        assert_eq!((slot("somekey"), slot("foo{hash_tag}")), (11_058, 2_515));
        assert_eq!(slot("foo{{bar}}zap"), slot("{bar"));
        assert_eq!(slot("foo{bar}{zap}"), slot("bar"));
        assert_ne!(slot("foo{}{bar}"), slot("bar"));
        let ranges: Vec<_> = Ranges::even(SLOTS, &[0, 1, 2]).iter().collect();
        assert_eq!(ranges, [(0..5_461, 0), (5_461..10_923, 1), (10_923..16_384, 2)]);
    }

    #[test]
    fn jump_hash_gives_the_published_buckets() {
        let buckets: Vec<_> = (0..10).map(|key| jump(key, 100)).collect();
        assert_eq!(buckets, [0, 55, 62, 8, 45, 59, 86, 97, 82, 59]);
        assert_eq!((jump(42, 57), jump(0xDEAD_10CC, 666), jump(256, 1_024)), (43, 361, 520));
        assert_eq!((0..10_000).filter(|&key| jump(key, 4) != jump(key, 5)).count(), 1_996);
    }

    #[test]
    fn the_ring_is_that_of_ketama() {
        let mut ring = Ring::default();
        (101..=104).for_each(|host| ring.add(host, format!("192.168.1.{host}:11210"), 160));
        assert_eq!(ring.tokens().len(), 640);
        assert_eq!(ring.tokens()[..2], [(19_069_626, 104), (28_439_255, 101)]);
        let owners = [19_069_626, 19_069_627, u32::MAX].map(|hash| ring.owner(hash));
        assert_eq!(owners, [Some(104), Some(101), Some(104)]);
    }

    #[test]
    fn a_fifth_node_moves_four_fifths_of_the_keys_under_modulo_and_one_fifth_on_the_ring() {
        let hashes: Vec<u32> = (0..10_000).map(|key| hash(&format!("user:{key}"))).collect();
        let by_modulo = hashes.iter().filter(|&&hash| modulo(hash, 4) != modulo(hash, 5)).count();
        assert!(by_modulo.abs_diff(8_000) < 120, "{by_modulo}");
        let (four, five) = (ring(4, 500, "n"), ring(5, 500, "n"));
        let on_ring = hashes.iter().filter(|&&hash| four.owner(hash) != five.owner(hash)).count();
        assert!(on_ring.abs_diff(2_000) < 270, "{on_ring}");
    }

    /// With v tokens each, the shares of n nodes deviate from their mean by √((n−1)/(nv+1)).
    #[test]
    fn a_hundred_virtual_nodes_keep_ten_shares_within_a_tenth_of_their_mean() {
        let mut squares = 0.0;
        for cluster in 0..40 {
            let ring = ring(10, 100, &format!("cluster{cluster}-n"));
            let (mut shares, mut previous) = ([0.0; 10], ring.tokens()[999].0);
            for &(position, owner) in ring.tokens() {
                shares[usize::from(owner)] += f64::from(position.wrapping_sub(previous));
                previous = position;
            }
            let errors = shares.map(|share| share * 10.0 / f64::from(u32::MAX) - 1.0);
            squares += errors.iter().map(|error| error * error).sum::<f64>();
        }
        let deviation = libm::sqrt(squares / 400.0);
        assert!((0.085..0.105).contains(&deviation), "{deviation}");
    }

    #[test]
    fn a_transfer_splits_and_merges_ranges() {
        let mut ranges = Ranges::even(10, &[0, 1]);
        ranges.transfer(1, 2, 2);
        assert_eq!(ranges.iter().collect::<Vec<_>>(), [(0..5, 0), (5..7, 2), (7..10, 1)]);
        assert_eq!([4, 5, 10].map(|number| ranges.owner(number)), [Some(0), Some(2), None]);
        ranges.transfer(0, 2, 99);
        assert_eq!(ranges.iter().collect::<Vec<_>>(), [(0..7, 2), (7..10, 1)]);
        assert_eq!(ranges.share(2), 7);
    }
}
