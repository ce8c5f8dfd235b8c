//! The safety rules that can be switched off one by one, and who made that mistake. Sections
//! are those of Lamport, "Paxos Made Simple" (2001).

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
            "An acceptor that restarts accepts what it has promised not to accept.",
            "Paxos Made Simple §2.5",
        ),
        /// What was accepted is on disk (§2.5).
        PersistAccepted = bug(
            "forget-accepted",
            "Keep what is accepted on disk",
            "An acceptor that restarts reports nothing of a value that may be chosen.",
            "Paxos Made Simple §2.5",
        ),
        /// An acceptor records its response before it sends it (§2.5).
        SyncBeforeAnswer = bug(
            "answer-before-sync",
            "Sync before answering",
            "A power cut takes back what an acceptor has promised or accepted.",
            "Paxos Made Simple §2.5: “before actually sending the response”",
        ),
        /// A proposer takes over the value of the responses (§2.2, P2c).
        TakeOver = bug(
            "own-value",
            "Take over what has been accepted",
            "A proposer proposes its own value although another may be chosen.",
            "Paxos Made Simple §2.2, P2c",
        ),
        /// Of several it takes that of the highest ballot (§2.2, P2c).
        HighestBallot = bug(
            "most-frequent",
            "Take over the value of the highest ballot",
            "A proposer takes the value that most promises report, not the latest.",
            "Paxos Made Simple §2.2, P2c",
        ),
        /// No two proposers share a number (§2.5).
        DisjointBallots = bug(
            "shared-ballots",
            "Give each proposer numbers of its own",
            "Two proposers propose different values with the same number.",
            "Paxos Made Simple §2.5",
        ),
        /// A proposer remembers on disk the highest ballot that it has tried (§2.5).
        PersistTried = bug(
            "reuse-ballot",
            "Keep the highest number tried on disk",
            "A proposer that restarts uses a number again, for another value.",
            "Paxos Made Simple §2.5; asked of phxpaxos, which is safe, in its #145",
        ),
        /// Nothing below a promise is accepted (§2.2, P1a).
        KeepPromise = bug(
            "accept-below-promise",
            "Refuse what is below the promise",
            "An acceptor accepts what it has promised to a later proposer to refuse.",
            "Paxos Made Simple §2.2, P1a",
        ),
        /// Who accepts a ballot has thereby promised it (maxBal in Lamport's TLA+ specification).
        AcceptIsAPromise = bug(
            "accept-without-promise",
            "Raise the promise when accepting",
            "A late accept of a lower ballot overwrites what is accepted, and chosen.",
            "Brooker 2021 on Paxos Made Simple; asked of Cassandra in its PR 1327",
        ),
        /// Any two quorums have a member in common: a quorum is a majority (§2.2).
        Majority = bug(
            "half-is-enough",
            "Ask more than half",
            "Two halves choose without each other.",
            "Paxos Made Simple §2.2",
        ),
        /// A promise counts for its own ballot only (§2.2, phase 2 a).
        OwnBallotPromises = bug(
            "count-old-promises",
            "Count promises of the own ballot only",
            "A late promise of an earlier ballot does not know what was accepted since.",
            "luohaha/MyPaxos #18",
        ),
        /// An acceptor counts once (§2.2: "a set").
        ASet = bug(
            "count-twice",
            "Count each acceptor once",
            "One answer that the network delivers twice counts as two.",
            "Paxos Made Simple §2.2; the same in Raft: xraft #27",
        ),
        /// A value is chosen by a majority in one ballot (§2.2).
        OneBallot = bug(
            "count-across-ballots",
            "Count the acceptors of one ballot",
            "A majority accepted the value, but in different ballots: it is not chosen.",
            "Paxos Made Simple §2.2",
        ),
    }
}
