//! The safety rules that can be switched off one by one, and who made that mistake.

use crate::kit::{self, bug, rules};

/// The rules that are on in a run.
pub type Rules = kit::Rules<Rule>;

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        /// A reader writes back what it is about to return (Attiya, Bar-Noy and Dolev 1995).
        WriteBack = bug(
            "no-write-back",
            "Write back what is read",
            "A later reader may miss what an earlier one has already seen.",
            "Attiya, Bar-Noy and Dolev 1995; made optional in palantir/cassandra PR 422, argued \
             against in scylladb PR 29387",
        ),
        /// A replica acknowledges what is on its disk (Guerraoui and Levy 2004).
        SyncBeforeAck = bug(
            "ack-before-sync",
            "Sync before acknowledging",
            "A power cut takes back what a replica has acknowledged.",
            "Guerraoui and Levy 2004",
        ),
        /// A tag holds its writer's name (Lynch and Shvartsman 1997).
        WriterInTag = bug(
            "tag-without-writer",
            "Put the writer into the tag",
            "Two writers choose the same number, and replicas keep what came first.",
            "Lynch and Shvartsman 1997",
        ),
        /// Of several answers the one with the highest tag counts.
        HighestTag = bug(
            "first-answer",
            "Take the highest tag of a majority",
            "The first replica to answer may be the one that missed the last write.",
            "Attiya, Bar-Noy and Dolev 1995",
        ),
        /// A quorum is a majority: any two have a replica in common.
        Majority = bug(
            "half-is-enough",
            "Ask more than half",
            "Two halves read and write without each other.",
            "Attiya, Bar-Noy and Dolev 1995: n > 2f",
        ),
        /// A writer asks for the highest tag before it chooses its own.
        QueryFirst = bug(
            "write-without-query",
            "Ask for the highest tag before writing",
            "Right for a single writer; with two, one's count lags behind the other's.",
            "Lynch and Shvartsman 1997, against Attiya, Bar-Noy and Dolev 1995",
        ),
        /// A replica keeps what it has against an older update.
        KeepNewer = bug(
            "overwrite-newer",
            "Keep what is newer",
            "A late update of an old value takes the place of a newer one.",
            "Attiya, Bar-Noy and Dolev 1995",
        ),
        /// A writer remembers on disk the numbers that it has used (Guerraoui and Levy 2004).
        PersistNumber = bug(
            "reuse-tag",
            "Keep used numbers on disk",
            "A writer that restarts gives a second value the tag of its first.",
            "Guerraoui and Levy 2004: a writer logs before it sends",
        ),
        /// A replica counts once.
        ASet = bug(
            "count-twice",
            "Count each replica once",
            "One answer that the network delivers twice counts as two.",
            "The same in Raft: xraft #27",
        ),
        /// An answer counts for the phase and the operation that asked for it.
        OwnRound = bug(
            "count-old-answers",
            "Count answers of this phase only",
            "A late answer to an earlier operation counts for this one.",
            "The same in Paxos: luohaha/MyPaxos #18",
        ),
    }
}
