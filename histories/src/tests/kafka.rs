//! The kafka workload of Jepsen and Maelstrom: a history for each anomaly.

use super::{edn, judged, refused};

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

#[test]
fn a_poll_without_a_recorded_result_may_have_returned_anything() {
    let bare = |process| edn(&[(process, "poll", "[[:poll]]", "[[:poll]]")]);
    assert_eq!(anomalies(&[poll(1, "[0 1]"), bare(2)]), "");
    assert_eq!(anomalies(&[poll(9, ALL), poll(1, "[0 1]"), bare(1), poll(1, "[5 3]")]), "");
    assert_eq!(anomalies(&[bare(2), send(0, 4, "6"), poll(1, ALL)]), "unseen");
    assert_eq!(anomalies(&[poll(1, "[1 2] [5 3]"), bare(2)]), "lost-write");
}

/// Writes a transaction on the key `k`. Each step is given as its invocation and its completion.
fn txn(process: u64, steps: &[(String, String)]) -> String {
    let (asked, answer): (String, String) = steps.iter().cloned().unzip();
    edn(&[(process, "txn", &format!("[{asked}]"), &format!("[{answer}]"))])
}

fn sends(message: u8, offset: &str) -> (String, String) {
    (format!("[:send \"k\" {message}]"), format!("[:send \"k\" [{offset} {message}]]"))
}

fn polls(messages: &str) -> (String, String) {
    ("[:poll]".to_string(), format!("[:poll {{\"k\" [{messages}]}}]"))
}

#[test]
fn an_operation_may_have_several_steps() {
    let after_all = |operations: &[String]| anomalies(&[poll(9, ALL), operations.concat()]);
    let two = |first, second| txn(2, &[sends(4, first), sends(5, second)]);
    assert_eq!(after_all(&[two("6", "7"), txn(1, &[polls("[6 4]"), polls("[7 5]")])]), "");
    assert_eq!(after_all(&[two("6", "nil"), poll(1, "[6 4] [7 5]")]), "");
    assert_eq!(after_all(&[two("6", "nil"), poll(1, "[6 4]")]), "unseen");
    assert_eq!(after_all(&[two("7", "6"), poll(1, "[6 5] [7 4]")]), "int-nonmonotonic-send");
    assert_eq!(after_all(&[txn(1, &[polls("[0 1]"), polls("[5 3]")])]), "int-poll-skip");
    assert_eq!(after_all(&[txn(1, &[sends(4, "6"), polls("[6 4]")])]), "precommitted-read");
    assert_eq!(judged(&two("0", "1")).unwrap().model, "kafka");
    refused(
        &edn(&[(0, "txn", "[[:poll] [:poll]]", "[[:poll {}]]")]),
        2,
        "one result for each step",
    );
}

#[test]
fn transactions_must_not_poll_each_others_messages() {
    let history = |polled: &str| {
        let first = txn(1, &[sends(4, "6"), polls(polled)]);
        let second = txn(2, &[sends(5, "7"), polls("[6 4]")]);
        let overlapping = first.lines().zip(second.lines()).map(|(a, b)| format!("{a}\n{b}\n"));
        anomalies(&[overlapping.collect(), poll(9, &format!("{ALL} [6 4] [7 5]"))])
    };
    assert_eq!((history("[5 3]"), history("[7 5]")), (String::new(), "G1c".to_string()));
}

#[test]
fn a_subscriber_may_be_rebalanced() {
    let start = send(0, 1, "0") + &send(0, 2, "1") + &send(0, 3, "5") + &poll(9, ALL);
    let start = start + &edn(&[(1, "subscribe", "[\"k\"]", "[\"k\"]")]);
    let verdict = |polls: &str| judged(&format!("{start}{polls}")).unwrap().verdict;
    assert_eq!(verdict(&[poll(1, "[0 1]"), poll(1, "[5 3]"), poll(1, "[1 2]")].concat()), "ok");
    let within = txn(1, &[polls("[0 1]"), polls("[5 3]")]);
    let rebalanced =
        |key: &str| within.replace(":ok", &format!(":ok :rebalance-log [{{:keys [{key}]}}]"));
    assert_eq!(verdict(&within), "violated");
    assert_eq!(verdict(&rebalanced("\"k\"")), "ok");
    assert_eq!(verdict(&rebalanced("\"other\"")), "violated");
}
