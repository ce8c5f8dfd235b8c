//! The search's memoisation: interned states, and the set of visited configurations. Lookups
//! compare the contents, so a hash collision cannot cause a wrong verdict.

use super::hash::{hash, hash_words};
use alloc::vec::Vec;
use core::hash::Hash;

/// An open-addressing hash table, at most three quarters full. A slot holds an entry's number plus
/// one, or 0 if it is empty.
#[derive(Clone, Debug, Default)]
struct Places {
    places: Vec<u32>,
    used: usize,
}

impl Places {
    /// Returns the matching entry, or else the empty slot where it belongs.
    fn find(&self, hash: u64, mut is_match: impl FnMut(u32) -> bool) -> Result<u32, usize> {
        let mask = self.places.len() - 1;
        let mut slot = hash as usize & mask;
        loop {
            match self.places[slot] {
                0 => return Err(slot),
                found if is_match(found - 1) => return Ok(found - 1),
                _ => slot = (slot + 1) & mask,
            }
        }
    }

    fn put(&mut self, slot: usize, entry: u32) {
        self.places[slot] = entry + 1;
        self.used += 1;
    }

    /// Grows the table if one more entry would overfill it. `hash_of` rehashes the existing
    /// entries.
    fn make_room(&mut self, hash_of: impl Fn(u32) -> u64) {
        if (self.used + 1) * 4 <= self.places.len() * 3 {
            return;
        }
        let grown = alloc::vec![0; (self.places.len() * 2).max(16)];
        let old = core::mem::replace(&mut self.places, grown);
        for entry in old.into_iter().filter(|&entry| entry != 0) {
            if let Err(slot) = self.find(hash_of(entry - 1), |_| false) {
                self.places[slot] = entry;
            }
        }
    }

    fn weight(&self) -> usize {
        self.places.capacity() * size_of::<u32>()
    }
}

/// Interned states: each is stored once and identified by a number.
#[derive(Clone, Debug)]
pub struct States<S> {
    states: Vec<(u64, S)>,
    places: Places,
    owned: usize,
}

impl<S> Default for States<S> {
    fn default() -> Self {
        States { states: Vec::new(), places: Places::default(), owned: 0 }
    }
}

impl<S: Eq + Hash> States<S> {
    /// Interns a state and returns its number. `weight` estimates the heap memory of a new state.
    pub fn number(&mut self, state: S, weight: impl FnOnce(&S) -> usize) -> u32 {
        let hash = hash(&state);
        let states = &self.states;
        self.places.make_room(|entry| states[entry as usize].0);
        let is_match = |entry: u32| {
            let (its_hash, its_state) = &states[entry as usize];
            *its_hash == hash && *its_state == state
        };
        match self.places.find(hash, is_match) {
            Ok(number) => number,
            Err(slot) => {
                let number = self.states.len() as u32;
                self.owned += weight(&state);
                self.states.push((hash, state));
                self.places.put(slot, number);
                number
            }
        }
    }

    /// The state with this number.
    pub fn get(&self, number: u32) -> &S {
        &self.states[number as usize].1
    }

    /// Estimates the memory in use, in bytes.
    pub fn weight(&self) -> usize {
        self.places.weight() + self.states.capacity() * size_of::<(u64, S)>() + self.owned
    }
}

/// A bit set of the linearized operations. Those that returned come first, in call order, and the
/// open ones follow. The first group is then mostly a run of ones and a run of zeros, which need
/// not be stored, even if an open operation is never linearized.
#[derive(Clone, Debug)]
pub struct Linearized {
    words: Vec<u64>,
    /// The number of words for operations that returned.
    returned: usize,
    /// All words before this index have every bit set.
    first: usize,
    /// All words from this index up to `returned` are zero.
    last: usize,
}

impl Linearized {
    pub fn new(returned: usize, open: usize) -> Self {
        let (returned, open) = (returned.div_ceil(64), open.div_ceil(64));
        Linearized { words: alloc::vec![0; returned + open], returned, first: 0, last: 0 }
    }

    /// The bit of the `n`-th open operation.
    pub fn open_bit(&self, n: usize) -> usize {
        self.returned * 64 + n
    }

    pub fn has(&self, bit: usize) -> bool {
        self.words[bit / 64] & 1 << (bit % 64) != 0
    }

    pub fn set(&mut self, bit: usize) {
        let word = bit / 64;
        self.words[word] |= 1 << (bit % 64);
        if word < self.returned {
            self.last = self.last.max(word + 1);
            while self.first < self.returned && self.words[self.first] == u64::MAX {
                self.first += 1;
            }
        }
    }

    pub fn clear(&mut self, bit: usize) {
        let word = bit / 64;
        self.words[word] &= !(1 << (bit % 64));
        if word < self.returned {
            self.first = self.first.min(word);
            while self.last > 0 && self.words[self.last - 1] == 0 {
                self.last -= 1;
            }
        }
    }

    /// Writes a compact encoding that uniquely identifies this set and `state` within one search.
    fn write(&self, state: u32, record: &mut Vec<u64>) {
        let middle = self.words.get(self.first..self.last).unwrap_or_default();
        record.clear();
        record.push(u64::from(state) << 32 | self.first as u64);
        record.push(middle.len() as u64);
        record.extend_from_slice(middle);
        record.extend_from_slice(&self.words[self.returned..]);
    }
}

/// The configurations, (linearized operations, state), that have been visited.
#[derive(Clone, Debug, Default)]
pub struct Visited {
    words: Vec<u64>,
    /// Where each record begins.
    records: Vec<u64>,
    places: Places,
    fresh: Vec<u64>,
}

impl Visited {
    /// Adds a configuration, and returns whether it was new.
    pub fn insert(&mut self, linearized: &Linearized, state: u32) -> bool {
        linearized.write(state, &mut self.fresh);
        let (words, records, fresh) = (&self.words, &self.records, &self.fresh);
        // Records are stored back to back, so each ends where the next begins.
        let record = |entry: u32| {
            let begin = records[entry as usize] as usize;
            let end = records.get(entry as usize + 1).map_or(words.len(), |&end| end as usize);
            &words[begin..end]
        };
        self.places.make_room(|entry| hash_words(record(entry)));
        match self.places.find(hash_words(fresh), |entry| record(entry) == fresh.as_slice()) {
            Ok(_) => false,
            Err(slot) => {
                let entry = self.records.len() as u32;
                self.records.push(self.words.len() as u64);
                self.words.extend_from_slice(&self.fresh);
                self.places.put(slot, entry);
                true
            }
        }
    }

    /// Estimates the memory in use, in bytes.
    pub fn weight(&self) -> usize {
        self.places.weight() + (self.words.capacity() + self.records.capacity()) * 8
    }
}
