//! What nodes send and what they store.

use super::data::{Answer, Change, Item};
use crate::kit::*;

/// A line of code in the service or the relay. All but `Publish` are database statements.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Step {
    /// Commits the row, without an event.
    Save,
    /// Sends the event to the broker.
    Publish,
    /// Opens a transaction that has both the row and the event.
    Insert,
    /// Commits that transaction.
    Commit,
    /// Commits the event, without the row.
    Announce,
    /// Reads the key's version.
    Load,
    /// Records that the event has been sent.
    Mark,
}

/// The result of a statement. The number is the key's version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// It has been executed.
    Done(u32),
    /// The change is already committed, so no later line is needed.
    AlreadyCommitted(u32),
    /// The key does not have the expected version.
    Conflict,
    /// The transaction is no longer open.
    RolledBack,
}

/// An event in the database.
#[derive(Clone, Debug, Hash)]
pub struct Entry {
    /// Drawn from a sequence at insert, so IDs can be committed out of order.
    pub(super) id: u64,
    /// The key's version after this event, as the service that wrote it believed.
    pub(super) version: u32,
    pub(super) change: Change,
}

/// An event as the broker and the consumer see it.
#[derive(Clone, Debug, Hash)]
pub struct Notice {
    /// What the consumer recognises duplicates by. Normally it is the change's number.
    pub(super) id: u32,
    pub(super) change: Change,
}

messages! {
    /// What travels between the nodes.
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        Request(Change) = message("request", Symbol::Request, "request"),
        /// Reads a key once it has at least this version.
        Query { number: u32, key: Text, version: u32 } = message("query", Symbol::Request, "request"),
        Reply { number: u32, answer: Answer, version: u32 } = message("reply", Symbol::Reply, "reply"),
        /// The version is the one that the service has loaded.
        Statement { step: Step, change: Change, version: u32 } =
            message("statement", Symbol::Ask, "statement"),
        Result { step: Step, number: u32, outcome: Outcome } =
            message("result", Symbol::Grant, "result"),
        /// Asks for the next event. The database does not reply while it has none.
        Poll { cursor: u64 } = message("poll", Symbol::Pulse, "poll"),
        /// The event that follows `cursor`. The reader continues from `next`.
        Fetched { cursor: u64, next: u64, change: Change } = message("fetched", Symbol::Carry, "event"),
        Publish(Notice) = message("publish", Symbol::Carry, "event"),
        Confirm { number: u32 } = message("confirm", Symbol::Stored, "ack"),
        Deliver { tag: u64, notice: Notice } = message("delivery", Symbol::Carry, "event"),
        Ack { tag: u64, number: u32 } = message("ack", Symbol::Stored, "ack"),
    }
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    /// The number of the client's operation that this message is about.
    fn number(&self) -> u64 {
        u64::from(match self {
            Message::Request(change)
            | Message::Statement { change, .. }
            | Message::Fetched { change, .. }
            | Message::Publish(Notice { change, .. })
            | Message::Deliver { notice: Notice { change, .. }, .. } => change.number,
            Message::Query { number, .. }
            | Message::Reply { number, .. }
            | Message::Result { number, .. }
            | Message::Confirm { number }
            | Message::Ack { number, .. } => *number,
            Message::Poll { .. } => 0,
        })
    }
}

/// A record on disk. Each is written atomically, like a transaction.
#[derive(Clone, Debug, Hash)]
pub enum Record {
    /// The database commits a row, its event, or both.
    Commit {
        /// The change.
        entry: Entry,
        /// Whether it is applied to the table.
        has_row: bool,
        /// Whether it is added to the outbox or the event log.
        has_event: bool,
    },
    /// The database marks the outbox row of this change as sent.
    Sent(u32),
    /// The relay has handled all events up to this position or ID.
    Cursor(u64),
    /// The relay uses up an event ID, which is this record's position.
    NewId,
    /// The broker stores an event.
    Enqueue(Notice),
    /// The broker deletes its oldest event, which is about this change.
    Dequeue(u32),
    /// The consumer applies an event.
    Apply {
        /// The resulting row.
        item: Item,
        /// Whether an email is sent about it.
        sends_email: bool,
        /// The event's ID, or the projection's new position.
        note: Option<u64>,
    },
    /// The same note in a record of its own, which only bugs write.
    Note(u64),
    /// The projection keeps its present view and position.
    Snapshot,
    /// The projection returns to its snapshot, or else to the start of the log.
    Rewind {
        /// Which of the two.
        to_snapshot: bool,
    },
}
