//! Replication, failover and catching up. n1 is the primary of user3.

use super::{keys, number};
use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use crate::test_seeds::test_seeds;
use crate::testing::{field, play, violated};
use alloc::format;
use happens_before::run::Run;

/// Plays a scenario in which no check may fail. Its lines may also be separated by `;`.
fn scenario(lines: &str) -> Run {
    let run = play(&format!(
        "protocol shards\nlatency 10ms\ndisk 2ms\nset keys 8\nset batch 2\nset resend 60ms\n\
         set client-timeout 100ms\n{}\n",
        lines.replace(';', "\n")
    ));
    assert_eq!(violated(&run), [""; 0], "{lines}");
    assert!(run.verdicts().iter().all(|it| !it.fails), "{lines}: {:?}", run.verdicts());
    run
}

fn answers(run: &Run) -> Vec<String> {
    run.world().members.history().iter().map(|operation| operation.answer.clone()).collect()
}

#[test]
fn three_replicas_survive_any_two_crashes() {
    for victims in ["n1 n2", "n1 n3", "n2 n3"] {
        let run = scenario(&format!(
            "nodes 3; set replicas 3; client c1; at 0s c1 put x A; at 100ms crash {victims}
             at 200ms c1 get x; at 200ms c1 put x B; at 200ms c1 get x; end 2s"
        ));
        assert_eq!(answers(&run), ["ok", "A", "ok", "B"], "{victims}");
    }
}

#[test]
fn a_write_takes_effect_once_whenever_its_primary_fails() {
    for fault in ["crash n1", "kill n1", "crash n1 m1", "disk n1 slow by 5s"] {
        for at_ms in (0..60).step_by(4) {
            let run = scenario(&format!(
                "nodes 3; set replicas 2; client c1; client c2; at 1ms c1 put user3 A
                 at {at_ms}ms {fault}; at 300ms restart m1; at 1s c2 get user3; end 2s"
            ));
            assert_eq!(answers(&run), ["ok", "A"], "{fault} at {at_ms} ms");
        }
    }
}

#[test]
fn a_former_primary_cannot_serve_a_stale_read() {
    let run = scenario(
        "nodes 3; set replicas 2; client c1; client c2; at 0s c1 put user3 A
         at 100ms cut n1->m1; at 100ms cut m1->n1; at 100ms cut c1->n1; at 100ms c1 put user3 B
         at 1s c2 get user3; end 2s; expect n1 epoch 1 at 1s; expect c2 epoch 1 at 1s",
    );
    assert_eq!(answers(&run), ["ok", "ok", "B"]);
}

#[test]
fn a_key_waits_for_its_last_in_sync_replica() {
    let run = scenario(
        "nodes 2; set replicas 2; client c1; at 0s crash n1; at 0s c1 put user3 A; at 1s crash n2
         at 1s restart n1; at 1s c1 get user3; at 2s restart n2; end 3s; expect answered 1 at 2s",
    );
    assert_eq!(answers(&run), ["ok", "A"]);
}

#[test]
fn a_replica_that_has_caught_up_can_serve_alone() {
    let run = scenario(
        "nodes 2; set replicas 2; client c1; at 0s crash n2; at 0s c1 put x A; at 0s c1 put user3 B
         at 1s restart n2; at 2s crash n1; at 2s c1 get x; at 2s c1 get user3; end 3s",
    );
    assert_eq!(
        (answers(&run), number(&run, "n2", "keys")),
        (["ok", "ok", "A", "B"].map(String::from).into(), 9)
    );
}

#[test]
fn every_key_keeps_its_number_of_replicas_as_nodes_join_and_leave() {
    let run = scenario(
        "nodes 4; set spares 1; set replicas 2; client c1 every 30ms put x or get x or put user3
         at 100ms tell n4 join; at 120ms tell n1 leave; end 3s",
    );
    let keys = keys(&run, 4);
    assert_eq!((keys[0], keys.iter().sum::<u64>()), (0, 18), "{keys:?}");
    assert_eq!([field(&run, "n1", "state"), field(&run, "m1", "rebalancing")], ["spare", "no"]);
}

#[test]
fn generated_load_fails_over_too() {
    for fault in ["crash", "kill"] {
        scenario(&format!(
            "nodes 3; set replicas 2; set rate 50; client c1; at 500ms {fault} n1; end 3s
             expect m1 failed 1; expect errors = 0"
        ));
    }
}

#[test]
fn the_cluster_converges_after_random_faults() {
    for seed in test_seeds(100) {
        let operations = "put x or get x or put user3 or get user3";
        let run = scenario(&format!(
            "nodes 4; seed {seed}; set spares 1; set replicas {}; client c1 every 50ms {operations}
             client c2 every 60ms {operations}; at 10ms tell n4 join
             chaos intensity=7 crash partition pause link from 200ms until 2s; at 2500ms heal core
             end 4s; expect progress within 1s of core",
            2 + seed % 2
        ));
        let state = [field(&run, "m1", "failed"), field(&run, "m1", "rebalancing")];
        assert_eq!(state, ["0", "no"], "seed {seed}");
    }
}

#[test]
fn the_picture_shows_who_is_primary() {
    let fills = |at_ms| {
        let diagram = diagram_at(include_str!("../scenarios/replica-failover.hb"), at_ms);
        let chips =
            diagram.figure.parts.iter().filter(|it| it.name.ends_with("-user3")).map(|it| &it.chip);
        let copies: Vec<_> = chips.map(|chip| (chip.text.clone(), chip.fill)).collect();
        (copies, diagram.figure.parts.iter().any(|it| it.name.starts_with("n1-")))
    };
    let copy = |value: &str, fill| (format!("user3 = {value}"), fill);
    assert_eq!(fills(200).0, [copy("A", Fill::Settled), copy("A", Fill::Held)]);
    assert_eq!(fills(1_250), (alloc::vec![copy("B", Fill::Settled)], false));
    assert_eq!(fills(1_320).0, [copy("A", Fill::Faulty), copy("B", Fill::Settled)]);
    assert_eq!(fills(2_200).0, [copy("B", Fill::Settled), copy("B", Fill::Held)]);
}
