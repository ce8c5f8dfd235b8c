//! Random runs with as many faulty generals as the algorithm tolerates, or fewer.

use crate::kit::*;
use alloc::format;

const BEHAVIOURS: [&str; 6] =
    ["silent", "lies", "equivocates", "replays", "says-both", "says-both"];

pub(super) fn adjust(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
    let given = draft.get("set traitors").and_then(|count| count.parse().ok());
    let traitors: u64 = given.unwrap_or(*rng.pick(&[1, 1, 2, 2]));
    let needed = if draft.is_set("messages", "signed") { traitors + 2 } else { 3 * traitors + 1 };
    let generals = (needed + rng.pick(&[0, 0, 1, 2])).clamp(2, 10);
    draft.put(format!("nodes {generals}"));
    draft.put(format!("set traitors {traitors}"));
    draft.put(format!("end {}us", 12 * latency_us));
    draft.remove("chaos");
    if rng.percent(25) {
        // Chaos chooses its traitors at the start, and this ends it before its first crash.
        return draft.put("chaos intensity=1 crash until 1ms");
    }
    for turn in 0..traitors {
        // A treacherous commander is the harder case.
        let faulty = if turn == 0 && rng.percent(40) { 1 } else { rng.between(1, generals) };
        match rng.between(0, 9) {
            0 => draft.put(format!("at {}us crash n{faulty}", rng.between(1, 5 * latency_us))),
            1..=4 => draft.put(format!("at 0ms traitor n{faulty} {}", rng.pick(&BEHAVIOURS))),
            _ => {
                for to in (2..=generals).filter(|&to| to != faulty) {
                    let order = rng.pick(&["attack", "attack", "retreat", "nothing"]);
                    draft.put(format!("at 0ms traitor n{faulty} says-{order} n{to}"));
                }
            }
        }
    }
}
