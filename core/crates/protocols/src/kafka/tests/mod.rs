//! Tests of Kafka's replication, through its clients and its checks.

mod bugs;
mod promises;

use crate::testing::passes;
use crate::testing::violated;

#[test]
fn a_partition_takes_records_and_survives_its_leader() {
    passes(
        "protocol kafka
nodes 4
latency 20ms..40ms
client c1 every 100ms append x or get x
at 2s crash n2
at 4s restart n2
end 6s
expect leader n2 at 1s
expect leader n3 at 3s
expect n2 state following
expect n3 isr n2 n3 n4
expect linearizable
expect answered 20",
    );
}

#[test]
fn writes_are_rejected_with_too_few_in_sync_replicas() {
    passes(
        "protocol kafka
nodes 3
latency 20ms..40ms
set min-insync 2
client c1 at n2
at 500ms crash n3
at 1500ms c1 put x 1
at 2500ms restart n3
end 6s
expect answered 0 at 2400ms
expect n2 isr n2 n3
expect answered 1
expect linearizable",
    );
}

/// n3 is in sync when the record is appended, but not when the high-water mark passes it.
#[test]
fn a_record_committed_on_too_few_replicas_is_not_acknowledged() {
    const ALONE: &str = "protocol kafka
nodes 3
latency 20ms
set min-insync 2
client c1 at n2
at 1s crash n3
at 1001ms c1 put x 1
expect n2 isr n2 at 2500ms
expect n2 x 1 at 2500ms
";
    let run = passes(&alloc::format!("{ALONE}never answered 1\nend 2500ms"));
    let because = run.why_not().swap_remove(0).because.swap_remove(0);
    assert_eq!(
        because.sentence,
        "n2 has the record, but cannot acknowledge it: it needs 2 in-sync replicas and has 1."
    );
    passes(&alloc::format!(
        "{ALONE}at 2500ms restart n3\nend 5s\nexpect answered 1\nexpect linearizable"
    ));
}

#[test]
fn while_the_controller_is_down_nobody_is_elected_and_nothing_is_lost() {
    passes(
        "protocol kafka
nodes 3
latency 20ms..40ms
client c1 every 200ms put x or get x
at 1s crash n1
at 1500ms crash n2
at 3s restart n1
end 6s
expect no leader at 2900ms
expect leader n3
expect linearizable
expect answered 8",
    );
}

#[test]
fn a_dead_broker_is_not_readmitted_to_the_in_sync_replicas() {
    for (lines, isr) in [
        // The new leader's log is empty, so every follower seems to have all of it.
        ("at 300ms crash n2", "n3 n4"),
        // The controller removes the follower before the leader finds that it lags.
        ("set replica-lag 1s\nclient c1\nat 100ms c1 put x 1\nat 300ms crash n4", "n2 n3"),
    ] {
        let mut text = alloc::format!("protocol kafka\nnodes 4\nlatency 5ms\n{lines}\nend 1s\n");
        for at_ms in (610..1_000).step_by(10) {
            text += &alloc::format!("expect n1 isr {isr} at {at_ms}ms\n");
        }
        passes(&text);
    }
}

#[test]
fn a_follower_that_lost_power_does_not_become_the_leader() {
    passes(
        "protocol kafka
nodes 4
seed 4
latency 5ms
set flush async
client c1 at n2
at 200ms disk n3 slow by 2s
at 300ms c1 put x 1
at 400ms crash n3
at 401ms disk n3 sound
at 402ms kill n2
at 450ms restart n3
end 2s
expect n1 isr n2 n4 at 460ms
expect leader n4
expect acknowledged writes are not lost",
    );
}
