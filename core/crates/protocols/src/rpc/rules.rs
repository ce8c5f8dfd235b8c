//! The safety rules that can be switched off one by one, and who made that mistake.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A key belongs to an operation, not to one try of it.
        KeyPerOperation = bug(
            "key-per-try",
            "Keep the key for the next try",
            "Each try has a key of its own, so the server takes a retry for a new wish.",
            "gocardless-pro-python#12: the key was made anew inside each attempt",
        ),
        /// A key says whose it is: two clients may use the same number.
        KeyNamesClient = bug(
            "key-without-client",
            "Let the key name the client",
            "A client is given another client's answer, and nothing is done for it.",
            "Truxify#2382: all unauthenticated clients shared one name; the draft of the \
             Idempotency-Key header warns of it",
        ),
        /// The table of keys is on disk, as what it protects is.
        TableOnDisk = bug(
            "table-in-memory",
            "Keep the table on disk",
            "A restart forgets the keys and keeps the effects: a retry counts again.",
            "rabbitmq-message-deduplication#92: a persistent queue, and a cache that was not",
        ),
        /// An effect and its key are one record: no power cut comes between them.
        OneRecord = bug(
            "two-records",
            "Store both as one record",
            "A power cut between the effect and its key leaves an effect without one.",
            "NServiceBus#5557 had it the other way round: the key was stored, the effect was not",
        ),
        /// A key is kept until its client begins another operation.
        KeepUntilNext = bug(
            "evict-early",
            "Keep a key until its client goes on",
            "The table is full, the oldest key goes, and its client asks again.",
            "Solaris' tunable rpcmod:cotsmaxdupreqs says what happens when the duplicate request \
             cache is too small; stregsystemet-rs#54 keeps 256 keys",
        ),
        /// An answer leaves when the effect is on disk.
        SyncBeforeAnswer = bug(
            "answer-before-sync",
            "Sync before answering",
            "The client is told that it is done, and a power cut takes it back.",
            "etcd#14370: a single member answered before its disk had the entry",
        ),
    }
}
