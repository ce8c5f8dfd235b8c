//! The shell commands in `nodes/cases.tsv`, each with its exit code and a pattern for its output.
//! Their nodes are written in Python.

use super::{Place, finish};
use fancy_regex::Regex;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, fs};

const NODES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/maelstrom/nodes");
const CASES: &str = include_str!("nodes/cases.tsv");

#[track_caller]
fn play(name: &str) {
    let name = name.replace('_', "-");
    let mut rows = CASES.lines().map(|line| line.split('\t').collect::<Vec<_>>());
    let row = rows.find(|row| row[0] == name).expect("a row with this name");
    let place = Place::new();
    let files = fs::read_dir(NODES).expect("a folder").map(|it| it.expect("a file"));
    for file in files.filter(|it| it.path().is_file()) {
        let copy = place.0.path().join(file.file_name());
        fs::copy(file.path(), &copy).expect("a copy");
        fs::set_permissions(copy, fs::Permissions::from_mode(0o755)).expect("permissions");
    }
    let own = Path::new(env!("CARGO_BIN_EXE_happens-before")).parent().expect("a folder");
    let path = format!("{}:{}", own.display(), env::var("PATH").unwrap_or_default());
    let mut shell = Command::new("sh");
    shell.args(["-c", row[1]]).current_dir(place.0.path()).env("PATH", path);
    let (code, text) =
        finish(shell.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("sh"));
    assert_eq!(code.to_string(), row[2], "{text}");
    let pattern = Regex::new(&format!("(?m){}", row[3])).expect("a pattern");
    assert!(pattern.is_match(&text).expect("a simple pattern"), "{pattern} is not in:\n{text}");
}

macro_rules! cases {
    (quick: $($quick:ident)*; long: $($long:ident)*;) => {
        $(#[test] fn $quick() { play(stringify!($quick)); })*
        $(#[test] #[ignore = "long"] fn $long() { play(stringify!($long)); })*

        #[test]
        fn every_row_is_a_test() {
            assert_eq!(CASES.lines().skip(1).count(), [$(stringify!($quick),)* $(stringify!($long),)*].len());
        }
    };
}

cases! {
    quick: error_text_in_report error_text_in_history repeated_flag store_current verdict_phrase
        zero_for_missing nemesis_in_history no_shebang requests_during_init;
    long: drift_hides_stale_read stale_read_at_a_low_rate final_poll_of_unwritten_keys slow_init
        lag_is_not_the_nodes_fault fractional_rate no_newline wrong_reply_id counter_mix
        stale_seq_kv_read challenge_3c_without_retries first_partition_at_once;
}
