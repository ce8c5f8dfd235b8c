//! The safety rules that a scenario can switch off, each with the resulting bug and its source.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// Ties between equal timestamps are broken by replica ID.
        TiesByReplica = bug(
            "tie-by-arrival",
            "Break ties by replica ID",
            "When two timestamps are equal, each replica keeps the write that it received first.",
            "Shapiro and others 2011, specification 8: timestamps are unique",
        ),
        /// A logical clock advances past every timestamp that it receives.
        Observe = bug(
            "ignore-carried-time",
            "Advance past incoming timestamps",
            "A logical clock ignores the timestamps in messages, so a write can lose to one that \
             its client has read.",
            "Lamport 1978, IR2",
        ),
        /// A write replaces what its client has seen, and no more.
        ReplaceSeenOnly = bug(
            "replace-everything",
            "Replace only what the client has seen",
            "A write replaces siblings that its client has never seen.",
            "Jepsen: Riak with last-write-wins in place of siblings, 2013",
        ),
    }
}
