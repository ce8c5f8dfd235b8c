//! Tests of the explanations that are given for the lock service's violations.

use super::catalogue;
use crate::testing::explanations;

#[test]
fn an_explanation_names_the_cause() {
    for (scenario, cause) in [
        ("two-holders", "a write from c2. c1 was paused at 0.436 s."),
        ("unfenced-read", "The lease of c1 ran out at 0.955 s"),
        ("store-forgets", "Storage restarted at 1.246 s"),
        ("reject-equal", "c1 got the lock with token 33"),
        ("tokens-from-memory", "n2 became leader at 0.975 s"),
        ("wall-clock-lease", "n1's wall clock jumped at 0.600 s. n1 expired c1's lease"),
        ("lease-from-grant", "at 0.355 s, and c1 received it at 0.780 s"),
        ("lease-without-margin", "c1's own clock, which runs slow"),
        ("phantom-deadlock", "still leads from c1 to c2"),
        ("two-registrations", "also accepted a claim from c2"),
    ] {
        let all = explanations(catalogue(scenario));
        assert!(all[0].contains(cause), "{scenario}: {}", all[0]);
        assert!(all.iter().all(|it| !it.is_empty()), "{scenario}: {all:?}");
    }
}
