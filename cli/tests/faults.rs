//! Runs the regression cases in `tests/faults` of the repository.

use fancy_regex::Regex;
use std::path::{Path, PathBuf};
use std::process::Command;

const COMMAND: &str = env!("CARGO_BIN_EXE_happens-before");

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/faults")
}

/// The command, on Linux with at most 4 GB of memory and 10 minutes of processor time.
fn limited_command() -> Command {
    if !cfg!(target_os = "linux") {
        return Command::new(COMMAND);
    }
    let mut shell = Command::new("sh");
    shell.args(["-c", r#"ulimit -v 4194304; ulimit -t 600; exec "$0" "$@""#, COMMAND]);
    shell
}

/// `maelstrom` writes its results into the current folder, so it gets one outside the sources.
fn working_folder(words: &[&str]) -> PathBuf {
    let files = folder().join("files");
    let ["maelstrom", ..] = words else { return files };
    let scratch = Path::new(env!("CARGO_TARGET_TMPDIR")).join("faults");
    std::fs::create_dir_all(&scratch).expect("a scratch folder");
    for name in words.iter().filter(|name| files.join(name).is_file()) {
        std::fs::copy(files.join(name), scratch.join(name)).expect("a copy of the program");
    }
    scratch
}

/// Patterns are in Python's dialect, which writes `\z` as `\Z`.
fn is_match(pattern: &str, output: &str) -> bool {
    let regex = Regex::new(&format!("(?m){}", pattern.replace(r"\Z", r"\z")));
    regex.expect("a valid pattern").is_match(output).expect("within the limit on backtracking")
}

/// What is wrong with the result of a case, if anything.
fn failure(arguments: &str, codes: &str, pattern: &str) -> Option<String> {
    let mut command = limited_command();
    let words: Vec<&str> = arguments.split(' ').collect();
    command.args(&words).current_dir(working_folder(&words));
    let result = command.output().expect("the command starts");
    let output = String::from_utf8_lossy_owned([result.stdout, result.stderr].concat());
    let code = result.status.code().map(|code| code.to_string());
    let why = if !codes.split('|').any(|allowed| Some(allowed) == code.as_deref()) {
        format!("{}, expected {codes}", result.status)
    } else if pattern != "-" && !is_match(pattern, &output) {
        format!("the output does not match {pattern}")
    } else {
        return None;
    };
    Some(format!("{arguments}: {why}\n{output:.500}"))
}

/// These cases play very long runs.
const SLOW_FILES: &[&str] = &[
    "cut-short-export.hb",
    "append-memory.hb",
    "crdt-ten-minutes.hb",
    "causal-store-long.hb",
    "wal-long.hb",
    "payments-queue.hb",
    "design-cache-errors.hb",
    "design-capacity-cold-cache.hb",
    "design-rare-payment.hb",
    "design-cure-past-the-end.hb",
    "design-eager-hedge.hb",
    "design-hot-shard.hb",
    "design-monitor-is-needed.hb",
    "design-primary-not-replica.hb",
    "design-capacity-sold-out.hb",
    "design-capacity-at-saturation.hb",
    "lab-separate-stores.js",
    "lab-counter-in-lin-kv.js",
];

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn every_quick_case_gives_its_expected_result() {
    run_cases(false);
}

#[test]
#[ignore = "long"]
fn every_slow_case_gives_its_expected_result() {
    run_cases(true);
}

fn run_cases(slow: bool) {
    let table = std::fs::read_to_string(folder().join("cases.tsv")).expect("the table");
    let is_wanted = |row: &&str| SLOW_FILES.iter().any(|file| row.contains(file)) == slow;
    let rows: Vec<Vec<&str>> =
        table.lines().skip(1).filter(is_wanted).map(|row| row.split('\t').collect()).collect();
    assert!(!rows.is_empty());
    let failures: Vec<_> = rows.iter().filter_map(|row| failure(row[0], row[1], row[2])).collect();
    assert!(failures.is_empty(), "{} cases fail:\n\n{}", failures.len(), failures.join("\n"));
}

#[test]
#[cfg_attr(not(has_quickjs), ignore = "needs QuickJS: npm run build:quickjs")]
fn every_scenario_passes() {
    let count = folder().join("scenarios").read_dir().expect("the folder").count();
    let all_pass = format!("^{count} of {count} scenarios pass$");
    if let Some(why) = failure("test ../scenarios", "0", &all_pass) {
        panic!("{why}");
    }
}
