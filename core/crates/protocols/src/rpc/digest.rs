//! What messages and records add to a run's digest. This is no part of the protocol. Scenarios and
//! links store digests, so the numbers that are hashed here must not change unless the protocol's
//! `version` rises.

use super::message::{Kind, Message, Method, Payload, Total};
use crate::kit::RequestId;
use core::hash::{Hash, Hasher};

/// Bytes are hashed as one little-endian number. The two fields of an addition take at most eight.
impl Hash for Payload {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(match self {
            Payload::Plain(amount) => *amount,
            Payload::Encoded(bytes) => {
                bytes.0.iter().rev().fold(0, |number, &byte| number << 8 | u64::from(byte))
            }
        });
    }
}

/// An encoded request is marked by the top bit of its attempt number, and a rejection by that of
/// its request number.
impl Hash for Message {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Message::Request { id, attempt, key, method } => {
                let is_encoded = matches!(method, Method::Add(Payload::Encoded(_)));
                let attempt = attempt | u32::from(is_encoded) << 31;
                (Kind::Request, id, attempt, key, method).hash(state);
            }
            Message::Reply { id, total } => (Kind::Reply, id, total).hash(state),
            Message::Rejected { id } => {
                let id = RequestId { number: id.number | 1 << 63, ..*id };
                (Kind::Reply, id, Total(0)).hash(state);
            }
        }
    }
}
