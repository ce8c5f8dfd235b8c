//! The output of every format's reader: events, faults and their positions in the file.

use super::time::Inversion;
use crate::limits::Meter;
use crate::models::{Consistency, Workload};
use crate::text::one_line;
use crate::value::Value;
use happens_before_consistency::linear;
use std::collections::BTreeSet;
use std::fmt;

/// The position of an event in its file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The 1-based line on which the event starts.
    pub line: usize,
    /// The number that identifies the event in reports: its line or, if any line starts several
    /// records, its 0-based record index.
    pub index: usize,
    /// Whether `index` is a line number or a record index.
    pub unit: Unit,
}

/// Whether a history's events are identified by line number or by record index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Line,
    Record,
}

impl Unit {
    /// The word that precedes the number in messages, as in "line 3".
    pub fn name(self) -> &'static str {
        match self {
            Unit::Line => "line",
            Unit::Record => "record",
        }
    }
}

impl Place {
    /// The position of an event that has a line to itself.
    pub(super) fn of_line(line: usize) -> Place {
        Place { line, index: line, unit: Unit::Line }
    }

    /// Returns a function from record index to position, given the first line of each record.
    pub(super) fn of_records(lines: &[usize]) -> impl Fn(usize) -> Place {
        let by_line = lines.array_windows().all(|[one, next]| one < next);
        move |index| match by_line {
            true => Place::of_line(lines[index]),
            false => Place { line: lines[index], index, unit: Unit::Record },
        }
    }
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.unit.name(), self.index)
    }
}

/// The type of an event: an invocation or one of three kinds of completion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Invoke,
    /// The operation took effect.
    Ok,
    /// The operation did not take effect.
    Fail,
    /// The outcome is unknown: the operation may have taken effect, or may do so later or never.
    Info,
}

impl Kind {
    /// Parses Jepsen's `:type`.
    pub(super) fn of(word: &str) -> Option<Kind> {
        let kinds = [
            ("invoke", Kind::Invoke),
            ("ok", Kind::Ok),
            ("fail", Kind::Fail),
            ("info", Kind::Info),
        ];
        kinds.into_iter().find(|(name, _)| name.eq_ignore_ascii_case(word)).map(|(_, kind)| kind)
    }
}

/// One line or record of a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event<V = Value> {
    pub place: Place,
    pub process: u64,
    /// The name of the process in the file, if that is not its number.
    pub name: Option<String>,
    pub kind: Kind,
    /// The function that was called, such as read or write.
    pub function: String,
    pub key: Option<V>,
    pub value: V,
    /// Nanoseconds since the test began, if recorded.
    pub time: Option<u64>,
    /// Whether the event is marked as final, meaning that the system had time to recover first.
    pub is_final: bool,
    /// The timestamp in nanoseconds, on whatever clock the file uses.
    pub(crate) stamp: Option<i64>,
    /// Whether it is a failed compare-and-set that is known to have found another value.
    pub(crate) is_refusal: bool,
    /// The `:rebalance-log` of an operation of Jepsen's kafka workload.
    pub(crate) rebalances: Option<Box<Value>>,
}

impl<V> Event<V> {
    /// An event without name, key or time.
    pub(super) fn new(place: Place, process: u64, kind: Kind, function: &str, value: V) -> Self {
        Event {
            place,
            process,
            name: None,
            kind,
            function: function.to_string(),
            key: None,
            value,
            time: None,
            is_final: false,
            stamp: None,
            is_refusal: false,
            rebalances: None,
        }
    }

    /// The same event with its values converted.
    pub(crate) fn convert<W>(&self, convert: impl Fn(&V) -> W) -> Event<W> {
        Event {
            name: self.name.clone(),
            key: self.key.as_ref().map(&convert),
            time: self.time,
            is_final: self.is_final,
            ..Event::new(self.place, self.process, self.kind, &self.function, convert(&self.value))
        }
    }

    /// The name or number of the process, as it appears in the file.
    pub fn who(&self) -> String {
        self.name.clone().unwrap_or_else(|| self.process.to_string())
    }
}

/// An injected fault: a line or record from the nemesis.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault<V = Value> {
    pub place: Place,
    /// The number of client events that precede the fault.
    pub after: usize,
    /// The process that injected the fault, usually `nemesis`.
    pub process: String,
    /// The record's type. Jepsen's nemeses use `info` for both invocation and completion.
    pub kind: Kind,
    /// The action, such as start or kill. Empty if the record has none.
    pub function: String,
    pub value: V,
    /// Nanoseconds since the test began, if recorded.
    pub time: Option<u64>,
}

/// The contents of a history, in file order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading<V = Value> {
    /// The clients' invocations and completions.
    pub events: Vec<Event<V>>,
    /// The faults that were injected during the run.
    pub faults: Vec<Fault<V>>,
    /// The assumptions made while reading, one phrase each.
    pub assumed: Vec<String>,
    pub(crate) origin: Origin,
    pub(super) meter: Meter,
}

/// What a file reveals about how it was recorded.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Origin {
    /// The events are sorted by timestamp, and those with equal timestamps are concurrent.
    pub by_time: bool,
    /// The timestamps come from a logger, rather than from the operations themselves.
    pub is_log: bool,
    pub is_maelstrom: bool,
    /// The records are numbered without a gap, which confirms the order of the file.
    pub is_indexed: bool,
    /// Where time first runs backwards, unless the records are numbered.
    pub inversion: Option<Inversion>,
    /// The operations are gets and conditional puts on keys with versions.
    pub is_versioned: bool,
    /// The file's name says that it holds the operations of only one client.
    pub is_one_client: bool,
    /// The workload, if the records identify it.
    pub workload: Option<Workload>,
    /// The consistency model that the test was asked to check.
    pub consistency: Option<Consistency>,
    /// In node logs: all nodes of the cluster, and those whose logs were read.
    pub cluster: BTreeSet<String>,
    pub logged: BTreeSet<String>,
}

/// A parsed record.
pub(super) enum Entry {
    Event(Event),
    Fault(Fault),
}

impl<V> Reading<V> {
    /// Whether events are identified by line number or by record index.
    pub fn unit(&self) -> Unit {
        self.events.first().map_or(Unit::Line, |event| event.place.unit)
    }
}

impl Reading {
    pub(super) fn push(&mut self, entry: Entry) {
        match entry {
            Entry::Event(event) => self.events.push(event),
            Entry::Fault(fault) => {
                self.faults.push(Fault { after: self.events.len(), ..fault });
            }
        }
    }

    /// Converts the values to the consistency crate's value type.
    pub(super) fn into_core(self) -> Reading<linear::Value> {
        let fault = |Fault { place, after, process, kind, function, value, time }: Fault| Fault {
            place,
            after,
            process,
            kind,
            function,
            value: value.to_core(),
            time,
        };
        Reading {
            events: self.events.iter().map(|event| event.convert(Value::to_core)).collect(),
            faults: self.faults.into_iter().map(fault).collect(),
            assumed: self.assumed,
            origin: self.origin,
            meter: self.meter,
        }
    }
}

/// An error in the input, with its line number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unreadable {
    /// The 1-based line number.
    pub line: usize,
    /// What is wrong and, where possible, how to fix it.
    pub reason: String,
}

impl Unreadable {
    pub(crate) fn new(line: usize, reason: impl Into<String>) -> Unreadable {
        Unreadable { line, reason: one_line(&reason.into()) }
    }

    /// Sets the line number, for an error from parsing a single line of a longer text.
    pub(super) fn in_line(mut self, line: usize) -> Unreadable {
        self.line = line;
        self
    }
}

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.reason)
    }
}
