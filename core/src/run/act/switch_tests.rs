//! Tests that switching a scenario to another protocol keeps its faults and can be undone.

use crate::catalogue::CATALOGUE;
use crate::language::switch;
use crate::play::play;
use crate::process::NodeId;
use crate::protocols::PROTOCOLS;
use crate::run::Run;
use crate::test_seeds::random_seeds;
use crate::world::{TraceEvent, TraceEventKind};
use alloc::format;
use alloc::vec::Vec;

#[test]
fn switching_a_scenario_there_and_back_gives_the_same_run() {
    there_and_back(16);
}

#[test]
#[ignore = "every scenario under every protocol, minutes"]
fn switching_every_scenario_there_and_back_gives_the_same_run() {
    there_and_back(1);
}

/// Tests one in every `stride` pairs of a scenario and a protocol.
fn there_and_back(stride: usize) {
    for (index, entry) in CATALOGUE.iter().enumerate() {
        let here =
            Run::new(entry.text).unwrap_or_else(|errors| panic!("{}: {errors:?}", entry.name));
        let others = PROTOCOLS.iter().map(|known| known.declaration).enumerate();
        for (_, other) in others.filter(|(kind, _)| (index + kind) % stride == 0) {
            let name = format!("{} as {}", entry.name, other.name);
            let servers = here.world().kernel.servers;
            let is_one_a_design = other.runs_designs() != here.declaration().runs_designs();
            if is_one_a_design || !(other.nodes.0..=other.nodes.1).contains(&servers) {
                assert!(here.switched(other.name).is_err(), "{name}");
                continue;
            }
            let there =
                here.switched(other.name).unwrap_or_else(|errors| panic!("{name}: {errors:?}"));
            let mut there =
                Run::new(&there.text).unwrap_or_else(|errors| panic!("{name}: {errors:?}"));
            assert_eq!(there.declaration().name, other.name);
            let back = there.switched(here.declaration().name);
            let back = back.unwrap_or_else(|errors| panic!("{name}: {errors:?}")).text;
            // The text changes only if `chaos` would draw other faults in the other protocol.
            if back != entry.text {
                assert!(back.contains("# chaos "), "{name}: {back}");
                assert_eq!(play(&back).digest(), play(entry.text).digest(), "{name}");
            }
            there.seek(300_000);
            there.counts();
        }
    }
}

#[test]
#[ignore = "long"]
fn a_random_scenario_survives_switching_through_every_protocol() {
    let declared = || PROTOCOLS.iter().map(|known| known.declaration);
    for seed in crate::test_seeds::test_seeds(200) {
        let text = crate::explore::random_text(seed, &[]);
        let from = Run::new(&text).expect("a random text can be read").declaration();
        let mut here = (text.clone(), from);
        for other in declared().filter(|it| !it.runs_designs()).chain([from]) {
            let there = switch(&here.0, here.1, other);
            here = match there {
                Ok(there) => (there.text, other),
                Err(errors) if errors[0].message.contains("cannot run with") => continue,
                Err(errors) => panic!("seed {seed}, {}: {errors:?}\n{}", other.name, here.0),
            };
        }
        if here.0 != text {
            assert!(here.0.contains("# chaos "), "seed {seed}\n{text}\n\n{}", here.0);
        }
    }
}

/// The replicated-log protocols, which can run each other's scenarios in full.
const LOGS: [&str; 3] = ["raft", "multipaxos", "primary-backup"];

fn faults(run: &Run) -> Vec<(u64, TraceEventKind, NodeId, NodeId, u8, u32)> {
    let fault = |event: &&TraceEvent| {
        let not_faults = [
            TraceEventKind::Boot,
            TraceEventKind::Send,
            TraceEventKind::Receive,
            TraceEventKind::Lost,
            TraceEventKind::Timer,
            TraceEventKind::Durable,
            TraceEventKind::Request,
            TraceEventKind::Answer,
            TraceEventKind::GiveUp,
            TraceEventKind::Mark,
            TraceEventKind::Face,
            TraceEventKind::Violated,
            TraceEventKind::Waits,
            TraceEventKind::Doubled,
        ];
        !not_faults.contains(&event.what)
    };
    let summary = |e: &TraceEvent| (e.time_us, e.what, e.node, e.peer, e.sub, e.a);
    run.events().iter().filter(fault).map(summary).collect()
}

#[test]
fn the_faults_are_the_same_at_the_same_times() {
    let mut compared = 0;
    for seed in random_seeds(0..20) {
        // Disk faults are left out, because their effect depends on what was written.
        let text = format!(
            "protocol raft\nnodes 5\nseed {seed}\nclient c1 every 90ms put x\n\
                 client c2 every 130ms get x\nchaos intensity=9 crash partition pause clock link \
                 until 3s\nat 2500ms partition n1 n2 | n3 n4 n5\nend 4s\n"
        );
        let own = Run::new(&text).expect("it can be read");
        let mut all = Vec::new();
        for protocol in PROTOCOLS.iter().map(|known| known.declaration) {
            if LOGS.contains(&protocol.name) {
                let switched = own.switched(protocol.name).expect("it can be switched").text;
                all.push((protocol.name, faults(&play(&switched))));
            }
        }
        assert!(all[0].1.len() > 10);
        for (name, faults) in &all[1..] {
            assert_eq!(*faults, all[0].1, "{name}, seed {seed}");
            compared += 1;
        }
    }
    assert_eq!(compared, 40);
}
