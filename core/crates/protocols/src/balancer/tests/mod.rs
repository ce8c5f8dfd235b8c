//! The balancers' behaviour, and the simulator's features for systems under load.

mod cold_start;
mod deployment;
mod picture;
mod queueing;
mod simulator;
mod sizes;

use super::LoadBalancing;
use crate::kit::*;
use crate::testing::{field, play, random_runs_find, violated};
use alloc::format;
use happens_before::run::Run;

/// Requests are evenly spaced and equally long, so that counts are exact.
const STEADY: &str = "protocol balancer\nlatency 1ms\nclient c1\nset arrivals even\n\
                      set service-times constant\n";

fn steady(lines: &str) -> Run {
    let run = play(&format!("{STEADY}{lines}\n"));
    assert_eq!(violated(&run), [""; 0], "{lines}");
    run
}

fn number(run: &Run, node: &str, name: &str) -> u64 {
    field(run, node, name).parse().unwrap_or_else(|_| panic!("{node} has no number {name}"))
}

fn measured(run: &Run, measure: Measure) -> u64 {
    let meter = run.world().members.meter().expect("the run has load");
    meter.read(measure, run.time_us()).expect("there is a value")
}

#[test]
fn servers_get_requests_in_proportion_to_the_weights_that_they_report() {
    let run = steady("set rate 20\nset policy weighted\nset n1 weight 5\nend 3545ms");
    assert_eq!(["n1", "n2", "n3"].map(|it| number(&run, it, "served")), [50, 10, 10]);
}

#[test]
fn a_closed_loop_never_has_more_requests_open_than_users() {
    let run = steady(
        "nodes 1\nset rate 1000\nset users 5\nat 1s set users 2\nend 2s\nalways c1 open <= 5\n\
         expect c1 open >= 4 at 900ms\nexpect c1 open <= 2\nexpect goodput = 25",
    );
    assert!(run.verdicts().iter().all(|it| !it.fails), "{:?}", run.verdicts());
}

#[test]
fn slow_start_raises_a_share_in_a_straight_line() {
    let lines = "nodes 2\nset rate 100\nset service-time 1ms\nset policy random\nset start-up 0s\n\
                 set slow-start 8s\nat 10ms kill n2\nat 1010ms restart n2\nend 10s";
    let mut run = steady(lines);
    // n2 is readmitted at 2 s. It is a candidate for a quarter and then for three quarters of 400
    // requests, and wins half of those.
    let [early, all] = [6, 10].map(|seconds| {
        run.seek(secs(seconds));
        number(&run, "n2", "served")
    });
    assert!(early.abs_diff(52) < 20 && (all - early).abs_diff(150) < 30, "{early}, {all}");
}

#[test]
fn the_captions_of_the_fixed_runs_are_true() {
    let fixed = |text: &str, bug: &str, seconds| {
        let mut run = Run::new(&text.replace(&format!(" with bug {bug}"), "")).expect("it parses");
        run.advance(secs(seconds));
        run
    };
    let run = fixed(include_str!("../scenarios/stale-load.hb"), "stale-load", 9);
    assert!(measured(&run, Measure::P99).abs_diff(ms(500)) < ms(100));
    let run = fixed(include_str!("../scenarios/errors-look-fast.hb"), "errors-look-fast", 6);
    assert!(10 * measured(&run, Measure::Errors) < measured(&run, Measure::Load));
    let run = fixed(include_str!("../scenarios/cascading-ejection.hb"), "eject-all", 8);
    assert_eq!(measured(&run, Measure::Goodput), 75);
}

#[test]
#[ignore = "long: up to 400 random runs for each bug"]
fn random_runs_find_every_bug() {
    random_runs_find("balancer", LoadBalancing::DECLARATION.bugs, 0..400);
}

#[test]
fn the_plot_of_queue_depth_ends_at_the_measured_depth() {
    let run =
        play("protocol balancer\nset rate 200\nclient c1\nat 1s set plot queue-depth\nend 2s");
    let diagram = run.diagram();
    let happens_before::diagram::Panel::Plot(plot) = &diagram.panels[0] else { panic!("no plot") };
    let depth = measured(&run, Measure::QueueDepth) as i64;
    assert!(depth > 50, "{depth}");
    assert_eq!(plot.series[0].samples.last(), Some(&(secs(2), depth)));
}
