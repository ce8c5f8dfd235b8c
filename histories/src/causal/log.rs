//! Reads ShiViz logs. A regular expression, the parser, matches each event with the named groups
//! `host`, `clock` (a JSON map from host to counter) and `event`. An optional second expression,
//! the delimiter, splits the log into executions. Its group `trace` labels the execution that
//! follows.

use super::javascript::compile;
use crate::formats::Unreadable;
use crate::limits::Meter;
use regex::Regex;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// ShiViz's default parser.
const PARSER: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// The layout that GoVector writes: an optional timestamp, the host and its clock, then the event.
const GOVECTOR: &str =
    r#"^(?:\d{10,} )?(?<host>[^\n{]*[^\s{]) +(?<clock>{.*})[ \t]*$\n?(?<event>.*)"#;

/// The parser that GoVector writes into the first line when it merges logs for ShiViz.
const GOVECTOR_HEADER: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

/// Parsers that tools write into the first line of a log in which every line belongs to an event:
/// ShiViz's default, GoVector's for ShiViz and for TSViz, and that of `export`.
const STANDARD_HEADERS: [&str; 4] = [
    PARSER,
    GOVECTOR_HEADER,
    r"(?<timestamp>\d+) (?<host>\S*) (?<clock>{.*})\n(?<event>.*)",
    r"(?<time>\S+) (?<host>\S+) (?<clock>{[^}]*}) (?<event>.*)",
];

/// What GoVector writes before each execution when it appends to a log. With timestamps on, the
/// line before holds only the time.
const GOVECTOR_DELIMITER: &str = r"^(?:\d{10,} *\n)?=== Execution #.*===[ \t]*$";

/// The delimiter of ShiViz's own examples.
const SHIVIZ_DELIMITER: &str = r"^=== (?<trace>.*) ===[ \t]*$";

/// Size limits for a log.
const EXECUTIONS_MAX: usize = 10_000;
const CLOCK_BYTES_MAX: usize = 1 << 20;

/// How many skipped lines that may hold a clock are remembered.
const SUSPECTS_MAX: usize = 1_000;

/// The groups that a parser must have.
const GROUPS: [&str; 3] = ["host", "clock", "event"];

/// An event as it appears in the log.
#[derive(Clone, Debug)]
pub struct Entry {
    /// The 1-based line of the event's clock. Errors about the event are reported at this line.
    pub line: usize,
    pub host: String,
    /// The vector clock, without zero entries.
    pub clock: BTreeMap<String, u32>,
    pub text: String,
}

/// The estimated memory, in bytes, of an event whose clock has entries for `hosts` hosts.
pub fn event_bytes(hosts: usize) -> usize {
    600 + 90 * hosts
}

/// One run of a system.
#[derive(Clone, Debug)]
pub struct Execution {
    /// The label from the preceding delimiter, or empty if there is no delimiter.
    pub label: String,
    /// The 1-based line on which the execution starts.
    pub line: usize,
    pub entries: Vec<Entry>,
    /// The number of lines with text that belongs to no event.
    pub unmatched: usize,
    pub unmatched_first: Option<usize>,
    /// The unmatched lines that hold a vector clock, in order. Only the first is kept for each
    /// host.
    pub skipped_clocks: Vec<usize>,
}

impl Execution {
    /// Adds the events that another file holds for the same execution.
    pub fn absorb(&mut self, other: Execution) {
        self.entries.extend(other.entries);
        self.unmatched += other.unmatched;
        self.skipped_clocks.extend(other.skipped_clocks);
        self.unmatched_first = self.unmatched_first.or(other.unmatched_first);
    }
}

/// The expressions that split a log into executions and events.
#[derive(Clone, Debug)]
struct Grammar {
    parser: Regex,
    delimiter: Option<Regex>,
    /// For a standard layout, in which every line must belong to an event: the parser to suggest
    /// to a user who wants other lines skipped.
    standard: Option<&'static str>,
    /// Whether the delimiter is GoVector's, which each process writes to its own log.
    is_appended: bool,
}

