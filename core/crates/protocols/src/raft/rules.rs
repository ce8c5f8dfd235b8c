//! Raft's safety rules. Each can be switched off to plant a bug, and cites its source or a real
//! system that had that bug.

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
            "A server forgets its vote when it restarts, so it can vote twice in one term.",
            "Raft figure 2; TiKV #8381",
        ),
        /// currentTerm is on disk (figure 2).
        PersistTerm = bug(
            "forget-term",
            "Keep the term on disk",
            "A server restarts in an older term, so it can vote twice in the term that it forgot.",
            "Raft figure 2",
        ),
        /// A server does not vote for a candidate whose log is behind its own (§5.4.1).
        UpToDate = bug(
            "vote-for-anyone",
            "Vote only for up-to-date logs",
            "Voters do not compare logs, so a candidate that lacks committed entries can win.",
            "Raft §5.4.1",
        ),
        /// Only entries from the leader's own term are committed by counting replicas (§5.4.2).
        CommitOwnTerm = bug(
            "commit-earlier-term",
            "Commit only current-term entries",
            "A leader commits an entry from an earlier term by counting its copies, although a \
             later leader can still overwrite it.",
            "Raft §5.4.2, figure 8",
        ),
        /// Entries are removed only where they conflict (§5.3).
        TruncateOnConflict = bug(
            "truncate-always",
            "Truncate only on a conflict",
            "A follower truncates its log on every AppendEntries, so a delayed message removes \
             entries that it has acknowledged.",
            "Raft §5.3; willemt/raft PR 118",
        ),
        /// Nothing is acknowledged before it is on disk (figure 2: "updated on stable storage").
        SyncBeforeAck = bug(
            "ack-before-sync",
            "Sync before acknowledging",
            "Servers reply before their disks have synced, so a power failure can lose \
             acknowledged entries.",
            "Raft figure 2; etcd #14370",
        ),
        /// The consistency check compares the term, not just the index (§5.3).
        CheckPrevTerm = bug(
            "ignore-prev-term",
            "Compare the previous entry's term",
            "A follower checks only the index of the previous entry, so it can append to a log \
             that differs from the leader's.",
            "Raft §5.3",
        ),
        /// A command that was applied is not applied again (§8, dissertation §6.3).
        Deduplicate = bug(
            "apply-twice",
            "Apply each command once",
            "A retried command is applied again.",
            "Raft §8; dissertation §6.3",
        ),
        /// Each voter is counted once (§5.2).
        VotesAreASet = bug(
            "count-votes-twice",
            "Count each voter once",
            "A candidate counts a duplicated vote message as two votes.",
            "xraft #27, akka-raft #45",
        ),
        /// A quorum is more than half (§5.2).
        Majority = bug(
            "half-is-enough",
            "Require a strict majority",
            "Half of the servers count as a quorum, so two halves can decide independently.",
            "Raft §5.2",
        ),
        /// commitIndex goes no further than the last entry known to match (figure 2, rule 5).
        ClampCommit = bug(
            "commit-beyond-match",
            "Commit only entries that match",
            "A follower adopts the leader's commit index for entries that it has not matched, so \
             it can commit stale ones.",
            "Raft figure 2, AppendEntries rule 5",
        ),
        /// A leader never changes its own entries (figure 3).
        LeaderAppendOnly = bug(
            "leader-rewrites",
            "Keep the leader's log append-only",
            "A new leader discards the entries that it does not know to be committed.",
            "Raft figure 3",
        ),
        /// The up-to-date check compares the last terms before the lengths (§5.4.1).
        LastTermFirst = bug(
            "longest-log-wins",
            "Compare the last term before the length",
            "Voters compare only the lengths of logs, so a long, outdated log beats a shorter one \
             with committed entries.",
            "Raft §5.4.1; Students' Guide to Raft",
        ),
        /// A vote is kept for the whole term (§5.2).
        KeepVote = bug(
            "drop-vote",
            "Keep the vote for the whole term",
            "A server clears its vote when it hears from a leader, so it can vote twice in one \
             term.",
            "Camunda #5356",
        ),
        /// Acknowledgements of an earlier term are not counted (§5.1).
        OwnTermAcks = bug(
            "count-old-acks",
            "Ignore acknowledgements from old terms",
            "A leader counts an acknowledgement from an earlier term, although that entry has \
             since been overwritten.",
            "Students' Guide to Raft",
        ),
        /// A failed sync ends the process (Rebello et al. 2020).
        FailedSyncEnds = bug(
            "sync-again",
            "Stop when a sync fails",
            "A server retries a failed sync, which then succeeds even though the records were \
             lost.",
            "PostgreSQL's fsync failure of 2018; Rebello et al. 2020",
        ),
        /// A record with a bad checksum is not mistaken for a torn write at the end of the log
        /// (Alagappan et al. 2018).
        RotIsNotATornEnd = bug(
            "rot-is-torn",
            "Refuse to start with a corrupt record",
            "A server treats a corrupt record as a torn write and truncates its log there, losing \
             entries that it has acknowledged.",
            "ZooKeeper and LogCabin, as found by Alagappan et al. 2018",
        ),
        /// A leader asks a majority before it answers a read from its own state (§8, dissertation
        /// §6.4).
        ReadConfirmed = bug(
            "read-locally",
            "Ask a majority before answering a read",
            "A leader answers reads from its own state without checking that it still leads.",
            "Raft §8; dissertation §6.4; Consul #54",
        ),
        /// A leader answers reads only when it has committed an entry of its term (§8, dissertation
        /// §6.4, step 1).
        ReadOwnTerm = bug(
            "read-before-commit",
            "Commit a no-op before answering reads",
            "A new leader answers reads before it knows what is committed, so it can miss \
             acknowledged writes.",
            "Dissertation §6.4; etcd #7331, TiKV #9239",
        ),
        /// Only a round of heartbeats begun after a read arrived confirms it (dissertation §6.4,
        /// step 3).
        ReadRounds = bug(
            "late-confirmation",
            "Number the heartbeat rounds",
            "A leader lets a delayed reply to an earlier heartbeat confirm a later read.",
            "etcd #20418, fixed by #21399",
        ),
        /// A lease is shorter than the election timeout by the clock drift bound (dissertation
        /// §6.4.1: "election timeout / clock drift bound").
        LeaseDriftBound = bug(
            "lease-without-bound",
            "Shorten the lease to allow for drift",
            "The lease lasts a whole election timeout, so a leader with a slow clock trusts it for \
             too long.",
            "Dissertation §6.4.1; TiKV PR 1127",
        ),
        /// A lease begins when the heartbeats were sent, not when they were answered (dissertation
        /// §6.4.1, figure 6.3: "start").
        LeaseFromStart = bug(
            "lease-from-answer",
            "Start the lease when heartbeats are sent",
            "The lease starts when a heartbeat's reply arrives, so a delayed reply extends it too \
             far.",
            "Dissertation §6.4.1, figure 6.3",
        ),
        /// A leader gives up its lease when it transfers leadership (dissertation §6.4.1).
        TransferEndsLease = bug(
            "lease-after-transfer",
            "End the lease on a leadership transfer",
            "A leader keeps answering reads under its lease after it has transferred leadership.",
            "Dissertation §6.4.1; raft-rs #234, etcd-io/raft #99",
        ),
        /// A restarted server waits before it votes, because a leader's lease may depend on it.
        RestartKeepsPromise = bug(
            "forget-promise",
            "Wait before voting after a restart",
            "A restarted server votes at once, although the leader's lease may still depend on it \
             not voting.",
            "TiKV #15035",
        ),
        /// Sessions are part of a snapshot (dissertation §6.3).
        SnapshotSessions = bug(
            "snapshot-without-sessions",
            "Keep client sessions in snapshots",
            "Snapshots leave out the client sessions, so a server that starts from one applies a \
             retried command again.",
            "Dissertation §6.3",
        ),
        /// The configuration is part of a snapshot (§7, dissertation §5.1).
        SnapshotConfiguration = bug(
            "snapshot-without-members",
            "Keep the configuration in snapshots",
            "Snapshots leave out the configuration, so a server that starts from one goes back to \
             the original members.",
            "Raft §7",
        ),
        /// If the log matches a snapshot's last entry, later entries are kept (figure 13, rule 6).
        KeepMatching = bug(
            "snapshot-drops-log",
            "Keep the entries after a matching snapshot",
            "A follower that installs a snapshot discards its whole log, including later entries \
             that it has acknowledged.",
            "Raft figure 13, rule 6; etcd #1837, #1763",
        ),
        /// A snapshot that is behind the commit index is ignored (OpenRaft PR 543).
        SnapshotForward = bug(
            "snapshot-goes-back",
            "Ignore outdated snapshots",
            "A follower installs a delayed snapshot that is older than its own state.",
            "OpenRaft PR 543; hashicorp/raft #248",
        ),
        /// A snapshot's state reflects exactly the entries up to its index (dissertation §5.1).
        SnapshotAtomic = bug(
            "index-before-state",
            "Store the index and the state together",
            "A snapshot records an entry as applied before its effect is in the state, so a \
             restart skips that entry.",
            "etcd #13766 and its postmortem",
        ),
        /// A joint configuration needs a majority of both halves (§6, dissertation §4.3).
        JointBoth = bug(
            "joint-by-one-majority",
            "Require a majority of each configuration",
            "During joint consensus, one majority of all the servers is enough, instead of a \
             majority of each configuration.",
            "Raft §6; dissertation §4.3",
        ),
        /// Only one membership change is in progress at a time (dissertation §4.1).
        OneChange = bug(
            "two-changes-at-once",
            "Finish one change before the next",
            "A leader starts a membership change before the last one has committed, so the old and \
             new majorities may not overlap.",
            "Dissertation §4.1",
        ),
        /// A leader changes the configuration only when it has committed an entry of its own term
        /// (Ongaro on raft-dev, 2015).
        OwnTermChange = bug(
            "change-before-commit",
            "Commit a no-op before changing members",
            "A new leader changes the membership while an earlier leader's uncommitted change \
             could still take effect.",
            "Ongaro on raft-dev, 2015",
        ),
    }
}
