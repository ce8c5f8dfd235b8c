//! Raft's messages and disk records.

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

/// Wraps a field that is left out of the hash while it has its default value. This lets a struct
/// gain a field without changing the digests of runs that do not use it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Later<T>(pub T);

impl<T: Default + PartialEq + Hash> Hash for Later<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if self.0 != T::default() {
            self.0.hash(state);
        }
    }
}

/// A log entry. It is immutable, so logs, disks and messages can share one copy.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry<M: Replicated = KeyValue> {
    /// Term of the leader that created it.
    pub term: u64,
    /// The entry's payload.
    pub content: Content<M>,
}

/// Consecutive log entries.
pub type Entries<M = KeyValue> = Batch<Entry<M>>;

/// The payload of a log entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Content<M: Replicated = KeyValue> {
    /// No payload: a leader's no-op (§8, dissertation §6.4), or an entry of a scenario's initial
    /// log.
    Nothing,
    /// A client's ID, request number (dissertation §6.3) and command. Storing the first two as a
    /// `RequestId` would make every entry one word larger.
    Command(NodeId, u64, M::Logged),
    /// A new cluster configuration (dissertation §4.1).
    Configuration(Box<Configuration>),
}

impl<M: Replicated> Entry<M> {
    /// An entry with no payload.
    pub fn empty(term: u64) -> Entry<M> {
        Entry { term, content: Content::Nothing }
    }

    /// The request ID and command, if this entry holds a client's command.
    pub fn command(&self) -> Option<(RequestId, &M::Command)> {
        match &self.content {
            &Content::Command(client, number, ref command) => {
                Some((RequestId { client, number }, command.borrow()))
            }
            _ => None,
        }
    }

    /// The configuration, if this entry holds one.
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
    /// Index of the candidate's last log entry.
    pub last_index: u64,
    /// Term of the candidate's last log entry.
    pub last_term: u64,
    /// The election is part of a leadership transfer: "I have permission to disrupt the leader—it
    /// told me to!" (dissertation §4.2.3).
    pub transfer: Later<bool>,
}

/// The result of RequestVote.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// Voter's term.
    pub term: u64,
    /// Whether the vote was granted.
    pub granted: bool,
}

/// AppendEntries (figure 2). With no entries, it is a heartbeat.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AppendEntries<M: Replicated = KeyValue> {
    /// Leader's term.
    pub term: u64,
    /// Index of the entry before the new ones.
    pub prev_index: u64,
    /// Term of the entry at `prev_index`.
    pub prev_term: u64,
    /// New entries.
    pub entries: Entries<M>,
    /// Leader's commit index.
    pub commit: u64,
    /// The leader's latest heartbeat round (dissertation §6.4).
    pub round: Later<u64>,
}

/// The result of AppendEntries.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Appended {
    /// Follower's term.
    pub term: u64,
    /// Whether the entries were stored.
    pub outcome: Outcome,
    /// Whether this responds to a heartbeat.
    pub heartbeat: bool,
    /// The heartbeat round of the request (dissertation §6.4).
    pub round: Later<u64>,
}

/// Whether a follower accepted an AppendEntries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The follower's log matches the leader's up to this index, and is synced that far.
    Stored(u64),
    /// The consistency check failed (§5.3).
    Refused {
        /// The `prev_index` that did not match.
        prev_index: u64,
        /// Term of the conflicting entry, or 0 if there is none.
        conflict_term: u64,
        /// The follower's first index in that term, or the first index past the end of its log.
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
    /// Term of the entry at `last_index`.
    pub last_term: u64,
    /// Latest configuration as of that entry.
    pub configuration: Configuration,
    /// The position of this chunk's first item in the snapshot.
    pub offset: u64,
    /// The chunk.
    pub data: Rc<[Item<M>]>,
    /// Whether this is the last chunk.
    pub done: bool,
}

/// The result of InstallSnapshot. The paper's response has only the term. Ours also reports
/// progress, so that a transfer can resume after either side restarts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Installed {
    /// Follower's term.
    pub term: u64,
    /// The last index of the snapshot that this responds to.
    pub last_index: u64,
    /// The number of items received so far.
    pub received: u64,
    /// Whether the follower's log now matches the leader's up to `last_index`, and is synced.
    pub done: bool,
}

/// A message between Raft's servers and clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum Message<M: Replicated = KeyValue> {
    /// A candidate asks for a vote (§5.2).
    RequestVote(RequestVote),
    /// The response to `RequestVote` (§5.2).
    Vote(Vote),
    /// The leader replicates entries or sends a heartbeat (§5.3).
    AppendEntries(AppendEntries<M>),
    /// The response to `AppendEntries` (§5.3).
    Appended(Appended),
    /// A client's request (§8).
    Request(RequestId, M::Command),
    /// A server answers a client.
    Reply(RequestId, ClientReply<M::Answer>),
    /// A server asks whether it would get a vote in this term (dissertation §9.6).
    PreVote(RequestVote),
    /// The response to `PreVote`.
    PreVoted(Vote),
    /// The leader of this term tells its successor to start an election now (dissertation §3.10).
    TimeoutNow(u64),
    /// The leader sends a chunk of a snapshot (§7, dissertation §5.1).
    InstallSnapshot(Box<InstallSnapshot<M>>),
    /// The response to `InstallSnapshot` (§7, dissertation §5.1).
    Installed(Installed),
}

impl<M: Replicated> Message<M> {
    /// Whether the message carries a proposed term, which must not raise the receiver's term. That
    /// is true of pre-vote requests and granted pre-votes (dissertation §9.6).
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

    /// Estimates the size on the wire, at eight bytes for each number and eight for all flags.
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

/// A disk record. Replaying the records in order recovers the persistent state of figure 2.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record<M: Replicated = KeyValue> {
    /// Sets currentTerm. A new term clears votedFor.
    Term(u64),
    /// Sets votedFor in the current term.
    Vote(NodeId),
    /// Appends an entry to the log.
    Entry(Shared<Entry<M>>),
    /// Removes the entries from this index on.
    Truncate(u64),
    /// Replaces all earlier records (§7).
    Snapshot(Box<Compacted<M>>),
}

/// A compacted log: a snapshot and the entries after it (§7).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Compacted<M: Replicated = KeyValue> {
    /// The snapshot that replaces the start of the log.
    pub snapshot: Rc<Snapshot<M>>,
    /// The entries after the snapshot.
    pub behind: Entries<M>,
}

// Most records are entries, and a larger variant would make every one of them larger.
const _: () = assert!(size_of::<Record>() <= 16);
