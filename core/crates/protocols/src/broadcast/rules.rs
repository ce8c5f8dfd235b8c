//! The rules that can be switched off one by one, and who really made that mistake.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// FIFO order: what comes early waits for what was sent before.
        InSequence = bug(
            "as-it-comes",
            "Wait for what was sent before",
            "Messages of one sender are delivered as the network brings them.",
            "FIFO order",
        ),
        /// Causal order: a message waits for those that its sender had delivered.
        AfterCauses = bug(
            "deliver-on-receipt",
            "Wait for the causes",
            "A reply that is faster than its question is delivered before it.",
            "Birman, Schiper and Stephenson 1991, the delivery rule of CBCAST",
        ),
        /// Total order: a message waits until every process has been heard with a later time.
        HearAll = bug(
            "deliver-unheard",
            "Wait for everybody's stamp",
            "The earliest message known is delivered, and an earlier one comes later.",
            "Lamport 1978, rule 5(ii)",
        ),
        /// Total order: messages of the same time are ordered by their processes.
        Ties = bug(
            "ignore-ties",
            "Break ties by process",
            "Messages of the same time are delivered as they come.",
            "Lamport 1978, the relation ⇒",
        ),
        /// What a process has broadcast is on disk before it leaves, and so is its number.
        KeepSequence = bug(
            "sequence-restarts",
            "Keep the sequence on disk",
            "A process that starts again numbers its messages from 1: others take them for old \
             ones.",
            "An actor's id used again: automerge/hypermerge #5",
        ),
        /// What has been received is not taken again.
        Once = bug(
            "deliver-twice",
            "Take each message once",
            "A message that the network doubles is delivered twice.",
            "Chapar's causal store, rocq-community/chapar #3: doubled packets",
        ),
        /// What is acknowledged is on disk.
        SyncBeforeAck = bug(
            "ack-before-sync",
            "Sync before acknowledging",
            "After a power cut nobody sends again what was acknowledged and is gone.",
            "the same mistake in consensus: etcd #14370",
        ),
    }
}
