//! Checks the message counts and grant order of both algorithms against their papers.

mod picture;
mod random;

use super::declare::Event;
use crate::kit::TraceEvent;
use crate::testing::{play, random_runs_find, violated};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::{Counts, Run};

/// Each entry into the critical section in order, as the process and its request's timestamp.
fn entries(run: &Run) -> Vec<(u16, u32)> {
    let enter = |event: &&TraceEvent| Event::of(event) == Some(Event::Enter);
    run.events().iter().filter(enter).map(|event| (event.node.0 + 1, event.b)).collect()
}

const ALGORITHMS: [&str; 2] = ["lamport", "ricart-agrawala"];

/// An entry costs 3(N-1) messages with Lamport's algorithm and 2(N-1) with Ricart and Agrawala's,
/// whether one process requests the resource or all do at once.
#[test]
fn an_entry_costs_what_the_papers_say() {
    for nodes in [3, 5, 7] {
        for (algorithm, factor) in [("lamport", 3), ("ricart-agrawala", 2)] {
            for all in [false, true] {
                let count = if all { nodes } else { 1 };
                let tell: String =
                    (1..=count).map(|n| format!("at 100ms tell n{n} enter\n")).collect();
                let run = play(&format!(
                    "protocol mutex\nnodes {nodes}\nset algorithm {algorithm}\n{tell}end 10s\n"
                ));
                assert_eq!(entries(&run).len(), count as usize, "{algorithm}, {nodes} nodes");
                let Counts { messages, .. } = run.counts();
                assert_eq!(messages, count * factor * (nodes - 1), "{algorithm}, {nodes} nodes");
            }
        }
    }
}

#[test]
fn equal_timestamps_are_granted_in_order_of_process_id() {
    for algorithm in ALGORITHMS {
        let run = play(&format!(
            "protocol mutex\nnodes 4\nset algorithm {algorithm}\nat 100ms tell n4 n2 n3 n1 enter\n\
             end 5s\n"
        ));
        assert_eq!(entries(&run), [(1, 1), (2, 1), (3, 1), (4, 1)], "{algorithm}");
        assert!(violated(&run).is_empty());
    }
}

/// Lamport's condition II uses happens-before: a request made after receiving another is granted
/// after it.
#[test]
fn a_request_made_after_receiving_another_is_granted_later() {
    for algorithm in ALGORITHMS {
        let run = play(&format!(
            "protocol mutex\nnodes 3\nset algorithm {algorithm}\nlatency 20ms\nlatency n2->n1 200ms\n\
             at 100ms tell n3 enter\nat 125ms tell n1 enter\nat 130ms tell n2 enter\nend 3s\n"
        ));
        let order: Vec<u16> = entries(&run).iter().map(|(node, _)| *node).collect();
        assert_eq!(order, [3, 1, 2], "{algorithm}");
    }
}

/// Neither algorithm tolerates crashes. While one process is down no other can enter, and a
/// restarted process has lost its state and does not rejoin.
#[test]
fn one_crash_blocks_every_process() {
    for algorithm in ALGORITHMS {
        let run = play(&format!(
            "protocol mutex\nnodes 5\nset algorithm {algorithm}\nclient c1 at n1\n\
             at 100ms crash n5\nat 200ms c1 enter\nat 2s restart n5\nat 3s restart n5\nend 9s\n"
        ));
        assert!(entries(&run).is_empty());
        assert!(violated(&run).is_empty());
        assert_eq!(run.world().members.history_status().answers, 0);
    }
}

/// A retry arrives long after the client has completed its next operation.
#[test]
fn a_late_retry_is_not_executed_again() {
    for algorithm in ALGORITHMS {
        let run = play(&format!(
            "protocol mutex\nnodes 2\nset algorithm {algorithm}\nset client-timeout 30ms\n\
             client c1 at n1\ndelay c1->n1 ask #2 by 1s\nat 100ms c1 enter\nat 500ms c1 enter\n\
             end 3s\n"
        ));
        assert!(run.without_effect().is_empty(), "{algorithm}");
        assert_eq!(entries(&run).len(), 2, "{algorithm}");
        assert_eq!(run.world().members.history_status().answers, 2);
    }
}

#[test]
fn a_client_that_asks_again_enters_once() {
    for algorithm in ALGORITHMS {
        let run = play(&format!(
            "protocol mutex\nnodes 3\nset algorithm {algorithm}\nset client-timeout 30ms\n\
             client c1 at n1\nat 100ms c1 enter\nend 3s\n"
        ));
        assert_eq!(entries(&run).len(), 1);
        assert_eq!(run.world().members.history_status().answers, 1);
    }
}

#[test]
fn random_runs_find_each_bug() {
    random_runs_find("mutex", super::Rule::TABLE, 0..200);
}
