//! Converts request and reply bodies to the values that Maelstrom's own histories use.

use crate::value::Value;

/// The fields that every body may have.
const ENVELOPE: [&str; 3] = ["type", "msg_id", "in_reply_to"];

/// Whether an error means that the operation definitely had no effect. All other codes, including 0
/// (timeout) and 13 (crash), are indeterminate.
pub fn is_definite(error: &Value) -> bool {
    let code = error.get("code").and_then(Value::int);
    matches!(code, Some(1 | 10 | 11 | 12 | 14 | 20 | 21 | 22 | 30))
}

/// Whether two replies differ only in their envelopes.
pub fn same_content(one: &Value, other: &Value) -> bool {
    one.get("type") == other.get("type") && content(one).eq(content(other))
}

/// The value of a request's invocation. A key and a value form a pair.
pub fn argument(function: &str, body: &Value) -> Result<Value, String> {
    let field = |names: &[&str]| field(body, names, function);
    let keyed = |value: Value| match body.get("key") {
        Some(key) => Value::List(vec![key.clone(), value]),
        None => value,
    };
    Ok(match function {
        "read" => keyed(Value::Nil),
        "write" => keyed(field(&["value"])?),
        "cas" if body.get("create_if_not_exists") == Some(&Value::Bool(true)) => {
            return Err("a client's cas with create_if_not_exists cannot be checked".to_string());
        }
        "cas" => keyed(Value::List(vec![field(&["from"])?, field(&["to"])?])),
        "add" => keyed(field(&["delta", "element", "value"])?),
        "broadcast" => field(&["message"])?,
        "echo" | "txn" => field(&[function])?,
        "generate" => Value::Nil,
        "send" => step("send", [field(&["key"])?, field(&["msg"])?]),
        "poll" => step("poll", [field(&["offsets"])?]),
        _ => rest(body).unwrap_or_default(),
    })
}

/// The value of a successful reply.
pub fn result(function: &str, argument: Value, body: &Value) -> Result<Value, String> {
    let field = |names: &[&str]| field(body, names, &format!("{function}_ok"));
    Ok(match function {
        "read" => {
            let value = field(&["value", "messages"])?;
            match argument.pair() {
                Some((key, _)) => Value::List(vec![key.clone(), value]),
                None => value,
            }
        }
        "write" | "cas" | "add" | "broadcast" => argument,
        "echo" => Value::Map(vec![(Value::Text("echo".to_string()), field(&["echo"])?)]),
        "txn" => field(&["txn"])?,
        "generate" => field(&["id"])?,
        "send" => {
            let Some([_, key, message]) = argument.list().and_then(|steps| steps.first()?.list())
            else {
                return Ok(argument);
            };
            step("send", [key.clone(), Value::List(vec![field(&["offset"])?, message.clone()])])
        }
        "poll" => step("poll", [field(&["msgs"])?]),
        _ => rest(body).unwrap_or(argument),
    })
}

/// The first of these fields that a body has.
fn field(body: &Value, names: &[&str], kind: &str) -> Result<Value, String> {
    let value = names.iter().find_map(|name| body.get(name)).cloned();
    value.ok_or_else(|| format!("this {kind} has no field \"{}\"", names.join("\" or \"")))
}

/// Builds a one-step transaction, which is how the kafka workload represents operations.
fn step<const N: usize>(name: &str, arguments: [Value; N]) -> Value {
    let step = [Value::Keyword(name.to_string())].into_iter().chain(arguments);
    Value::List(vec![Value::List(step.collect())])
}

fn content(body: &Value) -> impl Iterator<Item = &(Value, Value)> {
    let fields = body.entries().unwrap_or_default().iter();
    fields.filter(|(name, _)| !name.word().is_some_and(|name| ENVELOPE.contains(&name)))
}

/// The payload of any other message type: its only field, or a map if it has several.
fn rest(body: &Value) -> Option<Value> {
    let mut fields: Vec<(Value, Value)> = content(body).cloned().collect();
    if fields.len() > 1 { Some(Value::Map(fields)) } else { fields.pop().map(|(_, value)| value) }
}
