//! What "Why?" says about Redlock's violations.

use super::text;
use crate::testing::explanations;
use alloc::format;

#[test]
fn an_explanation_names_the_cause() {
    for (scenario, cause) in [
        ("redlock-clock", "n3 found c1's key expired"),
        ("redlock-delete-anyone", "deleted a key at c1's request"),
        ("redlock-late-answers", "c1 asked at 0.050 s and took the lock at 0.960 s"),
        ("redlock-two-suffice", "with OK from n1 and n2."),
    ] {
        let all = explanations(text(scenario));
        assert!(all[0].contains(cause), "{scenario}: {}", all[0]);
        assert!(all.iter().all(|it| !it.is_empty()), "{scenario}: {all:?}");
    }
}

#[test]
fn a_delayed_write_is_traced_to_the_read_that_it_was_based_on() {
    // c1 gives up on its first edit and reads again before the held write arrives.
    let text = "protocol redlock\nlatency 10ms\nset client-tries 1\nset work 500ms\nclient c1\n\
                client c2\nhold c1->s1 write #1\nat 0s c1 edit x a\nat 1s c2 edit x b\n\
                at 2s c1 edit x c\nend 2400ms\n";
    let all = explanations(&format!("{text}at 2300ms deliver c1->s1 write #1\n"));
    assert!(all[0].starts_with("c1 read the file at 0.03"), "{}", all[0]);
}
