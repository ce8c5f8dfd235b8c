//! The command still reads the recordings' scenarios and the resume files in `tests/stored/`.

use crate::common::{HOLDS, call, folder};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

pub fn stored(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/stored").join(path)
}

pub fn read(path: &str) -> String {
    fs::read_to_string(stored(path)).expect(path)
}

#[test]
fn a_stored_scenario_gives_the_digest_of_its_recording() {
    for (scenario, recording) in [
        ("scenario-1/basic.hb", "recording-1/basic.jsonl"),
        ("scenario-1/names-and-words.hb", "recording-1/names-and-words.jsonl"),
        ("design-1/basic.hb", "recording-1/series.jsonl"),
        ("design-1/tables.hb", "recording-1/points.jsonl"),
    ] {
        let digest = call(&["digest", "-"], &read(scenario)).out;
        let pin = format!("\"digest\":\"{}\"", digest.trim());
        assert!(read(recording).contains(&pin), "{scenario}: {digest}");
    }
}

#[test]
fn a_stored_sweep_keeps_its_lines_and_gives_todays_result() {
    for (scenario, seeds, resume) in [
        ("scenario-1/basic.hb", "0..20", "resume-1/basic.jsonl"),
        ("design-1/basic.hb", "0..10", "resume-1/checks.jsonl"),
        ("scenario-1/names-and-words.hb", "0..6", "resume-1/lines.jsonl"),
        ("scenario-1/names-and-words.hb", "0..6", "resume-1/version.jsonl"),
    ] {
        let before = read(resume);
        let copy = folder("stored-sweep", &[("resume.jsonl", &before)]).join("resume.jsonl");
        let scenario = stored(scenario);
        let sweep = |flags: &[&str]| {
            let line = [
                "sweep",
                scenario.to_str().expect("UTF-8"),
                "--seeds",
                seeds,
                "--no-expect",
                "--json",
            ];
            let said = call(&[&line, flags].concat(), "");
            assert_eq!(said.code, HOLDS, "{resume}: {}", said.err);
            serde_json::from_str::<Value>(&said.out).expect("JSON")
        };
        let resumed = sweep(&["--resume", copy.to_str().expect("UTF-8")]);
        assert!(fs::read_to_string(&copy).expect("the copy").starts_with(&before), "{resume}");
        let fresh = sweep(&[]);
        for key in ["runs", "steps", "events", "status"] {
            assert_eq!(resumed[key], fresh[key], "{resume}: {key}");
        }
    }
}

#[test]
fn a_flag_accepts_the_former_name_of_a_check() {
    let scenario = "protocol paxos with bug answer-before-sync\nnodes 3\n";
    let line = ["explore", "-", "--split-sync", "--check", "Chosen is on disk", "--json"];
    let said = call(&line, scenario);
    let explored: Value = serde_json::from_str(&said.out).expect(&said.err);
    assert_eq!(explored["check"], "Chosen values are on disk");
}
