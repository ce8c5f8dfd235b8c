//! Scaling to zero and back, also with failures on the way.

use super::{measured, number, steady};
use crate::balancer::declare::Event;
use crate::kit::*;
use crate::testing::diagram_after;
use alloc::format;
use happens_before::run::Run;

/// The service is at zero from 1.5 s on.
fn idle(lines: &str) -> Run {
    steady(&format!(
        "nodes 2\nset controllers 1\nset spares 1\nset idle-timeout 1s\nset rate 0\n{lines}"
    ))
}

fn total(run: &Run, measure: Measure) -> u64 {
    run.world().members.meter().expect("the run has load").total(measure)
}

fn time_of(run: &Run, event: Event) -> u64 {
    run.events().iter().find(|it| Event::of(it) == Some(event)).expect("it happens").time_us
}

#[test]
fn a_cold_start_takes_the_start_up_time_and_the_controllers_polls() {
    // The controller hears of the request after 2 ms, and syncs every 250 ms from then on. The
    // first poll after the start-up finds the server ready, and the next one announces it.
    for (start_up_ms, polls) in [(100, 2), (600, 4), (2_100, 10)] {
        let run = idle(&format!(
            "disk 1ms\nset timeout 5s\nset start-up {start_up_ms}ms\nat 3100ms c1 request\nend 7s"
        ));
        assert_eq!(time_of(&run, Event::ScaleToZero), secs(1));
        assert_eq!(time_of(&run, Event::ColdStart), ms(3_102));
        assert_eq!(time_of(&run, Event::Release), ms(3_104 + 250 * polls));
        assert_eq!(total(&run, Measure::Goodput), 1);
    }
}

#[test]
fn a_burst_is_held_up_to_the_limit_and_released_without_overflowing_the_server() {
    let burst = "at 3s c1 request\n".repeat(30);
    let run = idle(&format!("set queue 2\nset hold-limit 25\nset timeout 5s\n{burst}end 7s"));
    assert_eq!([Measure::Goodput, Measure::Errors].map(|it| total(&run, it)), [25, 5]);
}

#[test]
fn a_request_that_has_timed_out_is_not_forwarded() {
    let run = idle("set timeout 500ms\nat 3s c1 request\nend 6s");
    assert_eq!(number(&run, "b1", "held"), 0);
    assert_eq!(number(&run, "n1", "served") + number(&run, "n2", "served"), 0);
    assert_eq!(number(&run, "k1", "running"), 0);
}

#[test]
fn the_service_comes_back_whichever_node_crashes_and_whenever() {
    for node in ["k1", "b1", "n1"] {
        for crash_ms in (900..5_000).step_by(270) {
            let run = idle(&format!(
                "at 3s set rate 10\nat {crash_ms}ms crash {node}\nat {}ms restart {node}\nend 10s",
                crash_ms + 300
            ));
            assert_eq!(measured(&run, Measure::Goodput), 10, "{node} at {crash_ms} ms");
        }
    }
}

#[test]
fn a_cold_start_avoids_a_machine_that_is_down() {
    // A machine that fails too late for the controller to notice costs three more polls.
    for (crash_ms, release_ms) in [(2_000, 4_104), (3_090, 4_854)] {
        let run = idle(&format!(
            "disk 1ms\nset timeout 5s\nset start-up 600ms\nat {crash_ms}ms crash n1\n\
             at 3100ms c1 request\nat 5s restart n1\nend 8s"
        ));
        assert_eq!(time_of(&run, Event::Release), ms(release_ms));
        assert_eq!([number(&run, "n2", "served"), number(&run, "k1", "running")], [1, 0]);
    }
}

#[test]
fn a_service_under_load_never_scales_to_zero() {
    for lines in [
        "set idle-timeout 50ms",
        "set idle-timeout 1s\nat 1s crash k1\nat 1100ms restart k1",
        "set idle-timeout 1s\nat 1s cut b1->k1",
    ] {
        let run = steady(&format!("nodes 2\nset controllers 1\nset rate 10\n{lines}\nend 5s"));
        let mut events = run.events().iter().filter_map(Event::of);
        assert!(!events.any(|it| it == Event::ScaleToZero), "{lines}");
    }
}

#[test]
fn a_controller_that_restarts_at_zero_starts_nothing() {
    let run = idle("at 2s crash k1\nat 2100ms restart k1\nend 2600ms");
    assert_eq!(number(&run, "k1", "running"), 0);
}

#[test]
fn switching_the_idle_timeout_off_starts_a_server() {
    let run = idle("set autoscale on\nat 2s set idle-timeout 0s\nend 4s");
    assert_eq!(number(&run, "b1", "in-service"), 1);
}

#[test]
fn a_cold_start_runs_the_version_that_was_deployed_meanwhile() {
    let run = idle("at 2s set version 3\nat 3s set rate 10\nend 6s");
    assert_eq!(number(&run, "n1", "version"), 3);
    assert_eq!(total(&run, Measure::Errors), 0);
}

#[test]
fn the_picture_shows_the_held_request() {
    let figure = diagram_after("scale-to-zero", "hold").figure;
    let held = figure.inside("held-b1").iter().filter(|it| it.chip.fill == Fill::Settled);
    assert_eq!((held.count(), &*figure.notes[0].title), (1, "Cold start"));
}
