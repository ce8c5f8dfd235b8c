//! Random runs. Those with one partition test its replication with key-value clients. The others
//! add producers, consumers and an operator's commands.

use crate::kit::*;
use alloc::format;

/// The parameters that have no effect on a run with one partition and no consumers.
const CLUSTER_PARAMETERS: [&str; 7] = [
    "partitions",
    "resizable",
    "in-flight",
    "assignor",
    "work",
    "consumer-timeout",
    "rebalance-timeout",
];

/// These keys fall into different partitions, and some of them move when one is added.
const KEYS: [&str; 4] = ["x", "y", "u", "v"];

pub fn adjust(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
    let has_one_partition = draft.get("set partitions").is_none_or(|count| count == "1");
    if has_one_partition && draft.get("set consumers").is_none() {
        for parameter in CLUSTER_PARAMETERS {
            draft.remove(&format!("set {parameter}"));
        }
        // The generator makes the runs of protocols with services five times as long.
        set_length(draft, 5);
        return;
    }
    let end_us = set_length(draft, 16);
    let consumers = draft.get("set consumers").and_then(|count| count.parse().ok());
    let consumers = consumers.unwrap_or(*rng.pick(&[0, 1, 2, 2, 3, 3]));
    draft.put(format!("set consumers {consumers}"));
    // Resizable topics have fewer guarantees, so most runs turn resizing off.
    if rng.percent(50) {
        draft.put("set resizable off");
    }
    add_producers(draft, latency_us, end_us, rng);
    for _ in 0..rng.between(0, consumers) {
        let (consumer, at_us) = (rng.between(1, consumers), rng.between(0, end_us / 2));
        draft.put(format!("at {at_us}us tell k{consumer} leave"));
        draft.put(format!("at {}us tell k{consumer} join", rng.between(at_us, at_us + end_us / 4)));
    }
    // Chaos rarely pauses a consumer for long enough that another one gets ahead of it.
    if consumers > 1 && rng.percent(40) {
        let (consumer, pause_us) = (rng.between(1, consumers), rng.between(end_us / 8, end_us / 2));
        draft.put(format!("when process of k{consumer}: pause k{consumer} for {pause_us}us"));
    }
    if draft.is_set("resizable", "on") {
        draft.put(format!("at {}us tell n1 add-partition", rng.between(0, end_us / 2)));
    }
}

/// Divides the length of the run and of its chaos, and returns the new end.
fn set_length(draft: &mut Draft, divisor: u64) -> u64 {
    let end_us = draft.get("end").and_then(|end| end.strip_suffix("us")?.parse::<u64>().ok());
    let end_us = end_us.unwrap_or(0) / divisor;
    let faults = draft.get("chaos").and_then(|line| line.split_once(" from "));
    if let Some((faults, _)) = faults {
        draft.put(format!("chaos {faults} from {}us until {}us", end_us / 10, end_us / 10 * 9));
        draft.put(format!("end {end_us}us"));
    }
    end_us
}

/// c1 becomes a producer, and other clients may. A client's regular operations wait for each
/// other, so only the bursts put several batches in flight.
fn add_producers(draft: &mut Draft, latency_us: u64, end_us: u64, rng: &mut Rng) {
    let mut sends = KEYS.map(|key| format!("send {key}")).join(" or ");
    if rng.percent(20) {
        draft.put("set topics 2");
        sends += " or send-to t1 x or send-to t1 u";
    }
    let mut has_store_clients = false;
    for client in 1..=3 {
        if draft.get(&format!("client c{client}")).is_none() {
            break;
        }
        if client > 1 && rng.percent(30) {
            has_store_clients = true;
            continue;
        }
        draft.put(format!("client c{client} every {}us {sends}", latency_us * rng.between(4, 16)));
        for _ in 0..rng.between(1, 3) {
            let (at_us, key) = (rng.between(0, end_us), rng.pick(&KEYS));
            for _ in 0..rng.between(2, 7) {
                draft.put(format!("at {at_us}us c{client} send {key}"));
            }
        }
    }
    // A producer that gives up has to start a new epoch.
    if !has_store_clients && rng.percent(40) {
        draft.put("set client-tries 3");
    }
}
