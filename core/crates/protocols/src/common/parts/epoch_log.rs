//! A log whose entries carry the epoch of the leader that created them, the state machine that it
//! drives, and a checker's view of it on disk. It is used by protocols in which a leader replicates
//! without a quorum, and contains no leadership logic itself.

use crate::draw::{StableHasher, mix};
use crate::kit::*;
use crate::machine::{Answer, Command, KeyValue};
use core::hash::{Hash, Hasher};
use litemap::LiteMap;

/// An entry of the log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The epoch of the leader that created it, or 0 if the protocol has no epochs.
    pub epoch: u64,
    /// The client's request ID and command. `None` for an entry of a scenario's initial log.
    pub command: Option<(RequestId, Command)>,
}

impl Entry {
    /// Its approximate size on the wire, in bytes.
    pub fn bytes(&self) -> usize {
        16 + self.command.as_ref().map_or_default(|(_, command)| command.bytes())
    }
}

/// The entries, indexed from 1, each with the write that puts it on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    entries: Chunked<(Entry, WriteId)>,
}

impl Log {
    /// Index of the last entry, 0 when empty.
    pub fn last_index(&self) -> u64 {
        self.entries.len() as u64
    }

    /// Epoch of the last entry, 0 when empty.
    pub fn last_epoch(&self) -> u64 {
        self.epoch_at(self.last_index()).unwrap_or(0)
    }

    /// Epoch of an entry; index 0 has epoch 0.
    pub fn epoch_at(&self, index: u64) -> Option<u64> {
        if index == 0 { Some(0) } else { self.get(index).map(|entry| entry.epoch) }
    }

    /// The entry at an index.
    pub fn get(&self, index: u64) -> Option<&Entry> {
        self.entries.get((index as usize).checked_sub(1)?).map(|(entry, _)| entry)
    }

    /// The write that puts an entry on disk.
    pub fn write_of(&self, index: u64) -> WriteId {
        let place = (index as usize).checked_sub(1);
        place.and_then(|place| self.entries.get(place)).map_or(WriteId::NONE, |(_, write)| *write)
    }

    /// Adds an entry at the end.
    pub fn push(&mut self, entry: Entry, write: WriteId) {
        self.entries.push((entry, write));
    }

    /// Removes the entries from `index` on.
    pub fn truncate_from(&mut self, index: u64) {
        self.entries.truncate((index.max(1) - 1) as usize);
    }

    /// At most `max` entries from `index` on.
    pub fn slice(&self, index: u64, max: usize) -> Rc<[Entry]> {
        self.iter_from(index).take(max).cloned().collect()
    }

    /// The last index whose write, and all before it, are on disk.
    pub fn durable_index(&self, durable: WriteId) -> u64 {
        self.entries.partition_point(|(_, write)| *write <= durable) as u64
    }

    /// The half-open range of indexes of an epoch's entries. If it has none, the range is empty and
    /// starts where they would be. Relies on epochs never decreasing along a log.
    pub fn range_of(&self, epoch: u64) -> (u64, u64) {
        let first = self.entries.partition_point(|(entry, _)| entry.epoch < epoch);
        let end = self.entries.partition_point(|(entry, _)| entry.epoch <= epoch);
        (first as u64 + 1, end as u64 + 1)
    }

    /// Index of the first of the last `most` entries.
    pub fn first_of_last(&self, most: usize) -> u64 {
        self.entries.len().saturating_sub(most) as u64 + 1
    }

    /// The entries from `index` on.
    pub fn iter_from(&self, index: u64) -> impl Iterator<Item = &Entry> {
        self.entries.iter_from((index.max(1) - 1) as usize).map(|(entry, _)| entry)
    }

    /// Whether one of the entries from `index` on holds this operation.
    pub fn holds(&self, id: RequestId, index: u64) -> bool {
        let of = |entry: &Entry| entry.command.as_ref().is_some_and(|(known, _)| *known == id);
        self.iter_from(index).any(of)
    }

    /// The last `most` entries for the log table, given the commit index and the last synced write.
    pub(crate) fn cells(&self, most: usize, commit: u64, durable: WriteId) -> Cells {
        let durable_index = self.durable_index(durable);
        let safety = |index| {
            if index <= commit {
                Safety::Committed
            } else if index <= durable_index {
                Safety::OnDisk
            } else {
                Safety::Written
            }
        };
        let cell = |(index, entry): (u64, &Entry)| Cell {
            epoch: entry.epoch,
            safety: safety(index),
            label: entry.command.as_ref().map_or_default(|(_, command)| command.short()),
        };
        let first = self.first_of_last(most);
        Cells { first, cells: (first..).zip(self.iter_from(first)).map(cell).collect() }
    }

