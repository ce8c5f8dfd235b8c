//! Live parameters, refused connections and measurements, from a scenario's text to its results.

use super::super::message::Kind;
use super::*;
use crate::testing::play_unjudged;
use happens_before::export::{Still, View, mermaid, shiviz, still};

fn workers(run: &Run) -> [String; 3] {
    ["n1", "n2", "n3"].map(|server| field(run, server, "workers"))
}

const CHANGES: &str = "set rate 10\nset n3 workers 9\nat 100ms set n1 workers 2\n\
                       at 200ms set workers 3\nat 300ms kill n2\nat 400ms set n2 workers 4\n\
                       at 500ms restart n2\nat 600ms crash n3\nat 700ms set workers 5\n\
                       at 800ms restart n3\nend 900ms";

#[test]
fn a_parameter_changes_for_one_node_or_all_and_rewinds() {
    let expected = [
        (50, ["1", "1", "9"]),
        (150, ["2", "1", "9"]),
        (250, ["3", "3", "3"]),
        (550, ["3", "4", "3"]),
        (850, ["5", "5", "5"]),
    ];
    let mut run = steady(CHANGES);
    let digest = run.digest();
    assert_eq!(run.without_effect(), []);
    for (at_ms, values) in expected.iter().rev().chain(&expected) {
        run.seek(ms(*at_ms));
        assert_eq!(workers(&run), *values, "at {at_ms} ms");
    }
    run.finish();
    assert_eq!(run.digest(), digest);
}

#[test]
fn a_paused_node_gets_a_new_value_when_it_resumes() {
    let mut run = steady("at 100ms pause n1 for 200ms\nat 200ms set workers 2\nend 400ms");
    assert_eq!(workers(&run), ["2", "2", "2"]);
    run.seek(ms(250));
    assert_eq!(workers(&run), ["1", "2", "2"]);
}

#[test]
fn changing_a_parameter_in_the_past_gives_the_run_of_the_new_text() {
    // The run is long enough to have checkpoints, which must not share settings or measurements.
    let mut run = steady("set rate 400\nset service-time 5ms\nat 3s set rate 100\nend 4s");
    assert!(run.checkpoints().0 > 1);
    run.seek(ms(2_900));
    assert_eq!(measured(&run, Measure::Load), 400);
    run.act("set n2 service-time 20ms").expect("a valid action");
    run.finish();
    let fresh = play(run.text());
    assert_eq!(run.digest(), fresh.digest());
    let mean_us = measured(&run, Measure::OverallMeanLatency);
    assert!(mean_us > ms(9) && mean_us == measured(&fresh, Measure::OverallMeanLatency));
}

/// The only server stops, and one request reaches it at 102 ms.
fn request_after(fault: &str) -> Run {
    steady(&format!(
        "nodes 1\nset rate 0\nset timeout 200ms\nat 50ms {fault}\nat 100ms c1 request\nend 400ms"
    ))
}

#[test]
fn a_killed_process_refuses_at_once_and_a_crashed_machine_is_silent() {
    let gave_up_ms = |fault| {
        let run = request_after(fault);
        let event = run.events().iter().find(|it| it.what == TraceEventKind::GiveUp);
        event.expect("the request fails").time_us / 1_000
    };
    assert_eq!(
        ["kill n1", "kill b1", "crash n1", "crash b1"].map(gave_up_ms),
        [104, 102, 300, 300]
    );
    assert_eq!(gave_up_ms("kill n1\nat 60ms cut n1->b1"), 300, "a refusal can be lost");
    assert_eq!(gave_up_ms("kill n1\nat 60ms restart n1\nat 70ms crash n1"), 300);
}

#[test]
fn a_refusal_happens_after_the_request_that_it_refuses() {
    let run = request_after("kill n1");
    let sent = |from: u16, kind: Kind| {
        let wanted = (TraceEventKind::Send, NodeId(from), kind.index());
        let place = run.events().iter().position(|it| (it.what, it.node, it.sub) == wanted);
        place.expect("it is sent") as u32
    };
    let vector = |event| run.stamps().counts(event).expect("a step");
    // The entries are those of n1, b1 and c1.
    assert_eq!(vector(sent(1, Kind::Request)), [2, 4, 2]);
    assert_eq!(vector(sent(0, Kind::Error)), [3, 4, 2]);
    let (log, line) = (shiviz(&run), r#"102000us n1 {"n1":3,"b1":4,"c1":2} sends error #1 to b1"#);
    assert!(log.lines().any(|it| it == line), "{log}");
}

#[test]
fn a_refusal_is_drawn_and_exported() {
    let mut run = request_after("kill n1");
    assert!(mermaid(&run).contains("    b1-xn1: request\n    n1->>b1: error\n"));
    run.seek(102_500);
    assert!(run.stage().messages.iter().any(|it| (it.from, it.to) == (0, 1)));
    for view in [View::Stage, View::Spacetime] {
        assert!(!still(&run, &Still { view, ..Still::default() }).contains("NaN"));
    }
}

/// Why the scenario's only expectation fails; `None` if it is met.
fn failure(text: &str) -> Option<String> {
    play_unjudged(text).verdicts().into_iter().find(|it| it.fails).map(|it| it.detail)
}

#[test]
fn a_failed_expectation_says_what_was_measured() {
    let lines = "set rate 20\nset service-time 10ms\nat 2010ms set rate 0\nend 4s";
    for (expectation, detail) in [
        ("expect goodput = 20 at 2s", None),
        ("always p99 <= 14ms", None),
        ("expect goodput > 20 at 2s", Some("not met at 2.000 s: the value is 20")),
        ("expect load > 0", Some("not met at 4.000 s: the value is 0")),
        ("always p99 < 10ms", Some("not met at 0.250 s: the value is 14ms")),
        ("never goodput = 0", Some("not met at 3.250 s: the value is 0")),
        ("expect p99 < 1s", Some("not met at 4.000 s: there is nothing to measure at that time")),
    ] {
        let failure = failure(&format!("{STEADY}{lines}\n{expectation}\n"));
        assert_eq!(failure.as_deref(), detail, "{expectation}");
    }
}

#[test]
fn a_measurement_is_judged_at_each_sample_even_if_nothing_happens() {
    let lines = "set rate 0\nset health-interval 60s\nset timeout 60s\nat 1s kill b1\n\
                 at 1100ms c1 request\nend 5s\nalways errors = 0";
    let failure = failure(&format!("{STEADY}{lines}\n"));
    assert_eq!(failure.as_deref(), Some("not met at 1.250 s: the value is 1"));
}

#[test]
#[cfg(protocol = "echo")]
fn a_protocol_that_measures_nothing_meets_no_such_expectation() {
    for line in ["expect goodput >= 0", "always errors = 0", "never p99 > 1s"] {
        let failure = failure(&format!("protocol echo\nend 1s\n{line}\n"));
        let detail = "not met at 1.000 s: this run has not measured any load";
        assert_eq!(failure.as_deref(), Some(detail), "{line}");
    }
}

#[test]
fn a_measurement_without_a_comparison_is_an_error() {
    let errors = Run::new("protocol balancer\nexpect p99 200ms\n").err().expect("it is refused");
    assert_eq!(errors[0].message, "the measurement p99 needs a comparison.");
    assert_eq!(errors[0].hint, "For example: p99 < 200ms");
}
