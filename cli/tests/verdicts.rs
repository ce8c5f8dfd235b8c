//! The command distinguishes checks that hold from checks that were not judged.

use crate::common::{HOLDS, VIOLATED, call, folder};
use serde_json::Value;

const IDLE: &str = "protocol echo\nend 1s\n";

fn file(name: &str, text: &str) -> String {
    folder("verdicts", &[(name, text)]).join(name).display().to_string()
}

fn json(arguments: &[&str], input: &str) -> Value {
    serde_json::from_str(&call(arguments, input).out).expect("JSON")
}

#[test]
fn a_check_that_examined_nothing_is_not_judged_and_passes_only_if_no_line_names_it() {
    let run = call(&["run", "-"], IDLE);
    assert_eq!(run.code, HOLDS);
    assert!(run.out.contains("\nnot judged  Replies match their requests"), "{}", run.out);
    let verdict = &json(&["run", "-", "--json"], IDLE)["verdicts"][0];
    assert_eq!((&verdict["status"], verdict.get("outcome")), (&"not judged".into(), None));

    let test = call(&["test", &file("idle.hb", &format!("{IDLE}expect linearizable\n"))], "");
    assert_eq!(test.code, crate::common::UNKNOWN);
    assert!(test.out.contains(":3: Replies match their requests: not judged"), "{}", test.out);
}

#[test]
fn checks_that_are_switched_off_are_counted_and_the_json_names_their_settings() {
    let text = "protocol broadcast\nset order causal\nend 1s\n";
    let out = call(&["run", "-"], text).out;
    assert!(out.contains("\nnot judged  1 check that the settings switch off"), "{out}");
    assert!(!out.contains("Total order"), "{out}");
    let off = &json(&["run", "-", "--json"], text)["switched_off"][0];
    assert_eq!(off["formal"], "Total order");
    assert_eq!(off["detail"], "not judged: only checked with set order total");
}

#[test]
fn an_error_that_a_design_does_not_promise_to_avoid_has_its_own_label() {
    let text = "protocol system\npart u users\npart app service\npart db database\n\
                request u edit -> app\non app edit: put db\nat 1s wipe db\nat 1s restart db\nend 2s\n";
    let run = call(&["run", "-"], text);
    assert_eq!(run.code, HOLDS, "{}", run.err);
    let labelled = |label: &str| -> Vec<&str> {
        run.out.lines().filter(|line| line.starts_with(label)).collect()
    };
    let [error] = labelled("data error  At 1.0")[..] else { panic!("{}", run.out) };
    assert!(error.ends_with("does not promise “No acknowledged write is lost”."), "{error}");
    assert_eq!(
        labelled("not judged"),
        ["not judged  7 checks that the design does not promise (see --json)"]
    );
    let report = json(&["run", "-", "--json"], text);
    assert_eq!(report["verdicts"].as_array().map(Vec::len), Some(8));
    assert!(report["not_promised"][0]["error"]["statement"].is_string(), "{report}");
}

#[test]
fn a_run_that_ends_stuck_says_so() {
    let text = "protocol raft\nclient c1 every 100ms put x\nend 4s\n";
    assert!(!call(&["run", "-"], text).out.contains("The run ends"));
    for (fault, why) in [
        ("crash all", "stuck. No "),
        ("partition c1 | all", "unanswered operations. No operation has been answered since "),
    ] {
        let out = call(&["run", "-"], &format!("{text}at 1s {fault}\n")).out;
        let line = out.lines().find(|it| it.starts_with("The run ends "));
        assert!(line.is_some_and(|it| it.contains(why)), "{out}");
    }
    let out = call(&["run", "-"], "protocol balancer\nclient c1\nat 1s crash all\nend 4s\n").out;
    assert!(out.contains("\nThe run ends with no request succeeding."), "{out}");
}

#[test]
fn missing_coverage_fails_a_sweep_only_on_request() {
    let file = file("uncovered.hb", IDLE);
    let sweep = call(&["sweep", &file, "--seeds", "0..3"], "");
    assert_eq!(sweep.code, HOLDS);
    assert!(sweep.out.contains("not judged in any run: Replies"), "{}", sweep.out);
    let late = call(&["sweep", "-", "--seeds", "0..3"], &format!("{IDLE}at 2s crash n1\n"));
    assert!(late.out.contains("although it was possible: faults: crash"), "{}", late.out);
    assert_eq!(call(&["sweep", &file, "--seeds", "0..3", "--require-coverage"], "").code, VIOLATED);
}

#[test]
fn a_sweeps_verdicts_on_a_check_add_up_to_its_runs() {
    let bug = ["--bug", "ack-before-sync", "--no-shrink"];
    let said = call(&[&["sweep", "primary-backup", "--seeds", "0..40"], &bug[..]].concat(), "");
    let start = "Acknowledged writes are on disk: holds in ";
    let line = said.out.lines().find_map(|line| line.strip_prefix(start)).expect(&said.out);
    assert!(line.contains("violated in") && line.contains("too early to tell in"), "{line}");
    let counts = line.replace("of 40 runs", "");
    let total: u64 = counts.split([' ', ',']).filter_map(|word| word.parse::<u64>().ok()).sum();
    assert_eq!(total, 40, "{line}");
}

#[test]
fn a_sweep_that_judges_expectations_does_not_resume_one_that_left_them_out() {
    let file = file("unmet.hb", "protocol raft\nend 1s\nexpect no leader\n");
    let resume = self::file("unmet.jsonl", "");
    let sweep = ["sweep", &file, "--seeds", "0..3", "--resume", &resume];
    assert_eq!(call(&[&sweep[..], &["--no-expect"]].concat(), "").code, HOLDS);

    let judging = call(&sweep, "");
    assert_eq!(judging.code, VIOLATED);
    assert!(judging.err.ends_with("so every seed is played\n"), "{}", judging.err);
    assert!(judging.out.contains("3 runs failed"), "{}", judging.out);
    assert_eq!(call(&[&sweep[..], &["--expect"]].concat(), "").out, judging.out);
}
