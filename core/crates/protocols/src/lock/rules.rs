//! The rules that can be switched off one by one, and who made the mistake.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// The store looks at tokens (DDIA, chapter 8, figure 8-5).
        CheckTokens = bug(
            "ignore-tokens",
            "Refuse old tokens",
            "The store takes every write: who still believes in an old lease overwrites.",
            "DDIA chapter 8, figure 8-4",
        ),
        /// The store keeps the highest token over a restart.
        KeepHighest = bug(
            "forget-highest",
            "Keep the highest token on disk",
            "A store that restarts has forgotten the highest token and takes any.",
            "DDIA chapter 8: what the store has seen it has to remember",
        ),
        /// Who reads in order to write shows its token, too.
        FenceReads = bug(
            "unfenced-read",
            "Show the token when reading, too",
            "An older holder writes after the newer one has read and before it writes: nothing \
             higher has been seen.",
            "Follows from DDIA chapter 8: only writes are fenced in figure 8-5",
        ),
        /// The same token again is welcome (cases F1).
        EqualIsWelcome = bug(
            "reject-equal",
            "Refuse only what is lower",
            "The holder itself is refused when it comes a second time.",
            "DDIA chapter 8: a token is older or it is not",
        ),
        /// Lower tokens are refused, not higher ones.
        LowerIsRefused = bug(
            "compare-backwards",
            "Refuse what is lower, not what is higher",
            "The store takes old tokens and refuses new ones.",
            "DDIA chapter 8, figure 8-5",
        ),
        /// Tokens come from the replicated log, not from a leader's memory.
        TokensReplicated = bug(
            "tokens-from-memory",
            "Take the next token from the replicated log",
            "Each leader counts by itself: after a failover tokens begin anew.",
            "Kleppmann 2016: a counter on one node would not be sufficient",
        ),
        /// A lease is counted by a clock that never jumps.
        MonotonicLease = bug(
            "wall-clock-lease",
            "Count leases by the monotonic clock",
            "A wall clock that is stepped forward ends every lease at once.",
            "Kleppmann 2016, of Redlock: Redis used gettimeofday",
        ),
        /// A lease is counted from when the client asked (Gray and Cheriton 1989).
        LeaseFromAsking = bug(
            "lease-from-answer",
            "Count the lease from when it was asked for",
            "A holder counts its lease from the answer, however long that was under way.",
            "Gray and Cheriton 1989; etcd #11456",
        ),
        /// The holder allows for clocks that run at other rates (Gray and Cheriton 1989).
        RateMargin = bug(
            "lease-without-margin",
            "Shorten the lease by what clocks may differ",
            "A holder with a slow clock trusts its lease when the service gives it away.",
            "Gray and Cheriton 1989",
        ),
        /// A lock is given back only by its holder.
        OwnerReleases = bug(
            "release-anyone",
            "Let only the holder give the lock back",
            "A late release frees the lock of somebody else.",
            "Redis documentation of SETNX: C2 deletes the key that C1 has just set",
        ),
        /// A lease is renewed only by a leader that has made sure that it still is one.
        RenewConfirmed = bug(
            "renew-unconfirmed",
            "Ask a majority before a lease is renewed",
            "A leader that was replaced renews leases that the new one lets run out.",
            "etcd #15247",
        ),
        /// A new leader lets every lease run its full length (Gray and Cheriton 1989).
        LeasesOutliveLeaders = bug(
            "expire-at-failover",
            "Wait a whole lease after a failover",
            "A new leader takes leases that it did not give for ended.",
            "etcd #2660, mended by #4778",
        ),
        /// Who waits no longer is no longer in the wait-for graph.
        FreshEdges = bug(
            "stale-edges",
            "Drop an edge when its wait is over",
            "The wait-for graph keeps who waits no longer: it shows a deadlock where none is.",
            "A phantom deadlock",
        ),
    }
}
