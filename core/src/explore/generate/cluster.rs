//! Draws the cluster of a random scenario: its size, its timing and its clients.

use super::network::{add_link_rates, network, random_latency};
use super::workload::client_line;
use super::{HintedProtocol, Shape};
use crate::draw::Purpose;
use crate::language::*;
use crate::rng::Rng;
use crate::world::Pace;
use alloc::string::ToString;
use alloc::vec::Vec;

/// Draws the servers, network, disks, timeouts and clients, and decides how long the run is.
pub(super) fn add_cluster(protocol: HintedProtocol, seed: u64, kinds: &mut Vec<Kind>) -> Shape {
    let mut rng = Rng::new(seed, Purpose::Generate, 1);
    let nodes = *rng.pick(&[1, 2, 3, 3, 3, 3, 3, 4, 4, 5, 5, 5, 5, 5, 6, 7]);
    let unit_us = *rng.pick(&[1_000, 2_000, 5_000, 10_000, 20_000]);
    kinds.push(Kind::Nodes(nodes as u16));
    let latency = random_latency(&mut rng, unit_us);
    kinds.push(network(None, LinkSetting::Latency(latency, Spread::Uniform)));
    let mean_us = (latency.low + latency.high) / 2;
    let (low, high) = *rng.pick(&[(5, 20), (10, 100), (10, 100), (50, 300), (100, 600)]);
    let disk = Range { low: unit_us * low / 100, high: unit_us * high / 100 };
    kinds.push(Kind::Disk(disk));
    add_link_rates(&mut rng, nodes, unit_us, kinds);
    let (heartbeat_us, election) = random_timeouts(&mut rng, latency, disk);
    let pace = Pace::new(latency, disk, heartbeat_us, election, nodes);
    (protocol.hints.parameters)(&pace, seed, kinds);
    let mut features = Rng::new(seed, Purpose::Generate, 9);
    if features.percent(60) {
        (protocol.hints.features)(&pace, &mut features, kinds);
    }
    let operation_us = 4 * mean_us + disk.low + disk.high;
    let clients = *rng.pick(&[1, 2, 2, 3, 3, 4]);
    let mut rng = Rng::new(seed, Purpose::Generate, 2);
    let mut cycle_us = 0;
    for number in 1..=clients {
        let every_us = (mean_us * rng.between(50, 1_200) / 100).max(1_000);
        cycle_us += operation_us + every_us / 2;
        kinds.push(client_line(protocol, &mut rng, number, nodes, every_us));
    }
    let client_timeout_us = (operation_us * rng.between(100, 500) / 100).max(1_000);
    kinds.push(set_duration(
        "client-timeout",
        Range { low: client_timeout_us, high: client_timeout_us },
    ));
    let tries = Value::Count(rng.between(3, 20));
    kinds.push(Kind::Set { node: None, name: "client-tries".to_string(), value: tries });
    // The run lasts as long as this number of steps would take without faults.
    let steps = rng.between(5_000, 12_000);
    let cycle_us = cycle_us / clients;
    let steps_per_heartbeat = if protocol.hints.heartbeats { 2 * nodes - 1 } else { 0 };
    let steps_per_second = clients * (protocol.hints.operation_steps)(nodes) * 1_000_000 / cycle_us
        + steps_per_heartbeat * 1_000_000 / heartbeat_us;
    let end_us = (steps * 1_000_000 / steps_per_second.max(1)).max(200 * cycle_us / clients);
    Shape {
        protocol,
        nodes: nodes as u16,
        clients: clients as u16,
        latency_us: mean_us,
        election_us: election.high,
        end_us: end_us.min(3_000_000_000),
    }
}

fn set_duration(name: &str, range: Range) -> Kind {
    Kind::Set { node: None, name: name.to_string(), value: Value::Duration(range) }
}

/// The heartbeat interval and the election timeout, mostly in a ratio that keeps a leader stable.
fn random_timeouts(rng: &mut Rng, latency: Range, disk: Range) -> (u64, Range) {
    let mean_us = (latency.low + latency.high) / 2;
    let heartbeat_us = (mean_us * rng.between(100, 400) / 100).max(1_000);
    let round_trip_us = 2 * latency.high + 2 * disk.high;
    let base_us = (2 * heartbeat_us).max(round_trip_us);
    let low = (base_us * rng.between(70, 250) / 100).max(2_000);
    // A narrow range splits votes.
    let width_percent = *rng.pick(&[105, 120, 150, 150, 200, 200, 300]);
    let election = Range { low, high: low * width_percent / 100 };
    (heartbeat_us, election)
}
