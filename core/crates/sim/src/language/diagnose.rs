//! Errors in a scenario: where they are, how they are printed, and "Did you mean" suggestions. The
//! parser and `validate` decide what is an error.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;
use core::fmt::Write;

/// The most characters in a message, in a hint, and in the source line that is shown with them.
const MESSAGE_CHARS_MAX: usize = 240;
const HINT_CHARS_MAX: usize = 800;
const SOURCE_CHARS_MAX: usize = 160;

/// Returns the text unchanged if it has at most `max` characters, and otherwise its beginning and
/// its end with an ellipsis between them.
pub fn shorten(text: &str, max: usize) -> String {
    if text.chars().nth(max).is_none() {
        return text.to_string();
    }
    let head = text.char_indices().nth(max / 2).map_or_default(|(at, _)| at);
    let tail = text.char_indices().nth_back(max / 2 - 1).map_or_default(|(at, _)| at);
    format!("{}…{}", text.get(..head).unwrap_or(""), text.get(tail..).unwrap_or(""))
}

/// Replaces what would move the cursor or control a terminal with one visible column.
fn printable(c: char) -> char {
    match c {
        c if c.is_whitespace() => ' ',
        c if c.is_control() => '\u{fffd}',
        c => c,
    }
}

/// A range of columns within a line. Columns count characters, not bytes, and start at 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Location {
    pub column: u32,
    pub length: u32,
}

impl Location {
    /// The range from the start of this location to the end of `last`.
    pub(crate) fn to(self, last: Location) -> Location {
        Location { column: self.column, length: last.column + last.length - self.column }
    }
}

/// An error in a scenario, with its position and a hint on how to fix it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Diagnostic {
    /// The line number, from 1.
    pub line: u32,
    /// The column of the first offending character, from 1.
    pub column: u32,
    /// The number of offending characters. It is at least 1, even if the error is past the end of
    /// the line.
    pub length: u32,
    /// What is wrong, worded to follow "Line 12, column 11: ".
    pub message: String,
    /// How to fix it, such as "Did you mean partition?".
    pub hint: String,
}

impl Diagnostic {
    pub(crate) fn new(
        line: u32,
        location: Location,
        message: impl Into<String>,
        hint: impl Into<String>,
    ) -> Self {
        let Location { column, length } = location;
        let clean = |text: String, max| shorten(&text, max).chars().map(printable).collect();
        let (message, hint) =
            (clean(message.into(), MESSAGE_CHARS_MAX), clean(hint.into(), HINT_CHARS_MAX));
        Diagnostic { line, column, length, message, hint }
    }

    /// Formats the error as a compiler would: the message, the position, the source line with the
    /// error underlined, and the hint. `text` is the source of the whole scenario.
    pub fn render(&self, text: &str, file_name: &str) -> String {
        let source = text.split('\n').nth(self.line.saturating_sub(1) as usize).unwrap_or("");
        let number = self.line.to_string();
        let margin = " ".repeat(number.len());
        let mut out = format!("error: {}\n", self.message);
        // Writing into a String cannot fail.
        let _ = writeln!(out, "{margin}--> {file_name}:{}:{}", self.line, self.column);
        let _ = writeln!(out, "{margin} |");
        // If the line is long, only the part around the error is shown.
        let before = self.column.saturating_sub(1) as usize;
        let skipped =
            if before < SOURCE_CHARS_MAX * 3 / 4 { 0 } else { before - SOURCE_CHARS_MAX / 2 };
        let mut rest = source.trim_end().chars().skip(skipped).map(printable);
        let mut shown = String::from(if skipped > 0 { "…" } else { "" });
        shown.extend(rest.by_ref().take(SOURCE_CHARS_MAX));
        shown.extend(rest.next().map(|_| '…'));
        let _ = writeln!(out, "{number} | {shown}");
        let indent = " ".repeat(before - skipped + usize::from(skipped > 0));
        let carets = (self.length as usize).clamp(1, SOURCE_CHARS_MAX + skipped - before);
        let _ = writeln!(out, "{margin} | {indent}{}", "^".repeat(carets));
        if !self.hint.is_empty() {
            let _ = writeln!(out, "{margin} = {}", self.hint);
        }
        out
    }
}

