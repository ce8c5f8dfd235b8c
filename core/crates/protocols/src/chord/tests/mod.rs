//! The paper's example and path lengths, repair after churn, and checks that no bug reaches.

use super::Chord;
use super::declare::{Event, Rule};
use super::ids::Circle;
use super::message::{Lookup, Message, Purpose};
use super::peer::Pointers;
use super::topology::Topology;
use crate::kit::*;
use crate::testing::{Witness, field, play, random_runs_find, verdict_on, violated, world};
use alloc::{format, vec};
use happens_before::run::Run;

fn events(run: &Run, kind: Event) -> impl Iterator<Item = &TraceEvent> {
    run.events().iter().filter(move |event| Event::of(event) == Some(kind))
}

fn id(run: &Run, node: NodeId) -> String {
    field(run, &server_name(node), "id")
}

#[test]
fn key_54_goes_from_8_by_42_and_51_to_56() {
    let run = play(include_str!("../scenarios/chord-lookup.hb"));
    let path: Vec<String> = events(&run, Event::Forward).map(|it| id(&run, it.peer)).collect();
    assert_eq!(path, ["42", "51", "56"]);
}

/// The paper counts the hops up to the key's predecessor, and finds about half of log2 N.
#[test]
fn a_lookup_takes_half_of_log_n_hops() {
    for (nodes, expected) in [(16, 2.0), (64, 3.0)] {
        let mut text = format!(
            "protocol chord\nnodes {nodes}\nset bits 16\nset ids hashed\nset stabilize 600s\n\
             set fix-fingers 600s\nend 30s\n"
        );
        for client in 1..=16 {
            text += &format!("client c{client} at n{client}\n");
            (0..20).for_each(|key| text += &format!("at 0s c{client} lookup k{client}x{key}\n"));
        }
        let run = play(&text);
        let hops: Vec<u32> = events(&run, Event::Found).map(|found| found.b - 1).collect();
        let mean = f64::from(hops.iter().sum::<u32>()) / 320.0;
        assert_eq!((hops.len(), violated(&run)), (320, Vec::new()));
        assert!((mean - expected).abs() < 0.35, "{nodes} nodes: {mean}");
    }
}

#[test]
fn a_ring_that_grows_from_four_nodes_ends_with_the_fingers_of_the_paper() {
    let joins: String = (5..=10).map(|node| format!("at 0s tell n{node} join\n")).collect();
    let run = play(&format!(
        "protocol chord\nnodes 10\nset spares 6\nset fix-fingers 500ms\nclient c1\n\
         at 0s c1 put 54 A\n{joins}end 8s\n"
    ));
    assert_eq!(field(&run, "n2", "fingers"), "14 14 14 21 32 42");
    assert_eq!([field(&run, "n1", "keys"), field(&run, "n10", "keys")], ["0", "1"]);
    assert_eq!(violated(&run), [""; 0]);
}

#[test]
fn three_successors_survive_two_neighbours_but_not_three() {
    let after =
        |victims| play(&format!("protocol chord\nnodes 10\nat 1s crash {victims}\nend 4s\n"));
    let run = after("n3 n4");
    assert_eq!((&*field(&run, "n2", "successors"), violated(&run)), ("32 38 42", Vec::new()));
    assert_eq!(field(&run, "n5", "predecessor"), "8");
    assert_eq!(violated(&after("n3 n4 n5")), ["At least one ring"]);
}

#[test]
fn a_node_that_restarts_at_once_joins_again() {
    let run = play("protocol chord\nnodes 6\nat 1s crash n3\nat 1001ms restart n3\nend 5s\n");
    assert_eq!((&*field(&run, "n2", "successors"), violated(&run)), ("14 21 32", Vec::new()));
}

#[test]
fn a_lookup_gets_past_a_dead_finger_and_a_dead_owner() {
    let run = play(
        "protocol chord\nnodes 10\nset stabilize 600s\nclient c1 at n2\nat 1ms crash n7 n10\n\
         at 2ms c1 lookup 54\nend 900ms\n",
    );
    let found: Vec<String> = events(&run, Event::Found).map(|it| id(&run, it.node)).collect();
    assert_eq!((found, run.counts().answered), (vec!["1".to_string()], 1));
}

