//! The rules that a hint can point to. The section numbers are those of the extended Raft paper.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    Store,
    OnlyLeaderAnswers,
    OneVote,
    StoreVote,
    StoreLog,
    ElectionRestriction,
    ConsistencyCheck,
    OwnTerm,
    /// From the outside, a node's wrong state looks the same under both rules.
    OwnTermOrConsistencyCheck,
    TruncateOnConflict,
    CommitOnMajority,
    AnswerAfterCommit,
    ReadThroughLog,
    AppendOnly,
    SameEntry,
    Elect,
    Replicate,
    EndRetries,
    Unknown,
}

impl Rule {
    pub fn hint(self) -> &'static str {
        match self {
            Rule::Store => {
                "A read returns the key's latest value, and a cas changes it exactly if it equals \
                 “from”. A missing key is error 20, and another value is error 22."
            }
            Rule::OnlyLeaderAnswers => {
                "Elect one leader, and keep it in office with heartbeats. Every other node must \
                 answer with error 11 or forward the request (section 5.2)."
            }
            Rule::OneVote => {
                "A node votes for at most one candidate in a term, and a candidate needs votes \
                 from a majority in its current term (section 5.2)."
            }
            Rule::StoreVote => {
                "A node that forgets its vote in a crash can vote twice in one term. Store the \
                 term and the vote, and sync them before sending anything (figure 2)."
            }
            Rule::StoreLog => {
                "Store every change to the log, sync it before acknowledging or counting the \
                 entry, and read the log and the term back after a restart (figure 2)."
            }
            Rule::ElectionRestriction => {
                "Vote only for a candidate whose log is at least as up to date as your own: \
                 compare the last entries' terms first, and then the lengths (section 5.4.1)."
            }
            Rule::ConsistencyCheck => {
                "A follower must refuse an append, even an empty one, unless its entry at \
                 prevLogIndex has the term prevLogTerm. It must replace conflicting entries, and \
                 commit no further than the append reaches (section 5.3)."
            }
            Rule::OwnTerm => {
                "A leader may commit by counting copies only if the entry is from its own term. \
                 Older entries are committed along with such an entry (section 5.4.2, figure 8)."
            }
            Rule::OwnTermOrConsistencyCheck => {
                "A former leader seems to have applied an entry that was later replaced. Commit by \
                 counting copies only if the entry is from the leader's own term (section 5.4.2), \
                 and check prevLogTerm in every append (section 5.3)."
            }
            Rule::TruncateOnConflict => {
                "An append can arrive after a newer one. Remove entries only from the first one \
                 that conflicts with it, which has the same index but another term (figure 2)."
            }
            Rule::CommitOnMajority => {
                "An entry is committed only once a majority has it. Count only replies from the \
                 current term, and only for the entries that their append carried (section 5.3)."
            }
            Rule::AnswerAfterCommit => {
                "Answer a client only after its own entry is committed, which takes a copy on a \
                 majority of the nodes (section 5.3)."
            }
            Rule::ReadThroughLog => {
                "A leader's own state can be stale, because it may be new or already replaced. \
                 Put reads through the log, or confirm them with a majority (section 8)."
            }
            Rule::AppendOnly => {
                "A leader only adds to its log. It must become a follower before it accepts \
                 another leader's entries (section 5.3)."
            }
            Rule::SameEntry => {
                "Put each entry at the index that the leader gave it, with its original term. \
                 Report only those fields of an entry that are the same on every node."
            }
            Rule::Elect => {
                "A node that hears from no leader must start an election, and the winner must send \
                 heartbeats. Draw each timeout from a wide range, such as 300 to 600 ms, or the \
                 votes will keep splitting (section 5.2)."
            }
            Rule::Replicate => {
                "A leader must resend entries until they are acknowledged, go back in its log when \
                 a follower refuses, and commit without waiting for a minority. A follower must \
                 keep what it has acknowledged, unless it conflicts (section 5.3)."
            }
            Rule::EndRetries => {
                "A leader and a follower may be repeating the same exchange. Go back in the log \
                 after a refusal, and resend at once only if there is something new. A follower \
                 must keep what it has acknowledged, unless it conflicts (section 5.3)."
            }
            Rule::Unknown => {
                "Every node must apply the same committed entries, in order and once each. If the \
                 nodes report their state, the lab can show where their logs first go wrong."
            }
        }
    }
}
