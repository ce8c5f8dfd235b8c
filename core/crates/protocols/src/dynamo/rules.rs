//! The safety rules that a scenario can switch off, each with the resulting bug and its source.
//! Section numbers refer to DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store"
//! (2007).

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A replica acknowledges a write only once it is on disk.
        SyncBeforeAck = bug(
            "ack-before-sync",
            "Sync before acknowledging",
            "A replica acknowledges a write before it is on disk, so a crash can lose it.",
            "Dynamo paper, §6.1, where write buffers trade durability for speed",
        ),
        /// A coordinator syncs a version to disk before sending it, so that a crash cannot make it
        /// reuse the dot.
        SyncBeforeSend = bug(
            "reuse-dot",
            "Sync a version before sending it",
            "A coordinator that loses a write in a crash gives the same dot (a write's unique \
             identifier) to the next write.",
            "basho/riak_kv issue 679, PR 1094",
        ),
        /// A write replaces what its writer has seen, and nothing else (§4.4).
        OnlyWhatWasSeen = bug(
            "replace-unseen",
            "Keep concurrent writes as siblings",
            "A write replaces versions that its client has never seen.",
            "Dynamo paper, §4.4",
        ),
        /// A hint is kept until the intended replica has the write (§4.6).
        KeepHints = bug(
            "forget-hint",
            "Keep a hint until it is delivered",
            "A server deletes a hint as soon as it has sent the write, whether or not the write \
             arrives.",
            "Dynamo paper, §4.6; hints dropped before delivery: scylladb issue 6877",
        ),
        /// An incoming object is merged with the stored one (§4.4).
        Merge = bug(
            "overwrite",
            "Merge incoming versions",
            "A delayed message overwrites newer versions.",
            "Dynamo paper, §4.4",
        ),
        /// Each replica counts only once towards a quorum.
        ASet = bug(
            "count-twice",
            "Count each replica once",
            "An acknowledgement that the network duplicates counts twice towards the quorum.",
            "The same bug in Raft: xraft #27",
        ),
        /// Last-write-wins breaks ties between equal timestamps.
        TotalOrder = bug(
            "equal-stamps",
            "Break ties between equal timestamps",
            "When two versions have the same timestamp, each replica keeps its own, so the \
             replicas never converge.",
            "Shapiro et al. 2011: a last-writer-wins register needs a total order",
        ),
        /// A leaf's hash covers the versions of its keys (§4.7).
        HashVersions = bug(
            "hash-keys-only",
            "Hash the versions too",
            "A Merkle tree covers only the names of keys, so it cannot detect a stale value.",
            "Dynamo paper, §4.7",
        ),
        /// A leaf is hashed again after one of its keys has changed.
        Rehash = bug(
            "stale-tree",
            "Update the tree after writes",
            "A server builds its Merkle trees once, and does not update them when keys change.",
            "",
        ),
        /// A leaf's hash also covers deleted keys.
        HashTombstones = bug(
            "tombstones-not-hashed",
            "Hash deleted keys too",
            "A Merkle tree leaves out deleted keys, so a replica that never had a key does not \
             get its tombstone.",
            "",
        ),
        /// The replica that receives the keys of a leaf answers with its own.
        RepairBothWays = bug(
            "one-way",
            "Repair in both directions",
            "After comparing Merkle trees, only one of the two replicas sends its keys.",
            "",
        ),
        /// Equal data has equal hashes on all replicas.
        HashOnlyData = bug(
            "hash-disk-position",
            "Hash only replicated data",
            "A Merkle tree also covers where a key is on the server's disk, so replicas send each \
             other keys that are already equal.",
            "",
        ),
    }
}
