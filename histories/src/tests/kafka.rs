//! Maelstrom's kafka workload: a history for each anomaly.

use super::{edn, judged};

fn send(process: u64, message: u8, offset: &str) -> String {
    let answer = match offset {
        "fail" | "info" => offset.to_string(),
        _ => format!("[[:send \"k\" [{offset} {message}]]]"),
    };
    edn(&[(process, "send", &format!("[[:send \"k\" {message}]]"), &answer)])
}

fn poll(process: u64, messages: &str) -> String {
    edn(&[(process, "poll", "[[:poll]]", &format!("[[:poll {{\"k\" [{messages}]}}]]"))])
}

fn assign(process: u64, keys: &str) -> String {
    edn(&[(process, "assign", keys, keys)])
}

/// The anomalies when these operations follow three sends, whose offsets have a gap.
#[track_caller]
fn anomalies(operations: &[String]) -> String {
    let sends = send(0, 1, "0") + &send(0, 2, "1") + &send(0, 3, "5");
    let report = judged(&(sends + &operations.concat())).unwrap();
    assert_eq!(report.model, "kafka");
    assert_eq!(report.verdict, if report.anomalies.is_empty() { "ok" } else { "violated" });
    report.anomalies.join(" ")
}

const ALL: &str = "[0 1] [1 2] [5 3]";

#[test]
fn sound_histories_hold() {
    assert_eq!(anomalies(&[poll(1, "[0 1]"), poll(1, ""), poll(1, "[1 2] [5 3]")]), "");
    assert_eq!(anomalies(&[poll(1, ALL), assign(1, "[\"k\"]"), poll(1, ALL)]), "");
    assert_eq!(
        anomalies(&[poll(1, ALL), assign(1, "[]"), assign(1, "[\"k\"]"), poll(1, "[1 2]")]),
        ""
    );
    assert_eq!(
        anomalies(&[send(2, 4, "info"), send(3, 5, "info"), poll(1, ALL), poll(1, "[6 5]")]),
        ""
    );
    assert_eq!(
        anomalies(&[edn(&[(2, "crash", "nil", "info")]), poll(1, ALL), send(0, 4, "6")]),
        ""
    );
}

#[test]
fn each_anomaly_is_found() {
    let after_all = |operations: &[String]| anomalies(&[poll(9, ALL), operations.concat()]);
    assert_eq!(anomalies(&[poll(1, "[1 2] [5 3]")]), "lost-write");
    assert_eq!(anomalies(&[poll(1, "[0 1] [1 2]")]), "unseen");
    assert_eq!(after_all(&[poll(1, "[6 3]")]), "duplicate");
    assert_eq!(after_all(&[send(2, 4, "5")]), "inconsistent-offsets lost-write");
    assert_eq!(after_all(&[send(2, 4, "fail"), poll(1, "[6 4]")]), "G1a");
    assert_eq!(after_all(&[poll(1, "[6 4]")]), "unexpected");
    assert_eq!(after_all(&[poll(1, "[0 1]"), poll(1, "[5 3]")]), "poll-skip");
    assert_eq!(after_all(&[poll(1, "[0 1]"), assign(1, "[\"k\"]"), poll(1, "[5 3]")]), "poll-skip");
    assert_eq!(after_all(&[poll(1, "[1 2]"), poll(1, "[1 2]")]), "nonmonotonic-poll");
    assert_eq!(after_all(&[poll(1, "[0 1] [5 3]")]), "int-poll-skip");
    assert_eq!(after_all(&[poll(1, "[1 2] [0 1]")]), "int-nonmonotonic-poll");
    assert_eq!(after_all(&[send(0, 4, "3"), poll(1, "[3 4]")]), "int-poll-skip nonmonotonic-send");
}
