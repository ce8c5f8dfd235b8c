//! Writes to standard output and standard error. A reader may stop early, as `head` does. The
//! command then does its work in silence, so that its exit code is still the verdict.

use super::progress::without_line;
use serde::Serialize;
use std::fmt::Arguments;
use std::io::{self, ErrorKind, Write};
use std::sync::atomic::{AtomicBool, Ordering};

static IS_CLOSED: AtomicBool = AtomicBool::new(false);
static HAS_FAILED: AtomicBool = AtomicBool::new(false);

/// Writes a line to standard error. There is nowhere to report that this fails.
pub fn write_error(line: Arguments) {
    let _ = without_line(|| io::stderr().write_all(format!("{line}\n").as_bytes()));
}

/// Writes to standard output, unless an earlier write has failed.
pub fn write(text: Arguments) {
    write_bytes(text.to_string().as_bytes());
}

/// The same for text that is already encoded.
pub fn write_bytes(text: &[u8]) {
    if !is_closed() {
        remember(without_line(|| io::stdout().write_all(text)));
    }
}

fn remember(result: io::Result<()>) {
    let Err(error) = result else { return };
    IS_CLOSED.store(true, Ordering::Relaxed);
    if error.kind() != ErrorKind::BrokenPipe {
        HAS_FAILED.store(true, Ordering::Relaxed);
        eprintln!("error: cannot write to standard output: {error}");
    }
}

/// Whether further output is discarded.
pub fn is_closed() -> bool {
    IS_CLOSED.load(Ordering::Relaxed)
}

/// Writes what is still buffered. Returns false if output was lost, as on a full disk.
pub fn finish() -> bool {
    if !is_closed() {
        remember(io::stdout().flush());
    }
    !HAS_FAILED.load(Ordering::Relaxed)
}

/// Like `println!`, but does not panic if the write fails.
macro_rules! out_line {
    ($($part:tt)*) => {
        $crate::shared::output::write(format_args!("{}\n", format_args!($($part)*)))
    };
}

/// Like `print!`, but does not panic if the write fails.
macro_rules! out {
    ($($part:tt)*) => {
        $crate::shared::output::write(format_args!($($part)*))
    };
}

pub(crate) use {out, out_line};

/// Prints anything as JSON.
pub fn print_json(what: &impl Serialize) {
    match serde_json::to_string_pretty(what) {
        Ok(json) => write(format_args!("{json}\n")),
        Err(error) => remember(Err(error.into())),
    }
}

/// The same on one line.
pub fn print_json_line(what: &impl Serialize) {
    match serde_json::to_string(what) {
        Ok(json) => write(format_args!("{json}\n")),
        Err(error) => remember(Err(error.into())),
    }
}

/// Writes a line that may have a user's text to standard error.
pub fn note(line: &str) {
    eprintln!("{}", plain(line));
}

/// The error for such a flag.
pub fn cannot_apply(flag: &str, why: &str) -> String {
    format!("{flag} cannot be used here, because {why}")
}

/// "1 run", "2 runs".
pub fn counted(number: u64, thing: &str) -> String {
    format!("{number} {thing}{}", if number == 1 { "" } else { "s" })
}

/// Escapes control characters, so that a user's text is one line and cannot control the terminal.
pub fn plain(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in text.chars() {
        let reorders = matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        if reorders || letter.is_control() && letter != '\t' {
            out.extend(letter.escape_default());
        } else {
            out.push(letter);
        }
    }
    out
}

/// The steps that led to a violation, under a heading and followed by an empty line. It is empty if
/// there are none.
pub fn steps_under(heading: &str, steps: &[String]) -> String {
    let indented = |line: &String| format!("    {}", plain(line)).trim_end().to_string() + "\n";
    match steps {
        [] => String::new(),
        _ => format!("{heading}:\n\n{}\n", String::from_iter(steps.iter().map(indented))),
    }
}
