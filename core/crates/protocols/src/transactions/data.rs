//! Transactions, rows, and the statements that connect them.

use crate::kit::*;
use core::fmt::{self, Display};

/// Transactions are numbered from 1 in the order in which they begin. The number is also the
/// timestamp in timestamp ordering.
pub type TxnId = u64;

/// The writer of the rows that exist at the start.
pub const INITIAL: TxnId = 0;

/// What a shard needs to know about a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Txn {
    pub id: TxnId,
    /// Its timestamp for handling deadlocks: the number of its first attempt.
    pub age: TxnId,
    pub client: NodeId,
    /// Its snapshot contains the commits up to this commit number.
    pub snapshot: u64,
    /// It is a single statement without `begin` and `commit`.
    pub is_autocommit: bool,
}

impl Txn {
    pub fn is_older_than(self, other: Txn) -> bool {
        (self.age, self.id) < (other.age, other.id)
    }
}

/// The shard that stores a key. With three shards, x is on n1, y on n2 and z on n3.
pub fn shard_of(key: &str, shards: u16) -> NodeId {
    let sum = key.bytes().map(u64::from).sum::<u64>();
    NodeId((sum % u64::from(shards)) as u16)
}

/// The rows that a read is about, whether or not they exist.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Target {
    Key(Text),
    /// The range of all keys that start with this prefix.
    Range(Text),
}

impl Target {
    pub fn covers(&self, key: &str) -> bool {
        match self {
            Target::Key(own) => **own == *key,
            Target::Range(prefix) => key.starts_with(&**prefix),
        }
    }
}

/// What an `UPDATE` or a `DELETE` does to each row that satisfies its predicate.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Edit {
    /// Deletes the rows with this value, or with any value.
    Delete(Option<Text>),
    /// Gives the value `to` to the rows with the value `from`.
    Replace { from: Text, to: Text },
    /// Adds to every row.
    Add(i64),
}

impl Edit {
    /// The value that the predicate asks for, if it does not accept every row.
    pub fn wanted(&self) -> Option<&Text> {
        match self {
            Edit::Delete(value) => value.as_ref(),
            Edit::Replace { from, .. } => Some(from),
            Edit::Add(_) => None,
        }
    }

    pub fn matches(&self, row: &Version) -> bool {
        row.exists() && self.wanted().is_none_or(|wanted| *wanted == row.value)
    }

    /// The row's new value, if it satisfies the predicate.
    pub fn apply(&self, row: &Version) -> Option<Text> {
        self.matches(row).then(|| match self {
            Edit::Delete(_) => TOMBSTONE.into(),
            Edit::Replace { to, .. } => to.clone(),
            Edit::Add(amount) => row.balance().wrapping_add(*amount).to_string().into(),
        })
    }
}

/// A read or a write.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Access {
    Read(Target),
    Write {
        key: Text,
        value: Text,
    },
    /// Locks a row that a search has found, tests the predicate again on the version that it would
    /// overwrite, and edits the row if that still matches. It returns that version.
    Update {
        key: Text,
        edit: Edit,
    },
}

impl Access {
    pub fn conflicts_with(&self, other: &Access) -> bool {
        match (self, other) {
            (Access::Read(target), other) | (other, Access::Read(target)) => {
                other.written_key().is_some_and(|key| target.covers(key))
            }
            _ => self.written_key() == other.written_key(),
        }
    }

    /// The row that it may write.
    pub fn written_key(&self) -> Option<&Text> {
        match self {
            Access::Read(_) => None,
            Access::Write { key, .. } | Access::Update { key, .. } => Some(key),
        }
    }

    /// The key or range that it is about.
    pub fn subject(&self) -> String {
        match self {
            Access::Read(Target::Key(key))
            | Access::Write { key, .. }
            | Access::Update { key, .. } => key.to_string(),
            Access::Read(Target::Range(prefix)) if prefix.is_empty() => "all rows".to_string(),
            Access::Read(Target::Range(prefix)) => alloc::format!("{prefix}*"),
        }
    }
}

impl Display for Access {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Access::Read(Target::Key(key)) => write!(f, "read {key}"),
            Access::Read(Target::Range(prefix)) if prefix.is_empty() => f.write_str("scan"),
            Access::Read(Target::Range(prefix)) => write!(f, "scan {prefix}"),
            Access::Write { key, value } => write!(f, "write {key} {value}"),
            Access::Update { key, edit: Edit::Delete(_) } => write!(f, "delete {key}"),
            Access::Update { key, .. } => write!(f, "update {key}"),
        }
    }
}

