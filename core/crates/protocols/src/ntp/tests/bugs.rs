//! Random runs find each bug, through the check that the bug should violate.

use super::{play, violated};
use alloc::string::ToString;
use happens_before::explore::random_text_of;

/// Each bug, and the check that catches it.
const CAUGHT_BY: &[(&str, &str)] = &[
    ("duration-by-wall-clock", "Durations"),
    ("step-back", "Monotone wall clock"),
    ("no-filter", "Agreement"),
    ("ignore-processing", "Offset bound"),
    ("any-origin", "Offset bound"),
    ("trust-one", "Agreement"),
    ("exchange-across-step", "Offset bound"),
    ("no-root-distance", "Root distance"),
];

#[test]
fn random_runs_find_each_bug() {
    assert_eq!(CAUGHT_BY.len(), crate::ntp::Rule::TABLE.len());
    for (bug, check) in CAUGHT_BY {
        let found = (0..200).find(|&seed| {
            let text = random_text_of("ntp", seed, &[bug.to_string()]);
            // A host that may step its clock can go back without the bug, so require slewing.
            let slew = *bug != "step-back" || text.contains("set correction slew");
            slew && violated(&play(&text)).contains(check)
        });
        assert!(found.is_some(), "{bug}");
    }
}
