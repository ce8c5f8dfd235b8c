//! The command distinguishes checks that hold from checks that were not judged.

use crate::common::{HOLDS, VIOLATED, call, folder};
use serde_json::Value;

const IDLE: &str = "protocol echo\nend 1s\nexpect linearizable\n";

fn file(name: &str, text: &str) -> String {
    folder("verdicts", &[(name, text)]).join(name).display().to_string()
}

fn json(arguments: &[&str], input: &str) -> Value {
    serde_json::from_str(&call(arguments, input).out).expect("JSON")
}

#[test]
fn a_check_that_examined_nothing_is_not_judged_and_fails_nothing() {
    let run = call(&["run", "-"], IDLE);
    assert_eq!(run.code, HOLDS);
    assert!(run.out.contains("\nnot judged  Replies match their requests"), "{}", run.out);
    assert_eq!(json(&["run", "-", "--json"], IDLE)["verdicts"][0]["status"], "not judged");

    let test = call(&["test", &file("idle.hb", IDLE)], "");
    assert_eq!(test.code, HOLDS);
    assert!(
        test.out.contains(":3: note: Replies match their requests: not judged"),
        "{}",
        test.out
    );
}

#[test]
fn a_check_that_is_switched_off_names_the_setting() {
    let text = "protocol broadcast\nset order causal\nend 1s\n";
    let out = call(&["run", "-"], text).out;
    assert!(out.contains("(Total order): only checked with set order total"), "{out}");
    assert_eq!(json(&["run", "-", "--json"], text)["switched_off"][0]["formal"], "Total order");
}

#[test]
fn missing_coverage_fails_a_sweep_only_on_request() {
    let file = file("uncovered.hb", &format!("{IDLE}at 2s crash n1\n"));
    let sweep = call(&["sweep", &file, "--seeds", "0..3"], "");
    assert_eq!(sweep.code, HOLDS);
    for line in ["although it was possible: faults: crash", "not judged in any run: Replies"] {
        assert!(sweep.out.contains(line), "{}", sweep.out);
    }
    assert_eq!(call(&["sweep", &file, "--seeds", "0..3", "--require-coverage"], "").code, VIOLATED);
}

#[test]
fn a_sweep_judges_expectations_on_request_and_says_so_otherwise() {
    let file = file("unmet.hb", "protocol raft\nend 1s\nexpect no leader\n");
    let resume = self::file("unmet.jsonl", "");
    let sweep = ["sweep", &file, "--seeds", "0..3", "--resume", &resume];
    let ignoring = call(&sweep, "");
    assert_eq!(ignoring.code, HOLDS);
    assert!(ignoring.err.contains("ignores the scenario's 1 `expect` line"), "{}", ignoring.err);

    let judging = call(&[&sweep[..], &["--expect"]].concat(), "");
    assert_eq!(judging.code, VIOLATED);
    assert!(judging.err.ends_with("so every seed is played\n"), "{}", judging.err);
    assert!(!judging.err.contains("ignores"), "{}", judging.err);
    assert!(judging.out.contains("3 runs failed"), "{}", judging.out);
}
