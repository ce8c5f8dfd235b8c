//! What the room's nodes send each other and what they write to disk.

use super::declare::Kind;
use crate::common::files;
use crate::fencing::Token;
use crate::machine::Text;
use crate::process::{NodeId, Wire};
use crate::raft;

/// A client's try at a lock: a new request gets a new one, and a retry repeats the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Turn {
    /// Number of the client's operation.
    pub operation: u64,
    /// Which try of that.
    pub attempt: u64,
}

/// What a client asks of the lock service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Ask {
    /// The lock. Who waits asks again and again: a lease counts from a question.
    Acquire {
        /// Which.
        lock: Text,
        /// Whose turn.
        turn: Turn,
        /// Which question of that turn, from 1.
        round: u64,
    },
    /// The lease, for longer.
    Renew {
        /// Which.
        lock: Text,
        /// Whose turn.
        turn: Turn,
        /// The token.
        token: Token,
        /// Tells questions apart: an answer to an earlier one says nothing of a later one.
        round: u64,
    },
    /// The lock is given back.
    Release {
        /// Which.
        lock: Text,
        /// Whose turn.
        turn: Turn,
        /// The token.
        token: Token,
    },
    /// A name for somebody, if nobody has it.
    Claim {
        /// Which.
        name: Text,
        /// For whom.
        who: Text,
        /// Whose turn.
        turn: Turn,
    },
    /// Whether somebody has that name.
    Look {
        /// Which.
        name: Text,
        /// For whom.
        who: Text,
        /// Whose turn.
        turn: Turn,
    },
    /// A name for somebody, whoever has it.
    Put {
        /// Which.
        name: Text,
        /// For whom.
        who: Text,
        /// Whose turn.
        turn: Turn,
    },
}

/// What the lock service answers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Told {
    /// Yours.
    Granted {
        /// Which.
        lock: Text,
        /// Whose turn.
        turn: Turn,
        /// With this token.
        token: Token,
        /// The last question that had come when the lease began.
        round: u64,
    },
    /// Somebody has it: wait.
    Wait {
        /// Which.
        lock: Text,
        /// Whose turn.
        turn: Turn,
    },
    /// Who waits for you is who you wait for.
    Deadlock {
        /// Which.
        lock: Text,
        /// Whose turn.
        turn: Turn,
    },
    /// The lease begins again with that question.
    Renewed {
        /// Which.
        lock: Text,
        /// Whose turn.
        turn: Turn,
        /// Which question.
        round: u64,
    },
    /// It is yours no longer.
    Gone {
        /// Which.
        lock: Text,
        /// Whose turn.
        turn: Turn,
    },
    /// Given back.
    Released {
        /// Which.
        lock: Text,
        /// Whose turn.
        turn: Turn,
    },
    /// Not here; perhaps there.
    Elsewhere(Turn, Option<NodeId>),
    /// Whether the name is yours now.
    Claimed(Turn, bool),
    /// Whether somebody else has it.
    Looked(Turn, bool),
}

/// Everything that travels.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Between the servers of the lock service.
    Raft(raft::Message),
    /// To the lock service.
    Ask(Ask),
    /// From it.
    Told(Told),
    /// To the store.
    ToStore(files::Ask),
    /// From it.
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

    /// The token, where there is one.
    fn number(&self) -> u64 {
        match self {
            Message::Raft(message) => message.number(),
            Message::Ask(Ask::Renew { token, .. } | Ask::Release { token, .. })
            | Message::Told(Told::Granted { token, .. })
            | Message::Stored(files::Told::Refused { token, .. }) => token.0,
            Message::ToStore(files::Ask::Fetch { files, .. }) => {
                files.first().map_or(0, |(_, token)| token.0)
            }
            Message::ToStore(files::Ask::Write { writes, .. }) => {
                writes.first().map_or(0, |write| write.token.0)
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

/// What is on disk: at a server of the lock service Raft's log, at the store its own.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// Of the lock service.
    Raft(raft::Record),
    /// Of the store.
    File(files::Record),
}

/// Who holds a lock: what stands in the replicated key-value machine under the lock's name. The
/// token stays when the lock is free, or the next one could not be higher.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Holding {
    /// The last token given.
    pub token: Token,
    /// Whose, while somebody holds it.
    pub owner: Option<(NodeId, Turn)>,
}

impl Holding {
    /// "34 @4 1.1" (token, node, turn) or "34 free". An empty value is a lock that nobody has had yet.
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

    /// As `parse` reads it.
    pub fn text(&self) -> Text {
        match self.owner {
            None => alloc::format!("{} free", self.token),
            Some((client, turn)) => {
                alloc::format!("{} @{} {}.{}", self.token, client.0, turn.operation, turn.attempt)
            }
        }
        .into()
    }

    /// What a cell of the log says: "34 c2".
    pub fn short(&self, before_clients: u16) -> alloc::string::String {
        match self.owner {
            None if self.token == Token::NONE => alloc::string::String::new(),
            None => alloc::format!("{} free", self.token),
            Some((client, _)) => {
                let place = client.0.saturating_sub(before_clients) + 1;
                alloc::format!("{} c{place}", self.token)
            }
        }
    }
}