impl Grammar {
    /// Returns the grammar of a log and the byte offset at which its events start. An expression
    /// that the user did not give is taken from the log's first two lines, as in ShiViz, or else
    /// inferred from its layout.
    fn of(
        text: &str,
        parser: Option<&str>,
        delimiter: Option<&str>,
        is_only_file: bool,
    ) -> Result<(Grammar, usize), Unreadable> {
        let (mut grammar, from) = match parser {
            Some(parser) => (Grammar::in_lines(parser, None, [1, 1])?, 0),
            None if has_header(text) => read_header(text)?,
            None => {
                let (parser, suggested) =
                    if is_govector(text) { (GOVECTOR, GOVECTOR_HEADER) } else { (PARSER, PARSER) };
                let grammar = Grammar::in_lines(parser, None, [1, 1])?;
                (Grammar { standard: Some(suggested), ..grammar }, 0)
            }
        };
        let log = &text[from..];
        let given = delimiter.filter(|it| !it.trim().is_empty());
        if let Some(source) = given.or_else(|| grammar.usual_delimiter(log)) {
            let wrong = |why| Unreadable::new(1, format!("the delimiter: {why}"));
            let delimiter = compile(source).map_err(wrong)?;
            // This file's events would be missing from the executions of the other files.
            if given.is_some() && !is_only_file && !delimiter.is_match(log) {
                return Err(Unreadable::new(1, "the delimiter matches nothing in this log"));
            }
            (grammar.delimiter, grammar.is_appended) =
                (Some(delimiter), source == GOVECTOR_DELIMITER);
        }
        Ok((grammar, from))
    }

    /// The default delimiter for a log that has `=== … ===` lines between its events but declares
    /// no delimiter.
    fn usual_delimiter(&self, log: &str) -> Option<&'static str> {
        if self.delimiter.is_some() || !log.contains("=== ") {
            return None;
        }
        let mut between = self.parser.split(log).flat_map(str::lines).map(str::trim_end);
        let separator = between.find(|it| it.starts_with("=== ") && it.ends_with(" ==="))?;
        match separator.starts_with("=== Execution #") {
            true => Some(GOVECTOR_DELIMITER),
            false => self.standard.and(Some(SHIVIZ_DELIMITER)),
        }
    }

    /// Compiles a parser and a delimiter; an error names the line of the one that is wrong.
    fn in_lines(
        parser: &str,
        delimiter: Option<&str>,
        lines: [usize; 2],
    ) -> Result<Grammar, Unreadable> {
        let wrong = |what: &str, line: usize| {
            let what = what.to_string();
            move |why: String| Unreadable::new(line, format!("the {what}: {why}"))
        };
        let parser = compile(parser).map_err(wrong("parser", lines[0]))?;
        for group in GROUPS {
            if !parser.capture_names().flatten().any(|name| name == group) {
                let why = format!("it has no group (?<{group}>...)");
                return Err(wrong("parser", lines[0])(why));
            }
        }
        let delimiter = delimiter.filter(|it| !it.trim().is_empty());
        let delimiter = delimiter.map(compile).transpose().map_err(wrong("delimiter", lines[1]))?;
        Ok(Grammar { parser, delimiter, standard: None, is_appended: false })
    }
}

