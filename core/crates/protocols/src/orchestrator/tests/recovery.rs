//! Crashes of every role, and unreliable links.

use super::{FAST, passes};
use crate::test_seeds::random_seeds;
use crate::testing::{play, verdict_on, violated};
use alloc::format;

#[test]
fn exactly_the_desired_pods_are_created_whenever_a_node_crashes() {
    for node in ["a1", "k1", "s1", "n1"] {
        for at in (100..190).step_by(6) {
            passes(&format!(
                "{FAST}seed {at}\nduplicate 20%\nreorder 20%\nat 100ms c1 deploy web 4\n\
                 at {at}ms crash {node}\nat {}ms restart {node}\nend 2s\nexpect a1 created 4\n\
                 expect actual equals desired at rest",
                at + 1
            ));
        }
    }
}

#[test]
fn a_late_create_from_before_a_restart_is_void() {
    passes(
        "delay k1->a1 write #1 by 1s\nat 100ms c1 deploy web 2\nat 200ms crash k1\n\
         at 300ms restart k1\nend 2s\nexpect a1 created 2",
    );
}

#[test]
fn a_restarted_machine_ignores_a_list_that_was_meant_for_its_earlier_process() {
    passes(
        "nodes 2\nhold a1->n1 objects #2\nat 100ms c1 stateful db 1\nat 500ms crash n1\n\
         at 600ms restart n1\nat 2s c1 cordon n1\nat 2s c1 delete db\nat 3s crash n1\n\
         at 3100ms restart n1\nat 3101ms deliver a1->n1 objects #2\nend 4s\n\
         expect n2 running db-0\nexpect a stateful pod runs at most once",
    );
}

#[test]
fn pods_keep_running_without_the_control_plane() {
    passes(&format!(
        "{FAST}at 0s c1 deploy web 3\nat 1s crash a1 k1 s1\nat 5s restart a1 k1 s1\nend 8s\n\
         expect n1 pods 1 at 4s\nexpect a1 created 3\nexpect a1 evicted 0"
    ));
}

#[test]
fn the_cluster_converges_over_a_lossy_network() {
    for seed in random_seeds(0..10) {
        passes(&format!(
            "{FAST}seed {seed}\nloss 30%\nat 0s c1 deploy web 5\nat 0s c1 stateful db 2\n\
             at 8s loss 0%\nend 12s\nexpect a1 running-web 5\nexpect a1 running-db 2"
        ));
    }
}

#[test]
fn a_difference_is_a_violation_only_at_rest() {
    let text = "protocol orchestrator with bug events-only\nclient c1\nat 0s c1 deploy web 1\n\
                at 1s tell n1 stop-pod\n";
    assert!(verdict_on("Convergence", &format!("{text}end 3s")).starts_with("unknown"));
    assert_eq!(violated(&play(&format!("{text}at 1s crash k1\nend 20s"))), [""; 0]);
    assert_eq!(violated(&play(&format!("{text}end 20s"))), ["Convergence"]);
}

#[test]
fn a_pause_of_every_node_is_no_rest() {
    passes(
        "set monitor-period 100ms\nat 0s c1 deploy web 1\nat 1100ms tell n1 stop-pod\n\
         at 1500ms pause n2 n3 k1 s1 a1 for 9s\nat 1500ms pause n1 for 9s\n\
         end 12s\nexpect n1 pods 1",
    );
}

#[test]
fn a_missed_rollout_or_deletion_is_a_violation_although_the_counts_match() {
    for (link, operation) in [("a1->k1", "configure db"), ("a1->n1", "delete db")] {
        let text = format!(
            "protocol orchestrator with bug events-only\nclient c1\nset bake-time 1s\n\
             at 0s c1 stateful db 1\nat 1s cut {link}\nat 1100ms c1 {operation}\nat 2s heal\nend 30s"
        );
        assert_eq!(violated(&play(&text)), ["Convergence"], "{operation}");
    }
}
