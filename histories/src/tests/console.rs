//! Jepsen's text formats as they are really saved: history.txt, jepsen.log and console output.

use super::{judged, refused, verdict};

/// A jepsen.log with these messages, all within one second.
pub fn log(messages: &[&str]) -> String {
    let line = |it: &&str| format!("2031-02-03 09:00:00,007{{GMT}}\tINFO\t[worker 0] {it}\n");
    messages.iter().map(line).collect()
}

const STALE: [&str; 4] = [
    "jepsen.util: 0\t:invoke\t:write\t1",
    "jepsen.util: 0\t:ok\t:write\t1",
    "jepsen.print: 1\t:invoke\t:read\tnil",
    "jepsen.print: 1\t:ok\t:read\t7",
];

#[test]
fn lines_may_end_in_lf_or_crlf() {
    for ending in ["\n", "\r\n"] {
        let report = judged(&log(&STALE).replace('\n', ending)).unwrap();
        assert_eq!(report.first_unexplained, Some(4), "{ending:?}");
    }
}

#[test]
fn colour_codes_and_shell_output_are_skipped() {
    let coloured = log(&STALE).replace("INFO", "\x1b[34mINFO\x1b[0;39m");
    let analysis = log(&["jepsen.core: Run complete, writing"]) + "0\t:invoke\t:write\t1\n";
    let text =
        format!("(venv) $ lein run test\nWARNING: abs already refers to x\n{coloured}{analysis}");
    let report = judged(&text).unwrap();
    assert_eq!((report.first_unexplained, report.operations), (Some(6), 2));
    refused(&(text + &log(&STALE)), 9, "a second test run");
}

#[test]
fn an_error_may_have_several_lines() {
    let rows = |error: &str| format!("0\t:invoke\t:write\t1\n0\t:info\t:write\t1\t{error}\n");
    let read = "1\t:invoke\t:read\tnil\n1\t:ok\t:read\t1\n";
    for error in
        ["indeterminate: ERROR x\n\n{:type :ok :f :read}\n  Hint: 3 ok rows", "[:crash at\nb]"]
    {
        assert_eq!(judged(&(rows(error) + read)).unwrap().operations, 2);
        assert_eq!(
            judged(&(log(&["jepsen.core: Hi"]) + &rows(error) + read)).unwrap().operations,
            2
        );
    }
    refused(&(rows(":timeout\nwhat is this") + read), 3, "unknown operation type is");
    refused(&rows("lost\n1\t:invok\t:read\tnil"), 3, "unknown operation type :invok");
}

#[test]
fn a_cas_that_fails_with_an_error_implies_no_comparison() {
    let etcd = |error: &str| {
        let rows = [":invoke :write 2", ":ok :write 2", ":invoke :cas [2 3]"];
        let rows = rows.map(String::from).into_iter().chain([format!(":fail :cas [2 3]{error}")]);
        rows.map(|row| format!("INFO  jepsen.util - 0 {row}\n")).collect::<String>()
    };
    assert_eq!(verdict(&etcd("\t[:unavailable \"not a leader\"]")), "unknown");
    let report = judged(&etcd("")).unwrap();
    assert_eq!(report.verdict, "violated");
    assert!(report.explanation[0].starts_with("Knossos"));
    assert_eq!(verdict(&etcd("").replace("util -", "util:")), "unknown");
}

#[test]
fn a_damaged_log_is_refused() {
    refused(&log(&["jepsen.core: Running test"]), 1, "no line of this log is an operation");
    refused(&log(&[STALE[2], "jepsen.util: 1\t:ok\t:read"]), 2, "has no value");
    refused(&log(&[STALE[2], "jepsen.util: 1\t:o"]), 2, "unknown operation type :o");
    refused("0 :invoke :cas 1 2", 1, "after the value");
    let later = log(&STALE[..2]).replace("09:00:00", "09:00:05");
    refused(&(later + &log(&STALE[2..]).replace("\t7", "\t1")), 3, "time runs backwards");
}

#[test]
fn what_a_client_printed_is_skipped() {
    let (write, read) = (log(&STALE[..2]), log(&STALE[2..]));
    for printed in [
        "connected to n2\n",
        "{\"retries\":3}\n",
        "[1 :a]\n",
        "no line break, and a few words more: ",
    ] {
        let report = judged(&format!("{printed}{write}{printed}{read}{printed}")).unwrap();
        assert_eq!((report.verdict, report.operations), ("violated", 2), "{printed}");
    }
    let report = judged(&format!("{write}connected\n{read}")).unwrap();
    assert!(report.assumed.iter().any(|it| it.ends_with("(1 in all, the first is line 3)")));
}

#[test]
fn a_progress_bar_hides_no_operation() {
    let text = log(&STALE[..3]) + "Reading 5%\rReading 100%\r" + &log(&STALE[3..]);
    let report = judged(&crate::decode(text.into_bytes()).unwrap()).unwrap();
    assert_eq!(report.first_unexplained, Some(6), "each carriage return ends a line");
}

#[test]
fn the_log_says_which_consistency_was_tested() {
    let text = log(&[
        "jepsen.core: Command line:\nlein run test --consistency-models read-committed",
        "jepsen.util: 0\t:invoke\t:txn\t[[:w 1 1]]",
        "jepsen.util: 0\t:ok\t:txn\t[[:w 1 1]]",
        "jepsen.util: 1\t:invoke\t:txn\t[[:r 1 nil]]",
        "jepsen.util: 1\t:ok\t:txn\t[[:r 1 nil]]",
    ]);
    let report = judged(&text).unwrap();
    assert_eq!((report.verdict, report.consistency.as_str()), ("ok", "read-committed"));
    assert_eq!(verdict(&text.replace("--consistency-models", "")), "violated");
    let twice = text.replace("read-committed", "read-committed --consistency-models PL-SS");
    assert_eq!(verdict(&twice), "violated");
}

#[test]
fn a_line_that_may_be_an_operation_is_not_skipped() {
    let failed = "2\t:invoke\t:write\t2\n2\t:info\t:write\t2\tan error\n";
    for before in [log(&STALE[..3]), log(&[STALE[0], "jepsen.core: Hi"]), failed.into()] {
        let line = before.lines().count() + 1;
        for record in [
            "{:type :ok, :f :read, :value 7, :process 1}",
            r#"{"process":1,"type":"ok","f":"read","value":7}"#,
            "[1 :ok :read 7]",
            "worker says 1 :ok :read 7",
        ] {
            refused(&format!("{before}{record}\n"), line, "seems to hold an operation");
            // The client has printed the result that Jepsen then logs.
            let echoed = format!("{}{record}\n{}", log(&STALE[..3]), log(&STALE[3..]));
            assert_eq!(verdict(&echoed), "violated");
        }
    }
}

#[test]
fn operations_in_utf8_do_not_vanish_in_a_utf16_log() {
    let start = format!("\u{feff}{}再接続しています、上へ 三……\n", log(&STALE[..2]));
    for bytes in [u16::to_le_bytes, u16::to_be_bytes] {
        let start = Vec::from_iter(start.encode_utf16().flat_map(bytes));
        assert!(judged(&crate::decode(start.clone()).unwrap()).is_ok());
        let mut mixed = [start, log(&STALE[2..]).into_bytes()].concat();
        mixed.resize(mixed.len().next_multiple_of(2), b'\n');
        refused(&crate::decode(mixed).unwrap(), 4, "added to a file in UTF-16");
    }
}
