//! Open addressing for fingerprints, and things kept once each. Nobody ever walks through a
//! table: its order means nothing.

use alloc::vec::Vec;

/// Small values by fingerprint, each beside its key: one look into memory finds both.
#[derive(Default)]
pub(super) struct Table<V = u32> {
    /// Key 0 is free.
    slots: Vec<(u64, V)>,
    len: usize,
}

impl<V: Copy + Default> Table<V> {
    /// The value of this fingerprint, which is `fresh` if there was none; whether it is new.
    pub(super) fn put(&mut self, key: u64, fresh: V) -> (V, bool) {
        if 4 * (self.len + 1) > 3 * self.slots.len() {
            self.grow();
        }
        let key = key.max(1);
        let place = self.place(key);
        let new = self.slots[place].0 == 0;
        if new {
            self.slots[place] = (key, fresh);
            self.len += 1;
        }
        (self.slots[place].1, new)
    }

    /// The value of this fingerprint.
    pub(super) fn get(&self, key: u64) -> Option<V> {
        let &(known, value) = self.slots.get(self.place(key.max(1)))?;
        (known != 0).then_some(value)
    }

    /// Reads where these would stand. A table is larger than the processor's cache, so that each look
    /// into it waits for the memory; looks with nothing between them wait together.
    pub(super) fn warm(&self, keys: impl Iterator<Item = u64>) {
        let found = keys.filter_map(|key| self.slots.get(self.home(key)));
        core::hint::black_box(found.fold(0, |all, (key, _)| all ^ key));
    }

    fn home(&self, key: u64) -> usize {
        (key ^ (key >> 32)) as usize & self.slots.len().wrapping_sub(1)
    }

    /// Where it stands or would stand.
    fn place(&self, key: u64) -> usize {
        let mut place = self.home(key);
        while self.slots.get(place).is_some_and(|&(known, _)| known != 0 && known != key) {
            place = (place + 1) & (self.slots.len() - 1);
        }
        place
    }

    #[cold]
    fn grow(&mut self) {
        let larger = alloc::vec![(0, V::default()); (2 * self.slots.len()).max(1024)];
        for (key, value) in core::mem::replace(&mut self.slots, larger) {
            if key != 0 {
                let place = self.place(key);
                self.slots[place] = (key, value);
            }
        }
    }
}

/// Fingerprints alone: 8 bytes each and what is free.
pub(super) type Seen = Table<()>;

impl Seen {
    /// Adds one; whether it is new.
    pub(super) fn add(&mut self, key: u64) -> bool {
        self.put(key, ()).1
    }

    /// So many.
    pub(super) fn len(&self) -> u64 {
        self.len as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::mix;

    #[test]
    fn what_is_put_is_found_and_nothing_else() {
        let (mut table, mut seen) = (Table::default(), Seen::default());
        for k in 0..5_000 {
            assert_eq!(table.put(mix(k), k as u32), (k as u32, true));
            assert!(seen.add(mix(k)));
        }
        for k in 0..5_000 {
            assert_eq!(table.put(mix(k), 7), (k as u32, false));
            assert_eq!(table.get(mix(k)), Some(k as u32));
            assert!(!seen.add(mix(k)));
        }
        assert_eq!((table.get(mix(5_000)), seen.len()), (None, 5_000));
    }
}
