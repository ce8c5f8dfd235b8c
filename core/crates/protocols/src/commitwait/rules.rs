//! The rules that can be switched off one by one, and what becomes of timestamps without them.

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
            "A write is done while its timestamp still lies ahead of other clocks.",
            "Corbett and others, Spanner, 2012, section 4.1.2",
        ),
        /// Whether it has passed is asked of the whole interval, not of the clock's own reading.
        WaitOutUncertainty = bug(
            "wait-by-midpoint",
            "Wait until the whole interval has passed it",
            "A server waits until its own clock shows the timestamp: half as long.",
            "Corbett and others, Spanner, 2012, section 4.1.2",
        ),
        /// A timestamp is no earlier than the latest that true time may be.
        StampLatest = bug(
            "stamp-earliest",
            "Take the latest that it may be",
            "A write gets a time that may be over before the write was asked for.",
            "Corbett and others, Spanner, 2012, section 4.1.2",
        ),
        /// A read at a timestamp waits until no write can get that one or an earlier one.
        SafeTime = bug(
            "read-before-safe",
            "Wait until the timestamp is safe",
            "A read at a timestamp is answered while writes may still get earlier ones.",
            "Corbett and others, Spanner, 2012, section 4.1.3",
        ),
        /// A read at a timestamp returns what was written up to it, not what is newest.
        ReadAtTimestamp = bug(
            "read-newest",
            "Read as of the timestamp",
            "Each server answers with its newest value, whichever time was asked for.",
            "Corbett and others, Spanner, 2012, section 4.1.3",
        ),
        /// The highest timestamp given is known after a restart.
        RememberHighest = bug(
            "forget-timestamp",
            "Read the highest timestamp from the disk",
            "After a restart a server gives out a smaller timestamp than before.",
            "Corbett and others, Spanner, 2012, section 4.1.2",
        ),
        /// What is answered is on the disk.
        SyncBeforeAnswer = bug(
            "answer-before-sync",
            "Sync before answering",
            "A power cut takes back what was answered.",
            "Corbett and others, Spanner, 2012, section 4.2.1: commit records are logged",
        ),
        /// A write that is asked for again keeps its timestamp and is not done again.
        Once = bug(
            "write-again",
            "Keep the timestamp for the next try",
            "A write that is asked for again is done again, with a later timestamp.",
            "Birrell and Nelson 1984: a call is identified, and done at most once",
        ),
    }
}
