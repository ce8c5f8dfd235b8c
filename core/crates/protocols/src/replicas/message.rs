//! What travels between nodes, and what is stored.

use crate::common::parts::epoch_log::Entry;
use crate::kit::*;
use crate::machine::{Answer, Command};

/// Identifies a log entry. Two logs that have the same position agree up to it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    pub term: u64,
    pub index: u64,
}

/// A set of writes, as the highest position in each term. Only one primary writes in a term, so
/// this is the version vector of Terry et al., §5.
#[derive(Clone, Debug, Default, Hash)]
pub struct Token(pub Vec<Position>);

impl Token {
    pub fn add(&mut self, position: Position) {
        match self.0.iter_mut().find(|known| known.term == position.term) {
            Some(known) => known.index = known.index.max(position.index),
            None => self.0.push(position),
        }
    }

    /// The highest index, or 0 if it is empty.
    pub fn index(&self) -> u64 {
        self.0.iter().map(|position| position.index).max().unwrap_or(0)
    }
}

/// The log entry that a write made, or whose value a read returned.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Version {
    pub position: Position,
    pub writer: RequestId,
}

#[derive(Clone, Debug, Hash)]
pub struct Request {
    pub id: RequestId,
    pub command: Command,
    /// The writes that the server must have before it serves the request.
    pub token: Token,
}

/// The entries that follow `previous` in the primary's log. Without any it is a heartbeat.
#[derive(Clone, Debug, Hash)]
pub struct Append {
    pub term: u64,
    pub previous: Position,
    pub entries: Rc<[Entry]>,
    pub commit: u64,
}

messages! {
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Request(Request) = message("request", Symbol::Request, "request"),
        Reply { id: RequestId, answer: Answer, version: Option<Version> } =
            message("reply", Symbol::Reply, "reply"),
        Redirect { id: RequestId, primary: Option<NodeId> } =
            message("redirect", Symbol::Refuse, "not the primary"),
        Refusal { id: RequestId } = message("refusal", Symbol::Refuse, "rolled back"),
        Append(Append) = message("append", Symbol::Carry, "entries"),
        Heartbeat(Append) = message("heartbeat", Symbol::Pulse, "heartbeat"),
        /// If the logs do not match, `index` is where the primary should try next.
        Appended { term: u64, is_match: bool, index: u64 } =
            message("appended", Symbol::Stored, "acknowledgement"),
        VoteRequest { term: u64, last: Position } =
            message("vote-request", Symbol::Ask, "vote request"),
        Vote { term: u64 } = message("vote", Symbol::Grant, "vote"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn epoch(&self) -> u64 {
        match self {
            Message::Append(append) | Message::Heartbeat(append) => append.term,
            Message::Appended { term, .. }
            | Message::VoteRequest { term, .. }
            | Message::Vote { term } => *term,
            _ => 0,
        }
    }

    fn number(&self) -> u64 {
        match self {
            Message::Request(Request { id, .. })
            | Message::Reply { id, .. }
            | Message::Redirect { id, .. }
            | Message::Refusal { id } => id.number,
            Message::Append(append) => append.previous.index + append.entries.len() as u64,
            _ => 0,
        }
    }

    fn bytes(&self) -> u32 {
        let payload = match self {
            Message::Request(request) => request.command.bytes() + 16 * request.token.0.len(),
            Message::Reply { answer, .. } => answer.bytes(),
            Message::Append(append) => append.entries.iter().map(Entry::bytes).sum(),
            _ => 0,
        };
        64 + payload as u32
    }
}

/// On a server's disk.
#[derive(Clone, Debug, Hash)]
pub enum Record {
    Term {
        term: u64,
        voted_for: Option<NodeId>,
    },
    Entry(Entry),
    /// Discards the entries from this index on.
    Rollback(u64),
}
