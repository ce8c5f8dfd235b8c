//! Refuses a history in which a line that a reader skips may be an operation.

use super::{Kind, Reading, Unreadable};
use crate::text::without_colours;
use regex::{Regex, bytes};
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// A completion with a known outcome: as columns anywhere in a line, or as a map that begins one.
/// The group that matches is its process. Leaving out any other record cannot hide a violation.
static COMPLETION: LazyLock<Regex> = LazyLock::new(|| {
    let (process, kind) = (r#"process"?:?\s*([0-9]+)"#, r#"type"?:?\s*[:"](?:ok|fail)[",}\s]"#);
    let columns = r"([0-9]+)\s+:(?:ok|fail)\s+:[a-z]";
    let map = format!(r"^\[?(?:#\S+)?\{{(?:[^{{]*{process}[^{{]*{kind}|[^{{]*{kind}.*{process})");
    Regex::new(&format!("{columns}|{map}")).expect("a valid expression")
});

/// A word that every operation or message has.
static RECORD: LazyLock<bytes::Regex> = LazyLock::new(|| {
    bytes::Regex::new(r#"[ \t][:"](invoke|ok|fail|info)[ \t",}]|"(type|dest)":"#)
        .expect("a valid expression")
});

/// Refuses any of the first `count` lines that is no event of `reading`, but looks like a completion.
/// A client may print its own result, so such a line is noise while that operation is running.
pub fn check_lines(text: &str, count: usize, reading: &Reading) -> Result<(), Unreadable> {
    let lines = (0..text.lines().count()).rev().zip(text.lines().rev());
    let (mut events, mut running) = (reading.events.iter().rev().peekable(), BTreeSet::new());
    let mut first = None;
    for (index, line) in lines.filter(|(index, _)| *index < count) {
        if let Some(event) = events.next_if(|it| it.place.line == index + 1) {
            match event.kind {
                Kind::Invoke => running.remove(&event.process),
                _ => running.insert(event.process),
            };
        } else if let Some(found) = COMPLETION.captures(&without_colours(line))
            && let Some(process) = found.iter().skip(1).flatten().next()
            && !process.as_str().parse().is_ok_and(|process| running.contains(&process))
        {
            first = Some(index + 1);
        }
    }
    let reason = "this line seems to hold an operation, but not in the form of the others; correct \
                  it, or remove it if it is none";
    first.map_or(Ok(()), |line| Err(Unreadable::new(line, reason)))
}

/// Refuses records that were appended to a UTF-16 file as UTF-8. Each pair of their bytes has been
/// decoded as some character beyond ASCII.
pub fn check_encoding(text: &str) -> Result<(), Unreadable> {
    let hides_record = |run: &str| {
        [u16::to_le_bytes, u16::to_be_bytes].into_iter().any(|bytes| {
            let bytes = run.encode_utf16().flat_map(bytes).filter(|byte| *byte != 0);
            RECORD.is_match(&Vec::from_iter(bytes))
        })
    };
    let is_garbled = |line: &str| {
        let mut runs = line.split(|it: char| it.is_ascii()).filter(|run| !run.is_empty());
        !line.is_ascii() && runs.any(hides_record)
    };
    let reason = "this line holds operations in UTF-8, which were added to a file in UTF-16; write \
                  the whole history as UTF-8";
    text.lines().position(is_garbled).map_or(Ok(()), |at| Err(Unreadable::new(at + 1, reason)))
}
