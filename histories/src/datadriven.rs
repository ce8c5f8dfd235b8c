//! Parses table-driven tests in the format of the Go package datadriven, which etcd's raft uses.
//! Each case has a command with arguments, input lines, `----`, and the expected output up to an
//! empty line.

use crate::formats::Unreadable;

const SEPARATOR: &str = "----";

/// Each argument's key and values.
type Arguments<'a> = Vec<(&'a str, Vec<&'a str>)>;

/// A command and its expected output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case<'a> {
    /// The 1-based line of the command.
    pub line: usize,
    pub command: &'a str,
    /// `key=value`, `key=(value,value)` or a bare `key`.
    pub arguments: Arguments<'a>,
    /// The number of the first input line between the command and its output, if there is one.
    pub input: Option<usize>,
    /// The lines of expected output, each with its line number.
    pub output: Vec<(usize, &'a str)>,
}

/// Parses the cases of a file. Lines that start with `#` are comments.
pub fn read(text: &str) -> Result<Vec<Case<'_>>, Unreadable> {
    let mut lines = text.lines().enumerate().map(|(at, line)| (at + 1, line)).peekable();
    let mut cases = Vec::new();
    while let Some((line, text)) = lines.next() {
        if text.trim().is_empty() || text.trim_start().starts_with('#') {
            continue;
        }
        let (command, arguments) = directive(text, line)?;
        // Skip the command's input, and remember where it starts.
        let mut input = None;
        while let Some((line, text)) = lines.next_if(|(_, text)| text.trim_end() != SEPARATOR) {
            input = input.or((!text.trim().is_empty()).then_some(line));
        }
        if lines.next().is_none() {
            let reason =
                format!("the command {command} must be followed by {SEPARATOR} and its output");
            return Err(Unreadable::new(line, reason));
        }
        // Output that is enclosed in double separators may contain empty lines.
        let is_fenced = lines.next_if(|(_, text)| text.trim_end() == SEPARATOR).is_some();
        let mut output = Vec::new();
        let mut closed = !is_fenced;
        while let Some((line, text)) = lines.next() {
            if is_fenced && text.trim_end() == SEPARATOR {
                closed = lines.next_if(|(_, text)| text.trim_end() == SEPARATOR).is_some();
                if closed {
                    break;
                }
            } else if !is_fenced && text.trim().is_empty() {
                break;
            }
            output.push((line, text));
        }
        if !closed {
            let reason =
                format!("the output of {command} is never closed by two {SEPARATOR} lines");
            return Err(Unreadable::new(line, reason));
        }
        cases.push(Case { line, command, arguments, input, output });
    }
    Ok(cases)
}

/// Parses a line into a command and its arguments.
fn directive(text: &str, line: usize) -> Result<(&str, Arguments<'_>), Unreadable> {
    let text = text.trim();
    let (command, mut rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    let mut arguments = Vec::new();
    loop {
        rest = rest.trim_start();
        if rest.is_empty() {
            return Ok((command, arguments));
        }
        let end = rest.find(|it: char| it == '=' || it.is_whitespace()).unwrap_or(rest.len());
        let key = &rest[..end];
        rest = &rest[end..];
        let Some(value) = rest.strip_prefix('=') else {
            arguments.push((key, Vec::new()));
            continue;
        };
        let values;
        if let Some(list) = value.strip_prefix('(') {
            let Some((list, after)) = list.split_once(')') else {
                return Err(Unreadable::new(line, format!("the list for {key} is never closed")));
            };
            (values, rest) = (list, after);
        } else {
            let end = value.find(char::is_whitespace).unwrap_or(value.len());
            (values, rest) = value.split_at(end);
        }
        let values = values.split(',').map(str::trim);
        arguments.push((key, values.filter(|it| !it.is_empty()).collect()));
    }
}
