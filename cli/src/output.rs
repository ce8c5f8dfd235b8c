//! Writes to standard output. If the reader closes the pipe, the command exits silently.

use std::fmt::Arguments;
use std::io::{ErrorKind, Write};
use std::process::exit;

/// Writes to standard output. Exits with 0 on a broken pipe, and with 3 on any other error.
pub fn write(text: Arguments) {
    if let Err(error) = std::io::stdout().lock().write_fmt(text) {
        if error.kind() != ErrorKind::BrokenPipe {
            eprintln!("error: cannot write: {error}");
            exit(3);
        }
        exit(0);
    }
}

/// Like `println!`, but exits instead of panicking if the write fails.
macro_rules! out_line {
    ($($part:tt)*) => {
        $crate::output::write(format_args!("{}\n", format_args!($($part)*)))
    };
}

/// Like `print!`, but exits instead of panicking if the write fails.
macro_rules! out {
    ($($part:tt)*) => {
        $crate::output::write(format_args!($($part)*))
    };
}

pub(crate) use {out, out_line};

/// Warns that a flag has no effect. Released command lines must keep working, so it is no error.
pub fn warn_ignored(flag: &str, why: &str) {
    eprintln!("warning: {flag} is ignored, because {why}");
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
