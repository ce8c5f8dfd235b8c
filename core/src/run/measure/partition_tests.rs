//! Tests the report on a partition.

use crate::draw::Purpose;
use crate::process::NodeId;
use crate::protocols::DECLARATIONS;
use crate::rng::Rng;
use crate::run::{PartitionReport, Run, VerdictStatus};
use crate::test_seeds::test_seeds;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

fn report(protocol: &str) -> PartitionReport {
    let text = crate::catalogue::find("cap-side-by-side").expect("in the catalogue").text;
    let switched = Run::new(text).and_then(|run| run.switched(protocol)).expect("switches");
    let mut run = Run::new(&switched.text).expect("a valid scenario");
    run.finish();
    run.partition_report().expect("it has a partition")
}

#[test]
fn no_protocol_is_both_consistent_and_available() {
    for protocol in ["raft", "abd"] {
        let sides = report(protocol).sides;
        assert_eq!((&*sides[1].servers, sides[1].answered), ("n4 n5", 0), "{protocol}");
        assert!(sides[0].answered > 0 && sides[1].requests > 0, "{protocol}");
        assert!(sides.iter().all(|side| side.stale_reads + side.lost_writes == 0), "{protocol}");
    }
    for protocol in ["dynamo", "crdt"] {
        let PartitionReport { sides, converged_us, .. } = report(protocol);
        assert!(sides.iter().all(|side| side.answered > 0), "{protocol}");
        assert!(sides.iter().any(|side| side.stale_reads > 0), "{protocol}");
        assert!(sides.iter().all(|side| side.lost_writes == 0), "{protocol} keeps siblings");
        assert!(converged_us.is_some_and(|us| us > 0), "{protocol}");
    }
    assert!(report("crdt").latency_us < report("raft").latency_us);
}

/// With N = 3 and R = W = 1 a read misses the last write with probability C(2, 1) / C(3, 1).
#[test]
fn a_read_from_one_of_three_replicas_misses_the_write_two_times_in_three() {
    let stale = |(writer, reader): (u32, u32)| {
        let mut run = Run::new(&format!(
            "protocol dynamo\nset quorum as-set\nset r 1\nset w 1\n\
                 client c1 at n1\nclient c2 at n2\nclient c3 at n3\n\
                 at 10ms partition n1 c1 | n2 c2 | n3 c3\n\
                 at 20ms c{writer} put x 1\nat 500ms c{reader} get x\nend 1s"
        ))
        .expect("a valid scenario");
        run.finish();
        let sides = run.partition_report().expect("it has a partition").sides;
        sides.iter().map(|side| side.stale_reads).sum::<u32>()
    };
    let pairs = (1..=3).flat_map(|writer| (1..=3).map(move |reader| (writer, reader)));
    assert_eq!(pairs.map(stale).sum::<u32>(), 6);
}

#[test]
fn a_majority_of_three_servers_that_are_each_up_99_percent_is_up_99_9702_percent() {
    let millionths = |down: u32| {
        let mut text = String::from("protocol abd\nclient c1\nat 10ms c1 get x\nend 1s\n");
        for server in (0..3).filter(|server| down >> server & 1 == 1) {
            text += &format!("at 1ms crash n{}\n", server + 1);
        }
        let mut run = Run::new(&text).expect("a valid scenario");
        run.finish();
        run.counts().answered * 99u64.pow(3 - down.count_ones())
    };
    assert_eq!((0..8).map(millionths).sum::<u64>(), 999_702);
}

#[test]
fn a_deposed_primary_loses_the_write_that_it_acknowledged() {
    let mut run = Run::new(
        "protocol primary-backup\nset mode async\nclient c1 at n1\nclient c2 at n2\n\
             at 100ms c1 put x 1\nat 500ms partition n1 c1 | n2 n3 c2\nat 600ms c1 put x 2\n\
             at 2s c2 put x 3\nat 3s heal\nend 5s",
    )
    .expect("a valid scenario");
    run.seek(400_000);
    assert_eq!(run.partition_report(), None);
    run.finish();
    let sides = run.partition_report().expect("it has a partition").sides;
    assert_eq!([sides[0].lost_writes, sides[1].lost_writes], [1, 0]);
}

#[test]
fn a_write_that_only_the_deposed_side_still_has_is_lost() {
    for (settings, sides) in [
        ("protocol primary-backup\nset mode async", "n1 c1 | n2 n3"),
        ("protocol primary-backup\nnodes 5\nset mode async", "n1 n2 c1 | n3 n4 n5"),
    ] {
        for key in ["x", "y"] {
            let run = played(&format!(
                "{settings}\nclient c1\nat 500ms c1 put x 1\nat 1s partition {sides}\n\
                 at 2s c1 put {key} 2\nat 3s heal\nat 4s c1 get {key}\nend 5s"
            ));
            let sides = run.partition_report().expect("it has a partition").sides;
            assert_eq!(sides[0].lost_writes, 1, "{}", run.text());
        }
    }
}

