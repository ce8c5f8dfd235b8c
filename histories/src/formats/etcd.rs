//! Reads the console output or `jepsen.log` of a Jepsen or Maelstrom test. The oldest form, from
//! the etcd test, is `INFO  jepsen.util - PROCESS :TYPE :F VALUE`. Later versions use a different
//! line prefix (the "head") and log many other messages.

use super::{Entry, Kind, Place, Reading, Unreadable, columns, skipped, time};
use crate::models::Consistency;
use crate::text::without_colours;

/// The prefix of an operation in the logs of the etcd test.
const ETCD_HEAD: &str = "jepsen.util - ";

/// The log levels.
const LEVELS: [&str; 6] = ["INFO", "WARN", "ERROR", "DEBUG", "TRACE", "FATAL"];

/// The operation types, with the tabs that Jepsen prints around them.
const KINDS: [&str; 4] = ["\t:invoke\t", "\t:ok\t", "\t:fail\t", "\t:info\t"];

/// The maximum number of words in a line's prefix, and of words before its log level.
const HEAD_WORDS: usize = 16;
const WORDS_BEFORE_LEVEL: usize = 5;

/// How many bytes at the start of a log are searched for the test's command line.
const COMMAND_LINE_WITHIN: usize = 1 << 16;

/// Whether a line starts with a log level, possibly after a timestamp or a CI prefix.
pub fn looks_so(line: &str) -> bool {
    let line = without_colours(line);
    let mut words = line.split_whitespace().take(WORDS_BEFORE_LEVEL + 1);
    words.any(|word| LEVELS.contains(&word.trim_matches(['[', ']'])))
}

/// Whether a line was logged by Jepsen.
pub fn is_jepsen(line: &str) -> bool {
    line.contains("jepsen") && looks_so(line)
}

/// Whether a line is an operation that Jepsen logged.
pub fn has_operation(line: &str) -> bool {
    !line.starts_with(['{', '#', ';'])
        && is_jepsen(line)
        && operation(&without_colours(line)).is_some_and(columns::looks_so)
}

/// The consistency model given on the command line at the start of a log, if there is exactly one.
pub fn asked_consistency(log: &str) -> Option<Consistency> {
    let start = &log[..log.floor_char_boundary(COMMAND_LINE_WITHIN)];
    let models = start.split("--consistency-models").skip(1);
    let mut models =
        models.map(|rest| rest.trim_start_matches([' ', '=']).split_whitespace().next());
    let first = models.next()?;
    first.filter(|_| models.all(|other| other == first))?.parse().ok()
}

/// The phase of the test run that the log has reached.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Running,
    /// Maelstrom has healed the cluster; the reads that follow are final.
    Recovered,
    /// The analysis may quote operations, which are not read a second time.
    Analysing,
}

/// Reads a log, identifying events by line number. Skips other log messages and their continuation
/// lines, and any output from a shell, the JVM or a client.
pub fn read(text: &str, reading: &mut Reading) -> Result<(), Unreadable> {
    let (mut in_message, mut phase) = (true, Phase::Running);
    let (mut foreign, mut lines_of_run) = (Vec::new(), usize::MAX);
    reading.origin.is_log = true;
    reading.origin.consistency = asked_consistency(text);
    for (index, line) in text.lines().enumerate() {
        let (line, place) = (without_colours(line), Place::of_line(index + 1));
        let wrong = |reason: &str| Err(Unreadable::new(place.line, reason));
        let is_bare = columns::resembles(&line);
        let has_head = !is_bare && looks_so(&line);
        let operation = match has_head {
            true => line.split_once(ETCD_HEAD).map(|(_, rest)| rest).or_else(|| operation(&line)),
            false => (is_bare && phase != Phase::Analysing).then_some(&*line),
        };
        let operation = match phase {
            Phase::Analysing => operation,
            _ => operation.or_else(|| after_other_output(&line)),
        };
        if let Some(operation) = operation {
            if phase == Phase::Analysing {
                return wrong("a second test run begins here; check one run at a time");
            }
            let mut row = columns::row(operation, place, reading)?;
            if let Entry::Event(event) = &mut row.entry {
                let head = &line[..line.len() - operation.len()];
                event.stamp = time::in_head(head);
                let is_late = phase == Phase::Recovered && event.kind == Kind::Invoke;
                event.is_final = is_late && reading.origin.is_maelstrom;
                // Only in the etcd test does a cas that fails without an error imply a failed
                // comparison.
                let is_failed_cas = event.kind == Kind::Fail && event.function == "cas";
                event.is_refusal = is_failed_cas && !row.has_error && head.ends_with(ETCD_HEAD);
            }
            in_message = row.may_continue;
            reading.push(row.entry);
        } else if has_head || in_message {
            in_message = true;
            reading.origin.is_maelstrom |= names_maelstrom(&line);
            if has_head && line.contains("Waiting for recovery") && phase == Phase::Running {
                phase = Phase::Recovered;
            } else if has_head && line.contains("jepsen.core") && line.contains("Run complete") {
                (phase, lines_of_run) = (Phase::Analysing, lines_of_run.min(index));
            }
        } else if KINDS.iter().any(|kind| line.contains(kind)) {
            return wrong(
                "this line seems to hold an operation, but does not have the form `INFO \
                 jepsen.util - PROCESS :TYPE :F VALUE`",
            );
        } else if !line.trim().is_empty() {
            foreign.push(place.line);
        }
    }
    if let Some(first) = foreign.first() {
        reading.assumed.push(format!(
            "lines that Jepsen did not log are skipped ({} in all, the first is line {first})",
            foreign.len()
        ));
    }
    if reading.events.is_empty() && reading.faults.is_empty() && !text.trim().is_empty() {
        let reason = "no line of this log is an operation such as `INFO jepsen.util - 0 :invoke \
                      :write 1`";
        return Err(Unreadable::new(1, reason));
    }
    skipped::check_lines(text, lines_of_run, reading)
}

/// Whether a log message identifies the test as a Maelstrom test.
fn names_maelstrom(line: &str) -> bool {
    ["maelstrom.", "maelstrom test", " g-counter", " pn-counter"].iter().any(|it| line.contains(it))
}

/// Finds an operation that shares its line with earlier output that did not end in a line break.
fn after_other_output(line: &str) -> Option<&str> {
    let logger = line.find("jepsen.util").or_else(|| line.find("jepsen.print"))?;
    operation(&line[logger..]).filter(|it| columns::looks_so(it))
}

/// The text after a line's prefix, if it looks like an operation.
fn operation(line: &str) -> Option<&str> {
    let mut rest = line.trim_start();
    for _ in 0..HEAD_WORDS {
        let (word, after) = rest.split_once(char::is_whitespace)?;
        rest = after.trim_start();
        // The prefix ends with the logger or thread name, possibly followed by a colon or a dash.
        let ends_head = word == "-"
            || word.ends_with([':', ']'])
            || word.starts_with("jepsen.")
            || LEVELS.contains(&word);
        let is_printer = word.starts_with("jepsen.util") || word.starts_with("jepsen.print");
        // A line from Jepsen's operation logger counts as an operation even if it is truncated.
        let has_type = rest.split_whitespace().nth(1).is_some_and(|it| it.starts_with(':'));
        let is_printed =
            is_printer && has_type && rest.starts_with(|it: char| it == ':' || it.is_ascii_digit());
        if ends_head && !rest.starts_with("- ") && (columns::resembles(rest) || is_printed) {
            return Some(rest);
        }
    }
    None
}
