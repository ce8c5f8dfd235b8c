//! What random runs show beyond the checks: they find every bug, and the group catches up.

use crate::kafka::Rule;
use crate::language::parse;
use crate::test_seeds::random_seeds;
use crate::testing::{field, random_runs_find};
use alloc::format;
use alloc::string::ToString;
use happens_before::explore::{System, Trial, liveness_test};
use happens_before::protocols::DECLARATIONS;
use happens_before::run::Run;

#[test]
#[ignore = "long"]
fn random_runs_find_the_bugs_of_producers_and_consumers() {
    random_runs_find("kafka", &Rule::TABLE[Rule::Sequences as usize..], 0..300);
}

/// The highest value of a field on any server.
fn highest(run: &Run, name: &str) -> u64 {
    let values = run.names().iter().filter_map(|node| field(run, node, name).parse().ok());
    values.max().unwrap_or(0)
}

#[test]
#[ignore = "long"]
fn once_the_faults_end_the_group_commits_every_record() {
    let mut records = 0;
    for seed in random_seeds(0..60) {
        let assignor = ["range", "round-robin", "sticky"][seed as usize % 3];
        let partitions = 1 + seed % 4;
        let lines =
            format!("set partitions {partitions}\nset consumers 2\nset assignor {assignor}");
        let trial = Trial {
            protocol: "kafka",
            lines: &lines,
            bugs: &[],
            system: System::Wild,
            nodes: (3, 4),
        };
        let text =
            liveness_test(parse(&trial.text(seed), DECLARATIONS).expect("valid")).to_string();
        let mut draft = crate::language::Draft::new(&text);
        let core = text.lines().find_map(|line| line.strip_suffix(" heal core")).expect("a core");
        draft.put(format!("{core} tell k* join"));
        let mut run = Run::new(&draft.to_string()).expect("valid");
        run.seek(run.end_us().expect("an end") / 2);
        let committed =
            [0, 1, 2, 3].map(|partition| highest(&run, &format!("p{partition}-commit")));
        run.finish();
        for (partition, committed) in committed.into_iter().enumerate() {
            let offset = highest(&run, &format!("p{partition}-offset"));
            assert!(offset >= committed, "seed {seed}: p{partition} is at {offset} of {committed}");
            records += committed;
        }
    }
    assert!(records > 600, "{records}");
}
