//! The messages between clients and replicas, and the records that they write to disk.

use crate::kit::*;

/// A tag orders writes, first by number and then by writer (Lynch and Shvartsman 1997).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tag {
    /// Higher than any number that the writer has seen. It is 0 before the first write.
    pub number: u64,
    /// The writer's node number, counted from 1. It breaks ties.
    pub writer: u16,
}

impl Tag {
    /// The initial tag, which is lower than that of any write.
    pub const NONE: Tag = Tag { number: 0, writer: 0 };

    /// Formats the tag as "number.writer", such as "3.2".
    pub fn short(self) -> String {
        alloc::format!("{}.{}", self.number, self.writer)
    }
}

/// A register's value, which is `None` before the first write.
pub type Content = Option<Text>;

/// The two phases of every operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Reads the tags and values of a majority.
    Query,
    /// Stores a tag and value on a majority.
    Update,
}

/// Identifies one phase of one operation, so that a reply can be matched to its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Round {
    /// The operation's number at its client.
    pub request: u64,
    /// The phase of that operation.
    pub phase: Phase,
}

messages! {
    /// A message between a client and a replica.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub enum Message {
        /// Phase 1: asks for a register's tag and value.
        Query(Round, Text) = message("query", Symbol::Ask, "Query"),
        Value(Round, Tag, Content) = message("value", Symbol::Grant, "Value"),
        /// Phase 2: asks the replica to store this value unless it has a newer one.
        Update(Round, Text, Tag, Content) = message("update", Symbol::Carry, "Update"),
        /// The replica has this tag or a higher one on disk.
        Ack(Round, Text, Tag) = message("ack", Symbol::Stored, "Ack"),
    }
}

/// A record on a node's disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// A replica stored this tag and value in a register.
    Stored(Text, Tag, Content),
    /// A writer used this tag number.
    Used(u64),
}

impl Wire for Message {
    fn kind(&self) -> u8 {
        Kind::of(self).index()
    }

    fn epoch(&self) -> u64 {
        match self {
            Message::Query(..) => 0,
            Message::Value(_, tag, _) | Message::Update(_, _, tag, _) | Message::Ack(_, _, tag) => {
                tag.number
            }
        }
    }

    fn number(&self) -> u64 {
        match self {
            Message::Query(round, _)
            | Message::Value(round, ..)
            | Message::Update(round, ..)
            | Message::Ack(round, ..) => round.request,
        }
    }

    fn bytes(&self) -> u32 {
        const HEADER: usize = 64;
        let of = |content: &Content| content.as_ref().map_or_default(|text| text.len());
        let body = match self {
            Message::Query(_, key) => 16 + key.len(),
            Message::Value(_, _, content) => 32 + of(content),
            Message::Update(_, key, _, content) => 32 + key.len() + of(content),
            Message::Ack(_, key, _) => 32 + key.len(),
        };
        (HEADER + body) as u32
    }
}
