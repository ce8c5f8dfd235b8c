//! Raft beside others' replicated logs: without a world, and in one.

use super::How;
use crate::measure::{Contest, Line, Sample, US, cpu_millis};
use crate::replication::{Omni, Tikv, events, throughput};
use happens_before_workloads::{Checks, Ours, simulate};

/// One command after the other; each is on all disks before the next.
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
        ])
    };
    [3, 5].into_iter().flat_map(of).collect()
}

/// 1,024 commands under way.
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

/// Latency and loss, five servers: simulated seconds a second.
pub fn events(how: &How) -> Vec<Line> {
    let span_us = how.size(300_000, 60_000_000);
    let contest = |setting| Contest {
        workload: "raft-events",
        setting,
        unit: "simulated s/s",
        counts: "commands",
        rounds: how.size(1, 5),
    };
    let ours = |lines, checks| {
        let (millis, done) = cpu_millis(|| simulate(5, span_us, lines, checks));
        Sample::of(span_us as f64 / 1e3 / millis, done)
    };
    let peer = || events::simulate(5, span_us);
    let mut lines = contest("5 servers, syncs at once, all checks on, with trace")
        .hold(&[(US, &|| ours("disk 0us", Checks::All)), ("raft", &peer)]);
    lines.extend(
        contest("5 servers, syncs at once, invariants off, with trace")
            .hold(&[(US, &|| ours("disk 0us", Checks::History)), ("raft", &peer)]),
    );
    lines.extend(
        contest("5 servers, syncs at once, checks and trace, ours with `set gather 8`")
            .hold(&[(US, &|| ours("disk 0us\nset gather 8", Checks::All)), ("raft", &peer)]),
    );
    let setting = "5 servers, syncs take 1 ms, all checks on, with trace";
    lines.extend(contest(setting).hold(&[(US, &|| ours("disk 1ms", Checks::All))]));
    lines
}
