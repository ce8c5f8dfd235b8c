//! Parses one JSON value, enforcing the size limits. Numbers compare by value, so `1.0` equals `1`,
//! and integers of any size stay exact.

use crate::formats::Unreadable;
use crate::limits;
use crate::value::Value;
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use std::fmt;

/// Parses `text`, which starts on line `line` of its file.
pub fn parse(text: &str, line: usize) -> Result<Value, Unreadable> {
    limits::check_record(text.len(), line)?;
    let mut parser = serde_json::Deserializer::from_str(text);
    let mut builder = Builder { count: 0, depth: 0, unscanned: text, numbers_skipped: 0 };
    let value = builder.deserialize(&mut parser).and_then(|value| parser.end().map(|()| value));
    value.map_err(|error| {
        let message = error.to_string();
        // Remove serde's position, which is relative to `text`. The line is reported separately.
        let what = message.rsplit_once(" at line ").map_or(&*message, |(what, _)| what);
        let cause = if error.is_data() { "" } else { "this JSON cannot be read: " };
        Unreadable::new(line + error.line().max(1) - 1, format!("{cause}{what}"))
    })
}

struct Builder<'a> {
    count: usize,
    depth: usize,
    /// serde rounds large integers, so their digits are looked up in the source. This is the text
    /// after the last lookup, and `numbers_skipped` counts the numbers parsed since then.
    unscanned: &'a str,
    numbers_skipped: usize,
}

impl<'a> Builder<'a> {
    /// The text of the number that was just parsed.
    fn spelling(&mut self) -> &'a str {
        let mut token = "";
        for _ in 0..=std::mem::take(&mut self.numbers_skipped) {
            let (mut in_string, mut escaped) = (false, false);
            let start = self.unscanned.find(|it: char| {
                in_string ^= it == '"' && !escaped;
                escaped = it == '\\' && !escaped;
                !in_string && (it == '-' || it.is_ascii_digit())
            });
            let rest = &self.unscanned[start.unwrap_or(self.unscanned.len())..];
            let end = rest.find(|it: char| !it.is_ascii_digit() && !"+-.eE".contains(it));
            (token, self.unscanned) = rest.split_at(end.unwrap_or(rest.len()));
        }
        token
    }
}

impl<'de> DeserializeSeed<'de> for &mut Builder<'_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, parser: D) -> Result<Value, D::Error> {
        self.count += 1;
        self.depth += 1;
        limits::check_value(self.count, self.depth).map_err(D::Error::custom)?;
        let value = parser.deserialize_any(&mut *self);
        self.depth -= 1;
        value
    }
}

impl<'de> Visitor<'de> for &mut Builder<'_> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Nil)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(Value::Bool(value))
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        self.numbers_skipped += 1;
        Ok(Value::Int(value))
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        self.numbers_skipped += 1;
        Ok(i64::try_from(value).map_or_else(|_| Value::Number(value.to_string()), Value::Int))
    }

    fn visit_f64<E>(self, rounded: f64) -> Result<Value, E> {
        let spelling = self.spelling();
        let (whole, fraction) = spelling.split_once('.').unwrap_or((spelling, ""));
        if !whole.contains(['e', 'E']) && fraction.bytes().all(|it| it == b'0') {
            return Ok(Value::integer(whole));
        }
        let number = spelling.parse().unwrap_or(rounded);
        Ok(match number.fract() == 0.0 && number.abs() < 1e40 {
            true => Value::integer(&number.to_string()),
            false => Value::Number(format!("{number:?}")),
        })
    }

    fn visit_str<E>(self, text: &str) -> Result<Value, E> {
        Ok(Value::Text(text.to_string()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut array: A) -> Result<Value, A::Error> {
        let mut values = Vec::new();
        while let Some(value) = array.next_element_seed(&mut *self)? {
            values.push(value);
        }
        values.shrink_to_fit();
        Ok(Value::List(values))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<Value, A::Error> {
        let mut entries = Vec::new();
        while let Some(key) = object.next_key()? {
            entries.push((Value::Text(key), object.next_value_seed(&mut *self)?));
        }
        Value::map(entries).map_err(A::Error::custom)
    }
}
