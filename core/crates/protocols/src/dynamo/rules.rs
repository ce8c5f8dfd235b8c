//! The safety rules that can be switched off one by one, and who made that mistake. Sections
//! are those of DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store" (2007).

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A replica acknowledges what is on its disk.
        SyncBeforeAck = bug(
            "ack-before-sync",
            "Sync before acknowledging",
            "A power cut takes back what W replicas have acknowledged.",
            "A choice in §6.1 of the paper: write buffers trade durability for speed",
        ),
        /// A coordinator has a version on disk before anybody else hears of it: it must not give
        /// the same dot to another.
        SyncBeforeSend = bug(
            "reuse-dot",
            "Have a version on disk before sending it",
            "A coordinator that forgets a write gives its number to the next one.",
            "basho/riak_kv issue 679, PR 1094",
        ),
        /// A write replaces what its writer has seen, and nothing else (§4.4).
        OnlyWhatWasSeen = bug(
            "replace-unseen",
            "Replace only what the writer has seen",
            "A write takes the place of one that its writer knew nothing of.",
            "§4.4",
        ),
        /// A hint is kept until its server has it (§4.6).
        KeepHints = bug(
            "forget-hint",
            "Keep a hint until it is delivered",
            "A hint that is sent is taken for delivered.",
            "§4.6; hints dropped before delivery: scylladb issue 6877",
        ),
        /// What comes in is merged with what is there (§4.4).
        Merge = bug(
            "overwrite",
            "Merge what comes in",
            "A late message takes the place of what is newer.",
            "§4.4",
        ),
        /// A replica counts once.
        ASet = bug(
            "count-twice",
            "Count each replica once",
            "One acknowledgement that the network delivers twice counts as two.",
            "The same in Raft: xraft #27",
        ),
        /// Last-write-wins orders all versions, those of equal times, too.
        TotalOrder = bug(
            "equal-stamps",
            "Order versions of equal times, too",
            "Of two versions of one instant each replica keeps the one it has.",
            "Shapiro et al. 2011: a last-writer-wins register needs a total order",
        ),
    }
}
