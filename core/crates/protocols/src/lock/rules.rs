//! The lock service's safety rules. Each can be switched off to plant a bug, and cites its source
//! or a real system that had that bug.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// Storage checks fencing tokens (DDIA, chapter 8, figure 8-5).
        CheckTokens = bug(
            "ignore-tokens",
            "Check fencing tokens",
            "Storage ignores fencing tokens, so a client whose lease has expired can overwrite \
             newer data.",
            "Designing Data-Intensive Applications, figure 8-4",
        ),
        /// Storage keeps its highest token across a restart.
        KeepHighest = bug(
            "forget-highest",
            "Keep the highest token on disk",
            "Storage forgets its highest fencing token when it restarts, so it accepts stale \
             writes again.",
            "Designing Data-Intensive Applications, chapter 8",
        ),
        /// The read in a read-modify-write is fenced too.
        FenceReads = bug(
            "unfenced-read",
            "Check tokens on reads too",
            "Storage ignores tokens on reads, so an old holder can write between the new \
             holder's read and its write.",
            "Designing Data-Intensive Applications, figure 8-5, which fences only writes",
        ),
        /// Storage accepts a token equal to its highest, so a holder can make several requests.
        EqualIsWelcome = bug(
            "reject-equal",
            "Accept an equal token",
            "Storage rejects a token that equals its highest one, which locks out the current \
             holder.",
            "Designing Data-Intensive Applications, chapter 8",
        ),
        /// Lower tokens are refused, not higher ones.
        LowerIsRefused = bug(
            "compare-backwards",
            "Reject lower tokens, not higher ones",
            "Storage compares fencing tokens the wrong way round, so it accepts old ones and \
             rejects new ones.",
            "Designing Data-Intensive Applications, figure 8-5",
        ),
        /// Tokens come from the replicated log, not from a leader's memory.
        TokensReplicated = bug(
            "tokens-from-memory",
            "Replicate the token counter",
            "Each leader counts fencing tokens in its own memory, so tokens repeat after a \
             failover.",
            "Kleppmann, How to do distributed locking, 2016",
        ),
        /// Leases are timed with a monotonic clock.
        MonotonicLease = bug(
            "wall-clock-lease",
            "Time leases with a monotonic clock",
            "The leader times leases with its wall clock, so a jump forward expires them early.",
            "Kleppmann, How to do distributed locking, 2016",
        ),
        /// A client times its lease from when it sent the request (Gray and Cheriton 1989).
        LeaseFromAsking = bug(
            "lease-from-answer",
            "Time the lease from the request",
            "A client times its lease from when the grant arrives, so a delayed grant makes it \
             trust the lease for too long.",
            "Gray and Cheriton, Leases, 1989; etcd #11456",
        ),
        /// A client shortens its lease to allow for clock drift (Gray and Cheriton 1989).
        RateMargin = bug(
            "lease-without-margin",
            "Allow for clock drift",
            "A client leaves no margin for clock drift, so with a slow clock it trusts a lease \
             that has already expired.",
            "Gray and Cheriton, Leases, 1989",
        ),
        /// Only the holder can release a lock.
        OwnerReleases = bug(
            "release-anyone",
            "Let only the holder release a lock",
            "The service does not check who sent a release, so a late one frees another client's \
             lock.",
            "Redis documentation, SETNX",
        ),
        /// A leader confirms its leadership with a majority before it renews a lease.
        RenewConfirmed = bug(
            "renew-unconfirmed",
            "Confirm leadership before renewing",
            "A leader renews leases without asking a majority, so it keeps renewing them after \
             it has been replaced.",
            "etcd #15247",
        ),
        /// A new leader lets every lease run its full length (Gray and Cheriton 1989).
        LeasesOutliveLeaders = bug(
            "expire-at-failover",
            "Wait out leases after a failover",
            "A new leader treats all existing leases as expired, although their holders are \
             still using them.",
            "etcd #2660, fixed by #4778",
        ),
        /// An edge is removed from the wait-for graph when the wait ends.
        FreshEdges = bug(
            "stale-edges",
            "Remove edges when waits end",
            "The wait-for graph keeps an edge after the wait has ended, so it shows deadlocks \
             that do not exist.",
            "Known as a phantom deadlock",
        ),
        /// Storage accepts only a token that the lock service has signed.
        VerifySignatures = bug(
            "unsigned-tokens",
            "Sign the tokens",
            "Fencing tokens are plain numbers, so storage accepts one that a client has invented.",
            "",
        ),
    }
}
