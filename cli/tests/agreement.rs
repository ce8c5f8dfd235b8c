//! For one scenario and one seed, every tool gives the same result. The scenarios are generated from
//! lines whose results are known, so the tools cannot agree on a wrong one either.

use crate::common::{HOLDS, UNKNOWN, VIOLATED, call};
use crate::test_seeds::test_seeds;
use happens_before::draw::{Purpose, draw};
use happens_before::protocols::raft::Raft;
use happens_before::run::Conclusion::{self, Holds, Unknown, Violated};
use happens_before::run::Run;
use happens_before_test::Harness;
use std::time::Duration;

/// With any seed, n1 leads from about 20 ms on, and c1 is answered.
const CLUSTER: &str = "protocol raft\nnodes 3\nlatency 2ms..5ms\nclient c1 every 100ms put x or get x\n\
                       at 0s timeout n1\nend 1s\n";

/// None of these changes the result of another.
const LINES: [(&str, Conclusion); 32] = [
    ("expect leader n1", Holds),
    ("expect linearizable", Holds),
    ("always one leader per term", Holds),
    ("never n2 state leader", Holds),
    ("never n1 status down", Holds),
    ("never n1 term > 9", Holds),
    ("expect n1 state != follower", Holds),
    ("at 500ms pause n3 for 10ms", Holds),
    ("when leader: slow n2 by 1ms for 5ms", Holds),
    ("expect answered 1 at 900ms", Holds),
    ("never n1 state primary", Unknown),
    ("never n1 state = Leader", Unknown),
    ("always n1 state != primary", Unknown),
    ("expect n2 status != dead", Unknown),
    ("never n1 term above 1", Unknown),
    ("never n2 leader 3", Unknown),
    ("expect answered >= 0", Unknown),
    ("never messages < 0", Unknown),
    ("expect answered 0 at 1ms", Holds),
    ("expect answered 0", Violated),
    ("at 2s crash n1", Unknown),
    ("at 300ms restart n2", Unknown),
    ("at 300ms tell n2 remove n3", Unknown),
    ("at 300ms c1 cas x", Unknown),
    ("when crash: restart all", Unknown),
    ("expect leader within 100ms of kill", Unknown),
    ("expect no leader within 5s of leader", Unknown),
    ("chaos intensity=1 crash from 990ms", Unknown),
    ("expect no leader", Violated),
    ("never n1 state leader", Violated),
    ("expect leader n2 at 500ms", Violated),
    ("expect violated one leader per term", Violated),
];

/// What each tool makes of a scenario, which names this seed.
fn results(text: &str, seed: u64) -> Vec<(String, Conclusion)> {
    let seeds = format!("{seed}..{}", seed + 1);
    let commands: [&[&str]; 4] = [
        &["run", "-"],
        &["test", "-"],
        &["sweep", "-", "--seeds", &seeds, "--no-shrink"],
        &["explore", "-", "--seeds", &seeds],
    ];
    let of_command = |words: &[&str]| {
        let said = call(words, text);
        let conclusion = match said.code {
            HOLDS => Holds,
            UNKNOWN => Unknown,
            VIOLATED => Violated,
            code => panic!("{words:?} exits with {code}: {}\n{text}", said.err),
        };
        (words[0].to_string(), conclusion)
    };
    let mut run = Run::new(text).expect("a valid scenario");
    run.finish();
    let of_crate = ("Run::claims".to_string(), run.claims().conclusion());
    commands.into_iter().map(of_command).chain([of_crate]).collect()
}

fn assert_all_say(lines: &str, seed: u64, truth: Conclusion) {
    let text = format!("{CLUSTER}seed {seed}\n{lines}");
    for (tool, conclusion) in results(&text, seed) {
        assert_eq!(conclusion, truth, "{tool}:\n{text}");
    }
    let harness = Harness::<Raft>::new("agreement").scenario(&text).shrinking(Duration::ZERO);
    assert_eq!(harness.try_run().is_ok(), truth == Holds, "the harness:\n{text}");
}

#[test]
fn every_tool_gives_each_line_its_known_result() {
    for (seed, (line, truth)) in (test_seeds(1).start..).zip(LINES) {
        assert_all_say(&format!("{line}\n"), seed, truth);
    }
}

