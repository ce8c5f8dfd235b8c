//! The rules that can be switched off one by one, and who makes that mistake.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// Equal times are ordered by the replicas that gave them.
        TiesByReplica = bug(
            "tie-by-arrival",
            "Order equal times by replica",
            "Of two writes with one time each replica keeps the one that it got first.",
            "Shapiro and others 2011, specification 8: timestamps are unique",
        ),
        /// A logical clock takes over what a client brings from elsewhere.
        Observe = bug(
            "ignore-carried-time",
            "Take over the client's time",
            "A logical clock does not move on when a client brings a later time.",
            "Lamport 1978, IR2",
        ),
        /// A write replaces what its client has seen, and no more.
        ReplaceSeenOnly = bug(
            "replace-everything",
            "Replace what the client has seen",
            "A write replaces a sibling that its client has never seen.",
            "Jepsen: Riak with last-write-wins in place of siblings, 2013",
        ),
    }
}
