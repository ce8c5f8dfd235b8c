//! Tests of primary-backup replication. Each mode's guarantees are tested under random faults, and
//! are shown to fail outside their assumptions.

mod bugs;
mod promises;

use crate::testing::passes;
use crate::testing::violated;
use alloc::string::String;

#[test]
fn a_group_forms_works_and_survives_its_primary() {
    let text = |mode: &str| -> String {
        alloc::format!(
            "protocol primary-backup
nodes 3
latency 20ms..40ms
set mode {mode}
client c1 every 100ms put x or get x
at 2s crash n1
end 5s
expect linearizable
expect leader n1 at 1s
expect leader n2 at 3s
expect answered 15
expect committed 15"
        )
    };
    for mode in ["sync", "semi-sync", "async"] {
        passes(&text(mode));
    }
}

#[test]
fn a_restarted_server_catches_up() {
    passes(
        "protocol primary-backup
nodes 3
latency 20ms..40ms
client c1 every 100ms put x or get x
at 1s crash n3
at 2s restart n3
at 2200ms crash n1
at 3s restart n1
at 4s crash n2
end 6s
expect linearizable
expect n3 in-sync yes at 2900ms
expect n1 in-sync yes at 3900ms
expect answered 15",
    );
}

#[test]
fn after_a_total_failure_the_last_server_to_fail_leads() {
    // n2 and n3 crash first, and n1 works alone until it crashes too. n1 is the last to restart.
    passes(
        "protocol primary-backup
nodes 3
latency 20ms..40ms
client c1 at n1
at 1s crash n2 n3
at 2s c1 put x 1
at 2500ms crash n1
at 3s restart n2 n3
at 5s restart n1
at 6s c1 get x
end 7s
expect answered 1 at 2400ms
expect no leader at 4900ms
expect leader n1 at 6s
expect linearizable
expect answered 2",
    );
}
