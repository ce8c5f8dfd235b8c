//! Root delay and root dispersion, against the formulas of RFC 5905, appendix A.5.5.

use super::{clock_error_us, field, play, violated};
use crate::common::testing::pictures::diagram_at;
use crate::kit::{NodeId, TraceEvent, TraceEventKind};
use alloc::format;
use alloc::string::String;

#[test]
fn errors_and_delays_add_up_along_a_chain() {
    // Each poll takes 30 ms and each reply 10 ms, which adds 10 ms of error and 40 ms of delay.
    let links: String = (1..9).map(|it| format!("latency n{}->n{it} 30ms\n", it + 1)).collect();
    let run = play(&format!(
        "protocol ntp\nnodes 9\nlatency 10ms\n{links}set strata 9\nset poll 100ms\n\
         set step-threshold 1ms\nend 990ms\n"
    ));
    assert_eq!(violated(&run), [""; 0]);
    for hops in 1..9 {
        let value = |name| field(&run, &format!("n{}", hops + 1), name);
        assert_eq!(clock_error_us(&run, hops), 10_000 * hops as i64);
        assert_eq!(value("stratum"), format!("{}", hops + 1));
        assert_eq!(value("root-delay"), format!("{}ms", 40 * hops));
        assert_eq!(value("root-distance"), format!("{}ms", 20 * hops));
    }
}

const THREE: &str = "protocol ntp\nnodes 3\nlatency 10ms\nset strata 3\n";

#[test]
fn what_a_server_has_yet_to_slew_is_dispersion() {
    // n2 slews at 10% from 1.02 s on, so 201 ms are left when it replies at 2.01 s.
    let run = play(&format!(
        "{THREE}set correction slew\nset slew-rate 100000\nat 0s step n2 by 300ms\nend 2100ms\n"
    ));
    assert_eq!(violated(&run), [""; 0]);
    assert_eq!(field(&run, "n3", "root-dispersion"), "201ms");
    assert_eq!(field(&run, "n3", "root-distance"), "221ms");
}

#[test]
fn dispersion_grows_while_the_source_is_silent() {
    // n2's only sample is from 1.02 s. n3 prefers its own sample of 6.02 s to older ones.
    let run = play(&format!("{THREE}at 1500ms crash n1\nend 6100ms\n"));
    assert_eq!(field(&run, "n3", "root-dispersion"), "400us");
}

#[test]
fn a_host_refuses_a_root_distance_above_the_limit() {
    for (limit, stratum) in [("20ms", "3"), ("19999us", "16")] {
        let run = play(&format!("{THREE}set max-distance {limit}\nend 2100ms\n"));
        assert_eq!(field(&run, "n3", "stratum"), stratum);
    }
}

#[test]
fn an_error_too_large_for_the_header_is_still_refused() {
    let run = play(&format!(
        "{THREE}set correction slew\nset max-distance 8s\nat 0s step n2 by 3600s\nend 5s\n"
    ));
    assert_eq!(field(&run, "n3", "stratum"), "16");
    assert_eq!(clock_error_us(&run, 2), 0);
}

#[test]
fn a_host_survives_the_loss_of_one_of_its_servers() {
    let run = play(
        "protocol ntp\nnodes 5\nlatency 10ms\nset strata 3\nset secondaries 3\n\
         at 2500ms crash n2\nat 15s step n5 by -1s\nend 17s\n",
    );
    assert_eq!(violated(&run), [""; 0]);
    assert_eq!((field(&run, "n5", "stratum"), clock_error_us(&run, 4)), ("3".into(), 0));
}

#[test]
fn the_picture_shows_each_error_beside_its_bound() {
    let figure = diagram_at(include_str!("../scenarios/ntp-strata.hb"), 470).figure;
    let text = |name| &*figure.part(name).expect("it is drawn").chip.text;
    assert_eq!(
        ["error-n2", "bound-n2", "error-n3", "bound-n3"].map(text),
        ["error +40 ms", "bound ±60 ms", "error +60 ms", "bound ±90 ms"]
    );
}

#[test]
fn without_strata_a_host_ignores_a_node_that_takes_it_for_a_source() {
    let run = play("protocol ntp\nnodes 3\nlatency 10ms\nset n3 sources 2\nend 5s\n");
    let is_from_n2 = |it: &&TraceEvent| it.what == TraceEventKind::Send && it.node == NodeId(1);
    assert!(run.events().iter().filter(is_from_n2).all(|it| it.peer == NodeId(0)));
}
