//! Reads Jepsen's operations: maps with :process, :type, :f and :value, or vectors of those four
//! values.

mod fields;

use super::processes::{Processes, Who};
use super::time::{self, SECOND};
use super::{Entry, Event, Fault, Kind, Place, Reading, Record, Unit, Unreadable};
use crate::value::Value;
use fields::Fields;
pub use fields::needs_value;

/// The relevant fields of a record, before its process has been resolved.
struct Draft {
    process: Option<Value>,
    /// The parsed `:type`, or an error message if it is missing or invalid.
    kind: Result<Kind, Box<str>>,
    function: Option<Box<str>>,
    key: Option<Value>,
    value: Option<Value>,
    time: Time,
    is_final: bool,
    index: Option<i64>,
    rebalances: Option<Box<Value>>,
}

/// The timestamp of a record.
#[derive(Clone, Copy)]
enum Time {
    None,
    /// An integer: nanoseconds, or seconds if other timestamps in the file have fractions.
    Whole(i64),
    /// Seconds.
    Fraction(f64),
    /// A date or a time of day, converted to nanoseconds.
    Clock(i64),
}

/// Reads records. They are identified by line number or, if any line starts several records, by
/// record index. Fault records count towards the index.
pub fn read(
    records: impl Iterator<Item = Record>,
    reading: &mut Reading,
) -> Result<(), Unreadable> {
    let (mut lines, mut drafts, mut fields) = (Vec::new(), Vec::new(), Fields::default());
    for record in records {
        let (line, record) = record?;
        let draft = draft(record, line, &mut fields).map_err(|why| Unreadable::new(line, why))?;
        let name = draft.process.iter().filter(|it| it.int().is_none());
        reading.meter.event(
            name.chain(&draft.key).chain(&draft.value).chain(draft.rebalances.as_deref()),
            line,
        )?;
        lines.push(line);
        drafts.push(draft);
    }
    drafts.shrink_to_fit();
    let counts_on = |two: &[Draft]| {
        two[1].index.is_some() && two[0].index.and_then(|it| it.checked_add(1)) == two[1].index
    };
    reading.origin.is_indexed = drafts.windows(2).all(counts_on);
    let is_active = |draft: &Draft| draft.kind != Ok(Kind::Info);
    let mut processes = Processes::of(drafts.iter().map(|it| (it.process.as_ref(), is_active(it))));
    let in_seconds = drafts.iter().any(|it| matches!(it.time, Time::Fraction(_)));
    let place = Place::of_records(&lines);
    reading.events.reserve_exact(drafts.len());
    for (index, draft) in drafts.into_iter().enumerate() {
        let place = place(index);
        let wrong = |what: String| match place.unit {
            // The error already includes the line number.
            Unit::Line => Unreadable::new(place.line, what),
            Unit::Record => Unreadable::new(place.line, format!("{place}: {what}")),
        };
        // A harness's marker, such as `{"type":"info","phase":"load"}`, belongs to no operation.
        if draft.kind == Ok(Kind::Info) && draft.process.is_none() && draft.function.is_none() {
            continue;
        }
        let has_value = draft.value.is_some();
        let entry = entry(draft, place, in_seconds, &mut processes).map_err(wrong)?;
        if let Entry::Event(event) = &entry {
            fields.check(event, has_value).map_err(wrong)?;
        }
        reading.push(entry);
    }
    reading.assumed.extend(processes.assumed());
    reading.assumed.extend(fields.assumed());
    Ok(())
}

fn draft(record: Value, line: usize, fields: &mut Fields) -> Result<Draft, String> {
    if record.get("valid?").is_some() && record.get("type").is_none() {
        return Err("this file holds a checker's results; the history is in history.edn".into());
    }
    let [process, kind, function, value, key, time, is_final, index, rebalances] =
        fields.take(record, line)?;
    let kind = match kind.as_ref().and_then(Value::word) {
        Some(word) => Kind::of(word.trim()).ok_or_else(|| format!("unknown :type {word}").into()),
        None => Err("this record has no :type".into()),
    };
    // Elle's examples omit `:f`, so a list value implies a transaction.
    let function = match &function {
        Some(function) => function.word(),
        None => value.as_ref().and_then(Value::list).map(|_| "txn"),
    };
    Ok(Draft {
        process,
        kind,
        function: function.map(Box::from),
        key: key.filter(|key| *key != Value::Nil),
        value,
        time: time.as_ref().map_or(Ok(Time::None), Time::of)?,
        is_final: is_final == Some(Value::Bool(true)),
        index: index.as_ref().and_then(Value::int),
        rebalances: rebalances.map(Box::new),
    })
}

impl Time {
    /// Larger numbers cannot be seconds, even as a Unix time.
    const SECONDS_MAX: f64 = 9e9;

    fn of(value: &Value) -> Result<Time, String> {
        let time = match value.untagged() {
            Value::Nil => Some(Time::None),
            Value::Int(time) => Some(Time::Whole(*time)),
            Value::Number(text) | Value::Text(text) => {
                let clock = time::date_and_time(text).or_else(|| time::time_of_day(text));
                let whole = || text.parse().ok().map(Time::Whole);
                let fraction = |time: f64| match time.abs() < Time::SECONDS_MAX {
                    true => Time::Fraction(time),
                    false => Time::Whole(time as i64),
                };
                clock.map(Time::Clock).or_else(whole).or_else(|| text.parse().ok().map(fraction))
            }
            _ => None,
        };
        time.ok_or_else(|| format!("the time {value} is neither nanoseconds nor an ISO 8601 date"))
    }

    fn stamp(self, in_seconds: bool) -> Option<i64> {
        match self {
            Time::None => None,
            Time::Whole(time) if in_seconds => Some(time.checked_mul(SECOND).unwrap_or(time)),
            Time::Whole(time) | Time::Clock(time) => Some(time),
            Time::Fraction(time) => Some((time * SECOND as f64) as i64),
        }
    }
}

/// Converts a record to a client event or a fault.
fn entry(
    draft: Draft,
    place: Place,
    in_seconds: bool,
    processes: &mut Processes,
) -> Result<Entry, String> {
    let Draft { process: named, kind, function, key, value, time, is_final, rebalances, .. } =
        draft;
    let (function, value) = (function.as_deref(), value.unwrap_or_default());
    let stamp = time.stamp(in_seconds);
    let time = stamp.filter(|_| !matches!(time, Time::Clock(_))).and_then(|it| it.try_into().ok());
    let process = match processes.who(named.as_ref()) {
        Who::Client(process) => process,
        // The nemesis and similar processes are not clients.
        Who::Nemesis(process) => {
            let function = function.unwrap_or_default().to_string();
            let kind = kind.unwrap_or(Kind::Info);
            let fault = Fault { place, after: 0, process, kind, function, value, time };
            return Ok(Entry::Fault(fault));
        }
        Who::Negative => return Err("a process number cannot be negative".into()),
        Who::Unnamed => {
            processes.unnamed(kind.clone()?, function.ok_or("this record has no :f")?, &value)?
        }
        Who::Missing => return Err("this record has no :process, although others do".into()),
    };
    let kind = kind?;
    let function = processes.function(process, function).ok_or("this record has no :f")?;
    let name = named.as_ref().and_then(Value::word).map(str::to_string);
    let event = Event::new(place, process, kind, &function, value);
    Ok(Entry::Event(Event { name, key, time, stamp, is_final, rebalances, ..event }))
}
