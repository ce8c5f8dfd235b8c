//! The lock service's messages and disk records.

use super::declare::Kind;
use crate::common::files;
use crate::fencing::Token;
use crate::machine::Text;
use crate::process::{NodeId, Wire};
use crate::raft;

/// Identifies one attempt at an operation. A retransmitted request keeps its turn, and starting
/// over gets a new one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Turn {
    /// The number of the client's operation.
    pub operation: u64,
    /// The attempt at that operation, from 1.
    pub attempt: u64,
}

/// What a client asks of the lock service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Ask {
    /// Requests a lock. A waiting client repeats this, so that its lease can be counted from a
    /// recent request.
    Acquire {
        /// The lock's name.
        lock: Text,
        /// The client's attempt.
        turn: Turn,
        /// The number of this request within the turn, from 1.
        round: u64,
    },
    /// Requests an extension of a lease.
    Renew {
        /// The lock's name.
        lock: Text,
        /// The client's attempt.
        turn: Turn,
        /// The fencing token of the lease.
        token: Token,
        /// The number of this renewal request, which lets the client match the reply to it.
        round: u64,
    },
    /// Releases a lock.
    Release {
        /// The lock's name.
        lock: Text,
        /// The client's attempt.
        turn: Turn,
        /// The fencing token of the grant being released.
        token: Token,
    },
    /// Registers a name if it is free (compare-and-set).
    Claim {
        /// The name.
        name: Text,
        /// The would-be owner.
        who: Text,
        /// The client's attempt.
        turn: Turn,
    },
    /// Asks whether a name is taken.
    Look {
        /// The name.
        name: Text,
        /// The would-be owner.
        who: Text,
        /// The client's attempt.
        turn: Turn,
    },
    /// Registers a name unconditionally.
    Put {
        /// The name.
        name: Text,
        /// The would-be owner.
        who: Text,
        /// The client's attempt.
        turn: Turn,
    },
}

/// What the lock service answers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Told {
    /// The client now holds the lock.
    Granted {
        /// The lock's name.
        lock: Text,
        /// The client's attempt.
        turn: Turn,
        /// The grant's fencing token.
        token: Token,
        /// The number of an Acquire that arrived before the lease began. The client counts its
        /// lease from when it sent that request.
        round: u64,
    },
    /// Another client holds the lock, so this one has been queued.
    Wait {
        /// The lock's name.
        lock: Text,
        /// The client's attempt.
        turn: Turn,
    },
    /// The request is refused, because waiting would create a cycle in the wait-for graph.
    Deadlock {
        /// The lock's name.
        lock: Text,
        /// The client's attempt.
        turn: Turn,
    },
    /// The lease has been extended.
    Renewed {
        /// The lock's name.
        lock: Text,
        /// The client's attempt.
        turn: Turn,
        /// The number of the renewal request that this answers.
        round: u64,
    },
    /// The client no longer holds the lock.
    Gone {
        /// The lock's name.
        lock: Text,
        /// The client's attempt.
        turn: Turn,
    },
    /// The lock has been released.
    Released {
        /// The lock's name.
        lock: Text,
        /// The client's attempt.
        turn: Turn,
    },
    /// This server is not the leader. Names the leader, if it is known.
    Elsewhere(Turn, Option<NodeId>),
    /// Whether the client now owns the name.
    Claimed(Turn, bool),
    /// Whether another client owns the name.
    Looked(Turn, bool),
}

