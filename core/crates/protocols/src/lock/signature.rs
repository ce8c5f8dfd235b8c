//! Signed fencing tokens. Cryptography is symbolic: a token that the service has granted comes with
//! its signature, and a token that a client has invented cannot.
//!
//! The messages are released types and have no field for a signature. So it is the lack of one that
//! travels, in the top bit of a request's attempt number, and storage's reply repeats it.

use super::rules::Rule;
use crate::common::files::{Ask, Told};
use crate::kit::{Bug, bug};

/// A lying client adds this to its token.
pub(super) const INVENTED_LEAD: u64 = 100;
/// No real attempt has this bit: attempts count from 1 to `client-tries`, which is at most 1,000.
const UNSIGNED: u64 = 1 << 63;

/// The rule that storage verifies signatures. The released enum [`Rule`] cannot gain a variant.
pub(super) const VERIFY_SIGNATURES: u32 = 1 << Rule::TABLE.len();

/// The bugs of [`Rule`], followed by the one that switches [`VERIFY_SIGNATURES`] off.
pub(super) const BUGS: &[Bug] = &{
    let unsigned = bug(
        "unsigned-tokens",
        "Sign the tokens",
        "Fencing tokens are plain numbers, so storage accepts one that a client has invented.",
        "",
    );
    let mut all = [Bug { rule: VERIFY_SIGNATURES, ..unsigned }; Rule::TABLE.len() + 1];
    all.split_at_mut(Rule::TABLE.len()).0.copy_from_slice(Rule::TABLE);
    all
};

/// The attempt number for a write whose token has no signature.
pub(super) fn without_signature(attempt: u64) -> u64 {
    attempt | UNSIGNED
}

pub(super) fn is_unsigned(attempt: u64) -> bool {
    attempt & UNSIGNED != 0
}

/// Whether storage has refused a token for its signature, whatever its number.
pub(super) fn refuses_unsigned(told: &Told) -> bool {
    matches!(told, Told::Refused { attempt, .. } if is_unsigned(*attempt))
}

/// The request as storage sees it if it does not look for signatures.
pub(super) fn unverified(ask: &Ask) -> Ask {
    let mut ask = ask.clone();
    if let Ask::Write { attempt, .. } = &mut ask {
        *attempt = attempt_of(*attempt);
    }
    ask
}

/// The client's own number for the attempt.
pub(super) fn attempt_of(attempt: u64) -> u64 {
    attempt & !UNSIGNED
}
