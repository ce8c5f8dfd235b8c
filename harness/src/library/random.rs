//! A seeded generator with the traits of the `rand` ecosystem.

use happens_before::draw::{Purpose, between, draw};
use std::convert::Infallible;
use std::ops::RangeInclusive;

/// Random numbers that follow from the run's seed. It is an `Rng` of `rand` 0.8, 0.9 and 0.10, and
/// it is not fit for cryptography.
#[derive(Clone, Debug)]
pub struct Random {
    seed: u64,
    drawn: u64,
}

impl Random {
    pub(super) fn new(seed: u64) -> Random {
        Random { seed, drawn: 0 }
    }

    pub(super) fn within(&mut self, range: RangeInclusive<u64>) -> u64 {
        assert!(!range.is_empty(), "the range {range:?} has no number to draw");
        between(self.word(), *range.start(), *range.end())
    }

    fn word(&mut self) -> u64 {
        self.drawn += 1;
        draw(self.seed, Purpose::Generate, &[self.drawn])
    }

    fn fill_with_words(&mut self, bytes: &mut [u8]) {
        for chunk in bytes.chunks_mut(8) {
            chunk.copy_from_slice(&self.word().to_le_bytes()[..chunk.len()]);
        }
    }
}

impl rand_core_06::RngCore for Random {
    fn next_u32(&mut self) -> u32 {
        self.word() as u32
    }

    fn next_u64(&mut self) -> u64 {
        self.word()
    }

    fn fill_bytes(&mut self, bytes: &mut [u8]) {
        self.fill_with_words(bytes);
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), rand_core_06::Error> {
        self.fill_with_words(bytes);
        Ok(())
    }
}

impl rand_core_09::RngCore for Random {
    fn next_u32(&mut self) -> u32 {
        self.word() as u32
    }

    fn next_u64(&mut self) -> u64 {
        self.word()
    }

    fn fill_bytes(&mut self, bytes: &mut [u8]) {
        self.fill_with_words(bytes);
    }
}

impl rand_core_010::TryRng for Random {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        Ok(self.word() as u32)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        Ok(self.word())
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        self.fill_with_words(bytes);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_bit_varies_over_the_full_range() {
        let mut random = Random::new(1);
        let words: Vec<u64> = (0..64).map(|_| random.within(0..=u64::MAX)).collect();
        assert_eq!(words.iter().fold(0, |any, word| any | word), u64::MAX);
        assert_eq!(words.iter().fold(u64::MAX, |all, word| all & word), 0);
        assert_eq!(random.within(u64::MAX..=u64::MAX), u64::MAX);
    }

    #[test]
    fn all_versions_of_rand_get_the_same_bytes() {
        let mut bytes = [[0; 13]; 3];
        rand_core_06::RngCore::fill_bytes(&mut Random::new(7), &mut bytes[0]);
        rand_core_09::RngCore::fill_bytes(&mut Random::new(7), &mut bytes[1]);
        rand_core_010::Rng::fill_bytes(&mut Random::new(7), &mut bytes[2]);
        assert_eq!([bytes[1], bytes[2]], [bytes[0]; 2]);
        assert_ne!(bytes[0][8..], [0; 5]);
    }
}
