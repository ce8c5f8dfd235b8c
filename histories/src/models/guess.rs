//! Guesses the model of a history from its functions and values, following the conventions of
//! Jepsen's and Maelstrom's workloads.

use super::calls::lacks_invocations;
use super::{Consistency, Model, transactions};
use crate::formats::{Event, Kind};
use crate::value::Value;
use happens_before_consistency::linear;
use happens_before_consistency::transactions::Model as Isolation;
use std::collections::BTreeSet;

impl Model {
    /// Guesses the model from these events. Returns `None` if no model has their functions.
    pub fn guess(events: &[Event<linear::Value>]) -> Option<Model> {
        Model::guess_from(
            &events.iter().map(|it| it.convert(Value::from_core)).collect::<Vec<_>>(),
            false,
        )
    }

    /// Like `guess`, but also uses whether the events come from a Maelstrom test.
    pub(crate) fn guess_from(events: &[Event], is_maelstrom: bool) -> Option<Model> {
        let any = |names: &[&str]| events.iter().any(|it| names.contains(&it.function.as_str()));
        if let Some(model) = transactions::guess(events) {
            return Some(model);
        }
        let known = [
            (Model::UniqueIds, ["generate"].as_slice()),
            (Model::Bank, &["transfer"]),
            (Model::Kv, &["get", "put", "append"]),
            (Model::TotalQueue, &["drain"]),
            (Model::Queue, &["enqueue", "dequeue"]),
            (Model::Stack, &["push", "pop"]),
            (Model::Set, &["remove", "contains"]),
            (Model::SetFull, &["broadcast"]),
            (Model::Mutex, &["acquire", "release"]),
        ];
        if let Some((model, _)) = known.iter().find(|(_, names)| any(names)) {
            return Some(*model);
        }
        if any(&["add"]) {
            return Some(guess_from_adds(events));
        }
        if let Some(model) = guess_from_reads(events, is_maelstrom) {
            return Some(model);
        }
        if reads_all(events) {
            return Some(Model::Comments);
        }
        (events.is_empty() || any(&["read", "write", "cas"])).then_some(Model::CasRegister)
    }

    /// The default consistency model for these events.
    pub fn usual<V>(self, events: &[Event<V>]) -> Consistency {
        let removes = |it: &Event<V>| matches!(it.function.as_str(), "remove" | "contains");
        match self {
            Model::ListAppend | Model::RwRegister => {
                Consistency::Isolation(match lacks_invocations(events) {
                    true => Isolation::Serializable,
                    false => Isolation::StrictSerializable,
                })
            }
            // The counting checker does not handle removals.
            Model::Set if events.iter().any(removes) => Consistency::Linearizable,
            _ if self.knows(Consistency::Tally) => Consistency::Tally,
            _ => Consistency::Linearizable,
        }
    }
}

/// Whether single values are written and several are read at once.
fn reads_all(events: &[Event]) -> bool {
    let is_list = |it: &Event| it.value.elements().is_some();
    let all = |function: &'static str, kind: Kind| {
        events.iter().filter(move |it| it.function == function && it.kind == kind)
    };
    let (writes, reads) = (|| all("write", Kind::Invoke), || all("read", Kind::Ok));
    let is_collection = |it: &Event| is_list(it) || it.value.entries().is_some();
    writes().count() > 0
        && !writes().any(is_collection)
        && reads().count() > 0
        && reads().all(is_list)
        && events.iter().all(|it| it.function != "cas")
}

/// Guesses the model of a short run that only has reads. It is a set if they returned collections,
/// a bank if they returned balances by account, and a counter if they returned numbers in a
/// Maelstrom run.
fn guess_from_reads(events: &[Event], is_maelstrom: bool) -> Option<Model> {
    let is_plain_read = |it: &Event| {
        it.function == "read" && it.key.is_none() && (it.kind == Kind::Ok || it.value == Value::Nil)
    };
    let mut results = events.iter().filter(|it| it.kind == Kind::Ok).map(|it| &it.value);
    if !events.iter().all(is_plain_read) {
        None
    } else if results.clone().any(|value| value.elements().is_some()) {
        Some(Model::SetFull)
    } else if results.clone().any(is_balances) {
        Some(Model::Bank)
    } else {
        let is_maelstrom = is_maelstrom || events.iter().any(|it| it.is_final);
        (is_maelstrom && results.any(|value| value.int().is_some())).then_some(Model::Counter)
    }
}

fn is_balances(value: &Value) -> bool {
    let accounts = value.entries().unwrap_or_default();
    accounts.len() > 1 && accounts.iter().all(|(_, balance)| balance.int().is_some())
}

/// Whether the same number was added successfully twice, which set tests never do.
fn repeats_an_amount(events: &[Event]) -> bool {
    let adds = events.iter().filter(|it| it.function == "add" && it.kind == Kind::Ok);
    let mut amounts = BTreeSet::new();
    adds.filter_map(|it| Some((&it.key, it.value.int()?))).any(|amount| !amounts.insert(amount))
}

/// Guesses the model of a history with `add` operations: a counter if reads return numbers, `set`
/// if reads only happen at the end, and `set-full` if they happen throughout.
fn guess_from_adds(events: &[Event]) -> Model {
    let reads = || events.iter().filter(|it| it.function == "read");
    // Under Jepsen's independent keys, every request is a pair of a key and a value.
    let is_keyed = reads().any(|it| it.kind == Kind::Invoke)
        && reads().all(|it| it.kind != Kind::Invoke || it.value.pair().is_some());
    let is_number = |value: &Value| {
        let value = value.pair().filter(|_| is_keyed).map_or(value, |(_, value)| value);
        matches!(value, Value::Int(_) | Value::Number(_))
    };
    if reads().any(|it| it.kind == Kind::Ok && is_number(&it.value)) {
        return Model::Counter;
    }
    if reads().all(|it| it.kind != Kind::Ok) && repeats_an_amount(events) {
        return Model::Counter;
    }
    let last_add = events.iter().rposition(|it| it.function == "add");
    let first_read = events.iter().position(|it| it.function == "read");
    match first_read < last_add && first_read.is_some() {
        true => Model::SetFull,
        false => Model::Set,
    }
}
