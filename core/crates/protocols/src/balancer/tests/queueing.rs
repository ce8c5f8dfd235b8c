//! Simulated latencies against the values of queueing theory. Each tolerance is about three
//! standard errors. The runs are so long that the empty start does not matter.

use super::super::{LoadBalancing, Node};
use crate::kit::*;
use crate::testing::{assert_within_percent, process, world};
use crate::world::World;
use alloc::format;

/// Runs an open loop with next to no network delay, until so many requests are done.
fn simulate(lines: &str, requests: u64) -> World {
    let mut world = world::<LoadBalancing>(&format!(
        "protocol balancer\nseed 1\nlatency 1us\nclient c1\nset queue 100000\nset timeout 600s\n\
         set health-interval 600s\n{lines}\n"
    ));
    while world.members.meter().is_none_or(|meter| meter.total(Measure::Goodput) < requests) {
        assert!(world.step());
        world.kernel.out.clear();
    }
    assert_eq!((read(&world, Measure::OverallErrors), world.violations()), (0.0, &[][..]));
    world
}

fn read(world: &World, measure: Measure) -> f64 {
    let meter = world.members.meter().expect("the run has load");
    meter.read(measure, world.kernel.now_us).expect("there were replies") as f64
}

/// The mean latency in milliseconds.
fn mean(world: &World) -> f64 {
    read(world, Measure::OverallMeanLatency) / 1e3
}

#[test]
fn a_random_pick_at_half_load_takes_two_service_times() {
    let world = simulate("nodes 4\nset policy random\nset service-time 10ms\nset rate 200", 8_000);
    assert_within_percent("mean latency", mean(&world) / 10.0, 2.0, 12.0);
}

#[test]
fn two_choices_at_half_load_take_little_more_than_one() {
    let lines = "nodes 20\nset policy two-choices\nset service-time 10ms\nset rate 1000";
    assert_within_percent("mean latency", mean(&simulate(lines, 4_000)) / 10.0, 1.2657, 8.0);
}

#[test]
fn littles_law_holds_for_open_and_closed_loops() {
    for users in [0, 12] {
        let lines = format!("nodes 2\nset service-time 10ms\nset rate 160\nset users {users}");
        let world = simulate(&lines, 2_000);
        let Node::Client(client) = process::<LoadBalancing>(&world, NodeId(3)) else { panic!() };
        let per_ms = 2_000.0 / (world.kernel.now_us as f64 / 1e3);
        assert_within_percent(
            "open requests",
            client.mean_open().parse().expect("a number"),
            per_ms * mean(&world),
            3.0,
        );
    }
}

#[test]
#[ignore = "long: a million requests"]
fn a_random_pick_is_an_mm1_queue() {
    let lines = |rate| format!("nodes 2\nset policy random\nset service-time 2ms\nset rate {rate}");
    assert_within_percent("mean latency", mean(&simulate(&lines(500), 100_000)) / 2.0, 2.0, 3.5);
    let world = simulate(&lines(900), 900_000);
    assert_within_percent("mean latency", mean(&world) / 2.0, 10.0, 6.5);
    assert_within_percent("p99", read(&world, Measure::OverallP99) / 2e3, 46.05, 12.0);
}

#[test]
#[ignore = "long: 400,000 requests to 100 servers"]
fn two_choices_among_a_hundred_servers_are_close_to_the_supermarket_model() {
    let lines = |rate| {
        format!("nodes 100\nset policy two-choices\nset service-time 100ms\nset rate {rate}")
    };
    assert_within_percent(
        "mean latency",
        mean(&simulate(&lines(500), 100_000)) / 100.0,
        1.2657,
        2.0,
    );
    assert_within_percent(
        "mean latency",
        mean(&simulate(&lines(900), 300_000)) / 100.0,
        2.6141,
        5.0,
    );
}

#[test]
#[ignore = "long: 500,000 requests"]
fn ten_workers_behind_one_queue_are_an_mmc_queue() {
    let world = simulate("nodes 1\nset workers 10\nset service-time 10ms\nset rate 900", 500_000);
    assert_within_percent("mean latency", mean(&world) / 10.0, 1.6687, 5.0);
}
