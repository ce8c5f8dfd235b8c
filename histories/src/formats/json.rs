//! Reads JSON records from an array of objects or a stream of objects.

mod values;

pub use values::parse;

use super::{Record, Unreadable};

/// Whether a text starts like JSON records: `{"`, optionally preceded by `[`.
pub fn looks_so(text: &str) -> bool {
    let text = text.trim_start();
    let text = text.strip_prefix('[').map_or(text, str::trim_start);
    if let Some(row) = text.strip_prefix('[') {
        // Each record may also be an array of process, type, function and value.
        return row.split(',').nth(1).is_some_and(|kind| kind.trim() == "\"invoke\"");
    }
    text.strip_prefix('{').is_some_and(|text| text.trim_start().starts_with('"'))
}

/// Whether the first record has all these fields.
pub fn first_has(text: &str, fields: &[&str]) -> bool {
    let first = records(text).next().and_then(Result::ok);
    first.is_some_and(|(_, record)| fields.iter().all(|name| record.get(name).is_some()))
}

/// Iterates over the elements of an array, or a stream of values, each with its first line.
pub fn records(text: &str) -> impl Iterator<Item = Record> {
    let mut elements = Elements { rest: text, line: 1, state: State::Start };
    std::iter::from_fn(move || {
        let next = elements.next();
        if !matches!(next, Some(Ok(_))) {
            elements.rest = "";
            elements.state = State::Values;
        }
        next
    })
}

/// The reader's position relative to the enclosing array.
#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Start,
    /// There is no array around the values.
    Values,
    /// Before an element of the array that starts on the given line.
    Before(usize),
    /// After an element of the array that starts on the given line.
    After(usize),
}

/// Splits a text into top-level values, so that they can be parsed one at a time.
struct Elements<'a> {
    rest: &'a str,
    line: usize,
    state: State,
}

impl Elements<'_> {
    /// Skips white space, then consumes `wanted` if it comes next. Returns whether it did.
    fn pass(&mut self, wanted: Option<char>) -> bool {
        let rest = self.rest.trim_start();
        self.line += newlines(&self.rest[..self.rest.len() - rest.len()]);
        let passed = wanted.and_then(|wanted| rest.strip_prefix(wanted));
        self.rest = passed.unwrap_or(rest);
        passed.is_some()
    }

    fn next(&mut self) -> Option<Record> {
        if self.state == State::Start {
            self.pass(None);
            let line = self.line;
            self.state = if self.pass(Some('[')) { State::Before(line) } else { State::Values };
        }
        let mut wanted = false;
        if let State::After(begin) = self.state {
            self.state = State::Before(begin);
            wanted = self.pass(Some(','));
            if !wanted && !self.rest.is_empty() && !self.rest.starts_with(']') {
                return Some(self.wrong("a comma is missing between two elements"));
            }
        }
        if let State::Before(begin) = self.state {
            if !wanted && self.pass(Some(']')) {
                self.pass(None);
                let more = !self.rest.is_empty();
                return more.then(|| self.wrong("unexpected text after the end of the data"));
            }
            self.pass(None);
            if self.rest.is_empty() {
                return Some(self.wrong(&format!(
                    "the collection that begins on line {begin} is never closed"
                )));
            }
            self.state = State::After(begin);
        }
        self.pass(None);
        (!self.rest.is_empty()).then(|| self.value())
    }

    fn wrong<T>(&self, reason: &str) -> Result<T, Unreadable> {
        Err(Unreadable::new(self.line, reason))
    }

    fn value(&mut self) -> Record {
        let line = self.line;
        let (text, rest) = self.rest.split_at(length(self.rest));
        let value = parse(text, line)?;
        self.line += newlines(text);
        self.rest = rest;
        Ok((line, value))
    }
}

fn newlines(text: &str) -> usize {
    text.bytes().filter(|&it| it == b'\n').count()
}

/// The length in bytes of the value at the start of `text`. It is at least 1.
fn length(text: &str) -> usize {
    let (mut depth, mut in_string, mut escaped) = (0u32, false, false);
    for (offset, byte) in text.bytes().enumerate() {
        if in_string {
            in_string = escaped || byte != b'"';
            escaped = !escaped && byte == b'\\';
            if !in_string && depth == 0 {
                return offset + 1;
            }
            continue;
        }
        match byte {
            b'"' => in_string = true,
            b'[' | b'{' => depth += 1,
            b']' | b'}' if depth <= 1 => return (offset + usize::from(depth == 1)).max(1),
            b']' | b'}' => depth -= 1,
            b',' | b' ' | b'\t' | b'\r' | b'\n' if depth == 0 => return offset.max(1),
            _ => {}
        }
    }
    text.len()
}
