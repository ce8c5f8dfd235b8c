//! Two versions of the interface: the bytes, and upgrades in every order.

use crate::kit::TraceEventKind;
use crate::rpc::{Rule, wire};
use crate::testing::{diagram_after, field, play, random_runs_find, violated};
use alloc::format;
use alloc::vec::Vec;
use happens_before::run::Run;

fn encoded(lines: &str) -> Run {
    let run = play(&format!(
        "protocol rpc\nnodes 1\nlatency 5ms\nset encoding protobuf\nset keys on\n\
         set retry until-answered\nclient c1\n{lines}\nend 2s\n"
    ));
    assert_eq!(violated(&run), [""; 0], "{lines}");
    run
}

/// 150, 270 and 86942 are examples in the Encoding guide of Protocol Buffers.
#[test]
fn the_bytes_are_those_of_protocol_buffers() {
    for (amount, bytes) in [
        (0, ""),
        (1, "08 01"),
        (128, "08 80 01"),
        (150, "08 96 01"),
        (270, "08 8e 02"),
        (86_942, "08 9e a7 05"),
    ] {
        let run = encoded(&format!("at 0s c1 add {amount}"));
        assert_eq!(field(&run, "n1", "received"), bytes);
        assert_eq!(field(&run, "n1", "counter"), format!("{amount}"));
    }
}

#[test]
fn the_largest_values_fit_and_a_larger_amount_is_given_up() {
    let most = wire::VALUE_MAX;
    let run = encoded(&format!(
        "set version 2\nset tip {most}\nat 0s c1 add {most}\nat 0s c1 add {}",
        most + 1
    ));
    assert_eq!(field(&run, "n1", "stored"), "08 ff ff 7f 10 ff ff 7f");
    assert_eq!(["counter", "tips"].map(|it| field(&run, "n1", it)), ["2097151"; 2]);
}

#[test]
fn upgrades_rollbacks_and_a_crash_in_any_order_lose_nothing() {
    for (client, server) in (0..5).flat_map(|client| (0..5).map(move |server| (client, server))) {
        let adds: Vec<_> = (1..=4).map(|it| format!("at {it}00ms c1 add 10")).collect();
        let run = encoded(&format!(
            "{}\nat {client}50ms set c1 version 2\nat {server}60ms set n1 version 2\n\
             at 270ms crash n1\nat 280ms restart n1\nat 600ms set n1 version 1\n\
             at 700ms c1 add 10\nat 800ms set n1 version 2",
            adds.join("\n")
        ));
        assert_eq!(field(&run, "n1", "counter"), "50");
        assert_eq!(field(&run, "n1", "tips"), format!("{}", 5 * (5 - client)));
    }
}

#[test]
fn a_retry_after_an_upgrade_repeats_the_first_bytes() {
    let run = encoded("drop c1->n1 request #1\nat 0s c1 add 1\nat 50ms set version 2");
    assert_eq!(["received", "tips"].map(|it| field(&run, "n1", it)), ["08 01", "0"]);
}

#[test]
fn the_picture_shows_the_field_that_the_server_does_not_know() {
    let figure = diagram_after("two-versions", "unknown-field").figure;
    let cells = figure.inside("request").iter().filter(|it| !it.title.is_empty());
    let cells: Vec<_> = cells.map(|it| (&*it.title, &*it.chip.text, &*it.subtitle)).collect();
    assert_eq!(cells, [("#1 amount", "30", ""), ("#2", "5", "unknown")]);
}

#[test]
fn random_runs_find_each_bug_of_the_interface() {
    let rules = [Rule::SkipUnknown, Rule::KeepUnknown, Rule::DefaultMissing, Rule::KeepNumbers];
    random_runs_find("rpc", &rules.map(|rule| *rule.row()), 0..60);
}

#[test]
fn a_rejected_client_learns_it_in_one_round_trip_and_does_not_retry() {
    for (bug, lines) in [
        (" with bug required-field", "set encoding protobuf\nset n1 version 2"),
        (" with bug reject-unknown-fields", "set encoding protobuf\nset c1 version 2"),
        ("", "set c1 encoding protobuf"),
        ("", "set n1 encoding protobuf"),
    ] {
        let mut run = play(&format!(
            "protocol rpc{bug}\nnodes 1\nlatency 5ms\nset retry until-answered\nclient c1\n\
             {lines}\nat 0s c1 add 150\nend 2s\n"
        ));
        let sends = run.events().iter().filter(|it| it.what == TraceEventKind::Send).count();
        assert_eq!((sends, &*field(&run, "n1", "counter")), (2, "0"), "{lines}");
        run.seek(11_000);
        assert_eq!(field(&run, "c1", "answered"), "rejected", "{lines}");
    }
}
