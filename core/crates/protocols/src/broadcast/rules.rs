//! The safety rules that a scenario can switch off, each with a source for the resulting bug.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// FIFO order: a message that arrives early waits for the sender's earlier messages.
        InSequence = bug(
            "as-it-comes",
            "Deliver in sequence",
            "A sender's messages are delivered in the order in which they arrive, not the order \
             in which they were sent.",
            "FIFO order",
        ),
        /// Causal order: a message waits for those that its sender had delivered.
        AfterCauses = bug(
            "deliver-on-receipt",
            "Wait for a message's causes",
            "A process ignores the vector clock, so it can deliver an answer before its question.",
            "Birman, Schiper and Stephenson 1991, the delivery rule of CBCAST",
        ),
        /// Total order: a message waits until every process has sent a later timestamp.
        HearAll = bug(
            "deliver-unheard",
            "Wait to hear from every process",
            "A process delivers the earliest message that it has, although an earlier one may \
             still be in flight.",
            "Lamport 1978, rule 5(ii)",
        ),
        /// Total order: messages with equal timestamps are ordered by process ID.
        Ties = bug(
            "ignore-ties",
            "Break ties by process ID",
            "Messages with equal timestamps are delivered in the order in which they arrive.",
            "Lamport 1978, the relation ⇒",
        ),
        /// A message and its sequence number are written to disk before the message is sent.
        KeepSequence = bug(
            "sequence-restarts",
            "Keep the sequence number on disk",
            "After a restart, a process numbers its messages from 1 again, and the others drop \
             them as duplicates.",
            "A reused actor ID: automerge/hypermerge #5",
        ),
        /// Duplicates are discarded.
        Once = bug(
            "deliver-twice",
            "Discard duplicates",
            "A message that the network duplicates is delivered twice.",
            "Chapar's causal store, rocq-community/chapar #3: duplicated packets",
        ),
        /// An item is synced to disk before it is acknowledged.
        SyncBeforeAck = bug(
            "ack-before-sync",
            "Sync before acknowledging",
            "A process acknowledges a message before it is on disk. If a crash loses it, the \
             sender does not resend it.",
            "The same bug in consensus: etcd #14370",
        ),
    }
}
