//! Standard output. Whoever reads it may stop: then the command stops, too, without a word.

use std::fmt::Arguments;
use std::io::{ErrorKind, Write};
use std::process::exit;

/// Writes; ends the process when nobody reads any more.
pub fn write(text: Arguments) {
    if let Err(error) = std::io::stdout().lock().write_fmt(text) {
        if error.kind() != ErrorKind::BrokenPipe {
            eprintln!("error: cannot write: {error}");
            exit(3);
        }
        exit(0);
    }
}

/// Writes a line.
macro_rules! out_line {
    ($($part:tt)*) => {
        $crate::output::write(format_args!("{}\n", format_args!($($part)*)))
    };
}

/// Writes.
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

/// A user's text as one line that a terminal cannot take for commands: control characters are escaped.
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
