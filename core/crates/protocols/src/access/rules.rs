//! The safety rules that a scenario can switch off.

use crate::kit::{bug, rules};

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        CheckSignature = bug(
            "no-signature-check",
            "Verify the signature",
            "A service believes a token's claims without verifying its signature, so a user can \
             edit them.",
            "",
        ),
        CheckAudience = bug(
            "no-audience",
            "Check the audience",
            "A service accepts a token that was issued for another service.",
            "RFC 7519 §4.1.3",
        ),
        FailClosed = bug(
            "fail-open",
            "Fail closed",
            "A service that cannot find out whether a token is revoked accepts it.",
            "",
        ),
        DurableRevocations = bug(
            "revocations-in-memory",
            "Keep revocations on disk",
            "The authorization server restarts with an empty revocation list, so revoked tokens \
             work again.",
            "",
        ),
        CheckOnRefresh = bug(
            "refresh-without-check",
            "Check the account on refresh",
            "The authorization server renews a token without checking that the account is still \
             active.",
            "",
        ),
        CodeOnce = bug(
            "code-reusable",
            "Accept each code once",
            "The authorization server accepts a one-time code again for as long as it is current.",
            "RFC 6238 §5.2",
        ),
        RetryAudit = bug(
            "audit-without-retry",
            "Retry until it is logged",
            "A service sends each decision to the audit log only once, so a lost message leaves a \
             gap.",
            "",
        ),
    }
}
