//! The safety rules that a scenario can switch off, each with the resulting bug and its source.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A write is answered when its timestamp has certainly passed (Corbett et al. 2012, 4.1.2).
        CommitWait = bug(
            "no-commit-wait",
            "Wait until the timestamp has passed",
            "A server acknowledges a write while its timestamp may still be in the future.",
            "Corbett and others, Spanner, 2012, section 4.1.2",
        ),
        /// The wait lasts until the whole uncertainty interval is past the timestamp, not just its
        /// midpoint.
        WaitOutUncertainty = bug(
            "wait-by-midpoint",
            "Wait out the whole uncertainty",
            "A server waits only until its own clock shows the timestamp, which is half as long \
             as it should.",
            "Corbett and others, Spanner, 2012, section 4.1.2",
        ),
        /// A write's timestamp is at least the upper end of the uncertainty interval.
        StampLatest = bug(
            "stamp-earliest",
            "Use the latest possible time",
            "A write gets the earliest possible time, which can be below the timestamp of a \
             finished write.",
            "Corbett and others, Spanner, 2012, section 4.1.2",
        ),
        /// A read waits until no new write can get its timestamp or an earlier one.
        SafeTime = bug(
            "read-before-safe",
            "Wait until the timestamp is safe",
            "A server answers a read while new writes can still get earlier timestamps.",
            "Corbett and others, Spanner, 2012, section 4.1.3",
        ),
        /// A read returns the version as of its timestamp, not the newest one.
        ReadAtTimestamp = bug(
            "read-newest",
            "Read as of the timestamp",
            "A server returns its newest value, whichever timestamp the read asks for.",
            "Corbett and others, Spanner, 2012, section 4.1.3",
        ),
        /// A server recovers its highest timestamp after a restart.
        RememberHighest = bug(
            "forget-timestamp",
            "Recover the highest timestamp",
            "After a restart, a server can issue a lower timestamp than before.",
            "Corbett and others, Spanner, 2012, section 4.1.2",
        ),
        /// A server replies only once the write is on disk.
        SyncBeforeAnswer = bug(
            "answer-before-sync",
            "Sync before replying",
            "A server acknowledges a write before it is on disk, so a power failure can lose it.",
            "Corbett and others, Spanner, 2012, section 4.2.1: commit records are logged",
        ),
        /// A retried write keeps its timestamp and is not applied again.
        Once = bug(
            "write-again",
            "Deduplicate retries",
            "A retried write is applied a second time, with a later timestamp.",
            "Birrell and Nelson 1984: a call has an identifier and runs at most once",
        ),
    }
}