/// Reads the executions of one file, using the user's parser and delimiter if given. Line numbers
/// are offset by `lines_before`, and lines must end with `\n`. A label may occur more than once if
/// the text concatenates the logs of several processes.
///
/// # Errors
/// Fails if the parser matches nothing, a clock is invalid, or a log in a standard layout has a
/// line that belongs to no event.
pub fn read(
    text: &str,
    lines_before: usize,
    (parser, delimiter): (Option<&str>, Option<&str>),
    is_only_file: bool,
    meter: &mut Meter,
) -> Result<Vec<Execution>, Unreadable> {
    let mut counter = Lines { text, at: 0, line: lines_before + 1 };
    let renumber = |error: Unreadable| Unreadable { line: error.line + lines_before, ..error };
    let (grammar, from) = Grammar::of(text, parser, delimiter, is_only_file).map_err(renumber)?;
    let (mut executions, mut labels) = (Vec::new(), BTreeSet::new());
    for (label, begin, end) in pieces(text, from, grammar.delimiter.as_ref()).map_err(renumber)? {
        let line = counter.line_of(begin);
        if !labels.insert(label.clone()) {
            let reason =
                format!("two executions have the label {label:?}, but labels must be unique");
            return Err(Unreadable::new(line, reason));
        }
        let execution = execution(text, label, begin..end, &grammar.parser, &mut counter, meter)?;
        if let (Some(_), Some(line)) = (grammar.standard, execution.skipped_clocks.first()) {
            let reason = "this line has a vector clock, but the parser does not match it, so an \
                          event would be lost";
            return Err(Unreadable::new(*line, reason));
        }
        if let (Some(suggested), Some(line)) = (grammar.standard, execution.unmatched_first) {
            return Err(Unreadable::new(line, unrecognised(execution.unmatched, suggested)));
        }
        executions.push(execution);
    }
    if grammar.is_appended {
        number_by_host(&mut executions);
    }
    Ok(executions)
}

/// The error message for a log in which `count` lines belong to no event.
fn unrecognised(count: usize, parser: &str) -> String {
    let more =
        if count > 1 { format!(" (the first of {count} such lines)") } else { String::new() };
    format!(
        "this line has text that is not part of any event{more}. To skip unrelated lines, give \
         the parser yourself: --parser '{parser}'"
    )
}

/// If every execution holds the events of only one process, labels each process's executions 1, 2,
/// 3 and so on. This matches up the executions in concatenated GoVector logs.
fn number_by_host(executions: &mut [Execution]) {
    let has_one_host =
        |it: &Execution| it.entries.array_windows().all(|[one, next]| one.host == next.host);
    if !executions.iter().all(has_one_host) {
        return;
    }
    let mut counts = BTreeMap::new();
    for execution in executions.iter_mut().filter(|it| !it.label.is_empty()) {
        let count = counts.entry(execution.entries[0].host.clone()).or_insert(0);
        *count += 1;
        execution.label = count.to_string();
    }
}

/// Whether each clock comes before the text of its event, as in GoVector's layout.
fn is_govector(text: &str) -> bool {
    let is_clock = |line: &str| {
        first_clock_host(line).is_some() && line.trim_end().ends_with('}') && !line.starts_with('{')
    };
    // GoVector's separator follows a line that is empty but for a timestamp.
    let is_filler = |line: &str| {
        let rest = line.trim_start_matches(|it: char| it.is_ascii_digit());
        line.trim().is_empty() || rest == "  " || line.starts_with("=== ")
    };
    let mut lines = text.lines().filter(|it| !is_filler(it));
    // In ShiViz's layout a log begins with a clock only if its first event has no text.
    let may_be_shiviz =
        text.starts_with('\n') && text.trim_end().lines().next_back().is_some_and(is_clock);
    lines.next().is_some_and(|line| is_clock(line) && names_its_host(line)) && !may_be_shiviz
}

/// Whether the word before a clock also appears in the clock as a host name.
fn names_its_host(line: &str) -> bool {
    line.split_once('{').is_some_and(|(before, clock)| {
        before
            .split_whitespace()
            .next_back()
            .is_some_and(|host| clock.contains(&format!("{host}\"")))
    })
}

