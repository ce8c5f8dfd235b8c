//! The rules that a scenario can switch off, each with a source for the resulting bug.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A receiver takes the maximum of its clock and the message's timestamp (Lamport 1978,
        /// IR2).
        MaxOnReceive = bug(
            "no-max",
            "Take the maximum on receipt",
            "A receiver ignores the message's timestamp, so a receipt can get a smaller \
             timestamp than its send.",
            "Lamport 1978, IR2",
        ),
        /// A receipt is an event, so it increments the clock (Mattern 1989, section 6).
        CountReceipt = bug(
            "receipt-not-counted",
            "Increment the clock on receipt",
            "A receiver does not increment its clock, so a receipt can get the same timestamp as \
             its send.",
            "Mattern 1989, section 7: a process ticks before each of its events",
        ),
        /// After a restart, a process recovers its clock from disk.
        KeepCounter = bug(
            "forget-counter",
            "Recover the clock from disk",
            "After a restart, a process reuses timestamps that it has already issued.",
            "Lamport 1978, IR1: the clock grows between any two events of a process",
        ),
        /// Vectors are compared entry by entry.
        CompareEntries = bug(
            "compare-by-sum",
            "Compare entry by entry",
            "Vector clocks are compared by their sums, so concurrent events appear to be ordered.",
            "Mattern 1989, section 7: vectors are compared entry by entry",
        ),
        /// A hybrid stamp from too far in the future is refused.
        RefuseFuture = bug(
            "trust-fast-clock",
            "Refuse timestamps from the future",
            "One wall clock that is far ahead drags all hybrid clocks along, and they never go \
             back.",
            "YugabyteDB issue 10628: no guard against large jumps of the hybrid clock",
        ),
    }
}
