//! The shortest scenarios for bugs that the catalogue does not show.

use super::stories::{passes, violated};

const SCENARIOS: &[&str] = &[
    include_str!("bugs/ignore-prev-term.hb"),
    include_str!("bugs/count-votes-twice.hb"),
    include_str!("bugs/half-is-enough.hb"),
    include_str!("bugs/commit-beyond-match.hb"),
    include_str!("bugs/leader-rewrites.hb"),
    include_str!("bugs/longest-log-wins.hb"),
    include_str!("bugs/drop-vote.hb"),
];

#[test]
fn each_bug_violates_the_expected_checks_and_its_fix_none() {
    for text in SCENARIOS {
        passes(text);
        assert_eq!(violated(&passes(&without_bug(text))), [""; 0], "{text}");
    }
}

/// The same scenario without its bug and without the violations that it expects.
pub(super) fn without_bug(text: &str) -> alloc::string::String {
    let lines = text.lines().filter(|line| !line.starts_with("expect violated"));
    let lines = lines.map(|line| line.split_once(" with bug ").map_or(line, |(start, _)| start));
    lines.flat_map(|line| [line, "\n"]).collect()
}
