//! A replica's state for one key: either concurrent siblings with version vectors (Dynamo, §4.4),
//! or only the version with the latest timestamp. Versions carry dots, so that two clients of one
//! coordinator do not overwrite each other's writes (Preguiça et al. 2010).

use crate::machine::Text;
use crate::process::{NodeId, RequestId};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_primitives::clocks::{DottedVersion, Siblings, VersionVector};
use happens_before_primitives::order::CompactSort;

/// A version vector: how many of each coordinator's writes have been seen (§4.4: "a list of (node,
/// counter) pairs").
pub type Seen = VersionVector<NodeId>;

/// Identifies a write by its coordinator and that server's counter for the key.
pub type Dot = happens_before_primitives::clocks::Dot<NodeId>;

/// A value with the metadata that orders it against other versions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    /// The write's dot, and the versions that its writer had seen and therefore supersedes.
    pub clock: DottedVersion<NodeId>,
    /// The coordinator's wall-clock time in µs, which last-write-wins compares.
    pub stamp_us: u64,
    /// The request that wrote it.
    pub request: RequestId,
    /// The value.
    pub text: Text,
}

impl Version {
    /// The dot of the write that created this version.
    pub fn dot(&self) -> Dot {
        self.clock.dot
    }

    /// The sort key for last-write-wins. The dot breaks ties, so that all replicas agree.
    pub fn stamp(&self) -> (u64, Dot) {
        (self.stamp_us, self.dot())
    }

    /// Whether both versions come from the same write.
    pub fn is(&self, other: &Version) -> bool {
        (self.dot(), self.request) == (other.dot(), other.request)
    }

    /// Whether this version supersedes `other`.
    pub fn replaces(&self, other: &Version, last_write_wins: bool) -> bool {
        if last_write_wins {
            self.stamp() > other.stamp()
        } else {
            self.clock.knows(&other.clock.dot)
        }
    }

    fn bytes(&self) -> usize {
        32 + 16 * servers(&self.clock.past) + self.text.len()
    }
}

/// The number of servers in a version vector.
pub fn servers(seen: &Seen) -> usize {
    seen.iter().count()
}

/// The stored state of one key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Object {
    /// All versions that no later write has superseded.
    Siblings(Siblings<NodeId, Version>),
    /// Only the version with the latest timestamp.
    Last {
        /// All writes seen so far, including discarded ones.
        known: Seen,
        /// The winning version.
        version: Option<Version>,
    },
}

impl Object {
    /// The object of a key that has never been written.
    pub fn new(last_write_wins: bool) -> Object {
        match last_write_wins {
            true => Object::Last { known: Seen::new(), version: None },
            false => Object::Siblings(Siblings::new()),
        }
    }

    /// The context that a client gets by reading this object.
    pub fn context(&self) -> Seen {
        match self {
            Object::Siblings(siblings) => siblings.context(),
            Object::Last { known, .. } => known.clone(),
        }
    }

    /// Whether the object has seen this write, even if it has since been superseded.
    pub fn knows(&self, dot: &Dot) -> bool {
        match self {
            Object::Siblings(siblings) => siblings.knows(dot),
            Object::Last { known, .. } => dot.count <= known.get(&dot.replica),
        }
    }

    /// The current versions, ordered by dot.
    pub fn versions(&self) -> impl Iterator<Item = &Version> {
        let (siblings, last) = match self {
            Object::Siblings(siblings) => (Some(siblings.values()), None),
            Object::Last { version, .. } => (None, version.as_ref()),
        };
        siblings.into_iter().flatten().chain(last)
    }

    /// The number of current versions.
    pub fn count(&self) -> u64 {
        self.versions().count() as u64
    }

    /// The dot for the next write that `server` coordinates, given the client's context `seen`.
    pub fn next_dot(&self, server: NodeId, seen: &Seen) -> Dot {
        Dot { replica: server, count: self.context().get(&server).max(seen.get(&server)) + 1 }
    }

    /// Adds a version, which must have the next dot. It supersedes the versions that its writer had
    /// seen, or all versions if `blindly` is set. With last-write-wins, it is discarded at once if
    /// its timestamp is older.
    pub fn add(&mut self, version: Version, blindly: bool, total_order: bool) {
        let (dot, mut seen) = (version.dot(), version.clock.past.clone());
        match self {
            Object::Siblings(siblings) => {
                if blindly {
                    seen.merge(&siblings.context());
                }
                siblings.write(dot.replica, &seen, version);
            }
            Object::Last { .. } => {
                seen.set(dot.replica, dot.count);
                self.merge(&Object::Last { known: seen, version: Some(version) }, total_order);
            }
        }
    }

    /// Merges another replica's object into this one. A sibling is dropped if the other replica has
    /// seen it and superseded it. With last-write-wins, the later timestamp wins; on a tie, the
    /// existing version stays unless `total_order` is set.
    pub fn merge(&mut self, other: &Object, total_order: bool) {
        match (self, other) {
            (Object::Siblings(own), Object::Siblings(theirs)) => own.merge(theirs),
            (
                Object::Last { known, version },
                Object::Last { known: theirs, version: Some(new) },
            ) => {
                let wins = version.as_ref().is_none_or(|old| match total_order {
                    true => new.stamp() > old.stamp(),
                    false => new.stamp_us > old.stamp_us,
                });
                if wins {
                    *version = Some(new.clone());
                }
                known.merge(theirs);
            }
            // The other object is empty. The two kinds are never mixed in a run.
            _ => {}
        }
    }

    /// The result of a read: all distinct values, sorted and joined by " | ".
    pub fn answer(&self) -> Option<Text> {
        let mut texts: Vec<&str> = self.versions().map(|version| &*version.text).collect();
        texts.order();
        texts.dedup();
        (!texts.is_empty()).then(|| texts.join(" | ").into())
    }

    /// The result of a read for display, with "nothing" for an empty object.
    pub fn short(&self) -> String {
        self.answer().map_or("nothing".to_string(), |text| text.to_string())
    }

    /// The approximate size on the wire, in bytes.
    pub fn bytes(&self) -> usize {
        16 * servers(&self.context()) + self.versions().map(Version::bytes).sum::<usize>()
    }
}
