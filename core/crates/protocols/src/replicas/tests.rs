//! MongoDB's table of read and write concerns, and the ladder of consistency models.

use super::declare::Rule;
use crate::common::testing::pictures::diagram_at;
use crate::test_seeds::random_seeds;
use crate::testing::{play, random_runs_find, violated};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::catalogue::find;
use happens_before::explore::{System, Trial};
use happens_before::run::Run;
use std::println;

const GUARANTEES: [&str; 4] =
    ["Read your writes", "Monotonic reads", "Monotonic writes", "Writes follow reads"];

/// From the manual's "Causal Consistency and Read and Write Concerns": the read concern, the write
/// concern, and which of the guarantees hold.
const TABLE: [(&str, &str, [bool; 4]); 4] = [
    ("majority", "majority", [true, true, true, true]),
    ("majority", "one", [false, true, false, true]),
    ("local", "one", [false, false, false, false]),
    ("local", "majority", [false, false, true, false]),
];

fn kept(run: &Run) -> [bool; 4] {
    GUARANTEES.map(|guarantee| !violated(run).contains(&guarantee))
}

/// As in the manual, two servers act as the primary for a while, and clients reach both. c1 and c3
/// write and c2 reads. After the old primary has rolled back, c1 and c2 each write and read again.
fn two_primaries(settings: &str) -> Run {
    play(&format!(
        "protocol replicas\nlatency 10ms\nset client-timeout 200ms\nset c1 client-tries 1\n\
         client c1 at n2\nclient c2 at n1\nclient c3 at n1\n{settings}\n\
         at 100ms partition n1 | n2 n3\nat 200ms c1 put x 1\nat 300ms c2 get x\n\
         at 400ms timeout n2\nat 500ms c3 put z 1\nat 500ms c3 put z 2\nat 500ms c3 get z\n\
         at 1500ms heal\nat 2s c1 put y 1\nat 2100ms c1 put y 2\nat 2100ms c2 put y 3\n\
         at 2500ms c1 get x\nat 2500ms c2 get x\nend 3s\n"
    ))
}

#[test]
fn one_failover_reproduces_mongodbs_table() {
    for (read, write, expected) in TABLE {
        let run = two_primaries(&format!("set read-concern {read}\nset write-concern {write}"));
        assert_eq!(kept(&run), expected, "{read} reads, {write} writes");
    }
}

#[test]
#[ignore = "long"]
fn random_runs_reproduce_mongodbs_table() {
    for (read, write, expected) in TABLE {
        let lines =
            format!("set read-concern {read}\nset write-concern {write}\nset client-tries 3");
        let (protocol, system) = ("replicas", System::Calm);
        let trial = Trial { protocol, lines: &lines, bugs: &[], system, nodes: (3, 3) };
        let mut failures = [0; 4];
        for seed in random_seeds(0..100) {
            for (place, is_kept) in kept(&play(&trial.text(seed))).into_iter().enumerate() {
                assert!(is_kept || !expected[place], "seed {seed}: {}", GUARANTEES[place]);
                failures[place] += u32::from(!is_kept);
            }
        }
        println!("{read} reads, {write} writes: {failures:?} of 100 runs violate {GUARANTEES:?}");
        assert_eq!(failures.map(|count| count == 0), expected);
    }
}

const WEAKEST: &str = "set read-concern local\nset write-concern one\nset token term-and-index";

#[test]
fn with_terms_in_the_token_each_guarantee_holds_if_it_is_asked_for() {
    assert_eq!(kept(&two_primaries(&format!("{WEAKEST}\nset guarantees all"))), [true; 4]);
    assert_eq!(kept(&two_primaries(&format!("{WEAKEST}\nset guarantees none"))), [false; 4]);
    for (place, guarantee) in GUARANTEES.into_iter().enumerate() {
        let word = guarantee.to_lowercase().replace(' ', "-");
        let kept = kept(&two_primaries(&format!("{WEAKEST}\nset guarantees {word}")));
        assert!(kept[place] && kept.contains(&false), "{word}: {kept:?}");
    }
}

#[test]
fn a_token_beyond_every_log_does_not_block_reads_for_ever() {
    let run = play(
        "protocol replicas\nset write-concern one\nclient c1 at n3\nat 150ms partition n1 | n2 n3\n\
         at 200ms c1 put x 1\nat 200ms c1 put x 2\nat 200ms c1 put x 3\nat 500ms crash n1\n\
         at 500ms timeout n2\nat 800ms c1 get x\nend 3s\nexpect answered 4\nexpect n2 log 2 2 2\n",
    );
    assert!(run.verdicts().iter().all(|verdict| verdict.line == 0 || !verdict.fails));
}

