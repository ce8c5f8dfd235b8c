//! Common mistakes get a diagnosis that names the cure.

use super::fake::{run, sandbox};
use super::{scenario, violations};
use crate::advice::for_line;

#[test]
fn a_wrong_node_is_told_the_cure() {
    sandbox();
    let split = "at 500ms partition n0 | n1 n2";
    for (workload, nodes, lines, program, cure) in [
        ("echo", 1, "", "crashes", "ended with error 13 (crash): “KeyError: x”."),
        (
            "echo",
            1,
            "",
            "miscounts",
            "1000 in “in_reply_to” instead of 1. Copy each request's msg_id",
        ),
        ("echo", 1, "", "deaf", "ended with a timeout. Send a reply to each request's “src”."),
        ("echo", 1, "", "deaf unfinished", "n0 printed “{}” without a line feed"),
        ("echo", 1, "", "mute unfinished", "(it printed “{}” without a line feed"),
        ("echo", 1, "", "unswapped", "n0 sent init_ok to n0 (a reply's “dest” must be"),
        ("echo", 1, "", "misdirects", "n0 sent “echo_ok” to c0, which only sets it up"),
        ("txn-rw-register", 1, "", "zeroes", "a missing key must be read as null."),
        ("lin-kv", 1, "at 1us c1 read 7", "zeroes", "must get error 20"),
        ("lin-kv", 3, "", "sequential", "seq-kv returned stale values"),
        ("lin-kv", 3, "", "stale", "lww-kv can return stale values"),
        ("broadcast", 3, split, "-", "send each value again until it is acknowledged."),
        ("g-set", 3, "", "set", "The nodes sent no messages"),
        ("g-counter", 3, "", "counter", "The nodes disagree."),
    ] {
        let found = violations(&mut run(&scenario(workload, nodes, lines, program)));
        assert!(found.iter().any(|it| it.contains(cure)), "{program}: {found:?}");
    }
}

#[test]
fn a_line_that_is_no_message_is_told_the_cure() {
    for (line, cure) in [
        (r#"{"src":"n0"}{"src":"n0"}"#, "newline"),
        ("{", "single line"),
        ("{'src': 'n0'}", "json.dumps"),
        ("[object Object]", "JSON.stringify"),
        (r#""{\"src\":1}""#, "only once"),
        ("\u{feff}{}", "byte order mark"),
        ("starting", "standard error"),
    ] {
        assert!(for_line(line).contains(cure), "{line}");
    }
}
