//! Computes the happens-before relation of a log. The input is a log with vector clocks, as ShiViz
//! reads them, or a trace of etcd's raft, whose clocks are derived from its messages.

mod javascript;
mod log;
mod order;
mod raft;
mod recording;
#[cfg(test)]
mod tests;

use crate::files::{Files, Part};
use crate::formats::Unreadable;
use crate::limits::{self, Meter};
use crate::text::plain;
use log::Execution;
use order::{EventId, Order};
use serde::Serialize;
use std::collections::BTreeMap;

/// The maximum number of warnings of one kind that are listed. The rest are only counted.
const WARNINGS_MAX: usize = 20;

/// How to read a log, and what to report about it.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// A JavaScript regular expression with the groups `host`, `clock` and `event`. The default is
    /// the expression on the log's first line, if it has one, or else GoVector's layout or ShiViz's
    /// default, whichever fits. Text between events is an error in a standard layout, and a warning
    /// with a custom parser.
    pub parser: Option<String>,
    /// A regular expression that splits the log into executions. Its group `trace` is the label.
    pub delimiter: Option<String>,
    /// The label of the execution to report on. The default is the first execution.
    pub execution: Option<String>,
    /// Two events to compare, each written as `host#n`.
    pub relation: Option<(String, String)>,
}

/// A host and its number of events.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Host {
    /// The name of the host.
    pub name: String,
    /// The number of events on this host.
    pub events: usize,
}

/// A problem in a log that ShiViz would accept.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Warning {
    /// The 1-based line number.
    pub line: usize,
    /// What is wrong, in a sentence.
    pub reason: String,
}

/// One of the two events that were compared.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Named {
    /// The name of the event, as `host#n`.
    pub name: String,
    /// The 1-based line of the event's clock.
    pub line: usize,
    /// The event's text in the log.
    pub text: String,
}

/// How two events are related.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Related {
    /// The first event.
    pub a: Named,
    /// The second event.
    pub b: Named,
    /// `before` (a happened before b), `after`, `concurrent` or `same`.
    pub relation: &'static str,
}

/// A summary of the happens-before relation in one execution of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Report {
    /// The label of this execution.
    pub execution: String,
    /// The labels of all executions in the log.
    pub executions: Vec<String>,
    /// The number of events in this execution.
    pub events: usize,
    /// The hosts, in order of first appearance.
    pub hosts: Vec<Host>,
    /// The number of edges that ShiViz draws between hosts. An event gets an edge from the latest
    /// event of another host in its clock, unless its own host already knew of that event or
    /// another of its incoming edges implies it.
    pub edges: usize,
    /// The number of pairs of events.
    pub pairs: u64,
    /// The number of pairs in which neither event happened before the other.
    pub concurrent: u64,
    /// The number of non-blank lines that a custom parser skipped.
    pub unmatched_lines: usize,
    /// The relation between the two events in [`Options::relation`], if they were given.
    pub relation: Option<Related>,
    /// The first warnings about skipped lines and about clocks that go backwards.
    pub warnings: Vec<Warning>,
    /// The total number of warnings, including those that are not listed.
    pub warnings_total: usize,
}

impl Report {
    /// The report as a list of sentences.
    pub fn sentences(&self) -> Vec<String> {
        let Report { events, hosts, edges, pairs, concurrent, .. } = self;
        let s = |count: usize| if count == 1 { "" } else { "s" };
        let mut sentences = vec![
            "This log has vector clocks, which show which events happened before which."
                .to_string(),
            "Time is logical here: each event is placed after the longest chain of events that \
             precedes it."
                .to_string(),
            format!(
                "{events} event{} on {} host{}, {edges} edge{} between hosts.",
                s(*events),
                hosts.len(),
                s(hosts.len()),
                s(*edges)
            ),
            format!("{concurrent} of {pairs} pairs of events are concurrent."),
        ];
        if self.executions.len() > 1 {
            let of = self.executions.len();
            sentences.push(format!("This is execution {:?}, one of {of}.", self.execution));
        }
        sentences
            .extend(self.warnings.iter().map(|it| format!("Line {}: {}.", it.line, it.reason)));
        sentences
    }
}

