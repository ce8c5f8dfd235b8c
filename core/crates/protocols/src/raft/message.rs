//! What Raft's nodes send each other and what they write to disk: two types that never mix
//! with volatile state.

use super::configuration::Configuration;
use super::declare::Kind;
use super::snapshot::{Item, Snapshot};
use crate::kit::client::ClientReply;
use crate::machine::{KeyValue, Replicated};
use crate::process::{NodeId, RequestId, Wire};
use crate::segments::{Batch, Shared};
use alloc::boxed::Box;
use alloc::rc::Rc;
use core::borrow::Borrow;
use core::hash::{Hash, Hasher};

/// A field that came later than the first runs: at its default it leaves no trace in a digest,
/// so that what does not use it is to the bit what it was.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Later<T>(pub T);

impl<T: Default + PartialEq + Hash> Hash for Later<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if self.0 != T::default() {
            self.0.hash(state);
        }
    }
}

/// An entry of the log. It never changes: logs, disks and messages share it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry<M: Replicated = KeyValue> {
    /// Term of the leader that created it.
    pub term: u64,
    /// What it is for.
    pub content: Content<M>,
}

/// Entries that follow each other in a log.
pub type Entries<M = KeyValue> = Batch<Entry<M>>;

/// What an entry is for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Content<M: Replicated = KeyValue> {
    /// Nothing: an entry of a starting log, or a leader's no-op (§8, dissertation §6.4).
    Nothing,
    /// A client, the number in its session (dissertation §6.3) and its command. As a `RequestId` the two
    /// would make each entry a word longer.
    Command(NodeId, u64, M::Logged),
    /// Who belongs to the cluster from here on (dissertation §4.1).
    Configuration(Box<Configuration>),
}

impl<M: Replicated> Entry<M> {
    /// An entry without content.
    pub fn empty(term: u64) -> Entry<M> {
        Entry { term, content: Content::Nothing }
    }

    /// Its client's command.
    pub fn command(&self) -> Option<(RequestId, &M::Command)> {
        match &self.content {
            &Content::Command(client, number, ref command) => {
                Some((RequestId { client, number }, command.borrow()))
            }
            _ => None,
        }
    }

    /// The configuration that it holds.
    pub fn configuration(&self) -> Option<&Configuration> {
        match &self.content {
            Content::Configuration(configuration) => Some(configuration),
            _ => None,
        }
    }
}

/// RequestVote (figure 2).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RequestVote {
    /// Candidate's term.
    pub term: u64,
    /// Index of its last entry.
    pub last_index: u64,
    /// Term of its last entry.
    pub last_term: u64,
    /// Its leader told it to: "I have permission to disrupt the leader—it told me to!" (§4.2.3
    /// of the dissertation).
    pub transfer: Later<bool>,
}

/// The result of RequestVote.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// Voter's term.
    pub term: u64,
    /// It votes for the candidate.
    pub granted: bool,
}

/// AppendEntries (figure 2); without entries a heartbeat.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AppendEntries<M: Replicated = KeyValue> {
    /// Leader's term.
    pub term: u64,
    /// Index of the entry before the new ones.
    pub prev_index: u64,
    /// Its term.
    pub prev_term: u64,
    /// New entries.
    pub entries: Entries<M>,
    /// Leader's commit index.
    pub commit: u64,
    /// Last round of heartbeats that the leader has begun (dissertation §6.4).
    pub round: Later<u64>,
}

/// The result of AppendEntries.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Appended {
    /// Follower's term.
    pub term: u64,
    /// What became of it.
    pub outcome: Outcome,
    /// It answers a heartbeat.
    pub heartbeat: bool,
    /// The round of the message that it answers (dissertation §6.4).
    pub round: Later<u64>,
}

/// What became of an AppendEntries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The follower's log equals the leader's up to this index, on disk.
    Stored(u64),
    /// The consistency check failed (§5.3).
    Refused {
        /// The `prev_index` that did not match.
        prev_index: u64,
        /// Term of the conflicting entry, or 0 if there is none.
        conflict_term: u64,
        /// The first index it stores for that term, or the first it lacks.
        conflict_index: u64,
    },
}

/// InstallSnapshot (figure 13; dissertation, figure 5.3).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct InstallSnapshot<M: Replicated = KeyValue> {
    /// Leader's term.
    pub term: u64,
    /// "The snapshot replaces all entries up through and including this index".
    pub last_index: u64,
    /// Its term.
    pub last_term: u64,
    /// Latest configuration as of that entry.
    pub configuration: Configuration,
    /// Where this chunk stands among the snapshot's items.
    pub offset: u64,
    /// The chunk.
    pub data: Rc<[Item<M>]>,
    /// It is the last one.
    pub done: bool,
}

/// The result of InstallSnapshot. The figure answers only the term; how far the follower is
/// lets a leader go on after a restart of either.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Installed {
    /// Follower's term.
    pub term: u64,
    /// Which snapshot.
    pub last_index: u64,
    /// So many of its items have arrived.
    pub received: u64,
    /// The follower's log equals the leader's up to that entry, on disk.
    pub done: bool,
}

