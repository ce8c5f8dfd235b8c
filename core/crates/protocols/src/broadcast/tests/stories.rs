//! End-to-end tests of delivery, message cost and behaviour while a process is down.

use super::play;
use crate::process::NodeId;
use crate::test_seeds::random_seeds;
use crate::testing::field;
use crate::view::Status;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::Run;

const ORDERS: [&str; 4] = ["none", "fifo", "causal", "total"];

/// Despite loss, duplication, reordering and crashes, every process eventually delivers every
/// message.
#[test]
fn every_process_eventually_delivers_every_message() {
    for order in ORDERS {
        for seed in random_seeds(0..10) {
            let run = play(&format!(
                "protocol broadcast\nnodes 4\nseed {seed}\nset order {order}\nloss 20%\n\
                 duplicate 10%\nreorder 10%\nclient c1 at n1 every 70ms post\n\
                 client c2 at n2 every 90ms post\nat 400ms crash n1 n3\nat 700ms restart n1 n3\n\
                 at 1s partition n1 n2 | n3 n4\nat 1500ms heal\nat 2s pause c1 c2\nend 8s\n"
            ));
            assert!(run.violations().is_empty(), "{order} {seed}: {:?}", run.violations());
            let counts: Vec<String> =
                ["n1", "n2", "n3", "n4"].map(|node| field(&run, node, "count")).to_vec();
            assert!(counts.iter().all(|count| *count == counts[0]), "{order} {seed}: {counts:?}");
            assert!(counts[0].parse::<u64>().unwrap_or(0) >= 3, "{order} {seed}: {counts:?}");
            assert_eq!(field(&run, "n3", "waiting"), "0");
        }
    }
}

/// FIFO and causal delivery continue while a process is down. Total order waits for its timestamp.
#[test]
fn only_total_order_blocks_while_a_process_is_down() {
    for (order, expected) in [("none", "3"), ("fifo", "3"), ("causal", "3"), ("total", "0")] {
        let text = format!(
            "protocol broadcast\nnodes 3\nset order {order}\nat 100ms crash n3\n\
             at 200ms tell n1 broadcast 1\nat 300ms tell n2 broadcast 2\n\
             at 400ms tell n1 broadcast 3\nat 3s restart n3\nend 5s\n"
        );
        let mut run = Run::new(&text).expect("a text");
        run.seek(2_900_000);
        assert_eq!(run.world().kernel.node(NodeId(2)).effective_status(), Status::Down);
        assert_eq!(field(&run, "n1", "count"), expected, "{order}");
        assert_eq!(field(&run, "n2", "count"), expected, "{order}");
        run.finish();
        for node in ["n1", "n2", "n3"] {
            assert_eq!(field(&run, node, "count"), "3", "{order} {node}");
        }
        assert!(run.violations().is_empty());
    }
}

/// A broadcast costs N-1 messages and their acknowledgements. In total order, each receiver also
/// sends a timestamp to every other process, and those are acknowledged too.
#[test]
fn a_broadcast_sends_the_expected_number_of_messages() {
    for nodes in [3u64, 5] {
        let others = nodes - 1;
        for (order, messages) in
            [("fifo", 2 * others), ("causal", 2 * others), ("total", 2 * others * (1 + others))]
        {
            let run = play(&format!(
                "protocol broadcast\nnodes {nodes}\nset order {order}\nset resend 500ms\n\
                 at 100ms tell n1 broadcast 1\nend 3s\n"
            ));
            assert_eq!(run.counts().messages, messages, "{order}, {nodes} nodes");
        }
    }
}

#[test]
fn a_retried_request_is_broadcast_once() {
    for order in ORDERS {
        let run = play(&format!(
            "protocol broadcast\nnodes 3\nset order {order}\nset client-timeout 20ms\n\
             client c1 at n1\nat 100ms c1 post a\nat 102ms kill n1\nat 150ms restart n1\nend 2s\n"
        ));
        assert_eq!(field(&run, "n3", "delivered"), "a", "{order}");
        assert_eq!(run.world().members.history_status().answers, 1, "{order}");
        assert!(run.violations().is_empty());
    }
}

#[test]
fn agreement_is_unknown_while_a_dead_senders_message_is_missing() {
    let text = "protocol broadcast\ndrop n1->n3 message #1\nat 10ms tell n1 broadcast 7\nat 90ms crash n1\nend 2s\n";
    let verdict = crate::testing::verdict_on("Agreement", text);
    assert_eq!(verdict, "unknown: too early to tell: n3 has yet to deliver a message from n1");
}
