//! Command lines that were recorded from the releases (`tests/compat/commands/`) keep their exit
//! codes, their JSON keys and the types of their JSON values.

use happens_before_test::parallel;
use serde::Deserialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use tempfile::TempDir;

const REFUSED: i32 = 3;
/// This line plays the whole catalogue. It is not run, because the same line with `--check`, which
/// is ignored there, does all the same work.
const REDUNDANT: [&str; 3] = ["reference", "--pages", "pages"];

/// A line of a release's file.
#[derive(Deserialize)]
#[serde(untagged)]
enum Record {
    Help { subcommand: Vec<String>, flags: Vec<String> },
    Call(Call),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Call {
    words: Vec<String>,
    input: Option<String>,
    code: i32,
    /// The first two releases have only the paths of their keys.
    #[serde(default)]
    keys: Vec<String>,
    /// The types at each path, such as `integer|null`.
    #[serde(default)]
    types: BTreeMap<String, String>,
}

/// The types of the values at each path of some JSON, such as `.verdicts[].plain`.
type Types = BTreeMap<String, BTreeSet<String>>;

/// What the releases promise about one command line. A path without types may have any.
struct Promise {
    code: i32,
    types: Types,
}

/// The words of a command line, and the file that is its standard input.
type Line = (Vec<String>, Option<String>);

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/compat/commands")
}

fn parse(file: &str) -> Vec<Record> {
    file.lines().map(|line| serde_json::from_str(line).expect(line)).collect()
}

/// The records of all releases, oldest first.
fn records() -> Vec<Record> {
    let read = |name: &str| fs::read_to_string(folder().join(name)).expect(name);
    let releases = read("../releases.txt");
    releases.lines().flat_map(|release| parse(&read(&format!("{release}.jsonl")))).collect()
}

fn promises(records: Vec<Record>) -> Vec<(Line, Promise)> {
    let mut promises = BTreeMap::new();
    for record in records {
        let Record::Call(Call { words, input, code, keys, types }) = record else { continue };
        let promise =
            promises.entry((words, input)).or_insert(Promise { code, types: Types::new() });
        // A line that any release accepted must work, even if a later release refused it.
        if code != REFUSED {
            promise.code = code;
        }
        for path in keys {
            promise.types.entry(path).or_default();
        }
        for (path, types) in types {
            promise.types.entry(path).or_default().extend(types.split('|').map(String::from));
        }
    }
    promises.into_iter().collect()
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

fn add_types(value: &Value, path: &str, types: &mut Types) {
    let name = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(number) if number.is_f64() => "float",
        Value::Number(_) => "integer",
        Value::String(_) => "string",
        Value::Array(items) => {
            items.iter().for_each(|item| add_types(item, &format!("{path}[]"), types));
            "array"
        }
        Value::Object(fields) => {
            fields.iter().for_each(|(key, it)| add_types(it, &format!("{path}.{key}"), types));
            "object"
        }
    };
    types.entry(path.to_string()).or_default().insert(name.to_string());
}

/// The types in a sequence of JSON values. Output with anything else in it has none.
fn json_types(output: &[u8]) -> Types {
    let values: Result<Vec<Value>, _> =
        serde_json::Deserializer::from_slice(output).into_iter().collect();
    let mut types = Types::new();
    values.unwrap_or_default().iter().for_each(|value| add_types(value, "", &mut types));
    types
}

