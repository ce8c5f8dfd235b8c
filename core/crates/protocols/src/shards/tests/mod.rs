//! How many keys really move, the order of the steps, and recovery from a crash at any instant.

mod replicas;

use super::declare::{Event, Rule};
use super::layout::Placement;
use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use crate::testing::{field, play, random_runs_find, violated};
use alloc::format;
use happens_before::run::Run;
use happens_before_sim::diagram::Panel;

/// n3 joins, and takes user4 and user5 from n2, one at a time.
const TWO_KEYS: &str = "protocol shards\nnodes 3\nlatency 10ms\ndisk 4ms\nset placement ranges\n\
    set spares 1\nset keys 8\nset batch 1\nset resend 100ms\nset client-timeout 100ms\n\
    client c1\nclient c2\nat 0s tell n3 join\n";

fn number(run: &Run, node: &str, name: &str) -> u64 {
    field(run, node, name).parse().expect("the field is a number")
}

fn keys(run: &Run, servers: u16) -> Vec<u64> {
    (1..=servers).map(|server| number(run, &format!("n{server}"), "keys")).collect()
}

fn keys_copied(run: &Run) -> u64 {
    let deletions = run.events().iter().filter(|event| Event::of(event) == Some(Event::Delete));
    deletions.map(|event| u64::from(event.b)).sum()
}

/// From n to n + 1 nodes, modulo moves n/(n+1) of the keys and consistent hashing 1/(n+1).
#[test]
fn a_fifth_node_receives_its_share_of_the_keys() {
    for (placement, percent) in [("modulo", 80), ("ring", 20), ("slots", 20), ("jump", 20)] {
        let run = play(&format!(
            "protocol shards\nnodes 5\nset placement {placement}\nset virtual-nodes 160\n\
             set spares 1\nset keys 2000\nset batch 2000\nat 0s tell n5 join\nend 5s\n"
        ));
        let (copied, keys) = (keys_copied(&run), keys(&run, 5));
        assert!(copied.abs_diff(percent * 20) < 90, "{placement}: {copied}");
        assert_eq!((copied, keys.iter().sum()), (number(&run, "m1", "moves"), 2_000));
        assert_eq!(keys[4] == copied, placement != "modulo", "{placement}: {keys:?}");
    }
}

#[test]
fn values_survive_as_nodes_join_and_leave_under_every_placement() {
    for placement in Placement::TABLE {
        let run = play(&format!(
            "protocol shards\nnodes 3\nlatency 5ms\nset placement {placement}\nset spares 2\n\
             set keys 30\nset batch 4\nclient c1 every 40ms put user3 or get user3 or put x or get x\n\
             at 0s tell n2 join\nat 1ms tell n3 join\nat 1s tell n3 leave\nat 2s tell n2 leave\nend 3s\n"
        ));
        assert_eq!((keys(&run, 3), violated(&run)), ([31, 0, 0].into(), Vec::new()), "{placement}");
        assert!(keys_copied(&run) > 30 && run.counts().answered > 60, "{placement}");
    }
}

#[test]
fn the_steps_come_in_the_order_of_redis() {
    let run = play(&format!("{TWO_KEYS}end 1s\n"));
    let step = |it: &TraceEvent| {
        Event::of(it).map(|event| format!("{} {}", run.names()[it.node.index()], event.row().name))
    };
    let steps: Vec<String> = run.events().iter().filter_map(step).collect();
    let expected = "m1 rebalance, n3 importing, n2 migrating, n2 copy, n2 delete, n2 copy, \
                    n2 delete, n2 drained, n3 new-map, n2 new-map, m1 balanced";
    assert_eq!(steps.join(", "), expected);
}

fn survives_crashes(step_ms: usize) {
    for victims in ["n2", "n3", "m1", "n2 n3 m1"] {
        for at in (30..230).step_by(step_ms) {
            let run = play(&format!(
                "{TWO_KEYS}at 0s c1 put user4 A\nat 95ms c1 put user5 B\nat 110ms c2 put user4 C\n\
                 at {at}ms crash {victims}\nat {}ms restart {victims}\n\
                 at 2s c1 get user4\nat 2s c2 get user5\nend 3s\n",
                at + 7
            ));
            let outcome = (keys(&run, 3), run.counts().answered, violated(&run));
            assert_eq!(outcome, ([4, 2, 2].into(), 5, Vec::new()), "{victims} at {at} ms");
            assert_eq!(field(&run, "m1", "rebalancing"), "no", "{victims} at {at} ms");
        }
    }
}