/// The first host name in text that starts like a clock: `name` in `{"name":1`.
fn first_clock_host(line: &str) -> Option<&str> {
    let (name, rest) = line.split_once('{')?.1.trim_start().strip_prefix('"')?.split_once('"')?;
    let count = rest.trim_start().strip_prefix(':')?.trim_start();
    (count.is_empty() || count.starts_with(|it: char| it.is_ascii_digit())).then_some(name)
}

/// Whether the first line of the text is a parser expression.
pub fn has_header(text: &str) -> bool {
    let first = text.lines().next().unwrap_or_default();
    GROUPS.iter().all(|group| first.contains(&format!("(?<{group}>")))
}

/// Reads the grammar from a log's first two lines. Also returns the byte offset of the rest.
fn read_header(text: &str) -> Result<(Grammar, usize), Unreadable> {
    let mut lines = text.splitn(3, '\n');
    let (parser, delimiter) = (lines.next().unwrap_or_default(), lines.next().unwrap_or_default());
    let standard = STANDARD_HEADERS.into_iter().find(|it| *it == parser.trim_end());
    let parser = standard.map_or_else(|| parser.to_string(), |it| it.replace(r"\n", r"[ \t]*\n"));
    let delimiter = (!delimiter.trim().is_empty()).then(|| whole_lines(delimiter));
    let grammar = Grammar::in_lines(&whole_lines(&parser), delimiter.as_deref(), [1, 2])?;
    let log = lines.next().unwrap_or_default();
    Ok((Grammar { standard, ..grammar }, text.len() - log.len()))
}

/// Anchors an expression from a log's header to whole lines, ignoring trailing spaces in both the
/// expression and the lines.
fn whole_lines(source: &str) -> String {
    let trimmed = source.trim_end();
    let source = if trimmed.ends_with('\\') { source } else { trimmed };
    format!(r"^{source}[ \t]*$")
}

/// Splits the text at the delimiters. Returns the label, start and end of each non-blank piece.
fn pieces(
    text: &str,
    from: usize,
    delimiter: Option<&Regex>,
) -> Result<Vec<(String, usize, usize)>, Unreadable> {
    let mut cuts = vec![(String::new(), from, from)];
    for found in delimiter.iter().flat_map(|it| it.captures_iter(&text[from..])) {
        let all = found.get(0).map_or(0..0, |it| it.range());
        let label = found.name("trace").map_or_else(
            // Executions without a label are numbered.
            || cuts.len().to_string(),
            |it| it.as_str().to_string(),
        );
        if cuts.len() > EXECUTIONS_MAX {
            let reason = format!("the log has more than the limit of {EXECUTIONS_MAX} executions");
            return Err(Unreadable::new(1, reason));
        }
        cuts.push((label, from + all.start, from + all.end));
    }
    let ends = cuts.iter().skip(1).map(|(_, start, _)| *start).chain([text.len()]);
    let ends: Vec<usize> = ends.collect();
    let pieces = cuts.into_iter().zip(ends).map(|((label, _, begin), end)| (label, begin, end));
    Ok(pieces.filter(|&(_, begin, end)| !text[begin..end].trim().is_empty()).collect())
}

/// Converts byte offsets to line numbers. Offsets must be queried in increasing order.
struct Lines<'a> {
    text: &'a str,
    at: usize,
    line: usize,
}

impl Lines<'_> {
    fn line_of(&mut self, offset: usize) -> usize {
        let passed = self.text.as_bytes().get(self.at..offset).unwrap_or_default();
        self.line += passed.iter().filter(|&&it| it == b'\n').count();
        self.at = self.at.max(offset);
        self.line
    }
}

