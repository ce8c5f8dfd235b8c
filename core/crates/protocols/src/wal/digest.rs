//! What a message adds to a run's digest. This is no part of the store. Scenarios and links store
//! digests, so what is hashed here must not change unless the protocol's `version` rises.

use super::{Kind, Message};
use crate::machine::Answer;
use core::hash::{Hash, Hasher};

impl Hash for Message {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Message::Request(id, command) => (Kind::Request, id, command).hash(state),
            Message::Reply(id, answer) => (Kind::Reply, id, answer).hash(state),
            Message::NoSpace(id) => {
                (Kind::Reply, id, Answer::Value(Some("no space".into()))).hash(state);
            }
        }
    }
}
