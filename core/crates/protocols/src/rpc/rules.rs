//! The safety rules that a scenario can switch off, each with a source for the resulting bug.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// Every attempt of an operation uses the same idempotency key.
        KeyPerOperation = bug(
            "key-per-try",
            "Reuse the key for retries",
            "Each attempt has a new idempotency key, so the server executes a retry again.",
            "gocardless-pro-python#12: a new key was generated for each attempt",
        ),
        /// A key includes the client's ID, since two clients may use the same number.
        KeyNamesClient = bug(
            "key-without-client",
            "Include the client in the key",
            "Keys collide, so a client gets another client's reply and its operation is skipped.",
            "Truxify#2382: all unauthenticated clients shared one identity; the IETF draft of the \
             Idempotency-Key header warns about this",
        ),
        /// The idempotency table is on disk, so it is as durable as the effects.
        TableOnDisk = bug(
            "table-in-memory",
            "Store the keys on disk",
            "A restart loses the keys but not the effects, so a retry is executed again.",
            "rabbitmq-message-deduplication#92: the queue was persistent, but its cache was not",
        ),
        /// An effect and its key are written as one record, so a crash cannot separate them.
        OneRecord = bug(
            "two-records",
            "Store effect and key atomically",
            "A crash between two writes keeps the effect but not its key, so a retry repeats it.",
            "NServiceBus#5557 was the reverse: the key was stored, but the effect was not",
        ),
        /// A key is kept until its client begins another operation.
        KeepUntilNext = bug(
            "evict-early",
            "Keep each client's latest key",
            "A full table evicts a key that is still needed, so a retry is executed again.",
            "Solaris documents this for a duplicate request cache that is too small \
             (rpcmod:cotsmaxdupreqs); stregsystemet-rs#54 keeps only 256 keys",
        ),
        /// The server replies only once the effect is on disk.
        SyncBeforeAnswer = bug(
            "answer-before-sync",
            "Sync before replying",
            "The server replies before its disk has synced, so a crash loses a confirmed write.",
            "etcd#14370: a single-node cluster replied before the entry was on disk",
        ),
        /// A server skips a field that its version does not know.
        SkipUnknown = bug(
            "reject-unknown-fields",
            "Skip unknown fields",
            "With `encoding protobuf`, an old server rejects a request that has a new field.",
            "Protocol Buffers, Encoding: Message Structure",
        ),
        /// A server stores the fields that it does not know, so that a later version can read them.
        KeepUnknown = bug(
            "drop-unknown-fields",
            "Preserve unknown fields",
            "With `encoding protobuf`, an old server stores only the fields that it knows.",
            "protobuf#272: proto3 dropped unknown fields until version 3.5",
        ),
        /// A field that a request lacks has its default value.
        DefaultMissing = bug(
            "required-field",
            "Give a missing field its default",
            "With `encoding protobuf`, a new server rejects a request that lacks the new field.",
            "",
        ),
        /// A field has the same number in every version.
        KeepNumbers = bug(
            "renumber-fields",
            "Keep each field's number",
            "With `encoding protobuf`, version 2 gives the tip the amount's number, so each \
             version misreads the other.",
            "Protocol Buffers, Encoding: Message Structure",
        ),
    }
}