/// The hint for an unknown word. It names the closest valid word, or lists them all if none is
/// close.
pub fn suggest(word: &str, choices: &[&str]) -> String {
    match nearest(word, choices) {
        Some(near) => format!("Did you mean {near}?"),
        None if choices.is_empty() => "There are none to choose from.".to_string(),
        None => format!("Choose from: {}.", choices.join(", ")),
    }
}

/// The candidate that was probably meant by `word`.
///
/// If exactly one candidate begins with these whole words, the author stopped early and meant that
/// one. Otherwise it is the first candidate with the smallest edit distance, provided that the
/// distance is 1 or at most a third of the candidate's length.
pub(crate) fn nearest<'a>(word: &str, candidates: &[&'a str]) -> Option<&'a str> {
    let word = word.to_ascii_lowercase();
    let is_continuation = |candidate: &&&str| {
        candidate.strip_prefix(word.as_str()).is_some_and(|rest| rest.starts_with([' ', '-']))
    };
    let mut continuations = candidates.iter().filter(is_continuation);
    if let (Some(only), None) = (continuations.next(), continuations.next()) {
        return Some(only);
    }
    let word: Vec<char> = word.chars().take(100).collect();
    let mut best: Option<(usize, &str)> = None;
    for &candidate in candidates {
        let letters: Vec<char> = candidate.chars().collect();
        let allowed = (letters.len() / 3).max(1);
        if letters.len().abs_diff(word.len()) > allowed {
            continue;
        }
        let distance = edit_distance(&word, &letters);
        if distance <= allowed && best.is_none_or(|(smallest, _)| distance < smallest) {
            best = Some((distance, candidate));
        }
    }
    best.map(|(_, candidate)| candidate)
}

/// The fewest insertions, deletions, replacements and swaps of adjacent characters that turn `a`
/// into `b` (the "optimal string alignment" distance).
fn edit_distance(a: &[char], b: &[char]) -> usize {
    let mut before_last = vec![0; b.len() + 1];
    let mut last: Vec<usize> = (0..=b.len()).collect();
    for i in 1..=a.len() {
        let mut row = vec![i; b.len() + 1];
        for j in 1..=b.len() {
            let replaced = last[j - 1] + usize::from(a[i - 1] != b[j - 1]);
            row[j] = replaced.min(last[j] + 1).min(row[j - 1] + 1);
            if i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] {
                row[j] = row[j].min(before_last[j - 2] + 1);
            }
        }
        before_last = core::mem::replace(&mut last, row);
    }
    last[b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suggests_the_nearest_word() {
        let words = ["crash", "kill", "partition", "cut"];
        assert_eq!(nearest("partion", &words), Some("partition"));
        assert_eq!(nearest("carsh", &words), Some("crash"), "a swap counts once");
        assert_eq!(nearest("CUT", &words), Some("cut"), "case does not count");
        assert_eq!(nearest("explode", &words), None);
        let checks = ["no leader", "one leader per term"];
        assert_eq!(nearest("One leader", &checks), Some("one leader per term"), "a unique prefix");
        assert_eq!(
            nearest("crash", &["crash-stop", "crash-recovery"]),
            None,
            "an ambiguous prefix"
        );
        assert_eq!(suggest("explode", &words), "Choose from: crash, kill, partition, cut.");
        assert_eq!(suggest("kil", &words), "Did you mean kill?");
        assert_eq!(suggest("x", &[]), "There are none to choose from.");
    }

    #[test]
    fn renders_like_a_compiler() {
        let error = Diagnostic::new(
            2,
            Location { column: 11, length: 7 },
            "unknown action “partion”.",
            "Did you mean partition?",
        );
        let text = "protocol raft\r\nat 1800ms\tpartion n1 | n2\r\n";
        let expected = "\
error: unknown action “partion”.
 --> a.hb:2:11
  |
2 | at 1800ms partion n1 | n2
  |           ^^^^^^^
  = Did you mean partition?
";
        assert_eq!(error.render(text, "a.hb"), expected);
    }
}
