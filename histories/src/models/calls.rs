//! Joins the events of a history to operations: what was called, and how it ended. What they
//! mean is decided elsewhere.

use super::Model;
use crate::formats::{Event, Kind, Place, Unreadable};
use crate::value::Value;
use std::collections::BTreeMap;

/// An operation before its meaning is known. Orders are places among all events.
pub struct Call {
    /// The invocation.
    pub event: Event,
    pub order: u64,
    /// What says that it has happened, or has not; none if nobody knows.
    pub end: Option<(Event, u64)>,
    /// The invocation's value was freed, because it is the answer with nil for each read.
    pub is_request_freed: bool,
}

/// How an operation ended, as its client knows it.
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

    /// What came back, if it happened.
    pub fn answer(&self) -> Option<&Value> {
        self.end.as_ref().filter(|_| self.ending() == Ending::Ok).map(|(end, _)| &end.value)
    }

    /// Where its end stands, or its invocation if it has none.
    pub fn place(&self) -> Place {
        self.end.as_ref().map_or(self.event.place, |(end, _)| end.place)
    }

    /// The number of that place.
    pub fn index(&self) -> u64 {
        self.place().index as u64
    }

    /// Its function is nothing that the model knows, or not with such values.
    pub fn stranger(&self, model: Model) -> Unreadable {
        self.unknown_to(model.name(), model.functions())
    }

    /// The same of a model or workload with this name and these functions.
    pub fn unknown_to(&self, name: &str, known: &str) -> Unreadable {
        let Event { function, value, place, .. } = &self.event;
        let reason =
            format!("{name} does not support {function} of {value}; its operations are: {known}");
        Unreadable::new(place.line, reason)
    }

    /// Its result does not have the expected form.
    pub fn strange_answer(&self, expected: &str) -> Unreadable {
        let (Event { function, place, .. }, answer) = (&self.event, self.answer());
        let reason = format!(
            "this reply does not match the {function} on line {}: it must be {expected}, but is {}",
            place.line,
            answer.unwrap_or(&Value::Nil)
        );
        Unreadable::new(self.place().line, reason)
    }

    /// Whether it is marked as made at the end of the test.
    pub fn is_final(&self) -> bool {
        self.event.is_final || self.end.as_ref().is_some_and(|(end, _)| end.is_final)
    }

    /// Whether it is a compare-and-set that is known to have found another value.
    pub fn is_refusal(&self) -> bool {
        self.end.as_ref().is_some_and(|(end, _)| end.is_refusal)
    }
}

/// Whether a history says only how operations ended, not when they were called, as Elle's
/// examples do.
pub fn only_ends<V>(events: &[Event<V>]) -> bool {
    !events.is_empty() && events.iter().all(|event| event.kind != Kind::Invoke)
}

/// The operations of such a history: each can have been called since the last one of its process
/// ended.
pub fn ended(events: Vec<Event>) -> Vec<Call> {
    let mut free: BTreeMap<u64, (u64, usize)> = BTreeMap::new();
    let call = |(order, event): (usize, Event)| {
        let order = order as u64;
        let behind = (order + 1, event.place.index + 1);
        let (since, index) = free.insert(event.process, behind).unwrap_or_default();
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

/// Joins calls and returns.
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

/// Renumbers operations that are ordered by their stamps, so that at each instant all calls come
/// before all returns: which of them was first is not known.
pub fn overlap_ties(calls: &mut [Call]) {
    renumber(calls, |event| (event.stamp, event.kind != Kind::Invoke));
}

/// Puts operations into the order of their stamps. An event without a stamp has that of the one
/// before it, and no operation returns before its call.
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

/// Numbers all events by this rank, and those of equal rank in their present order.
fn renumber(calls: &mut [Call], rank: fn(&Event) -> (Option<i64>, bool)) {
    let mut events = events(calls);
    events.sort_unstable_by_key(|(event, order)| (rank(event), **order));
    for (place, (_, order)) in (0..).zip(events) {
        *order = place;
    }
}

/// All invocations and completions, each with its place in the order of events.
fn events(calls: &mut [Call]) -> Vec<(&mut Event, &mut u64)> {
    let mut events = Vec::with_capacity(2 * calls.len());
    for Call { event, order, end, .. } in calls {
        events.push((event, order));
        events.extend(end.as_mut().map(|(end, order)| (end, order)));
    }
    events
}
