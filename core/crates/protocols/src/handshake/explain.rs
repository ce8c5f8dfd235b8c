//! The answers to "Why?": the intruder's move that led to a violation, and the rule that applies.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause, rule_only};
use crate::kit::*;

/// An event, what its node did, and the rule that would have made that harmless.
type Suspect = (Event, &'static str, &'static str);

const SWAPPED_SHARE: Suspect = (
    Event::SwapShare,
    "swapped a key share",
    "A share must be signed with a key that a valid certificate binds to the peer.",
);
const RE_ENCRYPTED: Suspect = (
    Event::ReEncrypt,
    "re-encrypted a message",
    "A handshake must tie its values to the names of both sides.",
);
const POSED: Suspect =
    (Event::Pose, "replied in another's name", "A party must verify who has replied.");
const FLOODED: Suspect = (
    Event::Flood,
    "began to try every message",
    "A protocol must be safe against all that the intruder can derive.",
);
const IN_CLEAR: Suspect = (
    Event::Read,
    "read a record",
    "Whoever carries a message can read it, unless it is encrypted.",
);
const ALTERED: Suspect =
    (Event::Alter, "altered a message", "Only a tag or a signature reveals a change.");
const FORGED: Suspect =
    (Event::Forge, "made up a payment", "A record proves its sender only if its key is secret.");
const REPLAYED: Suspect =
    (Event::Replay, "replayed a message", "The receiver must remember the counters it has seen.");
const LEAKED: Suspect = (
    Event::Leak,
    "leaked its private key",
    "That key opens the recorded handshake, whose nonces give the session key.",
);

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let (suspects, otherwise): (&[Suspect], _) = match Invariant::at(violation.check) {
        Some(Invariant::Secrecy) => {
            (&[SWAPPED_SHARE, RE_ENCRYPTED, POSED, ALTERED, FLOODED, IN_CLEAR], RE_ENCRYPTED)
        }
        Some(Invariant::Agreement) => {
            (&[SWAPPED_SHARE, RE_ENCRYPTED, POSED, ALTERED, FLOODED], RE_ENCRYPTED)
        }
        Some(Invariant::Integrity) => (&[ALTERED, FORGED, RE_ENCRYPTED, FLOODED], FORGED),
        Some(Invariant::NoReplay) => (&[REPLAYED, FLOODED], REPLAYED),
        Some(Invariant::ForwardSecrecy) => (&[LEAKED], LEAKED),
        _ => return Cause::default(),
    };
    let prior = PriorEvents::new(violation, trace, names);
    let latest = prior.events.iter().rev().find_map(|event| {
        let (_, did, rule) = suspects.iter().find(|it| Event::of(event) == Some(it.0))?;
        Some(cause(Some(prior.fact(event, did)), rule))
    });
    latest.unwrap_or_else(|| rule_only(otherwise.2))
}
