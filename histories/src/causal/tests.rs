//! Tests that logs are read as ShiViz reads them, and that problems it ignores are reported.

use super::{Options, Report, causal};
use crate::formats::Unreadable;

/// Two hosts exchange one message each way, and then continue independently.
const LOG: &str = "\
begin
a {\"a\": 1, \"b\": 0}
hear
b {\"a\":1,\"b\":1}
answer
b {\"a\":1,\"b\":2}
hear too
a {\"a\":2,\"b\":2}
alone
b {\"a\":1,\"b\":3}
";

#[track_caller]
fn report_of(text: &str, options: &Options) -> Report {
    causal(text, options).unwrap()
}

#[track_caller]
fn unreadable(text: &str, line: usize, reason: &str) {
    assert_eq!(causal(text, &Options::default()), Err(Unreadable::new(line, reason)));
}

fn asking(a: &str, b: &str) -> Options {
    Options { relation: Some((a.to_string(), b.to_string())), ..Options::default() }
}

#[test]
fn the_default_shiviz_layout_gives_the_right_counts_and_relations() {
    let report = report_of(LOG, &Options::default());
    let hosts: Vec<_> = report.hosts.iter().map(|it| (it.name.as_str(), it.events)).collect();
    assert_eq!((report.events, hosts), (5, vec![("a", 2), ("b", 3)]));
    assert_eq!((report.edges, report.pairs, report.concurrent), (2, 10, 1));
    assert!(report.warnings.is_empty() && report.unmatched_lines == 0);
    let relation = |a, b| report_of(LOG, &asking(a, b)).relation.unwrap().relation;
    assert_eq!(relation("a#1", "b#3"), "before");
    assert_eq!(relation("a#2", "b#1"), "after");
    assert_eq!(relation("a#2", "b#3"), "concurrent");
    assert_eq!(relation("b#2", "b#2"), "same");
}

#[test]
fn transitive_edges_are_not_drawn() {
    // c learns of a through b, so c has only one incoming edge, from b.
    let log = "x\na {\"a\":1}\nx\nb {\"a\":1,\"b\":1}\nx\nc {\"a\":1,\"b\":1,\"c\":1}\n";
    assert_eq!(report_of(log, &Options::default()).edges, 2);
    // If c's clock omits what b knew, the same two edges are drawn, and there is a warning.
    let lost = log.replace("c {\"a\":1,", "c {");
    let report = report_of(&lost, &Options::default());
    assert_eq!((report.edges, report.concurrent, report.warnings_total), (2, 0, 1));
    let warning = &report.warnings[0];
    assert_eq!(warning.line, 6);
    assert_eq!(
        warning.reason,
        "the clock of c#1 has counter 0 for a, but an event that precedes it already had counter \
         1; a vector clock must not go backwards"
    );
}

#[test]
fn a_file_carries_its_parser_and_its_delimiter() {
    let file = "(?<host>\\w+) (?<date>[^ ]+) (?<clock>{.*}) (?<event>.*)\r\n\
        =+ (?<trace>\\w*) =+\r\n\
        == one ==\r\n\
        a now {\"a\":1} x\r\n\
        what is this\r\n\
        a now {\"a\":2} y\r\n\
        == two ==\r\n\
        c now {\\\"c\\\":1} z\r\n";
    let report = report_of(file, &Options::default());
    assert_eq!((report.execution.as_str(), report.events, report.unmatched_lines), ("one", 2, 1));
    assert_eq!(report.executions, ["one", "two"]);
    assert_eq!((report.warnings[0].line, report.warnings_total), (5, 1));
    let two = Options { execution: Some("two".to_string()), ..Options::default() };
    assert_eq!(report_of(file, &two).events, 1);
    let again = file.replace("two", "one");
    unreadable(&again, 7, "two executions have the label \"one\", but labels must be unique");
    let wrong = file.replace("=+ (?", "=+ ((?");
    unreadable(&wrong, 2, "the delimiter: unclosed group");
}

#[test]
fn options_can_replace_the_header_lines() {
    let options = Options {
        parser: Some(r"(?<host>\w+) (?<clock>{.*}) (?<event>.*)".to_string()),
        delimiter: Some("^---$".to_string()),
        ..Options::default()
    };
    let log = "\n a {\"a\":1} x\n---\nb {\"b\":1} y\n---\n\n";
    let report = report_of(log, &options);
    assert_eq!(report.executions, ["", "1"]);
    assert_eq!(report.events, 1);
    let bare = Options { parser: Some("(?<host>.)(?<clock>.)".to_string()), ..options };
    let wrong = causal(log, &bare).unwrap_err();
    assert_eq!(wrong.reason, "the parser: it has no group (?<event>...)");
}

#[test]
fn errors_report_their_host_and_line() {
    let swap = |from: &str, to: &str| LOG.replacen(from, to, 1);
    unreadable("", 1, "the log is empty");
    unreadable("a\nb\n", 1, "the parser matches nothing in this log; check its regular expression");
    unreadable(
        &swap("{\"a\": 1, \"b\": 0}", "{\"a\": 1, }"),
        2,
        "\"{\\\"a\\\": 1, }\" is not a vector clock; expected JSON like {\"a\": 1}",
    );
    unreadable(
        &swap("\"b\":2", "\"b\":-2"),
        6,
        "the clock's entry for \"b\" is -2, which is not a valid counter",
    );
    unreadable(
        &swap("b {\"a\":1,\"b\":1}", "c {\"a\":1,\"b\":1}"),
        4,
        "this event of host \"c\" has a clock with no entry for \"c\"",
    );
    unreadable(
        &swap("\"b\":2}\nhear", "\"b\":1}\nhear"),
        6,
        "host \"b\" uses counter 1 twice; each event must increase its host's counter by one",
    );
    unreadable(
        &swap("\"b\":3", "\"b\":4"),
        10,
        "host \"b\" has counter 4 here, but none of its events has counter 3",
    );
    unreadable(
        &swap("\"b\": 0", "\"c\": 1"),
        2,
        "the clock of host \"a\" refers to \"c\", a host with no events; if that host has its \
         own log, pass that file too",
    );
    unreadable(
        &swap("\"b\": 0", "\"b\": 9"),
        2,
        "the clock of host \"a\" refers to event 9 of \"b\", but that host's last event is \
         number 3",
    );
    unreadable(
        &swap("\"b\": 0", "\"b\": 1"),
        2,
        "the clocks form a cycle: a#1 both precedes and follows another event",
    );
    let no_event = causal(LOG, &asking("a#1", "a#9")).unwrap_err();
    assert!(no_event.reason.starts_with("there is no event a#9; events are named host#1"));
}

#[test]
fn govector_writes_each_clock_before_its_event() {
    let log = "a {\"a\":1}\nasks {\"id\":1}\nb {\"a\":1, \"b\":1}\nhears\n";
    let stamped =
        log.replace("a {", "1700000000000000000 a {").replace("b {", "1700000000000000001 b {");
    let appended = format!(" \n=== Execution #Mon Feb  3 10:20:30 UTC 2031  ===\n{log}");
    for text in
        [log, &stamped, &appended, &log.replace('\n', "\r\n"), &log.replace("\nb", "\n\u{feff}b")]
    {
        let report = report_of(text, &asking("a#1", "b#1"));
        assert_eq!((report.events, report.edges, report.warnings_total), (2, 1, 0), "{text}");
        assert_eq!(report.relation.unwrap().b.text, "hears");
    }
}

#[test]
fn a_clock_that_the_parser_skips_is_an_error() {
    let reason = "this line has a vector clock, but the parser does not match it, so an event would \
                  be lost";
    unreadable(&format!("{LOG}cut off\nb {{\"a\":1,"), 12, reason);
    let options = Options { delimiter: Some("^---$".to_string()), ..Options::default() };
    assert_eq!(causal(LOG, &options).unwrap().executions, [""]);
}

#[test]
fn with_the_users_parser_a_skipped_clock_gets_a_warning() {
    let log = "> starts\na {\"a\":1}\n> listensa {\"a\":1}\n> is ready\nb {\"b\":1}\n";
    let parser = Some(r"> (?<event>.*)\n(?<host>\S*) (?<clock>{.*})".to_string());
    let report = report_of(log, &Options { parser, ..Options::default() });
    assert_eq!((report.events, report.warnings_total, report.warnings[0].line), (2, 1, 3));
    assert!(report.warnings[0].reason.contains("its event is left out"));
}

const GOVECTOR_HEADER: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

#[test]
fn an_unrecognised_line_is_refused_unless_the_user_gives_the_parser() {
    let govector = "a {\"a\":1}\nasks\npanic: oops\nb {\"a\":1, \"b\":1}\nhears\n";
    let exported = "(?<time>\\S+) (?<host>\\S+) (?<clock>{[^}]*}) (?<event>.*)\n\n\
        1ms a {\"a\":1} asks\nnoise\n2ms b {\"a\":1,\"b\":1} hears\n";
    for (text, line) in [
        (govector.to_string(), 3),
        (format!("{GOVECTOR_HEADER}\n\n{govector}"), 5),
        (format!("{LOG}noise\n"), 11),
        (exported.to_string(), 4),
    ] {
        let wrong = causal(&text, &Options::default()).unwrap_err();
        assert_eq!(wrong.line, line, "{text}");
        let (cause, parser) = wrong.reason.split_once("--parser ").unwrap();
        assert!(cause.contains("not part of any event"), "{cause}");
        let parser = Some(parser.trim_matches('\'').to_string());
        let report = report_of(&text, &Options { parser, ..Options::default() });
        assert_eq!((report.hosts.len(), report.warnings_total), (2, 1), "{text}");
    }
}

#[test]
fn concatenated_govector_logs_keep_their_executions() {
    for stamp in ["", "1700000000000000000 "] {
        let run = |event: &str| {
            format!("{stamp} \n=== Execution #Mon Feb  3 10:20:30 UTC 2031  ===\n{stamp}{event}\n")
        };
        let log = run("a {\"a\":1}\nasks")
            + &run("a {\"a\":1}\nidles")
            + &run("b {\"a\":1, \"b\":1}\nhears")
            + &run("b {\"b\":1}\nidles");
        let time = if stamp.is_empty() { "" } else { r"(?<timestamp>\d+) " };
        for text in [format!("{time}{GOVECTOR_HEADER}\n\n{log}"), log] {
            let report = report_of(&text, &Options::default());
            assert_eq!(report.executions, ["1", "2"], "{text}");
            assert_eq!((report.events, report.edges, report.warnings_total), (2, 1, 0), "{text}");
            let second = Options { execution: Some("2".to_string()), ..Options::default() };
            assert_eq!(report_of(&text, &second).edges, 0);
        }
    }
}

#[test]
fn separators_need_no_delimiter_and_are_not_confused_with_events() {
    let two = format!("=== calm ===\n{LOG}\n=== storm ===\n{LOG}");
    assert_eq!(report_of(&two, &Options::default()).executions, ["calm", "storm"]);
    let report = report_of(&LOG.replace("answer", "=== answer ==="), &Options::default());
    assert_eq!((report.executions.len(), report.events), (1, 5));
}

#[test]
fn a_given_delimiter_keeps_the_parser_of_the_first_line() {
    let log = format!("{GOVECTOR_HEADER}\n\na {{\"a\":1}}\nx\n---\na {{\"a\":1}}\ny\n");
    let report =
        report_of(&log, &Options { delimiter: Some("^---$".into()), ..Options::default() });
    assert_eq!((report.executions.len(), report.warnings_total), (2, 0));
}

#[test]
fn trailing_spaces_do_not_matter_in_a_log_with_a_header() {
    let govector = format!("{GOVECTOR_HEADER}\n\na {{\"a\":1}}\nasks\n");
    let own =
        "(?<host>\\w+) (?<clock>{.*}) (?<event>\\w+)\n-- (?<trace>\\w+)\n-- one\na {\"a\":1} x\n";
    for text in [&govector, own] {
        let report = report_of(&text.replace('\n', "  \n"), &Options::default());
        assert_eq!((report.events, report.warnings_total), (1, 0), "{text}");
    }
}
