//! The exit code is the verdict even if nobody reads the output, and lost output is an error.

use crate::common::{UNREADABLE, call};
use happens_before_test::parallel;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, Output, Stdio};
use tempfile::TempDir;

/// A line for every subcommand, with its exit code. The files are in `streams-files/`.
const LINES: &[(&str, i32)] = &[
    ("--help", 0),
    ("run unmet.hb", 1),
    ("run unmet.hb --json", 1),
    ("run unmet.hb --stamps lamport", 1),
    ("run invalid.hb", 3),
    ("run --no-such-flag", 3),
    ("digest good.hb", 0),
    ("test good.hb unmet.hb", 1),
    ("sweep unmet.hb --seeds 0..1 --expect --no-shrink", 1),
    ("explore double-vote.hb --crashes 1 --requests 0 --terms 1", 1),
    ("explore small.hb --states 2", 2),
    ("compare good.hb --protocols raft", 0),
    ("design measure design.hb", 0),
    ("models two-generals --seeds 0..1", 0),
    ("catalogue", 0),
    ("check stale.edn", 1),
    ("maelstrom test -w unique-ids --bin node echo.mjs --node-timeout 60 --no-shrink", 1),
    ("causal clocks.log", 0),
    ("quorum wrong-quorum.txt", 1),
    ("export good.hb --as jepsen", 0),
    ("render good.hb --at 10ms", 0),
    ("embed good.hb", 0),
    ("mdbook", 0),
    ("fmt untidy.hb --check", 1),
    ("reference raft", 0),
    // These need the built site. The browser tests give `grade` one.
    ("open good.hb", 3),
    ("grade .", 3),
];

fn run(line: &str, stdout: Stdio, stderr: Stdio) -> Output {
    let place = TempDir::new().expect("a folder");
    let files = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/streams-files");
    for file in files.read_dir().expect("the files").flatten() {
        fs::copy(file.path(), place.path().join(file.file_name())).expect("a copy");
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_happens-before"));
    command.args(line.split(' ')).current_dir(&place).env_remove("HAPPENS_BEFORE_PLAYGROUND");
    command.stdin(File::open(files.join("book.json")).expect("a book"));
    command.stdout(stdout).stderr(stderr).output().expect("the command starts")
}

fn closed_pipe() -> Stdio {
    let (_, writer) = std::io::pipe().expect("a pipe");
    writer.into()
}

fn for_each_line(test: impl Fn(&str, i32) + Sync) {
    parallel::map(0..LINES.len() as u64, parallel::cores(), |index| {
        test(LINES[index as usize].0, LINES[index as usize].1);
    });
}

#[test]
fn every_subcommand_has_a_line() {
    let help = call(&["--help"], "").out;
    let groups = help.split("Usage:").nth(1).and_then(|it| it.split("Options:").next()).unwrap();
    let listed: BTreeSet<_> =
        groups.lines().filter_map(|it| it.strip_prefix("  ")?.split(' ').next()).collect();
    let tested: BTreeSet<_> = LINES[1..].iter().filter_map(|it| it.0.split(' ').next()).collect();
    assert_eq!(tested, listed);
}

#[test]
fn a_closed_pipe_does_not_change_the_exit_code() {
    for_each_line(|line, code| {
        assert_eq!(run(line, closed_pipe(), closed_pipe()).status.code(), Some(code), "{line}");
    });
}

#[test]
fn endless_output_ends_with_its_reader() {
    let done = run("sweep --print --seeds 0..1000000000000", closed_pipe(), Stdio::piped());
    assert_eq!((done.status.code(), &*done.stderr), (Some(0), &b""[..]));
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_an_error_if_output_is_lost() {
    let full = || Stdio::from(File::create("/dev/full").expect("a device"));
    for_each_line(|line, code| {
        let without_errors = run(line, Stdio::piped(), full());
        assert_eq!(without_errors.status.code(), Some(code), "{line}");
        if !without_errors.stdout.is_empty() {
            let lost = run(line, full(), Stdio::piped());
            let errors = String::from_utf8_lossy(&lost.stderr);
            assert_eq!(lost.status.code(), Some(UNREADABLE), "{line}");
            assert_eq!(errors.matches("cannot write to standard output").count(), 1, "{line}");
        }
    });
    for line in ["run good.hb --trace", "render good.hb --output", "causal clocks.log --trace"] {
        let lost = run(&format!("{line} /dev/full"), Stdio::piped(), Stdio::piped());
        assert_eq!(lost.status.code(), Some(UNREADABLE), "{line}");
        assert!(String::from_utf8_lossy(&lost.stderr).contains("/dev/full"), "{line}");
    }
}
