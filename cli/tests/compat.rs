//! Files stored with a release (`tests/compat/`) still open and give the same results.

use happens_before::protocols;
use happens_before::run::former_check_name;
use happens_before::scenario::check_called;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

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
fn a_stored_scenario_gives_the_digest_of_its_recording() {
    for name in ["stored/stored", "stored-7387fcc0/design", "stored-23ff923f/design"] {
        let digest = output(command().arg("digest").arg(stored(&format!("{name}.hb"))));
        let pin = format!("\"digest\":\"{}\"", digest.trim());
        assert!(read(&format!("{name}.jsonl")).contains(&pin), "{name}");
    }
}

#[test]
fn a_stored_design_that_crashes_under_load_keeps_its_digest() {
    let design = "stored-605aec2d/design.hb";
    let digest = output(command().arg("digest").arg(stored(design)));
    assert!(read(design).starts_with(&format!("# digest: {}\n", digest.trim())), "{digest}");
}

#[test]
fn a_stored_scenario_without_an_end_keeps_its_length_and_its_digest() {
    let file = stored("stored-0538a162/no-end.hb");
    let report = json(command().arg("run").arg(&file));
    assert_eq!((&report["status"], &report["ended_us"]), (&"holds".into(), &10_000_000.into()));
    let digest = output(command().arg("digest").arg(&file));
    assert_eq!(report["digest"], digest.trim());
    assert!(read("stored-0538a162/no-end.hb").contains(&format!("# digest: {}", digest.trim())));
    assert!(!output(command().arg("test").arg(&file)).contains("note"));
    assert!(output(command().arg("run").arg(&file)).contains("pay $20"));
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn a_released_varied_run_keeps_its_scenario() {
    let broadcast = "-w broadcast --node-count 3 --time-limit 4 --nemesis partition,pause";
    for (program, flags, run) in [
        ("broadcast", broadcast, "1.1"),
        ("broadcast", broadcast, "18.3"),
        ("raft", "--challenge raft-5", "6.1"),
    ] {
        let folder = tempfile::tempdir().expect("a folder");
        let mut test = command();
        test.current_dir(&folder).args(["maelstrom", "test", "--seed", run, "--bin"]);
        output(test.arg(stored(&format!("programs-605aec2d/{program}.js"))).args(flags.split(' ')));
        let folders = |path: PathBuf| {
            let entries = path.read_dir().expect("a folder").map(|it| it.expect("an entry"));
            entries.filter(|it| it.file_type().is_ok_and(|kind| kind.is_dir())).map(|it| it.path())
        };
        let results = folders(folder.path().join("store")).flat_map(folders).next();
        let scenario = fs::read_to_string(results.expect("results").join("scenario.hb"));
        let scenario = scenario.expect("a scenario");
        // The program is stored once, and not again in each scenario.
        let lines = scenario.split_inclusive('\n').filter(|line| !line.starts_with('|'));
        let name = format!("varied-605aec2d/{program}-{run}.hb");
        assert_eq!(lines.collect::<String>(), read(&name), "{name}");
    }
}

#[test]
fn a_stored_sweep_resumes_without_running_its_seeds_again() {
    for (name, seeds) in [("stored/stored", "0..20"), ("stored-7387fcc0/design", "0..10")] {
        let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("stored-sweep.jsonl");
        let before = read(&format!("{name}-sweep.jsonl"));
        fs::write(&file, &before).expect("a copy");
        let sweep = || {
            let mut sweep = command();
            sweep.arg("sweep").arg(stored(&format!("{name}.hb")));
            sweep.args(["--seeds", seeds, "--json"]);
            sweep
        };
        let summary = |text: String| serde_json::from_str::<Value>(&text).expect("JSON");
        let resumed = summary(output(sweep().arg("--resume").arg(&file)));
        assert_eq!(fs::read_to_string(&file).expect("the copy"), before, "{name}");
        let fresh = summary(output(&mut sweep()));
        for key in ["runs", "steps", "events", "status"] {
            assert_eq!(resumed[key], fresh[key], "{name}: {key}");
        }
    }
}

/// The JSON that the command prints, whatever its exit code.
fn json(command: &mut Command) -> Value {
    let output = command.arg("--json").output().expect("the command starts");
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{command:?}: {output:?}"))
}

#[test]
fn every_released_check_is_reported_under_its_name_or_with_it() {
    let names = read("check-names-2084938.tsv");
    for row in names.lines() {
        let (protocol, name) = row.split_once('\t').expect("two columns");
        let declaration = protocols::find(protocol).expect(protocol).declaration;
        let current = declaration.checks[check_called(declaration, name).expect(row)].plain;
        assert_eq!(former_check_name(current).unwrap_or(current), name, "{protocol}");
    }
    assert!(names.lines().count() > 51);
}

#[test]
fn json_gives_the_former_name_of_a_renamed_check() {
    let (current, former) = ("Committed entries survive", "Committed stays committed");
    let former_name = |items: &Value, key: &str, name: &str| {
        let item = items.as_array().expect("a list").iter().find(|item| item[key] == name);
        item.expect(name).get("former_name").cloned()
    };
    let run = json(command().arg("run").arg(stored("stored/stored.hb")));
    assert_eq!(former_name(&run["verdicts"], "plain", current), Some(former.into()));
    assert_eq!(former_name(&run["verdicts"], "plain", "One leader per term"), None);
    assert_eq!(json(command().args(["reference", "raft"]))["former_names"][current], former);

    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let figure_8 = folder.join("figure-8.hb");
    fs::write(
        &figure_8,
        crate::released_scenarios::text("2084938", "figure-8").replace("expect ", "# "),
    )
    .expect("a file");
    let sweep = json(command().arg("sweep").arg(figure_8).args(["--seeds", "2..3", "--no-shrink"]));
    assert_eq!(former_name(&sweep["failures"], "check", current), Some(former.into()));

    let (current, former) = ("Chosen values are on disk", "Chosen is on disk");
    let models = json(command().args(["models", "paxos", "--seeds", "0..1"]));
    assert_eq!(former_name(&models["rows"], "promise", current), Some(former.into()));

    let paxos = folder.join("paxos-with-bug.hb");
    fs::write(&paxos, "protocol paxos with bug answer-before-sync\nnodes 3\n").expect("a file");
    let explored =
        json(command().arg("explore").arg(paxos).args(["--split-sync", "--check", former]));
    assert_eq!([&explored["check"], &explored["former_name"]], [current, former]);
}
