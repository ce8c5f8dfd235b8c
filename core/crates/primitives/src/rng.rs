//! A seeded random number generator. Each stream is independent, so drawing more numbers from one
//! leaves the others unchanged.

use crate::draw::{Purpose, between, draw};

/// One stream of random numbers.
pub struct Rng {
    seed: u64,
    purpose: Purpose,
    stream: u64,
    count: u64,
}

impl Rng {
    /// The start of a stream.
    pub fn new(seed: u64, purpose: Purpose, stream: u64) -> Rng {
        Rng { seed, purpose, stream, count: 0 }
    }

    fn next(&mut self) -> u64 {
        self.count += 1;
        draw(self.seed, self.purpose, &[self.stream, self.count])
    }

    /// A number from `low..=high`.
    pub fn between(&mut self, low: u64, high: u64) -> u64 {
        between(self.next(), low, high)
    }

    /// Returns true with a probability of `percent` in 100.
    pub fn percent(&mut self, percent: u64) -> bool {
        self.between(1, 100) <= percent
    }

    /// A number from `0..=most`. Small ones are more likely.
    pub fn small(&mut self, most: u64) -> u64 {
        let within = self.between(0, most);
        self.between(0, within)
    }

    /// A random element of `items`, which must not be empty.
    pub fn pick<'a, T>(&mut self, items: &'a [T]) -> &'a T {
        let index = self.between(0, items.len() as u64 - 1);
        &items[index as usize]
    }
}
