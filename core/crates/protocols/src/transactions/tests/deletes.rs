//! Deletes and write predicates under every concurrency control.

use super::{answers, scenario, statements};
use crate::common::testing::pictures::{diagram_at, rows};
use crate::test_seeds::test_seeds;
use crate::testing::field;
use crate::transactions::declare::Control;
use alloc::format;
use happens_before::explore::promises;

#[test]
fn a_deleted_row_is_gone_until_it_is_inserted_again() {
    for control in Control::TABLE {
        let run = scenario(&format!(
            "nodes 2; set control {control}; client c1; end 3s
             at 0ms c1 begin; at 0ms c1 delete x; at 0ms c1 scan; at 500ms c1 abort
             at 600ms c1 delete y; at 600ms c1 delete y; at 600ms c1 read y; at 600ms c1 add-all 5
             at 600ms c1 write y 7; at 600ms c1 update-where 7 105; at 600ms c1 audit
             at 600ms c1 delete-where 105; at 600ms c1 scan"
        ));
        let expected = "T1|1 row|y 100|ok|1 row|0 rows|nothing|1 row|ok|1 row|210|2 rows|nothing";
        assert_eq!(answers(&run).join("|"), expected, "{control}");
        assert_eq!(statements(&run), [""; 0], "{control}");
    }
}

#[test]
fn a_crash_at_any_moment_leaves_both_rows_deleted() {
    for (control, node) in Control::TABLE.iter().flat_map(|it| [(it, "n1"), (it, "n2")]) {
        for crash_ms in [75, 95, 115, 125, 135, 145, 250] {
            let run = scenario(&format!(
                "nodes 2; set control {control}; client c1; at 0ms c1 delete-where 100
                 at {crash_ms}ms crash {node}; at 300ms restart {node}; at 2s c1 scan; end 3s"
            ));
            let context = format!("{control}: {node} at {crash_ms} ms");
            assert_eq!(answers(&run), ["2 rows", "nothing"], "{context}");
            assert_eq!(
                [field(&run, "n1", "x"), field(&run, "n2", "y")],
                ["deleted"; 2],
                "{context}"
            );
            assert_eq!(statements(&run), [""; 0], "{context}");
        }
    }
}

const DELETE_BEHIND_SNAPSHOT: &str = "nodes 1; set control snapshot; client c1; client c2
    at 0ms c1 begin; at 50ms c2 delete x; at 300ms c1 read x; at 400ms c1 write x 1; end 500ms";

#[test]
fn an_older_snapshot_still_reads_a_deleted_row_but_cannot_overwrite_it() {
    let run = scenario(DELETE_BEHIND_SNAPSHOT);
    assert_eq!(answers(&run), ["T1", "1 row", "100", "aborted: write conflict"]);
}

#[test]
fn the_picture_shows_a_tombstone_as_a_version() {
    let text = format!("protocol transactions;latency 10ms;disk 1ms;{DELETE_BEHIND_SNAPSHOT};");
    let diagram = diagram_at(&text.replace(';', "\n"), 350);
    assert_eq!(rows(&diagram, "Rows")[0], "x | 100, deleted T2 | T1: 100");
}

#[test]
fn two_deletes_make_a_write_skew_only_below_serializability() {
    for control in Control::TABLE {
        let run = scenario(&format!(
            "nodes 1; set control {control}; client c1; client c2; at 0ms c1 begin; at 0ms c2 begin
             at 50ms c1 scan; at 50ms c2 scan; at 100ms c1 delete x; at 100ms c2 delete y
             at 200ms c1 commit; at 250ms c2 commit; at 1s c1 audit; end 2s"
        ));
        let is_weak = ["read-uncommitted", "read-committed", "snapshot"].contains(control);
        assert_eq!(field(&run, "c1", "answer"), if is_weak { "0" } else { "100" }, "{control}");
        let is_skew = |it: &&str| it.starts_with("Write skew with a phantom:");
        assert_eq!(statements(&run).iter().any(is_skew), is_weak, "{control}");
    }
}

#[test]
fn random_deletes_keep_every_promise_under_faults() {
    for seed in test_seeds(140) {
        let control = Control::TABLE[seed as usize % Control::TABLE.len()];
        let steps = "begin or begin or commit or commit or read x or scan or audit or write x 1 or \
                     write a 2 or write y 1 or delete x or delete a or delete-where 1 or \
                     update-where 2 1 or add-all 1 or transfer x y";
        let run = scenario(&format!(
            "nodes 2; seed {seed}; set control {control}; set deadlock-timeout 30ms
             set server-timeout 100ms; set client-timeout 100ms; set time-limit 1s
             client c1 every 21ms {steps}; client c2 every 23ms {steps}; client c3 every 25ms {steps}
             chaos intensity=2 crash link until 3s; end 4s"
        ));
        assert!(run.world().members.committed() > 0, "seed {seed}");
        for violation in run.violations() {
            let is_broken = promises(run.parsed(), run.declaration(), violation.check.into());
            assert!(!is_broken, "seed {seed}, {control}: {}", violation.statement);
        }
    }
}
