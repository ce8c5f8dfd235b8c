//! Synchronous failover under faults that follow each other faster than it can recover.

use super::*;
use crate::draw::Purpose;
use crate::test_seeds::test_seeds;

const DESIGN: &str = "part users users; part app service; part db database
    request users view -> app; request users check -> app; request users edit -> app
    on app view: get db replica; on app check: get db; on app edit: put db
    set users rate 60; set users keys 20; set app instances 2; set app timeout 100ms
    set db replicas 2; set db replication sync; set db failover on; set db failover-after 100ms
    set max-staleness 0ms; latency 1ms..15ms; disk 1ms..10ms; duplicate 5%; loss 2%; reorder 5%
    at 5s loss 0%; at 5s reorder 0%; end 7s
    expect no acknowledged write is lost; expect staleness is bounded
    expect availability > 70% from 6s to 7s";

fn faults(seed: u64) -> String {
    const NODES: [&str; 5] = ["db-primary", "db-replica-1", "db-replica-2", "db-monitor", "app-1"];
    let (mut rng, mut at) = (Rng::new(seed, Purpose::Generate, 0), 0);
    let mut lines = format!("seed {seed}");
    while at < 4_000 {
        at += rng.between(20, 500);
        let (first, length) = (rng.between(0, 3), rng.between(5, 500));
        let [node, other] = [first, first + rng.between(1, 4)].map(|it| NODES[it as usize % 5]);
        let fault = match rng.between(0, 5) {
            0 => format!("crash {node}; at {}ms restart {node}", at + length),
            1 => format!("cut {node}->{other}; at {}ms heal", at + length),
            2 => format!("partition {node} app-1 | app-2; at {}ms heal", at + length),
            3 => format!("clog {node}--{other} for {length}ms"),
            4 => format!("pause {node} for {length}ms"),
            _ => format!("disk {node} slow by 80ms for {length}ms"),
        };
        lines += &format!("; at {at}ms {fault}");
    }
    lines
}

#[test]
fn no_write_is_lost_and_no_read_is_stale_and_service_returns() {
    for seed in test_seeds(90) {
        std::println!("seed {seed}");
        passes(DESIGN, &faults(seed));
    }
}

#[test]
#[ignore = "long"]
fn these_faults_expose_the_bugs_in_failover() {
    for bug in [Rule::PromoteInSync, Rule::NeedLease].map(|rule| rule.row().name) {
        let protocol = format!("system with bug {bug}");
        let text = |seed| scenario(DESIGN, &faults(seed)).replacen("system", &protocol, 1);
        assert!(
            (0..300)
                .any(|seed| !crate::testing::play_unjudged(&text(seed)).violations().is_empty()),
            "{bug}"
        );
    }
}
