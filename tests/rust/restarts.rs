//! Restarts are cheap when the state is small, and stop at a limit when it is not.

use crate::play::play_unjudged;
use happens_before::world::Limit;

/// A run in which a server restarts after each of `count` operations.
fn restarting(protocol: &str, operation: &str, count: u64) -> String {
    format!(
        "protocol {protocol}\nlatency 1ms\ndisk 100us\nclient c1 at n1 every 10ms {operation}\n\
         when answer of c1 again: kill n2\nwhen kill again: restart n2\nend {}ms\n",
        10 * count
    )
}

/// Reading the whole disk each time would be more than 24 million records, which is over the limit.
#[test]
fn a_small_state_is_not_replayed_from_its_first_record() {
    for (protocol, operation) in [("crdt", "increment n"), ("dynamo", "put x"), ("lww", "put x")] {
        let run = play_unjudged(&restarting(protocol, operation, 7_000));
        assert_eq!(run.limit(), None, "{protocol}");
        assert!(run.world().kernel.nodes[1].incarnation > 6_900, "{protocol}");
        assert!(run.world().kernel.nodes[1].disk.written > 6_900, "{protocol}");
    }
}

#[test]
fn replaying_whole_logs_stops_at_a_limit() {
    let run = play_unjudged(&restarting("abd", "put x", 7_000));
    assert_eq!(run.limit(), Some(Limit::ReplayedRecords(20_000_000)));
}

/// The digests are those of an engine that reads every record at each start.
#[test]
fn reading_only_new_records_gives_the_same_run_whatever_the_disk_does() {
    for (protocol, operation, digest) in [
        ("crdt", "increment n or add s or remove s or put r", "e20001c6079df1a1"),
        ("dynamo", "put x or put y or delete x", "ef5c4a4e6258cabf"),
        ("lww", "put x or put y", "8d027384ea0adfda"),
        ("redlock", "edit f", "c9e6dba1f6c80f3a"),
    ] {
        let run = play_unjudged(&format!(
            "protocol {protocol}\ndisk 5ms..20ms\nclient c1 every 30ms {operation}\n\
             chaos intensity=10 crash disk beyond-model\nend 20s\n"
        ));
        assert_eq!(run.digest(), digest, "{protocol}");
    }
}
