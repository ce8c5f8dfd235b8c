//! The rules that can be switched off one by one.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A majority of the instances (step 3).
        Majority = bug(
            "two-suffice",
            "Ask for more than half",
            "Less than half of the instances count as the lock: two clients have one each.",
            "Redis documentation, Distributed locks, step 3",
        ),
        /// The time that it took is taken off what is left (steps 3 and 4).
        Elapsed = bug(
            "ignore-elapsed",
            "Take off the time that it took",
            "Answers that were long under way still count as a lock of full length.",
            "Redis documentation, Distributed locks, steps 3 and 4; Kleppmann 2016",
        ),
        /// A lock is deleted only by whose value it holds.
        OwnValue = bug(
            "delete-anyone",
            "Delete only one's own value",
            "Who is late deletes the lock that another holds by now.",
            "Redis documentation of SETNX: C2 deletes the key that C1 has just set",
        ),
        /// A lock survives the restart of an instance.
        KeepLocks = bug(
            "forget-locks",
            "Keep locks on disk",
            "An instance that restarts is free again: two majorities share it.",
            "Redis documentation, Distributed locks, on crash recovery and fsync",
        ),
    }
}
