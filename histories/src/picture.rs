//! The data for drawing a check: the operations and their intervals, a linearization, and the point
//! at which every order gets stuck. [`Columns`] holds the per-operation data, [`Picture`] the
//! summary, and [`Look`] the details of one operation. This module does no drawing itself.

mod faults;

use crate::formats::Event;
use crate::inquiry::Inquiry;
use crate::models::{Call, Ending, Verdict, request_of};
use crate::report::Report;
use crate::value::Value;
use faults::{Band, bands};
use happens_before_consistency::linear::Decided;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum length of an operation's label, in characters.
const LABEL_MAX: usize = 80;

/// How many operations at the end of an order are shown with their states.
const STATES_SHOWN: usize = 8;

/// All operations in columnar form, with one row per operation. Positions are 0-based indexes among
/// all calls and returns.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Columns {
    /// Index in [`Picture::processes`].
    pub process: Vec<u32>,
    /// Index in [`Picture::keys`].
    pub key: Vec<u32>,
    /// The position of the call.
    pub call: Vec<u32>,
    /// The position of the return, or `u32::MAX` if the operation never returned.
    pub end: Vec<u32>,
    /// The line or record index of the call in the file.
    pub call_at: Vec<u32>,
    /// The line or record index of the return, or of the call if the operation never returned.
    pub end_at: Vec<u32>,
    /// The outcome: 0 if it returned, 1 if it never returned, 2 if it failed and was not checked.
    pub fate: Vec<u32>,
    /// The short labels of all operations, concatenated.
    pub labels: String,
    /// Where each label ends, in bytes.
    pub label_ends: Vec<u32>,
    /// The call time in µs since the test began, or NaN if it was not recorded.
    pub time: Vec<f64>,
    /// The return time in µs, or NaN if it was not recorded or the operation never returned.
    pub end_time: Vec<f64>,
}

/// The result for one key, or for the whole object if it has no keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[cfg_attr(feature = "typescript", tsify(type_prefix = "History", missing_as_null))]
pub struct Key {
    /// The name of the key, or empty if the object has no keys.
    pub name: String,
    /// `holds`, `violated` or `undecided`.
    #[cfg_attr(feature = "typescript", tsify(type = r#""holds" | "violated" | "undecided""#))]
    pub verdict: &'static str,
    /// The number of operations checked.
    pub operations: usize,
}

/// An operation in an order, with the resulting state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[cfg_attr(feature = "typescript", tsify(type_prefix = "History", missing_as_null))]
pub struct Step {
    /// The operation's row.
    pub operation: usize,
    /// The state after the operation.
    pub state: String,
}

/// A pending operation that cannot extend an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[cfg_attr(feature = "typescript", tsify(type_prefix = "History", missing_as_null))]
pub struct Refusal {
    /// The operation's row.
    pub operation: usize,
    /// Why it cannot come next.
    pub reason: String,
}

/// An order that explains as many returns as possible, and the operations on which it gets stuck.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[cfg_attr(feature = "typescript", tsify(type_prefix = "History", missing_as_null))]
pub struct Order {
    /// Rows, in order.
    pub operations: Vec<usize>,
    /// The state before the first step in `last`.
    pub before: String,
    /// The last operations of the order, with their resulting states.
    pub last: Vec<Step>,
    /// The pending operations that cannot come next.
    pub refused: Vec<Refusal>,
}

/// The explanation of a linearizability violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[cfg_attr(feature = "typescript", tsify(type_prefix = "History", missing_as_null))]
pub struct Bad {
    /// The index of the key with the violation.
    pub key: usize,
    /// The row of the first operation whose return no order explains.
    pub operation: usize,
    /// A one-sentence description of the violation.
    pub sentence: String,
    /// The length of the prefix that all valid orders share, including those in `orders`.
    pub agreed: usize,
    /// Some of the orders that get furthest.
    pub orders: Vec<Order>,
    /// The rows of a small set of operations that are impossible whatever the others did.
    pub shrunk: Vec<usize>,
}

/// The summary of a check, without the per-operation data in [`Columns`].
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[cfg_attr(feature = "typescript", tsify(type_prefix = "History", missing_as_null))]
pub struct Picture {
    /// The verdict as a heading.
    pub heading: String,
    /// The full report.
    pub report: Report,
    /// How positions in the file are counted: `line` or `record`.
    #[cfg_attr(feature = "typescript", tsify(type = r#""line" | "record" | "event""#))]
    pub unit: &'static str,
    /// The names of the processes, in order of first call.
    pub processes: Vec<String>,
    /// The keys, in the order of the parts.
    pub keys: Vec<Key>,
    /// The injected faults, ordered by start.
    pub faults: Vec<Band>,
    /// The explanation of the linearizability violation, if there is one.
    pub bad: Option<Bad>,
}

