//! Tests of the language as a whole: errors and their positions, round trips, and mutated input.

use super::random::Random;
use super::sample::{LOADED, RAFT, SCENARIOS};
use super::*;
use crate::test_seeds::random_seeds;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

fn read(text: &str) -> Result<Scenario, Vec<Diagnostic>> {
    parse(text, &[&RAFT])
}

#[test]
fn every_sample_parses_and_printing_is_stable() {
    for text in SCENARIOS.iter().filter(|text| !text.is_empty()) {
        let scenario = read(text).unwrap_or_else(|errors| panic!("{text}\n{errors:#?}"));
        let printed = scenario.to_string();
        assert_eq!(read(&printed).as_ref(), Ok(&scenario), "{printed}");
        assert_eq!(read(&printed).map(|s| s.to_string()), Ok(printed));
    }
}

#[test]
fn a_statement_for_each_line() {
    let count = |text: &str| read(text).map(|s| s.statements.len());
    assert_eq!(count("protocol raft"), Ok(1));
    assert_eq!(count("protocol raft\n"), Ok(1));
    assert_eq!(count("protocol raft\n\n"), Ok(2));
    assert_eq!(count("\r\nprotocol raft\r\n# x\r\n"), Ok(3));
}

#[test]
fn canonical_forms() {
    let cases = [
        ("at 1.5s  pause n1 300ms", "at 1500ms pause n1 for 300ms"),
        ("at 0.0025s cut n1 — n2#why", "at 2.5ms cut n1--n2 # why"),
        ("latency 20ms .. 20ms", "latency 20ms"),
        ("when crash: say \"a\"", "when crash say \"a\""),
        ("expect Same index, same term: same log", "expect same index same term same log"),
        ("at 250us heal", "at 250us heal"),
        ("expect n1 zxid 1:1", "expect n1 zxid 1:1"),
        ("expect n1 zxid = “1:1” at 1s", "expect n1 zxid \"1:1\" at 1s"),
        ("never n1 \"in flight\"!=\"a # b\"", "never n1 \"in flight\" != \"a # b\""),
        ("client c1 every 1s put \"*.a.#\" \"b\"", "client c1 every 1s put \"*.a.#\" b"),
        ("expect success-rate >= 99 %", "expect success-rate >= 99"),
        ("expect goodput>100/s", "expect goodput > 100"),
        ("always messages<=12", "always messages <= 12"),
        ("expect append messages == 4 at 1s", "expect messages append = 4 at 1s"),
        ("expect n1 messages > 4", "expect n1 messages > 4"),
        ("loss 0.50%", "loss 0.5%"),
        ("at 5ms drift n1 +500ppm", "at 5ms drift n1 500ppm"),
    ];
    for (line, canonical) in cases {
        let text = format!("protocol raft\n{line}\n");
        let scenario = read(&text).unwrap_or_else(|errors| panic!("{line}: {errors:?}"));
        let printed = scenario.statements[1].to_string();
        assert_eq!(printed, canonical);
    }
}

#[test]
fn two_thousand_random_scenarios_survive_print_and_parse() {
    for seed in random_seeds(0..2_000) {
        let scenario = Random(seed).scenario();
        let text = scenario.to_string();
        match read(&text) {
            Ok(again) => assert_eq!(again, scenario, "seed {seed}\n{text}"),
            Err(errors) => panic!("seed {seed}\n{}", errors[0].render(&text, "random.hb")),
        }
    }
}