/// How many lines and bytes are examined to detect a log with vector clocks.
const DETECTION_LINES: usize = 100;
const DETECTION_BYTES: usize = 1 << 20;

/// Whether a text has vector clocks as ShiViz writes them, `{"host":1}`, in more than one line.
pub fn has_clocks(text: &str) -> bool {
    let clock = |line: &&str| {
        let (Some(begin), Some(end)) = (line.find('{'), line.rfind('}')) else { return false };
        let inside = line.get(begin..=end).unwrap_or_default();
        serde_json::from_str::<BTreeMap<String, u64>>(inside).is_ok_and(|it| !it.is_empty())
    };
    let start = &text[..text.floor_char_boundary(DETECTION_BYTES)];
    plain(start).lines().take(DETECTION_LINES).filter(clock).count() > 1
}

/// Reads a log and reports on its happens-before relation.
///
/// # Errors
/// Fails if the expressions, the log or its clocks are invalid, or if the requested execution or
/// event does not exist.
pub fn causal(text: &str, options: &Options) -> Result<Report, Unreadable> {
    causal_parts(&Part::whole(text), options)
}

/// Like [`causal`], for a log in several files, such as one per process.
///
/// # Errors
/// Fails as [`causal`] does. Use [`Files::locate`] to map the error's line to a file.
pub fn causal_files(files: &Files, options: &Options) -> Result<Report, Unreadable> {
    causal_parts(&files.parts(), options)
}

fn causal_parts(parts: &[Part], options: &Options) -> Result<Report, Unreadable> {
    let (executions, index) = executions(parts, options)?;
    let order = Order::of(&executions[index])?;
    report(&executions, index, &order, options)
}

/// Converts a log to a recording (`docs/reference/recordings.md`), and returns it with the log's
/// report.
///
/// # Errors
/// Fails as `causal` does, or if there are too many hosts for a recording.
pub fn recorded(text: &str, options: &Options) -> Result<(String, Report), Unreadable> {
    recorded_parts(&Part::whole(text), options)
}

/// Like [`recorded`], for a log in several files.
///
/// # Errors
/// Fails as [`recorded`] does.
pub fn recorded_files(files: &Files, options: &Options) -> Result<(String, Report), Unreadable> {
    recorded_parts(&files.parts(), options)
}

fn recorded_parts(parts: &[Part], options: &Options) -> Result<(String, Report), Unreadable> {
    let (executions, index) = executions(parts, options)?;
    let execution = &executions[index];
    let order = Order::of(execution)?;
    let report = report(&executions, index, &order, options)?;
    let recording = recording::recording(execution, &order, &report.sentences())?;
    Ok((recording, report))
}

/// Whether `causal` can read a text without options: it has a parser on its first line, has vector
/// clocks, or is a trace of etcd's raft.
pub fn looks_so(text: &str) -> bool {
    log::has_header(text) || has_clocks(text) || raft::looks_so(&plain(text))
}

/// The executions in one file.
fn read(
    part: &Part,
    options: &Options,
    is_only_file: bool,
    meter: &mut Meter,
) -> Result<Vec<Execution>, Unreadable> {
    limits::check_input(part.text.len())?;
    let text = &*plain(part.text);
    let given = (options.parser.as_deref(), options.delimiter.as_deref());
    if given == (None, None) && part.lines_before == 0 && raft::looks_so(text) {
        return Ok(vec![raft::read(text)?]);
    }
    log::read(text, part.lines_before, given, is_only_file, meter)
}

