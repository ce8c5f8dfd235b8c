//! The figures that compare protocols, against runs that are worked out by hand.

use happens_before::explore::Comparison;
use happens_before::protocols::find;
use happens_before::run::{Conclusion, Counts, Run};

fn counts(protocol: &str, lines: &str) -> Counts {
    let mut run =
        Run::new(&format!("protocol {protocol}\nnodes 3\nlatency 10ms\n{lines}")).unwrap();
    run.finish();
    run.counts()
}

#[test]
fn message_delays_and_syncs_count_what_an_answer_waited_for() {
    for (protocol, delays, syncs) in [
        // Client, leader, follower's disk, leader, client.
        ("raft", 4, 1),
        // Client, server's disk, a timer that waits out the clock's error, client.
        ("commit-wait", 2, 1),
        // The client finds the latest tag, syncs its own, and has the replicas sync the value.
        ("abd", 4, 2),
    ] {
        let counts = counts(protocol, "client c1 every 200ms put x\nend 6s");
        assert_eq!((counts.rounds, counts.syncs_waited), (delays, syncs), "{protocol}");
        assert!(counts.wait >= u64::from(delays) * 10_000, "{protocol}: {counts:?}");
    }
    assert_eq!(counts("shards", "client c1 every 200ms put x\nend 6s").rounds, 2);
}

#[test]
fn the_same_pause_is_the_same_outage_under_every_protocol() {
    for protocol in ["raft", "primary-backup", "abd", "dynamo", "commit-wait"] {
        let outage = |pause: &str| {
            let lines = format!(
                "client c1\nat 1500ms c1 put x 1\nat 3s pause all for {pause}\nat 3010ms c1 put x 2\nend 6s"
            );
            counts(protocol, &lines).unavailable
        };
        assert_eq!(outage("20ms"), 0, "{protocol}");
        assert!((400_000..1_200_000).contains(&outage("400ms")), "{protocol}: {}", outage("400ms"));
    }
}

#[test]
fn a_protocol_without_a_leader_gets_no_figures_for_its_crash() {
    let text = "protocol raft\nnodes 3\nclient c1 every 100ms put x\nat 900ms crash leader\nend 2s";
    let protocols = ["raft", "abd"].map(|it| find(it).unwrap());
    let comparison = Comparison::of(text, &protocols, &[], |_, _| {}).unwrap();
    let [raft, abd] = &comparison.columns[..] else { panic!("{:?}", comparison.columns) };
    assert_eq!((raft.counted_runs, abd.counted_runs), (1, 0));
    assert!(abd.not_applied[0].contains("crash leader"), "{abd:?}");
    assert_eq!(comparison.claims[1].conclusion(), Conclusion::Unknown);
}
