//! The checks catch each bug in its scenario in `bugs/`, and also errors that no bug produces.

use super::{play, violated};
use crate::machine::Command;
use crate::multipaxos::message::{Accept, Ballot, Message, Value};
use crate::multipaxos::{MultiPaxos, Rule};
use crate::process::{Effect, NodeId, RequestId, WriteId};
use crate::testing::{self, Witness};
use alloc::format;
use alloc::rc::Rc;

#[test]
fn each_bug_violates_the_expected_checks_and_its_fix_does_not() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/src/multipaxos/tests/bugs");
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
fn leading_a_ballot_twice_violates_election_safety() {
    let story = "nodes 3
at 10ms timeout n1
at 100ms kill n1 n2 n3
at 101ms restart n1 n2 n3
at 110ms timeout n1";
    assert!(violated(&play(" with bug forget-promise", story)).contains(&"Election safety"));
    assert!(violated(&play("", story)).is_empty());
}

#[test]
fn two_values_in_one_ballot_and_slot_are_a_violation() {
    let world = testing::world::<MultiPaxos>("protocol multipaxos\nnodes 3");
    let mut witness = Witness::<MultiPaxos>::new(&world);
    let (n1, to) = (NodeId(0), NodeId(1));
    let mut proposes = |value| {
        let accept = Accept { ballot: Ballot(1), first: 1, values: Rc::new([value]), chosen: 0 };
        let message = Message::Accept(accept);
        witness.sees(&world, n1, n1, &[Effect::Send { to, message, after: WriteId::NONE }]);
        witness.objects("Distinct ballots")
    };
    let id = RequestId { client: NodeId(3), number: 1 };
    assert!(!proposes(Value::NoOp) && !proposes(Value::NoOp));
    assert!(proposes(Value::Command(id, Command::Get("x".into()))));
}
