//! Each scenario in `bugs/` violates the checks that it names, and passes without its bug.

use super::{play, violated};
use crate::dynamo::Rule;
use crate::dynamo::declare::Invariant;
use crate::testing::play_unjudged;
use alloc::format;

#[test]
fn each_bug_violates_the_expected_checks() {
    for name in Rule::TABLE.iter().map(|bug| bug.name) {
        let path = format!("{}/src/dynamo/tests/bugs/{name}.hb", env!("CARGO_MANIFEST_DIR"));
        let text = std::fs::read_to_string(&path).expect(&path);
        let run = play(&text);
        assert_eq!(run.without_effect(), [], "{name}: lines without effect");
        for verdict in run.verdicts() {
            assert!(!verdict.fails, "{name}: {} {}", verdict.plain, verdict.detail);
        }
        let fixed = play_unjudged(&text.replace(&format!(" with bug {name}"), ""));
        // Linearizability is not promised, even without a bug.
        let mut checks = violated(&fixed);
        checks.retain(|check| *check != Invariant::Linearizable.row().formal);
        assert_eq!(checks, [""; 0], "without {name}");
    }
}