/// Returns all executions of a log and the index of the selected one. Executions with the same
/// label in different files are merged.
fn executions(parts: &[Part], options: &Options) -> Result<(Vec<Execution>, usize), Unreadable> {
    let (mut executions, mut meter) = (Vec::<Execution>::new(), Meter::default());
    let mut indexes = BTreeMap::new();
    for part in parts {
        for execution in read(part, options, parts.len() == 1, &mut meter)? {
            let index = *indexes.entry(execution.label.clone()).or_insert(executions.len());
            match executions.get_mut(index) {
                Some(known) => known.absorb(execution),
                None => executions.push(execution),
            }
        }
    }
    if executions.is_empty() {
        return Err(Unreadable::new(1, "the log is empty"));
    }
    let wanted = options.execution.as_ref();
    let is_selected = |it: &Execution| wanted.is_none_or(|label| *label == it.label);
    let Some(index) = executions.iter().position(is_selected) else {
        let reason = format!("there is no such execution; choose from {:?}", labels(&executions));
        return Err(Unreadable::new(1, reason));
    };
    // Validate the executions that were not selected, too.
    for (other, execution) in executions.iter().enumerate() {
        if other != index {
            Order::of(execution)?;
        }
    }
    Ok((executions, index))
}

fn labels(executions: &[Execution]) -> Vec<String> {
    executions.iter().map(|it| it.label.clone()).collect()
}

fn report(
    executions: &[Execution],
    index: usize,
    order: &Order,
    options: &Options,
) -> Result<Report, Unreadable> {
    let execution = &executions[index];
    let find = |name: &str| -> Result<EventId, Unreadable> {
        order.named(name).ok_or_else(|| {
            let reason = format!(
                "there is no event {name}; events are named host#1, host#2, ... and the hosts \
                 are {}",
                order.hosts.join(", ")
            );
            Unreadable::new(execution.line, reason)
        })
    };
    let relation = match &options.relation {
        Some((a, b)) => {
            let (a, b) = (find(a)?, find(b)?);
            let named = |event: EventId| {
                let entry = order.events[event.host][event.index];
                let (name, text) = (order.name(event), entry.text.clone());
                Named { name, line: entry.line, text }
            };
            let relation = order.relation(a, b).word();
            Some(Related { a: named(a), b: named(b), relation })
        }
        None => None,
    };
    let (pairs, concurrent) = order.pairs();
    let hosts = order.hosts.iter().zip(&order.events);
    let hosts = hosts.map(|(name, events)| Host { name: name.to_string(), events: events.len() });
    let mut warnings: Vec<Warning> = Vec::new();
    for &line in execution.skipped_clocks.iter().take(WARNINGS_MAX) {
        let reason = "this line has a vector clock, but the parser does not match it, so its event \
                      is left out";
        warnings.push(Warning { line, reason: reason.to_string() });
    }
    if let Some(line) = execution.unmatched_first.filter(|_| execution.unmatched > warnings.len()) {
        let reason = match execution.unmatched {
            1 => "this line has text that is not part of any event".to_string(),
            count => format!(
                "this is the first of {count} lines with text that is not part of any event"
            ),
        };
        warnings.push(Warning { line, reason });
    }
    let mut warnings_total = warnings.len();
    warnings_total += execution.skipped_clocks.len().saturating_sub(WARNINGS_MAX);
    warnings_total += order.regressions.len();
    for it in order.regressions.iter().take(WARNINGS_MAX) {
        let (name, of) = (order.name(it.event), order.hosts[it.host]);
        let reason = format!(
            "the clock of {name} has counter {} for {of}, but an event that precedes it already \
             had counter {}; a vector clock must not go backwards",
            it.logged, it.implied
        );
        warnings.push(Warning { line: it.line, reason });
    }
    Ok(Report {
        execution: execution.label.clone(),
        executions: labels(executions),
        events: order.len(),
        hosts: hosts.collect(),
        edges: order.edges().len(),
        pairs,
        concurrent,
        unmatched_lines: execution.unmatched,
        relation,
        warnings,
        warnings_total,
    })
}
