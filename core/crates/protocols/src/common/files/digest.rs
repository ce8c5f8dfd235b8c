//! What the store's messages add to a run's digest. This is no part of the protocols. Scenarios and
//! links store digests, so the numbers that are hashed here must not change unless the `version` of
//! both the lock service and Redlock rises.

use super::store::{Ask, Refusal, Signature, Told};
use core::hash::{Hash, Hasher};
use core::mem::discriminant;

/// A missing signature is hashed as the top bit of the attempt number.
fn marked(attempt: u64, is_unsigned: bool) -> u64 {
    attempt | u64::from(is_unsigned) << 63
}

impl Hash for Ask {
    fn hash<H: Hasher>(&self, state: &mut H) {
        discriminant(self).hash(state);
        match self {
            Ask::Fetch { id, attempt, files } => (id, attempt, files).hash(state),
            Ask::Write { id, attempt, writes, signature } => {
                (id, marked(*attempt, *signature == Signature::Missing), writes).hash(state);
            }
            Ask::Read { id, file } => (id, file).hash(state),
        }
    }
}

impl Hash for Told {
    fn hash<H: Hasher>(&self, state: &mut H) {
        discriminant(self).hash(state);
        match self {
            Told::Fetched { id, attempt, files } => (id, attempt, files).hash(state),
            Told::Written { id, files } => (id, files).hash(state),
            Told::Refused { id, attempt, token, seen, reason } => {
                (id, marked(*attempt, *reason == Refusal::Unsigned), token, seen).hash(state);
            }
            Told::Conflict { id, attempt } => (id, attempt).hash(state),
            Told::Content { id, file } => (id, file).hash(state),
        }
    }
}
