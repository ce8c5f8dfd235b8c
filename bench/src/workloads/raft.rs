//! Our Raft compared with other replicated logs, both on its own and in the simulator.

use super::How;
use crate::measure::{Contest, Line, Sample, US, cpu_millis};
use crate::replication::{self, IN_FLIGHT, Omni, Tikv, throughput};
use happens_before_workloads::{Checks, Ours, Simulated, in_heap, in_world, ticking};

/// One command at a time. Each reaches every disk before the next is proposed.
pub fn closed(how: &How) -> Vec<Line> {
    let commands = how.size(200, 200_000);
    let of = |servers| {
        Contest {
            workload: "raft-closed",
            setting: &format!("{servers} servers, one command at a time, 16 bytes each"),
            unit: "commands/s",
            counts: "messages",
            rounds: how.size(1, 11),
        }
        .hold(&[
            (US, &|| throughput::<Ours>(servers, commands, 1)),
            ("raft", &|| throughput::<Tikv>(servers, commands, 1)),
            ("omnipaxos", &|| throughput::<Omni>(servers, commands, 1)),
            ("raft with skip_bcast_commit", &|| throughput::<Tikv<true>>(servers, commands, 1)),
        ])
    };
    [3, 5].into_iter().flat_map(of).collect()
}

/// 1,024 commands in flight.
pub fn window(how: &How) -> Vec<Line> {
    let commands = how.size(2_000, 1_000_000);
    let of = |servers| {
        Contest {
            workload: "raft-window",
            setting: &format!(
                "{servers} servers, 1,024 commands under way, 16 bytes each, batches"
            ),
            unit: "commands/s",
            counts: "messages",
            rounds: how.size(1, 11),
        }
        .hold(&[
            (US, &|| throughput::<Ours>(servers, commands, 1_024)),
            ("raft", &|| throughput::<Tikv>(servers, commands, 1_024)),
            ("omnipaxos", &|| throughput::<Omni>(servers, commands, 1_024)),
        ])
    };
    [3, 5].into_iter().flat_map(of).collect()
}

/// Five servers with latency and loss. Measures simulated seconds per second.
pub fn events(how: &How) -> Vec<Line> {
    let span_us = how.size(1_000_000, 60_000_000);
    let contest = |setting| Contest {
        workload: "raft-events",
        setting,
        unit: "simulated s/s",
        counts: "commands",
        rounds: how.size(1, 9),
    };
    let timed = |simulate: &dyn Fn() -> Simulated| {
        let (millis, Simulated { commands, messages, digest }) = cpu_millis(simulate);
        let value = span_us as f64 / 1e3 / millis;
        Sample { value, count: commands, also: Some((messages, "messages")), digest }
    };
    let ours = |lines, checks| timed(&|| in_world(5, span_us, lines, checks));
    let peer = |in_flight| timed(&|| in_heap(replication::ticking(5, in_flight), span_us));
    let beside = |setting, ours: &dyn Fn() -> Sample, in_flight| {
        contest(setting).hold(&[(US, ours), ("raft", &|| peer(in_flight))])
    };
    let checked = || ours("disk 0us", Checks::On);
    let unchecked = || ours("disk 0us", Checks::Off);
    let bare = || timed(&|| in_heap(ticking(5), span_us));
    let gathering = || ours("disk 0us\nset gather 1000", Checks::On);
    let syncing = || ours("disk 1ms", Checks::On);
    let all = [
        beside("5 servers, all invariants on, with trace", &checked, IN_FLIGHT),
        beside("5 servers, invariants off, with trace", &unchecked, IN_FLIGHT),
        beside("5 servers, without the world: both in the heap", &bare, IN_FLIGHT),
        beside("5 servers, invariants and trace, both gather commands", &gathering, 1),
        contest("5 servers, invariants and trace, syncs take 1 ms").hold(&[(US, &syncing)]),
    ];
    all.into_iter().flatten().collect()
}
