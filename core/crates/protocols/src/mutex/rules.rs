//! The rules that can be switched off one by one.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// Requests of the same time are ordered by their processes.
        Ties = bug(
            "ignore-ties",
            "Break ties by process",
            "Of two requests of the same time neither waits for the other.",
            "Lamport 1978, the relation ⇒; Ricart and Agrawala 1981",
        ),
        /// Lamport's queue is in the order of the stamps.
        QueueByStamp = bug(
            "first-come",
            "Queue by stamp",
            "Each process queues requests as they reach it, and they reach each otherwise.",
            "Lamport 1978, rule 5(i)",
        ),
        /// Lamport's process enters when it has heard something later from every other.
        HearAll = bug(
            "enter-unheard",
            "Hear from everybody first",
            "A process enters when it is the first of those that it knows of.",
            "Lamport 1978, rule 5(ii)",
        ),
        /// Channels keep the order (Lamport).
        InOrder = bug(
            "overtaking",
            "Keep the order",
            "A later acknowledgement overtakes an earlier request.",
            "Lamport 1978: messages are received in the order in which they are sent",
        ),
        /// Whoever wants the resource since earlier puts off its reply (Ricart and Agrawala).
        Defer = bug(
            "reply-while-wanting",
            "Put the reply off",
            "A process replies to a later request although it waits for the resource.",
            "Ricart and Agrawala 1981: the reply is deferred",
        ),
        /// A clock is set beyond every time that it hears of.
        Advance = bug(
            "no-maximum",
            "Set the clock beyond what it hears",
            "Who asks later asks with a lower number, and passes those that wait.",
            "Lamport 1978, IR2; Ricart and Agrawala 1981: the highest sequence number",
        ),
    }
}