/// One client writes during a partition, and reads long after it. That read is the truth.
#[test]
fn with_a_leader_a_write_is_lost_exactly_if_a_later_read_misses_it() {
    let (mut lost, mut kept) = (0, 0);
    for settings in [
        "raft",
        "multipaxos",
        "zab",
        "primary-backup\nset mode async",
        "primary-backup\nset mode sync",
        "replicas",
    ] {
        for seed in test_seeds(30) {
            let mut rng = Rng::new(seed, Purpose::Workload, 0);
            let sides =
                *rng.pick(&["n1 c1 | n2 n3", "n2 c1 | n1 n3", "n1 n2 c1 | n3", "n2 n3 c1 | n1"]);
            let run = played(&format!(
                "protocol {settings}\nnodes 3\nseed {seed}\nclient c1\nat 1s c1 put x 1\n\
                 at 2s partition {sides}\nat {}ms c1 put x 2\nat 5s heal\nat 9s c1 get x\nend 11s",
                rng.between(2_001, 4_000)
            ));
            let history = run.operations();
            let [_, write, read] = &history[..] else { continue };
            if write.returned.is_none_or(|us| us > 5_000_000) || read.returned.is_none() {
                continue;
            }
            let is_lost = read.answer != "2";
            let counted = run.partition_report().expect("it has a partition").sides[0].lost_writes;
            assert_eq!(counted, u32::from(is_lost), "{}", run.text());
            *(if is_lost { &mut lost } else { &mut kept }) += 1;
        }
    }
    assert!(lost > 0 && kept > 10, "{lost} lost, {kept} kept");
}