    /// The epochs of the last entries, as the field `log` shows them: "1 1 2".
    pub(crate) fn epochs(&self) -> String {
        const SHOWN: usize = 200;
        let first = self.first_of_last(SHOWN);
        let before = (first > 1).then(|| "…".to_string());
        let epochs = self.iter_from(first).map(|entry| entry.epoch.to_string());
        before.into_iter().chain(epochs).collect::<Vec<_>>().join(" ")
    }

    /// Saves memory by sharing identical chunks with another log.
    pub fn share(&mut self, other: &Log) {
        self.entries.share(&other.entries);
    }

    /// The approximate heap size in bytes, excluding what is shared with `later`.
    pub fn weight(&self, later: Option<&Log>) -> usize {
        self.entries.weight(later.map(|later| &later.entries), |_| 0)
    }
}

/// The state machine after applying a prefix of the log, with each client's latest reply.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Replica {
    /// The state machine.
    pub machine: KeyValue,
    /// The index of the last entry applied.
    pub index: u64,
    /// Last command applied for each client, and its answer.
    sessions: LiteMap<NodeId, (u64, Answer)>,
}

impl Replica {
    /// Applies a client's command and returns its result. With `once`, a duplicate is not applied
    /// again: it gets the stored result if it is the client's latest command, and `None` otherwise.
    pub fn apply(&mut self, id: RequestId, command: &Command, once: bool) -> Option<Answer> {
        if once && let Some((last, answer)) = self.sessions.get(&id.client) {
            if id.number == *last {
                return Some(answer.clone());
            }
            if id.number < *last {
                return None;
            }
        }
        let answer = self.machine.apply(command);
        self.sessions.insert(id.client, (id.number, answer.clone()));
        Some(answer)
    }

    /// `Some` if this operation, or a later one from the same client, has been applied. It holds
    /// the stored result if this operation is the client's latest.
    pub fn answered(&self, id: RequestId) -> Option<Option<&Answer>> {
        let (last, answer) = self.sessions.get(&id.client)?;
        (id.number <= *last).then(|| (id.number == *last).then_some(answer))
    }

    /// The approximate heap size in bytes.
    pub fn weight(&self) -> usize {
        self.machine.weight() + self.sessions.len() * size_of::<(NodeId, (u64, Answer))>()
    }
}

/// A hash of the log up to and including `entry`, given the hash of the entries before it.
pub fn chain(before: Option<&u64>, entry: &Entry) -> u64 {
    let mut hasher = StableHasher::with_state(mix(before.copied().unwrap_or(0)));
    entry.hash(&mut hasher);
    hasher.finish()
}

/// What a record does to the log on its disk.
pub enum Change<'a> {
    /// Adds an entry.
    Entry(&'a Entry),
    /// Removes the entries from this index on.
    Truncate(u64),
    /// Leaves the log unchanged.
    None,
}

/// A checker's view of the log on disk, including unsynced records: the chained hash at each index,
/// with the position of that entry's record.
#[derive(Clone, Debug, Default, Hash)]
pub struct OnDisk {
    log: Chunked<(u64, u64)>,
    /// How many disk records `log` reflects.
    records: usize,
    /// The position of the last truncation record. If that is lost, `log` must be rebuilt.
    settled: usize,
}

impl OnDisk {
    /// Catches up with the disk, whose records must extend or be a prefix of those seen so far.
    pub fn follow<R: Clone>(&mut self, records: &Chunked<R>, change: impl Fn(&R) -> Change<'_>) {
        if records.len() < self.settled {
            // A lost truncation brings its entries back, so reread everything.
            *self = OnDisk::default();
        } else if records.len() < self.records {
            let kept = self.log.partition_point(|(_, write)| *write <= records.len() as u64);
            self.log.truncate(kept);
            self.records = records.len();
        }
        for (place, record) in (self.records..).zip(records.iter_from(self.records)) {
            match change(record) {
                Change::Entry(entry) => {
                    let hash = chain(self.log.last().map(|(hash, _)| hash), entry);
                    self.log.push((hash, place as u64 + 1));
                }
                Change::Truncate(index) => {
                    self.log.truncate((index as usize).max(1) - 1);
                    self.settled = place + 1;
                }
                Change::None => {}
            }
        }
        self.records = records.len();
    }

    /// The chained hash at `index`, and the position of that entry's record.
    pub fn get(&self, index: u64) -> Option<(u64, u64)> {
        self.log.get((index as usize).checked_sub(1)?).copied()
    }

    /// Saves memory by sharing identical chunks with an earlier state.
    pub fn share(&mut self, earlier: &OnDisk) {
        self.log.share(&earlier.log);
    }

    /// The approximate heap size in bytes, excluding what is shared with `later`.
    pub fn weight(&self, later: Option<&OnDisk>) -> usize {
        self.log.weight(later.map(|later| &later.log), |_| 0)
    }
}
