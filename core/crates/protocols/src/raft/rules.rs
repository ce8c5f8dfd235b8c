//! The safety rules that can be switched off one by one, and who really made that mistake.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// votedFor is on disk (figure 2, §5.2).
        PersistVote = bug(
            "forget-vote",
            "Keep votes on disk",
            "A voter that restarts has forgotten its vote and votes again in the same term.",
            "Raft figure 2; TiKV #8381",
        ),
        /// currentTerm is on disk (figure 2).
        PersistTerm = bug(
            "forget-term",
            "Keep the term on disk",
            "A voter restarts in an older term and votes again in one it has voted in.",
            "Raft figure 2",
        ),
        /// No vote for a candidate whose log is behind (§5.4.1).
        UpToDate = bug(
            "vote-for-anyone",
            "Vote only for logs that are up to date",
            "A candidate that lacks committed entries can win.",
            "Raft §5.4.1",
        ),
        /// Only entries of the leader's own term are committed by counting (§5.4.2).
        CommitOwnTerm = bug(
            "commit-earlier-term",
            "Commit only entries of the own term",
            "An entry of an earlier term counts as committed and is overwritten later.",
            "Raft §5.4.2, figure 8",
        ),
        /// Entries are removed only where they conflict (§5.3).
        TruncateOnConflict = bug(
            "truncate-always",
            "Remove entries only where they conflict",
            "A late, shorter AppendEntries removes entries already acknowledged.",
            "Raft §5.3; willemt/raft PR 118",
        ),
        /// Nothing is acknowledged before it is on disk (figure 2: "updated on stable storage").
        SyncBeforeAck = bug(
            "ack-before-sync",
            "Sync before acknowledging",
            "What was acknowledged is lost in a power cut.",
            "Raft figure 2; etcd #14370",
        ),
        /// The consistency check compares the term, not just the index (§5.3).
        CheckPrevTerm = bug(
            "ignore-prev-term",
            "Compare the previous entry's term",
            "Entries are appended after an entry that the leader does not have.",
            "Raft §5.3",
        ),
        /// A command that was applied is not applied again (§8, dissertation §6.3).
        Deduplicate = bug(
            "apply-twice",
            "Apply each command once",
            "A retried command is applied again.",
            "Raft §8; dissertation §6.3",
        ),
        /// A voter counts once (§5.2).
        VotesAreASet = bug(
            "count-votes-twice",
            "Count each voter once",
            "One vote that the network delivers twice counts as two.",
            "xraft #27, akka-raft #45",
        ),
        /// A quorum is more than half (§5.2).
        Majority = bug(
            "half-is-enough",
            "Ask more than half",
            "Two halves of the cluster decide without each other.",
            "Raft §5.2",
        ),
        /// commitIndex goes no further than the last entry known to match (figure 2, rule 5).
        ClampCommit = bug(
            "commit-beyond-match",
            "Commit no further than what matches",
            "A follower takes its own stale entries for committed ones.",
            "Raft figure 2, AppendEntries rule 5",
        ),
        /// A leader never changes its own entries (figure 3).
        LeaderAppendOnly = bug(
            "leader-rewrites",
            "Leaders only append",
            "A new leader throws away its own uncommitted entries.",
            "Raft figure 3",
        ),
        /// "Up-to-date" looks at the last term before the length (§5.4.1).
        LastTermFirst = bug(
            "longest-log-wins",
            "Compare the last term before the length",
            "A long log of an old term beats a short one that holds committed entries.",
            "Raft §5.4.1; Students' Guide to Raft",
        ),
        /// A vote is kept for the whole term (§5.2).
        KeepVote = bug(
            "drop-vote",
            "Keep the vote for the whole term",
            "A voter that hears a leader forgets its vote and gives it again in that term.",
            "Camunda #5356",
        ),
        /// Acknowledgements of an earlier term are not counted (§5.1).
        OwnTermAcks = bug(
            "count-old-acks",
            "Count acknowledgements of the own term only",
            "An acknowledgement of an earlier term counts for entries overwritten since.",
            "Students' Guide to Raft",
        ),
        /// A failed sync ends the process (Rebello et al. 2020).
        FailedSyncEnds = bug(
            "sync-again",
            "End the process when a sync fails",
            "After a failed sync the next one succeeds, though the first one's records are gone.",
            "PostgreSQL's fsync failure of 2018; Rebello et al. 2020",
        ),
        /// A record that does not match its checksum is not taken for a torn end of the log
        /// (Alagappan et al. 2018).
        RotIsNotATornEnd = bug(
            "rot-is-torn",
            "Tell a corrupt record from a torn one",
            "A server cuts its log at a rotten record, and with it what it has acknowledged.",
            "ZooKeeper and LogCabin, as found by Alagappan et al. 2018",
        ),
        /// A leader asks a majority before it answers a read from its own state (§8, dissertation
        /// §6.4).
        ReadConfirmed = bug(
            "read-locally",
            "Ask a majority before answering a read",
            "A leader answers reads from its own state and asks nobody whether it still leads.",
            "Raft §8; dissertation §6.4; Consul #54",
        ),
        /// A leader answers reads only when it has committed an entry of its term (§8, dissertation
        /// §6.4, step 1).
        ReadOwnTerm = bug(
            "read-before-commit",
            "Commit an entry of the own term before reading",
            "A new leader does not know yet what is committed, and reads behind what clients were \
             told.",
            "Dissertation §6.4; etcd #7331, TiKV #9239",
        ),
        /// Only a round of heartbeats begun after a read arrived confirms it (dissertation §6.4,
        /// step 3).
        ReadRounds = bug(
            "late-confirmation",
            "Tell the rounds of heartbeats apart",
            "A late answer to an earlier round of heartbeats confirms a later read.",
            "etcd #20418, mended by #21399",
        ),
        /// A lease is as much shorter than an election timeout as clocks may differ (dissertation
        /// §6.4.1: "election timeout / clock drift bound").
        LeaseDriftBound = bug(
            "lease-without-bound",
            "Shorten the lease by what clocks may differ",
            "A lease as long as the election timeout, by a clock that runs slow.",
            "Dissertation §6.4.1; TiKV PR 1127",
        ),
        /// A lease begins when the heartbeats were sent, not when they were answered (dissertation
        /// §6.4.1, figure 6.3: "start").
        LeaseFromStart = bug(
            "lease-from-answer",
            "Count the lease from when the heartbeats were sent",
            "A lease begins when an answer arrives, however long that was under way.",
            "Dissertation §6.4.1, figure 6.3",
        ),
        /// A leader that hands over has no lease any more (dissertation §6.4.1).
        TransferEndsLease = bug(
            "lease-after-transfer",
            "End the lease when leadership is handed over",
            "A leader hands over and still answers reads by its lease.",
            "Dissertation §6.4.1; raft-rs #234, etcd-io/raft #99",
        ),
        /// A server that restarts may have promised not to vote yet, and waits.
        RestartKeepsPromise = bug(
            "forget-promise",
            "Wait an election timeout after a restart before voting",
            "A voter that restarts has forgotten that it heard a leader, and votes within its \
             lease.",
            "TiKV #15035",
        ),
        /// Sessions are part of a snapshot (dissertation §6.3).
        SnapshotSessions = bug(
            "snapshot-without-sessions",
            "Keep the clients' sessions in snapshots",
            "Who starts from a snapshot does not know what a client has had applied, and applies \
             its retry again.",
            "Dissertation §6.3",
        ),
        /// The configuration is part of a snapshot (§7, dissertation §5.1).
        SnapshotConfiguration = bug(
            "snapshot-without-members",
            "Keep the configuration in snapshots",
            "Who starts from a snapshot takes the first members for the present ones.",
            "Raft §7",
        ),
        /// Entries behind a snapshot that the log agrees with are kept (figure 13, rule 6).
        KeepMatching = bug(
            "snapshot-drops-log",
            "Keep the entries behind a matching snapshot",
            "A follower that takes a snapshot over throws away what it has acknowledged behind it.",
            "Raft figure 13, rule 6; etcd #1837, #1763",
        ),
        /// A snapshot older than what is committed changes nothing (OpenRaft PR 543).
        SnapshotForward = bug(
            "snapshot-goes-back",
            "Ignore a snapshot older than the own state",
            "A late, older snapshot sets a server back.",
            "OpenRaft PR 543; hashicorp/raft #248",
        ),
        /// A snapshot's index and its state are of the same moment (dissertation §5.1).
        SnapshotAtomic = bug(
            "index-before-state",
            "Store the index and the state together",
            "What is stored says that an entry is applied, and its effect is missing: after a \
             restart it is skipped.",
            "etcd #13766 and its postmortem",
        ),
        /// While two configurations are joint, each of them must agree (§6, dissertation §4.3).
        JointBoth = bug(
            "joint-by-one-majority",
            "Ask a majority of each configuration",
            "While two configurations are joint, a majority of all of them decides.",
            "Raft §6; dissertation §4.3",
        ),
        /// One change of the configuration at a time (dissertation §4.1).
        OneChange = bug(
            "two-changes-at-once",
            "Finish one change before the next",
            "A second server is added before the first is: the old majority and the new one have \
             nobody in common.",
            "Dissertation §4.1",
        ),
        /// A leader changes the configuration only when it has committed an entry of its own term
        /// (Ongaro on raft-dev, 2015).
        OwnTermChange = bug(
            "change-before-commit",
            "Commit an entry of the own term before a change",
            "A new leader changes the members while an earlier, uncommitted change may still win.",
            "Ongaro on raft-dev, 2015",
        ),
    }
}
