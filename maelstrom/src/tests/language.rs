//! Programs, node names and test options in a scenario's text.

use super::fake::run;
use crate::test_seeds::random_seeds;
use crate::{CHALLENGES, DECLARATIONS, Distribution, Nemesis, Options, Topology};
use happens_before::language::{parse, set_program};

#[test]
fn a_program_survives_printing_with_any_characters() {
    let source = "  // # \"open\n\n```\n| at 1s crash n0\t \nprotocol raft\nconst é = `“x”`;";
    let text = set_program("protocol maelstrom\n| old\nat 1s cut n0->lin-kv\n| older\n", source);
    let scenario = parse(&text, DECLARATIONS).expect("parses");
    assert_eq!(scenario.to_string(), text);
    assert!(scenario.program().eq((2..).zip(source.lines())));
    assert_eq!(parse(&text.replace('\n', "\r\n"), DECLARATIONS), Ok(scenario));
}

#[test]
fn lines_that_do_not_fit_are_refused() {
    for (text, message) in [
        ("maelstrom\nat 1s crash n3", "there is no n3."),
        ("maelstrom\nset concurrency 2\nat 1s c7 read", "there is no c7."),
        ("maelstrom\nat 1s adversary", "the adversary cannot play against your own program."),
        ("maelstrom\nclient c9", "the workload creates the clients of this protocol."),
        ("maelstrom\nset n0 rate 1", "this parameter cannot be set for a single node."),
        ("echo\nnodes 1\n| 1 + 1", "Echo does not run a program."),
        ("echo\nnodes 1\nat 1s crash n0", "there is no n0."),
    ] {
        let wrong = parse(&format!("protocol {text}"), DECLARATIONS).expect_err(text);
        assert_eq!(wrong[0].message, message);
    }
}

#[test]
fn without_a_sandbox_nothing_is_decided() {
    let verdicts = run("protocol maelstrom\n| anything").finish();
    assert_eq!(verdicts.len(), 3);
    assert!(verdicts.iter().all(|it| it.is_undecided()), "{verdicts:?}");
}

#[test]
fn topologies_link_the_expected_neighbours() {
    assert_eq!(Topology::Grid.neighbours(12, 25), [7, 11, 13, 17]);
    assert_eq!(Topology::Grid.neighbours(2, 5), [1]);
    assert_eq!(Topology::Line.neighbours(4, 5), [3]);
    assert_eq!(Topology::Tree3.neighbours(1, 6), [0, 4, 5]);
    assert_eq!(Topology::Total.neighbours(1, 3), [0, 2]);
}

#[test]
fn options_and_challenges_give_valid_scenarios() {
    let nemeses = &[Nemesis::Partition, Nemesis::Kill, Nemesis::Pause];
    let distribution = Distribution::Exponential;
    let faulty = (1..=7).map(|nodes| Options { nodes, nemeses, distribution, ..Options::DEFAULT });
    for options in CHALLENGES.iter().flat_map(|it| it.tests).copied().chain(faulty) {
        let text = options.scenario();
        assert!(parse(&text, DECLARATIONS).is_ok(), "{text}");
    }
}

#[test]
fn the_first_partition_splits_the_nodes_at_once() {
    for seed in random_seeds(0..20) {
        let lines = Nemesis::Partition.lines(seed, 5, 10_000_000, 20_000_000);
        assert!(lines.starts_with("at 10ms partition "), "{lines}");
    }
}

#[test]
fn in_a_ring_every_node_sees_a_majority() {
    let lines = Nemesis::Partition.lines(1, 5, 1_000_000, 60_000_000);
    let first = lines.lines().find(|line| line.contains("cut")).expect("a ring");
    let time = &first[..first.find("cut").expect("a cut")];
    let ring: Vec<&str> = lines.lines().filter(|line| line.starts_with(time)).collect();
    for node in ["n0", "n1", "n2", "n3", "n4"] {
        assert_eq!(ring.iter().filter(|cut| cut.contains(node)).count(), 2, "{ring:?}");
    }
}
