//! The rules that can be switched off one by one.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// Requests with equal timestamps are ordered by process ID.
        Ties = bug(
            "ignore-ties",
            "Break ties by process ID",
            "When two requests have the same timestamp, neither waits for the other.",
            "Lamport 1978, the relation ⇒; Ricart and Agrawala 1981",
        ),
        /// The request queue is sorted by timestamp (Lamport).
        QueueByStamp = bug(
            "first-come",
            "Sort the queue by timestamp",
            "Each process queues requests in the order in which they arrive, so the queues can \
             differ.",
            "Lamport 1978, rule 5(i)",
        ),
        /// A process enters only after receiving a later timestamp from every other (Lamport).
        HearAll = bug(
            "enter-unheard",
            "Wait to hear from every process",
            "A process enters as soon as it is first in its own queue, although an earlier \
             request may be in flight.",
            "Lamport 1978, rule 5(ii)",
        ),
        /// Channels are FIFO (Lamport).
        InOrder = bug(
            "overtaking",
            "Use FIFO channels",
            "Messages can be reordered, so an acknowledgement can overtake an earlier request.",
            "Lamport 1978: messages are received in the order in which they are sent",
        ),
        /// A waiting process defers its reply to a later request (Ricart and Agrawala).
        Defer = bug(
            "reply-while-wanting",
            "Defer the reply",
            "A process that is waiting for the resource still gives permission to a later request.",
            "Ricart and Agrawala 1981: the reply is deferred",
        ),
        /// A clock advances past every timestamp that it receives.
        Advance = bug(
            "no-maximum",
            "Take the maximum on receipt",
            "A clock ignores incoming timestamps, so a later request can get a lower timestamp \
             and jump the queue.",
            "Lamport 1978, IR2; Ricart and Agrawala 1981: the highest sequence number",
        ),
    }
}
