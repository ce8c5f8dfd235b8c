//! The safety rules that can be switched off one by one, and who made that mistake. Sections
//! without a name are those of Lamport, "Paxos Made Simple" (2001).

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A promise is on disk (§2.5).
        PersistPromise = bug(
            "forget-promise",
            "Keep promises on disk",
            "An acceptor that restarts accepts from a leader that was replaced.",
            "Paxos Made Simple §2.5",
        ),
        /// What was accepted is on disk (§2.5).
        PersistAccepted = bug(
            "forget-accepted",
            "Keep what is accepted on disk",
            "An acceptor that restarts reports nothing of what may be chosen.",
            "Paxos Made Simple §2.5",
        ),
        /// An acceptor records its response before it sends it (§2.5).
        SyncBeforeAnswer = bug(
            "ack-before-sync",
            "Sync before answering",
            "What was acknowledged is lost in a power cut.",
            "Paxos Made Simple §2.5: “before actually sending the response”",
        ),
        /// A new leader proposes again what the promises report, slot by slot (§3).
        TakeOver = bug(
            "ignore-accepted",
            "Propose again what the promises report",
            "A new leader gives its own commands slots that may be taken.",
            "Paxos Made Simple §3",
        ),
        /// Of several reports it takes that of the highest ballot (§2.2, P2c).
        HighestBallot = bug(
            "any-ballot",
            "Take over the value of the highest ballot",
            "A new leader takes the first report of a slot, not the latest.",
            "Paxos Made Simple §2.2, P2c; a merge of that kind: OCons PR 21",
        ),
        /// A no-op goes only where no promise reports anything (§3).
        NoOpInGaps = bug(
            "no-op-over",
            "Put no-ops only where nobody reports anything",
            "A new leader fills what its own log lacks, though others have accepted it.",
            "Paxos Made Simple §3",
        ),
        /// Commands are executed in the order of their slots (§3).
        InOrder = bug(
            "skip-gap",
            "Execute in the order of the slots",
            "A chosen command is executed before those of lower slots.",
            "Paxos Made Simple §3",
        ),
        /// What a learner has accepted is what is chosen only if it did so in the leader's ballot.
        SameBallot = bug(
            "learn-stale",
            "Ask for what was not accepted in the leader's ballot",
            "A learner takes what it accepted from an old leader for what is chosen.",
            "Paxos Made Simple §2.3; the same in Raft: figure 2, AppendEntries rule 5",
        ),
        /// A command that was executed is not executed again (van Renesse and Altinbuken 2015, §2).
        Deduplicate = bug(
            "apply-twice",
            "Execute each command once",
            "A retried command gets a second slot and is executed again.",
            "van Renesse and Altinbuken 2015, §2",
        ),
        /// Any phase-1 quorum meets any phase-2 quorum (Howard et al. 2016).
        QuorumsMeet = bug(
            "quorums-do-not-meet",
            "Let every phase-1 quorum meet every phase-2 quorum",
            "Quorums as small as they are set: a new leader does not hear of what is chosen.",
            "Howard, Malkhi and Spiegelman 2016",
        ),
        /// Nothing below a promise is accepted (§2.2, P1a).
        KeepPromise = bug(
            "accept-below-promise",
            "Refuse what is below the promise",
            "An acceptor accepts from a leader that was replaced.",
            "Paxos Made Simple §2.2, P1a",
        ),
        /// A leader counts acceptances of its own ballot only (§2.2).
        OwnBallot = bug(
            "count-old-accepts",
            "Count acceptances of the own ballot only",
            "A late acceptance of an earlier ballot counts for another value.",
            "Paxos Made Simple §2.2; for promises: luohaha/MyPaxos #18",
        ),
        /// A lease begins when the leader asks for it, not when it hears the answer.
        LeaseFromSending = bug(
            "lease-from-answer",
            "Count the lease from when it was asked for",
            "A lease begins when an answer arrives, however long that was under way.",
            "Chandra, Griesemer and Redstone 2007, §5.2; the rule as told in YugabyteDB #16",
        ),
        /// Who has granted a lease promises nothing to others meanwhile (Chandra et al. 2007, §5.2).
        KeepLease = bug(
            "break-lease",
            "Promise nothing to others while a lease runs",
            "A new leader writes while the old one still reads by its lease.",
            "Chandra, Griesemer and Redstone 2007, §5.2; riak_ensemble PR 41",
        ),
        /// A leader's lease is as much shorter as clocks may differ (Chandra et al. 2007, §5.2).
        ClockBound = bug(
            "lease-without-bound",
            "Shorten the lease by what clocks may differ",
            "A leader whose clock runs slow reads by a lease that is over.",
            "Chandra, Griesemer and Redstone 2007, §5.2; TiKV #964 for Raft",
        ),
        /// After a restart an acceptor waits as long as a lease it may have granted.
        LeaseOverRestart = bug(
            "forget-lease",
            "Wait for one lease after a restart",
            "An acceptor that restarts has forgotten that it granted a lease.",
            "Chandra, Griesemer and Redstone 2007, §5.2",
        ),
        /// A new leader reads locally only when it has executed what it has taken over.
        ReadAfterTakingOver = bug(
            "read-too-early",
            "Execute what was taken over before reading",
            "A new leader reads before it has executed what its predecessor answered.",
            "the same in Raft: etcd #7331",
        ),
    }
}
