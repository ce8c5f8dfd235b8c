//! The checks catch each bug in its scenario in `bugs/`, and also errors that no bug produces.

use super::{passes, violated};
use crate::backup::{Node, PrimaryBackup, Rule};
use crate::process::NodeId;
use crate::testing::play_unjudged;
use crate::testing::{self, Witness};
use crate::world::World;
use alloc::format;

#[test]
fn each_bug_violates_the_expected_checks_and_its_fix_does_not() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/src/backup/tests/bugs");
    for bug in Rule::TABLE.iter().map(|bug| bug.name) {
        let text = std::fs::read_to_string(format!("{folder}/{bug}.hb")).expect(bug);
        passes(&text);
        let fixed = play_unjudged(&text.replace(&format!(" with bug {bug}"), ""));
        // A partition makes two primaries even without a bug.
        let left: &[&str] = if bug == "never-step-down" { &["Pb1"] } else { &[] };
        assert_eq!(violated(&fixed), left, "without {bug}");
    }
}

#[test]
fn a_decreasing_epoch_is_detected() {
    let mut world =
        testing::world::<PrimaryBackup>("protocol primary-backup\nnodes 3\nat 1s crash n1");
    let n2 = NodeId(1);
    let epoch = |world: &World| match testing::process::<PrimaryBackup>(world, n2) {
        Node::Server(server) => server.epoch,
        Node::Client(_) => 0,
    };
    let mut witness = Witness::<PrimaryBackup>::new(&world);
    let before = world.copy().expect("ours can be copied");
    while epoch(&world) == epoch(&before) {
        assert!(world.step(), "another primary takes over");
    }
    witness.sees(&before, n2, n2, &[]);
    witness.sees(&world, n2, n2, &[]);
    assert!(!witness.objects("Monotonic state"));
    witness.sees(&before, n2, n2, &[]);
    assert!(witness.objects("Monotonic state"));
}
