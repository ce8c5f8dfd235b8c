//! Files stored with release 0.1.0 (`tests/compat/`) still open and give the same results.

use happens_before::run::Run;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Scenarios whose digest changed because a wrong result was corrected, each with the reason.
const CORRECTED: &[(&str, &str)] = &[(
    "snapshot-without-members",
    "Raft added n2 to an empty log without waiting for an answer from it; now it waits.",
)];

fn stored(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/compat").join(path)
}

fn read(path: &str) -> String {
    fs::read_to_string(stored(path)).expect(path)
}

/// What the command prints; it must succeed.
fn output(command: &mut Command) -> String {
    let output = command.output().expect("the command starts");
    assert!(output.status.success(), "{command:?}: {output:?}");
    String::from_utf8(output.stdout).expect("UTF-8")
}

fn command() -> Command {
    Command::new(env!("CARGO_BIN_EXE_happens-before"))
}

#[test]
fn the_released_catalogue_passes_with_its_digests() {
    let digests = read("scenarios/digests.txt");
    let released: Vec<_> = digests.lines().skip(1).filter_map(|l| l.split_once(' ')).collect();
    assert_eq!(released.len(), 184);
    let mut wrong = Vec::new();
    for (name, digest) in released {
        let mut run = Run::new(&read(&format!("scenarios/{name}.hb"))).expect(name);
        if let Some(failed) = run.finish().iter().find(|verdict| verdict.fails) {
            wrong.push(format!("{name} fails: {failed:?}"));
        }
        let corrected = CORRECTED.iter().any(|(known, _)| *known == name);
        if (run.digest() != digest) != corrected {
            wrong.push(format!("{name}: was {digest}, is {}, corrected {corrected}", run.digest()));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_stored_scenario_gives_the_digest_of_its_recording() {
    let digest = output(command().arg("digest").arg(stored("stored/stored.hb")));
    assert!(read("stored/stored.jsonl").contains(&format!("\"digest\":\"{}\"", digest.trim())));
}

#[test]
fn a_stored_sweep_resumes_without_running_its_seeds_again() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("stored-sweep.jsonl");
    let before = read("stored/stored-sweep.jsonl");
    fs::write(&file, &before).expect("a copy");
    let sweep = || {
        let mut sweep = command();
        sweep.arg("sweep").arg(stored("stored/stored.hb")).args(["--seeds", "0..20", "--json"]);
        sweep
    };
    let summary = |text: String| serde_json::from_str::<Value>(&text).expect("JSON");
    let resumed = summary(output(sweep().arg("--resume").arg(&file)));
    assert_eq!(fs::read_to_string(&file).expect("the copy"), before);
    let fresh = summary(output(&mut sweep()));
    for key in ["runs", "steps", "events", "status"] {
        assert_eq!(resumed[key], fresh[key], "{key}");
    }
}
