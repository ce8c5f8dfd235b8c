//! Histories in which time runs backwards. The order of the file counts, unless nothing confirms it
//! and the order of time gives the opposite verdict.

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
    for times in [BACKWARDS, ["3.5", "4", "1", "2"], dates.each_ref().map(String::as_str)] {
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
fn jitter_and_time_zones_are_not_inversions() {
    assert_eq!(verdict(&history("nil", ["5000000", "5000001", "4100000", "4100001"], None)), "ok");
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
