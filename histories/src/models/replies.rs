//! Checks that each completion matches its invocation. If they disagree about the key, the value or
//! the steps, the history is malformed and cannot be checked.

use super::Model;
use super::calls::{Call, Ending};
use super::transactions::micro;
use crate::formats::Unreadable;
use crate::value::Value;

/// Checks every completion, and copies into its invocation any details that only the completion
/// has.
pub fn reconcile(calls: &mut [Call], model: Model) -> Result<(), Unreadable> {
    for call in calls {
        if !agrees(call, model) {
            let Some((end, _)) = &call.end else { continue };
            let with_key = |key: &Option<Value>, value: &Value| match key {
                Some(key) => format!("{value} with key {key}"),
                None => value.to_string(),
            };
            let reason = format!(
                "this reply does not match its call: line {} invokes {} of {}, but this completes \
                 it with {}",
                call.event.place.line,
                call.event.function,
                with_key(&call.event.key, &call.event.value),
                with_key(&end.key, &end.value),
            );
            return Err(Unreadable::new(end.place.line, reason));
        }
    }
    Ok(())
}

fn agrees(call: &mut Call, model: Model) -> bool {
    let failed = call.ending() == Ending::Fail;
    let Call { event: asked, end: Some((end, _)), .. } = call else { return true };
    match (&asked.key, &end.key) {
        (Some(key), Some(other)) if key != other => return false,
        (None, Some(_)) => asked.key.clone_from(&end.key),
        _ => {}
    }
    if failed || asked.value == end.value {
        return true;
    }
    if let Some(steps) = micro(&asked.value).filter(|_| model.has_steps()) {
        let is_read = |function| matches!(function, "r" | "read");
        let blind = |(function, key, value)| (function, key, (!is_read(function)).then_some(value));
        return micro(&end.value).is_some_and(|got| steps.map(blind).eq(got.map(blind)));
    }
    match asked.function.as_str() {
        "read" | "get" | "dequeue" | "pop" => match asked.value.pair() {
            Some((key, Value::Nil)) => end.value.pair().is_some_and(|(other, _)| key == other),
            _ => true,
        },
        // These operations may return the new state, or whether the element was present.
        "add" if model == Model::Counter && end.value.int().is_some() => true,
        "add" | "remove" if matches!(end.value, Value::Bool(_)) => true,
        "write" | "put" | "cas" | "add" | "remove" | "broadcast" | "enqueue" | "push" => {
            if is_acknowledgement(&asked.value, &end.value) {
                end.value.clone_from(&asked.value);
            } else if asked.value.is_completed_by(&end.value) {
                asked.value.clone_from(&end.value);
            }
            asked.value == end.value
        }
        _ => true,
    }
}

/// Whether a reply is a plain acknowledgement that carries no value.
fn is_acknowledgement(asked: &Value, answer: &Value) -> bool {
    let is_ok = |word: &str| ["", "ok", "done"].iter().any(|it| it.eq_ignore_ascii_case(word));
    match (asked, answer) {
        (_, Value::Nil) => true,
        (Value::Bool(_), Value::Bool(_)) | (Value::Map(_), Value::Map(_)) => false,
        (_, Value::Bool(true) | Value::Map(_)) => true,
        _ => match (asked.pair(), answer.pair()) {
            (Some((key, _)), Some((other, Value::Nil))) => key == other,
            _ => answer.word().is_some_and(is_ok),
        },
    }
}
