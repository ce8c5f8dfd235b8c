//! Hints for random scenarios.

use crate::common::random::*;
use crate::language::{Action, CommandCall, CommandValue, OperationCall, Selector};

pub(super) const RANDOM_RUNS: RandomRuns = RandomRuns {
    operation_steps: |nodes| 3 * nodes.min(4) + 3,
    parameters,
    messages: &[
        "store", "store", "taken", "fetch", "have", "compare", "differ", "hashes", "leaves",
    ],
    replies: &["written", "found"],
    events: &["put", "put", "written", "read", "siblings", "hint"],
    rare: &["repair", "delivered", "too-few", "compared", "descend", "send-leaves"],
    frequent: &["compared", "read", "siblings", "descend"],
    ..RandomRuns::DEFAULT
};

/// Chooses N, R, W and the other settings at random.
fn parameters(pace: &Pace, seed: u64, kinds: &mut Vec<Kind>) {
    let mut rng = Rng::new(seed, Purpose::Generate, 24);
    kinds.push(count("n", rng.between(1, pace.nodes.min(5))));
    if rng.percent(50) {
        kinds.push(count("r", rng.between(0, pace.nodes.min(5))));
        kinds.push(count("w", rng.between(0, pace.nodes.min(5))));
    }
    let sometimes = |rng: &mut Rng, percent, name: &str, other: &str, kinds: &mut Vec<Kind>| {
        if rng.percent(percent) {
            kinds.push(word(name, other));
        }
    };
    let quorum = *rng.pick(&["strict", "strict", "as-set", "sloppy", "sloppy"]);
    kinds.push(word("quorum", quorum));
    if rng.percent(35) {
        kinds.push(word("conflicts", "last-write-wins"));
        // Resolutions range from 1 µs to 2 s, so that timestamps can be equal.
        let step_us = *rng.pick(&[1, 1, 1_000, 100_000, 2_000_000]);
        kinds.push(set("resolution", exactly(step_us)));
    }
    sometimes(&mut rng, 30, "read-repair", "off", kinds);
    let anti_entropy = *rng.pick(&["off", "on", "merkle"]);
    kinds.push(word("anti-entropy", anti_entropy));
    let round_us = 2 * pace.latency.high + 2 * pace.disk.high;
    let silence_us = (round_us * rng.between(50, 300) / 100).max(1_000);
    kinds.push(set("silence", exactly(silence_us)));
    kinds.push(set("hand-off", exactly((round_us * rng.between(100, 800) / 100).max(1_000))));
    kinds.push(set("compare", exactly((round_us * rng.between(200, 1_500) / 100).max(1_000))));
    if anti_entropy == "merkle" {
        kinds.push(count("tree-depth", rng.between(0, 4)));
        more_keys(round_us, &mut rng, kinds);
    }
}

/// Gives the Merkle trees more to cover than the clients' few keys: loaded keys and tombstones.
fn more_keys(round_us: u64, rng: &mut Rng, kinds: &mut Vec<Kind>) {
    let mut at = |rng: &mut Rng, action| {
        kinds.push(Kind::At { time_us: round_us * rng.between(1, 100), action });
    };
    let arguments = alloc::vec![CommandValue::Number(rng.between(1, 12))];
    let load = CommandCall { name: "load".into(), arguments };
    let whom = if rng.percent(50) { Selector::All } else { Selector::Random };
    at(rng, Action::Tell(whom, load));
    for key in ["u", "v", "w"] {
        let delete = OperationCall { name: "delete".into(), arguments: alloc::vec![key.into()] };
        at(rng, Action::Request(Name { prefix: 'c', number: 1 }, delete));
    }
}