#[test]
fn mutated_scenarios_round_trip_or_give_errors() {
    let (seeds, mut accepted) = (crate::test_seeds::test_seeds(100_000), 0);
    for seed in seeds.clone() {
        let mut random = Random(seed);
        let text = *random.pick(SCENARIOS);
        let text = random.mutate(text);
        match read(&text) {
            Ok(scenario) => {
                accepted += 1;
                let printed = scenario.to_string();
                assert_eq!(read(&printed).as_ref(), Ok(&scenario), "seed {seed}\n{text:?}");
                let reseeded = read(&set_seed(&text, &scenario, 7)).map(|s| s.seed());
                assert_eq!(reseeded, Ok(7), "seed {seed}\n{text:?}");
                let (with_heal, _) = insert_action(&text, &scenario, 1, &Action::Heal(None));
                assert!(read(&with_heal).is_ok(), "seed {seed}\n{text:?}");
            }
            Err(errors) => {
                assert!(!errors.is_empty(), "seed {seed}");
                let first = &errors[0];
                assert!(first.line >= 1 && first.column >= 1 && first.length >= 1, "seed {seed}");
                assert!(!first.render(&text, "mutated.hb").is_empty());
            }
        }
    }
    assert!(
        accepted > (seeds.end - seeds.start) / 20,
        "too few mutated scenarios are valid: {accepted}"
    );
}

/// The line, followed by its errors in an otherwise valid scenario. Each error is indented and has
/// the form `column+length message / hint`.
fn line_errors(line: &str) -> String {
    let text = format!("protocol raft\nnodes 5\nclient c1\n{line}\n");
    let mut out = format!("{line}\n");
    for d in read(&text).err().unwrap_or_default() {
        assert_eq!(d.line, 4, "{line}: {d:?}");
        out.push_str(&format!("    {}+{} {} / {}\n", d.column, d.length, d.message, d.hint));
    }
    out
}

#[test]
fn invalid_lines_give_the_expected_errors() {
    let golden = include_str!("invalid_lines.txt");
    let lines = golden.lines().filter(|line| !line.starts_with("    "));
    let actual: String = lines.map(line_errors).collect();
    for (actual, expected) in actual.lines().zip(golden.lines()) {
        assert_eq!(actual, expected);
    }
    assert_eq!(actual, golden);
}

/// The errors of a whole scenario, each as `line:column+length message / hint`.
fn errors_of(text: &str) -> Vec<String> {
    let shown =
        |d: &Diagnostic| format!("{}:{}+{} {} / {}", d.line, d.column, d.length, d.message, d.hint);
    read(text).err().unwrap_or_default().iter().map(shown).collect()
}

#[test]
fn errors_that_concern_the_whole_scenario() {
    let none = ["1:1+1 this scenario does not name a protocol. / Add a line: protocol raft."];
    assert_eq!(errors_of(""), none);
    assert_eq!(errors_of("nodes 3\n"), none);
    assert_eq!(
        errors_of("protocol rft\n"),
        ["1:10+3 unknown protocol “rft”. / Did you mean raft?"]
    );
    assert_eq!(
        errors_of("protocol raft with bug forget-votes, x, x\n"),
        ["1:41+1 “x” is named twice. / Remove the duplicate."]
    );
    assert_eq!(
        errors_of("protocol raft with bug forget-votes, x\n"),
        [
            "1:24+12 unknown bug “forget-votes”. / Did you mean forget-vote?",
            "1:38+1 unknown bug “x”. / Choose from: forget-vote, forget-term, commit-earlier-term."
        ]
    );
    assert_eq!(
        errors_of("protocol raft\nseed 1\nseed 2\nlatency 1ms\nlatency n1->n2 1ms\nlatency 2ms\n"),
        [
            "3:1+4 line 2 already sets the seed. / Remove one of the two.",
            "6:1+7 line 4 already sets the latency. / Remove one of the two."
        ]
    );
}

#[test]
fn every_error_is_reported_once() {
    let text =
        "protocol raft\nnodes five\nclient c1 every\nat 1s crash n99\nat 2s c7 get x\nfoo 1\n";
    let positions: Vec<(u32, u32)> =
        read(text).err().unwrap_or_default().iter().map(|d| (d.line, d.column)).collect();
    // Lines 2 and 3 are invalid, so the nodes are unknown and lines 4 and 5 are not blamed.
    assert_eq!(positions, [(2, 7), (3, 16), (6, 1)]);
}

