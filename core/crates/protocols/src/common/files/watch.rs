//! The store's invariants. The checker watches what the store writes and refuses, and keeps its own
//! record of each file's highest token and edit count.

use super::store::{Record, Storage, Told, Write};
use crate::chunks::Chunked;
use crate::fencing::Token;
use crate::machine::Text;
use alloc::format;
use alloc::string::String;
use litemap::LiteMap;

/// A violation, with its description.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Found {
    /// The store accepted a write with a lower token than one it had already seen.
    Older(String),
    /// A lost update: the file had changed since the writer read it.
    Lost(String),
    /// The store's highest token decreased.
    Back(String),
    /// The store refused the holder of the highest token.
    Newest(String),
}

/// The checker's record of one file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Known {
    /// The highest token of any write or fenced read.
    highest: Token,
    /// Its edit count.
    edits: u64,
    /// The highest token in the store's own state when it was last inspected.
    said: Token,
}

/// The checker's record of all files, and the number of operations written.
#[derive(Clone, Debug, Default, Hash)]
pub struct Watch(LiteMap<Text, Known>, u64);

impl Watch {
    /// Checks and notes a record that the store has just written.
    pub fn written(&mut self, record: &Record, found: &mut impl FnMut(Found)) {
        match record {
            Record::Seen(file, token) => {
                let mut known = self.of(file);
                known.highest = known.highest.max(*token);
                self.0.insert(file.clone(), known);
            }
            Record::Written(_, writes) => {
                self.1 += 1;
                writes.iter().for_each(|write| self.judge(write, found));
            }
        }
    }

    /// How many operations have been written.
    pub fn count(&self) -> u64 {
        self.1
    }

    fn of(&self, file: &Text) -> Known {
        self.0.get(file).copied().unwrap_or_default()
    }

    fn judge(&mut self, write: &Write, found: &mut impl FnMut(Found)) {
        let mut known = self.of(&write.file);
        if write.token < known.highest {
            found(Found::Older(format!(
                "Storage accepts a write to “{}” with token {} after seeing token {}.",
                write.file, write.token, known.highest
            )));
        }
        if write.from != known.edits {
            found(Found::Lost(format!(
                "An edit to “{}” is lost: a client overwrites it without having read it.",
                write.file
            )));
        }
        known.highest = known.highest.max(write.token);
        known.edits = write.content.edits;
        self.0.insert(write.file.clone(), known);
    }

    /// Checks a reply: the store must not refuse the highest token.
    pub fn told(&self, files: &[Text], told: &Told, found: &mut impl FnMut(Found)) {
        let Told::Refused { token, seen, .. } = told else { return };
        let newest = files.iter().map(|file| self.of(file).highest).max().unwrap_or_default();
        // Each file has its own tokens, and `seen` is the highest of the one that was refused.
        if *token >= newest.min(*seen) {
            found(Found::Newest(format!(
                "Storage rejects token {token}, although it has seen no higher one."
            )));
        }
    }

    /// Checks that the store's highest token for each file has not decreased.
    pub fn seen(&mut self, storage: &Storage, found: &mut impl FnMut(Found)) {
        for (file, store) in storage.files() {
            let mut known = self.of(file);
            if store.highest() < known.said {
                found(Found::Back(format!(
                    "Storage's highest token for “{file}” drops from {} to {}.",
                    known.said,
                    store.highest()
                )));
            }
            if known.said != store.highest() {
                known.said = store.highest();
                self.0.insert(file.clone(), known);
            }
        }
    }

    /// Resets the checker to the records that survived a crash. The store may forget anything else.
    pub fn ended<'a>(&mut self, records: impl Iterator<Item = &'a Record>) {
        let mut left = Watch::default();
        for record in records {
            left.written(record, &mut |_| {});
        }
        for (_, known) in left.0.iter_mut() {
            known.said = known.highest;
        }
        *self = left;
    }
}

/// What the store's disk has reported as synced, and must therefore never lose.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Synced {
    watch: Watch,
    records: usize,
}

impl Synced {
    /// Catches up to the last synced record. `of_store` unwraps a protocol's record.
    pub fn follow<R: Clone>(
        &mut self,
        records: &Chunked<R>,
        durable: u64,
        of_store: fn(&R) -> Option<&Record>,
    ) {
        let fresh = (durable as usize).min(records.len()).saturating_sub(self.records);
        for record in records.iter_from(self.records).take(fresh).filter_map(of_store) {
            self.watch.written(record, &mut |_| {});
        }
        self.records += fresh;
    }

    /// Reports synced data that a crash has erased. `records` counts the surviving records, and
    /// `left` is the state that they produce.
    pub fn compare(&mut self, left: &Watch, records: usize, found: &mut impl FnMut(Found)) {
        if records >= self.records {
            return;
        }
        if left.count() < self.watch.count() {
            found(Found::Lost("Storage has lost an edit that its disk had synced.".into()));
        }
        for (file, known) in self.watch.0.iter() {
            let (before, after) = (known.highest, left.of(file).highest);
            if after < before {
                found(Found::Back(format!(
                    "Storage's highest token for “{file}” drops from {before} to {after}."
                )));
            }
        }
        *self = Synced { watch: left.clone(), records };
    }
}
