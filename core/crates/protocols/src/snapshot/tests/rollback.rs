//! Rollbacks restore a checkpoint with its money in flight, whenever they happen.

use crate::testing::{field, play, violated};
use alloc::format;
use alloc::string::String;
use happens_before::run::Run;

/// Checkpoint 1 has $10 in flight from n2 to n1. The $30 is sent after it.
const START: &str = "nodes 3\nlatency 20ms\ndisk 2ms\nat 10ms tell n2 transfer n1 10\n\
                     at 15ms tell n1 checkpoint\nat 100ms tell n1 transfer n3 30\nend 1s\n";

fn balances(run: &Run) -> [String; 3] {
    ["n1", "n2", "n3"].map(|node| field(run, node, "balance"))
}

#[test]
fn a_rollback_at_any_time_undoes_the_later_transfer_and_replays_the_earlier_one() {
    for time_ms in (70..140).step_by(3) {
        let run = play(&format!("protocol snapshot\n{START}at {time_ms}ms tell n3 rollback\n"));
        assert!(violated(&run).is_empty(), "at {time_ms} ms");
        let is_undone = balances(&run) == ["110", "90", "100"];
        assert!(is_undone || time_ms < 80, "at {time_ms} ms: {:?}", balances(&run));
    }
}

#[test]
fn a_checkpoint_that_not_everyone_has_saved_is_not_restored() {
    let run = play(&format!("protocol snapshot\n{START}at 50ms tell n3 rollback\n"));
    assert!(violated(&run).is_empty());
    assert_eq!(balances(&run), ["70", "100", "130"]);
}

#[test]
fn a_second_crash_at_any_time_of_the_rollback_is_survived() {
    for time_ms in (140..260).step_by(4) {
        let run = play(&format!(
            "protocol snapshot\n{START}at 150ms crash n2\nat 180ms restart n2\n\
             at {time_ms}ms crash n1\nat {}ms restart n1\n",
            time_ms + 30
        ));
        assert!(violated(&run).is_empty(), "at {time_ms} ms");
        assert_eq!(balances(&run), ["110", "90", "100"], "at {time_ms} ms");
    }
}

#[test]
fn a_rollback_without_the_channels_loses_money() {
    let run = play(&format!(
        "protocol snapshot with bug forget-channels\n{START}at 200ms tell n1 rollback\n"
    ));
    assert_eq!(balances(&run), ["100", "90", "100"]);
}

/// The rollback begins before the snapshot is complete, so only the rollback check can detect this.
#[test]
fn restoring_an_inconsistent_cut_makes_money() {
    let run = play(
        "protocol snapshot with bug marker-late\nnodes 2\nlatency 20ms\n\
         at 10ms tell n1 checkpoint\nat 15ms tell n1 transfer n2 10\n\
         at 75ms tell n2 rollback\nend 1s\n",
    );
    let says = |text: &str| run.violations().iter().any(|it| it.statement.contains(text));
    assert!(says("The rollback restores $210"), "{:?}", run.violations());
}

#[test]
fn uncoordinated_checkpoints_that_happen_to_be_consistent_are_restored() {
    let run = play(&format!(
        "protocol snapshot with bug checkpoints-alone\n{START}at 20ms tell n2 checkpoint\n\
         at 200ms tell n1 rollback\n"
    ));
    assert!(violated(&run).is_empty());
    assert_eq!(balances(&run), ["110", "90", "100"]);
}

#[test]
fn a_branch_without_a_checkpoint_does_not_restart() {
    let run = play("protocol snapshot\nat 50ms crash n1\nat 60ms restart n1\nend 1s\n");
    assert_eq!(balances(&run), ["", "100", "100"]);
}

#[test]
fn a_restarted_branch_may_reuse_the_number_of_an_earlier_snapshot() {
    let run = play(
        "protocol snapshot\nnodes 2\nseed 334\nclient c1\nclient c2\n\
         at 0s tell n1 n2 rollback\nat 10ms c2 snapshot\nat 50ms crash n2\nat 50ms restart n2\n\
         at 50ms c1 transfer\nat 79.23ms c2 snapshot\nend 180ms",
    );
    assert_eq!(violated(&run), [""; 0]);
}
