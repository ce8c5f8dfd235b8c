//! The rules that can be switched off one by one, and who really made that mistake.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A follower asks the leader where its last epoch ends, and cuts its log there.
        LeaderEpoch = bug(
            "truncate-to-high-water-mark",
            "Cut where the leader's epoch ends",
            "A follower that starts again cuts its log at its own high-water mark, which is late.",
            "Kafka before 0.11; KIP-101, scenarios 1 and 2",
        ),
        /// It goes back epoch by epoch until it finds one that both have.
        EpochLineage = bug(
            "one-epoch-lookup",
            "Go back to an epoch that both have",
            "A follower keeps records of an epoch that the leader never had, at the leader's \
             offsets.",
            "Kafka before 2.0; KIP-279, KAFKA-6361",
        ),
        /// The in-sync replicas change when the controller has said so, not before.
        ConfirmIsr = bug(
            "shrink-unconfirmed",
            "Wait for the controller",
            "A leader goes on without a lagging replica that may be elected in its place.",
            "KIP-497, ISR shrink",
        ),
        /// A new leader answers reads once its high-water mark has reached the log it began with.
        ReadAfterMark = bug(
            "read-before-mark",
            "Read when the high-water mark has caught up",
            "Behind a change of leader the high-water mark that readers see goes back.",
            "Kafka before 2.2; KIP-207",
        ),
        /// A record that was appended is not appended again.
        Deduplicate = bug(
            "append-twice",
            "Number what a producer sends",
            "A producer that asks again appends its record again.",
            "Kafka's producers without enable.idempotence",
        ),
    }
}
