//! The checks catch each bug in its scenario in `bugs/`, and also errors that no bug produces.

use crate::paxos::{Attempt, Node, Paxos, Rule};
use crate::process::NodeId;
use crate::testing::{self, Witness, violated};
use alloc::format;

#[test]
fn each_bug_violates_the_expected_checks_and_its_fix_does_not() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/src/paxos/tests/bugs");
    for bug in Rule::TABLE.iter().map(|bug| bug.name) {
        let text = std::fs::read_to_string(format!("{folder}/{bug}.hb")).expect(bug);
        let run = testing::play(&text);
        assert!(run.verdicts().iter().all(|verdict| !verdict.fails), "{bug}: {:?}", run.verdicts());
        assert_eq!(run.without_effect(), [], "{bug}");
        let fixed = testing::play_unjudged(&text.replace(&format!(" with bug {bug}"), ""));
        assert_eq!(violated(&fixed), [""; 0], "without {bug}");
    }
}

#[test]
fn proposing_an_unrequested_value_violates_validity() {
    let mut world =
        testing::world::<Paxos>("protocol paxos\nnodes 3\nclient c1\nat 10ms c1 propose x");
    let proposes = |node: &Node| match node {
        Node::Server(server) => matches!(server.attempt, Attempt::Proposing(..)),
        Node::Client(_) => false,
    };
    let servers = || (0..3).map(NodeId);
    let proposer = loop {
        assert!(world.step(), "somebody proposes");
        let found = servers().find(|&id| proposes(testing::process::<Paxos>(&world, id)));
        if let Some(id) = found {
            break id;
        }
    };
    // The witness's checker starts fresh, so it has not seen the client's request.
    let mut witness = Witness::<Paxos>::new(&world);
    witness.sees(&world, proposer, proposer, &[]);
    assert!(witness.objects("Validity"));
}
