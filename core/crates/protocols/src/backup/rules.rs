//! The safety rules that a scenario can switch off, each with the resulting bug and its source.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// Of the servers that reply to a poll, the one with the most recent log takes over.
        CompareLogs = bug(
            "promote-anyone",
            "Promote the most up-to-date backup",
            "The first backup to time out takes over, however far behind its log is.",
            "Orchestrator #83 and #88, which promoted a lagging MySQL replica",
        ),
        /// Nothing is acknowledged before it is on disk.
        SyncBeforeAck = bug(
            "ack-before-sync",
            "Sync before acknowledging",
            "A server acknowledges a write before it is on disk, so a crash can lose it.",
            "The same bug in consensus: etcd #14370",
        ),
        /// A backup truncates its log at the first entry whose epoch differs from the primary's.
        CompareEpochs = bug(
            "keep-divergent",
            "Truncate conflicting entries",
            "A former primary rejoins and keeps entries that conflict with the new primary's log.",
            "Kafka before KIP-101, scenario 2",
        ),
        /// A server syncs a new epoch to disk before it sends any message in that epoch.
        PersistEpoch = bug(
            "forget-epoch",
            "Keep the epoch on disk",
            "A restarted server falls back to an older epoch, so it may follow a deposed primary \
             or reuse an epoch.",
            "The same bug in consensus: the Raft paper, figure 2",
        ),
        /// A server rejects appends from an epoch older than its own.
        Fence = bug(
            "no-fencing",
            "Reject older epochs",
            "Backups keep accepting entries from a deposed primary.",
            "GitHub's incident of October 2018, in which the old primary could not be fenced",
        ),
        /// A primary steps down when it sees a higher epoch.
        StepDown = bug(
            "never-step-down",
            "Step down for a higher epoch",
            "A deposed primary keeps acknowledging writes after it has seen a higher epoch.",
            "Budhiraja, Marzullo, Schneider and Toueg 1993, property Pb1",
        ),
        /// Reads go through the log, like writes.
        ReadInLog = bug(
            "read-locally",
            "Read through the log",
            "The primary answers reads from its own state, which may be out of date.",
            "The same bug in consensus: the Raft paper, §8; etcd #741",
        ),
        /// Reads never see unacknowledged writes.
        HideUnacknowledged = bug(
            "show-before-ack",
            "Hide unacknowledged writes",
            "A client can read a write that no backup has yet, and that a failover then undoes.",
            "MySQL semi-synchronous replication before WL#6355 (AFTER_COMMIT)",
        ),
        /// A command that was applied is not applied again.
        Deduplicate = bug(
            "apply-twice",
            "Apply each command once",
            "A command is applied again when the client retries it.",
            "The same bug in consensus: the Raft paper, §8",
        ),
        /// A restarted server may take over only after a primary has brought it up to date, or
        /// after all servers have replied to a poll.
        RejoinFirst = bug(
            "lead-after-restart",
            "Catch up before taking over",
            "A restarted server may become the primary without the writes that it missed while it \
             was down.",
            "Skeen 1985, Determining the last process to fail",
        ),
        /// No two servers ever choose the same epoch.
        UniqueEpochs = bug(
            "same-epoch",
            "Give each server its own epochs",
            "Two servers that cannot reach each other may choose the same next epoch.",
            "The same bug in Paxos: ballot numbers that are not unique",
        ),
    }
}
