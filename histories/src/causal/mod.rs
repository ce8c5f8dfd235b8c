//! Logs with vector clocks, as ShiViz reads them, and traces of etcd's raft, whose messages give
//! them: what happened before what.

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

/// So many warnings are told; the others are counted.
const WARNINGS_MAX: usize = 20;

/// How a log is to be read, and what is asked of it.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// A regular expression of JavaScript with the groups `host`, `clock` and `event`. Without
    /// one the log's own first line is taken if it is one, or else GoVector's layout or ShiViz's
    /// default, whichever fits. Text between events is an error in a standard layout, and a warning
    /// with a parser of the user's own.
    pub parser: Option<String>,
    /// Another one, which splits the log into executions; its group `trace` is a label.
    pub delimiter: Option<String>,
    /// The label of the execution that is meant; else the first.
    pub execution: Option<String>,
    /// Two events, `host#n` each, whose relation is asked for.
    pub relation: Option<(String, String)>,
}

/// A host and how many events it has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Host {
    /// Its name.
    pub name: String,
    /// How many.
    pub events: usize,
}

/// What ShiViz would accept and yet is not right.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Warning {
    /// From 1.
    pub line: usize,
    /// What is wrong, in a sentence.
    pub reason: String,
}

/// An event that was asked for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Named {
    /// `host#n`.
    pub name: String,
    /// Where its clock stands, from 1.
    pub line: usize,
    /// What the log says of it.
    pub text: String,
}

/// How two events are related.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Related {
    /// The first.
    pub a: Named,
    /// The second.
    pub b: Named,
    /// `before` (a happened before b), `after`, `concurrent` or `same`.
    pub relation: &'static str,
}

/// What happened before what in one execution of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Report {
    /// The label of this execution.
    pub execution: String,
    /// Labels of all.
    pub executions: Vec<String>,
    /// How many events it has.
    pub events: usize,
    /// Its hosts in the order in which they appear.
    pub hosts: Vec<Host>,
    /// How many edges between hosts ShiViz draws: an event has one from the last event of another
    /// host that its clock counts, if the clocks of its own host did not count that far before,
    /// and if no other event that it has such an edge from counts just as far.
    pub edges: usize,
    /// How many pairs of events there are.
    pub pairs: u64,
    /// Of how many neither happened before the other.
    pub concurrent: u64,
    /// Lines with text that the user's own parser skipped.
    pub unmatched_lines: usize,
    /// The relation that was asked for.
    pub relation: Option<Related>,
    /// Clocks that forget what their hosts must know; the first of them.
    pub warnings: Vec<Warning>,
    /// How many there are in all.
    pub warnings_total: usize,
}

impl Report {
    /// What there is in it, a sentence each.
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

/// Lines and bytes looked at to tell whether a text is such a log.
const LOOKED_AT: usize = 100;
const LOOKED_AT_BYTES: usize = 1 << 20;

/// Whether a text has vector clocks as ShiViz writes them, `{"host":1}`, in more than one line.
pub fn has_clocks(text: &str) -> bool {
    let clock = |line: &&str| {
        let (Some(begin), Some(end)) = (line.find('{'), line.rfind('}')) else { return false };
        let inside = line.get(begin..=end).unwrap_or_default();
        serde_json::from_str::<BTreeMap<String, u64>>(inside).is_ok_and(|it| !it.is_empty())
    };
    let start = &text[..text.floor_char_boundary(LOOKED_AT_BYTES)];
    plain(start).lines().take(LOOKED_AT).filter(clock).count() > 1
}

/// Reads a log and says what happened before what.
///
/// # Errors
/// If the expressions, the log or its clocks are wrong, or if there is no such execution or
/// event.
pub fn causal(text: &str, options: &Options) -> Result<Report, Unreadable> {
    causal_parts(&Part::whole(text), options)
}

/// As [`causal`], of a log in several files, such as one for each process.
///
/// # Errors
/// As [`causal`]; [`Files::locate`] finds the file of the line.
pub fn causal_files(files: &Files, options: &Options) -> Result<Report, Unreadable> {
    causal_parts(&files.parts(), options)
}

fn causal_parts(parts: &[Part], options: &Options) -> Result<Report, Unreadable> {
    let (executions, place) = executions(parts, options)?;
    let order = Order::of(&executions[place])?;
    report(&executions, place, &order, options)
}

/// Reads a log and writes it as a recording (`docs/trace.md`), with the report on it.
///
/// # Errors
/// As `causal`, or if there are too many hosts for a recording.
pub fn recorded(text: &str, options: &Options) -> Result<(String, Report), Unreadable> {
    recorded_parts(&Part::whole(text), options)
}

/// As [`recorded`], of a log in several files.
///
/// # Errors
/// As [`recorded`].
pub fn recorded_files(files: &Files, options: &Options) -> Result<(String, Report), Unreadable> {
    recorded_parts(&files.parts(), options)
}

fn recorded_parts(parts: &[Part], options: &Options) -> Result<(String, Report), Unreadable> {
    let (executions, place) = executions(parts, options)?;
    let execution = &executions[place];
    let order = Order::of(execution)?;
    let report = report(&executions, place, &order, options)?;
    let recording = recording::recording(execution, &order, &report.sentences())?;
    Ok((recording, report))
}

/// Whether a text is a log that `causal` reads without being told how: it brings its parser, has
/// vector clocks, or is a trace of etcd's raft.
pub fn looks_so(text: &str) -> bool {
    log::carries(text) || has_clocks(text) || raft::looks_so(&plain(text))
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

/// All executions of a log, and the place of the one that is meant. Executions with the same label
/// in different files are one.
fn executions(parts: &[Part], options: &Options) -> Result<(Vec<Execution>, usize), Unreadable> {
    let (mut executions, mut meter) = (Vec::<Execution>::new(), Meter::default());
    let mut places = BTreeMap::new();
    for part in parts {
        for execution in read(part, options, parts.len() == 1, &mut meter)? {
            let place = *places.entry(execution.label.clone()).or_insert(executions.len());
            match executions.get_mut(place) {
                Some(known) => known.absorb(execution),
                None => executions.push(execution),
            }
        }
    }
    if executions.is_empty() {
        return Err(Unreadable::new(1, "the log is empty"));
    }
    let wanted = options.execution.as_ref();
    let meant = |it: &Execution| wanted.is_none_or(|label| *label == it.label);
    let Some(place) = executions.iter().position(meant) else {
        let reason = format!("there is no such execution; choose from {:?}", labels(&executions));
        return Err(Unreadable::new(1, reason));
    };
    // An execution that is not asked for may still be wrong.
    for (other, execution) in executions.iter().enumerate() {
        if other != place {
            Order::of(execution)?;
        }
    }
    Ok((executions, place))
}

fn labels(executions: &[Execution]) -> Vec<String> {
    executions.iter().map(|it| it.label.clone()).collect()
}

fn report(
    executions: &[Execution],
    place: usize,
    order: &Order,
    options: &Options,
) -> Result<Report, Unreadable> {
    let execution = &executions[place];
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
                let entry = order.events[event.host][event.place];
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
    warnings_total += order.forgotten.len();
    for it in order.forgotten.iter().take(WARNINGS_MAX) {
        let (name, of) = (order.name(it.event), order.hosts[it.host]);
        let reason = format!(
            "the clock of {name} has counter {} for {of}, but an event that precedes it already \
             had counter {}; a vector clock must not go backwards",
            it.says, it.knows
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
