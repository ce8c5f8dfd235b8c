//! Values as numbers, which is what the core's checkers of whole histories tell apart.

use crate::value::Value;
use std::collections::BTreeMap;

/// Whole numbers from here on stand for themselves; those below are given out.
const OWN_FROM: i64 = i64::MIN + (1 << 40);

/// Numbers of values that are none.
#[derive(Default)]
pub struct Names(BTreeMap<Value, i64>);

impl Names {
    /// The number of a value: its own if it is one.
    pub fn number(&mut self, value: &Value) -> i64 {
        match value {
            Value::Int(own) if *own >= OWN_FROM => *own,
            _ => {
                let fresh = i64::MIN + self.0.len() as i64;
                *self.0.entry(value.clone()).or_insert(fresh)
            }
        }
    }

    /// What the numbers that were given out stand for, in words.
    pub fn words(self) -> BTreeMap<i64, String> {
        self.0.into_iter().map(|(value, number)| (number, value.to_string())).collect()
    }
}
