//! Signed fencing tokens. The cryptography is symbolic: a token that the service has granted counts
//! as signed, and one that a client has invented does not.
//!
//! The message types are part of the released API and have no signature field, so the top bit of
//! `attempt` marks a token as unsigned. Only the conversions of [`Attempt`] depend on this.

/// A lying client adds this to its token.
pub(super) const INVENTED_LEAD: u64 = 100;
/// Marks an unsigned token. Real attempt numbers never set it: `client-tries` is at most 1,000.
const UNSIGNED: u64 = 1 << 63;

/// The decoded `attempt` field of a write, which storage echoes in a refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Attempt {
    /// The client's own number for the attempt.
    pub number: u64,
    /// Whether the token comes with the service's signature.
    pub is_signed: bool,
}

impl From<u64> for Attempt {
    fn from(field: u64) -> Attempt {
        Attempt { number: field & !UNSIGNED, is_signed: field & UNSIGNED == 0 }
    }
}

impl From<Attempt> for u64 {
    fn from(attempt: Attempt) -> u64 {
        if attempt.is_signed { attempt.number } else { attempt.number | UNSIGNED }
    }
}
