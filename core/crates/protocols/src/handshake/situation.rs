//! How things stand: whom Alice and Bob believe that they are talking to.

use super::{ALICE, BOB, Node, SecureChannel, name};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<SecureChannel>) -> Situation {
    let session = |id| match view.process(id) {
        Some(Node::Party(party)) => party.session.as_ref(),
        _ => None,
    };
    let belief = |id| match session(id) {
        Some(it) => {
            format!("{} has a session with someone who claims to be {}", name(id), name(it.peer))
        }
        None => format!("{} has no session", name(id)),
    };
    match (session(ALICE), session(BOB)) {
        (None, None) => Situation::new("neither Alice nor Bob has a session"),
        (Some(a), Some(b)) if (a.peer, b.peer) == (BOB, ALICE) => {
            Situation::new(match (a.key(), b.key()) {
                (None, None) => "Alice and Bob talk without a session key",
                (a, b) if a != b => "Alice and Bob have different session keys",
                (Some(key), _) if view.checker().knowledge.has_key(key) => {
                    "Alice and Bob share a session key, but Mallory knows it"
                }
                _ => "Alice and Bob share a session key that Mallory does not know",
            })
        }
        _ => Situation::new(belief(ALICE)).and(belief(BOB)),
    }
}
