//! The safety rules that a scenario can switch off, each with the resulting bug and its source.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A follower asks the leader where its last epoch ends, and truncates its log there.
        LeaderEpoch = bug(
            "truncate-to-high-water-mark",
            "Truncate by leader epoch",
            "A follower truncates its log to its own high-water mark, which lags behind the \
             leader's and says nothing about where the logs diverge.",
            "Kafka before 0.11; KIP-101, scenarios 1 and 2",
        ),
        /// A follower goes back epoch by epoch until it finds one that the leader also has.
        EpochLineage = bug(
            "one-epoch-lookup",
            "Search back for a shared epoch",
            "A follower asks about only one epoch, so it may keep records from an epoch that the \
             leader never had.",
            "Kafka before 2.0; KIP-279, KAFKA-6361",
        ),
        /// A replica leaves the in-sync replicas only once the controller has confirmed that.
        ConfirmIsr = bug(
            "shrink-unconfirmed",
            "Wait for the controller",
            "A leader commits without a lagging replica before the controller has removed it from \
             the in-sync replicas, so that replica can still be elected.",
            "KIP-497, ISR shrink",
        ),
        /// A new leader serves reads only once its high-water mark covers the log that it
        /// inherited.
        ReadAfterMark = bug(
            "read-before-mark",
            "Let the high-water mark catch up first",
            "A new leader serves reads at once, so clients may see the high-water mark go \
             backwards.",
            "Kafka before 2.2; KIP-207",
        ),
        /// A record that was appended is not appended again.
        Deduplicate = bug(
            "append-twice",
            "Deduplicate retried records",
            "A record is appended again when the producer retries it.",
            "Kafka's producers without enable.idempotence",
        ),
        /// A leader checks the sequence number of every batch.
        Sequences = bug(
            "no-sequences",
            "Check sequence numbers",
            "A leader appends every batch that arrives, so a producer's retry can be stored twice.",
            "Kafka before 0.11; KIP-98, KAFKA-4817",
        ),
        /// A leader rejects a batch while an earlier one is missing.
        NoGaps = bug(
            "retry-reorders",
            "Reject batches that are out of order",
            "A leader accepts a batch although an earlier one is missing, so the retry of that \
             one is stored after it.",
            "Kafka's documentation of max.in.flight.requests.per.connection; KAFKA-5494",
        ),
        /// A consumer commits an offset after it has processed the records before it.
        CommitAfterWork = bug(
            "commit-before-work",
            "Commit after processing",
            "A consumer commits as soon as it has fetched records, so a crash skips those that it \
             has not processed.",
            "Kafka documentation, Message Delivery Semantics",
        ),
        /// The coordinator accepts commits only from members of the current generation.
        CheckGeneration = bug(
            "no-generation",
            "Check the generation of each commit",
            "The coordinator accepts a commit from a consumer that has lost its partitions, which \
             overwrites the new owner's offset.",
            "Kafka's GroupCoordinator, ILLEGAL_GENERATION",
        ),
        /// The coordinator evicts members that do not rejoin in time.
        JoinTimesOut = bug(
            "join-never-times-out",
            "Evict members that do not rejoin",
            "No member times out during a rebalance, so one dead consumer stops the whole group.",
            "compare KAFKA-9752, in which a new member's timeout left a rebalance stuck",
        ),
    }
}
