//! What the readers of all formats produce: events, faults, and where each stands in its file.

use super::time::Inversion;
use crate::limits::Meter;
use crate::models::{Consistency, Workload};
use crate::text::one_line;
use crate::value::Value;
use happens_before_consistency::linear;
use std::collections::BTreeSet;
use std::fmt;

/// Where an event stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The line in which it begins, from 1.
    pub line: usize,
    /// What reports call it: its line, or the index of its record, from 0, where several begin in
    /// one line.
    pub index: usize,
    /// Which of the two.
    pub unit: Unit,
}

/// What the places of a history are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Line,
    Record,
}

impl Unit {
    /// As it stands before a number.
    pub fn name(self) -> &'static str {
        match self {
            Unit::Line => "line",
            Unit::Record => "record",
        }
    }
}

impl Place {
    /// Of an event that has its line for itself.
    pub(super) fn of_line(line: usize) -> Place {
        Place { line, index: line, unit: Unit::Line }
    }

    /// Of the records that begin in these lines.
    pub(super) fn of_records(lines: &[usize]) -> impl Fn(usize) -> Place {
        let by_line = lines.windows(2).all(|two| two[0] < two[1]);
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

/// What an event says about an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Invoke,
    /// It has happened.
    Ok,
    /// It has not happened.
    Fail,
    /// It has, has not, or will happen.
    Info,
}

impl Kind {
    /// The kind of Jepsen's `:type`.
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
    /// What the file calls that process, if not by its number.
    pub name: Option<String>,
    pub kind: Kind,
    /// What is asked: read, write.
    pub function: String,
    pub key: Option<V>,
    pub value: V,
    /// Nanoseconds since the test began, where the file says so.
    pub time: Option<u64>,
    /// Whether it says that it is of the end, when all has come to rest.
    pub is_final: bool,
    /// Its time in nanoseconds on whatever clock the file has.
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

    /// The process as the file has it.
    pub fn who(&self) -> String {
        self.name.clone().unwrap_or_else(|| self.process.to_string())
    }
}

/// What was done to the system and not asked of it: a line or record of the nemesis.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault<V = Value> {
    pub place: Place,
    /// So many events of clients stand before it.
    pub after: usize,
    /// Who did it: `nemesis`, mostly.
    pub process: String,
    /// Jepsen's nemeses say `info` when they begin and when they are done.
    pub kind: Kind,
    /// What was done: start, kill. Empty if nothing is said.
    pub function: String,
    pub value: V,
    /// Nanoseconds since the test began, where the file says so.
    pub time: Option<u64>,
}

/// What a history holds, in the order of the file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading<V = Value> {
    /// What clients did.
    pub events: Vec<Event<V>>,
    /// What befell the system meanwhile.
    pub faults: Vec<Fault<V>>,
    /// What nobody said and was taken for true, a phrase each.
    pub assumed: Vec<String>,
    pub(crate) origin: Origin,
    pub(super) meter: Meter,
}

/// What a file reveals about how it was recorded.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Origin {
    /// The events are sorted by their stamps, and those with equal stamps are concurrent.
    pub by_time: bool,
    /// The stamps are those of a logger, not those of the operations.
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
    /// The workload, if the records themselves say it.
    pub workload: Option<Workload>,
    /// The consistency model that the test was asked to check.
    pub consistency: Option<Consistency>,
    /// In node logs: all nodes of the cluster, and those whose logs were read.
    pub cluster: BTreeSet<String>,
    pub logged: BTreeSet<String>,
}

/// A record, read.
pub(super) enum Entry {
    Event(Event),
    Fault(Fault),
}

impl<V> Reading<V> {
    /// What its places are.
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

    /// The same history with the core's values.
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

/// Why a text cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unreadable {
    /// From 1.
    pub line: usize,
    /// What is wrong, and what would be right.
    pub reason: String,
}

impl Unreadable {
    pub(crate) fn new(line: usize, reason: impl Into<String>) -> Unreadable {
        Unreadable { line, reason: one_line(&reason.into()) }
    }

    /// Of a text that is itself one line of a longer one.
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
