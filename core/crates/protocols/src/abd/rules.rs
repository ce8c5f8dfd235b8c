//! The safety rules that a scenario can switch off, each with the resulting bug and its source.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A reader writes back what it is about to return (Attiya, Bar-Noy and Dolev 1995).
        WriteBack = bug(
            "no-write-back",
            "Write back before returning",
            "A reader returns a value without storing it on a majority, so a later reader may \
             miss it.",
            "Attiya, Bar-Noy and Dolev 1995; made optional in palantir/cassandra PR 422, argued \
             against in scylladb PR 29387",
        ),
        /// A replica acknowledges a value only once it is on disk (Guerraoui and Levy 2004).
        SyncBeforeAck = bug(
            "ack-before-sync",
            "Sync before acknowledging",
            "A replica acknowledges a value before it is on disk, so a crash can lose it.",
            "Guerraoui and Levy 2004",
        ),
        /// A tag includes its writer's ID (Lynch and Shvartsman 1997).
        WriterInTag = bug(
            "tag-without-writer",
            "Add the writer's name to the tag",
            "Two writers can choose the same tag, and each replica keeps whichever value arrives \
             first.",
            "Lynch and Shvartsman 1997",
        ),
        /// A client uses the reply with the highest tag.
        HighestTag = bug(
            "first-answer",
            "Use the reply with the highest tag",
            "A client uses the first reply, which may come from a replica that missed the latest \
             write.",
            "Attiya, Bar-Noy and Dolev 1995",
        ),
        /// A quorum is a majority, so any two quorums overlap.
        Majority = bug(
            "half-is-enough",
            "Require more than half",
            "Half of the replicas count as a quorum, so two halves can work without ever seeing \
             each other's writes.",
            "Attiya, Bar-Noy and Dolev 1995: n > 2f",
        ),
        /// A writer asks for the highest tag before it chooses its own.
        QueryFirst = bug(
            "write-without-query",
            "Query the highest tag before writing",
            "A writer counts only its own writes. That works for a single writer, but with two, a \
             later write can get a lower tag.",
            "Lynch and Shvartsman 1997, who extend the single-writer algorithm",
        ),
        /// A replica ignores an update with a lower tag than its own.
        KeepNewer = bug(
            "overwrite-newer",
            "Keep the newer value",
            "A delayed update overwrites a value that has a higher tag.",
            "Attiya, Bar-Noy and Dolev 1995",
        ),
        /// A writer keeps its highest tag number on disk (Guerraoui and Levy 2004).
        PersistNumber = bug(
            "reuse-tag",
            "Keep the last tag on disk",
            "A restarted writer may give a new value a tag that it has already used.",
            "Guerraoui and Levy 2004: a writer logs before it sends",
        ),
        /// Each replica counts only once towards a quorum.
        ASet = bug(
            "count-twice",
            "Count each replica once",
            "A reply that the network duplicates counts twice towards the majority.",
            "The same bug in Raft: xraft #27",
        ),
        /// A reply counts only for the operation and phase that requested it.
        OwnRound = bug(
            "count-old-answers",
            "Ignore replies to earlier operations",
            "A delayed reply to an earlier operation counts towards the current one.",
            "The same bug in Paxos: luohaha/MyPaxos #18",
        ),
    }
}