#[test]
fn a_majority_write_survives_restarts_but_not_wiped_disks() {
    let after = |fault: &str| {
        violated(&play(&format!(
            "protocol replicas\nclient c1\nat 200ms c1 put x 1\nat 500ms {fault} all\n\
             at 600ms restart all\nat 3s c1 put y 1\nat 3s c1 get x\nend 5s\n"
        )))
    };
    assert_eq!(after("crash"), [""; 0]);
    assert!(after("wipe").contains(&"Read your writes"), "{:?}", after("wipe"));
}

#[test]
#[ignore = "long"]
fn random_runs_find_every_bug() {
    random_runs_find("replicas", Rule::TABLE, 0..100);
}

/// Each model admits an anomaly that the one above it rules out, in the same workload.
#[test]
#[cfg(all(protocol = "abd", protocol = "causalstore"))]
fn each_step_down_the_ladder_violates_one_more_model() {
    const MODELS: [&str; 4] =
        ["Linearizable", "Sequential consistency", "Causal consistency", "Read your writes"];
    let text = |model| find(&format!("model-{model}")).expect("in the catalogue").text;
    let workload = |model| -> Vec<String> {
        let run = play(text(model));
        let operations = run.world().members.history().iter();
        let name = |id: crate::kit::NodeId| run.names()[id.index()].clone();
        operations
            .map(|it| format!("{} {} {}", it.invoked_us, name(it.id.client), it.request))
            .collect()
    };
    let ladder = ["linearizable", "sequential", "causal", "session", "eventual"];
    for (step, model) in ladder.into_iter().enumerate() {
        assert_eq!(workload(model), workload(ladder[0]), "{model}");
        let found = violated(&play(text(model)));
        let broken: Vec<&str> = MODELS.into_iter().filter(|it| found.contains(it)).collect();
        assert_eq!(broken, MODELS[..step], "{model}");
    }
}

#[test]
fn busy_clients_leave_no_verdict_unknown() {
    let clients = ["c1", "c2", "c3", "c4", "c5", "c6"]
        .map(|name| format!("client {name} every 50ms put x or get x or put y or get y\n"));
    let run = play(&format!("protocol replicas\nlatency 2ms..20ms\n{}end 5s\n", clients.concat()));
    let verdict = run.verdicts().into_iter().find(|it| it.formal == "Sequential consistency");
    assert_eq!(verdict.expect("listed").status(), happens_before::run::VerdictStatus::Holds);
}

#[test]
fn the_figure_shows_the_lag_and_the_token() {
    let figure = diagram_at(include_str!("scenarios/replication-lag.hb"), 500).figure;
    let entries = ["n1-1", "n2-1", "n3-1"].map(|name| &*figure.part(name).unwrap().chip.text);
    assert_eq!(entries, ["comment = hi", "comment = hi", "not yet"]);
    let subtitle = |node| &*figure.parts.iter().find(|it| it.node == Some(node)).unwrap().subtitle;
    assert_eq!([2, 3].map(subtitle), ["lags by 1", "token: index 1"]);
    assert_eq!(figure.notes[0].title, "c1's read waits");
}

#[test]
fn the_figure_shows_a_stale_answer_after_the_newer_one() {
    let figure = diagram_at(include_str!("scenarios/time-runs-backwards.hb"), 761).figure;
    let answer = |name| figure.part(name).map(|it| (&*it.chip.text, it.chip.is_wrong)).unwrap();
    let answers = ["c2-answer-1", "c2-answer-2"].map(answer);
    assert_eq!(answers, [("score = 2", false), ("score = 1", true)]);
    assert_eq!((&*figure.arrows[0].from, &*figure.arrows[0].to), ("@2", "c2-answer-2"));
}

#[test]
fn the_figure_strikes_out_a_write_that_is_rolled_back() {
    let figure = diagram_at(include_str!("scenarios/write-rolled-back.hb"), 920).figure;
    let discarded = figure.part("n1-discarded").unwrap();
    assert_eq!((&*discarded.chip.text, discarded.is_struck), ("comment = hi", true));
}
