//! Paxos's safety rules. Each can be switched off to plant a bug, and cites its source or a real
//! system that had that bug. Section numbers refer to Lamport, "Paxos Made Simple" (2001).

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
            "An acceptor forgets its promise when it restarts, so it can accept a lower ballot.",
            "Paxos Made Simple §2.5",
        ),
        /// An acceptor persists its accepted proposal (§2.5).
        PersistAccepted = bug(
            "forget-accepted",
            "Keep accepted values on disk",
            "An acceptor forgets its accepted value when it restarts, although that value may be \
             chosen.",
            "Paxos Made Simple §2.5",
        ),
        /// An acceptor records its response before it sends it (§2.5).
        SyncBeforeAnswer = bug(
            "answer-before-sync",
            "Sync before answering",
            "An acceptor replies before its disk has synced, so a power failure can undo a promise \
             or an acceptance.",
            "Paxos Made Simple §2.5: “before actually sending the response”",
        ),
        /// A proposer adopts a value that the promises report (§2.2, P2c).
        TakeOver = bug(
            "own-value",
            "Adopt the reported value",
            "A proposer ignores the values in the promises and proposes its own, although another \
             may already be chosen.",
            "Paxos Made Simple §2.2, P2c",
        ),
        /// If the promises report several values, the highest ballot's is adopted (§2.2, P2c).
        HighestBallot = bug(
            "most-frequent",
            "Adopt the highest ballot's value",
            "A proposer adopts the value that most promises report, instead of the one from the \
             highest ballot.",
            "Paxos Made Simple §2.2, P2c",
        ),
        /// No two proposers use the same ballot (§2.5).
        DisjointBallots = bug(
            "shared-ballots",
            "Give each proposer its own ballots",
            "Two proposers can use the same ballot number for different values.",
            "Paxos Made Simple §2.5",
        ),
        /// A proposer remembers on disk the highest ballot that it has tried (§2.5).
        PersistTried = bug(
            "reuse-ballot",
            "Keep the last ballot on disk",
            "A proposer that restarts can reuse a ballot number for a different value.",
            "Paxos Made Simple §2.5; discussed in phxpaxos #145 (phxpaxos is safe)",
        ),
        /// An acceptor refuses ballots below its promise (§2.2, P1a).
        KeepPromise = bug(
            "accept-below-promise",
            "Refuse ballots below the promise",
            "An acceptor accepts a proposal even though it has promised a higher ballot.",
            "Paxos Made Simple §2.2, P1a",
        ),
        /// Accepting a ballot also promises it (maxBal in Lamport's TLA+ specification).
        AcceptIsAPromise = bug(
            "accept-without-promise",
            "Raise the promise when accepting",
            "Accepting a ballot does not raise the promise, so a delayed Accept from a lower \
             ballot can overwrite a chosen value.",
            "Brooker 2021 on Paxos Made Simple; discussed in Cassandra PR 1327",
        ),
        /// Any two quorums have a member in common: a quorum is a majority (§2.2).
        Majority = bug(
            "half-is-enough",
            "Require a strict majority",
            "Half of the acceptors count as a quorum, so two halves can choose different values.",
            "Paxos Made Simple §2.2",
        ),
        /// A promise counts for its own ballot only (§2.2, phase 2 a).
        OwnBallotPromises = bug(
            "count-old-promises",
            "Ignore promises for old ballots",
            "A proposer counts a delayed promise for an earlier ballot, which omits anything that \
             was accepted since.",
            "luohaha/MyPaxos #18",
        ),
        /// Each acceptor is counted once (§2.2: "a set").
        ASet = bug(
            "count-twice",
            "Count each acceptor once",
            "A proposer counts a duplicated reply as two acceptors.",
            "Paxos Made Simple §2.2; the same in Raft: xraft #27",
        ),
        /// A value is chosen by a majority in one ballot (§2.2).
        OneBallot = bug(
            "count-across-ballots",
            "Count acceptances per ballot",
            "A learner adds up acceptances from different ballots, although they do not make a \
             value chosen.",
            "Paxos Made Simple §2.2",
        ),
    }
}