#[test]
fn features_that_a_protocol_lacks_are_errors() {
    let mut small = RAFT;
    small.name = "echo";
    small.title = "Echo";
    small.nodes = (1, 1);
    small.starting_log = false;
    small.bugs = &[];
    small.roles = &RAFT.roles[..1];
    let errors_of = |text: &str| -> Vec<String> {
        let errors = parse(text, &[&RAFT, &small]).err().unwrap_or_default();
        errors.into_iter().map(|d| format!("{}:{} {}", d.line, d.column, d.message)).collect()
    };
    assert_eq!(errors_of("protocol echo\n"), [""; 0]);
    assert_eq!(
        errors_of("protocol echo\nnodes 3"),
        ["2:7 Echo cannot run with a node count of 3."]
    );
    let text = "protocol echo with bug x\nnodes 1\nlog n1 1\nclient c1\nat 1s crash n2\n";
    let expected = [
        "1:24 unknown bug “x”.",
        "3:5 Echo does not support initial logs.",
        "4:8 Echo has no clients.",
        "5:13 there is no n2.",
    ];
    assert_eq!(errors_of(text), expected);
}

#[test]
fn oversized_scenarios_are_rejected() {
    let text = format!("protocol raft\n{}", "at 1s heal\n".repeat(SCENARIO_LINES_MAX - 1));
    assert!(read(&text).is_ok());
    assert_eq!(
        errors_of(&format!("{text}# one more\n\n")),
        ["100001:1+1 a scenario can have at most 100000 lines. / Remove this line and those \
             below it."]
    );
    // Very long lines and words are rejected quickly.
    let names: String = (1..20_000).map(|k| format!(" n{k}")).collect();
    assert!(read(&format!("protocol raft\nat 1s crash{names}\n")).is_err());
    assert!(read(&format!("protocol raft\n{}", "x-".repeat(100_000))).is_err());
}

/// The example lines in the language's manual parse, and its example error is printed as shown.
/// The tests in `reference` cover its tables, and `happens-before test` runs its whole scenarios.
#[test]
fn the_examples_in_the_docs_are_correct() {
    extern crate std;
    let reference = ["scenario-language", "captions-and-buttons"]
        .map(|page| format!("{}/../../../docs/reference/{page}.md", env!("CARGO_MANIFEST_DIR")))
        .map(|path| std::fs::read_to_string(&path).expect(&path))
        .concat();
    let blocks: Vec<&str> = reference.split("\n```lines\n").skip(1).collect();
    assert!(!blocks.is_empty());
    for line in blocks.iter().flat_map(|block| block.lines().take_while(|line| *line != "```")) {
        let text = format!("protocol raft\nnodes 5\nclient c1\n{line}\n");
        assert!(read(&text).is_ok(), "{line}: {:?}", read(&text));
    }
    let text = format!("{}at 1800ms partion n1 | n2\nprotocol raft\n", "\n".repeat(11));
    let errors = read(&text).err().unwrap_or_default();
    assert!(reference.contains(&errors[0].render(&text, "minority.hb")));
}

#[test]
fn a_change_prints_as_it_was_written() {
    let text = "protocol raft\nat 1s set rate 20\nwhen crash: set n2 rate 0\n";
    assert_eq!(parse(text, &[&LOADED]).expect("parses").to_string(), text);
}

#[test]
fn an_invalid_change_is_explained() {
    let message = |line| {
        let errors = parse(&alloc::format!("protocol raft\n{line}"), &[&LOADED]).expect_err(line);
        assert_eq!(errors.len(), 1, "{errors:?}");
        errors[0].message.clone()
    };
    assert_eq!(message("at 1s set keys 3"), "keys cannot change during a run.");
    assert_eq!(message("at 1s set rate 501"), "501 is out of range for rate.");
    assert_eq!(message("at 1s set rat 1"), "unknown parameter “rat”.");
    assert_eq!(message("at 1s tell n1 rate 1"), "Raft has no operator commands.");
}
