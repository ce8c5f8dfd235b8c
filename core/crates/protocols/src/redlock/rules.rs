//! The safety rules that a scenario can switch off, each with the resulting bug and its source.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A client needs the lock on a majority of the instances (step 3).
        Majority = bug(
            "two-suffice",
            "Require a majority",
            "A client settles for less than a majority of the instances, so two clients can hold \
             the lock at once.",
            "Distributed Locks with Redis, step 3",
        ),
        /// A client subtracts the time spent acquiring the lock from its validity (steps 3 and 4).
        Elapsed = bug(
            "ignore-elapsed",
            "Subtract the elapsed time",
            "A client ignores how long it took to get the lock, so it trusts keys that have \
             already expired.",
            "Distributed Locks with Redis, steps 3 and 4; Kleppmann 2016",
        ),
        /// An instance deletes a key only if it holds the requester's value.
        OwnValue = bug(
            "delete-anyone",
            "Check the value before deleting",
            "An instance deletes a key without checking its value, so a slow client can release \
             another client's lock.",
            "Redis documentation, SETNX",
        ),
        /// A lock survives the restart of an instance.
        KeepLocks = bug(
            "forget-locks",
            "Keep keys on disk",
            "An instance forgets its keys when it restarts, so two clients can count it in their \
             majorities.",
            "Distributed Locks with Redis, on crash recovery and fsync",
        ),
    }
}
