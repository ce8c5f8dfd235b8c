//! The network's message type: a [`Message`] plus the metadata that rollbacks need.

use super::checkpoint::Offer;
use super::message::{Kind, Message};
use crate::kit::*;
use core::fmt::{self, Debug};
use core::hash::{Hash, Hasher};

/// A [`Message`], or a step of a rollback.
#[derive(Clone)]
pub struct Packet(pub(super) Payload);

#[derive(Clone)]
pub(super) enum Payload {
    Bank {
        message: Message,
        /// The last rollback before it was sent. A later rollback undoes the message.
        round: u64,
        /// It is a marker of a snapshot that the branches save to disk.
        is_checkpoint: bool,
    },
    Rollback(Rc<Offer>),
}

impl Packet {
    /// The message in it, unless it belongs to a rollback.
    pub fn message(&self) -> Option<&Message> {
        match &self.0 {
            Payload::Bank { message, .. } => Some(message),
            Payload::Rollback(_) => None,
        }
    }
}

impl From<Message> for Packet {
    fn from(message: Message) -> Packet {
        Packet(Payload::Bank { message, round: 0, is_checkpoint: false })
    }
}

/// Runs without checkpoints have the same digests as with plain messages.
impl Hash for Packet {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match &self.0 {
            Payload::Bank { message, round: 0, is_checkpoint: false } => message.hash(state),
            Payload::Bank { message, round, is_checkpoint } => {
                (message, round, is_checkpoint).hash(state);
            }
            Payload::Rollback(offer) => (u8::MAX, offer).hash(state),
        }
    }
}

impl Debug for Packet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Payload::Bank { message, .. } => message.fmt(f),
            Payload::Rollback(offer) => offer.fmt(f),
        }
    }
}

impl Wire for Packet {
    fn kind(&self) -> u8 {
        self.message().map_or(Kind::Rollback.index(), Wire::kind)
    }

    fn epoch(&self) -> u64 {
        self.message().map_or(0, Wire::epoch)
    }

    fn number(&self) -> u64 {
        self.message().map_or(0, Wire::number)
    }
}
