//! Hints for random scenarios.

use super::declare::Admin;
use crate::common::random::*;
use crate::language::{CommandCall, CommandValue, Selector, Timing};
use alloc::string::ToString;

pub(super) const RANDOM_RUNS: RandomRuns = RandomRuns {
    heartbeats: true,
    parameters,
    features,
    command,
    messages: &[
        "vote-request",
        "vote-granted",
        "append",
        "append",
        "stored",
        "stored",
        "heartbeat",
    ],
    replies: &["reply", "redirect"],
    events: &["election", "vote", "vote", "leader", "leader", "append", "commit"],
    rare: &["truncate", "refuse", "step-down"],
    frequent: &["append", "commit", "refuse"],
    reference_checker: true,
    ..RandomRuns::DEFAULT
};

fn parameters(pace: &Pace, seed: u64, kinds: &mut Vec<Kind>) {
    kinds.push(set("heartbeat", exactly(pace.heartbeat_us)));
    kinds.push(set("election-timeout", pace.election));
    // About a third of the runs compact their logs, at intervals from 1 to 60 entries.
    let mut rng = Rng::new(seed, Purpose::Generate, 21);
    if rng.percent(35) {
        let every = *rng.pick(&[1, 2, 5, 10, 20, 60]);
        kinds.push(count("snapshot-every", every));
        kinds.push(count("snapshot-chunk", rng.between(1, 4)));
    }
    // In some runs not all servers are members from the start.
    if rng.percent(15) {
        kinds.push(count("members", rng.between(1, 3)));
    }
}

/// Enables each of the dissertation's extensions in about half of the runs that use any.
fn features(pace: &Pace, rng: &mut Rng, kinds: &mut Vec<Kind>) {
    for name in ["no-op", "pre-vote", "check-quorum"] {
        if rng.percent(50) {
            kinds.push(word(name, "on"));
        }
    }
    match rng.between(0, 9) {
        0..=3 => kinds.push(word("reads", "index")),
        4 | 5 => {
            // Leases rely on clocks, so these runs have no suspensions or drift.
            kinds.push(word("reads", "lease"));
            let bound_us = 2 * pace.latency.high;
            kinds.push(Kind::Timing(Timing::Synchronous { bound_us }));
        }
        _ => {}
    }
    if rng.percent(40) {
        kinds.push(count("batch", rng.between(1, 8)));
        kinds.push(count("in-flight", rng.between(1, 12)));
        if rng.percent(50) {
            kinds.push(count("gather", rng.between(2, 8)));
        }
    }
}

/// A random operator command. It usually goes to the leader, and sometimes to any server.
fn command(rng: &mut Rng, nodes: u64) -> Option<(Selector, CommandCall)> {
    let whom = if rng.percent(80) {
        Selector::Leader
    } else {
        Selector::of([server(rng.between(1, nodes))])
    };
    let one = |rng: &mut Rng| CommandValue::Node(server(rng.between(1, nodes)));
    let (command, arguments) = match rng.between(0, 9) {
        0 | 1 => (Admin::Snapshot, Vec::new()),
        2 | 3 => (Admin::Transfer, alloc::vec![one(rng)]),
        4 | 5 => (Admin::Add, alloc::vec![one(rng)]),
        6 => (Admin::Remove, alloc::vec![one(rng)]),
        7 => (Admin::Learner, alloc::vec![one(rng)]),
        _ => {
            let members = (1..=nodes).filter(|_| rng.percent(60)).map(server);
            let members: Vec<CommandValue> = members.map(CommandValue::Node).collect();
            (Admin::Members, if members.is_empty() { alloc::vec![one(rng)] } else { members })
        }
    };
    Some((whom, CommandCall { name: command.row().name.to_string(), arguments }))
}
