//! Builds the dependency graph of the committed transactions (Adya 1999), one commit at a time.
//!
//! A row's versions are in commit order. A scan reads every key in its range, whether or not the row
//! exists. A search for a value depends on a row that lacks it only through the writes that take that
//! value away from the row or give it to the row.

use super::history::{Dependency, Entry, Ledger};
use crate::kit::*;
use crate::transactions::client::Step;
use crate::transactions::data::{Access, INITIAL, TOMBSTONE, Target, TxnId, Version};
use alloc::collections::BTreeMap;

/// An edge of the dependency graph.
#[derive(Clone, Debug)]
pub struct Link {
    pub from: TxnId,
    pub to: TxnId,
    pub dependency: Dependency,
    pub key: Text,
    /// It is a read-write edge whose reader went on to overwrite the row.
    pub is_lost_update: bool,
}

/// The edges between committed transactions.
#[derive(Clone, Debug, Default)]
pub struct Graph {
    /// The links, each with the place of the previous one from the same transaction.
    links: Chunked<(Link, Option<usize>)>,
    /// By transaction number, the place of the latest link from it.
    latest: Chunked<Option<usize>>,
}

impl Graph {
    pub fn size(&self) -> u64 {
        self.links.len() as u64
    }

    pub fn links_from(&self, id: TxnId) -> impl Iterator<Item = &Link> {
        let at = |place: Option<usize>| self.links.get(place?);
        let first = at(self.latest.get(id as usize).copied().flatten());
        core::iter::successors(first, move |(_, previous)| at(*previous)).map(|(link, _)| link)
    }

    fn add(&mut self, from: TxnId, dependency: Dependency, to: TxnId, key: &Text) {
        if from != to && from != INITIAL {
            self.insert(Link { from, to, dependency, key: key.clone(), is_lost_update: false });
        }
    }

    fn insert(&mut self, link: Link) {
        let from = link.from;
        while self.latest.len() <= from as usize {
            self.latest.push(None);
        }
        let place = self.links.len();
        let previous = self.latest.get_mut(from as usize).and_then(|it| it.replace(place));
        self.links.push((link, previous));
    }
}

/// The searches for one value in one row.
#[derive(Clone, Debug, Default)]
struct Predicate {
    /// The places of the versions with that value.
    matches: Chunked<usize>,
    /// The transactions that must come before the next such version.
    readers: Chunked<TxnId>,
}

/// The history of one key.
#[derive(Clone, Debug, Default)]
struct Row {
    /// Each writer and its last value. The first is the initial row, or a tombstone.
    versions: Chunked<(TxnId, Text)>,
    /// The transactions that must come before the next version.
    readers: Chunked<TxnId>,
    predicates: BTreeMap<Text, Predicate>,
}

impl Row {
    fn writer(&self, place: usize) -> Option<TxnId> {
        self.versions.get(place).map(|(writer, _)| *writer)
    }

    fn predicate(&mut self, wanted: &Text) -> &mut Predicate {
        self.predicates.entry(wanted.clone()).or_insert_with(|| {
            let matches = self.versions.iter().enumerate().filter(|(_, it)| it.1 == *wanted);
            Predicate { matches: matches.map(|(place, _)| place).collect(), ..Predicate::default() }
        })
    }
}

/// A committed transaction's read of one key.
#[derive(Clone, Debug)]
pub struct Read {
    pub reader: TxnId,
    /// A row that has never existed counts as an initial tombstone.
    pub version: Version,
    /// See [`Step::unmatched`].
    unmatched: Option<Text>,
}

/// The graph, and what is needed to extend it.
#[derive(Clone, Debug, Default)]
pub struct Dependencies {
    pub graph: Graph,
    rows: BTreeMap<Text, Row>,
    /// Every scan, with the value that it searched for. It has also read the keys that come later.
    scans: Chunked<(TxnId, Target, Option<Text>)>,
}

impl Dependencies {
    pub fn new(initial: &[Version]) -> Dependencies {
        let mut dependencies = Dependencies::default();
        for Version { key, value, .. } in initial {
            dependencies.create(key, value.clone());
        }
        dependencies
    }

    /// Starts a key's history, unless it has one.
    fn create(&mut self, key: &Text, initial: Text) {
        if self.rows.contains_key(key) {
            return;
        }
        let mut row = Row::default();
        row.versions.push((INITIAL, initial));
        for (reader, _, wanted) in self.scans.iter().filter(|(_, range, _)| range.covers(key)) {
            match wanted {
                Some(wanted) => row.predicate(wanted).readers.push(*reader),
                None => row.readers.push(*reader),
            }
        }
        self.rows.insert(key.clone(), row);
    }

