//! Maps values to integers, which the consistency crate's whole-history checkers require.

use crate::value::Value;
use std::collections::BTreeMap;

/// Integers from this value up map to themselves. Lower ones are reserved for other values.
const OWN_FROM: i64 = i64::MIN + (1 << 40);

/// The integers assigned to values that are not integers themselves.
#[derive(Default)]
pub struct Names(BTreeMap<Value, i64>);

impl Names {
    /// The integer for a value. An integer maps to itself unless it is in the reserved range.
    pub fn number(&mut self, value: &Value) -> i64 {
        match value {
            Value::Int(own) if *own >= OWN_FROM => *own,
            _ => {
                let fresh = i64::MIN + self.0.len() as i64;
                *self.0.entry(value.clone()).or_insert(fresh)
            }
        }
    }

    /// Maps each assigned integer back to the text of its value.
    pub fn words(self) -> BTreeMap<i64, String> {
        self.0.into_iter().map(|(value, number)| (number, value.to_string())).collect()
    }
}
