//! A replica's state for one key, and how two such states are merged.

use super::rules::{Rule, Rules};
use crate::kit::choices;
use crate::machine::Text;
use crate::process::{NodeId, RequestId};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::clocks::{Hlc, Siblings, VersionVector};

choices! {
    /// How writes are timestamped, and therefore how conflicts are resolved.
    pub enum Kind {
        /// The wall clock of the replica that accepts the write. The later time wins.
        Wall = "wall",
        /// The replica's Lamport clock. The greater number wins.
        Lamport = "lamport",
        /// The replica's hybrid logical clock. The greater timestamp wins.
        Hlc = "hlc",
        /// Version vectors: a write supersedes what its client has seen, and other values stay as
        /// siblings.
        Vector = "vector",
    }
}

/// A version vector: how many of each replica's writes to a key have been seen.
pub type Context = VersionVector<NodeId>;

/// A written value with its metadata.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Write {
    /// The value written.
    pub value: Text,
    /// The timestamp. A Lamport clock keeps its number in the physical part.
    pub time: Hlc,
    /// The replica that accepted the write. It breaks ties between timestamps.
    pub at: NodeId,
    /// That replica's counter for this write to the key, starting at 1.
    pub count: u64,
    /// The ID of the request.
    pub request: RequestId,
}

impl Write {
    /// Whether this write wins over `other`, by timestamp and then by replica.
    pub fn is_later(&self, other: &Write, rules: Rules) -> bool {
        if rules.is_on(Rule::TiesByReplica) {
            (self.time, self.at) > (other.time, other.at)
        } else {
            self.time > other.time
        }
    }
}

/// A key's values. With last-write-wins, `known` plays no part in choosing the winner, but lets the
/// checks and the clients tell which writes were lost.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Register {
    /// Only the write with the latest timestamp.
    Last {
        /// All writes seen so far, including discarded ones.
        known: Context,
        /// The winning write.
        write: Option<Write>,
    },
    /// A dotted version vector set.
    Siblings(Siblings<NodeId, Write>),
}

/// The result of applying a write, or of merging another replica's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It contained nothing new.
    Known,
    /// It is now the stored value.
    Taken,
    /// It was dropped, because the stored value has a later timestamp.
    Dropped,
    /// It was kept as a sibling of the stored values.
    Beside,
}

impl Register {
    /// The register of a key that has never been written.
    pub fn new(kind: Kind) -> Register {
        match kind {
            Kind::Vector => Register::Siblings(Siblings::new()),
            _ => Register::Last { known: Context::new(), write: None },
        }
    }

    /// The version vector of all writes that this register has seen.
    pub fn context(&self) -> Context {
        match self {
            Register::Last { known, .. } => known.clone(),
            Register::Siblings(siblings) => siblings.context(),
        }
    }

    /// The stored writes. There are several only if there are siblings.
    pub fn writes(&self) -> Vec<&Write> {
        match self {
            Register::Last { write, .. } => write.iter().collect(),
            Register::Siblings(siblings) => siblings.values().collect(),
        }
    }

    /// Applies a write whose client has seen `seen`. Returns the write's counter and the outcome.
    pub fn write(&mut self, seen: &Context, mut new: Write, rules: Rules) -> (u64, Outcome) {
        match self {
            Register::Last { known, write } => {
                new.count = known.get(&new.at) + 1;
                let count = new.count;
                known.set(new.at, count);
                if write.as_ref().is_some_and(|old| !new.is_later(old, rules)) {
                    return (count, Outcome::Dropped);
                }
                *write = Some(new);
                (count, Outcome::Taken)
            }
            Register::Siblings(siblings) => {
                let mut seen = seen.clone();
                if !rules.is_on(Rule::ReplaceSeenOnly) {
                    seen.merge(&siblings.context());
                }
                new.count = siblings.context().get(&new.at).max(seen.get(&new.at)) + 1;
                let dot = siblings.write(new.at, &seen, new);
                let beside = siblings.values().count() > 1;
                (dot.count, if beside { Outcome::Beside } else { Outcome::Taken })
            }
        }
    }

    /// Merges another replica's state into this one.
    pub fn merge(&mut self, other: &Register, rules: Rules) -> Outcome {
        if self.context().descends(&other.context()) {
            return Outcome::Known;
        }
        match (self, other) {
            (Register::Last { known, write }, Register::Last { known: theirs, write: new }) => {
                let is_news = |new: &Write| new.count > known.get(&new.at);
                let news = new.as_ref().is_some_and(is_news);
                known.merge(theirs);
                let wins = |new: &Write| write.as_ref().is_none_or(|old| new.is_later(old, rules));
                if new.as_ref().is_some_and(wins) {
                    write.clone_from(new);
                    Outcome::Taken
                } else if news {
                    Outcome::Dropped
                } else {
                    Outcome::Known
                }
            }
            (Register::Siblings(siblings), Register::Siblings(theirs)) => {
                siblings.merge(theirs);
                let beside = siblings.values().count() > 1;
                if beside { Outcome::Beside } else { Outcome::Taken }
            }
            _ => Outcome::Known,
        }
    }

    /// The values as text, such as "1 | 2".
    pub fn text(&self) -> String {
        let values: Vec<String> =
            self.writes().iter().map(|write| write.value.to_string()).collect();
        values.join(" | ")
    }
}
