//! Extracts the fields of Jepsen's records. Tests add custom fields, which are ignored unless one
//! seems to hold data that belongs in `value` or `key`.

use crate::formats::{Event, Kind};
use crate::value::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The fields that are read. A record in vector form has only the first four.
const READ: [&str; 9] =
    ["process", "type", "f", "value", "key", "time", "final?", "index", "rebalance-log"];
const VALUE: usize = 3;
const KEY: usize = 4;

/// Fields that Jepsen writes and that have no bearing on a verdict.
const USUAL: [&str; 3] = ["error", "exception", "node"];

/// Names that people use instead of `value`.
const LIKE_VALUE: [&str; 8] =
    ["val", "v", "values", "result", "output", "ret", "return", "response"];

/// The maximum number of unknown field names that are remembered.
const OTHERS_MAX: usize = 64;

/// The maximum length in bytes of a process or function name. Each event holds a copy.
const NAME_MAX: usize = 256;

/// Tracks which fields occur in a file.
#[derive(Default)]
pub struct Fields {
    has_values: bool,
    others: BTreeSet<String>,
    /// Unknown fields that occur in the same record as a value.
    beside_value: BTreeSet<String>,
    /// For each unknown field, the first line on which it is set while the value is missing.
    instead_of_value: BTreeMap<String, usize>,
}

/// Whether an event of this kind and function requires a value.
pub fn needs_value(kind: Kind, function: &str) -> bool {
    let functions: &[&str] = match kind {
        Kind::Invoke => &[
            "write",
            "put",
            "append",
            "cas",
            "add",
            "broadcast",
            "remove",
            "contains",
            "enqueue",
            "push",
            "echo",
            "send",
        ],
        Kind::Ok => &[
            "read", "get", "contains", "dequeue", "drain", "pop", "generate", "txn", "echo", "poll",
        ],
        Kind::Fail | Kind::Info => &[],
    };
    functions.contains(&function)
}

impl Fields {
    /// Extracts the known fields of a record, in the order of [`READ`].
    pub fn take(&mut self, record: Value, line: usize) -> Result<[Option<Value>; 9], String> {
        let mut fields = [const { None }; READ.len()];
        let mut others = Vec::new();
        match record {
            Value::Tagged(tagged) => return self.take(tagged.1, line),
            Value::List(values) => {
                let slots = fields.iter_mut().take(VALUE + 1);
                slots.zip(values).for_each(|(slot, value)| *slot = Some(value));
            }
            Value::Map(entries) => {
                for (key, value) in entries {
                    let name = key.word().unwrap_or_default();
                    let Some(at) = READ.iter().position(|it| it.eq_ignore_ascii_case(name)) else {
                        if !USUAL.contains(&name) && value != Value::Nil {
                            others.push(key.name());
                        }
                        continue;
                    };
                    if fields[at].replace(value).is_some() {
                        return Err(format!("this record has the field {} twice", READ[at]));
                    }
                }
            }
            _ => {
                return Err(
                    "this is not an operation; expected a map with :process, :type, :f and \
                     :value, or a vector of such maps"
                        .to_string(),
                );
            }
        }
        let mut names = fields[..VALUE].iter().flatten().filter_map(Value::word);
        if names.any(|name| name.len() > NAME_MAX) {
            return Err(format!(
                "a name in this record is longer than the limit of {NAME_MAX} bytes"
            ));
        }
        if fields[KEY].is_none() && others.iter().any(|name| name == "k") {
            return Err("this record has a field k but no key; rename the field to key".to_string());
        }
        self.has_values |= fields[VALUE].is_some();
        for name in others {
            if self.others.len() < OTHERS_MAX {
                self.others.insert(name.clone());
            }
            if !self.others.contains(&name) {
                continue;
            }
            match fields[VALUE] {
                None => drop(self.instead_of_value.entry(name).or_insert(line)),
                Some(Value::Nil) if LIKE_VALUE.contains(&name.as_str()) => {
                    self.instead_of_value.entry(name).or_insert(line);
                }
                Some(_) => drop(self.beside_value.insert(name)),
            }
        }
        Ok(fields)
    }

    /// Rejects an event whose value is missing or seems to be in another field. A result without a
    /// value counts as nil, because some JSON writers omit nulls.
    pub fn check(&self, event: &Event, has_value: bool) -> Result<(), String> {
        if event.value != Value::Nil || !needs_value(event.kind, &event.function) {
            return Ok(());
        }
        let function = &event.function;
        let mut others = self.instead_of_value.keys().filter(|it| !self.beside_value.contains(*it));
        let other = others.find(|name| !has_value || LIKE_VALUE.contains(&name.as_str()));
        match other {
            Some(name) => Err(format!(
                "this {function} has no value, and line {} has the unknown field {name}; \
                 arguments and results belong in a field called value",
                self.instead_of_value[name]
            )),
            None if !has_value && (event.kind == Kind::Invoke || !self.has_values) => {
                Err(format!("this {function} has no field called value"))
            }
            None => Ok(()),
        }
    }

    /// A note for the report that lists the ignored fields, if there are any.
    pub fn assumed(&self) -> Option<String> {
        let names: Vec<&str> = self.others.iter().map(String::as_str).collect();
        (!names.is_empty()).then(|| format!("these fields are ignored: {}", names.join(", ")))
    }
}
