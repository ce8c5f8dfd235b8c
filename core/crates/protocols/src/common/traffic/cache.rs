//! A cache's store: a bounded map whose entries expire.

use crate::kit::*;
use alloc::collections::BTreeMap;
use happens_before_primitives::order::CompactSort;

choices! {
    /// Which entry a full cache removes.
    pub enum Eviction {
        Lru = "lru",
        Lfu = "lfu",
        Fifo = "fifo",
    }
}

/// A cache's size and policy: `bounds: Bounds = capacity(100); eviction()`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// At least 1.
    pub capacity: usize,
    pub eviction: Eviction,
}

pub const fn capacity(default: u64) -> Parameter {
    count("capacity", default, 1..=10_000, "How many entries one cache holds.").live()
}

pub const fn eviction() -> Parameter {
    let about = "Which entry a full cache evicts: the least recently used, the least frequently \
                 used, or the one that was added first.";
    choice("eviction", Eviction::TABLE, about).live()
}

/// The time to live, for a `u64` of microseconds.
pub const fn ttl(default_us: u64) -> Parameter {
    let about = "The time to live: how long a cache keeps an entry before it expires.";
    duration("ttl", default_us, ms(1)..=secs(3_600), Scale::Fixed, about).live()
}

impl Setting for Bounds {
    const PARAMETERS: usize = 2;
    fn read(values: &[(u64, u64)], setup: &Setup) -> Self {
        let eviction = Eviction::read(&values[1..], setup);
        Bounds { capacity: usize::read(values, setup), eviction }
    }
}

/// A cached value. `added` and `used` count the cache's operations, so no two entries share them.
#[derive(Clone, Debug)]
pub struct Entry<V> {
    pub value: V,
    pub expires_us: u64,
    pub uses: u64,
    added: u64,
    used: u64,
    /// The rank under which the cache's `order` has it.
    filed: (u64, u64),
}

impl<V> Entry<V> {
    /// The entry with the lowest rank is evicted first. LFU breaks ties as LRU would.
    fn rank(&self, eviction: Eviction) -> (u64, u64) {
        match eviction {
            Eviction::Lru => (0, self.used),
            Eviction::Lfu => (self.uses, self.used),
            Eviction::Fifo => (0, self.added),
        }
    }
}

/// As in memcached, an expired entry takes up room until it is asked for or evicted.
#[derive(Clone, Debug)]
pub struct Cache<K, V> {
    bounds: Bounds,
    entries: BTreeMap<K, Entry<V>>,
    /// Each key of `entries`, by a rank that it once had. Ranks only rise, so a hit leaves this
    /// alone, and an eviction corrects the entries that it comes across.
    order: BTreeMap<(u64, u64), K>,
    operations: u64,
}

impl<K: Ord + Clone, V> Cache<K, V> {
    pub fn new(bounds: Bounds) -> Self {
        Cache { bounds, entries: BTreeMap::new(), order: BTreeMap::new(), operations: 0 }
    }

    /// Changes the policy, and evicts what no longer fits.
    pub fn reconfigure(&mut self, bounds: Bounds) {
        self.bounds = bounds;
        self.order.clear();
        for (key, entry) in &mut self.entries {
            entry.filed = entry.rank(bounds.eviction);
            self.order.insert(entry.filed, key.clone());
        }
        while self.entries.len() > bounds.capacity {
            self.evict();
        }
    }

    /// The key's value, unless it is missing or has expired. A hit counts as a use.
    pub fn get(&mut self, key: &K, now_us: u64) -> Option<&V> {
        if self.entries.get(key)?.expires_us <= now_us {
            self.remove(key);
        }
        self.touch(key).map(|entry| &entry.value)
    }

    /// Looks at an entry, even an expired one, without using it.
    pub fn peek(&self, key: &K) -> Option<&Entry<V>> {
        self.entries.get(key)
    }

