//! Reads typed values from JSON, with errors that name the field.

use super::{Read, Value};
use crate::recorded::Recorded;
use alloc::boxed::Box;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

pub fn must_be(name: &str, expected: &str) -> String {
    format!("“{name}” must be {expected}.")
}

pub fn text<V: Value>(value: &V, name: &str) -> Read<String> {
    value.field(name).and_then(|field| field.text()).ok_or_else(|| must_be(name, "a string"))
}

pub fn text_or_empty<V: Value>(value: &V, name: &str) -> String {
    value.field(name).and_then(|field| field.text()).unwrap_or_default()
}

/// A whole number from 0 to 2^53, the range in which JSON readers are exact.
pub fn whole_number<V: Value>(value: &V) -> Option<u64> {
    let number = value.number()?;
    let whole_number = number as u64;
    ((0.0..=9_007_199_254_740_992.0).contains(&number) && whole_number as f64 == number)
        .then_some(whole_number)
}

pub fn number<V: Value>(value: &V, name: &str) -> Read<u64> {
    value
        .field(name)
        .and_then(|field| whole_number(&field))
        .ok_or_else(|| must_be(name, "a whole number"))
}

pub fn number_or<V: Value>(value: &V, name: &str, default: u64) -> Read<u64> {
    if value.field(name).is_none() { Ok(default) } else { number(value, name) }
}

pub fn to_u32(number: u64, name: &str) -> Read<u32> {
    u32::try_from(number).map_err(|_| must_be(name, "below 2^32"))
}

pub fn items<V: Value>(value: &V, name: &str) -> Read<Vec<V>> {
    value.field(name).and_then(|field| field.items()).ok_or_else(|| must_be(name, "a list"))
}

pub fn items_or_empty<V: Value>(value: &V, name: &str) -> Read<Vec<V>> {
    if value.field(name).is_none() { Ok(Vec::new()) } else { items(value, name) }
}

pub fn parse_keyword<T: Copy>(table: &[(T, &str)], word: &str, name: &str) -> Read<T> {
    let found = table.iter().find(|(_, known)| *known == word);
    found.map(|(value, _)| *value).ok_or_else(|| format!("“{name}” cannot be “{word}”."))
}

pub fn keyword<V: Value, T: Copy>(value: &V, name: &str, table: &[(T, &str)]) -> Read<T> {
    parse_keyword(table, &text(value, name)?, name)
}

pub fn node_index(recorded: &Recorded, name: &str) -> Read<u16> {
    let index = recorded.names.iter().position(|known| known == name);
    index.map(|index| index as u16).ok_or_else(|| format!("Unknown node “{name}”."))
}

/// A number that is the index of one of the recording's nodes.
pub fn existing_node<V: Value>(recorded: &Recorded, value: &V) -> Option<u16> {
    let count = recorded.names.len() as u64;
    whole_number(value).filter(|&index| index < count).map(|index| index as u16)
}

pub fn node_indexes<V: Value>(recorded: &Recorded, list: &V) -> Read<Vec<u16>> {
    let index = |value: &V| {
        existing_node(recorded, value).ok_or_else(|| "There is no such node.".to_string())
    };
    list.items().ok_or_else(|| must_be("groups", "lists"))?.iter().map(index).collect()
}

pub fn link<V: Value>(recorded: &Recorded, pair: &V) -> Read<(u16, u16)> {
    match node_indexes(recorded, pair)?.as_slice() {
        &[from, to] => Ok((from, to)),
        _ => Err("A link must have exactly two ends.".to_string()),
    }
}

/// Declarations hold `&'static str`, so a file's declared names are never freed.
pub fn leak(text: String) -> &'static str {
    Box::leak(text.into_boxed_str())
}
