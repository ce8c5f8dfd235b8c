//! Where replicas go, and how often a failure then loses data.

use super::*;
use core::assert_matches;

/// 50 blocks on 3 racks of 3 machines.
fn fifty_blocks(bug: &str, seed: u64, lines: &str) -> Run {
    play(&format!(
        "protocol hdfs {bug}\nnodes 9\nseed {seed}\nlatency 1ms\ndisk 0ms\nset block-size 1000\n\
         client c1\nat 0s c1 write f 50000\nend 2s\n{lines}"
    ))
}

/// The racks of a block's replicas on such a cluster, from 0.
fn racks(run: &Run, block: u64) -> Vec<u64> {
    let nodes = field(run, "m1", &format!("nodes-{block}"));
    nodes.split(' ').map(|it| (it[1..].parse::<u64>().expect("a node") - 1) / 3).collect()
}

fn replicas_by_rack(run: &Run, block: u64) -> [usize; 3] {
    [0, 1, 2].map(|rack| racks(run, block).iter().filter(|it| **it == rack).count())
}

#[test]
fn one_replica_is_on_the_writers_node_and_two_are_in_another_rack() {
    let run = play(&format!(
        "{QUICK}nodes 9\nset block-size 1000\nclient c1 at n2\nat 0s c1 write f 30000"
    ));
    assert_eq!(field(&run, "n2", "replicas"), "30");
    for block in 1..=30 {
        assert_matches!(replicas_by_rack(&run, block), [1, 2, 0] | [1, 0, 2], "block {block}");
    }
}

#[test]
fn further_replicas_respect_the_limit_for_each_rack() {
    for replication in [4, 5, 6] {
        let run = fifty_blocks("", 1, &format!("set replication {replication}"));
        for block in 1..=50 {
            let counts = replicas_by_rack(&run, block);
            assert_eq!(counts.iter().sum::<usize>(), replication);
            assert!(counts.iter().all(|it| *it <= (replication - 1) / 3 + 2), "{counts:?}");
        }
    }
    let run = play(&format!(
        "{QUICK}nodes 12\nset racks 2\nset replication 5\nset block-size 1\nclient c1 at n1\n\
         at 0s c1 write f 60"
    ));
    for block in 1..=60 {
        assert_eq!(field(&run, "m1", &format!("racks-{block}")), "2");
    }
}

#[test]
fn a_block_in_one_rack_is_moved_when_another_rack_returns() {
    let run = play(&format!(
        "{QUICK}nodes 6\nset racks 2\nset recheck-interval 0s\nclient c1\nat 0s crash n4 n5 n6\n\
         at 40s c1 write f\nat 50s restart n4 n5 n6\nend 70s\nexpect m1 dead 3 at 39s\n\
         expect m1 single-rack 1 at 49s"
    ));
    assert!(run.verdicts().iter().all(|it| !it.fails));
    assert_eq!(fields(&run, "m1", ["replicas-1", "racks-1", "copies"]), ["3", "2", "1"]);
}

/// Compares the share of runs that lose data with the computed one, to three standard errors.
fn loses_data(runs: u64) {
    let (rack, three) = ("at 1500ms wipe n4 n5 n6", &*"at 1500ms wipe random\n".repeat(3));
    let random = "with bug ignore-racks";
    for (bug, fault, expected) in
        [(random, rack, 0.4505), ("", rack, 0.0), (random, three, 0.4505), ("", three, 0.3904)]
    {
        let loses = |seed: &u64| violated(&fifty_blocks(bug, *seed, fault)).contains(&"Durability");
        let share = (0..runs).filter(loses).count() as f64 / runs as f64;
        let error = 3.0 * libm::sqrt(expected * (1.0 - expected) / runs as f64);
        std::println!("seeds 0..{runs}: {share}, expected {expected}");
        assert!((share - expected).abs() <= error, "{bug} {fault}: {share}");
    }
}

#[test]
fn racks_decide_how_often_a_failure_loses_data() {
    loses_data(25);
}

#[test]
#[ignore = "long"]
fn racks_decide_how_often_a_failure_loses_data_in_many_runs() {
    loses_data(4_000);
}
