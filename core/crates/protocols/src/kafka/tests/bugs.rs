//! The checks catch each bug in its scenario in `bugs/`, and also errors that no bug produces.

use super::{passes, violated};
use crate::kafka::{Kafka, Node, Rule};
use crate::process::NodeId;
use crate::testing::play_unjudged;
use crate::testing::{self, Witness};
use crate::world::World;
use alloc::format;

#[test]
fn each_bug_violates_the_expected_checks_and_its_fix_does_not() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/src/kafka/tests/bugs");
    // The later bugs are those of producers and consumers, and the gallery has their scenarios.
    for bug in Rule::TABLE[..=Rule::Deduplicate as usize].iter().map(|bug| bug.name) {
        let text = std::fs::read_to_string(format!("{folder}/{bug}.hb")).expect(bug);
        passes(&text);
        let fixed = play_unjudged(&text.replace(&format!(" with bug {bug}"), ""));
        // Unclean elections lose records even without a bug.
        let left: &[&str] = if bug == "one-epoch-lookup" {
            &["Acknowledged survives", "Replica consistency"]
        } else {
            &[]
        };
        assert_eq!(violated(&fixed), left, "without {bug}");
    }
}

/// The world just before and just after a record is committed, and the leader's ID.
fn before_and_after_a_commit() -> (World, World, NodeId) {
    let text = "protocol kafka\nnodes 4\nset flush sync\nclient c1\nat 1s c1 append x 1";
    let mut world = testing::world::<Kafka>(text);
    let servers = || (0..4).map(NodeId);
    let leads = |world: &World, id| match testing::process::<Kafka>(world, id).replica(0) {
        Some(Node::Broker(broker)) if broker.leads() => Some((broker.own_end(), broker.mark)),
        _ => None,
    };
    let has =
        |world: &World, end, mark| servers().find(|&id| leads(world, id) == Some((end, mark)));
    while has(&world, 1, 0).is_none() {
        assert!(world.step(), "the record comes");
    }
    let before = world.copy().expect("ours can be copied");
    while has(&world, 1, 1).is_none() {
        assert!(world.step(), "it is committed");
    }
    let leader = has(&world, 1, 1).expect("it leads");
    (before, world, leader)
}

#[test]
fn a_second_leader_of_an_epoch_is_detected() {
    let (_, world, leader) = before_and_after_a_commit();
    let mut witness = Witness::<Kafka>::new(&world);
    witness.sees(&world, leader, leader, &[]);
    assert!(!witness.objects("Unique epochs"));
    let other = NodeId(if leader.0 == 1 { 2 } else { 1 });
    witness.sees(&world, other, leader, &[]);
    assert!(witness.objects("Unique epochs"));
}

#[test]
fn a_decreasing_high_water_mark_is_detected() {
    let (before, after, leader) = before_and_after_a_commit();
    let mut witness = Witness::<Kafka>::new(&after);
    witness.sees(&before, leader, leader, &[]);
    witness.sees(&after, leader, leader, &[]);
    assert!(!witness.objects("Monotonic state"));
    witness.sees(&before, leader, leader, &[]);
    assert!(witness.objects("Monotonic state"));
}

#[test]
fn a_commit_that_is_on_no_disk_is_detected() {
    let (before, after, leader) = before_and_after_a_commit();
    let mut witness = Witness::<Kafka>::new(&after);
    // To the witness, every disk is empty.
    witness.boots(&before, leader);
    witness.sees(&after, leader, leader, &[]);
    assert!(witness.objects("Durability"));
}
