//! Convergence holds only while the replicas of every key agree, and no round goes unchecked.

use super::play;
use alloc::format;
use alloc::string::String;

fn detail(lines: &str) -> String {
    let run = play(&format!(
        "protocol dynamo\nlatency 5ms\nclient c1 at n1\nat 0ms partition n1 | n2 n3\n{lines}\nend 3s"
    ));
    run.verdicts().into_iter().find(|it| it.formal == "Convergence").expect("listed").detail
}

#[test]
fn a_write_that_was_never_acknowledged_counts() {
    assert_eq!(
        detail("at 100ms c1 put x 1"),
        "too early to tell: the replicas of x still differ: n1 has 1, n2 has nothing, n3 has nothing"
    );
    assert_eq!(detail("at 100ms c1 put x 1\nat 1s heal"), "1 key");
}

#[test]
fn loaded_keys_and_wiped_disks_count() {
    assert!(detail("at 100ms tell n1 load 2").starts_with("too early"));
    assert_eq!(detail("at 100ms tell n1 load 2\nat 1s heal"), "2 keys");
    assert!(detail("at 100ms tell all load 2\nat 1s wipe n3").ends_with("n3 has nothing"));
}

#[test]
fn it_is_not_judged_without_anti_entropy_or_without_a_second_replica() {
    for setting in ["anti-entropy off", "n 1"] {
        assert!(detail(&format!("set {setting}\nat 100ms c1 put x 1")).starts_with("not judged"));
    }
}

#[test]
fn overlapping_rounds_are_all_checked_or_the_verdict_is_unknown() {
    let detail = |compare_ms: u64| {
        let run = play(&format!(
            "protocol dynamo\nlatency 200ms\nset anti-entropy merkle\nset compare {compare_ms}ms\n\
             at 0ms tell all load 2\nend 400ms"
        ));
        let verdict = run.verdicts().into_iter().find(|it| it.formal == "Hash soundness");
        verdict.expect("listed").detail
    };
    assert!(detail(5).ends_with("skipped subtrees"), "{}", detail(5));
    assert_eq!(detail(1), "unknown: more than 256 rounds of anti-entropy were unfinished");
}