fn played(text: &str) -> Run {
    let mut run = Run::new(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
    run.finish();
    run
}

/// The protocols with `put` and `get`, each with those of `cas` and `append` that it has too.
fn stores() -> impl Iterator<Item = (&'static str, Vec<&'static str>)> {
    DECLARATIONS.iter().filter_map(|protocol| {
        let has = |name: &&str| protocol.operations.iter().any(|it| it.name == *name);
        let names: Vec<&str> = ["put", "get", "cas", "append"].into_iter().filter(has).collect();
        names.starts_with(&["put", "get"]).then_some((protocol.name, names))
    })
}

/// Random operations of two clients before and during a partition, which then heals.
fn random_scenario(
    (protocol, operations): &(&str, Vec<&str>),
    seed: u64,
    key: &str,
    values: [&str; 4],
) -> String {
    let servers = played(&format!("protocol {protocol}\nend 1ms")).world().kernel.servers;
    let mut rng = Rng::new(seed, Purpose::Workload, 0);
    let first = rng.between(1, u64::from(servers).max(2) - 1) as u16;
    let side = |nodes: core::ops::Range<u16>| nodes.map(|it| format!("n{} ", it + 1)).collect();
    let (one, other): (String, String) = (side(0..first), side(first..servers));
    let mut text = format!(
        "protocol {protocol}\nseed {seed}\nclient c1 at n1\nclient c2 at n{servers}\n\
         at 1s partition {one}c1 | {other}c2\nat 2500ms heal\nend 5s\n"
    );
    for step in 0..10 {
        let (operation, at_ms) = (*rng.pick(operations), 800 + 150 * step + rng.between(0, 99));
        let arguments = match operation {
            "get" => String::new(),
            "cas" => format!(" \"{}\" \"{}\"", rng.pick(&values), rng.pick(&values)),
            _ => format!(" \"{}\"", rng.pick(&values)),
        };
        text += &format!("at {at_ms}ms c{} {operation} \"{key}\"{arguments}\n", rng.between(1, 2));
    }
    text
}

#[test]
fn a_linearizable_run_is_never_accused_whatever_its_keys_and_values_are_called() {
    let (mut cleared, mut accused) = (0, 0);
    for store in stores() {
        for seed in test_seeds(18) {
            let key = ["leader", "state", "commit", "log", "epoch", "x"][seed as usize % 6];
            let text = random_scenario(&store, seed, key, ["nothing", "ok", "swapped", "1"]);
            let run = played(&text);
            let sides = run.partition_report().expect("it has a partition").sides;
            let faults: u32 = sides.iter().map(|it| it.stale_reads + it.lost_writes).sum();
            let verdict = run.verdicts().into_iter().find(|it| it.formal == "Linearizable");
            // A lost write that nobody reads is linearizable, so only consensus is held to that.
            let is_consensus = ["raft", "multipaxos", "pbft", "abd"].contains(&store.0);
            if verdict.is_some_and(|it| it.status() == VerdictStatus::Holds) {
                assert!(sides.iter().all(|it| it.stale_reads == 0), "{text}");
                assert!(faults == 0 || !is_consensus, "{text}");
                cleared += 1;
            }
            accused += u32::from(faults > 0);
        }
    }
    assert!(cleared > 20 && accused > 5, "{cleared} {accused}");
}

#[test]
fn the_report_does_not_depend_on_what_the_values_are_called() {
    for store in stores() {
        for seed in test_seeds(6) {
            // Both lists are in alphabetical order, by which some stores break ties.
            let text = |values| random_scenario(&store, seed, "x", values);
            let (plain, odd) =
                (text(["A", "B", "C", "D"]), text(["empty", "none", "nothing", "ok"]));
            assert_eq!(played(&odd).partition_report(), played(&plain).partition_report(), "{odd}");
        }
    }
}

#[test]
fn a_store_tells_its_keys_from_its_own_fields() {
    let mut count = 0;
    for (protocol, _) in stores() {
        let start = format!("protocol {protocol}\nclient c1\nend 3s\n");
        let idle = played(&start);
        let members = &idle.world().members;
        for node in (0..idle.world().kernel.servers).map(NodeId) {
            for (name, _) in members.inspect(node).expect("it is up").fields {
                assert_eq!(members.stored_value(node, &name), None, "{protocol} {node:?} {name}");
            }
        }

        let key = "state";
        let run = played(&format!("{start}at 1s c1 put \"{key}\" nothing\n"));
        // In `cache`, the database is a service.
        let servers = run.world().kernel.servers
            + if protocol == "cache" { run.world().kernel.services } else { 0 };
        let stored =
            (0..servers).filter_map(|id| run.world().members.stored_value(NodeId(id), key));
        let stored: Vec<String> = stored.map(|it| it.to_string()).collect();
        assert!(
            !stored.is_empty() && stored.iter().all(|it| it == "nothing"),
            "{protocol} {stored:?}"
        );
        let put = run.world().members.operation_data(0).expect("one operation");
        assert_eq!(
            (put.key.as_deref(), put.written().map(|it| &**it)),
            (Some(key), Some("nothing"))
        );
        count += 1;
    }
    assert!(count >= 15, "{count}");
}

#[test]
fn what_a_deposed_primary_has_acknowledged_is_lost_whatever_its_kind() {
    // c1's operations before and during the partition, and c2's after the takeover; then the lost
    // writes of c1, and the stale reads of c2.
    for (before, during, later, expected) in [
        ("put x 1", &["append x 2"][..], "put x 3", [1, 0]),
        ("put x 1", &["cas x 1 2"], "put x 3", [1, 0]),
        ("put x 1", &["cas x 7 2"], "put x 3", [0, 0]),
        ("put x 1", &["put y 2"], "put z 3", [1, 0]),
        ("put x 1", &["put y nothing"], "get y", [1, 1]),
        ("append x a", &["append x a"], "get x", [1, 1]),
        ("append x a", &["append x b", "append x c"], "get x", [2, 1]),
    ] {
        let during = (6..).zip(during).map(|(at, it)| format!("at {at}00ms c1 {it}\n"));
        let run = played(&format!(
            "protocol primary-backup\nset mode async\nclient c1 at n1\nclient c2 at n2\n\
             at 100ms c1 {before}\nat 500ms partition n1 c1 | n2 n3 c2\n{}\
             at 1500ms c2 put other 1\nat 2s c2 {later}\nat 3s heal\nat 4s c2 put other 2\nend 5s",
            during.collect::<String>()
        ));
        let sides = run.partition_report().expect("it has a partition").sides;
        assert_eq!([sides[0].lost_writes, sides[1].stale_reads], expected, "{}", run.text());
    }
}

#[test]
fn a_replica_that_never_gets_a_key_has_not_converged() {
    let converged_us = |key: &str| {
        let run = played(&format!(
            "protocol abd\nclient c1 at n1\nat 100ms c1 put x 1\nat 500ms partition n1 n2 c1 | n3\n\
             at 600ms c1 {key}\nat 2s heal\nend 4s"
        ));
        run.partition_report().expect("it has a partition").converged_us
    };
    assert_eq!([converged_us("get x"), converged_us("put y 2")], [Some(0), None]);
}
