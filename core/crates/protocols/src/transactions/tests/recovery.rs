//! A transfer from x on n1 to y on n2 meets a fault at each stage.

use super::{answers, count, scenario, statements};
use crate::testing::{field, violated};
use crate::transactions::declare::Control;
use alloc::format;

const TRANSFER: &str = "nodes 2; client c1; client c2; at 0ms c1 transfer x y 30; end 3s";

#[test]
fn a_crash_at_any_moment_leaves_the_transfer_done_exactly_once() {
    for (control, node) in Control::TABLE.iter().flat_map(|it| [(it, "n1"), (it, "n2")]) {
        for crash_ms in [11, 75, 105, 115, 121, 125, 132, 135, 145] {
            let fault = format!("at {crash_ms}ms crash {node}; at 300ms restart {node}");
            let run = scenario(&format!("{TRANSFER}; set control {control}; {fault}"));
            let rows = [field(&run, "n1", "x"), field(&run, "n2", "y")];
            assert_eq!(rows, ["70", "130"], "{control}: {fault}");
            assert_eq!(answers(&run), ["ok"], "{control}: {fault}");
            assert_eq!(statements(&run), [""; 0], "{control}: {fault}");
        }
    }
}

#[test]
fn a_prepared_transaction_keeps_its_locks_through_a_restart() {
    let run = scenario(&format!(
        "{TRANSFER}; at 0ms cut n1->n2 decision; at 200ms crash n2; at 250ms restart n2
         at 300ms c2 read y; at 1s heal"
    ));
    assert_eq!((count(&run, "recover"), count(&run, "block")), (1, 1));
    assert_eq!(answers(&run), ["ok", "130"]);
}

#[test]
fn a_transaction_whose_read_lock_was_lost_cannot_commit() {
    let run = scenario(
        "nodes 2; client c1; at 0ms c1 begin; at 0ms c1 read y; at 100ms crash n2
         at 150ms restart n2; at 200ms c1 commit; end 1s",
    );
    assert_eq!(answers(&run)[2], "aborted: shard restarted");
}

#[test]
fn read_timestamps_survive_a_restart() {
    let run = scenario(
        "nodes 2; set control timestamps; client c1; client c2; at 0ms c1 begin; at 50ms c2 read y
         at 200ms crash n2; at 250ms restart n2; at 300ms c1 write y 1; end 1s",
    );
    assert_eq!(answers(&run)[2], "aborted: too late");
}

#[test]
fn the_time_limit_frees_the_locks_of_a_crashed_client() {
    let run = scenario(&format!(
        "{TRANSFER}; set time-limit 1s; at 95ms crash c1; at 200ms c2 audit; at 2500ms c2 read y"
    ));
    assert_eq!(answers(&run), ["", "200", "100"]);
}

#[test]
fn a_lost_disk_breaks_durability() {
    let run =
        scenario(&format!("{TRANSFER}; at 500ms wipe n2; at 600ms restart n2; at 1s c2 read y"));
    assert_eq!(violated(&run), ["Conservation", "Atomicity", "Durability"]);
}
