//! The rules that can be switched off one by one, and who makes that mistake.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A receipt takes over what the message knows (Lamport 1978, IR2).
        MaxOnReceive = bug(
            "no-max",
            "Take the greater number on receipt",
            "A receipt may have a smaller number than the sending that caused it.",
            "Lamport 1978, IR2",
        ),
        /// A receipt is an event and counts as one (Mattern 1989, section 6).
        CountReceipt = bug(
            "receipt-not-counted",
            "Count the receipt, too",
            "A receipt may have the very stamp of the sending that caused it.",
            "Mattern 1989, section 6: a process counts before each of its events",
        ),
        /// After a restart a clock goes on from its disk.
        KeepCounter = bug(
            "forget-counter",
            "Go on from the disk",
            "After a restart a process gives stamps that it has given before.",
            "Lamport 1978, IR1: the clock grows between any two events of a process",
        ),
        /// Vectors are compared entry by entry.
        CompareEntries = bug(
            "compare-by-sum",
            "Compare entry by entry",
            "Of two concurrent events one is taken for the cause of the other.",
            "Mattern 1989, section 6: u ≤ v if it holds for every entry",
        ),
        /// A hybrid stamp from too far in the future is refused.
        RefuseFuture = bug(
            "trust-fast-clock",
            "Refuse stamps from the future",
            "One clock that is wrong becomes everybody's, and none goes back.",
            "YugabyteDB issue 10628: no guard against large jumps of the hybrid clock",
        ),
    }
}