#[test]
fn a_ring_in_which_everyone_skips_a_neighbour_goes_round_twice() {
    let cuts: String = (1..=5).map(|it| format!("at 0s cut n{it}--n{}\n", it % 5 + 1)).collect();
    let run = play(&format!("protocol chord\nnodes 5\nset successors 2\n{cuts}end 2s\n"));
    assert!(violated(&run).contains(&"Ordered ring"), "{:?}", violated(&run));
}

#[test]
fn two_rings_never_converge_and_give_wrong_answers() {
    let run = play(
        "protocol chord\nnodes 8\nset ids hashed\nset successors 2\nset stabilize 100ms\n\
         set timeout 50ms\nlatency 10ms\nat 0s partition n1 n4 n7 n8 | n2 n3 n5 n6\nend 5s\n",
    );
    let expected = ["At most one ring", "Convergence to the ideal state", "Lookup correctness"];
    assert!(expected.iter().all(|it| violated(&run).contains(it)), "{:?}", violated(&run));
}

#[test]
fn there_is_no_ring_once_every_member_has_failed() {
    let run =
        play("protocol chord\nnodes 3\nat 1s crash n1 n2 n3\nat 2s restart n1 n2 n3\nend 3s\n");
    assert_eq!(violated(&run), ["At least one ring"]);
}

#[test]
fn late_acknowledgements_do_not_flood_the_ring_with_copies_of_a_lookup() {
    let run = play(
        "protocol chord with bug no-fingers\nnodes 24\nlatency 30ms\nset timeout 1ms\n\
         set stabilize 600s\nset fix-fingers 600s\nclient c1\nat 0s c1 lookup 0\nend 900ms\n",
    );
    let copies = events(&run, Event::Found).count();
    assert!((2..200).contains(&copies), "{copies}");
}

#[test]
fn a_member_without_a_live_successor_is_a_dead_end_beside_the_ring() {
    let to = |next| Some(Pointers { predecessor: NodeId(0), successors: vec![NodeId(next)] });
    let topology = Topology::new(&Circle::new(6, 4, false), &[to(1), to(0), to(3), None], &[1; 4]);
    assert_eq!(topology.rings, [[NodeId(0), NodeId(1)]]);
    assert_eq!(topology.dead_end(), Some(NodeId(2)));
}

#[test]
fn a_lookup_that_ends_at_the_wrong_node_is_noticed() {
    let world = world::<Chord>("protocol chord\nnodes 4\n");
    for (to, is_wrong) in [(NodeId(1), false), (NodeId(2), true)] {
        let mut witness = Witness::<Chord>::new(&world);
        (0..4).for_each(|node| witness.boots(&world, NodeId(node)));
        let lookup = Lookup { is_last_hop: true, ..Lookup::new(5, Purpose::Finger(2)) };
        let message = Message::Find { serial: 1, lookup };
        let send = Effect::Send { to, message, after: WriteId::NONE };
        witness.sees(&world, NodeId(0), NodeId(0), &[send]);
        assert_eq!(witness.objects("Lookup correctness"), is_wrong);
    }
}

#[test]
#[ignore = "long: searches random runs for each bug"]
fn random_runs_find_every_bug() {
    random_runs_find("chord", Rule::TABLE, 0..600);
}

#[test]
fn convergence_is_unknown_during_a_repair() {
    let text = "protocol chord\nnodes 6\nat 1s crash n3\nend 1010ms\n";
    let verdict = crate::testing::verdict_on("Convergence to the ideal state", text);
    assert_eq!(verdict, "unknown: too early to tell: node 1 has wrong pointers");
}

#[test]
fn a_ring_with_lists_of_different_lengths_becomes_ideal() {
    let check =
        Chord::DECLARATION.checks[usize::from(super::declare::Invariant::Converges.index())];
    for setting in ["n2 successors 1", "n2 successors 5", "n6 successors 2"] {
        for fault in ["", "at 1s crash n5\n"] {
            let text =
                format!("protocol chord\nnodes 6\nlatency 10ms\nset {setting}\n{fault}end 30s");
            let verdict = verdict_on(check.formal, &text);
            assert!(verdict.starts_with("holds: "), "{verdict} in\n{text}");
        }
    }
}
