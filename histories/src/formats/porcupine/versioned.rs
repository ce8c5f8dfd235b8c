//! The inputs and outputs of MIT 6.5840's key-value labs, in which every key has a version.
//!
//! A put is invoked with `[version value]` and answered with its `Err`. A get is answered with
//! `[version value]`, where the version is nil if it was not recorded.

use super::only_fields;
use crate::formats::json;
use crate::value::Value;

/// Errors after which the client does not know whether its request took effect.
const OPEN: [&str; 2] = ["ErrWrongLeader", "ErrWrongGroup"];

/// Whether the operations in a text come from a versioned store. A version of 0 may be omitted.
pub fn looks_so(text: &str) -> bool {
    let mut records = json::records(text).map_while(Result::ok);
    let has = |record: &Value, part, name| record.get(part).and_then(|it| it.get(name)).is_some();
    let has_version = |it: &Value| has(it, "Input", "Version") || has(it, "Output", "Version");
    let has_words = ["\"Err\"", "\"err\""].iter().any(|word| text.contains(word));
    let (mut errors, mut versions) = (false, false);
    has_words
        && records.any(|(_, record)| {
            errors |= has(&record, "Output", "Err");
            versions |= has_version(&record);
            errors && versions
        })
}

/// Whether the operation may take effect at any later time, or never.
pub fn is_open(output: &Value) -> bool {
    output.get("Err").and_then(Value::word).is_some_and(|error| OPEN.contains(&error))
}

/// Extracts the function, key and argument from an input.
pub fn request(input: &Value) -> Result<(String, Option<Value>, Value), String> {
    only_fields(input, &["Op", "Key", "Value", "Version"])
        .map_err(|name| format!("the Input has the unknown field {name}"))?;
    let key = input.get("Key").ok_or("the Input has no Key")?.clone();
    let op = input.get("Op").ok_or("the Input has no Op")?;
    match op.name().to_lowercase().as_str() {
        "0" | "get" => Ok(("get".to_string(), Some(key), Value::Nil)),
        "1" | "put" => {
            let argument = vec![Value::Int(version(input)?.unwrap_or(0)), value(input)];
            Ok(("put".to_string(), Some(key), Value::List(argument)))
        }
        _ => Err(format!("Op is {op}, but a store with versions has only 0 (get) and 1 (put)")),
    }
}

/// Extracts the result from an output.
pub fn reply(function: &str, output: &Value) -> Result<Value, String> {
    only_fields(output, &["Value", "Version", "Err"])
        .map_err(|name| format!("the Output has the unknown field {name}"))?;
    let error = output.get("Err").filter(|it| **it != Value::Nil).map(Value::name);
    let error = error.filter(|it| !it.is_empty());
    match (function, error.as_deref()) {
        ("get", Some("ErrNoKey")) => Ok(Value::List(vec![Value::Int(0), value(output)])),
        ("get", Some("OK") | None) => {
            Ok(Value::List(vec![version(output)?.map_or(Value::Nil, Value::Int), value(output)]))
        }
        ("put", Some(error @ ("OK" | "ErrVersion" | "ErrNoKey" | "ErrMaybe"))) => {
            Ok(Value::Symbol(error.to_string()))
        }
        (_, error) => Err(format!(
            "this {function} has the Err {:?}; a get ends with OK or ErrNoKey, and a put with one \
             of these, ErrVersion or ErrMaybe",
            error.unwrap_or_default()
        )),
    }
}

fn version(record: &Value) -> Result<Option<i64>, String> {
    let number = |it: &Value| {
        let version = it.int().filter(|it| (0..i64::MAX).contains(it));
        version.ok_or_else(|| format!("the Version {it} is not a whole number of at least 0"))
    };
    record.get("Version").map(number).transpose()
}

fn value(record: &Value) -> Value {
    let value = record.get("Value").filter(|it| **it != Value::Nil);
    value.cloned().unwrap_or_else(|| Value::Text(String::new()))
}