/// A message between lock servers, storage and clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A Raft message between lock servers.
    Raft(raft::Message),
    /// A client's request to the lock service.
    Ask(Ask),
    /// The lock service's reply.
    Told(Told),
    /// A client's request to storage.
    ToStore(files::Ask),
    /// Storage's reply.
    Stored(files::Told),
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        match self {
            Message::Raft(message) => return message.kind(),
            Message::Ask(Ask::Acquire { .. }) => Kind::Acquire,
            Message::Ask(Ask::Renew { .. }) => Kind::Renew,
            Message::Ask(Ask::Release { .. }) => Kind::Release,
            Message::Ask(Ask::Claim { .. } | Ask::Look { .. } | Ask::Put { .. }) => Kind::Claim,
            Message::Told(Told::Granted { .. }) => Kind::Grant,
            Message::Told(Told::Wait { .. }) => Kind::Wait,
            Message::Told(Told::Deadlock { .. }) => Kind::Deadlock,
            Message::Told(Told::Renewed { .. }) => Kind::Renewed,
            Message::Told(Told::Gone { .. }) => Kind::Gone,
            Message::Told(Told::Released { .. }) => Kind::Released,
            Message::Told(Told::Elsewhere(..)) => Kind::Elsewhere,
            Message::Told(Told::Claimed(..) | Told::Looked(..)) => Kind::Claimed,
            Message::ToStore(files::Ask::Fetch { .. }) => Kind::Fetch,
            Message::ToStore(files::Ask::Write { .. }) => Kind::Write,
            Message::ToStore(files::Ask::Read { .. }) => Kind::Read,
            Message::Stored(files::Told::Fetched { .. }) => Kind::Fetched,
            Message::Stored(files::Told::Written { .. }) => Kind::Written,
            Message::Stored(files::Told::Refused { .. }) => Kind::Rejected,
            Message::Stored(files::Told::Conflict { .. }) => Kind::Conflict,
            Message::Stored(files::Told::Content { .. }) => Kind::Content,
        }
        .index_after_raft()
    }

    fn epoch(&self) -> u64 {
        if let Message::Raft(message) = self { message.epoch() } else { 0 }
    }

    /// The fencing token that the message carries, or 0 if it has none. A Raft message reports its
    /// own number.
    fn number(&self) -> u64 {
        match self {
            Message::Raft(message) => message.number(),
            Message::Ask(Ask::Renew { token, .. } | Ask::Release { token, .. })
            | Message::Told(Told::Granted { token, .. })
            | Message::Stored(files::Told::Refused { token, .. }) => token.0,
            Message::ToStore(files::Ask::Fetch { files, .. }) => {
                files.first().map_or_default(|(_, token)| token.0)
            }
            Message::ToStore(files::Ask::Write { writes, .. }) => {
                writes.first().map_or_default(|write| write.token.0)
            }
            _ => 0,
        }
    }

    fn bytes(&self) -> u32 {
        match self {
            Message::Raft(message) => message.bytes(),
            _ => 128,
        }
    }
}

/// A disk record of a lock server or of storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// A lock server's Raft record.
    Raft(raft::Record),
    /// A storage record.
    File(files::Record),
}

/// A lock's replicated state, stored in the key-value machine under the lock's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Holding {
    /// The last token issued. Invariant: every grant increases it. It is kept while the lock is
    /// free, so that the next token can be higher.
    pub token: Token,
    /// The client that holds the lock and the attempt that acquired it, or `None` if it is free.
    pub owner: Option<(NodeId, Turn)>,
}

impl Holding {
    /// Parses "34 @4 1.1" (token, node, turn) or "34 free". An empty value is a lock that has never
    /// been granted.
    pub fn parse(value: &str, first_token: u64) -> Holding {
        let mut words = value.split([' ', '.']);
        let mut next = || words.next();
        let before = Token(first_token.saturating_sub(1));
        let token = next().and_then(|word| word.parse().ok()).map_or(before, Token);
        let client = next().and_then(|word| word.strip_prefix('@')).and_then(|w| w.parse().ok());
        let mut number = || next().and_then(|word| word.parse().ok()).unwrap_or(0);
        let turn = Turn { operation: number(), attempt: number() };
        Holding { token, owner: client.map(|client| (NodeId(client), turn)) }
    }

    /// The stored form, which `parse` reads.
    pub fn text(&self) -> Text {
        match self.owner {
            None => alloc::format!("{} free", self.token),
            Some((client, turn)) => {
                alloc::format!("{} @{} {}.{}", self.token, client.0, turn.operation, turn.attempt)
            }
        }
        .into()
    }

    /// A label for a cell of the log table, such as "34 c2". It numbers the clients by position.
    pub fn short(&self, before_clients: u16) -> alloc::string::String {
        match self.owner {
            None if self.token == Token::NONE => alloc::string::String::new(),
            None => alloc::format!("{} free", self.token),
            Some((client, _)) => {
                let number = client.0.saturating_sub(before_clients) + 1;
                alloc::format!("{} c{number}", self.token)
            }
        }
    }
}
