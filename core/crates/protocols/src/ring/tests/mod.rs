//! Message counts, and recovery once the network is timely again.

use super::declare::Kind;
use crate::kit::*;
use crate::test_seeds::random_seeds;
use crate::testing::{field, play, violated};
use alloc::format;

/// The Election messages when all nodes start at once.
fn cost(bug: &str, nodes: usize, lines: &str) -> usize {
    let run = play(&format!(
        "protocol ring {bug}\nnodes {nodes}\nlatency 10ms\n{lines}\nat 10ms timeout all\nend 400ms\n"
    ));
    assert!(!violated(&run).contains(&"Election safety"), "{lines}");
    let sends = || run.events().iter().filter(|event| event.what == TraceEventKind::Send);
    let count = |kind: Kind| sends().filter(|event| event.sub == kind.index()).count();
    assert_eq!(count(Kind::Elected), nodes, "{lines}");
    count(Kind::Election)
}

#[test]
fn the_order_of_the_ids_decides_the_cost() {
    for n in 2..=12 {
        assert_eq!(cost("", n, "set ids ascending"), 2 * n - 1);
        assert_eq!(cost("", n, "set ids descending"), n * (n + 1) / 2);
        assert_eq!(cost("with bug forward-all", n, "order fifo"), n * n);
    }
}

/// The mean is n·H(n), and 24 · 5 · H(5) = 274.
#[test]
fn the_24_rings_of_five_nodes_take_274_messages() {
    let mut total = 0;
    for digits in 0..256 {
        let ids = [0, 2, 4, 6].map(|shift| (digits >> shift & 3) + 1);
        if (1..=4).all(|id| ids.contains(&id)) {
            let lines = (1..).zip(ids).map(|(node, id)| format!("set n{node} id {id}\n"));
            total += cost("", 5, &(lines.collect::<String>() + "set n5 id 5"));
        }
    }
    assert_eq!(total, 274);
}

#[test]
fn the_last_node_alive_elects_itself() {
    let run = play("protocol ring\nat 10ms crash n1 n3\nend 3s\n");
    assert_eq!((field(&run, "n2", "follows").as_str(), violated(&run).len()), ("n2", 0));
}

#[test]
fn a_node_whose_only_incoming_link_is_cut_never_learns_the_leader() {
    let run = play("protocol ring\nnodes 5\nat 10ms cut n4->n5\nend 8s\n");
    assert_eq!(violated(&run), ["Election liveness"]);
}

#[test]
fn all_follow_the_largest_id_once_faults_end() {
    for seed in random_seeds(0..20) {
        let run = play(&format!(
            "protocol ring\nnodes 5\nseed {seed}\n\
             chaos intensity=10 crash partition pause beyond-model until 4s\nend 10s\n"
        ));
        for node in ["n1", "n2", "n3", "n4", "n5"] {
            assert_eq!(field(&run, node, "follows"), "n3", "{node} with seed {seed}");
        }
    }
}
