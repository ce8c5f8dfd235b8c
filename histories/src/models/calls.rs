//! Pairs a history's invocations and completions into operations, without interpreting them.

use super::Model;
use crate::formats::{Event, Kind, Place, Unreadable};
use crate::value::Value;
use std::collections::BTreeMap;

/// An operation that has not been interpreted yet. Each order is an index among all events.
pub struct Call {
    /// The invocation.
    pub event: Event,
    pub order: u64,
    /// The `ok` or `fail` completion and its order, or `None` if the outcome is unknown.
    pub end: Option<(Event, u64)>,
    /// Whether the invocation's value was dropped to save memory. It can be rebuilt from the reply
    /// by replacing each read's result with nil.
    pub is_request_freed: bool,
}

/// The outcome of an operation, as seen by its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Ok,
    Fail,
    Unknown,
}

impl Call {
    pub fn asked(&self) -> (&str, &Value) {
        (&self.event.function, &self.event.value)
    }

    pub fn ending(&self) -> Ending {
        match &self.end {
            Some((end, _)) if end.kind == Kind::Fail => Ending::Fail,
            Some(_) => Ending::Ok,
            None => Ending::Unknown,
        }
    }

    /// The result, if the operation succeeded.
    pub fn answer(&self) -> Option<&Value> {
        self.end.as_ref().filter(|_| self.ending() == Ending::Ok).map(|(end, _)| &end.value)
    }

    /// The position of the completion, or of the invocation if there is no completion.
    pub fn place(&self) -> Place {
        self.end.as_ref().map_or(self.event.place, |(end, _)| end.place)
    }

    /// The line number or record index of that position.
    pub fn index(&self) -> u64 {
        self.place().index as u64
    }

    /// The error for a function or argument that `model` does not support.
    pub fn unsupported(&self, model: Model) -> Unreadable {
        self.unsupported_by(model.name(), model.functions())
    }

    /// The error for an unsupported operation, given the name and functions of a model or workload.
    pub fn unsupported_by(&self, name: &str, known: &str) -> Unreadable {
        let Event { function, value, place, .. } = &self.event;
        let reason =
            format!("{name} does not support {function} of {value}; its operations are: {known}");
        Unreadable::new(place.line, reason)
    }

    /// The error for a result that does not have the expected form.
    pub fn malformed_reply(&self, expected: &str) -> Unreadable {
        let (Event { function, place, .. }, answer) = (&self.event, self.answer());
        let reason = format!(
            "this reply does not match the {function} on line {}: it must be {expected}, but is {}",
            place.line,
            answer.unwrap_or(&Value::Nil)
        );
        Unreadable::new(self.place().line, reason)
    }

    /// Whether the operation is marked as final, meaning that it ran at the end of the test.
    pub fn is_final(&self) -> bool {
        self.event.is_final || self.end.as_ref().is_some_and(|(end, _)| end.is_final)
    }

    /// Whether it is a compare-and-set that is known to have found another value.
    pub fn is_refusal(&self) -> bool {
        self.end.as_ref().is_some_and(|(end, _)| end.is_refusal)
    }
}

/// Whether a history has only completions and no invocations, as in Elle's examples.
pub fn lacks_invocations<V>(events: &[Event<V>]) -> bool {
    !events.is_empty() && events.iter().all(|event| event.kind != Kind::Invoke)
}

/// Builds the operations of a history without invocations. Each is assumed to start right after the
/// previous operation of its process completed.
pub fn ended(events: Vec<Event>) -> Vec<Call> {
    let mut free: BTreeMap<u64, (u64, usize)> = BTreeMap::new();
    let call = |(order, event): (usize, Event)| {
        let order = order as u64;
        let next_call = (order + 1, event.place.index + 1);
        let (since, index) = free.insert(event.process, next_call).unwrap_or_default();
        let place = Place { index, ..event.place };
        let end = (event.kind != Kind::Info).then(|| (event.clone(), order));
        Call {
            event: Event { kind: Kind::Invoke, place, ..event },
            order: since,
            end,
            is_request_freed: false,
        }
    };
    events.into_iter().enumerate().map(call).collect()
}

/// Pairs each invocation with its completion.
pub fn pair(events: Vec<Event>) -> Result<Vec<Call>, Unreadable> {
    let invoked = events.iter().filter(|event| event.kind == Kind::Invoke).count();
    let mut calls: Vec<Call> = Vec::with_capacity(invoked);
    let mut running: BTreeMap<u64, usize> = BTreeMap::new();
    for (order, event) in events.into_iter().enumerate() {
        let (process, who, order) = (event.process, || event.who(), order as u64);
        let Place { line, .. } = event.place;
        let wrong = |reason: String| Err(Unreadable::new(line, reason));
        if event.kind == Kind::Invoke {
            if let Some(&call) = running.get(&process) {
                let (who, since) = (who(), calls[call].event.place.line);
                return wrong(format!(
                    "process {who} invokes an operation while its operation on line {since} is \
                     still running"
                ));
            }
            running.insert(process, calls.len());
            calls.push(Call { event, order, end: None, is_request_freed: false });
            continue;
        }
        match running.remove(&process).map(|call| &mut calls[call]) {
            Some(call) if call.event.function != event.function => {
                let (who, asked, got) = (who(), &call.event.function, &event.function);
                return wrong(format!(
                    "process {who} invoked {asked}, but this line completes {got}"
                ));
            }
            Some(_) if event.kind == Kind::Info => {}
            Some(call) => call.end = Some((event, order)),
            None if event.kind == Kind::Info => {}
            None => {
                return wrong(format!(
                    "process {} completes an operation that it never invoked",
                    who()
                ));
            }
        }
    }
    Ok(calls)
}

/// Renumbers events that are sorted by timestamp so that calls precede returns with the same
/// timestamp. Their real order is unknown, so the operations must count as concurrent.
pub fn overlap_ties(calls: &mut [Call]) {
    renumber(calls, |event| (event.stamp, event.kind != Kind::Invoke));
}

/// Sorts operations by timestamp. An event without a timestamp inherits that of the previous event,
/// and no operation returns before its call.
pub fn sort_by_time(calls: &mut [Call]) {
    let mut events = events(calls);
    events.sort_unstable_by_key(|(_, order)| **order);
    let mut last = None;
    for (event, _) in events {
        last = event.stamp.or(last);
        event.stamp = last;
    }
    for Call { event, end, .. } in calls.iter_mut() {
        end.iter_mut().for_each(|(end, _)| end.stamp = end.stamp.max(event.stamp));
    }
    renumber(calls, |event| (event.stamp, false));
    calls.sort_by_key(|call| call.order);
}

/// Renumbers all events by `rank`. Events of equal rank keep their current order.
fn renumber(calls: &mut [Call], rank: fn(&Event) -> (Option<i64>, bool)) {
    let mut events = events(calls);
    events.sort_unstable_by_key(|(event, order)| (rank(event), **order));
    for (index, (_, order)) in (0..).zip(events) {
        *order = index;
    }
}

/// All invocations and completions, each with its index in the order of events.
fn events(calls: &mut [Call]) -> Vec<(&mut Event, &mut u64)> {
    let mut events = Vec::with_capacity(2 * calls.len());
    for Call { event, order, end, .. } in calls {
        events.push((event, order));
        events.extend(end.as_mut().map(|(end, order)| (end, order)));
    }
    events
}
