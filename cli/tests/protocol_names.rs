//! A protocol's name in place of a scenario either works, or leads to a command that does.

use crate::common::{HOLDS, UNREADABLE, call};
use happens_before::protocols::DECLARATIONS;

fn words(line: &str) -> Vec<&str> {
    line.split_whitespace().collect()
}

/// The output of the command that the error for this line ends with.
fn follow(line: &str) -> String {
    let refused = call(&words(line), "");
    assert_eq!(refused.code, UNREADABLE, "{line}");
    let (_, advice) = refused.err.rsplit_once("happens-before ").expect(&refused.err);
    let followed = call(&words(advice), "");
    assert_eq!(followed.code, HOLDS, "{advice}: {}", followed.err);
    followed.out
}

#[test]
fn every_protocol_leads_to_its_scenarios() {
    let all = call(&["catalogue"], "").out;
    for name in DECLARATIONS.iter().map(|it| it.name) {
        if happens_before::catalogue::find(name).is_none() {
            let listed = follow(&format!("run {name}"));
            assert!(!listed.is_empty() && listed.lines().all(|it| all.contains(it)), "{name}");
        }
    }
    let kafka: Vec<&str> = all.lines().filter(|it| it.contains("/kafka/")).collect();
    assert_eq!(call(&["catalogue", "Kafka"], "").out.lines().collect::<Vec<_>>(), kafka);
    for subcommand in ["test", "fmt", "embed", "render", "digest"] {
        assert_eq!(follow(&format!("{subcommand} kafka")).lines().count(), kafka.len());
    }
    assert!(call(&["reference", "--list"], "").out.contains("\nkafka "));
}

#[test]
fn compare_says_how_to_name_protocols() {
    for line in ["compare raft paxos", "compare raft zab abd", "compare leader-dies multipaxos"] {
        assert!(follow(line).contains("operations answered"), "{line}");
    }
}

#[test]
fn a_sweep_of_a_protocol_plays_its_random_scenarios() {
    let printed = |line: &str| call(&words(&format!("sweep {line} --seeds 0..2 --print")), "");
    for flags in ["paxos", "raft --bug forget-vote", "zab --live"] {
        let expected = printed(&format!("--protocol {flags}")).out;
        assert!(!expected.is_empty() && printed(flags).out == expected, "{flags}");
    }
    assert_eq!(printed("leader-dies --bug forget-vote").code, UNREADABLE);
    assert_eq!(call(&words("explore leader-dies --live"), "").code, UNREADABLE);
}