impl Promise {
    /// The changes that would break a script that relies on this promise.
    fn breaks(&self, code: Option<i32>, output: &[u8]) -> Vec<String> {
        if code != Some(self.code) {
            let code = code.map_or("a signal".to_string(), |code| code.to_string());
            return vec![format!("ends with {code}, not {}", self.code)];
        }
        let today = json_types(output);
        let broken = self.types.iter().filter_map(|(path, released)| {
            let Some(types) = today.get(path) else { return Some(format!("${path} is gone")) };
            // A reader of floats also reads integers, but not the reverse.
            let is_expected = |name: &String| {
                released.contains(name) || name == "integer" && released.contains("float")
            };
            let added = types.iter().find(|name| !released.is_empty() && !is_expected(name))?;
            Some(format!("${path} can now be {added}"))
        });
        broken.collect()
    }
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn released_command_lines_keep_their_exit_codes_and_json() {
    let mut promises = promises(records());
    promises.retain(|((words, _), _)| *words != REDUNDANT);
    assert!(promises.len() > 100, "only {} lines were recorded", promises.len());
    let wrong = parallel::map(0..promises.len() as u64, parallel::cores(), |index| {
        let ((words, input), promise) = &promises[index as usize];
        let output = call(words, input.as_deref());
        let breaks = promise.breaks(output.status.code(), &output.stdout);
        let errors = String::from_utf8_lossy(&output.stderr);
        let first = errors.lines().next().unwrap_or_default();
        (!breaks.is_empty()).then(|| format!("{}: {}. {first}", words.join(" "), breaks.join(", ")))
    });
    let wrong: Vec<String> = wrong.into_iter().flatten().collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn another_exit_code_a_lost_key_and_another_type_are_reported() {
    let records = parse(concat!(
        r#"{"words":["run"],"code":0,"keys":[".old",".seed"]}"#,
        "\n",
        r#"{"words":["run"],"code":0,"types":{".seed":"integer",".rate":"float",".rows":"array","#,
        r#"".rows[]":"null|string"}}"#,
    ));
    let [(_, promise)] = &promises(records)[..] else { panic!("expected one command line") };
    let sample = r#"{"old":true,"seed":7,"rate":1.0,"rows":["a",null]}"#;
    assert_eq!(promise.breaks(Some(1), sample.as_bytes()), ["ends with 1, not 0"]);
    for (before, after, expected) in [
        ("old", "new", "$.old is gone"),
        ("7", r#""7""#, "$.seed can now be string"),
        ("7", "7.0", "$.seed can now be float"),
        ("7", "null", "$.seed can now be null"),
        ("null", "[]", "$.rows[] can now be array"),
        (r#"["a",null]"#, "{}", "$.rows can now be object, $.rows[] is gone"),
        ("true", r#"1,"added":2"#, ""),
        ("1.0", "1", ""),
        ("null", r#""b""#, ""),
    ] {
        let output = sample.replace(before, after);
        assert_eq!(promise.breaks(Some(0), output.as_bytes()).join(", "), expected, "{output}");
    }
}

/// The flags that a subcommand does not accept.
fn unknown_flags<'a>(subcommand: &[String], flags: &'a [String]) -> Vec<&'a String> {
    // `--help` comes last, so that nothing is run.
    let help = |flag: Option<&String>| {
        command().args(subcommand).args(flag).arg("--help").output().expect("the command starts")
    };
    let page = String::from_utf8(help(None).stdout).expect("UTF-8");
    let rows = page.lines().filter(|row| row.starts_with("  -") || row.starts_with("      --"));
    let listed: BTreeSet<&str> = rows
        .flat_map(|row| row.split_whitespace().take_while(|word| word.starts_with('-')))
        .map(|word| word.trim_end_matches(','))
        .collect();
    // A flag that has left the help may still be accepted.
    let is_refused = |flag: &String| {
        let errors = String::from_utf8(help(Some(flag)).stderr).expect("UTF-8");
        errors.contains("unexpected argument") || errors.contains("unrecognized subcommand")
    };
    flags.iter().filter(|flag| !listed.contains(flag.as_str()) && is_refused(flag)).collect()
}

#[test]
fn every_subcommand_and_flag_in_a_released_help_is_still_known() {
    let mut released: BTreeMap<Vec<String>, Vec<String>> = BTreeMap::new();
    for record in records() {
        if let Record::Help { subcommand, flags } = record {
            released.entry(subcommand).or_default().extend(flags);
        }
    }
    assert!(released.len() > 20, "only {} subcommands were recorded", released.len());
    let unknown = released.iter().map(|(words, flags)| (words, unknown_flags(words, flags)));
    let unknown: Vec<_> = unknown.filter(|(_, flags)| !flags.is_empty()).collect();
    assert!(unknown.is_empty(), "these are no longer accepted: {unknown:?}");
}

#[test]
fn a_lost_flag_or_subcommand_is_reported_but_a_hidden_flag_is_not() {
    let words = |line: &str| line.split(' ').map(String::from).collect::<Vec<_>>();
    let flags = words("--bin --no-ssh --no-such-flag");
    assert_eq!(unknown_flags(&words("maelstrom test"), &flags), ["--no-such-flag"]);
    assert_eq!(unknown_flags(&words("no-such-subcommand"), &words("--help")), ["--help"]);
}