fn execution(
    text: &str,
    label: String,
    range: std::ops::Range<usize>,
    parser: &Regex,
    lines: &mut Lines,
    meter: &mut Meter,
) -> Result<Execution, Unreadable> {
    let line = lines.line_of(range.start);
    let (mut unmatched, mut unmatched_first) = (0, None);
    // For each host name, the first skipped line that may hold a clock, and whether it certainly
    // does.
    let mut suspects: BTreeMap<&str, (usize, bool)> = BTreeMap::new();
    // Records the text in `from..to` as unmatched.
    let mut skip = |lines: &mut Lines, from: usize, to: usize| {
        let mut at = from;
        for part in text[from..to].split_inclusive('\n') {
            if !part.trim().is_empty() {
                unmatched += 1;
                unmatched_first = unmatched_first.or(Some(lines.line_of(at)));
                if let Some(name) = first_clock_host(part).filter(|_| suspects.len() < SUSPECTS_MAX)
                {
                    suspects.entry(name).or_insert((lines.line_of(at), names_its_host(part)));
                }
            }
            at += part.len();
        }
    };
    let mut entries = Vec::new();
    let mut at = range.start;
    for found in parser.captures_iter(&text[range.clone()]) {
        let all = found.get(0).map_or(0..0, |it| it.range());
        let (begin, end) = (range.start + all.start, range.start + all.end);
        skip(lines, at, begin);
        at = end;
        let offset = found.name("clock").map_or(begin, |it| range.start + it.start());
        let line = lines.line_of(offset);
        let group = |name: &str| found.name(name).map_or_default(|it| it.as_str());
        let host = group("host").to_string();
        let clock = clock(group("clock"), line)?;
        if !clock.contains_key(&host) {
            let reason =
                format!("this event of host {host:?} has a clock with no entry for {host:?}");
            return Err(Unreadable::new(line, reason));
        }
        meter.add(event_bytes(clock.len()) + 2 * (end - begin), line)?;
        entries.push(Entry { line, host, clock, text: group("event").to_string() });
    }
    skip(lines, at, range.end);
    if entries.is_empty() {
        let reason = "the parser matches nothing in this log; check its regular expression";
        return Err(Unreadable::new(line, reason));
    }
    let hosts: BTreeSet<&str> = entries.iter().map(|entry| entry.host.as_str()).collect();
    let dropped = suspects.iter().filter(|(name, (_, sure))| *sure || hosts.contains(*name));
    let mut skipped_clocks: Vec<usize> = dropped.map(|(_, (line, _))| *line).collect();
    skipped_clocks.sort_unstable();
    Ok(Execution { label, line, entries, unmatched, unmatched_first, skipped_clocks })
}

/// Parses a vector clock. Also accepts backslash-escaped quotes, which TLA+ writes.
fn clock(text: &str, line: usize) -> Result<BTreeMap<String, u32>, Unreadable> {
    let wrong = |reason: String| Unreadable::new(line, reason);
    if text.len() > CLOCK_BYTES_MAX {
        return Err(wrong(format!(
            "this clock is longer than the limit of {} MiB",
            CLOCK_BYTES_MAX >> 20
        )));
    }
    let parsed: Result<Value, _> = serde_json::from_str(text);
    let parsed = parsed
        .or_else(|error| serde_json::from_str(&text.replace("\\\"", "\"")).map_err(|_| error));
    let shown: String = text.chars().take(60).collect();
    let Ok(Value::Object(entries)) = parsed else {
        return Err(wrong(format!(
            "{shown:?} is not a vector clock; expected JSON like {{\"a\": 1}}"
        )));
    };
    let mut clock = BTreeMap::new();
    for (host, count) in entries {
        // JavaScript does not distinguish 1.0 from 1.
        let whole = |count: &f64| count.fract() == 0.0 && (0.0..1e9).contains(count);
        let rounded = || count.as_f64().filter(whole).map(|count| count as u64);
        match count.as_u64().or_else(rounded).and_then(|count| u32::try_from(count).ok()) {
            Some(0) => {}
            Some(count) => drop(clock.insert(host, count)),
            None => {
                return Err(wrong(format!(
                    "the clock's entry for {host:?} is {count}, which is not a valid counter"
                )));
            }
        }
    }
    Ok(clock)
}