/// The details of a single operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[cfg_attr(feature = "typescript", tsify(type_prefix = "History", missing_as_null))]
pub struct Look {
    /// A description of the request.
    pub asked: String,
    /// A description of the result, or `None` if the operation never returned.
    pub answered: Option<String>,
    /// The rows of an order that includes the operation. For a key with a violation, this is the
    /// order that gets furthest.
    pub order: Vec<usize>,
    /// The operation's 1-based position in that order, or `None` if no known order includes it.
    pub place: Option<usize>,
    /// The state before the operation in that order.
    pub before: Option<String>,
    /// The state after the operation in that order.
    pub after: Option<String>,
}

impl Inquiry {
    /// All operations, in columnar form.
    pub fn columns(&self) -> Columns {
        let calls = &self.opened.calls;
        let processes = self.processes();
        let mut columns = Columns { key: self.keys.clone(), ..Columns::default() };
        let mut words: Vec<Option<(String, Option<String>)>> = calls.iter().map(|_| None).collect();
        for (operation, &row) in self.opened.judged.iter().enumerate() {
            words[row] = Some(self.opened.case.words(operation));
        }
        for (call, words) in calls.iter().zip(words) {
            let end = call.end.as_ref();
            let to_u32 = |number: usize| u32::try_from(number).unwrap_or(u32::MAX);
            columns.process.push(processes[&call.event.process]);
            columns.call.push(to_u32(call.order as usize));
            columns.end.push(end.map_or(u32::MAX, |(_, order)| to_u32(*order as usize)));
            columns.call_at.push(to_u32(call.event.place.index));
            let last = end.map_or(call.event.place, |(event, _)| event.place);
            columns.end_at.push(to_u32(last.index));
            columns.fate.push(match call.ending() {
                Ending::Fail if words.is_none() => 2,
                Ending::Unknown => 1,
                Ending::Ok | Ending::Fail => 0,
            });
            let label = words.map_or_else(|| unjudged(call), label);
            columns.labels.extend(label.chars().take(LABEL_MAX));
            columns.label_ends.push(to_u32(columns.labels.len()));
            let time_us = |event: Option<&Event>| {
                event.and_then(|it| it.time).map_or(f64::NAN, |ns| ns as f64 / 1e3)
            };
            columns.time.push(time_us(Some(&call.event)));
            columns.end_time.push(time_us(end.map(|(event, _)| event)));
        }
        columns
    }

    /// The summary of the check. The first call after a violation is found also searches for the
    /// orders that explain it.
    pub fn picture(&mut self) -> Picture {
        if self.explanation.is_none() {
            self.explanation = self.opened.case.explain();
        }
        let (numbers, mut processes) = (self.processes(), Vec::new());
        for Call { event, .. } in &self.opened.calls {
            if numbers[&event.process] as usize == processes.len() {
                processes.push(event.who());
            }
        }
        let report = self.report();
        Picture {
            heading: report.heading(),
            report,
            unit: self.asked.unit.name(),
            processes,
            keys: self.keys(),
            faults: bands(&self.faults),
            bad: self.bad(),
        }
    }

    /// The rows of a key in linearization order or, if it has a violation, in the order that gets
    /// furthest. Empty if no order is known.
    pub fn order(&self, key: usize) -> Vec<usize> {
        self.rows(&self.order_of(key))
    }

    /// The details of the operation in `row`, or `None` if the search does not include it, for
    /// example because it failed.
    pub fn look(&self, row: usize) -> Option<Look> {
        let operation = self.opened.judged.binary_search(&row).ok()?;
        let case = &self.opened.case;
        let key = self.keys[row] as usize;
        let mut order = self.order_of(key);
        if !order.contains(&operation) && case.part(key) == Decided::Refuted {
            order = case.furthest_with(operation).unwrap_or_default();
        }
        let index = order.iter().position(|&it| it == operation);
        let states = index.map(|index| case.states(&order[..=index], index));
        let mut states = states.into_iter().flatten();
        let (asked, answered) = case.words(operation);
        Some(Look {
            asked,
            answered,
            order: if index.is_some() { self.rows(&order) } else { Vec::new() },
            place: index.map(|index| index + 1),
            before: states.next(),
            after: states.next(),
        })
    }

    fn order_of(&self, key: usize) -> Vec<usize> {
        let first = || self.explanation.as_ref().and_then(|it| it.orders.first().cloned());
        match self.opened.case.part(key) {
            Decided::Explained => self.opened.case.order(key).unwrap_or_default(),
            Decided::Refuted => first().unwrap_or_default(),
            Decided::Undecided => Vec::new(),
        }
    }