    /// Adds the versions of a transaction that has just committed.
    pub fn add_writes(&mut self, entry: &Entry) {
        for (key, value) in entry.writes().collect::<BTreeMap<_, _>>() {
            self.create(key, TOMBSTONE.into());
            let Some(row) = self.rows.get_mut(key) else { continue };
            let place = row.versions.len();
            let previous = row.writer(place - 1).unwrap_or(INITIAL);
            self.graph.add(previous, Dependency::WriteWrite, entry.id, key);
            row.versions.push((entry.id, value.clone()));
            let mut readers = core::mem::take(&mut row.readers);
            if let Some(predicate) = row.predicates.get_mut(value) {
                predicate.matches.push(place);
                core::mem::take(&mut predicate.readers).iter().for_each(|it| readers.push(*it));
            }
            for &reader in readers.iter() {
                self.graph.add(reader, Dependency::ReadWrite, entry.id, key);
            }
        }
    }

    /// What a step of a committed transaction has read, apart from its own writes.
    pub fn reads(&mut self, reader: TxnId, step: &Step) -> Vec<Read> {
        let Access::Read(target) = &step.access else { return Vec::new() };
        step.rows.iter().for_each(|row| self.create(&row.key, TOMBSTONE.into()));
        match target {
            Target::Key(key) => self.create(key, TOMBSTONE.into()),
            Target::Range(_) => {
                self.scans.push((reader, target.clone(), step.unmatched(None).cloned()))
            }
        }
        let read = |key: &Text| {
            let row = step.rows.iter().find(|row| row.key == *key);
            let absent = || Version {
                key: key.clone(),
                value: TOMBSTONE.into(),
                writer: INITIAL,
                commit: 0,
            };
            let version = row.cloned().unwrap_or_else(absent);
            Read { reader, version, unmatched: step.unmatched(row).cloned() }
        };
        let reads = self.rows.keys().filter(|key| target.covers(key)).map(read);
        reads.filter(|read| read.version.writer != reader).collect()
    }

    /// The place of a transaction's version in a row's history, if it has committed one.
    fn place(&self, key: &str, writer: TxnId, ledger: &Ledger) -> Option<usize> {
        let (row, commit) = (self.rows.get(key)?, ledger.position(writer));
        let place = row.versions.partition_point(|(it, _)| ledger.position(*it) < commit);
        (row.writer(place) == Some(writer)).then_some(place)
    }

    /// The value that a transaction has committed for a key.
    pub fn value(&self, key: &str, writer: TxnId, ledger: &Ledger) -> Option<&Text> {
        Some(&self.rows.get(key)?.versions.get(self.place(key, writer, ledger)?)?.1)
    }

    /// Adds a read of a committed version. If the reader went on to overwrite a newer version, that
    /// is a lost update, and the result is that version's writer.
    pub fn add_read(&mut self, read: &Read, ledger: &Ledger) -> Option<TxnId> {
        let Read { reader, version: Version { ref key, writer, .. }, ref unmatched } = *read;
        let (seen, own) = (self.place(key, writer, ledger)?, self.place(key, reader, ledger));
        let row = self.rows.get_mut(key)?;
        // The read would have had the same result at every version from `first` up to `next`.
        let (first, next) = match unmatched {
            None => (seen, Some(seen + 1).filter(|next| *next < row.versions.len())),
            Some(wanted) => {
                let matches = &row.predicate(wanted).matches;
                let after = matches.partition_point(|place| *place <= seen);
                let before = after.checked_sub(1).and_then(|it| matches.get(it));
                (before.map_or_default(|it| seen.min(it + 1)), matches.get(after).copied())
            }
        };
        self.graph.add(row.writer(first)?, Dependency::WriteRead, reader, key);
        match (next, own, unmatched) {
            (Some(next), Some(own), None) if next < own => {
                let (to, dependency, key) = (row.writer(next)?, Dependency::ReadWrite, key.clone());
                self.graph.insert(Link { from: reader, to, dependency, key, is_lost_update: true });
                return row.writer(own - 1);
            }
            (Some(next), ..) => {
                self.graph.add(reader, Dependency::ReadWrite, row.writer(next)?, key)
            }
            (None, _, Some(wanted)) => row.predicate(wanted).readers.push(reader),
            (None, _, None) => row.readers.push(reader),
        }
        None
    }

    /// Roughly how many heap bytes a `later` copy does not share.
    pub fn weight(&self, later: Option<&Dependencies>) -> usize {
        let row = |(key, row): (&Text, &Row)| {
            let later = later.and_then(|it| it.rows.get(key));
            size_of::<Row>()
                + row.versions.weight(later.map(|it| &it.versions), |_| 0)
                + row.readers.weight(later.map(|it| &it.readers), |_| 0)
        };
        self.rows.iter().map(row).sum::<usize>()
            + self.scans.weight(later.map(|it| &it.scans), |_| 0)
            + self.graph.links.weight(later.map(|it| &it.graph.links), |_| 0)
            + self.graph.latest.weight(later.map(|it| &it.graph.latest), |_| 0)
    }
}