/// Everything that travels.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum Message<M: Replicated = KeyValue> {
    /// §5.2
    RequestVote(RequestVote),
    /// §5.2
    Vote(Vote),
    /// §5.3
    AppendEntries(AppendEntries<M>),
    /// §5.3
    Appended(Appended),
    /// A client asks (§8).
    Request(RequestId, M::Command),
    /// A server answers a client.
    Reply(RequestId, ClientReply<M::Answer>),
    /// Would you vote for me in this term? (dissertation §9.6)
    PreVote(RequestVote),
    /// Whether it would.
    PreVoted(Vote),
    /// "Start an election now", from the leader of this term (dissertation §3.10).
    TimeoutNow(u64),
    /// §7, dissertation §5.1
    InstallSnapshot(Box<InstallSnapshot<M>>),
    /// §7, dissertation §5.1
    Installed(Installed),
}

impl<M: Replicated> Message<M> {
    /// A pre-vote and its grant speak of a term that nobody is in yet (dissertation §9.6).
    pub fn is_of_a_term_to_come(&self) -> bool {
        matches!(self, Message::PreVote(_) | Message::PreVoted(Vote { granted: true, .. }))
    }
}

impl<M: Replicated> Wire for Message<M> {
    fn kind(&self) -> u8 {
        match self {
            Message::RequestVote(_) => Kind::VoteRequest,
            Message::Vote(vote) if vote.granted => Kind::VoteGranted,
            Message::Vote(_) => Kind::VoteRefused,
            Message::AppendEntries(append) if append.entries.is_empty() => Kind::Heartbeat,
            Message::AppendEntries(_) => Kind::Append,
            Message::Appended(Appended { outcome: Outcome::Refused { .. }, .. }) => Kind::Refused,
            Message::Appended(appended) if appended.heartbeat => Kind::Beat,
            Message::Appended(_) => Kind::Stored,
            Message::Request(..) => Kind::Request,
            Message::Reply(_, ClientReply::Result(_)) => Kind::Reply,
            Message::Reply(_, ClientReply::Elsewhere(_)) => Kind::Redirect,
            Message::PreVote(_) => Kind::PreVoteRequest,
            Message::PreVoted(vote) if vote.granted => Kind::PreVoteGranted,
            Message::PreVoted(_) => Kind::PreVoteRefused,
            Message::TimeoutNow(_) => Kind::TimeoutNow,
            Message::InstallSnapshot(_) => Kind::Snapshot,
            Message::Installed(installed) if installed.done => Kind::Installed,
            Message::Installed(_) => Kind::Received,
        }
        .index()
    }

    fn epoch(&self) -> u64 {
        match self {
            Message::RequestVote(request) | Message::PreVote(request) => request.term,
            Message::Vote(vote) | Message::PreVoted(vote) => vote.term,
            Message::AppendEntries(append) => append.term,
            Message::Appended(appended) => appended.term,
            Message::TimeoutNow(term) => *term,
            Message::InstallSnapshot(install) => install.term,
            Message::Installed(installed) => installed.term,
            Message::Request(..) | Message::Reply(..) => 0,
        }
    }

    fn number(&self) -> u64 {
        match self {
            Message::AppendEntries(append) if !append.entries.is_empty() => {
                append.prev_index + append.entries.len() as u64
            }
            Message::Appended(Appended { outcome: Outcome::Stored(index), .. }) => *index,
            Message::InstallSnapshot(install) => install.last_index,
            Message::Installed(installed) => installed.last_index,
            Message::Request(id, _) | Message::Reply(id, _) => id.number,
            _ => 0,
        }
    }

    /// Eight bytes for each number and for all flags together.
    fn bytes(&self) -> u32 {
        const HEADER: usize = 64;
        let entry = |entry: &Entry<M>| match &entry.content {
            Content::Nothing => 16,
            Content::Command(.., command) => 16 + M::command_bytes(command.borrow()),
            Content::Configuration(configuration) => 16 + 8 * configuration.everyone().len(),
        };
        let item = |item: &Item<M>| match item {
            Item::Piece(piece) => M::piece_bytes(piece),
            Item::Session(_, _, answer) => 32 + M::answer_bytes(answer),
        };
        let body = match self {
            Message::AppendEntries(append) => 32 + append.entries.iter().map(entry).sum::<usize>(),
            Message::InstallSnapshot(install) => 48 + install.data.iter().map(item).sum::<usize>(),
            Message::Request(_, command) => M::command_bytes(command),
            Message::Reply(_, ClientReply::Result(answer)) => 32 + M::answer_bytes(answer),
            Message::Reply(_, ClientReply::Elsewhere(_)) => 32,
            Message::RequestVote(_) | Message::PreVote(_) | Message::Installed(_) => 24,
            Message::Appended(Appended { outcome: Outcome::Refused { .. }, .. }) => 40,
            Message::Appended(_) => 24,
            Message::Vote(_) | Message::PreVoted(_) => 16,
            Message::TimeoutNow(_) => 8,
        };
        (HEADER + body) as u32
    }
}

/// What is on disk: figure 2's persistent state as a log of records.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record<M: Replicated = KeyValue> {
    /// currentTerm; ends the vote of the term before.
    Term(u64),
    /// votedFor in that term.
    Vote(NodeId),
    /// An entry at the end of the log.
    Entry(Shared<Entry<M>>),
    /// The log ends before this index.
    Truncate(u64),
    /// Replaces all records before (§7).
    Snapshot(Box<Compacted<M>>),
}

/// A log whose beginning a snapshot has replaced (§7).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Compacted<M: Replicated = KeyValue> {
    /// What the beginning came to.
    pub snapshot: Rc<Snapshot<M>>,
    /// The entries behind it.
    pub behind: Entries<M>,
}

// A disk is mostly entries: a larger variant would cost each of them.
const _: () = assert!(size_of::<Record>() <= 16);
