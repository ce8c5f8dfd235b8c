//! Histories in which time runs backwards. The order of the file counts, unless nothing confirms it
//! and the order of time gives another verdict.

use super::{judged, refused, verdict};
use crate::{Files, Inquiry, Options, check_files};

/// Writes a read that returns `found`, followed in the file by a write of 1, with the given times.
fn history(found: &str, times: [&str; 4], indexes: Option<[u8; 4]>) -> String {
    let events = [
        ("invoke", "read", "nil"),
        ("ok", "read", found),
        ("invoke", "write", "1"),
        ("ok", "write", "1"),
    ];
    let line = |(at, (kind, function, value)): (usize, (&str, &str, &str))| {
        let index = indexes.map(|it| format!(":index {} ", it[at])).unwrap_or_default();
        let time = times[at];
        format!("{{{index}:process 0 :type :{kind} :f :{function} :value {value} :time {time}}}\n")
    };
    events.into_iter().enumerate().map(line).collect()
}

const BACKWARDS: [&str; 4] = ["3000000000", "4000000000", "1000000000", "2000000000"];

#[test]
fn a_verdict_that_depends_on_the_order_is_refused() {
    let dates = ["03", "04", "01", "02"].map(|it| format!("\"2031-03-01T00:00:{it}Z\""));
    let milliseconds = ["1799445000300", "1799445000310", "1799445000100", "1799445000110"];
    for times in [
        BACKWARDS,
        milliseconds,
        ["3", "4", "1", "2"],
        ["3.5", "4", "1", "2"],
        dates.each_ref().map(String::as_str),
    ] {
        for found in ["nil", "1"] {
            let text = history(found, times, None);
            refused(&text, 3, "time runs backwards");
            assert!(Inquiry::new(&text, &Options::default()).is_err_and(|it| it.line == 3));
        }
    }
    refused(&history("nil", BACKWARDS, Some([0, 1, 0, 1])), 3, "time runs backwards");
    refused(&history("nil", ["1", "\"soon\"", "2", "3"], None), 2, "the time \"soon\"");
}

#[test]
fn an_unbroken_index_confirms_the_order_of_the_file() {
    assert_eq!(verdict(&history("nil", BACKWARDS, Some([5, 6, 7, 8]))), "ok");
    assert_eq!(verdict(&history("1", BACKWARDS, Some([0, 1, 2, 3]))), "violated");
}

#[test]
fn a_verdict_that_both_orders_share_is_given() {
    let report = judged(&history("7", BACKWARDS, None)).unwrap();
    assert_eq!((report.verdict, report.first_unexplained), ("violated", Some(2)));
    assert!(report.assumed.iter().any(|it| it.ends_with("time runs backwards at line 3")));
    let returns_before_its_call = ["1000000000", "2000000000", "9000000000", "3000000000"];
    assert_eq!(verdict(&history("nil", returns_before_its_call, None)), "ok");
}

#[test]
fn jitter_and_time_zones_do_not_cost_the_verdict() {
    let jitter = ["5000000", "5000200", "5000100", "5000300"];
    assert_eq!(verdict(&history("nil", jitter, None)), "ok");
    assert_eq!(verdict(&history("7", jitter, None)), "violated");
    let (early, late) = ("\"2031-03-01T01:00:00+01:00\"", "#inst \"2031-03-01T00:00:01Z\"");
    assert_eq!(verdict(&history("nil", [early, early, late, late], None)), "ok");
}

#[test]
fn the_rule_applies_to_each_of_several_files() {
    let merged = |found: &str| {
        let mut files = Files::default();
        files.add("first", b"{:process 0 :type :invoke :f :read :time 0}\n".into()).unwrap();
        files.add("second", history(found, BACKWARDS, None).into()).unwrap();
        let report = check_files(&files, &Options::default(), None);
        report.map(|it| it.verdict).map_err(|wrong| files.locate(wrong.line).1)
    };
    assert_eq!((merged("nil"), merged("7")), (Err(3), Ok("violated")));
}

#[test]
fn a_raised_budget_gives_no_verdict_on_one_order_alone() {
    let options = Options { steps: 1, ..Options::default() };
    let concurrent =
        "[1 :invoke :write 1]\n[2 :invoke :write 1]\n[1 :ok :write 1]\n[2 :ok :write 1]\n";
    let mut inquiry =
        Inquiry::new(&(concurrent.to_string() + &history("1", BACKWARDS, None)), &options).unwrap();
    inquiry.raise(1_000, options.bytes);
    while inquiry.advance(u64::MAX) {}
    assert!(inquiry.report().reason.starts_with("time runs backwards"));
}

#[test]
fn a_history_without_invocations_cannot_pass_a_level_with_real_time() {
    let text =
        "{:process 0 :type :ok :value [[:append 1 1]]}\n{:process 1 :type :ok :value [[:r 1 [1]]]}";
    for (level, verdict) in [
        ("strict-serializable", "unknown"),
        ("strong-snapshot-isolation", "unknown"),
        ("strong-session-serializable", "ok"),
    ] {
        let options = Options { consistency: level.parse().ok(), ..Options::default() };
        assert_eq!(crate::check(text, &options).unwrap().verdict, verdict, "{level}");
    }
}
