//! Multi-Paxos's safety rules. Each can be switched off to plant a bug, and cites its source or a
//! real system that had that bug. Bare section numbers refer to Lamport, "Paxos Made Simple"
//! (2001).

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// An acceptor persists its promise (§2.5).
        PersistPromise = bug(
            "forget-promise",
            "Keep promises on disk",
            "An acceptor forgets its promise when it restarts, so it can accept values from a \
             deposed leader.",
            "Paxos Made Simple §2.5",
        ),
        /// An acceptor persists its accepted proposals (§2.5).
        PersistAccepted = bug(
            "forget-accepted",
            "Keep accepted values on disk",
            "An acceptor forgets its accepted values when it restarts, although they may be \
             chosen.",
            "Paxos Made Simple §2.5",
        ),
        /// An acceptor records its response before it sends it (§2.5).
        SyncBeforeAnswer = bug(
            "ack-before-sync",
            "Sync before answering",
            "An acceptor replies before its disk has synced, so a power failure can lose \
             acknowledged commands.",
            "Paxos Made Simple §2.5: “before actually sending the response”",
        ),
        /// A new leader re-proposes the value that the promises report for each slot (§3).
        TakeOver = bug(
            "ignore-accepted",
            "Propose the reported values again",
            "A new leader ignores the values in the promises, so it can reuse slots that are \
             already chosen.",
            "Paxos Made Simple §3",
        ),
        /// If the promises report several values, the highest ballot's is adopted (§2.2, P2c).
        HighestBallot = bug(
            "any-ballot",
            "Adopt the highest ballot's value",
            "A new leader adopts the first value reported for a slot, instead of the one from the \
             highest ballot.",
            "Paxos Made Simple §2.2, P2c; a similar bug: OCons PR 21",
        ),
        /// A no-op fills a slot only if no promise reports a value for it (§3).
        NoOpInGaps = bug(
            "no-op-over",
            "Put no-ops only in unreported slots",
            "A new leader fills the gaps in its own log with no-ops, even where another acceptor \
             reports a value.",
            "Paxos Made Simple §3",
        ),
        /// Commands are executed in the order of their slots (§3).
        InOrder = bug(
            "skip-gap",
            "Execute the slots in order",
            "A server executes a chosen command without waiting for the earlier slots.",
            "Paxos Made Simple §3",
        ),
        /// A learner treats its accepted value as chosen only if it came from the leader's ballot.
        SameBallot = bug(
            "learn-stale",
            "Fetch values from older ballots again",
            "When a slot is chosen, a learner assumes that the value it accepted from an old \
             leader is the chosen one.",
            "Paxos Made Simple §2.3; the same in Raft: figure 2, AppendEntries rule 5",
        ),
        /// A command that was executed is not executed again (van Renesse and Altinbuken 2015, §2).
        Deduplicate = bug(
            "apply-twice",
            "Execute each command once",
            "A retried command gets a second slot and is executed again.",
            "van Renesse and Altinbuken 2015, §2",
        ),
        /// Every phase-1 quorum intersects every phase-2 quorum (Howard et al. 2016).
        QuorumsMeet = bug(
            "quorums-do-not-meet",
            "Make the two phases' quorums intersect",
            "Quorum sizes are used even if they do not intersect, so a new leader can miss a \
             chosen value.",
            "Howard, Malkhi and Spiegelman 2016",
        ),
        /// An acceptor refuses ballots below its promise (§2.2, P1a).
        KeepPromise = bug(
            "accept-below-promise",
            "Refuse ballots below the promise",
            "An acceptor accepts values from a deposed leader, even though it has promised a \
             higher ballot.",
            "Paxos Made Simple §2.2, P1a",
        ),
        /// A leader counts acceptances of its own ballot only (§2.2).
        OwnBallot = bug(
            "count-old-accepts",
            "Ignore acceptances from old ballots",
            "A leader counts a delayed acceptance from an earlier ballot, which was for a \
             different value.",
            "Paxos Made Simple §2.2; for promises: luohaha/MyPaxos #18",
        ),
        /// A lease starts when the leader sends its heartbeat, not when the response arrives.
        LeaseFromSending = bug(
            "lease-from-answer",
            "Start the lease when heartbeats are sent",
            "The lease starts when a heartbeat's reply arrives, so a delayed reply extends it too \
             far.",
            "Chandra, Griesemer and Redstone 2007, §5.2; described in YugabyteDB #16",
        ),
        /// During a lease, an acceptor makes no promise to another server (Chandra et al. 2007,
        /// §5.2).
        KeepLease = bug(
            "break-lease",
            "Ignore Prepare during a lease",
            "Acceptors promise a new leader during a lease, so it can write while the old leader \
             still answers reads.",
            "Chandra, Griesemer and Redstone 2007, §5.2; riak_ensemble PR 41",
        ),
        /// The leader shortens its lease by the clock drift bound (Chandra et al. 2007, §5.2).
        ClockBound = bug(
            "lease-without-bound",
            "Shorten the lease to allow for drift",
            "The leader leaves no margin for clock drift, so on a slow clock it trusts a lease \
             that has expired.",
            "Chandra, Griesemer and Redstone 2007, §5.2; TiKV #964 for Raft",
        ),
        /// A restarted acceptor waits for one lease period, in case it had granted a lease.
        LeaseOverRestart = bug(
            "forget-lease",
            "Wait for one lease after a restart",
            "An acceptor that restarts forgets the lease that it granted, and can promise another \
             leader at once.",
            "Chandra, Griesemer and Redstone 2007, §5.2",
        ),
        /// A new leader serves local reads only after executing the slots that it recovered.
        ReadAfterTakingOver = bug(
            "read-too-early",
            "Finish recovery before answering reads",
            "A new leader answers reads before it has executed the commands that its predecessor \
             acknowledged.",
            "the same in Raft: etcd #7331",
        ),
    }
}
