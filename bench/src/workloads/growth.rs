//! How the cost of an event grows with the size of a run.

use super::How;
use crate::measure::{Contest, Line, Sample, US, cpu_millis};
use happens_before::protocols::PROTOCOLS;
use happens_before::run::world_among;

/// Plays this many events, and measures ns per event.
fn cost(text: &str, events: u32) -> Sample {
    let mut world = world_among(text, PROTOCOLS).unwrap_or_else(|wrong| panic!("{wrong:?}"));
    let before = world.kernel.events;
    let (millis, ()) = cpu_millis(|| {
        while world.kernel.events - before < events {
            assert!(world.step(), "clients go on for ever");
            world.kernel.out.clear();
        }
    });
    assert!(world.violations().is_empty(), "{:?}", world.violations());
    let count = u64::from(world.kernel.events - before);
    let also = Some((world.members.committed(), "entries committed"));
    Sample { value: millis * 1e6 / count as f64, count, also, digest: world.kernel.digest_value() }
}

fn text(nodes: u32, laws: &str) -> String {
    // An election among a thousand nodes is slow, so the election timeout is long.
    format!(
        "protocol raft\nnodes {nodes}\nseed 1\nlatency 5ms..10ms\nset heartbeat 100ms\n\
         set election-timeout 300ms..3s\nclient c1 every 50ms put x\nclient c2 every 50ms get x\n{laws}"
    )
}

fn lines(
    workload: &'static str,
    how: &How,
    sizes: &[(u32, u32)],
    unit: &str,
    laws: &str,
) -> Vec<Line> {
    let of = |&(nodes, events): &(u32, u32)| {
        let size = if unit == "nodes" { nodes } else { events };
        let contest = Contest {
            workload,
            setting: &format!("{size} {unit}"),
            unit: "ns/event",
            counts: "events",
            rounds: how.size(1, 7),
        };
        contest.hold(&[(US, &|| cost(&text(nodes, laws), events))])
    };
    sizes.iter().flat_map(of).collect()
}

pub fn nodes(how: &How) -> Vec<Line> {
    by_nodes("nodes", how, "")
}

pub fn fifo(how: &How) -> Vec<Line> {
    by_nodes("fifo", how, "order fifo")
}

fn by_nodes(workload: &'static str, how: &How, laws: &str) -> Vec<Line> {
    let events = how.size(2_000, 1_000_000);
    let sizes = how.size(&[3, 10][..], &[3, 10, 30, 100, 300, 1_000]);
    let sizes: Vec<(u32, u32)> = sizes.iter().map(|&nodes| (nodes, events)).collect();
    lines(workload, how, &sizes, "nodes", laws)
}

pub fn length(how: &How) -> Vec<Line> {
    let sizes = how.size(&[1_000, 10_000][..], &[10_000, 100_000, 1_000_000, 10_000_000]);
    let sizes: Vec<(u32, u32)> = sizes.iter().map(|&events| (5, events)).collect();
    lines("length", how, &sizes, "events", "")
}
