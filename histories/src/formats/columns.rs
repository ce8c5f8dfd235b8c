//! Reads operations as Jepsen prints them: `PROCESS :TYPE :F VALUE [ERROR]`, separated by tabs or
//! other white space. The lines of history.txt have this form, and so do console lines after their
//! log prefix. The error is not quoted, so it may continue on the following lines.

use super::jepsen::needs_value;
use super::{Entry, Event, Fault, Kind, Place, Reading, Unreadable, edn, skipped};
use crate::limits;
use crate::text::without_colours;
use crate::value::Value;

/// One parsed line.
pub struct Row {
    pub entry: Entry,
    /// Whether the line includes an error.
    pub has_error: bool,
    /// Whether the following lines may continue this one.
    pub may_continue: bool,
}

/// Reads a history.txt.
pub fn read(text: &str, reading: &mut Reading) -> Result<(), Unreadable> {
    let mut in_error = false;
    for (index, line) in text.lines().enumerate() {
        let line = &*without_colours(line);
        if line.trim().is_empty() || in_error && !resembles(line) {
            continue;
        }
        let row = row(line, Place::of_line(index + 1), reading)?;
        in_error = row.may_continue;
        reading.push(row.entry);
    }
    skipped::check_lines(text, usize::MAX, reading)
}

/// Whether a line starts with a process and an operation type.
pub fn looks_so(line: &str) -> bool {
    let mut columns = line.split_whitespace();
    let process = columns.next().unwrap_or_default();
    let kind = columns.next().and_then(|kind| kind.strip_prefix(':')).and_then(Kind::of);
    kind.is_some() && (process.starts_with(':') || process.bytes().all(|it| it.is_ascii_digit()))
}

/// Whether a line looks like an operation, even a malformed one. Such a line is never skipped.
pub fn resembles(line: &str) -> bool {
    let mut columns = line.split_whitespace();
    let mut column = || columns.next().unwrap_or_default();
    let (process, kind, function) = (column(), column(), column());
    let is_kind = kind.strip_prefix(':').and_then(Kind::of).is_some();
    if process.parse::<u64>().is_err() {
        let is_name = !process.contains([':', '.', '{', '[', '(']) && function.starts_with(':');
        return is_kind && (process == ":nemesis" || is_name);
    }
    let lacks_colon = kind == "invoke" || Kind::of(kind).is_some() && line.contains('\t');
    is_kind || lacks_colon || kind.starts_with(':') && function.starts_with(':')
}

/// Parses a line. It counts towards the memory limit of `reading`, but is not added to it.
pub fn row(line: &str, place: Place, reading: &mut Reading) -> Result<Row, Unreadable> {
    limits::check_record(line.len(), place.line)?;
    let wrong = |what: String| Unreadable::new(place.line, what);
    let mut rest = line;
    let mut column = |what: &str| {
        let line = rest.trim_start();
        let end = line.find(char::is_whitespace).unwrap_or(line.len());
        let (column, after) = line.split_at(end);
        rest = after;
        if column.is_empty() { Err(wrong(format!("{what} is missing"))) } else { Ok(column) }
    };
    let process = column("the process")?;
    let kind = column("the type")?;
    let kind = kind
        .strip_prefix(':')
        .and_then(Kind::of)
        .ok_or_else(|| wrong(format!("unknown operation type {kind}")))?;
    let function = column("the function")?.trim_start_matches(':');
    let is_bare = rest.trim().is_empty();
    let value = if is_bare { Ok((Value::Nil, "")) } else { edn::first_value(rest) };
    if let Some(process) = process.strip_prefix(':') {
        // The value of a nemesis operation may be free text.
        let may_continue = value.as_ref().map_or(true, |(_, error)| is_open_ended(error));
        let value = value.map_or_else(|_| Value::Text(rest.trim().to_string()), |(value, _)| value);
        reading.meter.event([&value], place.line)?;
        let (process, function) = (process.to_string(), function.to_string());
        let fault = Fault { place, after: 0, process, kind, function, value, time: None };
        return Ok(Row { entry: Entry::Fault(fault), has_error: false, may_continue });
    }
    let process =
        process.parse().map_err(|_| wrong(format!("{process} is not a process number")))?;
    if is_bare && needs_value(kind, function) {
        return Err(wrong(format!("this {function} has no value")));
    }
    let (value, error) = value.map_err(|wrong| wrong.in_line(place.line))?;
    let failed = matches!(kind, Kind::Fail | Kind::Info);
    let has_more = !error.trim().is_empty();
    if has_more && !failed && !error.starts_with('\t') && !error.trim_start().starts_with(':') {
        return Err(wrong(format!("unexpected {:?} after the value {value}", error.trim())));
    }
    // Old logs put the reason for a failure in the value column.
    let is_reason = failed && matches!(value, Value::Keyword(_) | Value::Symbol(_));
    let value = if is_reason { Value::Nil } else { value };
    reading.meter.event([&value], place.line)?;
    Ok(Row {
        entry: Entry::Event(Event::new(place, process, kind, function, value)),
        has_error: is_reason || has_more,
        // The message of an exception may also begin with a line break.
        may_continue: is_open_ended(error) || failed && !has_more && error.starts_with('\t'),
    })
}

/// Whether an error may continue on the next line. A keyword or a closed collection cannot.
fn is_open_ended(error: &str) -> bool {
    let error = error.trim();
    let count = |brackets: [char; 2]| error.matches(brackets).count();
    match error.chars().next() {
        None => false,
        Some(':') => error.contains(char::is_whitespace),
        Some('[' | '{') => !error.ends_with([']', '}']) || count(['[', '{']) != count([']', '}']),
        Some(_) => true,
    }
}
