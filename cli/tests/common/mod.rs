//! Runs the command for a test.

use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};

pub const HOLDS: i32 = 0;
pub const UNKNOWN: i32 = 2;
pub const VIOLATED: i32 = 1;
pub const UNREADABLE: i32 = 3;

pub const GOOD: &str = "\
scenario \"Good\"
protocol raft
seed 7
client c1 every 100ms put x
when leader say \"{node} leads.\" \"In term {term}.\"
at 900ms crash leader
end 2s

expect linearizable
";

/// What one call printed.
pub struct Said {
    pub code: i32,
    pub out: String,
    pub err: String,
}

pub fn call(arguments: &[&str], input: &str) -> Said {
    let mut child = Command::new(env!("CARGO_BIN_EXE_happens-before"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the command starts");
    let mut stdin = child.stdin.take().expect("a pipe");
    // A command that does not read its input may have closed the pipe, so ignore write errors.
    let _ = stdin.write_all(input.as_bytes());
    drop(stdin);
    let output = child.wait_with_output().expect("the command ends");
    Said {
        code: output.status.code().expect("an exit code"),
        out: String::from_utf8(output.stdout).expect("UTF-8"),
        err: String::from_utf8(output.stderr).expect("UTF-8"),
    }
}

/// A fresh folder with these files.
pub fn folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    for (file, text) in files {
        let path = folder.join(file);
        std::fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
        std::fs::write(path, text).expect("a file");
    }
    folder
}