    /// Adds or replaces a value, which counts as a use. Returns the key that had to make room.
    pub fn insert(&mut self, key: K, value: V, expires_us: u64) -> Option<K> {
        if let Some(entry) = self.touch(&key) {
            (entry.value, entry.expires_us) = (value, expires_us);
            return None;
        }
        let evicted = if self.entries.len() >= self.bounds.capacity { self.evict() } else { None };
        self.operations += 1;
        let added = self.operations;
        let mut entry = Entry { value, expires_us, uses: 1, added, used: added, filed: (0, 0) };
        entry.filed = entry.rank(self.bounds.eviction);
        self.order.insert(entry.filed, key.clone());
        self.entries.insert(key, entry);
        evicted
    }

    pub fn remove(&mut self, key: &K) -> Option<V> {
        let entry = self.entries.remove(key)?;
        self.order.remove(&entry.filed);
        Some(entry.value)
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// The entries, the next to be evicted first.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = (&K, &Entry<V>)> {
        let mut entries = Vec::from_iter(&self.entries);
        entries.order_by_key(|(_, entry)| entry.rank(self.bounds.eviction));
        entries.into_iter()
    }

    pub fn heap_size(&self) -> usize {
        self.len() * size_of::<(K, Entry<V>, (u64, u64), K)>() * 3 / 2
    }

    fn touch(&mut self, key: &K) -> Option<&mut Entry<V>> {
        let entry = self.entries.get_mut(key)?;
        self.operations += 1;
        (entry.uses, entry.used) = (entry.uses + 1, self.operations);
        Some(entry)
    }

    fn evict(&mut self) -> Option<K> {
        loop {
            let (filed, key) = self.order.pop_first()?;
            let entry = self.entries.get_mut(&key)?;
            entry.filed = entry.rank(self.bounds.eviction);
            if entry.filed == filed {
                self.entries.remove(&key);
                return Some(key);
            }
            self.order.insert(entry.filed, key);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A cache that has been asked for these keys, and the number of its misses.
    fn after(keys: &[u64], capacity: usize, eviction: Eviction) -> (Cache<u64, ()>, usize) {
        let (mut cache, mut misses) = (Cache::new(Bounds { capacity, eviction }), 0);
        for key in keys {
            if cache.get(key, 0).is_none() {
                misses += 1;
                cache.insert(*key, (), u64::MAX);
            }
        }
        (cache, misses)
    }

    fn keys(cache: &Cache<u64, ()>) -> Vec<u64> {
        cache.entries().map(|(key, _)| *key).collect()
    }

    #[test]
    fn fifo_shows_beladys_anomaly_and_lru_does_not() {
        let asked = [1, 2, 3, 4, 1, 2, 5, 1, 2, 3, 4, 5];
        let misses = |eviction| [3, 4].map(|capacity| after(&asked, capacity, eviction).1);
        assert_eq!(misses(Eviction::Fifo), [9, 10]);
        assert_eq!(misses(Eviction::Lru), [10, 8]);
    }

    #[test]
    fn lfu_keeps_a_popular_key_through_a_scan() {
        let asked = [1, 1, 2, 3, 4, 5];
        assert_eq!(keys(&after(&asked, 3, Eviction::Lfu).0), [4, 5, 1]);
        assert_eq!(keys(&after(&asked, 3, Eviction::Lru).0), [3, 4, 5]);
    }

    #[test]
    fn a_smaller_cache_evicts_by_its_new_policy() {
        let (mut cache, _) = after(&[1, 2, 3, 1], 3, Eviction::Fifo);
        cache.reconfigure(Bounds { capacity: 2, eviction: Eviction::Lru });
        assert_eq!(keys(&cache), [3, 1]);
    }

    #[test]
    fn an_entry_expires_however_often_it_is_used() {
        let mut cache = Cache::new(Bounds { capacity: 1, eviction: Eviction::Lru });
        cache.insert(1, 'a', 100);
        assert_eq!(cache.get(&1, 99), Some(&'a'));
        assert_eq!(cache.get(&1, 100), None);
        assert_eq!(cache.len(), 0);
    }
}
