//! Tests that malformed input never passes, and that differences from other checkers are explained.

use super::{edn, judged, refused, verdict};
use crate::{Options, check, quorum};

#[test]
fn a_value_in_the_wrong_field_is_reported() {
    let write = "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write}\n";
    let read = |fields: &str| {
        format!(
            "{write}{{:process 0 :type :invoke :f :read}}\n{{:process 0 :type :ok :f :read {fields}}}"
        )
    };
    refused(&write.replace(":value", ":val"), 1, "unknown field val");
    refused(&write.replace(":value 1", ""), 1, "no field called value");
    refused(&read(":got 1"), 4, "unknown field got");
    refused(&read(":value nil :result 1"), 4, "unknown field result");
    refused(&read(":value 1 :k 2"), 4, "rename the field to key");
    refused(&read(":value 1 :value 2"), 4, "occurs twice");
    assert_eq!(verdict(&read(":Value 1 :by :me")), "ok");
    assert_eq!(verdict(&read("")), "violated");
}

#[test]
#[ignore = "long"]
fn a_huge_vector_is_refused_before_its_end_is_read() {
    // The vector is never closed, so a reader that reached its end would report that instead.
    let vector = format!("[{}", "1 ".repeat(crate::limits::RECORD_VALUES_MAX + 1));
    refused(&vector, 1, "more than the limit of 4000000 values");
}

#[test]
fn a_reply_must_match_its_call() {
    for (function, asked, answer) in [
        ("write", "1", "2"),
        ("cas", "[1 2]", "[1 3]"),
        ("cas", "[1 2]", "false"),
        ("read", "[1 nil]", "[2 5]"),
        ("read", "[1 nil]", "5"),
        ("enqueue", "1", "2"),
        ("txn", "[[:r 1 nil]]", "[[:append 1 1]]"),
        ("txn", "[[:r 1 nil]]", "[[:r 2 nil]]"),
        ("txn", "[[:w 1 1]]", "[[:w 1 2]]"),
        ("txn", "[[:w 1 1] [:w 2 1]]", "[[:w 1 1]]"),
        ("send", "[[:send \"a\" 1]]", "[[:send \"b\" [0 1]]]"),
    ] {
        refused(&edn(&[(0, function, asked, answer)]), 2, "does not match");
    }
    refused(
        "{:process 0 :type :invoke :f :get :key 1}\n{:process 0 :type :ok :key 2 :value 1}",
        2,
        "does not match",
    );
    for answer in ["nil", "true", "\"OK\"", "{:revision 5}"] {
        assert_eq!(verdict(&edn(&[(0, "write", "1", answer), (0, "read", "nil", "1")])), "ok");
    }
}

#[test]
fn a_history_in_which_nothing_succeeded_is_unknown() {
    for text in [
        edn(&[(0, "write", "1", "info"), (1, "read", "nil", "fail")]),
        edn(&[(0, "txn", "[[:append 1 1]]", "fail")]),
        edn(&[(0, "broadcast", "1", "1"), (1, "read", "nil", "fail")]),
        "{:process :nemesis :type :info :f :kill}".to_string(),
    ] {
        let report = judged(&text).unwrap();
        assert_eq!((report.verdict, report.nothing_to_check), ("unknown", true), "{text}");
        assert!(report.reason.contains("succeeded"), "{}", report.reason);
    }
    for text in ["", " \n", "[]", &edn(&[(0, "read", "nil", "[]"), (1, "read", "nil", "#{}")])] {
        assert_eq!(verdict(text), "unknown", "{text}");
    }
}

#[test]
fn an_option_that_cannot_apply_is_ignored_and_the_report_says_so() {
    let options = Options { init: Some("x".to_string()), every_key: true, ..Options::default() };
    let append = edn(&[(0, "txn", "[[:append 1 1]]", "[[:append 1 1]]")]);
    let report = check(&append, &options).unwrap();
    assert_eq!((report.verdict, report.init.as_str()), ("unknown", "nil"));
    let flags: Vec<_> = report.ignored_options().map(|(flag, _)| flag).collect();
    assert_eq!(flags, ["--init", "--every-key"]);
}

#[test]
fn an_initial_amount_that_is_not_an_integer_is_an_error() {
    let init = Options { init: Some("x".to_string()), ..Options::default() };
    let counter = edn(&[(0, "add", "1", "1"), (0, "read", "nil", "1")]);
    assert!(check(&counter, &init).unwrap_err().reason.starts_with("--init must be an integer"));
}

#[test]
fn differences_from_knossos_and_elle_are_explained() {
    let mentions = |text: &str, checker: &str| {
        judged(text).unwrap().explanation.iter().any(|line| line.starts_with(checker))
    };
    assert!(mentions(&edn(&[(0, "write", "3", "3"), (0, "read", "nil", "nil")]), "Knossos"));
    assert!(!mentions(&edn(&[(0, "write", "3", "3"), (0, "read", "nil", "4")]), "Knossos"));
    let stale = |first: &str| {
        edn(&[
            (0, "txn", "[[:w :x 1]]", first),
            (1, "txn", "[[:w :x 2]]", "[[:w :x 2]]"),
            (2, "txn", "[[:r :x nil]]", "[[:r :x 1]]"),
        ])
    };
    assert!(mentions(&stale("[[:w :x 1]]"), "Elle"));
    assert!(!mentions(&stale("fail"), "Elle"));
}

#[test]
fn lost_elements_that_were_never_read_are_reported_separately() {
    let text = edn(&[
        (0, "broadcast", "1", "1"),
        (0, "broadcast", "2", "2"),
        (0, "read", "nil", "[1]"),
        (0, "read", "nil", "[]"),
    ]);
    let reason = "lost: 1 read once but missing later: 1; lost: 1 acknowledged but never read: 2";
    assert_eq!(judged(&text).unwrap().reason, reason);
}

#[test]
fn input_beyond_a_limit_is_refused() {
    let deep = "[".repeat(200) + &"]".repeat(200);
    refused(&format!("{{\"process\":0,\"value\":{deep}}}"), 1, "limit of 100 levels");
    refused(&"{:type :invoke :f :read}\n".repeat(10_001), 10_001, "more than 10000 operations");
    assert!(crate::limits::check_value(4_000_001, 1).unwrap_err().contains("4000000 values"));
    let mut meter = crate::limits::Meter::default();
    let refused_at = (1..).find(|line| meter.add(500_000_000, *line).is_err());
    assert_eq!(refused_at, Some(5));
}

#[test]
fn a_quorum_case_without_its_output_does_not_swallow_the_next() {
    let case = "vote cfg=(1) votes=(y)\r\n";
    assert_eq!(quorum::table(&format!("{case}----\r\nVoteWon\r\n")).unwrap().cases, 1);
    assert_eq!(quorum::table(&format!("{case}\r\n{case}----\r\nVoteWon\r\n")).unwrap_err().line, 3);
}
