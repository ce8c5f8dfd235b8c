//! Finds which variant of an enum a value is. A derived `Hash` writes that first.

use core::hash::{Hash, Hasher};

/// Keeps the first number that it is given.
#[derive(Default)]
struct First(Option<u64>);

impl Hasher for First {
    fn finish(&self) -> u64 {
        // An enum of one variant writes none.
        self.0.unwrap_or(0)
    }
    fn write(&mut self, bytes: &[u8]) {
        let number = bytes.iter().rev().fold(0, |number, &byte| number << 8 | u64::from(byte));
        self.0.get_or_insert(number);
    }
    fn write_isize(&mut self, number: isize) {
        self.0.get_or_insert(number as u64);
    }
}

/// The index of a value's variant, in the order of their declaration.
pub fn variant_of<T: Hash>(value: &T) -> u64 {
    let mut first = First::default();
    value.hash(&mut first);
    first.finish()
}

#[cfg(test)]
mod tests {
    use super::variant_of;

    #[derive(Hash)]
    enum Many {
        First,
        Second(u8),
        Third { _inner: Alone },
    }

    #[derive(Hash)]
    enum Alone {
        Only,
    }

    #[test]
    fn variants_are_counted_as_they_are_declared() {
        let all = [Many::First, Many::Second(9), Many::Third { _inner: Alone::Only }];
        assert_eq!(all.map(|one| variant_of(&one)), [0, 1, 2]);
        assert_eq!(variant_of(&Alone::Only), 0);
    }
}
