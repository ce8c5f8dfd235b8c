//! What messages and records add to a run's digest. This is no part of the algorithm. Scenarios and
//! links store digests, so the numbers that are hashed here must not change unless the protocol's
//! `version` rises.

use super::{Message, Record};
use core::hash::{Hash, Hasher};

impl Hash for Message {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Message::Channel { number, body, round, is_checkpoint } => {
                (0u8, number, body).hash(state);
                if *round > 0 || *is_checkpoint {
                    (round, is_checkpoint).hash(state);
                }
            }
            Message::Request(id, request) => (1u8, id, request).hash(state),
            Message::Reply(id, reply) => (2u8, id, reply).hash(state),
            Message::Rollback(offer) => (u8::MAX, offer).hash(state),
        }
    }
}

impl Hash for Record {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Record::Opened => {}
            Record::Checkpoint(checkpoint) => (1u8, checkpoint).hash(state),
            Record::Stopped(round) => (2u8, round).hash(state),
            Record::Restored { round, number } => (3u8, round, number).hash(state),
        }
    }
}
