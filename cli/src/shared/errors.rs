//! Prints the mistakes in a scenario.

use super::kinds::Kind;
use super::recordings::is_recording;
use happens_before::language::Diagnostic;
use std::path::Path;

/// The most errors printed for one file. More than this usually means that it is the wrong file.
const COMPLAINTS_MAX: usize = 20;

/// Prints a scenario's first `COMPLAINTS_MAX` errors, in the style of a compiler.
pub fn complain(wrong: &[Diagnostic], text: &str, file_name: &str) {
    if is_recording(text) {
        return Kind::Recording.complain(Path::new(file_name), "plays scenarios");
    }
    let told = wrong.iter().take(COMPLAINTS_MAX);
    let mut said: String = told.map(|one| one.render(text, file_name) + "\n").collect();
    if let Some(more) = wrong.len().checked_sub(COMPLAINTS_MAX).filter(|more| *more > 0) {
        said += &format!("error: {more} more are not shown.\n");
    }
    eprintln!("{}", said.trim_suffix('\n'));
}