#[test]
fn every_tool_gives_several_lines_the_worst_of_their_results() {
    for seed in test_seeds(45) {
        let is_drawn = |(place, (_, truth)): &(u64, (&str, Conclusion))| {
            draw(seed, Purpose::Generate, &[*place]).is_multiple_of(if *truth == Holds {
                2
            } else {
                16
            })
        };
        let drawn = Vec::from_iter((0..).zip(LINES).filter(is_drawn).map(|it| it.1));
        let lines: String = drawn.iter().map(|(line, _)| format!("{line}\n")).collect();
        assert_all_say(&lines, seed, drawn.iter().map(|it| it.1).max().unwrap_or(Holds));
    }
}

#[test]
fn the_tools_agree_on_checks_that_are_not_promised_and_on_lines_without_a_subject() {
    let lost_write = "protocol primary-backup\nnodes 2\nset mode async\nclient c1\nat 500ms cut n1->n2\n\
                      at 520ms c1 put x 1\nat 620ms crash n1\nat 2s c1 get x\nend 4s\n";
    for (text, truth) in [
        (lost_write, Violated),
        ("protocol primary-backup\nnodes 2\nat 9950ms partition n1 | n2\n", Violated),
        ("protocol primary-backup\nchaos intensity=10 partition\nend 2s\n", Unknown),
        ("protocol raft\nnodes 1\nchaos intensity=10 crash partition\nend 3s\n", Unknown),
        ("protocol raft\nexpect linearizable\nend 1s\n", Unknown),
        ("protocol raft\nat 1ms crash n1\nat 1ms crash n1\nend 1s\n", Unknown),
        ("protocol raft\nexpect refused = 0\nend 1s\n", Unknown),
        (
            "protocol raft\nfailures crash-stop\nat 1ms crash n1\nat 2ms restart n1\nend 1s\n",
            Unknown,
        ),
        (
            "protocol retries\nclient c1\nset rate 20\nexpect success-rate <= 100%\nend 1s\n",
            Unknown,
        ),
        ("protocol echo\nnever leader\nend 1s\n", Unknown),
        // A client may put any value into a key.
        (
            "protocol raft\nclient c1\nat 1s c1 put x 1\nat 1900ms crash all\nat 1950ms c1 put x lost\n\
          never n1 x lost\nend 2s\n",
            Holds,
        ),
    ] {
        for (tool, conclusion) in results(&format!("{text}seed 1\n"), 1) {
            assert_eq!(conclusion, truth, "{tool}:\n{text}");
        }
    }
}

#[test]
fn among_many_seeds_one_that_carries_out_a_line_is_enough() {
    let text = "protocol raft\nnodes 3\nat 500ms crash leader\nwhen leader of n1: pause n2 for 1ms\nend 600ms\n";
    let codes = Vec::from_iter(
        (0..8).map(|seed| call(&["run", "-"], &format!("{text}seed {seed}\n")).code),
    );
    assert!(codes.contains(&HOLDS) && codes.contains(&UNKNOWN), "{codes:?}");
    for tool in ["sweep", "explore"] {
        assert_eq!(call(&[tool, "-", "--seeds", "0..8"], text).code, HOLDS, "{tool}");
    }
}

#[test]
fn only_an_option_leaves_out_the_expectations() {
    let text = format!("{CLUSTER}expect no leader\n");
    for tool in ["sweep", "explore"] {
        let said = call(&[tool, "-", "--seeds", "0..2", "--no-expect"], &text);
        assert_eq!(said.code, HOLDS, "{tool}: {}", said.err);
        assert!(said.err.contains("not judged: “expect no leader”"), "{tool}: {}", said.err);
    }
}

#[test]
fn the_harness_fails_a_line_that_none_of_its_runs_judges_or_carries_out() {
    let test =
        || Harness::<Raft>::new("lines").seeds(0..3).variations(0).lasting(Duration::from_secs(2));
    for line in ["never n1 state primary", "at 9s crash n1", "when snapshot: crash n1"] {
        assert_eq!(test().line(line).try_run().expect_err(line).check, line);
    }
    assert!(test().line("never n1 term > 1000").line("at 1ms pause n1 for 1ms").try_run().is_ok());
}
