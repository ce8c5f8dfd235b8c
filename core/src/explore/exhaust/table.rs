//! Hash tables with open addressing, keyed by fingerprints. They cannot be iterated, so their order
//! never affects a result.

use alloc::vec::Vec;

/// A map from fingerprints to small values. A value is stored next to its key, so one memory access
/// finds both.
#[derive(Default)]
pub(super) struct Table<V = u32> {
    /// Key 0 marks an empty slot, so the fingerprint 0 is stored as 1.
    slots: Vec<(u64, V)>,
    len: usize,
}

impl<V: Copy + Default> Table<V> {
    /// Inserts `value` unless the key is present. Returns the stored value, and whether it is new.
    pub(super) fn get_or_insert(&mut self, key: u64, value: V) -> (V, bool) {
        if 4 * (self.len + 1) > 3 * self.slots.len() {
            self.grow();
        }
        let key = key.max(1);
        let slot = self.find_slot(key);
        let is_new = self.slots[slot].0 == 0;
        if is_new {
            self.slots[slot] = (key, value);
            self.len += 1;
        }
        (self.slots[slot].1, is_new)
    }

    pub(super) fn get(&self, key: u64) -> Option<V> {
        let &(stored, value) = self.slots.get(self.find_slot(key.max(1)))?;
        (stored != 0).then_some(value)
    }

    /// Loads the slots of these keys into the processor's cache. A table is larger than that cache,
    /// so every lookup waits for memory, but back-to-back reads wait in parallel.
    pub(super) fn prefetch(&self, keys: impl Iterator<Item = u64>) {
        let found = keys.filter_map(|key| self.slots.get(self.home_slot(key)));
        core::hint::black_box(found.fold(0, |all, (key, _)| all ^ key));
    }

    /// The slot at which probing for this key starts.
    fn home_slot(&self, key: u64) -> usize {
        (key ^ (key >> 32)) as usize & self.slots.len().wrapping_sub(1)
    }

    /// The slot that holds this key, or the empty slot where it belongs.
    fn find_slot(&self, key: u64) -> usize {
        let mut slot = self.home_slot(key);
        while self.slots.get(slot).is_some_and(|&(stored, _)| stored != 0 && stored != key) {
            slot = (slot + 1) & (self.slots.len() - 1);
        }
        slot
    }

    #[cold]
    fn grow(&mut self) {
        let larger = alloc::vec![(0, V::default()); (2 * self.slots.len()).max(1024)];
        for (key, value) in core::mem::replace(&mut self.slots, larger) {
            if key != 0 {
                let slot = self.find_slot(key);
                self.slots[slot] = (key, value);
            }
        }
    }
}

/// A set of fingerprints, which takes 8 bytes for each slot.
pub(super) type FingerprintSet = Table<()>;

impl FingerprintSet {
    /// Returns whether the fingerprint is new.
    pub(super) fn insert(&mut self, key: u64) -> bool {
        self.get_or_insert(key, ()).1
    }

    pub(super) fn len(&self) -> u64 {
        self.len as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::mix;

    #[test]
    fn finds_exactly_the_inserted_keys() {
        let (mut table, mut seen) = (Table::default(), FingerprintSet::default());
        for k in 0..5_000 {
            assert_eq!(table.get_or_insert(mix(k), k as u32), (k as u32, true));
            assert!(seen.insert(mix(k)));
        }
        for k in 0..5_000 {
            assert_eq!(table.get_or_insert(mix(k), 7), (k as u32, false));
            assert_eq!(table.get(mix(k)), Some(k as u32));
            assert!(!seen.insert(mix(k)));
        }
        assert_eq!((table.get(mix(5_000)), seen.len()), (None, 5_000));
    }
}