    fn rows(&self, order: &[usize]) -> Vec<usize> {
        order.iter().map(|&operation| self.opened.judged[operation]).collect()
    }

    /// Numbers the processes in order of first call.
    fn processes(&self) -> BTreeMap<u64, u32> {
        let mut numbers = BTreeMap::new();
        for call in &self.opened.calls {
            let next = numbers.len() as u32;
            numbers.entry(call.event.process).or_insert(next);
        }
        numbers
    }

    pub(crate) fn keys(&self) -> Vec<Key> {
        let case = &self.opened.case;
        let key = |part: usize| {
            let operations = case.operations(part);
            let first = operations.first().map(|&it| &self.opened.calls[self.opened.judged[it]]);
            let key = first.and_then(|call| call.event.key.as_ref());
            Key {
                name: key.map_or_default(Value::name),
                verdict: match case.part(part) {
                    Decided::Explained => "holds",
                    Decided::Refuted => "violated",
                    Decided::Undecided => "undecided",
                },
                operations: operations.len(),
            }
        };
        if case.parts() == 0 {
            let verdict = match self.judgement().verdict {
                Verdict::Holds(_) | Verdict::NothingToCheck => "holds",
                Verdict::Unknown(_) | Verdict::Full(_) | Verdict::Inconclusive(_) => "undecided",
                Verdict::Violated(_) => "violated",
            };
            let operations = self.opened.calls.len();
            return vec![Key { name: String::new(), verdict, operations }];
        }
        (0..case.parts()).map(key).collect()
    }

    fn bad(&self) -> Option<Bad> {
        let (violation, explanation) = (self.opened.case.violation()?, self.explanation.as_ref()?);
        let row = self.opened.judged[violation.operation];
        let key = self.keys[row] as usize;
        Some(Bad {
            key,
            operation: row,
            sentence: violation.sentence.clone(),
            agreed: explanation.agreed,
            orders: explanation
                .orders
                .iter()
                .map(|order| self.ending(key, order, violation.time))
                .collect(),
            shrunk: self.rows(self.opened.case.shrunk()),
        })
    }

    /// Describes an order of a key: its last states, and why each operation pending at `time`
    /// cannot come next.
    fn ending(&self, key: usize, order: &[usize], time: u64) -> Order {
        let (case, judged) = (&self.opened.case, &self.opened.judged);
        let from = order.len().saturating_sub(STATES_SHOWN);
        let mut states = case.states(order, from).into_iter();
        let before = states.next().unwrap_or_default();
        let step = |(&operation, state)| Step { operation: judged[operation], state };
        let last: Vec<Step> = order[from..].iter().zip(states).map(step).collect();
        let leaves = last.last().map_or(&before, |step| &step.state);
        let taken: BTreeSet<usize> = order.iter().copied().collect();
        let waits = |&operation: &usize| {
            self.opened.calls[judged[operation]].order <= time && !taken.contains(&operation)
        };
        let refused = |operation: usize| {
            let (asked, answered) = case.words(operation);
            let reason = match answered {
                _ if case.fits(order, operation) => {
                    format!("{asked} could come next, but no valid order continues from there")
                }
                Some(answered) => format!("{asked} {answered}, but this order ends with {leaves}"),
                None => {
                    format!("{asked} cannot take effect, because this order ends with {leaves}")
                }
            };
            Refusal { operation: judged[operation], reason }
        };
        let operations = case.operations(key).into_iter();
        let refused = operations.filter(waits).map(refused).collect();
        Order { operations: self.rows(order), before, last, refused }
    }
}

/// A short label for an operation, built from its request and result.
fn label((asked, answered): (String, Option<String>)) -> String {
    match answered.as_deref() {
        None | Some("succeeded") => asked,
        Some("was refused") => format!("{asked} refused"),
        Some(answered) => {
            let value = answered.trim_prefix("returned ");
            format!("{asked} → {value}")
        }
    }
}

/// The label for an operation that no specification describes, built from its values in the file.
fn unjudged(call: &Call) -> String {
    let key = call.event.key.as_ref().map(|key| format!("{key:#} ")).unwrap_or_default();
    let restored = call.answer().filter(|_| call.is_request_freed).map(request_of);
    let request = restored.as_ref().unwrap_or(&call.event.value);
    let asked = format!("{} {key}{request:#}", call.event.function);
    match call.answer() {
        Some(answer) if answer != request => format!("{asked} → {answer:#}"),
        None if call.ending() == Ending::Fail => format!("{asked}, failed"),
        _ => asked,
    }
}

#[cfg(test)]
mod tests;