/// A value that a transaction gave to a row.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    pub key: Text,
    pub value: Text,
    pub writer: TxnId,
    /// The writer's commit number, or `UNCOMMITTED`.
    pub commit: u64,
}

/// Later than every commit number.
pub const UNCOMMITTED: u64 = u64::MAX;

/// The value of a version that deletes its row. No client can write it.
pub const TOMBSTONE: &str = "";

impl Version {
    /// Whether the row exists in this version, which is to say that it is no tombstone.
    pub fn exists(&self) -> bool {
        *self.value != *TOMBSTONE
    }

    /// The value, or "deleted".
    pub fn shown(&self) -> &str {
        if self.exists() { &self.value } else { "deleted" }
    }

    /// The value as an account's balance. A value that is not a number counts as 0.
    pub fn balance(&self) -> i64 {
        self.value.parse().unwrap_or(0)
    }
}

/// The sum of the rows' balances.
pub fn total(rows: &[Version]) -> i64 {
    rows.iter().map(Version::balance).fold(0, i64::wrapping_add)
}

/// Adds or replaces a row in a list that is ordered by key and has each key once.
pub fn put(rows: &mut Vec<Version>, row: Version) {
    let place = rows.partition_point(|known| known.key < row.key);
    match rows.get_mut(place) {
        Some(known) if known.key == row.key => *known = row,
        _ => rows.insert(place, row),
    }
}

/// A transaction's read set and write set. Where there are locks, these are also its shared and
/// its exclusive locks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Footprint {
    pub reads: Vec<Target>,
    /// Its last write to each key, ordered by key.
    pub writes: Vec<Version>,
}

impl Footprint {
    pub fn has_read(&self, key: &str) -> bool {
        self.reads.iter().any(|target| target.covers(key))
    }

    pub fn has_written(&self, key: &str) -> bool {
        self.writes.iter().any(|write| *write.key == *key)
    }

    pub fn has_written_in(&self, target: &Target) -> bool {
        self.writes.iter().any(|write| target.covers(&write.key))
    }

    /// Whether it has read something that the other has written.
    pub fn reads_overlap_writes_of(&self, other: &Footprint) -> bool {
        other.writes.iter().any(|write| self.has_read(&write.key))
    }

    pub fn conflicts_with(&self, access: &Access) -> bool {
        match access {
            Access::Read(target) => self.has_written_in(target),
            Access::Write { key, .. } | Access::Update { key, .. } => {
                self.has_read(key) || self.has_written(key)
            }
        }
    }
}

/// Why a transaction was aborted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Cause {
    WriteConflict,
    Validation,
    TooLate,
    Serialization,
    SnapshotTooOld,
    Died,
    Wounded,
    Deadlock,
    LockTimeout,
    TimeLimit,
    ShardRestart,
    /// The client asked for it, or the server no longer knows the reason.
    Rollback,
}

impl Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Cause::WriteConflict => "write conflict",
            Cause::Validation => "validation failed",
            Cause::TooLate => "too late",
            Cause::Serialization => "not serializable",
            Cause::SnapshotTooOld => "snapshot too old",
            Cause::Died => "died",
            Cause::Wounded => "wounded",
            Cause::Deadlock => "deadlock",
            Cause::LockTimeout => "lock timeout",
            Cause::TimeLimit => "time limit",
            Cause::ShardRestart => "shard restarted",
            Cause::Rollback => "rolled back",
        })
    }
}

/// How a transaction ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    Committed,
    Aborted(Cause),
}

impl Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Outcome::Committed => f.write_str("committed"),
            Outcome::Aborted(cause) => write!(f, "aborted: {cause}"),
        }
    }
}

/// Lists transactions as "T1, T2 and T3".
pub fn names(ids: &[TxnId]) -> String {
    let mut text = String::new();
    for (place, id) in ids.iter().enumerate() {
        let separator = match place {
            0 => "",
            _ if place + 1 == ids.len() => " and ",
            _ => ", ",
        };
        text += &alloc::format!("{separator}T{id}");
    }
    text
}
