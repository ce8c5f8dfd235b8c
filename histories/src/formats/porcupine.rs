//! Reads Porcupine's `Operation` records in JSON: `ClientId`, `Input`, `Call`, `Output` and
//! `Return`. They are ordered by time, not by line. Inputs and outputs may come from etcd's
//! robustness tests, a key-value store as in Porcupine's own tests, or a versioned store as in MIT
//! 6.5840.

mod versioned;

use super::{Event, Kind, Place, Reading, Unreadable, json};
use crate::models::Workload;
use crate::value::Value;
use std::collections::BTreeMap;

/// Whether the first JSON record is a Porcupine operation.
pub fn looks_so(text: &str) -> bool {
    json::first_has(text, &["Input", "Call"])
}

struct Operation {
    index: usize,
    client: String,
    call: i64,
    function: String,
    key: Option<Value>,
    argument: Value,
    /// The outcome, return time and result, or `None` if the outcome is unknown.
    end: Option<(Kind, i64, Value)>,
    is_etcd: bool,
}

/// Reads operations, and orders their calls and returns by time.
pub fn read(text: &str, reading: &mut Reading) -> Result<(), Unreadable> {
    let (mut lines, mut operations) = (Vec::new(), Vec::new());
    let is_versioned = versioned::looks_so(text);
    reading.origin.is_versioned = is_versioned;
    for record in json::records(text) {
        let (line, record) = record?;
        reading.meter.event(record.get("Input"), line)?;
        reading.meter.event(record.get("Output"), line)?;
        let operation = operation(&record, lines.len(), is_versioned);
        operations.push(operation.map_err(|it| Unreadable::new(line, it))?);
        lines.push(line);
    }
    operations.sort_by_key(|it| it.call);
    let place = Place::of_records(&lines);
    // Each client's current process, and the time at which it becomes free. A client may have
    // several pending operations, but a process may have only one.
    let mut clients: BTreeMap<String, (u64, Option<i64>)> = BTreeMap::new();
    for (fresh, it) in (0..).zip(operations) {
        let (process, free_from) = clients.entry(it.client.clone()).or_insert((fresh, None));
        if free_from.is_none_or(|time| it.call < time) {
            *process = fresh;
        }
        *free_from = it.end.as_ref().map(|(_, time, _)| *time);
        for (kind, time, value) in [(Kind::Invoke, it.call, it.argument)].into_iter().chain(it.end)
        {
            reading.events.push(Event {
                name: Some(it.client.clone()),
                key: it.key.clone(),
                time: time.try_into().ok(),
                stamp: Some(time),
                ..Event::new(place(it.index), *process, kind, &it.function, value)
            });
        }
        if it.is_etcd {
            reading.origin.workload = Some(Workload::Etcd);
        }
    }
    reading.events.sort_by_key(|event| event.stamp);
    reading.origin.by_time = true;
    reading.assumed.push("Porcupine's operations are ordered by Call and Return".to_string());
    Ok(())
}

fn operation(record: &Value, index: usize, is_versioned: bool) -> Result<Operation, String> {
    let field =
        |name: &str| record.get(name).ok_or_else(|| format!("this operation has no {name}"));
    let time = |name: &str| field(name)?.int().ok_or_else(|| format!("{name} is not an integer"));
    let (input, output) = (field("Input")?, field("Output")?);
    let (call, returned) = (time("Call")?, time("Return")?);
    let is_etcd = ["Range", "Txn", "LeaseGrant", "LeaseRevoke", "Defragment", "Compact"]
        .iter()
        .any(|name| input.get(name).is_some());
    let (function, key, argument) = match input.get("Type").and_then(Value::word) {
        Some(function) if is_etcd => (function.to_string(), None, input.clone()),
        _ if is_versioned => versioned::request(input)?,
        _ => key_value(input)?,
    };
    let kind = outcome(output, returned).filter(|_| !(is_versioned && versioned::is_open(output)));
    if kind.is_some() && returned < call {
        return Err(format!("time runs backwards: Return {returned} is before Call {call}"));
    }
    let result = match kind {
        Some(Kind::Ok) if is_etcd => output.clone(),
        Some(Kind::Ok) if is_versioned => versioned::reply(&function, output)?,
        Some(Kind::Ok) => key_value_result(&function, &argument, output)?,
        _ => Value::Nil,
    };
    let client = record.get("ClientId").map_or_else(|| "0".to_string(), Value::name);
    let end = kind.map(|kind| (kind, returned, result));
    Ok(Operation { index, client, call, function, key, argument, end, is_etcd })
}

/// Whether a field differs from Go's zero value.
fn is_set(value: &Value) -> bool {
    !matches!(value, Value::Nil | Value::Bool(false) | Value::Int(0)) && value.word() != Some("")
}

/// Whether an operation succeeded or failed, or `None` if its client never found out.
fn outcome(output: &Value, returned: i64) -> Option<Kind> {
    let has = |name: &str| output.get(name).is_some_and(is_set);
    if returned == -1 || ["Error", "Unknown", "Persisted", "PartialResponse"].into_iter().any(has) {
        None
    } else if has("ClientError") {
        Some(Kind::Fail)
    } else {
        Some(Kind::Ok)
    }
}

/// Extracts the function, key and argument from an input with `Op`, `Key` and `Value`.
fn key_value(input: &Value) -> Result<(String, Option<Value>, Value), String> {
    let unknown = || {
        format!(
            "the Input {input} is neither a request of etcd's robustness tests nor Op (0 get, \
             1 put, 2 append, or a name), Key and Value"
        )
    };
    only_fields(input, &["Op", "Key", "Value"]).map_err(|_| unknown())?;
    let key = input.get("Key").cloned();
    let function = match input.get("Op") {
        Some(Value::Int(op @ 0..=2)) if key.is_some() => ["get", "put", "append"][*op as usize],
        op => op.and_then(Value::word).ok_or_else(unknown)?,
    };
    let function = function.to_lowercase();
    let argument = match input.get("Value") {
        _ if matches!(&*function, "get" | "read") => Value::Nil,
        None if super::jepsen::needs_value(Kind::Invoke, &function) => return Err(unknown()),
        value => value.cloned().unwrap_or_default(),
    };
    Ok((function, key, argument))
}

/// Extracts the result from an output, which is either an object with `Value` or a bare value.
fn key_value_result(function: &str, argument: &Value, output: &Value) -> Result<Value, String> {
    only_fields(output, &["Value"])
        .map_err(|name| format!("the Output has the unknown field {name}"))?;
    match output.get("Value") {
        _ if !super::jepsen::needs_value(Kind::Ok, function) => Ok(argument.clone()),
        Some(value) => Ok(value.clone()),
        None if output.entries().is_none() => Ok(output.clone()),
        None => Err(format!("the Output of this {function} has no Value")),
    }
}

/// Fails with the name of the first field that is set but not in `known`.
fn only_fields(record: &Value, known: &[&str]) -> Result<(), String> {
    let is_known = |name: &Value| known.iter().any(|it| it.eq_ignore_ascii_case(&name.name()));
    let mut fields = record.entries().unwrap_or_default().iter();
    fields
        .find(|(name, value)| is_set(value) && !is_known(name))
        .map_or(Ok(()), |it| Err(it.0.name()))
}
