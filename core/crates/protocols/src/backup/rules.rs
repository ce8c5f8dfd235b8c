//! The rules that can be switched off one by one, and who really made that mistake.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// The highest log among those who answer takes over.
        CompareLogs = bug(
            "promote-anyone",
            "Promote the highest log",
            "Whoever loses patience first takes over, however far behind it is.",
            "Orchestrator #83 and #88, which promoted a lagging MySQL replica",
        ),
        /// Nothing is acknowledged before it is on disk.
        SyncBeforeAck = bug(
            "ack-before-sync",
            "Sync before acknowledging",
            "What was acknowledged is lost in a power cut.",
            "the same mistake in consensus: etcd #14370",
        ),
        /// Where a log has another epoch than the primary's, it is cut there.
        CompareEpochs = bug(
            "keep-divergent",
            "Cut a log where its epoch differs",
            "An old primary comes back and keeps entries that nobody else has.",
            "Kafka before KIP-101, scenario 2",
        ),
        /// The epoch is on disk before anything is said in it.
        PersistEpoch = bug(
            "forget-epoch",
            "Keep the epoch on disk",
            "A backup restarts in an older epoch and takes orders from its old primary.",
            "the same mistake in consensus: Raft figure 2",
        ),
        /// Who knows a higher epoch refuses the appends of a lower one.
        Fence = bug(
            "no-fencing",
            "Refuse lower epochs",
            "A deposed primary goes on writing into its backups' logs.",
            "GitHub's incident of October 2018: the old side could not be fenced",
        ),
        /// A primary that hears of a higher epoch is one no longer.
        StepDown = bug(
            "never-step-down",
            "Step down for a higher epoch",
            "A deposed primary goes on acknowledging after it was told.",
            "Budhiraja, Marzullo, Schneider and Toueg 1993, property Pb1",
        ),
        /// A read takes its place in the log and is answered as a write is.
        ReadInLog = bug(
            "read-locally",
            "Read through the log",
            "A primary that does not know it is deposed answers reads by itself.",
            "the same mistake in consensus: Raft §8, etcd #741",
        ),
        /// Nobody sees what is not acknowledged.
        HideUnacknowledged = bug(
            "show-before-ack",
            "Show only what is acknowledged",
            "A client reads a write that no backup has, and that a failover undoes.",
            "MySQL semi-synchronous replication before WL#6355 (AFTER_COMMIT)",
        ),
        /// A command that was applied is not applied again.
        Deduplicate = bug(
            "apply-twice",
            "Apply each command once",
            "A retried command is applied again.",
            "the same mistake in consensus: Raft §8",
        ),
        /// Who was down takes over only when a primary has brought it up to date, or when all
        /// servers have said what they have.
        RejoinFirst = bug(
            "lead-after-restart",
            "Rejoin before leading",
            "A server that missed writes while it was down takes over with what it has.",
            "Skeen 1985, Determining the last process to fail",
        ),
        /// No two servers ever choose the same epoch.
        UniqueEpochs = bug(
            "same-epoch",
            "Give each server epochs of its own",
            "Two servers that do not hear each other choose the same next epoch.",
            "the same mistake in Paxos: ballots that are not unique",
        ),
    }
}
