//! Each scenario in `bugs/` violates the checks that it names, and passes without its bug.

use super::{play, violated};
use crate::abd::Rule;
use crate::testing::play_unjudged;
use alloc::format;

#[test]
fn each_bug_violates_the_expected_checks() {
    for name in Rule::TABLE.iter().map(|bug| bug.name) {
        let path = format!("{}/src/abd/tests/bugs/{name}.hb", env!("CARGO_MANIFEST_DIR"));
        let text = std::fs::read_to_string(&path).expect(&path);
        let run = play(&text);
        assert_eq!(run.without_effect(), [], "{name}: lines without effect");
        for verdict in run.verdicts() {
            assert!(!verdict.fails, "{name}: {} {}", verdict.plain, verdict.detail);
        }
        let fixed = play_unjudged(&text.replace(&format!(" with bug {name}"), ""));
        assert_eq!(violated(&fixed), [""; 0], "without {name}");
    }
}
