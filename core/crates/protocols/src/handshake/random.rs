//! Random runs, in which the parties call and pay while the intruder makes random moves.

use super::party::window::COUNTER_LIMIT;
use crate::kit::*;
use alloc::format;

/// Each command with its weight.
const COMMANDS: [(&str, u64); 18] = [
    ("n1 call-bob", 5),
    ("n1 call-mallory", 1),
    ("n2 call-alice", 1),
    ("n2 call-mallory", 1),
    ("n1 pay", 12),
    ("n2 pay", 3),
    ("n3 forward", 4),
    ("n3 re-encrypt", 2),
    ("n3 swap-share", 2),
    ("n3 alter", 4),
    ("n3 pose", 2),
    ("n3 replay", 4),
    ("n3 forge", 2),
    ("n3 invite", 1),
    ("n3 hold", 1),
    ("n3 relay", 4),
    ("n3 intercept", 2),
    ("n3 resend", 3),
];

/// The length of a run, in multiples of the longest latency.
const LATENCIES: u64 = 300;

pub(super) fn adjust(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
    let end_us = LATENCIES * latency_us;
    draft.put(format!("end {end_us}us"));
    draft.put("at 1ms tell n1 call-bob");
    if rng.percent(15) && draft.get("set certificate-lifetime").is_none() {
        draft.put(format!("set certificate-lifetime {}us", rng.between(latency_us, end_us)));
    }
    for party in ["n1", "n2"] {
        if rng.percent(25) {
            draft.put(format!("at {}us tell {party} leak-key", rng.between(1, end_us)));
        }
    }
    if rng.percent(2) {
        draft.put(format!("at {}us timeout n3", end_us - 10 * latency_us));
    }
    let weighted: Vec<&str> = COMMANDS
        .into_iter()
        .flat_map(|(command, weight)| (0..weight).map(move |_| command))
        .collect();
    let mut time_us = rng.between(1, 12 * latency_us);
    while time_us < end_us {
        match *rng.pick(&weighted) {
            "n3 resend" => {
                draft.put(format!("at {time_us}us tell n3 resend {}", rng.between(1, 20)))
            }
            command => draft.put(format!("at {time_us}us tell {command}")),
        }
        time_us += rng.between(1, 8 * latency_us);
    }
    if rng.percent(10) {
        let (time_us, counter) = (end_us - 10 * latency_us, COUNTER_LIMIT - rng.between(0, 1));
        draft.put(format!("at {time_us}us tell n1 pay-numbered {counter}"));
    }
}
