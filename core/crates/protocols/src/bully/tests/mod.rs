//! Message counts, and recovery once the network is timely again.

use crate::kit::*;
use crate::test_seeds::random_seeds;
use crate::testing::{field, play, violated};
use alloc::format;

/// The Election, Answer and Coordinator messages after the highest node has crashed.
fn cost(bug: &str, nodes: usize, starter: usize) -> [usize; 3] {
    let run = play(&format!(
        "protocol bully {bug}\nnodes {nodes}\nlatency 10ms\nat 10ms crash n{nodes}\n\
         at 20ms timeout n{starter}\nend 400ms\n"
    ));
    assert_eq!(field(&run, "n1", "follows"), format!("n{}", nodes - 1));
    let sends = || run.events().iter().filter(|event| event.what == TraceEventKind::Send);
    [0, 1, 2].map(|kind| sends().filter(|event| event.sub == kind).count())
}

#[test]
fn an_election_from_the_lowest_node_takes_quadratically_many_messages() {
    assert_eq!(cost("", 5, 1), [10, 6, 3]);
    for n in 2..=10 {
        assert_eq!(cost("", n, 1), [n * (n - 1) / 2, (n - 1) * (n - 2) / 2, n - 2], "{n} nodes");
    }
}

#[test]
fn an_election_from_the_next_highest_node_is_cheap() {
    assert_eq!(cost("", 5, 4), [1, 0, 3]);
}

#[test]
fn one_election_per_message_takes_exponentially_many() {
    assert_eq!(cost("with bug election-per-message", 8, 1)[0], (1 << 7) - 1);
}

#[test]
fn a_pause_gives_two_leaders() {
    let run = play("protocol bully\nat 300ms pause n3 for 1500ms\nend 3s\n");
    assert_eq!(violated(&run), ["Election safety"]);
    assert_eq!(field(&run, "n2", "follows"), "n3");
}

#[test]
fn all_follow_the_highest_node_once_faults_end() {
    for seed in random_seeds(0..20) {
        let run = play(&format!(
            "protocol bully\nnodes 5\nseed {seed}\n\
             chaos intensity=10 crash partition pause beyond-model until 3s\nend 7s\n"
        ));
        for node in ["n1", "n2", "n3", "n4", "n5"] {
            assert_eq!(field(&run, node, "follows"), "n5", "{node} with seed {seed}");
        }
    }
}

#[test]
fn liveness_is_unknown_while_the_leader_is_missing() {
    let text = "protocol bully\nat 100ms crash n3\nend 200ms\n";
    let verdict = crate::testing::verdict_on("Election liveness", text);
    assert_eq!(verdict, "unknown: too early to tell: n1 does not know who leads");
    let text = "protocol bully\nat 100ms crash n3\nend 2s\n";
    let verdict = crate::testing::verdict_on("Election liveness", text);
    assert_eq!(verdict, "holds: 2 running nodes");
}
