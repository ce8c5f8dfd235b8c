//! Command lines that were recorded from the releases (`tests/compat/commands/`) keep their exit
//! codes and their JSON keys.

use happens_before_test::parallel;
use serde::Deserialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use tempfile::TempDir;

/// Oldest first.
const RELEASES: [&str; 2] = ["2084938", "5bf15d32"];
const REFUSED: i32 = 3;

/// A line of a release's file.
#[derive(Deserialize)]
#[serde(untagged)]
enum Record {
    Help { subcommand: Vec<String>, flags: Vec<String> },
    Call { words: Vec<String>, input: Option<String>, code: i32, keys: BTreeSet<String> },
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/compat/commands")
}

fn records() -> impl Iterator<Item = Record> {
    RELEASES.into_iter().flat_map(|release| {
        let file = fs::read_to_string(folder().join(format!("{release}.jsonl"))).expect(release);
        file.lines().map(|line| serde_json::from_str(line).expect(line)).collect::<Vec<Record>>()
    })
}

fn command() -> Command {
    Command::new(env!("CARGO_BIN_EXE_happens-before"))
}

/// Runs the command in a fresh copy of `files/`.
fn call(words: &[String], input: Option<&str>) -> Output {
    let place = TempDir::new().expect("a folder");
    for file in folder().join("files").read_dir().expect("the files") {
        let file = file.expect("a file");
        fs::copy(file.path(), place.path().join(file.file_name())).expect("a copy");
    }
    let input = input.map(|name| File::open(place.path().join(name)).expect(name));
    let input = input.map_or(Stdio::null(), Stdio::from);
    command().args(words).current_dir(&place).stdin(input).output().expect("the command starts")
}

/// Adds the path of every key, such as `.verdicts[].plain`.
fn add_keys(value: &Value, path: &str, keys: &mut BTreeSet<String>) {
    match value {
        Value::Array(items) => {
            items.iter().for_each(|item| add_keys(item, &format!("{path}[]"), keys));
        }
        Value::Object(fields) => {
            for (key, inner) in fields {
                let path = format!("{path}.{key}");
                add_keys(inner, &path, keys);
                keys.insert(path);
            }
        }
        _ => {}
    }
}

/// The keys in a sequence of JSON values. Output with anything else in it has none.
fn json_keys(output: &[u8]) -> BTreeSet<String> {
    let values: Result<Vec<Value>, _> =
        serde_json::Deserializer::from_slice(output).into_iter().collect();
    let mut keys = BTreeSet::new();
    values.unwrap_or_default().iter().for_each(|value| add_keys(value, "", &mut keys));
    keys
}

#[test]
fn released_command_lines_keep_their_exit_codes_and_json_keys() {
    let mut expected = BTreeMap::new();
    for record in records() {
        let Record::Call { words, input, code, keys } = record else { continue };
        let (latest, all) = expected.entry((words, input)).or_insert((code, BTreeSet::new()));
        // A line that any release accepted must work, even if a later release refused it.
        if code != REFUSED {
            *latest = code;
        }
        all.extend(keys);
    }
    let expected: Vec<_> = expected.into_iter().collect();
    assert!(expected.len() > 100, "only {} lines were recorded", expected.len());

    let wrong = parallel::map(0..expected.len() as u64, parallel::cores(), |place| {
        let ((words, input), (code, keys)) = &expected[place as usize];
        let (line, output) = (words.join(" "), call(words, input.as_deref()));
        if output.status.code() != Some(*code) {
            let errors = String::from_utf8_lossy(&output.stderr);
            let first = errors.lines().next().unwrap_or_default();
            return Some(format!("{line}: {}, but was {code}. {first}", output.status));
        }
        let now = json_keys(&output.stdout);
        let lost: Vec<_> = keys.difference(&now).collect();
        (!lost.is_empty()).then(|| format!("{line}: lost the keys {lost:?}"))
    });
    let wrong: Vec<String> = wrong.into_iter().flatten().collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Whether the parser knows a flag. `--help` comes last, so that nothing is run.
fn is_known(subcommand: &[String], flag: &str) -> bool {
    let output = command().args(subcommand).args([flag, "--help"]).output().expect("it starts");
    let errors = String::from_utf8_lossy(&output.stderr);
    !errors.contains("unexpected argument") && !errors.contains("unrecognized subcommand")
}

#[test]
fn every_subcommand_and_flag_in_a_released_help_is_still_known() {
    assert!(!is_known(&["run".to_string()], "--no-such-flag"));
    assert!(!is_known(&["no-such-subcommand".to_string()], "--help"));
    let mut released = BTreeSet::new();
    for record in records() {
        if let Record::Help { subcommand, flags } = record {
            released.extend(flags.into_iter().map(|flag| (subcommand.clone(), flag)));
        }
    }
    assert!(released.len() > 100, "only {} flags were recorded", released.len());
    released.retain(|(subcommand, flag)| !is_known(subcommand, flag));
    assert!(released.is_empty(), "these are no longer accepted: {released:?}");
}