#[test]
fn a_rebalance_finishes_whoever_crashes() {
    survives_crashes(13);
}

#[test]
#[ignore = "long: a crash in every millisecond"]
fn a_rebalance_finishes_whenever_they_crash() {
    survives_crashes(1);
}

#[test]
fn a_write_is_not_repeated_by_its_retry_at_the_new_owner() {
    let run = play(&format!(
        "{TWO_KEYS}set c1 client-timeout 600ms\ndrop n2->c1 reply #1\nat 0s c1 put user4 A\n\
         at 30ms c2 get user4\nat 300ms c2 put user4 B\nat 1s c2 get user4\nend 2s\n"
    ));
    assert_eq!((run.counts().answered, violated(&run)), (4, Vec::new()));
}

#[test]
fn a_late_copy_does_not_overwrite_a_newer_value() {
    let run = play(&format!(
        "{TWO_KEYS}set batch-pause 1s\nhold n2->n3 copy #1\nat 300ms c1 put user4 A\n\
         at 500ms deliver n2->n3 copy #1\nat 600ms c2 get user4\nend 2s\n"
    ));
    assert_eq!((run.counts().answered, violated(&run)), (2, Vec::new()));
}

#[test]
fn a_client_finds_its_key_after_the_old_owner_is_switched_off() {
    let run = play(
        "protocol shards\nnodes 2\nset placement ranges\nset keys 8\nclient c1\n\
         at 0s tell n1 leave\nat 1s crash n1\nat 1s c1 put user0 A\nend 10s\n",
    );
    assert_eq!((run.counts().answered, number(&run, "n2", "keys")), (1, 8));
}

#[test]
#[ignore = "long: searches random runs for each bug"]
fn random_runs_find_every_bug() {
    random_runs_find("shards", Rule::TABLE, 0..300);
}

#[test]
fn the_pictures_show_which_keys_move() {
    let diagram = diagram_at(include_str!("../scenarios/live-resharding.hb"), 600);
    let keys = |shard: &str| {
        let cells =
            diagram.figure.parts.iter().filter(|it| it.name.starts_with(shard) && !it.is_struck);
        cells.map(|it| &*it.chip.text).collect::<Vec<_>>().join(", ")
    };
    assert_eq!(["n2-", "n3-"].map(keys), ["user5 = B, user6, user7", "user4 = A"]);
    assert!(diagram.figure.part("n2-user4").unwrap().is_struck);

    let diagram = diagram_at(include_str!("../scenarios/consistent-hashing.hb"), 340);
    let Panel::Bars(bars) = &diagram.panels[1] else { panic!("{diagram:?}") };
    assert_eq!(bars.bars[4].chip.text, "0 → 2,062");

    let diagram = diagram_at(include_str!("../scenarios/consistent-hashing.hb"), 2_400);
    let Panel::KeyRing(ring) = &diagram.panels[0] else { panic!("{diagram:?}") };
    assert_eq!((&*ring.centre.0, ring.tokens.len()), ("2,062", 30));
    let moving = ring.arcs.iter().filter_map(|arc| arc.moves_to.as_ref());
    assert!(moving.map(|chip| chip.colour).eq([5; 6]));
}

/// How many keys have a replica on r, r - 1, ... and no running machines.
fn keys_by_running_replicas(text: &str, at_ms: u64) -> Vec<u64> {
    let diagram = diagram_at(text, at_ms);
    let Panel::Bars(bars) = &diagram.panels[2] else { panic!("{diagram:?}") };
    bars.bars.iter().map(|bar| bar.value).collect()
}

#[test]
fn one_crash_takes_both_replicas_only_if_they_share_a_machine() {
    let buggy = include_str!("../scenarios/same-machine-twice.hb");
    let fixed = buggy.replace(" with bug same-machine-twice", "");
    assert_eq!(keys_by_running_replicas(buggy, 500), [875, 125, 0]);
    assert_eq!(keys_by_running_replicas(buggy, 1_200)[2], 125);
    assert_eq!(keys_by_running_replicas(&fixed, 500), [1_000, 0, 0]);
    assert_eq!(keys_by_running_replicas(&fixed, 1_200)[2], 0);
}

#[test]
fn a_small_cluster_has_one_replica_on_each_member() {
    let text = "protocol shards\nnodes 3\nset spares 1\nset replicas 3\nset keys 40\n\
                at 1s tell n3 join\nend 2s\n";
    assert_eq!(keys_by_running_replicas(text, 500), [0, 40, 0, 0]);
    assert_eq!(keys_by_running_replicas(text, 1_900), [40, 0, 0, 0]);
}
