//! The controller against the examples in Kubernetes' documentation, and under faults.

use super::super::declare::{Event, Invariant};
use super::*;
use crate::common::traffic::autoscaler::recommend;

/// The fewest servers that were ready, and the most that ran, as the servers themselves show it.
fn extremes(run: &Run, at_start: usize) -> (usize, usize) {
    let (mut ready, mut running) = (at_start, at_start);
    let mut extremes = (ready, running);
    for event in run.events().iter().filter_map(Event::of) {
        match event {
            Event::Start => running += 1,
            Event::Ready => ready += 1,
            Event::Drain => ready -= 1,
            Event::Stop => running -= 1,
            _ => {}
        }
        extremes = (extremes.0.min(ready), extremes.1.max(running));
    }
    extremes
}

#[test]
fn ten_replicas_roll_with_at_least_eight_ready_and_at_most_thirteen_running() {
    let run = steady(
        "nodes 20\nset controllers 1\nset spares 10\nset rate 20\nat 100ms set version 2\nend 6s",
    );
    assert_eq!(extremes(&run, 10), (8, 13));
    assert_eq!([number(&run, "k1", "deployed"), number(&run, "k1", "running")], [2, 10]);
    assert_eq!(measured(&run, Measure::OverallErrors), 0);
}

#[test]
fn fifty_servers_at_ninety_percent_become_sixty() {
    // Each gets a request of 450 ms twice a second. The first measurement includes the empty start.
    let run = steady(
        "nodes 70\nset controllers 1\nset spares 20\nset rate 100\nset service-time 450ms\n\
         set target-utilisation 75\nset sync-interval 500ms\nset health-interval 10s\n\
         at 2200ms set autoscale on\nend 3100ms",
    );
    assert_eq!([number(&run, "k1", "utilisation"), number(&run, "k1", "replicas")], [90, 60]);
}

#[test]
fn the_autoscaler_tolerates_ten_percent_and_counts_starting_servers() {
    assert_eq!([44, 45, 55, 56].map(|percent| recommend(50, 50, percent, 50)), [44, 50, 50, 56]);
    assert_eq!([2, 4, 6].map(|replicas| recommend(replicas, 2, 100, 50)), [4, 4, 6]);
}

#[test]
fn a_deployment_loses_no_request_whenever_the_controller_crashes() {
    for strategy in ["rolling", "blue-green"] {
        for at in (100..1_500).step_by(170) {
            let run = steady(&format!(
                "nodes 4\nset controllers 1\nset spares 2\nset balancers 2\nset rate 10\n\
                 set service-time 150ms\nset strategy {strategy}\nset start-up 300ms\n\
                 set keep-old 200ms\nset health-interval 2s\ndisk 20ms\nat 100ms set version 2\n\
                 at {at}ms crash k1\nat {}ms restart k1\nend 4500ms",
                at + 200
            ));
            let state = ["deployed", "in-service", "running"].map(|it| number(&run, "k1", it));
            let errors = measured(&run, Measure::OverallErrors);
            assert_eq!((state, errors), ([2, 2, 2], 0), "{strategy}, crash at {at} ms");
        }
    }
}

#[test]
fn a_server_drains_until_an_unreachable_balancer_times_out() {
    let mut run = steady(
        "nodes 2\nset controllers 1\nset rate 10\nset drain-timeout 2s\n\
         at 100ms cut k1->b1\nat 200ms set replicas 1\nend 3s",
    );
    assert_eq!(number(&run, "k1", "running"), 1);
    run.seek(ms(2_200));
    assert_eq!([number(&run, "k1", "running"), measured(&run, Measure::OverallErrors)], [2, 0]);
}

/// How many of 32 servers run versions 1 and 2, if the first ten ran at the start.
fn versions(run: &Run) -> [usize; 2] {
    let mut is_running: [bool; 32] = core::array::from_fn(|server| server < 10);
    for event in run.events() {
        if let Some(kind @ (Event::Start | Event::Stop)) = Event::of(event) {
            is_running[event.node.index()] = kind == Event::Start;
        }
    }
    let running = (1..=32).filter(|number| is_running[number - 1]);
    let versions: Vec<u64> = running.map(|it| number(run, &format!("n{it}"), "version")).collect();
    [1, 2].map(|wanted| versions.iter().filter(|&&version| version == wanted).count())
}

/// Ten replicas, and a version 2 that never becomes ready.
fn stuck(lines: &str) -> Run {
    steady(&format!(
        "nodes 32\nset controllers 1\nset spares 22\nset rate 10\nset max-surge 30\n\
         set max-unavailable 20\nset defect never-ready\nset start-up 300ms\n\
         at 100ms set version 2\n{lines}\nend 5s"
    ))
}

#[test]
fn scaling_a_stuck_rollout_from_ten_to_fifteen_gives_eleven_old_and_seven_new() {
    assert_eq!(versions(&stuck("")), [8, 5]);
    // Kubernetes' example has a surge of 3 servers before and after.
    let run = stuck("at 2100ms set max-surge 20\nat 2100ms set replicas 15");
    assert_eq!(versions(&run), [11, 7]);
    assert_eq!([number(&run, "k1", "in-service"), measured(&run, Measure::OverallErrors)], [11, 0]);
}

#[test]
fn scaling_in_shrinks_both_versions_of_a_stuck_rollout() {
    assert_eq!(versions(&stuck("at 2s set replicas 5")), [4, 3]);
}

#[test]
fn a_rollback_keeps_the_servers_that_scaling_has_just_started() {
    let run = stuck("at 2s set replicas 15\nat 2100ms set version 1");
    assert_eq!((versions(&run), number(&run, "k1", "in-service")), ([15, 0], 15));
}

#[test]
fn the_old_set_of_a_stuck_blue_green_deployment_follows_the_replicas() {
    for replicas in [4, 15] {
        let run = stuck(&format!("set strategy blue-green\nat 2s set replicas {replicas}"));
        assert_eq!(versions(&run), [replicas; 2]);
        assert_eq!(number(&run, "k1", "in-service"), replicas as u64);
    }
}

#[test]
fn scaling_in_leaves_room_for_a_blue_green_deployment_that_begins_with_it() {
    let run = steady(
        "nodes 4\nset controllers 1\nset spares 2\nset rate 10\nset strategy blue-green\n\
         at 100ms set replicas 1\nat 100ms set version 2\nend 4s",
    );
    assert_eq!(number(&run, "k1", "deployed"), 2);
}

#[test]
fn the_old_set_leaves_the_new_one_its_machines() {
    let run = steady(
        "nodes 5\nset controllers 1\nset spares 4\nset rate 10\nset strategy blue-green\n\
         at 100ms set replicas 3\nat 100ms set version 2\nend 4s",
    );
    assert_eq!([number(&run, "k1", "deployed"), number(&run, "k1", "in-service")], [2, 3]);
}

#[test]
fn it_is_too_early_to_judge_the_versions_while_a_deployment_is_stuck() {
    let run = stuck("");
    let judgement = run.world().judgement(Invariant::OneVersion.index(), run.time_us());
    assert_eq!(judgement, Judgement::TooEarly("version 2 is still being deployed".into()));
}
