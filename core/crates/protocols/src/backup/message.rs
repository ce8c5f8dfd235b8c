//! The messages of a primary-backup group, and the records that its servers write to disk.

pub use crate::common::parts::epoch_log::Entry;
use crate::kit::*;
use crate::machine::{Answer, Command};

/// Replicates log entries to a backup. Without entries, it is a heartbeat.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Append {
    /// The primary's epoch.
    pub epoch: u64,
    /// Index of the entry before the new ones.
    pub prev_index: u64,
    /// The epoch of the entry at `prev_index`.
    pub prev_epoch: u64,
    /// New entries.
    pub entries: Rc<[Entry]>,
    /// The primary's commit index: all entries up to it are acknowledged.
    pub commit: u64,
    /// Whether the backup may take over: it has every acknowledged entry, and the primary has not
    /// excluded it.
    pub in_sync: bool,
}

/// A backup's reply to an `Append`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Appended {
    /// The backup's epoch.
    pub epoch: u64,
    /// Whether the backup accepted the entries.
    pub outcome: Outcome,
    /// Whether this is the reply to a heartbeat.
    pub heartbeat: bool,
}

/// The result of an `Append`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The backup's log equals the primary's up to this index, on disk.
    Stored(u64),
    /// The backup's log has no matching entry at `prev_index`.
    Refused {
        /// The `prev_index` that did not match.
        prev_index: u64,
        /// The index from which the primary should resend.
        try_index: u64,
    },
    /// The backup has seen a higher epoch than the sender's.
    Fenced,
}

/// A server's reply to a poll during a failover.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Status {
    /// The server's epoch.
    pub epoch: u64,
    /// Epoch of its last entry.
    pub last_epoch: u64,
    /// Index of its last entry.
    pub last_index: u64,
    /// Whether it is in sync, and so may take over.
    pub in_sync: bool,
    /// Whether it is the primary.
    pub primary: bool,
}

/// A message between servers, or between a client and a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Log entries or a heartbeat from the primary.
    Append(Append),
    /// A backup's reply to an `Append`.
    Appended(Appended),
    /// A server whose primary has timed out asks for the receiver's status. It sends its own epoch.
    Poll(u64),
    /// The reply to a `Poll`.
    Status(Status),
    /// Tells the server with the most recent log to take over from the primary of this epoch.
    Appoint(u64),
    /// A client's request.
    Request(RequestId, Command),
    /// A server's reply to a client.
    Reply(RequestId, ClientReply<Answer>),
}

message_kinds! {
    pub enum Kind {
        Append = message("append", Symbol::Carry, "Append"),
        Stored = message("stored", Symbol::Stored, "Ack"),
        Refused = message("refused", Symbol::Refuse, "refused"),
        Fenced = message("fenced", Symbol::Refuse, "Fenced"),
        Heartbeat = message("heartbeat", Symbol::Pulse, "heartbeat"),
        Beat = message("beat", Symbol::Pulse, "heartbeat"),
        Poll = message("poll", Symbol::Ask, "Poll"),
        Status = message("status", Symbol::Grant, "log status"),
        Appoint = message("appoint", Symbol::Grant, "Take over"),
        Request = message("request", Symbol::Request, "request"),
        Reply = message("reply", Symbol::Reply, "reply"),
        Redirect = message("redirect", Symbol::Refuse, "redirect"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        let kind = match self {
            Message::Append(append) if append.entries.is_empty() => Kind::Heartbeat,
            Message::Append(_) => Kind::Append,
            Message::Appended(Appended { outcome: Outcome::Refused { .. }, .. }) => Kind::Refused,
            Message::Appended(Appended { outcome: Outcome::Fenced, .. }) => Kind::Fenced,
            Message::Appended(appended) if appended.heartbeat => Kind::Beat,
            Message::Appended(_) => Kind::Stored,
            Message::Poll(_) => Kind::Poll,
            Message::Status(_) => Kind::Status,
            Message::Appoint(_) => Kind::Appoint,
            Message::Request(..) => Kind::Request,
            Message::Reply(_, ClientReply::Result(_)) => Kind::Reply,
            Message::Reply(_, ClientReply::Elsewhere(_)) => Kind::Redirect,
        };
        kind.index()
    }

    fn epoch(&self) -> u64 {
        match self {
            Message::Append(append) => append.epoch,
            Message::Appended(appended) => appended.epoch,
            Message::Poll(epoch) | Message::Appoint(epoch) => *epoch,
            Message::Status(status) => status.epoch,
            Message::Request(..) | Message::Reply(..) => 0,
        }
    }

    fn number(&self) -> u64 {
        match self {
            Message::Append(append) if !append.entries.is_empty() => {
                append.prev_index + append.entries.len() as u64
            }
            Message::Appended(Appended { outcome: Outcome::Stored(index), .. }) => *index,
            Message::Status(status) => status.last_index,
            Message::Request(id, _) | Message::Reply(id, _) => id.number,
            _ => 0,
        }
    }

    /// Counts eight bytes for each number, and eight for all flags together.
    fn bytes(&self) -> u32 {
        const HEADER: usize = 64;
        let body = match self {
            Message::Append(append) => 40 + append.entries.iter().map(Entry::bytes).sum::<usize>(),
            Message::Request(_, command) => command.bytes(),
            Message::Reply(_, ClientReply::Result(answer)) => 32 + answer.bytes(),
            Message::Reply(_, ClientReply::Elsewhere(_)) | Message::Status(_) => 32,
            Message::Appended(Appended { outcome: Outcome::Refused { .. }, .. }) => 32,
            Message::Appended(_) => 24,
            Message::Poll(_) | Message::Appoint(_) => 8,
        };
        (HEADER + body) as u32
    }
}

/// A record on a server's disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// The highest epoch that the server has seen.
    Epoch(u64),
    /// An entry appended to the log.
    Entry(Entry),
    /// Removes the entry at this index and all later ones.
    Truncate(u64),
}
